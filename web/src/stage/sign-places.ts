/** In a still picture, moves the signs of messages a little, so that none covers another, a plate or a name. */

import { clears, disc, type Obstacle } from './label-places';
import type { Layout, Point } from './geometry';
import { signOf, SIGNS } from './message-signs';
import { HELD_MARK, signSize } from './paint-messages';
import { type MessageItem, type Scene, Way } from './scene';

/** A sign's body, and the distance of its tip from the body's centre, in its own units. */
export const BODY_RADIUS = 9;
const TIP = 13;
const STEP = 4;
const STEPS_MAX = { along: 14, across: 12 } as const;
/** A sign that leaves its link is harder to follow than one that moves along it. */
const ACROSS_COST = 3;

type Shift = readonly [along: number, across: number];

const within = (steps: number): number[] => Array.from({ length: 2 * steps + 1 }, (_, at) => (steps - at) * STEP);
const costOf = ([along, across]: Shift): number => Math.abs(along) + ACROSS_COST * Math.abs(across);
const SHIFTS = within(STEPS_MAX.along)
  .flatMap((along) => within(STEPS_MAX.across).map((across): Shift => [along, across]))
  .sort((a, b) => costOf(a) - costOf(b));

/** Its body, its tip and the bars of a held one, if it stood at this place. */
function shapeAt(message: MessageItem, { x, y }: Point, layout: Layout): Obstacle[] {
  const unit = signSize(layout);
  const scale = SIGNS[signOf(message)].size * unit;
  const shape = [disc(x, y, BODY_RADIUS * scale), disc(x + message.dx * TIP * scale, y + message.dy * TIP * scale, 0)];
  if (message.held) shape.push(disc(x + HELD_MARK.offset * unit, y - HELD_MARK.offset * unit, HELD_MARK.half * unit));
  return shape;
}

/** Places between sender and receiver, the nearest first. */
function* placesFor(message: MessageItem, scene: Scene, layout: Layout): Generator<Point> {
  const { x, y, dx, dy, travelled } = message;
  const to = scene.server(message.to) ?? message;
  const unit = signSize(layout);
  // On a cut link, a move ahead could carry the sign through the wall.
  const ahead = scene.way(message.from, message.to) === Way.open ? Math.hypot(to.x - x, to.y - y) : 0;
  for (const [along, across] of SHIFTS) {
    if (along * unit > ahead || along * unit < -travelled) continue;
    yield { x: x + (dx * along - dy * across) * unit, y: y + (dy * along + dx * across) * unit };
  }
}

function isFree(shape: readonly Obstacle[], taken: readonly Obstacle[], { width, height, foot }: Layout): boolean {
  return shape.every(({ box, margin: radius }) => {
    const [x, y] = box;
    if (Math.min(x, y, width - x, height - foot - y) < radius) return false;
    return taken.every((other) => clears(box, { box: other.box, margin: other.margin + radius }));
  });
}

/** Returns whether a sign has moved. One for which no place is free stays where it is. */
export function spreadSigns(scene: Scene, layout: Layout, obstacles: readonly Obstacle[]): boolean {
  const taken = [...obstacles];
  let hasMoved = false;
  for (const message of scene.messages.items.slice(0, scene.messages.count)) {
    if (message.state !== 0) continue;
    for (const place of placesFor(message, scene, layout)) {
      if (!isFree(shapeAt(message, place, layout), taken, layout)) continue;
      hasMoved ||= place.x !== message.x || place.y !== message.y;
      Object.assign(message, place);
      break;
    }
    taken.push(...shapeAt(message, message, layout));
  }
  return hasMoved;
}
