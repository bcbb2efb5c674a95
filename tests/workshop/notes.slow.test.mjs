// The notes on a pass.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { javascript, jobsFor } from './engine.mjs';
import { MUTANTS } from './mutants.mjs';
import { atStage, solution, SOLUTIONS } from './solutions.mjs';
import { LAST } from './verdicts.mjs';

const mutant = (name) => MUTANTS.find((each) => each.name === name).source;

test('each rule that only slows a cluster down has its note, from the stage that teaches it', () => {
  assert.deepEqual(javascript.notes(mutant('granted vote does not reset the timer'), LAST), ['no_reset_on_grant']);
  assert.deepEqual(javascript.notes(mutant('refused vote resets the timer'), LAST), ['reset_on_refusal']);
  assert.deepEqual(javascript.notes(mutant('ignores the term of a reply'), 4), ['reply_term_ignored']);
  assert.deepEqual(javascript.notes(mutant('ignores the term of a reply'), 3), []);
});

test('no correct solution gets a note', () => {
  for (const name of SOLUTIONS) assert.deepEqual(jobsFor(name).notes(atStage(solution(name), LAST), LAST), [], name);
});

test('nor does the reference, cut down to a stage', () => {
  for (const stage of [1, 2, 3, 4]) assert.deepEqual(javascript.notes(atStage(solution('reference.js'), stage), stage), [], `stage ${stage}`);
});
