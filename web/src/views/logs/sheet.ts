/** What the lines of a table share while they are made. */

import type { Point } from '../../engine-data';
import type { Logs } from './logs';
import { font, type Sizes } from './sizes';
import type { Cell, Column, Content, TableOptions, Tone } from './types';

export interface Sheet {
  readonly logs: Logs;
  readonly sizes: Sizes;
  readonly options: TableOptions;
  readonly columns: readonly Column[];
}

export const NOTHING: Content = { kind: 'none' };

/** The first of these small texts that fits a width, or else the last. */
export function fitting({ sizes, options }: Sheet, texts: readonly string[], width: number): string {
  return texts.find((text) => options.measure(text, font(sizes.small)) <= width) ?? texts.at(-1) ?? '';
}

/** Words in a cell. `texts` say the same ever more briefly. */
export function words(sheet: Sheet, texts: readonly string[], width: number, tone: Tone = 'soft'): Content {
  return { kind: 'text', text: fitting(sheet, texts, width), tone, meaning: texts[0] ?? '' };
}

/** Replaces the neighbouring cells for which `belongs` holds by one cell. */
export function joined(cells: Cell[], belongs: (cell: Cell) => boolean, contentOf: (width: number) => Content): Cell[] {
  const run = cells.filter(belongs);
  const [first, last] = [run[0], run.at(-1)];
  if (!first || !last) return cells;
  const width = last.left + last.width - first.left;
  const marks = [...new Set(run.flatMap((cell) => cell.marks ?? []))];
  const pointed = run.find((cell) => cell.pointed)?.pointed;
  const one = { ...first, lastIndex: last.index, width, marks, pointed, content: contentOf(width) };
  return [...cells.slice(0, cells.indexOf(first)), one, ...cells.slice(cells.indexOf(last) + 1)];
}

/** The colour in which something is pointed at, if it is. A pick lies above a lesson's point. */
export const pointedTone = ({ options }: Sheet, isMeant: (point: Point) => boolean): Tone | undefined =>
  options.pointed?.findLast(({ point }) => isMeant(point))?.tone;
