/** Finds a free place for each label, near the sign that it names. Nothing here knows of a canvas. */

import { type Box, clamp, type Point } from './geometry';

/** A sign, and the direction it travels in as a unit vector. */
export interface Anchor {
  readonly x: number;
  readonly y: number;
  readonly dx: number;
  readonly dy: number;
}

export interface Wish extends Anchor {
  /** The widths of its texts, the best first. */
  readonly widths: readonly number[];
  /** An urgent label may stand far away. If all else is taken, it covers other signs. */
  readonly urgent: boolean;
  /** Places at which it would mislead. */
  readonly avoids?: (box: Box) => boolean;
}

/** Labels keep `margin` pixels from the box. A disc is a point with its radius as the margin. */
export interface Obstacle {
  readonly box: Box;
  readonly margin: number;
}

export interface Room {
  readonly width: number;
  readonly height: number;
  /** The hint and the legend lie below `height`, in this many pixels. An urgent label goes there if all else is taken. */
  readonly foot?: number;
  readonly labelHeight: number;
  readonly obstacles: readonly Obstacle[];
  readonly signs: readonly Obstacle[];
}

export interface Place {
  readonly box: Box;
  /** The position of its text among the wish's widths. */
  readonly text: number;
}

/** Between two labels, and to the edge of the stage. The ring of a chosen label fits into it. */
const GAP_PX = 5;
/** From the sign's centre to the label, in heights of a label. */
const DISTANCES = [0.55, 1.2, 2, 3];
/** From straight behind the sign, in twelfths of a turn. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6];
/** The search of the whole stage tries this many places along each side. */
const GRID_STEPS = 24;

export const disc = (x: number, y: number, radius: number): Obstacle => ({ box: [x, y, 0, 0], margin: radius });

export function clears(label: Box, { box, margin }: Obstacle): boolean {
  const across = Math.max(0, box[0] - label[0] - label[2], label[0] - box[0] - box[2]);
  const down = Math.max(0, box[1] - label[1] - label[3], label[1] - box[1] - box[3]);
  return across * across + down * down > margin * margin;
}

export const clearsAll = (box: Box, obstacles: readonly Obstacle[]): boolean =>
  obstacles.every((obstacle) => clears(box, obstacle));

/** The point of a label to which the line from its sign leads. */
export const tieEnd = ([left, top, width, height]: Box, sign: Point): Point => ({
  x: clamp(sign.x, left + height / 2, left + width - height / 2),
  y: top + height / 2,
});

/** Points along that line. Where it passes below another label, the sign seems to belong to that one. */
function tiePoints(box: Box, sign: Point): Obstacle[] {
  const end = tieEnd(box, sign);
  return [0.25, 0.5, 0.75].map((share) =>
    disc(sign.x + (end.x - sign.x) * share, sign.y + (end.y - sign.y) * share, 0),
  );
}

/** The box whose edge is `distance` away from the sign, in the direction `angle`. */
function beside({ x, y }: Anchor, angle: number, distance: number, width: number, height: number): Box {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  // Unless the direction is nearly level, the label slides along above or below its sign.
  const [across, down] =
    Math.abs(sin) < 0.35
      ? [Math.sign(cos) * (width / 2 + distance), sin * height]
      : [(cos * width) / 2, Math.sign(sin) * (height / 2 + distance)];
  return [x + across - width / 2, y + down - height / 2, width, height];
}

function* nearPlaces(wish: Wish, { labelHeight }: Room): Generator<Place> {
  const behind = Math.atan2(-wish.dy, -wish.dx);
  for (const [text, width] of wish.widths.entries())
    for (const distance of DISTANCES)
      for (const turn of TURNS)
        yield { text, box: beside(wish, behind + (turn * Math.PI) / 6, distance * labelHeight, width, labelHeight) };
}

/** Places all over the stage: for each text, the nearest first. */
function* farPlaces({ x, y, widths }: Wish, room: Room): Generator<Place> {
  const height = room.labelHeight;
  for (const [text, width] of widths.entries()) {
    const boxes: Box[] = [];
    for (let column = 0; column <= GRID_STEPS; column += 1)
      for (let row = 0; row <= GRID_STEPS; row += 1)
        boxes.push([
          ((room.width - width) * column) / GRID_STEPS,
          ((room.height - height) * row) / GRID_STEPS,
          width,
          height,
        ]);
    const distance = ([left, top]: Box): number => (left + width / 2 - x) ** 2 + (top + height / 2 - y) ** 2;
    for (const box of boxes.sort((a, b) => distance(a) - distance(b))) yield { text, box };
  }
}

function firstFree(places: Iterable<Place>, room: Room, isFree: (box: Box) => boolean): Place | undefined {
  for (const {
    text,
    box: [left, top, width, height],
  } of places) {
    if (width + 2 * GAP_PX > room.width) continue;
    const x = clamp(left, GAP_PX, room.width - width - GAP_PX);
    const box: Box = [x, clamp(top, GAP_PX, room.height - height - GAP_PX), width, height];
    if (isFree(box)) return { text, box };
  }
  return undefined;
}

/** A place for each wish, or undefined where none is free. An earlier wish wins over a later one. */
export function placeLabels(wishes: readonly Wish[], room: Room): (Place | undefined)[] {
  const taken = [...room.obstacles];
  const ties: Obstacle[] = [];
  return wishes.map((wish) => {
    const hard = [disc(wish.x, wish.y, room.labelHeight / 2), ...taken];
    const all = [...hard, ...ties, ...room.signs];
    // A sign that lies on a plate, a ring or another sign may be tied across it.
    const untouched = [...taken, ...room.signs].filter((obstacle) => clears([wish.x, wish.y, 0, 0], obstacle));
    const isGood = (box: Box): boolean =>
      clearsAll(box, all) &&
      !wish.avoids?.(box) &&
      tiePoints(box, wish).every((point) => clearsAll(point.box, untouched));
    let place = firstFree(nearPlaces(wish, room), room, isGood);
    if (wish.urgent) place ??= firstFree(farPlaces(wish, room), room, (box) => clearsAll(box, all));
    for (const wide of wish.urgent ? [room, { ...room, height: room.height + (room.foot ?? 0) }] : [])
      place ??= firstFree(farPlaces(wish, wide), wide, (box) => clearsAll(box, hard));
    if (place) {
      taken.push({ box: place.box, margin: GAP_PX });
      ties.push(...tiePoints(place.box, wish));
    }
    return place;
  });
}
