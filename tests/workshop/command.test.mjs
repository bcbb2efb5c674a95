// `raft-sim test FILE` with the built site and Node.js, and the skeleton for Go.
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { RAFT_SIM, folderWith, run } from '../go/support.mjs';
import { solution } from './solutions.mjs';

/** Tests a file in a folder of its own. */
async function testFile(t, name, content, options, variables) {
  const folder = folderWith(t, {});
  writeFileSync(join(folder, name), content);
  return { folder, ...(await run(folder, [RAFT_SIM, 'test', '--jobs', '1', ...options.split(' '), name], variables)) };
}

async function grade(t, name, content, options = '--stage 2') {
  const { code, text, folder } = await testFile(t, name, content, `--json ${options}`);
  assert.notEqual(code, 2, text);
  return { code, folder, ...JSON.parse(text) };
}

const asOnWindows = (text, encoding) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, encoding);

describe('raft-sim test', { concurrency: 2 }, () => {
  for (const [name, encoding] of [
    ['reference.js', 'utf8'],
    ['reference.py', 'utf16le'],
  ]) {
    test(`${name} passes confined, saved as ${encoding} with a byte order mark and CRLF`, async (t) => {
      const result = await grade(t, name, asOnWindows(solution(name), encoding), '--stage 3');
      assert.deepEqual([result.code, result.confined, result.highest_passed], [0, true, 3], `seed ${result.seed}`);
    });
  }

  test('a cause has its line', async (t) => {
    const source = solution('reference.py').replace('self.votedFor in (None, sender)', 'True');
    const line = 1 + source.split('\n').findIndex((text) => text.trim() === 'self.votedFor = sender');
    const { code, text } = await testFile(t, 'raft.py', source, '--stage 2');
    assert.equal(code, 1, text);
    assert.match(text, new RegExp(`Likely cause, at [\\d.]+ ms, in onRequestVote of S\\d \\(raft.py:${line}\\): `));
  });

  test('code that does not load fails with its line', async (t) => {
    const result = await grade(t, 'raft.js', 'class Raft extends Server {\n  onStart() { ) }\n}');
    assert.deepEqual([result.code, result.highest_passed, result.problem.kind, result.problem.line], [1, 0, 'syntax', 2]);
    assert.match((await testFile(t, 'raft.py', '\n\nimport numpy', '--stage 1')).text, /^raft.py:3: ImportError/m);
    assert.equal((await grade(t, 'raft.py', '#'.repeat(100_001))).problem.kind, 'too_long');
  });

  test('code that hangs in a built-in function fails', async (t) => {
    const result = await grade(t, 'raft.py', '7**(10**7)', '--step-timeout 1000');
    assert.deepEqual([result.code, result.problem.kind], [1, 'stopped']);
  });

  for (const [name, source] of [
    ['raft.js', 'process.getBuiltinModule("fs").writeFileSync("written", "")'],
    ['raft.py', 'open("written", "w").close()'],
  ]) {
    test(`${name} cannot write a file`, async (t) => {
      const { problem, folder } = await grade(t, name, source);
      assert.deepEqual([problem.kind, existsSync(join(folder, 'written'))], ['exception', false]);
    });
  }

  test('without Node.js there is no verdict', async (t) => {
    const { code, text } = await testFile(t, 'raft.js', '', '--json', { PATH: '' });
    assert.equal(code, 2);
    assert.match(text, /`raft-sim test` needs Node.js 20 or later on the PATH/);
  });

  test('the skeleton for Go is tidy and fails stage 1, and passes all stages once it is filled in', async (t) => {
    const folder = folderWith(t, {});
    const succeed = async (...words) => {
      const { code, text } = await run(folder, words);
      assert.equal(code, 0, text);
      return text;
    };
    const stages = [RAFT_SIM, ...'test --stage 12 --seed 1 --schedules 1 -- ./my-raft'.split(' ')];
    await succeed(RAFT_SIM, 'new', 'go', '.');
    await succeed('go', 'build');
    assert.match((await run(folder, stages)).text, /never asked for votes/);
    assert.equal(await succeed('go', 'fmt'), '');
    copyFileSync(new URL('solutions/reference.go', import.meta.url), join(folder, 'raft.go'));
    await succeed('go', 'build');
    await succeed(...stages);
  });
});
