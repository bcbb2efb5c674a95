// The classes, stories and commands of each release still work with the page's interpreters, and its programs with the packages.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { makePackage } from '../../web/bundling/package.mjs';
import { DIST, PKG, RAFT_SIM, ROOT, folderWith, run } from '../go/support.mjs';
import { assertPassesAllStages, releasesWith } from './released.mjs';
import { jobs } from './whatif.mjs';

for (const file of ['raft.js', 'handlers-python/raft.py']) {
  for (const { release, folder } of releasesWith(`programs/${file}`))
    test(`${file} from ${release} passes all stages`, () => assertPassesAllStages(folder, file));
}

for (const { release, path } of releasesWith('page-commands.sh')) {
  test(`the commands of ${release} that need the page still work`, { skip: process.platform === 'win32' }, async () => {
    const { code, text } = await run(ROOT, ['sh', path, RAFT_SIM, DIST]);
    assert.equal(code, 0, text);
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

for (const { release, path } of releasesWith('npm')) {
  test(`the npm package has render and the plugins of ${release}`, async (context) => {
    const project = folderWith(context, {});
    cpSync(path, project, { recursive: true });
    await makePackage(DIST, join(project, 'node_modules/raft-playground'));
    symlinkSync(join(ROOT, 'web/node_modules/markdown-it'), join(project, 'node_modules/markdown-it'), 'junction');
    const { code, text } = await run(project, [process.execPath, 'use.mjs']);
    assert.equal(code, 0, text);
  });
}

for (const { release, path } of releasesWith('bindings')) {
  test(`a program on raft-wasm's bindings of ${release} still runs`, async (context) => {
    const project = folderWith(context, { 'pkg/package.json': '{"type":"module"}' });
    cpSync(path, project, { recursive: true });
    for (const name of ['raft_wasm.js', 'raft_wasm_bg.wasm']) cpSync(join(PKG, name), join(project, 'pkg', name));
    const { code, text } = await run(project, [process.execPath, 'use.mjs']);
    assert.equal(code, 0, text);
  });
}

// web/python/tests/test_releases.py runs the installed package.
for (const { release, path } of releasesWith('python/names.txt')) {
  test(`the Python package has the names, entry points and flags of ${release}`, async () => {
    const { code, text } = await run(ROOT, ['python3', '-B', 'web/python/tests/public_names.py']);
    assert.equal(code, 0, text);
    const names = new Set(text.split(/\r?\n/));
    const released = readFileSync(path, 'utf8').trim().split('\n');
    const missing = released.filter((name) => !names.has(name));
    assert.deepEqual(missing, []);
  });
}
