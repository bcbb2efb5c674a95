/** Keeps a moved server from hiding another. */

import { type Layout, type Point, standable, toPixelX, toPixelY, toStage } from './geometry';
import type { Scene } from './scene';

const STEP_PX = 4;
const DIRECTIONS = 48;

/** The place nearest to `wanted` where the server is seen whole and covers no other. Both are in stage units. */
export function freePlace({ servers }: Scene, layout: Layout, id: number, wanted: Point): Point {
  const others = servers.items.slice(0, servers.count).filter((other) => other.id !== id);
  const gap = layout.radius * (layout.roomy ? 2.7 : 2.1);
  const start = standable(layout, wanted);
  for (let distance = 0; distance < layout.width; distance += STEP_PX) {
    for (let turn = 0; turn < DIRECTIONS; turn += 1) {
      const angle = (2 * Math.PI * turn) / DIRECTIONS;
      const place = standable(
        layout,
        toStage(
          layout,
          toPixelX(layout, start.x) + distance * Math.cos(angle),
          toPixelY(layout, start.y) + distance * Math.sin(angle),
        ),
      );
      if (others.every(({ x, y }) => Math.hypot(toPixelX(layout, place.x) - x, toPixelY(layout, place.y) - y) >= gap))
        return place;
    }
  }
  return start;
}
