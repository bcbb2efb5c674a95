package raft

import pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"

type Ready struct {
	pb.HardState
	Snapshot                  pb.Snapshot
	Entries, CommittedEntries []pb.Entry
	Messages                  []pb.Message
}

type RawNode struct {
	Raft  *Raft
	saved pb.HardState
}

func NewRawNode(config *Config) (*RawNode, error) {
	r := newRaft(config)
	return &RawNode{Raft: r, saved: r.hardState()}, nil
}

func (rn *RawNode) Tick()                   { rn.Raft.tick() }
func (rn *RawNode) Step(m pb.Message) error { return rn.Raft.Step(m) }

func (rn *RawNode) Propose(data []byte) error {
	return rn.Step(pb.Message{MsgType: pb.MessageType_MsgPropose, Entries: []*pb.Entry{{Data: data}}})
}

func (rn *RawNode) HasReady() bool {
	r, l := rn.Raft, rn.Raft.RaftLog
	return len(r.msgs) > 0 || r.hardState() != rn.saved || l.stabled < l.last().Index || l.applied < l.committed
}

func (rn *RawNode) Ready() Ready {
	r, l := rn.Raft, rn.Raft.RaftLog
	ready := Ready{Messages: r.msgs, Entries: l.after(l.stabled)}
	ready.CommittedEntries = l.after(l.applied)[:l.committed-l.applied]
	if r.hardState() != rn.saved {
		ready.HardState = r.hardState()
	}
	if l.pendingSnapshot != nil {
		ready.Snapshot = *l.pendingSnapshot
	}
	return ready
}

func (rn *RawNode) Advance(ready Ready) {
	r, l := rn.Raft, rn.Raft.RaftLog
	rn.saved, r.msgs, l.pendingSnapshot = r.hardState(), nil, nil
	l.stabled, l.applied = l.last().Index, l.committed
	l.maybeCompact()
}
