/** Shows the times of a recording as its lines wrote them, and durations in a fitting unit. */

import type { Clock } from '../engine-data';
import { LOG } from './en/log-recording';

const SECOND_US = 1_000_000;
const DAY_MS = 86_400_000;
/** The last millisecond of the year 9999. */
const DATE_MS_MAX = 253_402_300_799_999;

export class LogClock {
  /** Whether the recording has more than one date. */
  readonly spansDays: boolean;

  /** `originUs` is the time in the files that the recording counts as 0. */
  constructor(
    private readonly clock: Clock,
    readonly originUs: number,
    endUs: number,
  ) {
    this.spansDays = this.date(0) !== this.date(endUs);
  }

  /** The time, with its date if that can differ. */
  readonly text = (us: number): string => (this.spansDays ? `${this.date(us)} ${this.time(us)}` : this.time(us));

  /** "15:08:49.602", or without the fraction if times are `stepUs` apart. */
  time(us: number, stepUs = this.clock.resolution_us): string {
    return this.iso(us).slice(11, stepUs >= SECOND_US ? 19 : 23);
  }

  date(us: number): string {
    if (this.clock.kind === 'time_of_day') return LOG.day(Math.floor(this.ms(us) / DAY_MS) + 1);
    return this.iso(us).slice(this.clock.kind === 'without_year' ? 5 : 0, 10);
  }

  /** What `text` leaves out: the only date, and the zone. */
  get context(): string {
    const date = this.spansDays || this.clock.kind === 'time_of_day' ? '' : this.date(0);
    const minutes = this.clock.zone_minutes;
    if (minutes === null) return date;
    const offset = (minutes < 0 ? '−' : '+') + new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
    return `${date} UTC${minutes === 0 ? '' : offset}`.trim();
  }

  private ms(us: number): number {
    const ms = Math.floor((this.originUs + us) / 1_000) + (this.clock.zone_minutes ?? 0) * 60_000;
    return Math.max(0, Math.min(DATE_MS_MAX, ms));
  }

  private iso(us: number): string {
    return new Date(this.ms(us)).toISOString();
  }
}

/** "4 ms", "7.0 s", "3 min 20 s", "5 h 2 min" or "6 d 1 h". Its spaces do not break. */
export function durationText(us: number): string {
  const seconds = Math.round(us / SECOND_US);
  const pair = (count: number, size: number, large: string, small: string): string =>
    `${Math.floor(count / size)} ${large} ${count % size} ${small}`;
  const text = (): string => {
    if (us < 999_500) return `${us < 1_000 ? us / 1_000 : Math.round(us / 1_000)} ms`;
    if (seconds < 60) return `${(us / SECOND_US).toFixed(1)} s`;
    if (seconds < 3_600) return pair(seconds, 60, 'min', 's');
    if (seconds < 86_400) return pair(Math.floor(seconds / 60), 60, 'h', 'min');
    return pair(Math.floor(seconds / 3_600), 24, 'd', 'h');
  };
  return text().replaceAll(' ', '\u00a0');
}
