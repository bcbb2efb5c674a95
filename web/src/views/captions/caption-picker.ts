import type { Simulation } from '../../engine/simulation';
import type { Scene } from '../../stage/scene';
import { type KeyEvent, RecentEvents } from './recent-events';
import { blockingCaption, type Caption, eventCaption, stateCaption } from './sentences';
import { Situation } from './situation';

/** During playback, a caption stays for this much real time, unless a fault, a write or a loss occurs, or it is out of date. */
export const READING_MS = { opening: 2_000, other: 3_000 } as const;
/** Records that one update may read. Above real time there are too many, and captions describe only the state. */
const RECORDS_MAX = { paused: 2_000, playing: 200, fast: 0 } as const;
/** Captions that may wait for their turn, and events that are tried to find them. */
const WAITING_MAX = 3;
const TRIED_MAX = 60;

/** Faults, and the loss of an entry, which the stage shows only briefly. */
const URGENT_KINDS = new Set(['network', 'crashed', 'restarted', 'entries_removed']);

/** The append of a value that was written directly to a leader. The user expects to read of it at once. */
const isDirectWrite = ({ kind, cause }: KeyEvent, now: Situation): boolean =>
  kind === 'entries_appended' && now.events.some((event) => event.number === cause && event.kind === 'propose');

/** Chooses the one caption to show, for one branch of a run. */
export class CaptionPicker {
  private readonly recent = new RecentEvents();
  private shown: Caption | undefined;
  private shownAtMs = 0;
  /** Events up to this number have had their turn. */
  private passed = 0;
  private eventCount = 0;

  constructor(
    private readonly simulation: Simulation,
    private readonly allRulesOn: boolean,
  ) {}

  /** `speed` is 0 while paused. Then the latest event wins, whichever way the moment was reached. */
  pick(scene: Scene, speed: number, nowMs: number): Caption {
    const { simulation, recent } = this;
    const { eventCount } = simulation;
    recent.update(simulation, RECORDS_MAX[speed === 0 ? 'paused' : speed > 1 ? 'fast' : 'playing']);
    const now = new Situation(simulation, scene, recent.list, this.allRulesOn);
    const continues = speed > 0 && this.shown !== undefined && eventCount >= this.eventCount;
    if (!continues) this.passed = 0;
    const blocking = blockingCaption(now);
    const next = blocking ?? (continues ? this.nextInTurn(now, nowMs) : this.waiting(now, 1)[0]) ?? stateCaption(now);
    if (next.text !== this.shown?.text) this.shownAtMs = nowMs;
    this.passed = blocking ? eventCount : (next.event?.number ?? this.passed);
    this.eventCount = eventCount;
    this.shown = next;
    return next;
  }

  /** The caption for a story's step at that time, out of turn. It uses the events that `pick` has read. */
  at(scene: Scene, timeUs: number): Caption | undefined {
    const now = new Situation(this.simulation, scene, this.recent.list, this.allRulesOn);
    // Scenes use `partition` only to arrange their figure. A story about the network draws a wall.
    const events = now.events.filter((event) => event.timeUs === timeUs && event.fields['kind'] !== 'partition');
    return blockingCaption(now) ?? events.flatMap((event) => eventCaption(event, now) ?? []).pop();
  }

  private nextInTurn(now: Situation, nowMs: number): Caption | undefined {
    const { shown } = this;
    const latest = now.events
      .filter((event) => event.number > this.passed && (URGENT_KINDS.has(event.kind) || isDirectWrite(event, now)))
      .pop();
    const urgent = latest && eventCaption(latest, now);
    if (urgent) return urgent;
    const current = shown?.event && eventCaption(shown.event, now);
    const held = current ?? (shown?.opening ? shown : undefined);
    if (held && nowMs - this.shownAtMs < READING_MS[held.opening ? 'opening' : 'other']) return held;
    const waiting = this.waiting(now, WAITING_MAX);
    return waiting.find(({ opening }) => !opening) ?? waiting.pop() ?? current;
  }

  /** The latest captions that have not had their turn, oldest first. One per kind, so that commits cannot crowd out an election. */
  private waiting(now: Situation, max: number): Caption[] {
    const found: Caption[] = [];
    for (const event of now.events.slice(-TRIED_MAX).reverse()) {
      if (event.number <= this.passed || found.length === max) break;
      const caption = found.some((other) => other.event?.kind === event.kind) ? undefined : eventCaption(event, now);
      if (caption) found.unshift(caption);
    }
    return found;
  }
}
