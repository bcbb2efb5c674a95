/** The parts of running a user's Go code that need no Go. tests/go/own-raft.test.mjs has the rest. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeNetwork, DEFAULT_LINK, isWalled, newNetwork } from '../src/engine/go/network';
import { newObserved, newShared, Observation } from '../src/engine/go/observer';
import { REPORT, type Report, UNKNOWN } from '../src/engine/go/protocol';
import { checkSavedRun, type SavedRun } from '../src/engine/go/saved-run';
import { type BuildPlan, hashOf, planBuild, type Sources } from '../src/engine/go/sources';
import { readRunLink, writeRunLink } from '../src/views/own-raft/run-link';

const raft = (imports = ''): string =>
  `package raft\nimport (\n"sync"\n// "commented/out"\n"../labrpc"\n${imports})\nfunc Make(p *Persister) {}\n`;
const plan = (sources: Sources): BuildPlan => planBuild(sources, new Set(['sync']), 'package tester\n');

test('the lab’s tests, tester and Persister are left out, and a user’s config.go is kept', () => {
  const tester = {
    'raft_test.go': '',
    'test.go': 'import "testing"',
    'persister.go': 'type Persister struct',
    '._raft.go': '',
    'tool.go': '//go:build ignore\n',
  };
  const [only] = plan({ 'raft.go': raft(), 'config.go': 'package raft', ...tester }).packages;
  assert.deepEqual(Object.keys(only?.files ?? {}), ['config.go', 'raft.go', 'playground_persister.go']);
  assert.deepEqual(only?.imports, { sync: 'sync', '../labrpc': '6.5840/labrpc' });
});

test('a whole module gives its Raft, the packages that it imports, and the language version', () => {
  const { packages, language } = plan({
    'src/go.mod': 'module m\n\ngo 1.15\n',
    'src/raft1/raft.go': raft('"m/util"'),
    'src/util/a.go': 'package util',
    'src/paxos/a.go': raft(),
  });
  assert.deepEqual([packages.map(({ path }) => path), language], [['user/1/util', 'user/raft'], 15]);
});

test('a missing package, a missing Make and two Rafts are named', () => {
  assert.throws(() => plan({ 'raft.go': raft('"go.uber.org/zap"') }), {
    failure: { kind: 'package', name: 'go.uber.org/zap', file: 'raft.go' },
  });
  assert.throws(() => plan({ 'util.go': 'package raft' }), { failure: { kind: 'no_raft' } });
  assert.throws(() => plan({ 'a/raft.go': raft(), 'b/raft.go': raft() }), {
    failure: { kind: 'several', folders: ['a', 'b'] },
  });
});

test('the code hash ignores the folder’s name and line endings', () => {
  const hash = hashOf(plan({ 'raft.go': raft() }));
  assert.equal(hashOf(plan({ 'lab/raft.go': raft().replaceAll('\n', '\r\n') })), hash);
  assert.notEqual(hashOf(plan({ 'raft.go': `${raft()} ` })), hash);
});

test('a one-way wall blocks one direction, until a server moves past it', () => {
  const network = newNetwork(DEFAULT_LINK);
  const walled = (): string[] =>
    network.links.filter((link) => isWalled(network, link)).map(({ from, to }) => `${from}${to}`);
  changeNetwork(network, { kind: 'wall', wall: 1, ax: 0, ay: 2500, bx: 10_000, by: 2500 });
  changeNetwork(network, { kind: 'set_wall', wall: 1, stops: 'rightward' });
  assert.deepEqual(walled(), ['12', '13', '14', '15']);
  changeNetwork(network, { kind: 'move', server: 1, x: 5000, y: 3000 });
  assert.deepEqual(walled(), []);
});

const SAVED: SavedRun = {
  raft_go_run: 1,
  code: 'ab',
  seed: 7,
  link: DEFAULT_LINK,
  time_us: 9,
  inputs: [{ at_us: 5, input: { kind: 'crash', server: 2 } }],
};

test('a link restores its run, and a damaged link or file is refused with the reason', async () => {
  const link = await writeRunLink(SAVED);
  assert.deepEqual(await readRunLink(link), SAVED);
  await assert.rejects(readRunLink(link.slice(0, 44)), { name: 'BadLink' });
  const withInput = (input: unknown, at_us = 5): SavedRun =>
    checkSavedRun({ ...SAVED, inputs: [...SAVED.inputs, { at_us, input }] });
  assert.throws(
    () => withInput({ kind: 'crash', server: 6 }),
    /inputs\[1\].input.server is 6; expected an integer from 1 to 5/,
  );
  assert.throws(() => withInput({ kind: 'constructor' }), /kind is "constructor"/);
  assert.throws(() => withInput(null), /expected an object/);
  assert.throws(() => withInput({ kind: 'heal' }, 4), /at_us is 4/);
});

const report = (kind: keyof typeof REPORT, numbers: number[], text = ''): Report => ({
  kind: REPORT[kind],
  numbers,
  data: new TextEncoder().encode(text),
});

/** Observes one step of S1, which is a follower in term 1 with the entries a and b. */
function observe(...reports: Report[]): Observation {
  const context = [
    newObserved(1),
    { ...newShared(), indexOffset: 0 },
    { saves: true, restoresVote: true, snapshots: true },
  ] as const;
  new Observation(...context, [
    report('state', [1, -1, 0, 0, 0]),
    report('entry', [1], 'a'),
    report('entry', [1], 'b'),
  ]);
  return new Observation(...context, reports);
}

test('each contradiction between the fields and the behaviour is a doubt', () => {
  const requestVote = (lastIndex: number): Report => report('send', [1, 1, 1, 0, 2, lastIndex, 0, UNKNOWN, UNKNOWN]);
  assert.equal(
    observe(report('state', [2, 0, 0, 0, 2]), requestVote(2), report('apply', [1], 'a'), report('proposed', [2], 'b'))
      .doubt,
    undefined,
  );
  assert.deepEqual(observe(report('apply', [1], 'b')).doubt, { kind: 'apply', index: 1 });
  assert.deepEqual(observe(report('proposed', [1], 'a')).doubt, { kind: 'start', index: 1 });
  assert.deepEqual(observe(report('state', [2, 0, 0, 0, 2]), requestVote(1)).doubt, { kind: 'log_end', index: 1 });
  assert.deepEqual(observe(report('state', [2, 1, 0, 0, 2]), requestVote(2)).doubt, {
    kind: 'field',
    name: 'votedFor',
  });
  assert.deepEqual(observe(report('role', [5, 0])).doubt, { kind: 'field', name: 'currentTerm' });
});

test('a request for a future term is not a vote, and a leader’s election precedes its no-op', () => {
  assert.deepEqual(observe(report('send', [1, 1, 1, 0, 2, 2, 0, UNKNOWN, UNKNOWN])).messages[0]?.send, {
    to: 2,
    kind: 'RequestVote',
    term: 1,
  });
  assert.deepEqual(
    observe(report('state', [1, 0, 0, 0, 2]), report('entry', [1]), report('role', [1, 1])).events.map(
      ({ event }) => event,
    ),
    ['leader', 'append'],
  );
});
