/** Gives each group of servers a rounded region that holds its own servers and no others. */

import { clamp, distanceToLine, type Layout, type Line, type Point } from '../../stage/geometry';
import { contours, type Field, smoothed, surrounds } from './contours';

/** The room that a server takes: its disc with timer and crown. */
export interface Footprint extends Point {
  readonly radius: number;
}

export interface Region {
  readonly field: Field;
  /** More than one if the region has a hole, or another group runs through it. */
  readonly borders: readonly (readonly Point[])[];
}

/** A small disc has its term beside it, within this distance. */
const TERM_BESIDE_PX = 24;
const CORNERS_OF_DISC = 24;

/** `Math.hypot` takes several times as long. */
const length = (x: number, y: number): number => Math.sqrt(x * x + y * y);

/** Positive if the way from `a` over `b` to `c` turns clockwise on the screen. */
export const turn = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

export function crosses({ ax, ay, bx, by }: Line, from: Point, to: Point): boolean {
  const a = { x: ax, y: ay };
  const b = { x: bx, y: by };
  return turn(a, b, from) * turn(a, b, to) <= 0 && turn(from, to, a) * turn(from, to, b) <= 0;
}

function distanceToNearest(footprints: readonly Footprint[], x: number, y: number): number {
  let nearest = Number.MAX_SAFE_INTEGER;
  for (const footprint of footprints)
    nearest = Math.min(nearest, length(x - footprint.x, y - footprint.y) - footprint.radius);
  return nearest;
}

const cornersOf = ({ x, y, radius }: Footprint): Point[] =>
  Array.from({ length: CORNERS_OF_DISC }, (_, at) => {
    const angle = (2 * Math.PI * at) / CORNERS_OF_DISC;
    return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
  });

/** Andrew's monotone chain. The result runs clockwise. */
function convexHull(points: Point[]): Point[] {
  const half = (sorted: readonly Point[]): Point[] => {
    const chain: Point[] = [];
    for (const point of sorted) {
      while (chain.length > 1 && turn(chain.at(-2) as Point, chain.at(-1) as Point, point) <= 0) chain.pop();
      chain.push(point);
    }
    return chain.slice(1);
  };
  return [...half(points.sort((a, b) => a.x - b.x || a.y - b.y)), ...half(points.reverse())];
}

function hullField(footprints: readonly Footprint[], padding: number): Field {
  const hull = convexHull(footprints.flatMap(cornersOf));
  const sides = hull.map((to, at) => {
    const { x, y } = hull.at(at - 1) ?? to;
    const size = length(to.x - x, to.y - y);
    return { x, y, size, dx: (to.x - x) / size, dy: (to.y - y) / size };
  });
  return (x, y) => {
    let squared = Infinity;
    let sign = -1;
    for (const side of sides) {
      const along = (x - side.x) * side.dx + (y - side.y) * side.dy;
      const outwards = (x - side.x) * side.dy - (y - side.y) * side.dx;
      const beyond = along - clamp(along, 0, side.size);
      squared = Math.min(squared, beyond * beyond + outwards * outwards);
      if (outwards > 0) sign = 1;
    }
    return sign * Math.sqrt(squared) - padding;
  };
}

/** The distance beyond a wall's line, seen from servers that are all on one side of it. Otherwise no place is beyond. */
function beyondField({ ax, ay, bx, by }: Line, members: readonly Point[]): Field {
  const size = length(bx - ax, by - ay);
  const across = (point: Point): number => turn({ x: ax, y: ay }, { x: bx, y: by }, point) / size;
  const side = [1, -1].find((sign) => members.every((member) => sign * across(member) > 0));
  return (x, y) => (side ? -side * across({ x, y }) : -Infinity);
}

/** The intersection of two regions, with corners rounded over about this distance. */
function intersect(one: number, other: number, rounding: number): number {
  const closeness = Math.max(0, rounding - Math.abs(one - other));
  return Math.max(one, other) + (closeness * closeness) / (4 * rounding);
}

/** A group's region is its convex hull, less the surroundings of other servers and of walls, and the hulls of the groups before it. */
export function regionsOf(
  groups: readonly (readonly Footprint[])[],
  { width, height, foot, radius, roomy }: Layout,
  walls: readonly Line[] = [],
): Region[] {
  const padding = roomy ? radius * 0.22 : TERM_BESIDE_PX;
  const gap = radius * 0.1;
  const rounding = radius * 0.6;
  const hulls = groups.map((members): Field => {
    let hull: Field | undefined;
    return (x, y) => (hull ??= hullField(members, padding))(x, y);
  });
  return groups.map((members, at) => {
    const hull = hulls[at] as Field;
    const others = groups.filter((group) => group !== members).flat();
    const earlier = hulls.slice(0, at);
    const outerWalls = walls.filter(
      (wall) => !members.some((from) => members.some((to) => to !== from && crosses(wall, from, to))),
    );
    // The hint has the foot of the stage, unless a server reaches into it.
    const lowest = Math.max(...members.map((member) => member.y + member.radius));
    const bottom = clamp(lowest + gap, height - foot + 2, height);
    const beyondWalls = outerWalls.map((wall) => beyondField(wall, members));
    const field: Field = (x, y) => {
      // Far from the hull, its distance is a good enough bound.
      const toHull = hull(x, y);
      if (toHull > padding) return toHull;
      const toOwn = distanceToNearest(members, x, y);
      const toOther = distanceToNearest(others, x, y);
      // Each server keeps its padding, or half the way to a server of another group if that is less.
      const keptByOwn = Math.max(toOwn - padding, (toOwn - toOther) / 2);
      const keptByOther = Math.max(toOther - padding - gap, (toOther - toOwn) / 2);
      let blocked = gap - keptByOther;
      for (const taken of earlier) blocked = Math.max(blocked, Math.min(2 * gap - taken(x, y), keptByOwn));
      for (const wall of outerWalls) blocked = Math.max(blocked, padding / 2 - distanceToLine(x, y, wall));
      // A sliver behind a wall would be traced as a row of teeth.
      for (const beyond of beyondWalls) blocked = Math.max(blocked, Math.min(padding / 2 + beyond(x, y), toOwn));
      const offStage = 2 - Math.min(x, y, width - x, bottom - y);
      return intersect(intersect(toHull, blocked, rounding), offStage, padding);
    };
    let borders: Point[][] | undefined;
    return {
      field,
      // Tracing takes most of the time, and a stroke's preview does not show every region.
      get borders() {
        const isAboutServers = (loop: Point[]): boolean =>
          [...members, ...others].some((server) => surrounds(loop, server));
        return (borders ??= contours(field, Math.max(width, height), Math.max(8, radius / 5))
          .filter(isAboutServers)
          .map(smoothed));
      },
    };
  });
}
