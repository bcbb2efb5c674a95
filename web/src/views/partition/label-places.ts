/** Finds a free place for the label of each group, where it cannot be taken for another's. */

import type { Box, Layout, Point } from '../../stage/geometry';
import { distanceToBox, type Region } from './regions';

const GRID_PX = 20;
const CLEARANCE_PX = 6;
/** A log grows by about this much with a write. A label that leaves that room stays under the pointer. */
const DISTANCE_PX = 36;
const CLEARLY_AWAY_PX = 240;
/** Labels are much larger than the steps of a border. */
const POINTS_SKIPPED = 3;

export interface Surroundings {
  readonly regions: readonly Region[];
  /** Servers, logs, walls and other labels. */
  readonly obstacles: readonly Box[];
  readonly layout: Pick<Layout, 'width' | 'height'>;
}

interface Place {
  readonly box: Box;
  /** To the border of each region. */
  readonly distances: readonly number[];
  readonly least: number;
}

const overlap = (a: Box, b: Box): boolean =>
  a[0] < b[0] + b[2] && b[0] < a[0] + a[2] && a[1] < b[1] + b[3] && b[1] < a[1] + a[3];

function distanceToNearest(box: Box, points: readonly Point[]): number {
  let least = Infinity;
  for (const point of points) least = Math.min(least, distanceToBox(box, point.x, point.y));
  return least;
}

/** A box for each region, or undefined where none is free. Boxes of `previous` are kept while they are still good. */
export function placeLabels(
  { regions, obstacles, layout }: Surroundings,
  width: number,
  height: number,
  previous: readonly (Box | undefined)[] = [],
): (Box | undefined)[] {
  const borders = regions.map((region) => region.borders.flat().filter((_, at) => at % POINTS_SKIPPED === 0));
  const freePlace = (box: Box): Place[] => {
    if (obstacles.some((obstacle) => overlap(box, obstacle))) return [];
    const distances = borders.map((points) => distanceToNearest(box, points));
    const least = Math.min(...distances);
    return least < CLEARANCE_PX ? [] : [{ box, distances, least }];
  };
  const boxes = regions.map((_, at) => {
    const box = previous[at];
    if (box?.[2] !== width) return undefined;
    // The text does not fill its box, and a button that jumps away is worse than a tight fit.
    const core: Box = [box[0] + width / 8, box[1] + height / 8, width * 0.75, height * 0.75];
    return freePlace(core).length > 0 ? box : undefined;
  });
  if (!boxes.includes(undefined)) return boxes;

  const places: Place[] = [];
  for (let x = 0; x + width <= layout.width; x += GRID_PX)
    for (let y = 0; y + height <= layout.height; y += GRID_PX) places.push(...freePlace([x, y, width, height]));
  const regionUnder = ([x, y]: Box): number => regions.findIndex(({ field }) => field(x, y) < 0);
  for (const [at, border] of borders.entries()) {
    const costOf = costFor(at, border);
    const candidates = places
      .filter(({ distances, least }) => (distances[at] ?? Infinity) <= least + DISTANCE_PX)
      .filter(({ box }) => !boxes.some((taken) => taken && overlap(box, taken)))
      .map((place) => ({ box: place.box, cost: costOf(place) }))
      .sort((a, b) => a.cost - b.cost)
      .map(({ box }) => box);
    // Inside its own region, a label covers links and messages.
    boxes[at] ??= candidates.find((box) => regionUnder(box) < 0) ?? candidates.find((box) => regionUnder(box) === at);
  }
  return boxes;
}

/** The best place is beside the region, level with its middle, and clearly away from the other regions. */
function costFor(at: number, border: readonly Point[]): (place: Place) => number {
  const middleX = border.reduce((sum, { x }) => sum + x, 0) / border.length;
  const middleY = border.reduce((sum, { y }) => sum + y, 0) / border.length;
  return ({ box: [x, y, width, height], distances }) => {
    const toOthers = Math.min(CLEARLY_AWAY_PX, ...distances.filter((_, other) => other !== at));
    const offLevel = Math.abs(y + height / 2 - middleY);
    const offCentre = Math.abs(x + width / 2 - middleX);
    return Math.abs((distances[at] ?? 0) - DISTANCE_PX) - toOthers / 2 + offLevel / 4 + offCentre / 8;
  };
}
