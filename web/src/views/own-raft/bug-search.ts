/** "Find a bug": distributes seeds among workers, then shortens the finding with the lowest seed. */

import { GoWorker } from '../../engine/go/go-worker';
import type { Program } from '../../engine/go/protocol';
import { setupOf } from '../../engine/go/schedules';
import type { Finding } from '../../engine/go/search';
import { JobError, SEARCH_PROGRESS_US, type Site } from '../../engine/go/worker-messages';

export const SCHEDULES_PER_SEARCH = 1_000;
/** Each worker holds five servers, and those of earlier schedules until they are collected. */
const WORKERS_MAX = 4;
const SHORTENING_MS_MAX = 8_000;

export class BugSearch {
  tried = 0;
  /** The finding before it was shortened. */
  original: Finding | undefined;
  private readonly workers: GoWorker[];
  private stopped = false;

  constructor(
    site: Site,
    private readonly program: Program,
    private readonly checker: WebAssembly.Module,
    private readonly changed: () => void,
  ) {
    this.workers = Array.from(
      { length: Math.min(WORKERS_MAX, navigator.hardwareConcurrency || 1) },
      () => new GoWorker(site),
    );
  }

  /** Resolves with the best finding so far when the search ends or is stopped. */
  async run(firstSeed: number): Promise<Finding | undefined> {
    let nextSeed = firstSeed;
    let shortest: Finding | undefined;
    const work = async (worker: GoWorker): Promise<void> => {
      while (!this.original && !this.stopped && nextSeed < firstSeed + SCHEDULES_PER_SEARCH)
        await this.trySeed(worker, nextSeed++);
    };
    try {
      await Promise.all(this.workers.map(work));
      if (this.original && this.original.what !== 'loop' && !this.stopped) {
        setTimeout(() => this.stop(), SHORTENING_MS_MAX);
        await this.workers[0]?.run(
          'shorten',
          [this.program, this.checker, this.original],
          ({ shorter }) => (shortest = shorter ?? shortest),
        );
      }
    } catch (error) {
      if (!(error instanceof JobError && (this.stopped || this.original))) throw error;
    } finally {
      this.stop();
    }
    return shortest ?? this.original;
  }

  stop(): void {
    this.stopped = true;
    for (const worker of this.workers) worker.end();
  }

  private async trySeed(worker: GoWorker, seed: number): Promise<void> {
    const finding = await worker.run('search', [this.program, this.checker, seed]).catch((error: unknown): Finding => {
      if (!(error instanceof JobError) || error.failure.kind !== 'loop') throw error;
      return {
        what: 'loop',
        us: error.failure.us + SEARCH_PROGRESS_US,
        schedule: { ...setupOf(seed), inputs: error.failure.inputs ?? [] },
      };
    });
    if (finding && seed < (this.original?.schedule.seed ?? Infinity)) this.original = finding;
    this.tried += 1;
    this.changed();
  }
}
