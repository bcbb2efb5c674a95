// The long checks of "Build your own Raft". After `cargo xtask build`:
//   node tests/workshop/check.mjs [--only ladder|mutants|correct] [--solution NAME] [--seeds 20] [--schedules 2000] [--first 1]
import { parseArgs } from 'node:util';
import { describe, firstFailure, javascript, jobsFor, STAGES } from './engine.mjs';
import { methodAt, MUTANTS } from './mutants.mjs';
import { atStage, solution, SOLUTIONS } from './solutions.mjs';

const text = { type: 'string' };
const { values } = parseArgs({ options: { only: text, solution: text, seeds: text, schedules: text, first: text } });
const [seeds, schedules, first] = [values.seeds ?? 20, values.schedules ?? 2000, values.first ?? 1].map(Number);
const LAST = STAGES.length;

function report(holds, line) {
  console.log(`${holds ? 'ok    ' : 'FAILED'} ${line}`);
  if (!holds) process.exitCode = 1;
}

function processorSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

const parts = {
  ladder() {
    for (let stage = 1; stage < LAST - 1; stage += 1) {
      const source = atStage(solution('reference.js'), stage);
      // Grading uses fresh seeds, so an unfinished Raft must pass its own stage with all of them.
      const failed =
        firstFailure(javascript, source, [stage, stage], { first, seeds, schedules: seeds }) ??
        firstFailure(javascript, source, [1, stage + 1], { first, schedules: 5 });
      report(failed?.test.stage === stage + 1, `cut to stage ${stage}: ${failed ? describe(failed) : 'passes the next'}`);
    }
  },

  mutants() {
    let [caught, marked] = [0, 0];
    for (const { stage, name, line, source } of MUTANTS.filter(({ stage }) => stage)) {
      const failed = firstFailure(javascript, source, [stage, stage], { first });
      const [mark] = failed?.marks ?? [];
      const method = methodAt(source, line);
      const isMarked = (mark?.step?.ran ?? [mark?.line]).some((ran) => methodAt(source, ran) === method);
      const isExact = Boolean(mark?.line) && methodAt(source, mark.line) === method;
      caught += Number(Boolean(failed));
      marked += Number(isMarked);
      report(failed, `${name} (${method}, ${isExact ? 'its line' : isMarked ? 'its step' : 'NOT MARKED'}): ${failed ? describe(failed) : 'survives'}`);
    }
    console.log(`${caught} mutants fail in their stage; for ${marked}, the marked step runs the mutated method.`);
  },

  correct() {
    for (const name of values.solution ? [values.solution] : SOLUTIONS) {
      const source = atStage(solution(name), LAST);
      for (let stage = 1; stage <= LAST; stage += 1) {
        const before = processorSeconds();
        // The last stage has the faults of all others.
        const options = { first, seeds, schedules: stage === LAST ? schedules : Math.ceil(schedules / 20) };
        const failed = firstFailure(jobsFor(name), source, [stage, stage], options);
        report(!failed, `${name}: ${failed ? describe(failed) : `stage ${stage}`}, ${(processorSeconds() - before).toFixed(1)} s`);
      }
    }
  },
};

for (const name of values.only ? [values.only] : Object.keys(parts)) parts[name]();
