package store

import pb "6.5840/courses/tinykv/eraftpb"

// The raftstore compacts up to the entry before the applied one, by a command that is an entry too.
// Correct code can therefore rely on a log that a compaction never empties.
const entriesKept = 2

// Compact changes only the storage. As in the raftstore, Raft must notice that itself.
func (p *peer) Compact(applied int) {
	p.storage.compact(uint64(max(0, applied-entriesKept)))
	p.save()
}

// HasSnapshots tries the two halves of part 2C on nodes of their own. A panic counts as a missing half.
func (p *peer) HasSnapshots() bool {
	defer func() { _ = recover() }()
	return p.mode == withReady && installsSnapshot() && asksForSnapshot()
}

func installsSnapshot() (installs bool) {
	node := student.NewNode(1, []uint64{1, 2}, &Storage{HardState: pb.HardState{Term: 1}})
	metadata := &pb.SnapshotMetadata{Index: 5, Term: 1, ConfState: &pb.ConfState{Nodes: []uint64{1, 2}}}
	snapshot := &pb.Snapshot{Data: []byte("state"), Metadata: metadata}
	node.StepRaft(pb.Message{MsgType: pb.MessageType_MsgSnapshot, From: 2, To: 1, Term: 1, Snapshot: snapshot})
	node.HandleReady(func(ready Ready) { installs = ready.Snapshot.Metadata.GetIndex() > 0 })
	return installs
}

func asksForSnapshot() (asks bool) {
	storage := &Storage{HardState: pb.HardState{Term: 1, Commit: 5}, Base: 5, BaseTerm: 1, Applied: 5}
	// A panic after the question is a bug for the search to report.
	defer func() { _, asks = recover(), storage.wasAsked }()
	node := student.NewNode(1, []uint64{1, 2}, storage)
	node.LeadWithEmptyFollower(2)
	storage.wasAsked = false
	_ = node.Propose([]byte("command"))
	return
}
