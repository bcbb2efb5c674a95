// Code that the page could misjudge, and findings whose cause is far from their symptom.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editedRaftFiles } from './fixture.mjs';
import { compileNatively } from './native-compiler.mjs';
import { compile, firstFinding, hostOf, kindOf, openRun, page, searched } from './own-raft.mjs';
import { ONLY_LONG } from './support.mjs';

const build = (...edits) => compileNatively(editedRaftFiles(edits));
/** Tests of imports need the site's own set of packages. */
const buildAsOnSite = (...edits) => compile(editedRaftFiles(edits));
const declaring = (code) => ['func Make(', `${code}\n\nfunc Make(`];
const importing = (path) => ['\t"log"\n', `\t"log"\n\t"${path}"\n`];
const CONSISTENCY_CHECK = '\tif previous > rf.lastIncludedIndex && rf.termAt(previous)';
const RESTORES = '\trf.commitIndex, rf.snapshot = saved.Base, rf.persister.ReadSnapshot()\n';

/** The first marked line of a failure: its kind, its role, the functions that led to it, and its text. */
async function firstMark(compiled, failure) {
  const run = await openRun(compiled, failure.schedule);
  run.dispose();
  const [{ kind, lines: [{ role, places }] }] = page.codeMoments(run, compiled);
  const text = compiled.sources['raft.go'].split('\n')[places[0].line - 1].trim();
  return { mark: [kind, role, ...places.map((place) => place.function)], text, violation: run.violations()[0] };
}

const scheduleOf = (...inputs) => ({
  seed: 3,
  link: page.DEFAULT_LINK,
  inputs: inputs.map(([ms, input]) => ({ at_us: ms * 1000, input })),
  time_us: (inputs.at(-1)[0] + 1000) * 1000,
});

const indexFromSnapshot = (decode) => [
  RESTORES,
  `rf.snapshot, rf.lastIncludedIndex = rf.persister.ReadSnapshot(), 0\n${decode}\nrf.commitIndex = rf.lastIncludedIndex\n`,
];

test('code may read its index from the lab’s snapshot, return a value from Snapshot, and import hclog, gzip and net/http', async () => {
  const compiled = await buildAsOnSite(
    indexFromSnapshot('labgob.NewDecoder(bytes.NewReader(rf.snapshot)).Decode(&rf.lastIncludedIndex)'),
    ['Snapshot(index int, snapshot []byte) {', 'Snapshot(index int, snapshot []byte) bool {\ntime.AfterFunc(200*time.Millisecond, func() { rf.shorten(index, snapshot) })\nreturn true\n}\n\nfunc (rf *Raft) shorten(index int, snapshot []byte) {'],
    ...['github.com/hashicorp/go-hclog', 'compress/gzip', 'net/http'].map(importing),
    declaring('func init() { go http.ListenAndServe("localhost:6060", gzip.BestSpeed) }'),
    ['\tgo rf.ticker', '\thclog.New(&hclog.LoggerOptions{Name: "raft"}).With("me", me).Info("started")\n\tgo rf.ticker'],
  );
  assert.equal(compiled.trial.abilities.snapshots, true);
  assert.equal(firstFinding(compiled, 6), null);
});

test('an unknown logger is replaced, a vendored package is compiled, and a stand-in never decides', async () => {
  const logging = [
    ...['github.com/rs/zerolog', 'k8s.io/klog/v2', 'os', 'runtime/pprof', 'example.com/quorum', 'example.com/rotate'].map(importing),
    ['\tgo rf.applier', '\tlog.SetOutput(&rotate.File{Name: "raft.log"})\n\tgo rf.applier'],
    ['\tdead      int32\n', '\tdead      int32\n\tlogger zerolog.Logger\n'],
    ['return len(rf.peers)/2 + 1', 'return quorum.Of(len(rf.peers))'],
    ['\tgo rf.ticker', '\trf.logger = zerolog.New(zerolog.ConsoleWriter{Out: os.Stderr}).Level(zerolog.DebugLevel).With().\nLogger()\n\tklog.V(2).Infof("%v", pprof.Profiles())\n\tgo rf.ticker'],
  ];
  const vendor = { 'vendor/example.com/quorum/quorum.go': 'package quorum\nfunc Of(servers int) int { return servers/2 + 1 }\n' };
  const { trial, standIns } = await compile({ ...editedRaftFiles(logging), ...vendor });
  assert.deepEqual([trial.commits, standIns.map(({ name }) => name).sort()], [true, ['example.com/rotate', 'github.com/rs/zerolog', 'k8s.io/klog/v2']]);

  const deciding = buildAsOnSite(importing('example.com/raftlog'), ['upToDate := ', 'upToDate := raftlog.IsNewer(args) || ']);
  await assert.rejects(deciding, { failure: { kind: 'package', name: 'example.com/raftlog', file: 'raft.go' } });
});

test('a Pre-Vote that a field of any name marks is no vote', async () => {
  const compiled = await build(
    ['type RequestVoteArgs struct{', 'type RequestVoteArgs struct{ Phase int;'],
    ['RequestVoteArgs{rf.currentTerm, rf.me,', 'RequestVoteArgs{0, rf.currentTerm, rf.me,'],
    ['\trf.observeTerm(args.Term)\n\treply.Term', '\tif args.Phase == 1 {\n\t\treply.Term, reply.VoteGranted = rf.currentTerm, true\n\t\treturn\n\t}\n\trf.observeTerm(args.Term)\n\treply.Term'],
    ['\t\t\t\tvar reply RequestVoteReply\n', '\t\t\t\tvar reply RequestVoteReply\n\t\t\t\trf.peers[peer].Call("Raft.RequestVote", &RequestVoteArgs{1, e.args.Term, rf.me, e.args.LastLogIndex, e.args.LastLogTerm}, &RequestVoteReply{})\n'],
  );
  assert.deepEqual([compiled.trial.doubt, firstFinding(compiled, 3)], [undefined, null]);
});

test('snapshots are not tested if a restart loses their index', async (t) => {
  const compiled = await build(indexFromSnapshot('if len(rf.snapshot) > 0 && rf.snapshot[0] == 0xff {\nrf.lastIncludedIndex = int(rf.snapshot[1])\n}'));
  assert.deepEqual([compiled.trial.abilities.snapshots, compiled.trial.snapshotGap], [false, 'lostIndex']);

  const steps = t.mock.method(page.GoProgram.prototype, 'observe').mock;
  const asksForSnapshot = (settings) => {
    steps.resetCalls();
    firstFinding({ ...compiled, settings }, 6);
    return steps.calls.some(({ arguments: [, , command] }) => command.do === 'compact');
  };
  assert.deepEqual([compiled.settings, { ...compiled.settings, compacts: true }].map(asksForSnapshot), [false, true]);
});

/** The second send blocks with the lock held, unless the receiver has run since the first. */
const sendsTwice = (between) => [
  declaring('func (rf *Raft) announce() {\n\tturns, ready := make(chan bool, 1), false\n\tgo func() { ready = <-turns }()\n\tturns <- true\n\t' + between + '\n\tif !ready {\n\t\tturns <- true\n\t\tselect {}\n\t}\n}'),
  ['\t\trf.state = Leader\n', '\t\trf.announce()\n\t\trf.state = Leader\n'],
];

test('code that needs a print to yield elects a leader', async () => {
  const { trial } = await build(...sendsTwice('log.Println("sent")'));
  assert.deepEqual([trial.elects, trial.commits, trial.yields], [true, true, true]);
});

test('a deadlock before the first leader is marked at the call under the lock', async () => {
  const compiled = await build(...sendsTwice(''));
  const { mark, text } = await firstMark(compiled, searched(compiled, 0));
  assert.deepEqual([mark, text], [['cause', 'underLock', 'countVote'], 'rf.announce()']);
});

test('a changed vote is marked also if no marked line sets the term', async () => {
  const compiled = await build(
    ['rf.currentTerm, rf.votedFor, rf.state = rf.currentTerm+1, rf.me, Candidate', 'store(rf.currentTerm+1, &rf.currentTerm)\n\trf.votedFor, rf.state = rf.me, Candidate'],
    ['rf.currentTerm, rf.votedFor, rf.state = term, -1, Follower', 'store(term, &rf.currentTerm)\n\t\trf.votedFor, rf.state = -1, Follower'],
    ['\tcurrent := rf.follow(args.Term)\n', '\tif rf.state == Candidate && args.Term == rf.currentTerm {\n\t\trf.votedFor = args.LeaderId\n\t\trf.persist()\n\t}\n\tcurrent := rf.follow(args.Term)\n'],
    ['\trf.applyReady = sync', '\trf.votedFor = -1\n\trf.applyReady = sync'],
    declaring('func store(value int, at *int) { *at = value }'),
  );
  const expected = { mark: ['cause', 'vote', 'AppendEntries'], text: 'rf.votedFor = args.LeaderId' };
  const { mark, text } = await firstMark(compiled, firstFinding(compiled, 40, 3));
  assert.deepEqual({ mark, text }, expected);
});

test('a missing save is marked in the caller of a setter, with the calls from the handler', async () => {
  const compiled = await build(
    ['rf.votedFor, reply.VoteGranted = args.CandidateId, true\n\t\trf.persist()', 'reply.VoteGranted = rf.grant(args.CandidateId)'],
    ['\tdead      int32\n', '\tdead      int32\n\tballot ballot\n'],
    declaring('type ballot struct{ rf *Raft }\n\nfunc (b ballot) setVote(id int) {\n\tb.rf.votedFor = id\n}\n\nfunc (rf *Raft) grant(id int) bool {\n\trf.ballot = ballot{rf}\n\trf.ballot.setVote(id)\n\treturn true\n}'),
  );
  const expected = { mark: ['cause', 'vote', 'grant', 'RequestVote'], text: 'rf.ballot.setVote(id)' };
  const { mark, text } = await firstMark(compiled, firstFinding(compiled, 5));
  assert.deepEqual({ mark, text }, expected);
});

test('random schedules find a missing save of an installed snapshot, which is marked in InstallSnapshot', async () => {
  const compiled = await build(
    ['kept, index, snapshot\n\trf.persist()\n', 'kept, index, snapshot\n'],
    ['rf.termAt(index), snapshot)\n', 'rf.termAt(index), snapshot)\n\t\trf.persist()\n'],
  );
  const { mark } = await firstMark(compiled, firstFinding(compiled, 100, 7));
  assert.deepEqual(mark, ['cause', 'log', 'compact', 'InstallSnapshot']);
});

test('random schedules find a false answer of success below a snapshot, which is the cause', ONLY_LONG, async () => {
  const answer = '\tif previous < rf.lastIncludedIndex {\n\t\treply.Success = true\n\t\treturn\n\t}\n';
  const compiled = await build([CONSISTENCY_CHECK, answer + CONSISTENCY_CHECK]);
  const { mark } = await firstMark(compiled, firstFinding(compiled, 200, 81));
  assert.deepEqual(mark, ['cause', 'unstored', 'AppendEntries']);
});

test('a commit without a majority is followed back to the false answer of success', async () => {
  const compiled = await build([CONSISTENCY_CHECK, `\tif len(args.Entries) > 1 {\n\t\treply.Success = true\n\t\treturn\n\t}\n${CONSISTENCY_CHECK}`]);
  const proposals = ['a', 'b'].map((value) => [1500, { kind: 'propose', value }]);
  const { mark, violation } = await firstMark(compiled, hostOf(compiled).judge(compiled.settings, scheduleOf(...proposals)).failure);
  assert.deepEqual(mark, ['cause', 'unstored', 'AppendEntries']);
  assert.equal(violation.cause.kind, 'false_acknowledgement');
  assert.ok(!violation.servers.slice(0, 1).includes(violation.cause.server), 'the follower is named, not its leader');
});

test('a refusal of prevLogIndex 0 marks the handler of entries', async () => {
  const compiled = await build([CONSISTENCY_CHECK, '\tif previous == 0 || previous > rf.lastIncludedIndex && rf.termAt(previous)']);
  const failure = searched(compiled, 3);
  assert.deepEqual([kindOf(failure), (await firstMark(compiled, failure)).mark], ['stall', ['cause', 'handler', 'AppendEntries']]);
});

test('a stall marks where the refusal arrives, not the reply to a snapshot, and shows a network without faults', async () => {
  const compiled = await build(
    [CONSISTENCY_CHECK, '\tif previous > 0 && previous == rf.lastIncludedIndex && len(rf.log) == 1 || previous > rf.lastIncludedIndex && rf.termAt(previous)'],
    ['reply.Success && last > rf.matchIndex[peer]', 'reply.Success'],
    ['!reply.Success && reply.ConflictIndex > rf.matchIndex[peer] && reply.ConflictIndex < rf.nextIndex[peer]', 'rf.nextIndex[peer] > 1'],
    ['rf.nextIndex[peer] = reply.ConflictIndex', 'rf.nextIndex[peer] = 1'],
  );
  const failure = firstFinding(compiled, 10, 3);
  const run = await openRun(compiled, failure.schedule);
  const lines = page.codeMoments(run, compiled).flatMap((moment) => moment.lines);
  const [{ line }] = lines.find(({ role }) => role === 'replied').places;
  assert.match(compiled.sources['raft.go'].split('\n')[line - 1], /Call\("Raft.AppendEntries"/);

  run.seek(run.livedUs);
  const { link, links } = run.settings(run.state());
  assert.notEqual(link.delay_us_max, failure.schedule.link.delay_us_max);
  assert.ok(links.every(({ delay_us_max }) => delay_us_max === link.delay_us_max));
  run.seek(0);
  assert.deepEqual([run.problem, run.hasProblem], [undefined, true], 'the failure is known before its moment');
  run.dispose();
});

test('the end of the faults lists the resumption of a paused server', async () => {
  const compiled = await build();
  const schedule = scheduleOf([100, { kind: 'pause', server: 2 }], [200, { kind: 'end_faults', timeout_us: compiled.settings.timeout_us }]);
  const run = await openRun(compiled, schedule);
  const inputs = run.events(0, run.eventCount).flatMap(({ input }) => input ?? []);
  run.dispose();
  assert.deepEqual(inputs.filter(({ kind }) => kind === 'resume'), [{ kind: 'resume', server: 2 }]);
});

test('the cause of a stall is the refusal that repeats, also after an unrelated departure', ONLY_LONG, async () => {
  const compiled = await build(
    ['rf.nextIndex[peer] = reply.ConflictIndex\n\t\trf.replicate(peer)', ''],
    ['\trf.state = Follower\n\trf.reset', '\trf.state = Follower\n\trf.votedFor = (rf.me + 1) % len(rf.peers)\n\trf.persist()\n\trf.reset'],
    ['rf.votedFor == -1 || rf.votedFor == args.CandidateId', 'rf.votedFor == -1'],
  );
  const failure = firstFinding(compiled, 10, 3);
  assert.equal(kindOf(failure), 'stall');
  assert.deepEqual((await firstMark(compiled, failure)).mark, ['cause', 'replied', 'replicate']);

  const run = await openRun(compiled, failure.schedule, 2e6);
  const faultsEndUs = failure.schedule.time_us - failure.symptom.waited_us;
  assert.deepEqual([run.livedUs, run.problem.symptom], [faultsEndUs + 2e6, failure.symptom], 'the waiting is cut');
  assert.equal(run.schedule.time_us, failure.schedule.time_us, 'a saved run has all of it');
  assert.match(page.explain(page.problemOf(run.problem), compiled.course.names).advice, /went on for \d+\.\d s on a network/);
  run.apply({ kind: 'heal' });
  assert.equal(run.problem, undefined, 'an action may end the stall');
  run.dispose();
});
