// Runs the examples of `raft-sim` in its help and in the manual. Some need Go, Node.js or the built page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { moduleFiles } from './fixture.mjs';
import { DIST, RAFT_SIM, ROOT, folderWith, run } from './support.mjs';

const read = (path) => readFileSync(join(ROOT, path), 'utf8');

const PATH = dirname(RAFT_SIM) + delimiter + process.env.PATH;
const SERVERS = ['open', 'cluster'];
/** Their examples disable a rule, and so find a violation. */
const EXIT_CODES = { explore: 1, shrink: 1 };
/** Replaces the manual's placeholders, and shortens its long searches. */
const REPLACEMENTS = [
  ['LINK_COPIED_FROM_THE_PAGE', JSON.parse(read('tests/releases/70d2bd22/runs.json'))[0].fragment],
  ['RULE...', 'quorum_is_more_than_half'],
  ['submissions/17/raft.py', 'raft.js'],
  ['./my-raft', `python3 -B '${join(ROOT, 'tests/releases/b0c44a38/programs/handlers-python/adapter.py')}'`],
  ['--steps "3 5"', '--steps "1 2"'],
  ['whatif raft.js', 'whatif raft.js --runs 5'],
  [/--stage \d+/, '$& --schedules 1'],
  [/--seeds 0\.\.\d+/, '--seeds 0..1'],
  [/--cpu-max \w+/, '--cpu-max 100ms'],
  [/--times \d+/, '--times 1'],
];

const help = async (...words) => (await run(ROOT, [RAFT_SIM, ...words, '--help'], { COLUMNS: '80' })).text;
const commands = (await help()).match(/(?<=^ {2})[a-z][a-z-]*/gm);

/** A folder with the files that the examples take to be the user's. */
function usersFolder(t) {
  const folder = join(folderWith(t, moduleFiles({})), 'raft');
  const copy = (from, to) => cpSync(join(ROOT, from), join(folder, to), { recursive: true });
  copy('lessons/terms', '.');
  copy('raft-sim/tests/fixtures/logs/etcd', 'etcd-logs');
  copy('raft-sim/tests/fixtures/logs/etcd', '.');
  copy('tests/workshop/solutions/reference.js', 'raft.js');
  copy('scenarios/leader-dies.json', 'scenario.json');
  copy('tests/releases/5f77931/codes/shipped.txt', 'codes.txt');
  copy('tests/releases/5f77931/codes/files.txt', 'export.csv');
  copy('tests/releases/5f77931/lessons', '.');
  for (const name of ['notes.md', 'notes.html'])
    writeFileSync(join(folder, name), '<raft-figure servers="3"></raft-figure>\n');
  // docs/trace.md checks its example without this line.
  const [trace] = /(?<=```jsonl\n)[^`]*/.exec(read('docs/trace.md'));
  writeFileSync(join(folder, 'trace.jsonl'), trace.replace(/.*2400.*"save".*\n/, ''));
  return folder;
}

/** Takes any free ports, so that it can run beside other tests. */
async function assertServesThePage(cwd, line) {
  const words = [...line.split(' ').slice(1), '--port', '0', '--no-open'];
  const server = spawn(RAFT_SIM, words, { cwd, env: { ...process.env, RAFT_PLAYGROUND_PAGE: DIST } });
  const ended = once(server, 'exit');
  try {
    for await (const printed of createInterface(server.stdout)) {
      const [address] = /http:\/\/127\.0\.0\.1:\d+\/\S*\?\S+/.exec(printed) ?? [];
      if (address) return assert.match(await (await fetch(address)).text(), /<raft-playground/);
    }
    assert.fail(`${line} printed no address`);
  } finally {
    server.kill();
    await ended;
  }
}

for (const command of commands) {
  test(`the example of raft-sim ${command} works`, async (t) => {
    const [, block] = /^Example:\n((?: {2}raft-sim .*\n)+)(?!.)/m.exec(await help(command));
    const lines = block.trim().split(/\n +/);
    assert.equal(lines.at(-1).split(' ')[1], command);
    const folder = usersFolder(t);
    for (const line of lines) {
      if (SERVERS.includes(command)) {
        await assertServesThePage(folder, line);
        continue;
      }
      const { code, text } = await run(folder, ['sh', '-c', line], { PATH });
      assert.equal(code, EXIT_CODES[command] ?? 0, `${line}\n${text}`);
    }
  });
}

/** The commands in a document's code blocks. One that follows `$` has the lines of output that the block shows. */
function examplesIn(document) {
  const blocks = read(document).matchAll(/^ *(`{3,}).*\n([^]*?)^ *\1$/gm);
  return [...blocks].flatMap(([, , block]) =>
    [...block.matchAll(/^(\$ )?(raft-sim (?:'[^']*'|[^'#\n])*)(.*)/gm)].map(({ 0: all, 1: prompt, 2: line, index }) => ({
      line: REPLACEMENTS.reduce((text, [from, to]) => text.replace(from, to), line.trim()),
      shown: prompt ? block.slice(index + all.length).split('\n').filter((text) => text !== '...') : [],
      fails: /# (exits with 1|fails)/.test(all),
    })),
  );
}

// docs/commands.md repeats the help.
for (const document of globSync(['README.md', 'raft-cli/README.md', 'docs/**/*.md'], { cwd: ROOT })) {
  const examples = document.endsWith('commands.md') ? [] : examplesIn(document);
  if (examples.length === 0) continue;
  test(`the commands of ${document} work`, async (t) => {
    const folder = usersFolder(t);
    for (const { line, shown, fails } of examples) {
      if (SERVERS.includes(line.split(' ')[1])) {
        await assertServesThePage(folder, line);
        continue;
      }
      const { code, text } = await run(folder, ['sh', '-c', line], { PATH });
      // Many examples find a violation. Only the code 2 means that a command could not do its work.
      assert.ok(code === 1 || (code === 0 && !fails), `${line} exits with ${code}:\n${text}`);
      for (const part of shown) assert.ok(text.includes(part), `${line} does not print "${part}":\n${text}`);
    }
  });
}

test('bash completes commands, options and their values', async () => {
  const complete = async (...words) => {
    const script = `eval "$(raft-sim completions bash)"
      COMP_WORDS=(raft-sim "$@"); COMP_CWORD=$#
      handler=$(complete -p raft-sim | sed 's/.*-F //; s/ .*//')
      $handler raft-sim "\${COMP_WORDS[$#]}" "\${COMP_WORDS[$#-1]}"; echo "\${COMPREPLY[@]}"`;
    return (await run(ROOT, ['bash', '-c', script, 'bash', ...words], { PATH })).text.trim();
  };
  assert.equal(await complete('clu'), 'cluster');
  assert.equal(await complete('explore-rules', '--ha'), '--harm');
  assert.equal(await complete('soak', '--faults', 'sw'), 'swarm');
});
