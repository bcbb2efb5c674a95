/**
 * A search by several workers, as one. Epochs rest on nothing but their number, and worker w takes w, w + N, w + 2N, ...: so what
 * is found first is the first epoch in the order of numbers that found something, once all before it are done. That is the same
 * however many workers there are. Knows nothing of workers but what they are told and report.
 */

import type { Refusal } from '../../engine/refusal';
import type { WorkerClient } from '../../engine/worker';
import type { SearchRequest, Begin, WorkerRequest, Report, Story } from './worker-messages';

/** As many stories are told at most, as there are finds in an epoch. */
const STORIES_MAX = 10;
/** Where so many workers are lost, something is wrong with all of them. */
const LOST_MAX = 20;

export type WorkerHandle = Pick<WorkerClient<WorkerRequest, never>, 'post' | 'end'>;

/** Starts a worker. `heard` gets its reports until it is ended. A worker fails if it is silent for long while `isBusy` is true. */
export type Start<First = Begin> = (begin: First, heard: (report: Report) => void, isBusy: () => boolean) => WorkerHandle;

interface Worker {
  hands: WorkerHandle;
  /** The epoch that it lives now, or would. */
  next: number;
  /** The find that it makes short. */
  tells: number | null;
}

/** Where a worker was lost. */
export interface Lost {
  readonly epoch: number;
  /** What it said last; nothing where it was silent. */
  readonly why: string | null;
}

export type Ending =
  | { readonly kind: 'found' | 'nothing' | 'cancelled' }
  | { readonly kind: 'failed'; readonly why: string; readonly refusal?: Refusal['refusal'] };

export class ParallelSearch {
  runs = 0;
  actions = 0;
  /** By strategy, the runs and steps so far. */
  readonly strategies = new Map<string, { runs: number; actions: number }>();
  readonly lost: Lost[] = [];
  /** Once they are all told: the shortest first. */
  stories: readonly Story[] = [];
  ending: Ending | null = null;
  paused = false;
  private readonly workers: Worker[] = [];
  /** The epochs that found something. */
  private readonly finds = new Map<number, number>();
  private readonly told: { readonly at: number; readonly story: Story }[] = [];
  /** Finds that nobody makes short yet; null until it is known which epoch's they are. */
  private untold: number[] | null = null;
  private toTell = 0;
  private spentMs = 0;
  private lookedAt: number;

  constructor(
    private readonly ask: SearchRequest,
    private readonly forMs: number,
    readonly count: number,
    private readonly start: Start,
    private readonly now: () => number,
  ) {
    this.lookedAt = now();
    for (let at = 0; at < count; at += 1) this.employ(at, at);
  }

  /** How long it has searched, pauses left out. */
  get elapsedMs(): number {
    return this.spentMs;
  }

  /** The epoch whose finds are the result: the first that has some, once all before it are done. */
  get certain(): number | null {
    const { first } = this;
    return first < Infinity && this.workers.every(({ next }) => next > first) ? first : null;
  }

  /** How many finds are made short so far, and of how many; null before. */
  get telling(): { readonly done: number; readonly all: number } | null {
    if (!this.untold) return null;
    const inHand = this.workers.filter(({ tells }) => tells !== null).length;
    return { done: this.toTell - this.untold.length - inHand, all: this.toTell };
  }

  pause(): void {
    if (this.ending || this.paused) return;
    this.look();
    this.paused = true;
    this.order({ kind: 'pause' });
  }

  resume(): void {
    if (this.ending || !this.paused) return;
    this.lookedAt = this.now();
    this.paused = false;
    this.order({ kind: 'resume' });
    this.settle();
  }

  cancel(): void {
    this.end({ kind: 'cancelled' });
  }

  /** To be called a few times a second: checks whether the time is up. */
  look(): void {
    if (this.ending || this.paused) return;
    this.spend();
    this.settle();
  }

  /** Adds the time since the previous call. */
  private spend(): void {
    const now = this.now();
    if (!this.untold) this.spentMs += now - this.lookedAt;
    this.lookedAt = now;
  }

  /** The first epoch that is known to have finds. */
  private get first(): number {
    return Math.min(...this.finds.keys(), Infinity);
  }

  private employ(at: number, next: number): void {
    if (this.ending) return;
    const { ask, first, count, start } = this;
    const upTo = first < Infinity ? first : null;
    const heard = (report: Report): void => {
      if (!this.ending && this.workers[at] === worker) this.hear(at, worker, report);
    };
    const isBusy = (): boolean => !this.paused && (worker.tells !== null || (!this.untold && worker.next <= this.first));
    const worker: Worker = { hands: start({ ask, first: next, stride: count, upTo }, heard, isBusy), next, tells: null };
    this.workers[at] = worker;
    if (this.paused) worker.hands.post({ kind: 'pause' });
  }

  private hear(at: number, worker: Worker, report: Report): void {
    switch (report.kind) {
      case 'refused':
        return this.end({ kind: 'failed', why: report.message, refusal: report.refusal });
      case 'failed':
        this.lose(at, report.message || null);
        break;
      case 'story':
        worker.tells = null;
        if (report.story) this.told.push({ at: report.at, story: report.story });
        break;
      case 'epoch': {
        const { number, strategy, runs, actions, found } = report.epoch;
        const sum = this.strategies.get(strategy) ?? { runs: 0, actions: 0 };
        this.strategies.set(strategy, { runs: sum.runs + runs, actions: sum.actions + actions });
        this.runs += runs;
        this.actions += actions;
        worker.next = number + this.count;
        if (found.length === 0) break;
        const before = this.first;
        this.finds.set(number, found.length);
        if (number < before) this.order({ kind: 'limit', epoch: number });
      }
    }
    this.settle();
  }

  /** A worker is ended and another takes its place. What it was at is passed over: it would be lost there again. */
  private lose(at: number, why: string | null): void {
    const worker = this.workers[at] as Worker;
    worker.hands.end();
    const epoch = this.untold ? this.first : worker.next;
    this.lost.push({ epoch, why });
    if (this.lost.length >= LOST_MAX) this.end({ kind: 'failed', why: why ?? '' });
    this.employ(at, this.untold ? worker.next : worker.next + this.count);
  }

  /** Whatever follows from what is known now. */
  private settle(): void {
    if (this.ending || this.paused) return;
    const { certain } = this;
    if (certain === null) {
      // Where something was found the few epochs before it are still lived: else the result would rest on the machine.
      if (this.spentMs >= this.forMs && this.first === Infinity) this.end({ kind: 'nothing' });
      return;
    }
    if (!this.untold) {
      this.spend();
      this.toTell = Math.min(this.finds.get(certain) ?? 0, STORIES_MAX);
      this.untold = Array.from({ length: this.toTell }, (_, at) => at);
    }
    for (const worker of this.workers) {
      if (worker.tells !== null) continue;
      const at = this.untold.shift();
      if (at === undefined) break;
      worker.tells = at;
      worker.hands.post({ kind: 'tell', epoch: certain, at });
    }
    if (this.workers.some(({ tells }) => tells !== null)) return;
    this.stories = inOrder(this.told);
    this.end({ kind: 'found' });
  }

  private order(order: WorkerRequest): void {
    for (const { hands } of this.workers) hands.post(order);
  }

  private end(ending: Ending): void {
    if (this.ending) return;
    this.ending = ending;
    for (const { hands } of this.workers) hands.end();
  }
}

/** The shortest first, of two as long the one that was found first; those that are the same step by step once. */
function inOrder(told: readonly { readonly at: number; readonly story: Story }[]): Story[] {
  const sorted = [...told].sort((a, b) => a.story.steps.length - b.story.steps.length || a.at - b.at);
  const seen = new Set<string>();
  return sorted.flatMap(({ story }) => {
    const steps = JSON.stringify(story.steps);
    return seen.has(steps) ? [] : (seen.add(steps), [story]);
  });
}
