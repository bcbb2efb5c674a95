// Saved Go runs and the raft_trace.go of each release still work. See tests/releases/README.md.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaced } from './fixture.mjs';
import { compile, glue, migrate, openRun, page } from './own-raft.mjs';
import { RAFT_SIM, ROOT, folderWith, run } from './support.mjs';

const RELEASES = join(ROOT, 'tests/releases');
const releases = readdirSync(RELEASES).filter((name) => existsSync(join(RELEASES, name, 'go')));
assert.notEqual(releases.length, 0, 'no release has Go fixtures');

for (const release of releases) {
  const folder = join(RELEASES, release, 'go');
  const read = (path) => readFileSync(join(folder, path), 'utf8');
  const raftWith = (edits) => replaced(read('lab/raft/raft.go'), edits);

  for (const { file, fragment, edits, violation, applied } of JSON.parse(read('runs.json'))) {
    test(`${file} from ${release} keeps its inputs and shows ${violation ?? 'no violation'}`, async () => {
      const written = JSON.parse(read(file));
      const saved = page.checkSavedRun(glue, JSON.parse(read(file)));
      assert.deepEqual(await page.readRunLink(fragment), saved, 'the link and the file are the same run');

      const compiled = await compile({ 'raft.go': raftWith(edits), 'apply_msg.go': read('lab/raft/apply_msg.go') });
      const shown = await openRun(compiled, migrate(compiled, saved, 25));
      shown.dispose();
      assert.deepEqual(shown.schedule.inputs, written.inputs);
      assert.equal(shown.problem, undefined);
      assert.equal(shown.violations()[0]?.property ?? null, violation);
      if (applied)
        assert.deepEqual(
          shown.state().servers.map(({ last_applied }) => last_applied),
          applied,
        );
    });
  }

  test(`a copy of raft_trace.go from ${release} still shows its bug under raft-sim lab`, async (t) => {
    const { edits, command, exit_code, trace, property } = JSON.parse(read('lab.json'));
    const copy = folderWith(t, { 'raft/raft.go': raftWith(edits), 'raft/raft_trace.go': read('raft_trace.go') });
    cpSync(join(folder, 'lab'), copy, { recursive: true, force: false });
    const raftSim = (words) => run(join(copy, 'raft'), [RAFT_SIM, ...words.split(' ')]);

    const lab = await raftSim(command);
    assert.equal(lab.code, exit_code, lab.text);
    const checked = JSON.parse((await raftSim(`check ${trace} --json`)).text);
    assert.deepEqual([checked.violations[0]?.violation.property, checked.left_out_count], [property, 0]);
  });
}
