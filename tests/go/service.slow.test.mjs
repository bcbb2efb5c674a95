// The service's state: code that loses it is found, and code with a snapshot format of its own is not accused.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editedRaftFiles } from './fixture.mjs';
import { compileNatively } from './native-compiler.mjs';
import { firstFinding, kindOf, openRun, page } from './own-raft.mjs';

const build = (...edits) => compileNatively(editedRaftFiles(edits));
const RESTORES = '\trf.commitIndex, rf.snapshot = saved.Base, rf.persister.ReadSnapshot()\n';
const afterRestoring = (code) => [RESTORES, `${RESTORES}${code}\n`];

/** Entries carry their index, so the log is still read correctly after a restart has lost lastIncludedIndex. */
const indexDecodedBy = (decoder) => [
  ['\tTerm    int\n', '\tIndex int\n\tTerm    int\n'],
  ['LogEntry{rf.currentTerm, command}', 'LogEntry{rf.lastIndex() + 1, rf.currentTerm, command}'],
  ['{{Term: term}}', '{{Index: index, Term: term}}'],
  afterRestoring(`var header struct{ Index int }\n${decoder}.NewDecoder(bytes.NewBuffer(rf.snapshot)).Decode(&header)\nrf.lastIncludedIndex = header.Index`),
];

test('a Raft that saves no snapshot is found, at the save', async () => {
  const compiled = await build(['Save(buffer.Bytes(), rf.snapshot)', 'Save(buffer.Bytes(), nil)']);
  const failure = firstFinding(compiled, 12);
  assert.equal(kindOf(failure), 'lost_snapshot');
  assert.deepEqual(failure.risk, { rule: null, damage: 'lost_write', has_story: false });
  const run = await openRun(compiled, failure.schedule);
  run.dispose();
  assert.match(page.explain(page.problemOf(run.problem)).headline, /^S\d restarted at index \d+ without its snapshot\.$/);
  const [{ kind, lines: [{ places }] }] = page.codeMoments(run, compiled);
  assert.deepEqual([kind, places[0].function, places[1].function], ['cause', 'persist', 'compact']);
});

test('a snapshot that Make does not read is named, without lines about votes', async () => {
  const compiled = await build([RESTORES, '\trf.commitIndex = saved.Base\n']);
  const run = await openRun(compiled, firstFinding(compiled, 12).schedule);
  run.dispose();
  assert.match(page.explain(page.problemOf(run.problem)).advice, /Read them in Make\(\)/);
  const [{ lines }] = page.codeMoments(run, compiled);
  assert.equal(lines[0].places[0].function, 'readPersist');
  assert.deepEqual(lines.filter(({ role }) => ['vote', 'cleared', 'term'].includes(role)), []);
});

test('a leader that sends no bytes is found, although that fails in the trial run too', async () => {
  const compiled = await build(['rf.termAt(base), rf.snapshot}', 'rf.termAt(base), nil}']);
  assert.equal(kindOf(firstFinding(compiled, 12)), 'wrong_snapshot');
});

for (const [decoder, imported] of [['labgob', ''], ['json', '\t"encoding/json"\n']]) {
  test(`snapshots are not tested if ${decoder} expects another format in them`, async () => {
    const compiled = await build(...indexDecodedBy(decoder), ['\t"log"\n', `\t"log"\n${imported}`]);
    const { abilities, snapshotGap } = compiled.trial;
    assert.deepEqual([abilities.saves, abilities.snapshots, snapshotGap], [true, false, 'ownFormat']);
    assert.equal(firstFinding(compiled, 1), null);
  });
}
