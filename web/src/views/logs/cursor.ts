/** The keyboard's place in the table. */

import { clamp } from '../../stage/geometry';
import type { Line } from './types';

export interface Cursor {
  /** The position among the table's lines. */
  readonly line: number;
  /** 0 stands for the line's name. */
  readonly index: number;
}

export interface Extent {
  readonly lines: number;
  readonly first: number;
  readonly last: number;
  /** The number of indexes in view. */
  readonly page: number;
}

/** Rows move, join and go. The cursor stays with its server, or else as near as it can. */
export function carried({ line, index }: Cursor, before: readonly Line[], after: readonly Line[]): Cursor {
  const { kind, servers: [server = 0] = [] } = before[line] ?? {};
  const isSame = (other?: Line): boolean => other?.kind === kind && Boolean(other?.servers.includes(server));
  const found = isSame(after[line]) ? line : after.findIndex(isSame);
  return { line: found >= 0 ? found : clamp(line, 0, after.length - 1), index };
}

/** Where a key leads; undefined if the table has no use for it. */
export function moved({ line, index }: Cursor, key: string, withControl: boolean, extent: Extent): Cursor | undefined {
  const { lines, first, last, page } = extent;
  const toIndex = (to: number): Cursor => ({ line, index: clamp(to, first, last) });
  const toLine = (to: number): Cursor => ({ line: clamp(to, 0, lines - 1), index });
  switch (key) {
    case 'ArrowLeft':
      return index <= first ? { line, index: 0 } : toIndex(index - 1);
    case 'ArrowRight':
      return toIndex(index + 1);
    case 'ArrowUp':
      return toLine(line - 1);
    case 'ArrowDown':
      return toLine(line + 1);
    case 'PageUp':
      return toIndex(index - page);
    case 'PageDown':
      return toIndex(index + page);
    case 'Home':
      return { ...toIndex(first), line: withControl ? 0 : line };
    case 'End':
      return { ...toIndex(last), line: withControl ? lines - 1 : line };
  }
  return undefined;
}
