// Variants of the Raft in lab/, with constructs that published solutions have. Each is correct unless it has a `finding`.
// variants.slow.test.mjs runs each with its `seeds` or one other, and own-raft-check.mjs with many more.
import { raftFiles, replaced } from './fixture.mjs';

export const ALL = { saves: true, snapshots: true };
const imports = (...paths) => ['\t"log"\n', `\t"log"\n${paths.map((path) => `\t"${path}"\n`).join('')}`];
const APPLY = '\t\trf.mu.Unlock()\n\t\tapplyCh <- message\n\t\trf.mu.Lock()\n';
const WINS = 'rf.state = Leader\n';
const PLAIN_APPLY_MSG = 'package raft\n\ntype ApplyMsg struct {\n\tCommandValid bool\n\tCommand interface{}\n\tCommandIndex int\n}\n';
const SAVES = '\tvar buffer bytes.Buffer\n';

/** `renames` replace every occurrence, after the `edits`. */
function files(edits, renames = [], more = {}, layout = 'raft') {
  const all = raftFiles({ layout });
  const text = renames.reduce((result, [from, to]) => result.replaceAll(from, to), replaced(all['raft.go'], edits));
  return { ...all, 'raft.go': text, ...more };
}

/** Moves the real log out of the struct. A server is a process of its own, so it can be a global variable. */
const withLogIn = (fields, mirror) =>
  files(
    [
      ['\tlog               []LogEntry', `\t${fields}\n\t//`],
      [', log: []LogEntry{{}}}', '}'],
      ['\tgo rf.ticker', '\trf.mirror()\n\tgo rf.ticker'],
      [SAVES, `\trf.mirror()\n${SAVES}`],
      ['func Make(', `var hidden = []LogEntry{{}}\n\nfunc (rf *Raft) mirror() {\n${mirror}\n}\n\nfunc Make(`],
    ],
    [['rf.log', 'hidden']],
  );

const EDITED_PERSISTER = `package raft

type Persister struct {
	raftstate []byte
	snapshot  []byte
}

func (ps *Persister) ReadRaftState() []byte { return ps.raftstate }
func (ps *Persister) ReadSnapshot() []byte  { return ps.snapshot }
func (ps *Persister) RaftStateSize() int    { return len(ps.raftstate) }

func (ps *Persister) SaveBoth(state, snapshot []byte) {
	ps.raftstate, ps.snapshot = state, snapshot
}
`;

export const VARIANTS = [
  {
    name: 'unusual names, the interface of 2020, and an edited Persister',
    seeds: [1, 2, 3],
    files: files(
      [
        ['Snapshot(index int, snapshot []byte)', 'CreateSnapshot(snapshot []byte, index int)'],
        ['ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied, SnapshotTerm: rf.termAt(rf.lastApplied)}', 'ApplyMsg{}'],
        ['\tTerm    int\n', '\tEpoch int\n'],
        ['[]LogEntry{{Term: term}}', '[]LogEntry{{Epoch: term}}'],
        ['(index)].Term }', '(index)].Epoch }'],
        ['entry.Term', 'entry.Epoch'],
        ['persister.Save(', 'persister.SaveBoth('],
        ['len(data) == 0', 'data == nil'],
        ['applyCh chan ApplyMsg) *Raft {', 'applyCh chan ApplyMsg, extra ...int) *Raft {'],
      ],
      [['lastIncludedIndex', 'origin'], ['commitIndex', 'safeLength'], ['votedFor', 'choice'], ['currentTerm', 'round']],
      {
        'persister.go': EDITED_PERSISTER,
        'apply_msg.go': PLAIN_APPLY_MSG,
        'dump.go': 'package raft\n\nfunc dump(c *cluster) {}\n',
        'config.go': 'package raft\n\nimport "testing"\n\ntype cluster struct{ t *testing.T }\n',
      },
    ),
  },
  {
    // A timer that falls due while the page reads the state has the same effect.
    name: 'a leader that commits and applies directly after a call of GetState',
    seeds: [1],
    files: files([
      ['\t\trf.advanceCommit()\n', ''],
      ['(int, bool) {\n', '(int, bool) {\n\tgo rf.commitIfLeader()\n'],
      ['func Make(', 'func (rf *Raft) commitIfLeader() {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif rf.state == Leader {\n\t\trf.advanceCommit()\n\t}\n}\n\nfunc Make('],
    ]),
  },
  {
    name: 'a Snapshot that ignores later calls, and fails if it is called twice with one index',
    seeds: [1, 2, 3],
    files: files([
      ['Snapshot(index int, snapshot []byte) {\n', 'Snapshot(index int, snapshot []byte) {\n\tif index == asked {\n\t\tpanic("twice")\n\t}\n\tif asked = index; index > 12 {\n\t\treturn\n\t}\n'],
      ['func Make(', 'var asked int\n\nfunc Make('],
    ]),
  },
  {
    name: 'only elections, with a polling loop, loggers and a log file',
    seeds: [1, 2, 3],
    abilities: { saves: false, snapshots: false },
    files: files([
      imports('os', 'go.uber.org/zap', 'github.com/sirupsen/logrus'),
      ['\tif rf.state != Leader {\n\t\treturn -1', '\tif true {\n\t\treturn -1'],
      [
        '\tgo rf.ticker',
        `\tfile, err := os.OpenFile("raft.log", os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	file.WriteString("started\\n")
	zap.NewExample().Info("started", zap.Int("me", me))
	logrus.WithField("me", me).Info("started")
	go func() {
		for rf.currentTerm == 0 {
			select {
			default:
			}
		}
	}()
	go rf.ticker`,
      ],
    ]),
  },
  {
    name: 'a log in a map',
    files: withLogIn('byIndex map[int]LogEntry', 'rf.byIndex = map[int]LogEntry{}\nfor i, e := range hidden {\nrf.byIndex[rf.lastIncludedIndex+i] = e\n}'),
  },
  {
    name: 'a log in two slices',
    files: withLogIn('terms []int\ncommands []interface{}', 'rf.terms, rf.commands = nil, nil\nfor _, e := range hidden {\nrf.terms, rf.commands = append(rf.terms, e.Term), append(rf.commands, e.Command)\n}'),
  },
  {
    name: 'a placeholder only until the first snapshot',
    files: withLogIn('entries []LogEntry', 'rf.entries = hidden\nif rf.lastIncludedIndex > 0 {\nrf.entries = hidden[1:]\n}'),
  },
  {
    name: 'a log that keeps deleted entries after its end',
    files: withLogIn(
      'slots []LogEntry\nfrom, next int',
      'rest := rf.slots[min(rf.lastIndex()+1-rf.from, len(rf.slots)):]\nrf.slots = append(append([]LogEntry{}, hidden...), rest...)\nrf.from, rf.next = rf.lastIncludedIndex, rf.lastIndex()+1',
    ),
  },
  {
    name: 'no-ops that Start and applyCh do not count',
    abilities: { ...ALL, snapshots: false },
    files: files([
      [WINS, `${WINS}rf.log = append(rf.log, LogEntry{rf.currentTerm, nil})\nrf.persist()\n`],
      ['return rf.lastIndex(), rf.currentTerm, true', 'return rf.commands(rf.lastIndex()), rf.currentTerm, true'],
      ['CommandIndex: rf.lastApplied}', 'CommandIndex: rf.commands(rf.lastApplied)}\nif message.Command == nil {\ncontinue\n}'],
      ['if index > rf.lastIncludedIndex && index <= rf.lastIndex() {', 'if false {'],
      ['func Make(', 'func (rf *Raft) commands(last int) (count int) {\nfor _, e := range rf.log[:last+1] {\nif e.Command != nil {\ncount++\n}\n}\nreturn count\n}\n\nfunc Make('],
    ]),
  },
  {
    name: 'an applier that sleeps with the lock',
    // In these, Start and other calls wait for the lock and then run in one step.
    seeds: [10, 22, 33],
    files: files([['rf.applyReady.Wait()', 'time.Sleep(10 * time.Millisecond)\nrf.mu.Unlock()\nrf.mu.Lock()']]),
  },
  {
    name: 'a field added to raftapi, which is dropped too',
    files: files([['ApplyMsg{CommandValid: true,', 'ApplyMsg{Origin: rf.me, CommandValid: true,']], [[') raftapi.Raft {', ') *Raft {']], {
      'raftapi/raftapi.go': replaced(raftFiles()['apply_msg.go'], [['package raft', 'package raftapi'], ['struct {', 'struct {\nOrigin int']]),
    }, 'raft1'),
  },
  {
    name: 'a vote that is saved before it is assigned, and a commit index that falls',
    files: files([
      ['rf.votedFor, reply.VoteGranted = args.CandidateId, true\n\t\trf.persist()', 'newVote = &args.CandidateId\nrf.persist()\nrf.votedFor, reply.VoteGranted, newVote = args.CandidateId, true, nil'],
      [SAVES, `vote := rf.votedFor\nif newVote != nil {\nvote = *newVote\n}\n${SAVES}`],
      ['savedState{rf.currentTerm, rf.votedFor,', 'savedState{rf.currentTerm, vote,'],
      ['\t\trf.commitUpTo(last)\n', '\t\trf.commitIndex = last\nrf.applyReady.Signal()\n'],
      ['args.LastIncludedIndex > rf.commitIndex', 'args.LastIncludedIndex > rf.commitIndex && args.LastIncludedIndex > rf.lastApplied'],
      ['func Make(', 'var newVote *int\n\nfunc Make('],
    ]),
  },
  {
    name: 'a candidate that saves only when it wins',
    files: files([
      ['rf.me, Candidate\n\trf.persist()\n', 'rf.me, Candidate\n'],
      [WINS, `${WINS}rf.persist()\n`],
      ['\treply.Term = rf.currentTerm\n\tlastTerm', '\trf.persist()\n\treply.Term = rf.currentTerm\n\tlastTerm'],
      ['\trf.observeTerm(term)\n\tif term <', '\trf.observeTerm(term)\n\trf.persist()\n\tif term <'],
    ]),
  },
  {
    name: 'a vote request that is given up after 28 ms',
    files: files([['if rf.peers[peer].Call("Raft.RequestVote", &e.args, &reply) {', 'if began := time.Now(); rf.peers[peer].Call("Raft.RequestVote", &e.args, &reply) && time.Since(began) < 28*time.Millisecond {']]),
  },
  {
    name: 'a leader that adopts the commit index of a follower',
    files: files([
      ['\tTerm, ConflictIndex int\n', '\tTerm, ConflictIndex, Commit int\n'],
      ['\tprevious := args.PrevLogIndex\n', '\treply.Commit = rf.commitIndex\n\tprevious := args.PrevLogIndex\n'],
      ['\tif reply.Success && last >', '\trf.commitUpTo(reply.Commit)\n\tif reply.Success && last >'],
    ]),
  },
  {
    name: 'a snapshot method of any name, and a snapshot inside a command',
    files: files(
      [
        ['Snapshot(index int, snapshot []byte)', 'Shrink(index int, snapshot []byte)'],
        ['ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied, SnapshotTerm: rf.termAt(rf.lastApplied)}', 'ApplyMsg{CommandValid: true, Command: struct{ Data []byte }{rf.snapshot}}'],
      ],
      [],
      { 'apply_msg.go': PLAIN_APPLY_MSG },
    ),
  },
  {
    name: 'a snapshot that is applied again, and a CondInstallSnapshot that only the labs of 2021 and 2022 call',
    files: files([
      ['\tif rf.follow(args.Term) &&', '\tif args.LastIncludedIndex == rf.lastIncludedIndex {\nrf.lastApplied = 0\nrf.applyReady.Signal()\n}\n\tif rf.follow(args.Term) &&'],
      ['func Make(', 'func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return false }\n\nfunc Make('],
    ]),
  },
  {
    name: 'entries behind pointers, which are overwritten in place',
    files: withLogIn(
      'rows []*LogEntry',
      'for len(rf.rows) < len(hidden) {\nrf.rows = append(rf.rows, &LogEntry{})\n}\nrf.rows = rf.rows[:len(hidden)]\nfor i, e := range hidden {\nrf.rows[i].Term, rf.rows[i].Command = e.Term, e.Command\n}',
    ),
  },
  {
    name: 'an election within Make',
    seeds: [1, 2, 3, 4],
    files: files([['\tgo rf.ticker', '\trf.startElection()\n\tgo rf.ticker']]),
  },
  {
    name: 'a send on applyCh under the lock',
    finding: 'stuck',
    seeds: [6],
    files: files([[APPLY, '\t\tapplyCh <- message\n']]),
  },
  {
    name: 'one AppendEntries at a time for all followers',
    finding: 'stall',
    seeds: [3],
    files: files([
      ['\tapplyReady  *sync.Cond\n', '\tapplyReady  *sync.Cond\n\tlane sync.Mutex\n'],
      ['\t\tvar reply AppendEntriesReply\n', '\t\tvar reply AppendEntriesReply\n\t\trf.lane.Lock()\n\t\tdefer rf.lane.Unlock()\n'],
    ]),
  },
  {
    name: 'a vote that is saved after the reply',
    finding: 'durable_before_sent',
    seeds: [1],
    files: files([['args.CandidateId, true\n\t\trf.persist()\n', 'args.CandidateId, true\n\t\tgo func() { rf.mu.Lock(); rf.persist(); rf.mu.Unlock() }()\n']]),
  },
];
