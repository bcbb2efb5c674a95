/** Lets the rows slide to their new places when the groups change. */

import { prefersStill } from '../../ui/motion';
import { linesOf, type PlacedLine, type Table } from './types';

const SLIDE_MS = 320;

const groupingOf = ({ parts }: Table): string => parts.map(({ group }) => group?.servers).join(' ');

export class Slide {
  /** Where the row of each server stood. */
  private readonly starts = new Map<number, number>();
  private startedMs = 0;
  private share = 1;

  get isMoving(): boolean {
    return this.share < 1;
  }

  /** Call it in each frame, with the previous frame's table. */
  follow(before: Table | undefined, table: Table, nowMs: number): void {
    if (this.isMoving) this.share = Math.min(1, (nowMs - this.startedMs) / SLIDE_MS);
    if (!before || before === table || groupingOf(before) === groupingOf(table) || prefersStill()) return;
    this.starts.clear();
    for (const { kind, servers, top } of linesOf(before))
      if (kind === 'log') servers.forEach((id) => this.starts.set(id, top));
    this.startedMs = nowMs;
    this.share = 0;
  }

  readonly topOf = ({ kind, servers, top }: PlacedLine): number => {
    const start = (kind === 'log' && this.starts.get(servers[0] ?? 0)) || top;
    return top + (start - top) * (1 - this.share) ** 3;
  };
}
