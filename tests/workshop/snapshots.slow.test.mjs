// The random faults around snapshots.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LONG } from '../go/support.mjs';
import { describe, firstFailure, javascript } from './engine.mjs';
import { MUTANTS } from './mutants.mjs';
import { SOLUTIONS } from './solutions.mjs';
import { failureOfSolution, LAST } from './verdicts.mjs';

const FIRST_SEED = 501;

for (const name of ['installs a snapshot behind its state machine', 'snapshot drops matching entries']) {
  test(`random schedules find "${name}"`, () => {
    const { source } = MUTANTS.find((each) => each.name === name);
    assert.ok(firstFailure(javascript, source, [LAST, LAST], { first: FIRST_SEED, schedules: 50 }));
  });
}

test('they accuse no correct solution', () => {
  for (const name of SOLUTIONS) {
    const failed = failureOfSolution(name, [LAST, LAST], { first: FIRST_SEED, schedules: LONG ? 8 : 3 });
    assert.equal(failed && describe(failed), undefined, name);
  }
});
