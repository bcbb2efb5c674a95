// The search that migrates a saved Go run of version 1.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { BUGS, replaced } from './fixture.mjs';
import { compileNatively } from './native-compiler.mjs';
import { firstFailed, kindOf, page } from './own-raft.mjs';

test('a run of version 1 that no seed reproduces fails with other times', async () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
  const released = (name) => read(`../releases/5f77931/go/lab/raft/${name}`);
  const bug = BUGS.find(({ name }) => name === 'match-index-from-own-log');
  const compiled = await compileNatively({ 'raft.go': replaced(released('raft.go'), bug.replace), 'apply_msg.go': released('apply_msg.go') });
  const saved = JSON.parse(read('version-1.go-run.json'));
  const varied = page.migrationCandidates(saved).filter(({ inputs }) => inputs !== saved.inputs);
  assert.equal(kindOf(firstFailed(compiled, varied)?.failure), 'committed_is_durable');
});
