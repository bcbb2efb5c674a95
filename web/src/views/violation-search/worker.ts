/** The script of a worker that searches. The module comes compiled with the first message, so no worker fetches anything. */

import { freshGlue } from 'wasm-engine-explore/glue';
import { instanceOf } from '../../engine/instance';
import { later } from '../../engine/scheduler';
import { type Explorer, RandomSearchWorker } from './random-worker';
import type { SearchRequest, Begin, BeginAll, Bounds, WorkerRequest, Report } from './worker-messages';
import { type Thorough, ExhaustiveWorker } from './exhaustive-worker';

interface Glue {
  readonly Explorer: new (ask: SearchRequest) => Explorer;
  /** The exhaustive search. */
  readonly Everything: new (bounds: Bounds) => Thorough;
  initSync(options: { module: WebAssembly.Module }): { readonly memory: { readonly buffer: ArrayBuffer } };
}

/** Of a worker's own scope, what is used here: the page's types know another one. */
const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent) => void) | null;
  postMessage(report: Report): void;
};

type First = (Begin | BeginAll) & { readonly module: WebAssembly.Module };

let labour: RandomSearchWorker | ExhaustiveWorker | undefined;

scope.onmessage = ({ data }: MessageEvent<First | WorkerRequest>) => {
  if (labour) return labour.hear(data as WorkerRequest);
  const { module, ...begin } = data as First;
  let said: readonly string[] = [];
  const glue = (): Glue => {
    const instance = instanceOf<Glue>(freshGlue, module);
    said = instance.said;
    return instance.glue;
  };
  const around = {
    // What the panic hook says tells more than the trap that follows.
    post: (report: Report) => scope.postMessage(report.kind === 'failed' ? { ...report, message: said[0] ?? report.message } : report),
    later: (work: () => void) => void later(work),
    now: () => performance.now(),
  };
  labour =
    'bounds' in begin
      ? new ExhaustiveWorker(begin, { ...around, open: (bounds) => new (glue().Everything)(bounds) })
      : new RandomSearchWorker(begin, { ...around, open: (ask) => new (glue().Explorer)(ask) });
};
