// The situations around snapshots.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { firstFailure, javascript } from './engine.mjs';
import { MUTANTS } from './mutants.mjs';
import { atStage, solution } from './solutions.mjs';
import { LAST } from './verdicts.mjs';

const mutant = (name) => MUTANTS.find((each) => each.name === name).source;

for (const [name, situation] of [
  ['installed snapshot not saved', 'needs_snapshot'],
  ['snapshot keeps conflicting entries', 'snapshot_conflicts'],
  ['installs a snapshot behind its state machine', 'snapshot_overtaken'],
  ['snapshot drops matching entries', 'snapshot_after_restart'],
]) {
  test(`${situation} catches "${name}"`, () => {
    assert.equal(firstFailure(javascript, mutant(name), [11, 11], { schedules: 0 })?.test.situation, situation);
  });
}

/** The released versions wrote the keys in this order. It has no meaning. */
function withSortedKeys(_, value) {
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.keys(value).sort().map((key) => [key, value[key]]));
}

test('the seeds that links can name have the schedules of the released versions', () => {
  const source = atStage(solution('reference.js'), LAST);
  const schedules = [1, 2, 3, 4, 5, 6, 7, 499, 500].map((seed) => javascript.test(source, { stage: LAST, seed }).schedule);
  assert.equal(createHash('sha256').update(JSON.stringify(schedules, withSortedKeys)).digest('hex').slice(0, 16), 'c1968b5cb46c6a5a');
});
