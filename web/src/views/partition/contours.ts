/** Traces the border of a region by marching squares. */

import type { Point } from '../../stage/geometry';

/** About the distance from a region's border, and negative inside. It changes no faster than the position does. */
export type Field = (x: number, y: number) => number;

/**
 * The closed borders of a region within the square from 0 to `extent`, with a point about every `cell` pixels. A hole runs
 * against its outer border, so that a canvas leaves it unfilled.
 */
export function contours(field: Field, extent: number, cell: number): Point[][] {
  const cells = 2 ** Math.ceil(Math.log2(extent / cell + 1));
  // A corner of the grid is named by its place in `values`. A row's length is even, and then the sum of two
  // neighbouring corners names the side between them: odd along a row, even along a column.
  const row = cells + 2;
  const values = new Float32Array(row * row).fill(NaN);
  /** For each side of a cell that the border crosses: where, and the next such side. */
  const steps = new Map<number, Point & { next: number }>();

  const xOf = (corner: number): number => (corner % row) * cell;
  const yOf = (corner: number): number => Math.floor(corner / row) * cell;
  const valueAt = (corner: number): number => {
    if (Number.isNaN(values[corner])) values[corner] = field(xOf(corner), yOf(corner));
    return values[corner] as number;
  };

  const clockwise = [0, 1, row + 1, row];
  const cornerOf = (topLeft: number, turns: number): number => topLeft + (clockwise[turns % 4] as number);
  const traceCell = (topLeft: number): void => {
    for (let at = 0; at < 4; at += 1) {
      const from = cornerOf(topLeft, at);
      const to = cornerOf(topLeft, at + 1);
      if (valueAt(from) >= 0 || valueAt(to) < 0) continue;
      // This side leaves the region. The border runs to the next side that enters it.
      let inside = at + 2;
      while (valueAt(cornerOf(topLeft, inside)) >= 0) inside += 1;
      const share = valueAt(from) / (valueAt(from) - valueAt(to));
      steps.set(from + to, {
        x: xOf(from) + (xOf(to) - xOf(from)) * share,
        y: yOf(from) + (yOf(to) - yOf(from)) * share,
        next: cornerOf(topLeft, inside - 1) + cornerOf(topLeft, inside),
      });
    }
  };

  const search = (topLeft: number, size: number): void => {
    if (size === 1) return traceCell(topLeft);
    const half = size / 2;
    // Most squares are farther from the border than their corners reach, so the work grows only with its length.
    if (Math.abs(valueAt(topLeft + half * (row + 1))) > half * cell * Math.SQRT2) return;
    for (const offset of clockwise) search(topLeft + offset * half, half);
  };
  search(0, cells);

  const loops: Point[][] = [];
  for (let side of steps.keys()) {
    const loop: Point[] = [];
    for (let step = steps.get(side); step; step = steps.get(side)) {
      loop.push(step);
      steps.delete(side);
      side = step.next;
    }
    loops.push(loop);
  }
  return loops;
}

/** Moves each point of a closed border towards its neighbours, which hides the cells. */
export const smoothed = (loop: readonly Point[]): Point[] =>
  loop.map((point, at) => {
    const before = loop.at(at - 1) ?? point;
    const after = loop[(at + 1) % loop.length] ?? point;
    return { x: (before.x + point.x + after.x) / 3, y: (before.y + point.y + after.y) / 3 };
  });

/** Whether a point is inside a closed border. */
export function surrounds(loop: readonly Point[], { x, y }: Point): boolean {
  const crossesRay = (to: Point, at: number): boolean => {
    const from = loop.at(at - 1) ?? to;
    return from.y > y !== to.y > y && x < from.x + ((to.x - from.x) * (y - from.y)) / (to.y - from.y);
  };
  return loop.filter(crossesRay).length % 2 === 1;
}
