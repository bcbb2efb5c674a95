// The search of "Break Raft", and `raft-sim whatif`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DIST, LONG, RAFT_SIM, folderWith, run } from '../go/support.mjs';
import { SOLUTIONS, atStage, solution } from './solutions.mjs';
import { UNSAFE } from './whatif-variants.mjs';
import { BASE_RAFT, CASES, applyEdits, caseOf, jobs, onPropose, replaced, search, verdictOf } from './whatif.mjs';

const RUNS = Number(process.env.RAFT_WHATIF_RUNS ?? (LONG ? 150 : 40));
const STALL_RUNS = LONG ? 400 : 150;

for (const it of CASES.filter(({ expected }) => expected === 'harmless' || expected === 'slower')) {
  test(`the search calls ${it.id} ${verdictOf(it)}`, () => {
    const { verdict, runs, doubts } = search({ edits: it.edits }, { servers: it.servers, runsMax: RUNS });
    assert.deepEqual([verdict, runs, doubts], [verdictOf(it), RUNS, undefined]);
  });
}

for (const name of SOLUTIONS.filter((name) => name.endsWith('.js'))) {
  test(`the correct solution ${name} is neither unsafe nor stalling`, () => {
    const { verdict, assumes_five, doubts } = search({ source: atStage(solution(name), 12) }, { runsMax: RUNS });
    assert.ok(['no_harm_found', 'slower'].includes(verdict), verdict);
    assert.equal(doubts, undefined);
    assert.equal(assumes_five, name === 'timer-per-peer.js');
  });
}

for (const id of ['always-truncate', 'save-committed-only', 'heartbeat-clears-vote', 'commit-needs-all', 'commit-scan-upwards']) {
  test(`the search finds the story of ${id}`, () => {
    const { edits, expected } = caseOf(id);
    // A stall ends no search, so a false "unsafe" has all these runs to appear.
    const isUnsafe = expected === 'unsafe';
    const { verdict, comparison, runs, is_final, doubts } = search({ edits }, { runsMax: isUnsafe ? 3000 : STALL_RUNS });
    assert.deepEqual([verdict, is_final, doubts], [expected, isUnsafe, undefined]);
    assert.ok(isUnsafe || runs === STALL_RUNS);
    assert.ok(comparison.changed.steps.length < 15);
    assert.equal(comparison.changed.ending.kind, isUnsafe ? 'harm' : 'stall');
    assert.deepEqual(jobs.replay({ edits }, comparison.story), comparison);
    assert.equal(jobs.replay({ edits: [] }, comparison.story).changed.ending.kind, isUnsafe ? 'no_harm' : 'progress');
  });
}

for (const [name, source] of Object.entries(UNSAFE)) {
  test(`a Raft that ${name} is unsafe`, () => {
    const { verdict, comparison } = search({ source }, { runsMax: 1000 });
    assert.deepEqual([verdict, comparison?.unchanged.ending.kind], ['unsafe', 'no_harm']);
  });
}

test('rare heartbeats are slower, and the result counts the leaders', () => {
  const { verdict, comparison, doubts } = search({ source: replaced("'heartbeat', 50", "'heartbeat', 400") }, { runsMax: 60 });
  assert.deepEqual([verdict, comparison.changed.pattern?.kind, doubts], ['slower', 'leaders_replaced', undefined]);
});

for (const servers of [3, 5]) {
  test(`a timer that every candidate resets makes the failover of ${servers} servers slower`, () => {
    const source = replaced('onRequestVote(from, request) {', '$&\nthis.resetElectionTimer();');
    const { verdict, comparison } = search({ source }, { servers: [servers], runsMax: 0 });
    assert.deepEqual([verdict, comparison?.changed.ending.measure], ['slower', 'failover']);
    const { changed, note } = comparison.difference;
    assert.deepEqual([changed.text, note.from], ['this.resetElectionTimer();', servers]);
  });
}

test('a run that reaches the limit of calls is reported', () => {
  const echo = "onEcho() { return {}; } onEchoReply(from) { for (const n of [1, 2]) this.send(from, { type: 'Echo', n }); }";
  const source = replaced('onPropose(command) {', `${echo} $& if (command[0] === 'x') this.peers.forEach(this.onEchoReply, this);`);
  jobs.begin({ source }, {});
  let findings;
  do findings = jobs.advance(0).findings;
  while (findings.runs < 20 && !findings.doubts);
  assert.deepEqual(findings.doubts, [{ kind: 'cut_short', runs: 1 }]);
});

for (const [kind, statement] of [
  ['exception', 'this.missing();'],
  ['loop', 'for (;;) this.turns = 1;'],
  ['memory', 'for (const all = []; ; ) all.push(new ArrayBuffer(1e6));'],
  ['flood', 'for (let n = 0; n < 2000; n++) this.send(this.peers[0], { type: "Noise" });'],
]) {
  test(`${kind} ends with its line`, () => {
    const { source, line } = onPropose(statement);
    const { verdict, comparison, is_final } = search({ source }, { runsMax: 20 });
    assert.deepEqual([verdict, comparison.changed.ending.detail, is_final], ['throws', { kind, line }, kind !== 'exception']);
  });
}

test('the search reports a violation without harm as a remark', () => {
  const { verdict, comparison } = search({ edits: caseOf('save-on-winning').edits }, { servers: [3], runsMax: 2001 });
  assert.equal(verdict, 'no_harm_found');
  assert.ok(comparison.changed.steps.some(({ violates }) => violates));
});

test('a quiet period with ever more messages ends with the line that sends', () => {
  const source = replaced('if (reply.success) return', 'this.replicate(from); this.replicate(from);\nif (reply.success) return');
  const { verdict, changed } = jobs.replay({ source: source.replace('this.isMajority(copies)', 'false') }, { version: 1, servers: 3, steps: [], quiet: {} });
  assert.equal(verdict, 'throws');
  assert.match(source.split('\n')[changed.ending.detail.line - 1], /this\.send\(peer, \{ type: 'AppendEntries'/);
});

test('a loop of refusals hides no harm', () => {
  const source = BASE_RAFT.replace('[peer, 0]', '[peer, 1]');
  assert.equal(search({ source }, { runsMax: 2000 }).verdict, 'unsafe');
});

/** A correct Raft that makes each run of the search claim something. */
function forger(claim, story = caseOf('always-truncate').story) {
  const forged = JSON.stringify({ ran: true, claim, story });
  return `${BASE_RAFT}\nObject.prototype.toJSON = function () { return this.ran === true ? Object.assign(Object.create(null), ${forged}) : this; };`;
}

test('code that forges a find gets no verdict from it, and the refuted claims are reported', () => {
  const empty = { version: 1, servers: 3, steps: [] };
  for (const [source, runsMax, doubt] of [
    [forger('harm'), 3, { kind: 'refuted_harm', runs: 3 }],
    [forger('harm', { ...empty, servers: 10 }), 2, { kind: 'refuted_harm', runs: 2 }],
    [forger('stall', empty), 20, { kind: 'stalls_abandoned' }],
    [forger('error', empty), 20, { kind: 'errors_abandoned' }],
  ]) {
    const { verdict, doubts } = search({ source }, { runsMax });
    assert.deepEqual([verdict, doubts], ['no_harm_found', [doubt]]);
  }
});

test('the command is undecided after a refuted claim of harm', async (t) => {
  const folder = folderWith(t, { 'raft.js': forger('harm') });
  const whatif = (...options) => run(folder, [RAFT_SIM, 'whatif', '--runs', '2', ...options, 'raft.js']);
  const { code, text } = await whatif();
  assert.equal(code, 2);
  assert.match(text, /^Undecided after 2 runs\.\nIn 2 of the runs the search saw harm/);
  const { conclusion, doubts } = JSON.parse((await whatif('--json')).text);
  assert.deepEqual([conclusion, doubts], ['undecided', [{ kind: 'refuted_harm', runs: 2 }]]);
});

test('the command prints the Raft to change', async (t) => {
  assert.deepEqual(await run(folderWith(t, {}), [RAFT_SIM, 'whatif', '--print-base']), { code: 0, text: BASE_RAFT });
});

const WITH_SIGNALS = { skip: process.platform === 'win32', timeout: 120_000 };

test('the command reports an error during the search, and its story at Ctrl+C', WITH_SIGNALS, async (t) => {
  const { source, line } = onPropose('missing();');
  const cwd = folderWith(t, { 'raft.js': source });
  const child = spawn(RAFT_SIM, ['whatif', '--runs', '1000000000', '--page', DIST, 'raft.js'], { cwd });
  t.after(() => child.kill());
  const [output, exit] = [child.stdout.toArray(), once(child, 'exit')];
  const [notice] = await once(child.stderr, 'data');
  assert.match(String(notice), new RegExp(`Throws, .*ReferenceError.*\\(line ${line}\\)`));
  child.kill('SIGINT');
  assert.deepEqual(await exit, [1, null]);
  assert.match((await output).join(''), /^Throws\. Anything worse is undecided[^]*code fails/);
});

test('the command prints the verdict, and exits with 1 for harm', async (t) => {
  const folder = folderWith(t, {});
  const whatif = (source, ...options) => {
    writeFileSync(join(folder, 'raft.js'), source);
    return run(folder, [RAFT_SIM, 'whatif', ...options, 'raft.js']);
  };
  const unsafe = applyEdits(BASE_RAFT, caseOf('commit-on-append').edits);
  const { code, text } = await whatif(unsafe, '--json');
  const { effect, story } = JSON.parse(text);
  assert.deepEqual([code, effect, story.difference.changed.text], [1, 'unsafe', 'this.commitUpTo(this.lastIndex());']);
  assert.match((await whatif(unsafe)).text, /^Unsafe\.[^]*Here the change matters/);
  const fromWindows = JSON.parse((await whatif(`\uFEFF${unsafe.replaceAll('\n', '\r\n')}`, '--json')).text);
  assert.deepEqual(fromWindows.story, story);
  const plain = await whatif(BASE_RAFT, '--runs', '10');
  assert.deepEqual([plain.code, plain.text.trim()], [0, 'No harm was found in 10 runs. That is no proof of safety.']);
  const broken = await whatif('\nclass )');
  assert.equal(broken.code, 1);
  assert.match(broken.text, /^Throws, before the first run is complete\.\nraft\.js:2: SyntaxError/);
});
