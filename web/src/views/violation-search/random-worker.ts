/** What a worker does: one epoch at a time, and between two of them whatever it is told. Knows nothing of workers. */

import { Refusal } from '../../engine/refusal';
import type { SearchRequest, Begin, Epoch, WorkerRequest, Report, Story } from './worker-messages';

/** The engine's search: raft-wasm's `Explorer`. */
export interface Explorer {
  epoch(number: number): Epoch;
  story(epoch: number, at: number): Story | null;
}

/** What is around whoever works, with the engine that it opens. */
export interface Surroundings<Asked, Engine> {
  open(asked: Asked): Engine;
  post(report: Report): void;
  /** Calls it once whatever was said meanwhile has been heard. */
  later(work: () => void): void;
  now(): number;
}

/** Nothing where it failed, which is reported then. */
export function attempt<T>(post: (report: Report) => void, work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post(error instanceof Refusal ? { kind: 'refused', message, refusal: error.refusal } : { kind: 'failed', message });
    return undefined;
  }
}

export class RandomSearchWorker {
  private readonly explorer: Explorer | undefined;
  private next: number;
  private upTo: number;
  private paused = false;
  private waits = false;

  constructor(
    private readonly begin: Begin,
    private readonly around: Surroundings<SearchRequest, Explorer>,
  ) {
    this.next = begin.first;
    this.upTo = begin.upTo ?? Infinity;
    this.explorer = attempt(around.post, () => around.open(begin.ask));
    this.goOn();
  }

  hear(order: WorkerRequest): void {
    if (order.kind === 'tell') {
      const story = attempt(this.around.post, () => this.explorer?.story(order.epoch, order.at));
      if (story !== undefined) this.around.post({ kind: 'story', at: order.at, story });
      return;
    }
    if (order.kind === 'limit') this.upTo = order.epoch;
    else this.paused = order.kind === 'pause';
    this.goOn();
  }

  private goOn(): void {
    if (this.waits || !this.explorer || this.paused || this.next > this.upTo) return;
    this.waits = true;
    this.around.later(() => {
      this.waits = false;
      if (this.paused || this.next > this.upTo) return;
      const from = this.around.now();
      const epoch = attempt(this.around.post, () => this.explorer?.epoch(this.next));
      if (!epoch) return;
      this.next += this.begin.stride;
      this.around.post({ kind: 'epoch', epoch, ms: this.around.now() - from });
      this.goOn();
    });
  }
}
