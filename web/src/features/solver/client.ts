/** Calls the solver in a worker, so that typing never waits. */

import wasmAddress from 'wasm-engine-explore/wasm';
import workerAddress from 'worker:features/solver/worker';
import { compile } from '../../engine/compile';
import { WorkerClient } from '../../engine/worker';
import type { Call, Solver } from './worker';

let module: WebAssembly.Module | undefined;

export class SolverClient {
  private readonly worker = new WorkerClient<Call, unknown>(workerAddress);
  private queue: Promise<unknown> = Promise.resolve();

  /** Calls run in order. The solver bounds the work of each. */
  call<Method extends keyof Solver>(
    method: Method,
    ...args: Parameters<Solver[Method]>
  ): Promise<ReturnType<Solver[Method]>> {
    const reply = this.queue.then(() => this.request(method, args));
    this.queue = Promise.allSettled([reply]);
    return reply as Promise<ReturnType<Solver[Method]>>;
  }

  /** Ends the worker after the open calls. A later call starts another. */
  end(): void {
    this.queue = this.queue.then(() => this.worker.end());
  }

  private async request(method: keyof Solver, args: readonly unknown[]): Promise<unknown> {
    module ??= await compile(wasmAddress);
    return this.worker.request({ module, method, args });
  }
}
