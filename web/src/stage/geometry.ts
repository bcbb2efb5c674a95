/** Places on the stage: virtual coordinates (0 to 10,000 both ways) and CSS pixels, and which line crosses which. */

import { STAGE_EXTENT } from '../engine/frame-layout';
import { TEXT_PX_MIN } from '../ui/theme';

export interface Point {
  x: number;
  y: number;
}

export interface Line {
  ax: number;
  ay: number;
  bx: number;
  by: number;
}

export type Box = readonly [x: number, y: number, width: number, height: number];

/** Whether a point lies in a box that is wider by `margin` on each side. */
export const inBox = ([left, top, width, height]: Box, x: number, y: number, margin = 0): boolean =>
  x >= left - margin && x <= left + width + margin && y >= top - margin && y <= top + height + margin;

export const squareAround = ({ x, y }: Point, half: number): Box => [x - half, y - half, 2 * half, 2 * half];

function sharedArea(a: Box, b: Box): number {
  const across = Math.min(a[0] + a[2], b[0] + b[2]) - Math.max(a[0], b[0]);
  const down = Math.min(a[1] + a[3], b[1] + b[3]) - Math.max(a[1], b[1]);
  return Math.max(0, across) * Math.max(0, down);
}

/** The sum of the areas that a box shares with each of the others. */
export const coveredArea = (box: Box, others: readonly Box[]): number =>
  others.reduce((sum, other) => sum + sharedArea(box, other), 0);

export const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

/** How big things are on a stage of this size with this many servers. Everything in CSS pixels. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  /** The upper and lower edge of the virtual coordinates. */
  readonly top: number;
  readonly floor: number;
  /** The height that hint and legend take at the bottom. */
  readonly foot: number;
  /** Radius of a server's disc. */
  readonly radius: number;
  /** Whether a disc has room for its term under its name. */
  readonly roomy: boolean;
  /** No text on the stage is smaller. */
  readonly textMin: number;
  readonly nameSize: number;
  readonly termSize: number;
  /** How much larger than on a desk everything is: 1 on a laptop, more on a projector. */
  readonly unit: number;
}

/** A narrower stage has smaller labels. */
export const NARROW_PX = 520;
const RADIUS_MIN = 13;
/** Where that would hide the neighbours. */
const CROWDED_RADIUS_MIN = 8;
const RADIUS_MAX = 150;
const ROOMY_RADIUS_MIN = 22;
/** Servers first stand on an ellipse of this half-axis, as a share of the stage. */
const RING = 0.34;

/** Two lines of the legend, the hint alone, or nothing. picture.css has the same limits. */
const footFor = (height: number): number => (height >= 300 ? 40 : height >= 200 ? 18 : 0);

/** The largest radius that suits the stage, and leaves room for a stroke between any two neighbours. */
function radiusFor(width: number, span: number, servers: number): number {
  const step = (2 * Math.PI) / Math.max(servers, 3);
  let closest = Infinity;
  for (let angle = step / 2; angle < Math.PI + step / 2; angle += step)
    closest = Math.min(closest, 2 * RING * Math.sin(step / 2) * Math.hypot(width * Math.cos(angle), span * Math.sin(angle)));
  const wanted = Math.max(Math.min(width * 0.082, span * 0.098), Math.min(26, width * 0.095, span * 0.145));
  const spacious = Math.max(closest * 0.28, Math.min(closest / 3, 26));
  return clamp(Math.min(wanted, spacious), clamp(closest / 2, CROWDED_RADIUS_MIN, RADIUS_MIN), RADIUS_MAX);
}

/** Lays the stage out for its size and number of servers. Its coordinates are only stretched and moved, so a wall always crosses the same links. */
export function layoutFor(width: number, height: number, servers: number, radiusMin = 0): Layout {
  const foot = footFor(height);
  const radius = Math.max(radiusMin, radiusFor(width, Math.min(height - foot, height * 0.9), servers));
  const roomy = radius >= ROOMY_RADIUS_MIN;
  // The highest server keeps room for its crown, and the lowest for its votes.
  const highest = 0.5 - RING;
  const lowest = 0.5 + RING * (servers % 2 ? Math.cos(Math.PI / Math.max(servers, 3)) : 1);
  const above = radius + Math.max(roomy ? 17 : 22, radius * 0.7);
  const below = foot + radius + (roomy ? 12 : 18);
  const span = Math.max(40, Math.min(height - foot, (height - above) / (1 - highest), (height - above - below) / (lowest - highest)));
  const top = Math.max(0, above - highest * span);
  return {
    width,
    height,
    top,
    floor: top + span,
    foot,
    radius,
    roomy,
    textMin: TEXT_PX_MIN,
    nameSize: roomy ? Math.max(14, Math.round(radius * 0.44)) : radius < 15 ? 11 : 13,
    termSize: Math.max(12, Math.round(radius * 0.32)),
    unit: Math.max(1, radius / 42),
  };
}

/** A leader's crown: how far its base is above the disc's centre, half its width, and its height. */
export interface Crown {
  readonly base: number;
  readonly half: number;
  readonly height: number;
}

export function crownOf({ radius }: Layout): Crown {
  const half = Math.max(9, radius * 0.34);
  const height = half * 1.05;
  return { base: radius + Math.max(3, radius * 0.1), half, height };
}

export const toPixelX = (layout: Layout, x: number): number => (x / STAGE_EXTENT) * layout.width;
export const toPixelY = (layout: Layout, y: number): number => layout.top + (y / STAGE_EXTENT) * (layout.floor - layout.top);

/** The nearest place of the stage, in whole virtual units. */
export function toStage(layout: Layout, x: number, y: number): Point {
  return {
    x: clamp(Math.round((x / layout.width) * STAGE_EXTENT), 0, STAGE_EXTENT),
    y: clamp(Math.round(((y - layout.top) / (layout.floor - layout.top)) * STAGE_EXTENT), 0, STAGE_EXTENT),
  };
}

/** How near to the edges a server's centre comes, in radii. At the top there is also its crown. */
export const EDGE_MARGIN = { side: 1.3, top: 1.7 } as const;

/** The upper edge of the hint, which is the last line of the foot. */
export const hintTop = ({ height, foot }: Layout): number => height - Math.min(foot, 20);

/** The nearest place where a server is seen whole. */
export function standable(layout: Layout, place: Point): Point {
  const margin = layout.radius * EDGE_MARGIN.side;
  const low = toStage(layout, margin, layout.radius * EDGE_MARGIN.top);
  const high = toStage(layout, layout.width - margin, layout.height - layout.foot - margin);
  return { x: clamp(place.x, low.x, high.x), y: clamp(place.y, low.y, high.y) };
}

/** The distance of a point from a line between two points. */
export function distanceToLine(px: number, py: number, line: Line): number {
  const dx = line.bx - line.ax;
  const dy = line.by - line.ay;
  const length = dx * dx + dy * dy;
  const t = length === 0 ? 0 : clamp(((px - line.ax) * dx + (py - line.ay) * dy) / length, 0, 1);
  return Math.hypot(px - line.ax - t * dx, py - line.ay - t * dy);
}

/**
 * A straight wall that parts `inside` from `outside`, or null when no straight line does. Of all directions the one with
 * the widest gap is taken; the wall reaches past every way between the two sides and no further than the stage.
 */
export function partingWall(inside: readonly Point[], outside: readonly Point[]): Line | null {
  if (inside.length === 0 || outside.length === 0) return null;
  const DIRECTIONS = 360;
  let best = { gap: 0, nx: 0, ny: 0, middle: 0 };
  for (let k = 0; k < DIRECTIONS; k += 1) {
    const angle = (k / DIRECTIONS) * 2 * Math.PI;
    const nx = Math.cos(angle);
    const ny = Math.sin(angle);
    const inner = Math.max(...inside.map((p) => p.x * nx + p.y * ny));
    const outer = Math.min(...outside.map((p) => p.x * nx + p.y * ny));
    if (outer - inner > best.gap) best = { gap: outer - inner, nx, ny, middle: (inner + outer) / 2 };
  }
  if (best.gap < 2) return null;
  const { nx, ny, middle } = best;
  // Where the ways between the sides cross the line, measured along it.
  let low = Infinity;
  let high = -Infinity;
  for (const p of inside) {
    for (const q of outside) {
      const dp = p.x * nx + p.y * ny - middle;
      const dq = q.x * nx + q.y * ny - middle;
      const t = dp / (dp - dq);
      const along = -ny * (p.x + t * (q.x - p.x)) + nx * (p.y + t * (q.y - p.y));
      low = Math.min(low, along);
      high = Math.max(high, along);
    }
  }
  const PAST = 1_200;
  const at = (along: number): Point => ({ x: middle * nx - along * ny, y: middle * ny + along * nx });
  const a = inward(at((low + high) / 2), at(low - PAST));
  const b = inward(at((low + high) / 2), at(high + PAST));
  return { ax: Math.round(a.x), ay: Math.round(a.y), bx: Math.round(b.x), by: Math.round(b.y) };
}

/** The point nearest `end` on the way from `start`, which lies on the stage, that is still on the stage. */
function inward(start: Point, end: Point): Point {
  let t = 1;
  for (const axis of ['x', 'y'] as const) {
    const d = end[axis] - start[axis];
    if (d > 0) t = Math.min(t, (STAGE_EXTENT - start[axis]) / d);
    if (d < 0) t = Math.min(t, -start[axis] / d);
  }
  return { x: start.x + t * (end.x - start.x), y: start.y + t * (end.y - start.y) };
}
