/** The page's side of a worker. Go on WebAssembly cannot be interrupted, so a worker whose server never waits is ended. */

import workerAddress from 'worker:engine/go/worker';
import { beside } from '../compile';
import { trusted } from '../trusted-types';
import { JobError, type Jobs, LOOP_SECONDS, type Progress, type Reply, type Site } from './worker-messages';

export class GoWorker {
  private worker: Worker | undefined;
  private cancel: (() => void) | undefined;

  constructor(readonly site: Site) {}

  /** Cancels the current job, if any. Rejects with a `JobError` for all expected failures. */
  run<Name extends keyof Jobs>(
    job: Name,
    args: Parameters<Jobs[Name]>,
    onProgress?: (progress: Progress) => void,
  ): Promise<Awaited<ReturnType<Jobs[Name]>>> {
    if (this.cancel) this.end();
    const worker = (this.worker ??= new Worker(trusted(beside(workerAddress)), { type: 'module' }));
    return new Promise((resolve, reject) => {
      let running: Progress['running'];
      let silentSeconds = 0;
      // Counting ticks ignores the time in which the page or the computer was suspended.
      const watchdog = setInterval(
        () => running && (silentSeconds += 1) > LOOP_SECONDS && settle({ failure: { kind: 'loop', ...running } }),
        1000,
      );
      const settle = (reply: Exclude<Reply, { progress: Progress }>): void => {
        clearInterval(watchdog);
        this.cancel = undefined;
        if ('result' in reply) return resolve(reply.result as Awaited<ReturnType<Jobs[Name]>>);
        // After an error in the sources, the loaded compiler is kept for the next attempt.
        if ('bug' in reply || ['loop', 'memory', 'download'].includes(reply.failure.kind)) this.end();
        reject('bug' in reply ? new Error(reply.bug) : new JobError(reply.failure));
      };
      this.cancel = () => settle({ failure: { kind: 'cancelled' } });
      worker.onmessage = ({ data }: MessageEvent<Reply>) => {
        if (!('progress' in data)) return settle(data);
        silentSeconds = 0;
        running = data.progress.running ?? running;
        onProgress?.(data.progress);
      };
      worker.onerror = (event) => {
        event.preventDefault();
        settle(event.message ? { bug: event.message } : { failure: { kind: 'download', name: String(workerAddress) } });
      };
      worker.postMessage({ site: this.site, job, args });
    });
  }

  /** The next job starts a new worker. */
  end(): void {
    if (this.worker) this.worker.onmessage = null;
    this.worker?.terminate();
    this.worker = undefined;
    this.cancel?.();
  }
}
