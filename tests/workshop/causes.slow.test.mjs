// The causes of runs that end in a stall or at the limit of events.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ONLY_LONG } from '../go/support.mjs';
import { failureOf, PACED_REFUSALS } from './planted.mjs';

test('the limit of events names the refusal that repeats', ONLY_LONG, () => {
  const { failure, marks } = failureOf(7, [/this\.nextIndex\[from\] = Math.*/, '']);
  assert.deepEqual([failure.symptom.kind, failure.symptom.detail.pattern.kind], ['error', 'refusals']);
  assert.deepEqual(marks.map(({ step }) => step?.handler), ['onAppendEntriesReply', undefined]);
});

test('a refusal although the logs match marks the follower’s line', () => {
  const { marks, textOf } = failureOf(7, ['this.log.length = index - this.snapshotIndex;', 'return no;', ...PACED_REFUSALS]);
  assert.equal(marks[0].clue.kind, 'match_refused');
  assert.match(textOf(marks[0].line), /entry\.term\) return no/);
});

test('a vote that was cleared long before is no cause of a stall', () => {
  const clears = ['let index = request.prevLogIndex;', 'this.votedFor = null; let index = request.prevLogIndex;'];
  const { failure, marks } = failureOf(7, [...clears, /this\.nextIndex\[from\] = Math.*\n.*/, '\n']);
  assert.deepEqual([failure.symptom.pattern.kind, failure.cause], ['refusals', null]);
  assert.equal(marks[0].step.handler, 'onAppendEntriesReply');
});

test('a snapshot that is installed without a save is marked where it was installed', () => {
  // Only a server with entries omits the save, so an earlier and correct append could be blamed.
  const remembers = ['if (index <= this.commitIndex) return reply;', '$& const wasEmpty = this.lastIndex() === 0;'];
  const { failure, marks } = failureOf(11, [...remembers, 'this.persist();\n    this.restore(', 'if (wasEmpty) $&']);
  assert.deepEqual([failure.cause.kind, marks[0].step.handler], ['not_saved', 'onInstallSnapshot']);
});

test('a vote for an older log is marked at the comparison', () => {
  const { marks, textOf } = failureOf(8, ['request.lastLogTerm < lastTerm', 'request.lastLogTerm < 0']);
  assert.match(textOf(marks[0].line), /request\.lastLogTerm < 0/);
});
