import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Input } from '../../../engine/types';
import { labelOf, type Server } from '../actions/labels';
import { movesOf, moveWith } from '../actions/moves';

/** Four voters at the corners of the stage, clockwise from the top left, and a fifth server outside the cluster. */
const SERVERS: Server[] = [
  { id: 1, membership: 'voter', stageX: 1_000, stageY: 1_000 },
  { id: 2, membership: 'voter', stageX: 9_000, stageY: 1_000 },
  { id: 3, membership: 'voter', stageX: 9_000, stageY: 9_000 },
  { id: 4, membership: 'voter', stageX: 1_000, stageY: 9_000 },
  { id: 5, membership: 'none', stageX: 5_000, stageY: 9_500 },
];

const wall = (ax: number, ay: number, bx: number, by: number): Input => ({ kind: 'wall', wall: 1, ax, ay, bx, by });
const at = (at_us: number, ...inputs: Input[]): { at_us: number; input: Input }[] =>
  inputs.map((input) => ({ at_us, input }));

test('a label names the servers that a cut or a change of members is about', () => {
  const cases: [Input, string][] = [
    [wall(0, 5_000, 10_000, 5_000), 'Cut off S1 and S2'],
    [wall(7_000, 10_000, 10_000, 7_000), 'Cut off S3'],
    [wall(0, 5_000, 2_000, 5_000), 'Draw the wall'],
    [{ kind: 'partition', groups: [[1, 2, 3, 5], [4]] }, 'Cut off S4'],
    [{ kind: 'partition', groups: [[1], [2], [3, 4, 5]] }, 'Cut the links'],
    [{ kind: 'cut', from: 1, to: 2 }, 'Cut the links'],
    [{ kind: 'set_members', voters: [1, 2, 3, 4, 5] }, 'Add S5 to the voters'],
    [{ kind: 'set_members', voters: [1, 2, 3, 4], learners: [5] }, 'Add S5 to the learners'],
    [{ kind: 'set_members', voters: [1, 2] }, 'Remove S3 and S4'],
    [{ kind: 'set_members', voters: [1, 2, 3, 5] }, 'Change the members'],
  ];
  for (const [input, label] of cases) assert.equal(labelOf([input], SERVERS), label);
});

test('holds of one moment are one move, which continues after a manual hold', () => {
  const hold = (message: number): Input => ({ kind: 'hold', message });
  const crash = (server: number): Input => ({ kind: 'crash', server });
  const moves = movesOf([...at(1, hold(5), hold(6), crash(1), crash(2)), ...at(2, hold(7))]);
  assert.deepEqual(
    moves.map((move) => labelOf(move, SERVERS)),
    ['Hold the 2 messages', 'Crash S1', 'Crash S2', 'Hold the message'],
  );
  assert.deepEqual(moveWith(moves, hold(6)), { move: moves[0], rest: [hold(6)] });
});
