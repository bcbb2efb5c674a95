/** `element.holds()`: evaluates an expression in a replay of the run, with a wasm module that is fetched on first use. */

import { freshGlue } from 'wasm-engine-trace/glue';
import wasmAddress from 'wasm-engine-trace/wasm';
import { compile } from '../engine/compile';
import { type AnyGlue, instanceOf } from '../engine/instance';
import type { Scenario } from '../engine/types';
import { HOLDS } from '../i18n/en/holds';
import { refuse } from '../engine/refusal';
import { sleep } from '../engine/scheduler';

/** See raft-wasm/src/evaluate.rs. */
interface Evaluator {
  holds(expression: string, timeUs: number, events: number, maxSteps: number): boolean | undefined;
  free(): void;
}

interface Glue extends AnyGlue {
  readonly Evaluator: new (scenario: Scenario) => Evaluator;
}

/** A run and a moment in it. */
export interface RunMoment {
  readonly scenario: Scenario;
  readonly timeUs: number;
  readonly events: number;
}

/** The replay yields to the page after this number of steps. */
const STEPS_PER_SLICE = 10_000;

let compiled: WebAssembly.Module | undefined;
/** The latest replay, keyed by its scenario. Polling a run only simulates the time since the previous call. */
let cached: { readonly key: string; readonly glue: Glue; readonly evaluator: Evaluator } | undefined;
/** Calls share the replay, so they run one after another. */
let queue: Promise<unknown> = Promise.resolve();

async function instantiate(): Promise<Glue> {
  try {
    compiled ??= await compile(wasmAddress);
  } catch (error) {
    throw refuse(Error, HOLDS.noEvaluator(error instanceof Error ? error.message : String(error)));
  }
  return instanceOf<Glue>(freshGlue, compiled).glue;
}

async function evaluate(expression: string, { scenario, timeUs, events }: RunMoment): Promise<boolean> {
  const key = JSON.stringify(scenario);
  let replay = cached;
  // Only a successful call puts the instance back: after a panic it is unusable.
  cached = undefined;
  if (replay?.key !== key) {
    replay?.evaluator.free();
    const glue = replay?.glue ?? (await instantiate());
    replay = { key, glue, evaluator: new glue.Evaluator(scenario) };
  }
  for (;;) {
    const result = replay.evaluator.holds(expression, timeUs, events, STEPS_PER_SLICE);
    if (result !== undefined) {
      cached = replay;
      return result;
    }
    await sleep();
  }
}

/** Whether the expression is true at that moment. Rejects if it is invalid or the module cannot be fetched. */
export async function holdsAt(expression: unknown, moment: RunMoment): Promise<boolean> {
  if (typeof expression !== 'string') throw refuse(TypeError, HOLDS.expressionType(typeof expression));
  const run = (): Promise<boolean> => evaluate(expression, moment);
  const result = queue.then(run, run);
  queue = result;
  return result;
}
