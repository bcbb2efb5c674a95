/** Runs schedules until a violation, a panic or a deadlock, and shortens a schedule that has one. */

import type { Input } from '../types';
import { draw } from './network';
import { type Program, pushTrace, type Schedule, traceHeader, traceText } from './protocol';
import { lengthUs, randomInputs, setupOf } from './schedules';
import { type Entering, World } from './world';

/** The check-only mode of the wasm class `Recording`. */
export interface Checker {
  push(bytes: Uint8Array): number;
  violations(): readonly { readonly property: string; readonly time_ms: number }[];
  free(): void;
}

export interface Finding {
  readonly schedule: Schedule;
  readonly us: number;
  /** The name of the violated property, or the kind of the problem. */
  readonly what: string;
}

export interface SearchContext {
  readonly program: Program;
  newChecker(): Checker;
  readonly entering?: Entering;
}

const CHECK_US = 250_000;
/** With fewer inputs, the same failure may come this much later. */
const SLACK_US = 500_000;
const SHORTENING_RUNS_MAX = 40;

/** Runs a world in the turns of `advance` until the first failure. */
function judge(
  { program, newChecker, entering }: SearchContext,
  { seed, link }: Omit<Schedule, 'inputs'>,
  untilUs: number,
  advance: (world: World) => void,
): Finding | null {
  const [world, checker] = [new World(program, { seed, link }, entering), newChecker()];
  const found = (what: string, us: number): Finding => ({
    what,
    us,
    schedule: { seed, link, inputs: world.state.inputs.filter(({ at_us }) => at_us <= us) },
  });
  try {
    pushTrace(checker, traceHeader(program.abilities));
    while (world.state.nowUs < untilUs) {
      advance(world);
      const lines = world.takeLines();
      const problem = lines.find((line) => line.problem)?.problem;
      const accepted = pushTrace(checker, traceText(lines.filter(({ us }) => !problem || us <= problem.us)));
      const [violation] = checker.violations();
      if (violation) return found(violation.property, Math.round(violation.time_ms * 1000));
      if (!accepted) return found('doubt', world.state.nowUs);
      if (problem) return problem.kind === 'limit' ? null : found(problem.kind, problem.us);
    }
    return null;
  } finally {
    checker.free();
  }
}

export function replay(context: SearchContext, schedule: Schedule, untilUs: number): Finding | null {
  return judge(context, schedule, untilUs, (world) =>
    world.follow(schedule.inputs, Math.min(untilUs, world.state.nowUs + CHECK_US)),
  );
}

export function trySeed(context: SearchContext, seed: number): Finding | null {
  let draws = 0;
  const below = (limit: number): number => draw(seed, 0, (draws += 1)) % limit;
  return judge(context, setupOf(seed), lengthUs(seed), (world) => {
    world.runUntil(world.state.nowUs + (1 + below(60)) * 1000);
    for (const input of randomInputs(world, context.program.abilities, seed, below)) world.apply(input);
  });
}

/** Removes ever smaller groups of inputs while the same failure remains. `improved` gets each shorter finding. */
export function shorten(context: SearchContext, finding: Finding, improved?: (finding: Finding) => void): Finding {
  let best = finding;
  let runs = 0;
  const tryWithout = (removed: (input: Input, index: number) => boolean): void => {
    const inputs = best.schedule.inputs.filter(({ input }, index) => !removed(input, index));
    if (inputs.length === best.schedule.inputs.length || (runs += 1) > SHORTENING_RUNS_MAX) return;
    const result = replay(context, { ...best.schedule, inputs }, best.us + SLACK_US);
    if (result?.what !== best.what) return;
    best = result;
    improved?.(best);
  };
  for (const kinds of [
    ['compact'],
    ['hold_latest', 'release_all'],
    ['crash', 'restart'],
    ['partition', 'heal'],
    ['propose'],
  ])
    tryWithout(({ kind }) => kinds.includes(kind));
  for (let size = Math.ceil(best.schedule.inputs.length / 3); size >= 1; size = Math.floor(size / 2)) {
    for (let end = best.schedule.inputs.length; end > 0; end -= size)
      tryWithout((_, index) => index >= end - size && index < end);
  }
  return best;
}
