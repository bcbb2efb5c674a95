/** The places of the rows of the table of leaderships, among the events and on the strip. */

import type { LeadershipRow as Row } from '../../engine-data';

/** A part of the strip, from 0 to 1. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
  /** From here on, a leader may have failed unnoticed. */
  readonly doubtFrom?: number;
  readonly row: Row;
}

/** The strip has at most this many marks of each kind, however long the table is. */
const CELLS = 400;

/** The index of the last row that has begun at an event, with its time without a leader; -1 before the first. */
export function rowAt(rows: readonly Row[], event: number): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { outage, place } = rows[middle] as Row;
    if (Math.min(place.position, outage?.start.position ?? Infinity) <= event) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Lines that are one step of the clock apart prove no length, but the strip still shows the stretch between them. */
const outageUs = (row: Row): number => row.length?.us ?? row.bounds.at_least?.us ?? 0;

/** When the leader before a row has ended. Its own step-down can precede the outage that another server sees. */
function endOfLeadershipUs({ outage, cause_line, place }: Row): number {
  const isStepDown = outage?.cause === 'lost_quorum' || outage?.cause === 'higher_term';
  const startUs = (outage?.start ?? place).at_us;
  return isStepDown && cause_line ? Math.min(startUs, cause_line.at_us) : startUs;
}

export function stretchesOf(rows: readonly Row[], endUs: number): { led: Stretch[]; leaderless: Stretch[] } {
  const [led, leaderless]: [Stretch[], Stretch[]] = [[], []];
  const share = (us: number): number => Math.min(1, us / Math.max(1, endUs));
  const cell = (stretch: Stretch | undefined): number => (stretch ? Math.floor(stretch.from * CELLS) : -1);
  for (const [at, row] of rows.entries()) {
    const next = rows[at + 1];
    if (row.leader !== null) {
      const toUs = next ? endOfLeadershipUs(next) : endUs;
      const lastSeenUs = Math.min(toUs, next?.bounds.at_most?.from.at_us ?? toUs);
      const within = (us: number): number => share(Math.max(us, row.place.at_us));
      const stretch = { from: within(0), to: within(toUs), doubtFrom: within(lastSeenUs), row };
      // Of the leaderships that start in one cell, only the last reaches beyond it.
      if (cell(led.at(-1)) === cell(stretch)) led.pop();
      led.push(stretch);
    }
    if (row.outage && !row.outage.start_unknown) {
      const fromUs = (row.bounds.at_least?.from ?? row.outage.start).at_us;
      const stretch = { from: share(fromUs), to: share(fromUs + outageUs(row)), row };
      const previous = leaderless.at(-1);
      if (!previous || cell(previous) !== cell(stretch)) leaderless.push(stretch);
      // The longest of a cell stands for all of them.
      else if (outageUs(row) > outageUs(previous.row)) leaderless[leaderless.length - 1] = stretch;
    }
  }
  return { led, leaderless };
}
