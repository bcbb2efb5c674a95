import assert from 'node:assert/strict';
import { test } from 'node:test';
import { handlePosition } from '../src/commands/handle-position';
import { layoutFor } from '../src/stage/geometry';

test('the menu button avoids the log of a neighbour and the edge of the stage', () => {
  const layout = layoutFor(390, 360, 5);
  const server = { x: 250, y: 230 };
  const atEdge = { x: 360, y: 230 };
  assert.ok(handlePosition(server, [server], layout).x > server.x);
  assert.ok(handlePosition(server, [server, { x: 320, y: 120 }], layout).x < server.x);
  assert.ok(handlePosition(atEdge, [atEdge], layout).x < atEdge.x);
});
