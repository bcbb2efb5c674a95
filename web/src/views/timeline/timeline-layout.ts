/** Where on the time line things stand: decided here, drawn in picture.ts. */

import type { Leadership } from '../../engine/leaderships';
import type { Mark } from '../../engine/timeline-marks';
import type { Branch } from '../../engine/types';
import { sentence } from '../../i18n/event-text';
import { timeText, WORDS } from '../../i18n/format';
import { PAST } from '../../i18n/en/timeline';

export interface TimelineState {
  readonly firstUs: number;
  readonly nowUs: number;
  readonly livedUs: number;
  /** The number of the latest event. */
  readonly number: number;
  readonly marks: readonly Mark[];
  /** Undefined for ordinary logs. Their own strip shows the leaders, and what is in doubt. */
  readonly leaderships: readonly Leadership[] | undefined;
  readonly present: number;
  readonly branches: readonly Branch[];
}

/** The times at the two ends of the timeline, and its measures in pixels. */
export interface Axis {
  readonly firstUs: number;
  readonly livedUs: number;
  readonly widthPx: number;
  textWidth(text: string): number;
}

/** The pixel of a time. Times outside the axis are at its ends. */
export function xOf(us: number, { firstUs, livedUs, widthPx }: Axis): number {
  const share = livedUs > firstUs ? (us - firstUs) / (livedUs - firstUs) : 0;
  return Math.round(Math.max(0, Math.min(1, share)) * widthPx);
}

/** The pixels that have a mark of this kind. */
export function ticksOf(marks: readonly Mark[], kind: Mark['kind'], axis: Axis): number[] {
  const shown = marks.filter((mark) => mark.kind === kind && mark.us >= axis.firstUs);
  return [...new Set(shown.map(({ us }) => xOf(us, axis)))];
}

/** The mark that stands nearest to a place, within `reach`; what is rarer than a commit is meant before one. */
export function nearest<T extends { readonly us: number; readonly kind?: Mark['kind'] }>(marks: readonly T[], livedUs: number, at: number, reach: number, firstUs = 0): T | undefined {
  let found: T | undefined;
  let least = Infinity;
  for (const mark of marks) {
    const far = Math.abs((mark.us - firstUs) / (livedUs - firstUs) - at);
    const rank = far + (mark.kind === 'commit' ? reach : 0);
    if (far <= reach && rank < least) [found, least] = [mark, rank];
  }
  return found;
}

/** What a mark stands for, in words. */
export function markText({ kind, us, leader = 0, term = 0, input }: Mark, resolutionUs?: number): string {
  const time = timeText(us, resolutionUs);
  if (kind === 'leader') return `${time}${WORDS.sign.colon}${PAST.elected(leader, term)}`;
  if (kind === 'commit') return `${time}${WORDS.sign.colon}${PAST.committed}`;
  if (kind === 'harm') return `${time}${WORDS.sign.colon}${PAST.harmed}`;
  if (kind === 'violation') return `${time}${WORDS.sign.colon}${PAST.violated}`;
  return `${time}${WORDS.sign.colon}${sentence({ number: 0, time_us: us, kind: 'input_applied', input }).text}`;
}

/** Who leads at a time or after an event, in words. */
export function leadersText(leaderships: readonly Leadership[], by: 'time_us' | 'number', at: number): string {
  const current = leaderships.filter(({ start, end }) => start[by] <= at && at < (end?.[by] ?? Infinity));
  return current.map(({ server, term }) => PAST.leads(server, term)).join(WORDS.sign.semicolon) || PAST.noLeader;
}

/** The present moment in words: when, and who leads. */
export function momentText({ nowUs, livedUs, number, leaderships }: TimelineState, resolutionUs?: number): string {
  const when = PAST.of(timeText(nowUs, resolutionUs), timeText(livedUs, resolutionUs));
  return leaderships ? `${when}${WORDS.sign.semicolon}${leadersText(leaderships, 'number', number)}` : when;
}
