// The classes, stories and notes of each release still work with the built page. See tests/releases/README.md.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { RAFT_SIM, folderWith, run } from '../go/support.mjs';
import { assertPassesAllStages, releasesWith } from './released.mjs';
import { jobs } from './whatif.mjs';

for (const file of ['raft.js', 'handlers-python/raft.py']) {
  for (const { release, folder } of releasesWith(`programs/${file}`))
    test(`${file} from ${release} passes all stages`, () => assertPassesAllStages(folder, file));
}

/** Copies a release's notes, so that `draw` can run `raft-sim figure` on them. */
function copyOfNotes(context, path) {
  const folder = folderWith(context, {});
  cpSync(path, folder, { recursive: true });
  return {
    read: (name) => readFileSync(join(folder, name), 'utf8'),
    write: (name, text) => writeFileSync(join(folder, name), text),
    async draw(...words) {
      const { code, text } = await run(folder, [RAFT_SIM, 'figure', ...words]);
      assert.equal(code, 0, text);
    },
  };
}

for (const { release, path } of releasesWith('notes/embedded.html')) {
  test(`the tags of ${release} are drawn, and its embedded pictures are replaced`, async (context) => {
    const notes = copyOfNotes(context, join(path, '..'));
    await notes.draw('notes.md');
    assert.match(notes.read('notes-1.svg'), /<svg/);
    await notes.draw('embedded.html', '--embed');
    const pictures = /<svg[^>]* slot="still".*?<\/svg>/gs;
    assert.equal(notes.read('embedded.html').match(pictures).length, 2);
    assert.equal(notes.read('embedded.html').replace(pictures, ''), notes.read('notes.html'));
  });
}

for (const { release, path } of releasesWith('notes/notes-write.svg')) {
  test(`the saved pictures of ${release} are replaced`, async (context) => {
    const notes = copyOfNotes(context, join(path, '..'));
    notes.write('notes.md', notes.read('notes.md').replaceAll('x=1', 'later=1'));
    await notes.draw('notes.md');
    for (const name of ['notes-1.svg', 'notes-write.svg']) assert.match(notes.read(name), /later=1/);
  });
}

for (const { release, path, folder } of releasesWith('whatif/vote-ignores-logs.js')) {
  test(`the changed Raft of ${release} is still found unsafe`, async () => {
    const words = ['whatif', path, ...'--base raft.js --servers 3 --seed 2 --json'.split(' ')];
    const { code, text } = await run(folder, [RAFT_SIM, ...words]);
    assert.equal(code, 1, text);
    assert.equal(JSON.parse(text).conclusion, 'violated');
  });
}

for (const { release, path, folder } of releasesWith('whatif/stories.json')) {
  test(`the stories of ${release} keep their verdicts and endings`, () => {
    const base = readFileSync(join(folder, 'raft.js'), 'utf8');
    for (const { name, change, story, result } of JSON.parse(readFileSync(path, 'utf8'))) {
      const source = base.slice(0, change.from) + change.text + base.slice(change.to);
      const { verdict, changed, unchanged } = jobs.replay({ source, base }, story);
      const endings = [changed, unchanged].map(({ ending }) => ending.harm?.kind ?? ending.kind);
      assert.deepEqual({ name, verdict, endings }, { name, ...result });
    }
  });
}
