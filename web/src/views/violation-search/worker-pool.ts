/** The workers that search: made from the page's own script alone, each with an instance of a module that is compiled once. */

import workerAddress from 'worker:views/violation-search/worker';
import wasmAddress from 'wasm-engine-explore/wasm';
import { beside, compile } from '../../engine/compile';
import { trusted } from '../../engine/trusted-types';
import type { WorkerHandle } from './parallel-search';
import type { Begin, BeginAll, Report } from './worker-messages';

/** More than this find little more, and each takes memory. */
const WORKERS_MAX = 8;

/** One processor is left to the page. */
export const workerCount = (): number => Math.max(1, Math.min(WORKERS_MAX, (navigator.hardwareConcurrency || 2) - 1));

/** Starts a worker of either kind. */
export type StartAny = (begin: Begin | BeginAll, heard: (report: Report) => void) => WorkerHandle;

/** Fetches and compiles the module that searches. `onBug` is called for the first panic or exception that a worker reports. */
export async function workersReady(onBug: (error: Error) => void): Promise<StartAny> {
  const module = await compile(wasmAddress);
  let reported = false;
  return (begin, heard) => {
    const worker = new Worker(trusted(beside(workerAddress)), { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<Report>) => {
      heard(data);
      if (data.kind !== 'failed' || reported) return;
      reported = true;
      onBug(new Error(`${data.message}\n${JSON.stringify(begin)}`));
    };
    worker.onerror = (event) => {
      event.preventDefault();
      heard({ kind: 'failed', message: event.message || event.type });
    };
    worker.postMessage({ ...begin, module });
    return {
      tell: (order) => worker.postMessage(order),
      end: () => worker.terminate(),
    };
  };
}
