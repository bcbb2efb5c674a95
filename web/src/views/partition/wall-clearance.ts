/** A lesson's scene places its walls for a large stage. On a small one, the discs would touch them. */

import {
  clamp,
  crownOf,
  distanceToLine,
  type Layout,
  type Line,
  type Point,
  toPixelX,
  toPixelY,
} from '../../stage/geometry';
import type { ServerItem } from '../../stage/scene';
import { turn } from './regions';

type Server = Point & Partial<Pick<ServerItem, 'role'>>;

/** Half the width of a wall's glow. Blocked messages end at the wall's true place, which stays within it. */
const GLOW_PX = 10;
/** The radius of a wall's handle, with a gap around it. */
const HANDLE_PX = 13;
const STRETCH_MAX = 2;

/** It moves towards the middle of its gap, until its glow is clear of the discs. */
function centred(wall: Line, servers: readonly Point[], { radius, unit }: Layout): Line {
  const { ax, ay, bx, by } = wall;
  const nearestOn = (side: number): number => {
    const beside = servers.filter((server) => side * turn({ x: ax, y: ay }, { x: bx, y: by }, server) > 0);
    return Math.min(...beside.map(({ x, y }) => distanceToLine(x, y, wall)));
  };
  const [left, right] = [nearestOn(-1), nearestOn(1)];
  const lacking = radius + GLOW_PX * unit - Math.min(left, right);
  if (lacking <= 0 || left === right) return wall;
  const reach = Math.min(lacking, GLOW_PX * unit);
  const shift = clamp((right - left) / 2, -reach, reach) / Math.hypot(bx - ax, by - ay);
  const [dx, dy] = [(ay - by) * shift, (bx - ax) * shift];
  return { ax: ax + dx, ay: ay + dy, bx: bx + dx, by: by + dy };
}

/** The nearest place that is `least` pixels away from `centre`. */
function keptAway(point: Point, centre: Point, least: number): Point {
  const [dx, dy] = [point.x - centre.x, point.y - centre.y];
  const stretch = least / Math.hypot(dx, dy);
  // A handle that its author has put onto a server stays there.
  return stretch > 1 && stretch < STRETCH_MAX ? { x: centre.x + dx * stretch, y: centre.y + dy * stretch } : point;
}

/** A handle moves off the discs and crowns that it touches. */
function clearedHandle(handle: Point, servers: readonly Server[], layout: Layout): Point {
  const { base, half, height } = crownOf(layout);
  const room = HANDLE_PX * layout.unit;
  let place = handle;
  for (const { x, y, role } of servers) {
    if (role === 'leader') place = keptAway(place, { x, y: y - base - height / 2 }, half + room);
    place = keptAway(place, { x, y }, layout.radius + room);
  }
  return place;
}

/** The pixels of a wall in stage units. */
export function clearedWall(placed: Line, servers: readonly Server[], layout: Layout): Line {
  const [ax, bx] = [toPixelX(layout, placed.ax), toPixelX(layout, placed.bx)];
  const [ay, by] = [toPixelY(layout, placed.ay), toPixelY(layout, placed.by)];
  const wall = centred({ ax, ay, bx, by }, servers, layout);
  const a = clearedHandle({ x: wall.ax, y: wall.ay }, servers, layout);
  const b = clearedHandle({ x: wall.bx, y: wall.by }, servers, layout);
  return { ax: a.x, ay: a.y, bx: b.x, by: b.y };
}
