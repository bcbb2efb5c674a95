/** The workers that search: made from the page's own script alone, each with an instance of a module that is compiled once. */

import workerAddress from 'worker:views/violation-search/worker';
import wasmAddress from 'wasm-engine-explore/wasm';
import { compile } from '../../engine/compile';
import { WorkerClient, WorkerError } from '../../engine/worker';
import { isFailedDownload, messageOf } from '../../ui/errors';
import type { Start } from './parallel-search';
import type { Begin, BeginAll, Report, WorkerRequest } from './worker-messages';

/** More than this find little more, and each takes memory. */
const WORKERS_MAX = 8;
const SILENT_SECONDS_MAX = 20;

/** One processor is left to the page. */
export const workerCount = (): number => Math.max(1, Math.min(WORKERS_MAX, (navigator.hardwareConcurrency || 2) - 1));

/** Starts a worker of either kind. */
export type StartAny = Start<Begin | BeginAll>;

/** Fetches and compiles the module that searches. `onBug` is called for the first panic or exception that a worker reports, and if its script does not load. */
export async function workersReady(onBug: (error: Error) => void): Promise<StartAny> {
  const module = await compile(wasmAddress);
  let reported = false;
  return (begin, heard, isBusy) => {
    const worker = new WorkerClient<(typeof begin & { module: WebAssembly.Module }) | WorkerRequest, never, Report>(workerAddress);
    const onProgress = (report: Report): void => {
      heard(report);
      if (report.kind !== 'failed' || reported) return;
      reported = true;
      onBug(new Error(`${report.message}\n${JSON.stringify(begin)}`));
    };
    // The request has no reply: the search ends the worker when it has heard enough.
    worker.request({ ...begin, module }, { isProgress: () => true, onProgress, silentSecondsMax: SILENT_SECONDS_MAX, isBusy, isLongJob: true }).catch((error: unknown) => {
      if (isFailedDownload(error)) onBug(error);
      if (!(error instanceof WorkerError)) heard({ kind: 'refused', message: messageOf(error), refusal: {} });
      else if (error.kind !== 'cancelled') heard({ kind: 'failed', message: error.message });
    });
    return worker;
  };
}
