import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileErrors } from '../compile-errors';
import { finding } from '../finding';
import { summary } from '../summary';

/** The verdict on a run without a failure, with its classes, after a search that has found nothing. */
function verdictAfterPass(earlier: object, abilities = {}): string {
  const settings = {};
  const trial = { settings, elects: true, accepts: true, commits: true, layout: 'method', abilities };
  const passed = { schedules: 9, cutShort: 0, coverage: { elections: 1, committed: 1, restarts: 0, snapshots: 0 } };
  const compiled = { trial, settings, passed, doubted: [], standIns: [], binary: { course: {} }, ...earlier };
  const shown = { run: {}, compiled, saved: () => ({}) };
  return JSON.stringify(summary(shown as never, { violations: [] } as never, {} as never, false));
}

test('code that has failed gets no green verdict from a later search', () => {
  assert.match(verdictAfterPass({}), /"good"/);
  assert.doesNotMatch(verdictAfterPass({ hasFinding: true }), /"good"/);
  assert.doesNotMatch(verdictAfterPass({ stillFails: true }), /"good"/);
});

test('a verdict says if a restart loses state', () => {
  assert.match(verdictAfterPass({}, { saves: true, restoresLess: true }), /a restart lost state/);
  assert.doesNotMatch(verdictAfterPass({}, { saves: true }), /a restart lost state/);
});

test('a finding leads to its first line, and after a loss at a restart also to the save', () => {
  const offered = (...roles: string[]): string[] => {
    const lines = roles.map((role) => ({ role, places: [{ file: 'raft.go', line: 1, function: role }] }));
    const shown = { run: {}, moments: () => [{ lines }] };
    const view = finding(shown as never, { brief() {} } as never, { onwardButton() {} } as never);
    return [...new Set(JSON.stringify(view).match(/(?<=raft.go:1, in )\w+/g))];
  };
  assert.deepEqual(offered('restored', 'saved'), ['restored', 'saved']);
  assert.deepEqual(offered('log', 'saved', 'handler'), ['log']);
});

test('only an error in a file of the editor has a place', () => {
  const rest = ['\thave (int)', 'playground_adapter.go:3:1: undefined: Make'];
  assert.deepEqual(compileErrors(['raft.go:12:3: missing return: a.go:1', ...rest].join('\n'), ['raft.go']), [
    { file: 'raft.go', line: 12, place: 'raft.go:12:3', text: 'missing return: a.go:1' },
    ...rest,
  ]);
});
