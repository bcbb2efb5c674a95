// Compiles variants of the fixture and runs them in the page's world.
// The correct Raft and the test of imports use the site's compiler.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { editedRaftFiles } from './fixture.mjs';
import { compileNatively } from './native-compiler.mjs';
import { compile, firstFailed, firstFinding, hostOf, kindOf, linesOf, openRun, page, replayerOf, seeds, without } from './own-raft.mjs';

const APPEND = '\trf.log = append(rf.log, LogEntry{rf.currentTerm, command})\n';
/** Correct, unless one of two commands is proposed. It also prints in colour through the standard output. */
const SOURCES = editedRaftFiles(
  [
    [APPEND, `\tif command == "panic" { rf.log[99].Term++ }\n\tif command == "deadlock" { rf.mu.Lock() }\n\tfmt.Println("\\033[0;32mstart\\033(B\\033[0m", command, time.Now())\n${APPEND}`],
    ['\t"log"\n', '\t"fmt"\n\t"log"\n'],
  ],
  { layout: 'raft1' },
);
const placeOf = (text) => `raft.go:${SOURCES['raft.go'].split('\n').findIndex((line) => line.includes(text)) + 1}`;
const correct = await compile(SOURCES);

const scheduleOf = (...inputs) => ({ seed: 3, link: page.DEFAULT_LINK, inputs: inputs.map(([ms, input]) => ({ at_us: ms * 1000, input })) });
const propose = (value) => ({ kind: 'propose', value });
const BUSY = scheduleOf([1000, propose('a')], [1200, { kind: 'crash', server: 2 }], [1500, propose('b')], [2500, { kind: 'restart', server: 2 }]);

test('a correct Raft passes the trial run and random schedules', () => {
  const { settings, abilities, elects, commits, doubt } = correct.trial;
  assert.ok(settings.timeout_us > 500_000 && settings.timeout_us < 700_000, String(settings.timeout_us));
  assert.deepEqual([abilities, elects, commits, doubt], [{ saves: true, snapshots: true }, true, true, undefined]);
  assert.equal(firstFinding(correct, 5), null);
});

test('5 runs of one seed give the same lines, and another seed gives others', () => {
  const runs = new Set(Array.from({ length: 5 }, () => JSON.stringify(linesOf(correct, BUSY, 3e6))));
  assert.equal(runs.size, 1);
  assert.match([...runs][0], /start b 2027/);
  assert.ok(!runs.has(JSON.stringify(linesOf(correct, { ...BUSY, seed: 4 }, 3e6))));
});

test('a branch from a checkpoint equals the same run from the start', () => {
  const replayer = replayerOf(correct);
  const whole = replayer({ ...BUSY, time_us: 20e6 }, 0);
  for (const at_us of [15e6, 2.5e6, 2.2e6, 1.1e6, 0]) {
    const inputs = [...BUSY.inputs.filter((input) => input.at_us <= at_us), { at_us, input: propose('c') }];
    const shared = whole.filter(({ us }) => us <= at_us);
    const untilUs = at_us + 1e6;
    assert.deepEqual([...shared, ...replayer({ ...BUSY, inputs, time_us: untilUs }, shared.length)], linesOf(correct, { ...BUSY, inputs }, untilUs));
  }
});

test('the page’s run holds and releases a message, and branches in the past', async () => {
  const run = await openRun(correct, { ...scheduleOf(), time_us: 1.5e6 });
  const act = async (input, us) => {
    run.apply(input);
    await settled();
    run.pass(us);
  };
  const commands = () => run.state().servers[0].log.map(({ command }) => command);
  await act(propose('a'), 1000);
  const { id } = run.standing().messages_in_flight.at(-1);
  const message = () => run.standing().messages_in_flight.find((one) => one.id === id);
  await act({ kind: 'hold', message: id }, 500_000);
  assert.equal(message().held, true);
  await act({ kind: 'release', message: id }, 50_000);
  assert.deepEqual([message(), run.branch, commands()], [undefined, 0, ['a']]);
  assert.throws(() => run.apply({ kind: 'restart', server: 1 }), /S1 is running/);
  assert.throws(() => run.apply({ kind: 'time_out', server: 1 }), /interface has no call/);
  run.seek(1.4e6);
  await act(propose('b'), 400_000);
  assert.deepEqual([run.branch, commands()], [1, ['b']]);
  run.switchBranch(0);
  assert.deepEqual([run.timeUs, commands(), run.violations()], [1.8e6, ['a'], []]);
});

test('the page’s run shows walls and pauses at once, and forgets them in the past', async () => {
  const wall = { kind: 'wall', wall: 1, ax: 0, ay: 2500, bx: 10_000, by: 2500 };
  const inputs = [[100, wall], [200, { kind: 'set_wall', wall: 1, stops: 'rightward' }], [200, { kind: 'pause', server: 2 }]];
  const run = await openRun(correct, { ...scheduleOf(...inputs), time_us: 300_000 });
  const faults = () => {
    const { links_cut, servers } = run.standing();
    return [links_cut.map(({ from, to }) => `${from}${to}`).join(), servers[1].paused];
  };
  assert.deepEqual(faults(), ['12,13,14,15', true]);
  run.apply({ kind: 'move', server: 1, x: 5000, y: 3000 });
  assert.deepEqual(faults(), ['', true]);
  run.seek(150_000);
  assert.deepEqual(faults(), ['12,13,14,15,21,31,41,51', false]);
  run.dispose();
});

test('a leader that never backs up is found as a stall, which the page shows with what repeats', async () => {
  const compiled = await compileNatively(editedRaftFiles([['rf.nextIndex[peer] = reply.ConflictIndex\n\t\trf.replicate(peer)', '']]));
  const failure = firstFinding(compiled, 10);
  const run = await openRun(compiled, failure.schedule);
  run.dispose();
  assert.deepEqual(run.problem.symptom, failure.symptom);
  assert.match(page.explain(page.problemOf(run.problem), compiled.course.names).advice, /S\d has rejected \d+ requests with prevLogIndex \d+/);
});

test('a panic and a deadlock are reported with their lines', () => {
  const problem = (command) => linesOf(correct, scheduleOf([1500, propose(command)]), 5e6).map(page.problemOf).find(Boolean);
  const [panic, deadlock] = ['panic', 'deadlock'].map(problem);
  const { names } = correct.course;
  assert.match(page.explain(panic, names).code, new RegExp(`^${placeOf('"panic"')}: panic: runtime error: index out of range`));
  assert.match(page.explain(deadlock, names).headline, /^S\d is blocked: it has not answered since 1\s500.0 ms/);
  assert.equal(deadlock.waits.find(({ places }) => places[0] === placeOf('"deadlock"'))?.reason, 'lock');
});

test('a vote that is saved but never restored is found, shortened and repeated', async () => {
  const compiled = await compileNatively(editedRaftFiles([['= saved.Term, saved.Vote,', '= saved.Term, -1,']]));
  const { failure, onward } = firstFailed(compiled, seeds(5));
  const short = hostOf(compiled).shorten(compiled.settings, failure);
  assert.deepEqual([kindOf(short), short.schedule.inputs], ['vote_reset', []]);
  assert.deepEqual(hostOf(compiled).judge(compiled.settings, short.schedule).failure, short);
  assert.equal(onward.checks_disks, false);
  assert.equal(firstFinding(without(compiled, ['saves']), 2), null, 'the search can pass over it');
});

test('durability holds in a run without restarts only if a restart would restore the saves', async () => {
  const durability = async (compiled) => {
    const run = await openRun(compiled, { ...scheduleOf([1500, propose('x=1')]), time_us: 2e6 });
    const [verdicts, trace] = [run.verdicts().filter(({ id }) => id.includes('durable')), run.trace()];
    run.dispose();
    return [...verdicts.map(({ conclusion, gaps }) => gaps[0]?.kind ?? conclusion), trace.includes('"assumed":true')];
  };
  assert.deepEqual(await durability(correct), ['holds', 'holds', false]);
  const savesNoEntries = await compileNatively(editedRaftFiles([['rf.lastIncludedIndex, rf.log}', 'rf.lastIncludedIndex, rf.log[:1]}']]));
  assert.deepEqual(await durability(savesNoEntries), ['assumed_saves', 'assumed_saves', true]);
});

test('a Raft with relative imports, its own package, go-deadlock, no-ops and no saves runs and is not accused', async () => {
  const files = editedRaftFiles([
    ['\trf.persister.Save(buffer.Bytes(), rf.snapshot)\n', ''],
    ['"6.824/labrpc"', '"../labrpc"\n"6.824/util"\n"github.com/sasha-s/go-deadlock"'],
    ['sync.Mutex', 'deadlock.Mutex'],
    ['rf.state = Leader\n', 'rf.state = Leader\nrf.log = append(rf.log, LogEntry{rf.currentTerm, util.NoOp{map[string][]int{"by": {-1, rf.me}}}})\n'],
  ]);
  const util = 'package util\nimport "6.824/labgob"\ntype NoOp struct{ Data map[string][]int }\nfunc init() { labgob.Register(NoOp{}) }\n';
  const compiled = await compile({ ...files, 'util/util.go': util, 'go.mod': 'module 6.824\ngo 1.15\n' });
  assert.deepEqual([compiled.trial.commits, compiled.trial.abilities.saves], [true, false]);
  assert.equal(firstFinding(compiled, 4), null);
});

test('code whose log cannot be read is judged from outside, and from inside with the method', async () => {
  const files = editedRaftFiles([['func Make(', 'var hidden = []LogEntry{{}}\n\nfunc Make('], ['upToDate := ', 'upToDate := true || ']]);
  const hidden = (text) => text.replaceAll('rf.log', 'hidden');
  const outside = await compileNatively({ 'raft.go': hidden(files['raft.go']), 'apply_msg.go': files['apply_msg.go'] });
  assert.deepEqual([outside.trial.layout, outside.trial.commits, kindOf(firstFinding(outside, 20))], [undefined, true, 'diverged']);
  const run = await openRun(outside, { ...scheduleOf(), time_us: 1e6 });
  run.dispose();
  assert.deepEqual(run.verdicts().filter(({ conclusion }) => conclusion === 'holds').map(({ id }) => id).sort(), ['election_safety', 'one_vote_per_term', 'terms_never_fall']);

  const described = await compileNatively({ ...outside.sources, 'state.go': `package raft\n${hidden(page.STATE_METHOD)}` });
  // The method, as it is offered, reports no snapshot index.
  assert.deepEqual([described.trial.layout, described.trial.abilities.snapshots, kindOf(firstFinding(described, 20))], ['method', false, 'leader_completeness']);
});

test('applying the placeholder of a snapshot is a violation, not a doubt about the reading', async () => {
  const compiled = await compileNatively(editedRaftFiles([['ApplyMsg{SnapshotValid: true,', 'ApplyMsg{CommandValid: true, CommandIndex: rf.lastApplied,']]));
  const schedule = scheduleOf([1500, propose('a')], ...['compact', 'crash', 'restart'].map((kind, i) => [2000 + 100 * i, { kind, server: 2 }]));
  assert.equal(kindOf(hostOf(compiled).judge(compiled.settings, { ...schedule, time_us: 3e6 }).failure), 'state_machine_safety');
});
