/** The laboratory's workers. Where none can start, as in a single file or a notebook, the page runs the batches itself. */

import workerAddress from 'worker:views/lessons/laboratory/worker';
import { beside } from '../../../engine/compile';
import { trusted } from '../../../engine/trusted-types';
import { workerCount } from '../../violation-search/worker-pool';
import { type Batch, type LaboratoryGlue, runBatch } from './experiment';
import type { Runner } from './measure';

/** Creates one runner per worker. Aborting the signal ends the workers, and their open batches return nothing. */
export const startRunners = (module: WebAssembly.Module, glue: LaboratoryGlue, signal: AbortSignal): Runner[] =>
  Array.from({ length: workerCount() }, () => runner(module, glue, signal));

function runner(module: WebAssembly.Module, glue: LaboratoryGlue, signal: AbortSignal): Runner {
  let worker: Worker | undefined;
  let failed = false;
  let settle: ((downtimesUs: number[] | null) => void) | undefined;
  signal.addEventListener('abort', () => {
    worker?.terminate();
    settle?.([]);
  });
  const inWorker = (batch: Batch): Promise<number[] | null> =>
    new Promise((resolve) => {
      settle = resolve;
      worker ??= new Worker(trusted(beside(workerAddress)), { type: 'module' });
      worker.onmessage = ({ data }: MessageEvent<number[] | null>) => resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        resolve(null);
      };
      worker.postMessage({ ...batch, module });
    });
  return async (batch) => {
    const downtimesUs = failed ? null : await inWorker(batch).catch(() => null);
    if (downtimesUs) return downtimesUs;
    // Runs are deterministic: if a bug stopped the worker, it recurs here and is reported.
    failed = true;
    await new Promise((resolve) => setTimeout(resolve));
    return signal.aborted ? [] : runBatch(glue, batch);
  };
}
