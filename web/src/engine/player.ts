/** Time: how much virtual time each animation frame lives through. Knows nothing of the DOM. */

import { WRONG } from '../i18n/en/argument-errors';
import { refuse } from './refusal';

/** At `live`, the front page's speed, an election timeout takes three to six seconds. */
export const SPEED = { min: 0.001, max: 100, opening: 0.02, live: 0.05 } as const;

/** After a longer pause between two frames, time goes on as though only this had passed. */
const FRAME_MS_MAX = 100;
/** Virtual time is lived in slices of this many events, so that the clock can be looked at in between. */
const EVENTS_A_SLICE = 150;
/** The speed that is reached is that of about the last second. */
const AVERAGE_MS = 500;
/** A frame may spend this long living through events; what is left over is not made up. */
const BUDGET_MS = 2.5;

/** What the player drives. */
export interface Clockwork {
  /** Lets time pass, with at most so many events; tells whether the whole time has passed and whether to stop. */
  advance(us: number, maxEvents: number): { readonly reached: boolean; readonly stop: boolean };
  timeUs(): number;
}

/** Turns real time into virtual time, carrying what is less than a microsecond from frame to frame. */
export class Player {
  playing = false;
  /** A factor on the speed, with which a story gives each step its reading time. */
  pace = 1;
  /** Whether the last frames could not keep up, and the speed that they reached. */
  slowed = false;
  reachedSpeed = 0;
  /** Lower for a recording, whose messages may take microseconds. */
  minSpeed: number = SPEED.min;
  private chosen: number = SPEED.opening;
  private carryUs = 0;
  private last: number | undefined;
  /** Virtual and real time of the latest frames, the earlier the less. */
  private recentUs = 0;
  private recentMs = 0;

  constructor(
    private readonly clockwork: Clockwork,
    private readonly now: () => number,
  ) {}

  get speed(): number {
    return this.chosen;
  }

  set speed(speed: number) {
    if (typeof speed !== 'number') throw refuse(TypeError, WRONG.speed(typeof speed, this.minSpeed, SPEED.max));
    if (!(speed >= this.minSpeed && speed <= SPEED.max)) {
      throw refuse(RangeError, WRONG.speed(String(speed), this.minSpeed, SPEED.max));
    }
    this.chosen = speed;
    this.carryUs = 0;
    this.recentUs = this.recentMs = 0;
  }

  play(): void {
    this.playing = true;
    this.rest();
  }

  pause(): void {
    this.playing = false;
    this.slowed = false;
  }

  /** Forgets when the last frame was: the time until the next one does not count. */
  rest(): void {
    this.last = undefined;
    this.carryUs = 0;
    this.recentUs = this.recentMs = 0;
  }

  /** Lives through one frame at the real time `timestamp` in milliseconds. Returns whether anything was driven. */
  frame(timestamp: number): boolean {
    if (!this.playing) return false;
    const last = this.last;
    this.last = timestamp;
    if (last === undefined || timestamp <= last) return false;
    const passedMs = timestamp - last;
    const wanted = Math.min(passedMs, FRAME_MS_MAX) * 1000 * this.chosen * this.pace + this.carryUs;
    const whole = Math.floor(wanted);
    this.carryUs = wanted - whole;
    if (whole === 0) return false;
    const from = this.clockwork.timeUs();
    const target = from + whole;
    const until = this.now() + BUDGET_MS;
    let reached = false;
    for (;;) {
      const slice = this.clockwork.advance(target - this.clockwork.timeUs(), EVENTS_A_SLICE);
      reached = slice.reached;
      if (reached || slice.stop || this.now() >= until) break;
    }
    if (!reached) this.carryUs = 0;
    // What a late frame leaves out is left out too, though all that was wanted was lived.
    this.slowed = !reached || passedMs > FRAME_MS_MAX;
    const stays = Math.exp(-passedMs / AVERAGE_MS);
    this.recentUs = this.recentUs * stays + this.clockwork.timeUs() - from;
    this.recentMs = this.recentMs * stays + passedMs;
    this.reachedSpeed = this.slowed ? Math.min(this.chosen, this.recentUs / this.recentMs / 1000) : this.chosen;
    return true;
  }
}

/** The next speed up or down in steps of 1, 2, 5. */
export function nextSpeed(speed: number, up: boolean, min: number = SPEED.min): number {
  const steps: number[] = [];
  for (let power = min; power <= 100; power *= 10) for (const by of [1, 2, 5]) steps.push(clampSpeed(Number((power * by).toPrecision(1)), min));
  const found = up ? steps.find((step) => step > speed * 1.001) : steps.reverse().find((step) => step < speed * 0.999);
  return found ?? (up ? SPEED.max : min);
}

export const clampSpeed = (speed: number, min: number): number => Math.min(SPEED.max, Math.max(min, speed));
