// The Raft in tinykv/ at each part of TinyKV's project 2, and with bugs that are typical of that course.
import { readFileSync, readdirSync } from 'node:fs';
import { replaced } from '../fixture.mjs';

const FOLDER = new URL('tinykv/', import.meta.url);
const COMPLETE = {
  'go.mod': 'module github.com/pingcap-incubator/tinykv\n\ngo 1.13\n',
  ...Object.fromEntries(readdirSync(FOLDER).map((name) => [`raft/${name}`, readFileSync(new URL(name, FOLDER), 'utf8')])),
};

const edited = (files, name, ...edits) => ({ ...files, [`raft/${name}`]: replaced(files[`raft/${name}`], edits) });
/** The edit that makes a function return at once. */
const stub = (signature, result = '') => [`${signature} {\n`, `${signature} {\n\treturn ${result}\n`];

// The course's tests allow both: to ignore Config.Applied, and to send the own vote as a message.
const APPLIES_AGAIN = ['\tr.RaftLog.applied = c.Applied\n', ''];
const VOTES_BY_MESSAGE = ['{r.config.ID: true}', '{}\n\tr.requestVote(r.config.ID)'];

const BORROWS_NAMES = [
  ['\tpb "', '\t"github.com/pingcap-incubator/tinykv/kv/raftstore/util"\n\t"github.com/pingcap-incubator/tinykv/kv/raftstore/meta"\n\tpb "'],
  ['errors.New("unavailable")', 'pb.ErrIntOverflowEraftpb'],
  ['return 1, nil', 'return util.RaftInvalidIndex + meta.RaftInitLogIndex - 4, nil'],
];

const PART_2AC = edited(COMPLETE, 'raft.go', stub('handleSnapshot(m pb.Message)'), stub('sendSnapshot(to uint64)'), APPLIES_AGAIN);
const PART_2AB = edited(PART_2AC, 'rawnode.go', stub('HasReady() bool', 'false'));
const WITHOUT_RAW_NODE = edited(PART_2AB, 'rawnode.go', stub('(*RawNode, error)', 'nil, nil'));
const PART_2AA = edited(WITHOUT_RAW_NODE, 'raft.go', stub('propose(data []byte)'), VOTES_BY_MESSAGE);
const COMPACTS_EARLY = edited(COMPLETE, 'log.go', ['first, _ := l.storage.FirstIndex();', 'first := l.applied + 1;']);

const abilities = (saves, snapshots) => ({ saves, restoresVote: true, snapshots });

export const STAGES = [
  { name: '2AA', files: edited(PART_2AA, 'storage.go', ...BORROWS_NAMES), commits: false, abilities: abilities(false, false) },
  { name: '2AB', files: PART_2AB, commits: true, abilities: abilities(false, false) },
  { name: '2AC', files: PART_2AC, commits: true, abilities: abilities(true, false) },
  { name: '2C, with no applied entries in memory', files: COMPACTS_EARLY, commits: true, abilities: abilities(true, true) },
  { name: '2C', files: COMPLETE, commits: true, abilities: abilities(true, true) },
];

export const PLANTED = [
  {
    name: 'a heartbeat commits entries that were not compared',
    files: edited(COMPLETE, 'raft.go', ['min(r.RaftLog.committed, r.Prs[to].Match)', 'r.RaftLog.committed']),
    finding: 'state_machine_safety',
    seed: 2,
    marks: 'handleHeartbeat',
  },
  {
    name: 'stabled stays after a conflict',
    files: edited(COMPLETE, 'log.go', ['min(l.stabled, entry.Index-1)', 'min(l.stabled, entry.Index)']),
    finding: 'durable_before_sent',
    seed: 2,
    marks: 'put',
  },
  {
    name: 'the HardState lacks the vote',
    files: edited(COMPLETE, 'raft.go', ['Vote: r.Vote, ', '']),
    finding: 'durable_before_sent',
    seed: 1,
    marks: 'Ready',
  },
  {
    name: 'a snapshot is expected at once',
    files: edited(COMPLETE, 'raft.go', ['err == ErrSnapshotTemporarilyUnavailable', 'false']),
    finding: 'panic',
    seed: 2,
    marks: 'sendSnapshot',
  },
];
