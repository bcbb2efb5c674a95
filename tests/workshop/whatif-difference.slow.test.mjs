// "Here the change matters": the lines of one edit, with the values of the first pass that differs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkLines } from './whatif-lines.mjs';
import { caseOf, jobs, onPropose, replaced } from './whatif.mjs';

const elect = (server, reach) => ({ do: 'timer', server, name: 'election', times: 2, reach });
const write = (server, reach) => ({ do: 'propose', server, reach, rounds: 12 });
const FIRST_WRITE = [elect(1, [2]), write(1, [2])];

const differenceIn = (source, steps = FIRST_WRITE) => jobs.replay({ source }, { version: 1, servers: 3, steps }).difference;
const differenceOf = (id) => jobs.replay(caseOf(id), caseOf(id).story).difference;
const valuesOf = ({ values }) => Object.fromEntries(values);

test('a condition in a loop has the values of the first pass that differs', () => {
  // S3 has an entry of term 2 at index 1, and gets entries of the terms 1 and 3.
  const steps = [elect(1, [2]), write(1, []), elect(3, [2]), write(3, []), { do: 'restart', server: 1 }, elect(1, [2]), write(1, [3])];
  const { changed, unchanged } = differenceIn(replaced('!== entry.term', '< entry.term'), steps);
  const values = { index: '1', 'this.lastIndex()': '1', 'this.entry(index).term': '2', 'entry.term': '1' };
  assert.deepEqual([valuesOf(changed), changed.result], [values, false]);
  assert.deepEqual([valuesOf(unchanged), unchanged.result], [values, true]);
});

test('a loop on one line shows a field with the value that led to it', () => {
  const { changed } = differenceOf('corrupt-match-index');
  const drawn = valuesOf(changed)['Math.random() * (this.lastIndex() + 1)'];
  assert.deepEqual(changed.changes.map(([, , after]) => Number(after)), [Math.floor(drawn)]);
});

test('the head of a loop has the values from before its body', () => {
  const { changed, unchanged } = differenceOf('commit-scan-upwards');
  assert.deepEqual([valuesOf(changed).n, valuesOf(unchanged)], ['1', { n: '2', 'this.commitIndex': '0' }]);
});

test('of two edits in one call, one is shown', () => {
  const { changed, unchanged } = differenceOf('save-commit-index');
  assert.equal(changed.text, 'this.commitUpTo(this.snapshotIndex);');
  assert.equal(unchanged.text, 'this.commitIndex = this.lastApplied = this.snapshotIndex;');
});

test('in an edit of several lines, a line is shown with the one that it replaces', () => {
  const { changed, unchanged } = differenceOf('no-own-vote');
  assert.deepEqual([changed.text, unchanged.text], ['this.votes = new Set();', 'this.votes = new Set([this.id]);']);
});

for (const [name, statement] of Object.entries({
  for: 'for (let n = 1; n < 4; n++) STEP',
  'for without a declaration': 'let n = 1; for (; n < 4; n++) STEP',
  'for without a condition': 'for (let n = 1; ; n++) {\nSTEP\nif (n > 2) break; }',
  'for of': 'for (const n of [1, 2, 3]) STEP',
  while: 'let n = 0; while (n++ < 3) STEP',
  do: 'let n = 0; do { n++; STEP } while (n - 3);',
  'nested loops with a label': 'outer: for (const a of [0, 2]) for (const n of [a + 1, a + 2]) { STEP if (a) continue outer; }',
  'a callback': '[1, 2, 3].forEach((n) => {\nSTEP\n});',
  'a function': 'function step(n) { STEP }\nfor (const n of [1, 2, 3]) step.call(this, n);',
})) {
  test(`the second of three passes is shown: ${name}`, () => {
    const sourceWith = (second) => onPropose(statement.replace('STEP', `this.sum = (this.sum ?? 0) + (n === 2 ? ${second} : 1);`)).source;
    const { changed, unchanged } = jobs.replay({ source: sourceWith(2), base: sourceWith(3) }, { version: 1, servers: 3, steps: FIRST_WRITE }).difference;
    assert.deepEqual([valuesOf(changed).n, changed.changes], ['2', [['sum', '1', '3']]]);
    assert.deepEqual([valuesOf(unchanged).n, unchanged.changes], ['2', [['sum', '1', '4']]]);
  });
}

test('a local variable is shown in the pass whose message differs', () => {
  for (const peer of ['2', '3']) {
    const { changed } = differenceIn(replaced('const entries = ', `$& peer === ${peer} ? [] : `));
    assert.equal(valuesOf(changed).peer, peer);
  }
});

test('an expression with several values in one pass is left out', () => {
  const { changed } = differenceIn(onPropose('if (this.peers.every((peer) => peer > this.id)) return;').source);
  assert.deepEqual([valuesOf(changed), changed.result], [{ 'this.id': '1' }, true]);
});

test('a number in place of a set matters when a vote arrives twice', () => {
  const source = replaced('new Set([this.id])', '1', 'this.votes.add(from)', 'this.votes += 1', 'this.votes.size', 'this.votes');
  const copy = { do: 'late', server: 1, message: { step: 1, from: 2, to: 1, type: 'RequestVote', reply: true } };
  const { difference } = jobs.replay({ source }, { version: 1, servers: 5, steps: [{ ...elect(1, [2]), times: 1 }, copy] });
  assert.deepEqual(difference.changed.changes, [['votes', '2', '3']]);
});

test('the check of stored cases refuses values of another pass', () => {
  const it = caseOf('count-older-term');
  const unchanged = { text: it.edits[0].old[0], values: [['this.entry(n).term', '3'], ['this.currentTerm', '3']], result: true };
  assert.throws(() => checkLines({ unchanged }, it), /contradict/);
});

test('a line that only passes an option on gives way to the line that uses it', () => {
  assert.match(differenceOf('commit-to-own-log-end').changed.text, /^const entries = /);
});

test('a line that has moved is not said to be skipped', () => {
  const source = replaced('    this.currentTerm += 1;\n', '', '    const lastLogIndex', '    this.currentTerm += 1;\n$&');
  assert.equal(differenceIn(source).changed?.text, 'this.currentTerm += 1;');
});

test('a source that is too long for the inserted calls still shows its line', () => {
  const { source } = onPropose('if (this.id === 1) return;');
  const { changed } = differenceIn(source.padEnd(100_000));
  assert.deepEqual([changed.text, changed.values, changed.result], ['if (this.id === 1) return;', [], true]);
});
