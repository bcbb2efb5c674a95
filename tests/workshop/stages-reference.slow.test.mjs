// The stages with the page's interpreters. stages.slow.test.mjs has the other solutions and all mutants.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describe, firstFailure, glue, javascript, memory, page } from './engine.mjs';
import { MUTANTS } from './mutants.mjs';
import { atStage, solution } from './solutions.mjs';
import { failureOfSolution, LAST } from './verdicts.mjs';

const REFERENCE = atStage(solution('reference.js'), LAST);
const mutant = (name) => MUTANTS.find((each) => each.name === name);

test('reference.js passes all stages', () => {
  const failed = failureOfSolution('reference.js', [1, LAST], { schedules: 3 });
  assert.equal(failed && describe(failed), undefined);
});

test('Figure 8 has the commit as its cause and a later election as its failure', () => {
  const { source } = mutant('commits an old term (Figure 8)');
  const { failure, marks } = javascript.test(source, { stage: 9, situation: 'old_entry' });
  const [cause, end] = marks;
  assert.equal(failure.cause.kind, 'old_term_committed');
  assert.match(source.split('\n')[cause.line - 1], /this\.commitUpTo\(n\)/);
  assert.match(source.split('\n')[cause.calls.at(-1) - 1], /this\.commitIndex = index/);
  assert.deepEqual(cause.step.did.find(({ name }) => name === 'commitIndex'), { line: cause.calls.at(-1), what: 'set', name: 'commitIndex', before: '1', after: '2' });
  assert.deepEqual([cause.server, end.server, end.step.handler], [1, 5, 'onRequestVoteReply']);
  assert.ok(cause.time_us < end.time_us);
});

test('a random schedule that fails gets shorter, and passes once the code is mended', () => {
  const { source } = mutant('leader does not save entries');
  const failed = javascript.test(source, { stage: 10, seed: 1 });
  const { schedule, failure } = javascript.shorten(source, failed.test, failed.schedule);
  assert.ok(failure && schedule.inputs.length < failed.schedule.inputs.length);
  assert.equal(javascript.test(REFERENCE, { stage: 10, schedule }).failure, null);
});

test('one fast server does not shorten the measured timeout', () => {
  const hasty = atStage(solution('reference.js'), 1).replace('150 + Math', 'this.id === 1 ? 5 : 150 + Math');
  assert.equal(javascript.test(hasty, { stage: 1, situation: 'alone' }).timeout_us, 300_000);
});

test('rare heartbeats fail the test of a lasting leader, and pass that of commits', () => {
  const source = REFERENCE.replace("'heartbeat', 50", "'heartbeat', 400");
  assert.equal(javascript.test(source, { stage: 3, situation: 'quiet' }).failure.symptom.stall.kind, 'unstable');
  assert.equal(javascript.test(source, { stage: 6, situation: 'late_replies' }).failure?.symptom, undefined);
});

test('a search for harm counts the runs that an error has ended', () => {
  // Only that search proposes such commands.
  const source = mutant('leader does not save entries').source.replace('onPropose(command) {', "$& if (command[0] === 'z') this.missing();");
  const failed = javascript.test(source, { stage: 10, seed: 1 });
  assert.deepEqual(javascript.harm(source, failed.test, failed.schedule), { runs: 40, cut_short: 40, found: null });
});

let runs = 0;
async function shown(source, { test: { stage }, cluster, schedule }, untilUs) {
  const number = (runs += 1);
  const lines = async (wanted, known) => javascript.lines(source, number, cluster, wanted, known);
  const origin = { lines, grown() {}, reachedProblem() {}, failed: assert.ifError, disposed() {} };
  const run = page.newWorkshopRun({ glue, memory }, stage, cluster, schedule, origin);
  await run.load(untilUs);
  run.seek(untilUs);
  return run;
}

test('the page’s run, with hooks, has the violation of the test at the same time', async () => {
  for (const name of ['counts votes of an old term', 'commits with two of five', 'uses replies of an old term']) {
    const { source, stage } = mutant(name);
    const failed = firstFailure(javascript, source, [stage, stage]);
    const run = await shown(source, failed, failed.schedule.time_us);
    const [{ property, time_ms }] = run.violations();
    assert.deepEqual([property.toLowerCase().replaceAll(' ', '_'), Math.round(time_ms * 1000)], [failed.failure.symptom.violation.property, failed.marks.at(-1).time_us]);
    run.dispose();
  }
});

test('somebody who takes over a situation gets running clocks', async () => {
  const run = await shown(REFERENCE, javascript.test(REFERENCE, { stage: 6, situation: 'three_away' }), 50_000);
  run.apply({ kind: 'crash', server: 1 });
  const { failure, schedule } = javascript.test(REFERENCE, { stage: 6, schedule: run.schedule });
  const added = schedule.inputs.filter(({ at_us }) => at_us === 50_000).map(({ input }) => input.rate_ppm ?? input.kind);
  assert.deepEqual([failure, added], [null, [1e6, 1e6, 1e6, 1e6, 'crash']]);
  run.dispose();
});
