/** The laboratory's workers. Where none can start, as in a single file or a notebook, the page runs the batches itself. */

import workerAddress from 'worker:features/lessons/laboratory/worker';
import { sleep } from '../../../engine/scheduler';
import { WorkerClient } from '../../../engine/worker';
import { workerCount } from '../../../views/violation-search/worker-pool';
import { type Batch, type LaboratoryGlue, runBatch } from './experiment';
import type { Runner } from './measure';

/** Creates one runner per worker. Aborting the signal ends the workers, and their open batches return nothing. */
export const startRunners = (module: WebAssembly.Module, glue: LaboratoryGlue, signal: AbortSignal): Runner[] =>
  Array.from({ length: workerCount() }, () => runner(module, glue, signal));

function runner(module: WebAssembly.Module, glue: LaboratoryGlue, signal: AbortSignal): Runner {
  const worker = new WorkerClient<Batch & { module: WebAssembly.Module }, number[] | null>(workerAddress);
  let failed = false;
  signal.addEventListener('abort', () => worker.end());
  return async (batch) => {
    const downtimesUs = failed
      ? null
      : await worker.request({ ...batch, module }, { isLongJob: true }).catch(() => null);
    if (downtimesUs) return downtimesUs;
    // Runs are deterministic: if a bug stopped the worker, it recurs here and is reported.
    failed = true;
    await sleep();
    return signal.aborted ? [] : runBatch(glue, batch);
  };
}
