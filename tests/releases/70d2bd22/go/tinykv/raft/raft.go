// Package raft is a correct Raft with the interface of TinyKV's project 2.
package raft

import (
	"math/rand"

	"github.com/gogo/protobuf/sortkeys"
	"github.com/pingcap-incubator/tinykv/log"
	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
)

const (
	StateFollower = iota
	StateCandidate
	StateLeader
)

type Config struct {
	ID, Applied                 uint64
	peers                       []uint64
	ElectionTick, HeartbeatTick int
	Storage                     Storage
}

type Progress struct{ Match, Next uint64 }

type Raft struct {
	config     *Config
	Term, Vote uint64
	State      int
	RaftLog    *RaftLog
	Prs        map[uint64]*Progress
	votes      map[uint64]bool
	msgs       []pb.Message
	// The ticks until a leader's next heartbeat, or another server's next election.
	ticksLeft int
}

func newRaft(c *Config) *Raft {
	saved, _, _ := c.Storage.InitialState()
	r := &Raft{config: c, Term: saved.Term, Vote: saved.Vote, RaftLog: newLog(c.Storage)}
	r.RaftLog.committed = saved.Commit
	r.RaftLog.applied = c.Applied
	r.resetElectionTimer()
	return r
}

func (r *Raft) hardState() pb.HardState {
	return pb.HardState{Term: r.Term, Vote: r.Vote, Commit: r.RaftLog.committed}
}

func (r *Raft) resetElectionTimer() {
	r.ticksLeft = r.config.ElectionTick + rand.Intn(r.config.ElectionTick)
}

func (r *Raft) send(to uint64, m pb.Message) {
	m.Term, m.From, m.To = r.Term, r.config.ID, to
	r.msgs = append(r.msgs, m)
}

func (r *Raft) broadcast(send func(to uint64)) {
	for _, id := range r.config.peers {
		if id != r.config.ID {
			send(id)
		}
	}
}

func (r *Raft) tick() {
	if r.ticksLeft--; r.ticksLeft > 0 {
		return
	}
	if r.State == StateLeader {
		r.ticksLeft = r.config.HeartbeatTick
		r.broadcast(r.sendHeartbeat)
	} else {
		r.becomeCandidate()
		r.broadcast(r.requestVote)
	}
}

func (r *Raft) becomeFollower(term uint64) {
	if r.State == StateLeader {
		r.resetElectionTimer()
	}
	if term > r.Term {
		r.Term, r.Vote = term, 0
	}
	r.State = StateFollower
}

func (r *Raft) becomeCandidate() {
	r.Term, r.Vote, r.State = r.Term+1, r.config.ID, StateCandidate
	r.votes = map[uint64]bool{r.config.ID: true}
	r.resetElectionTimer()
}

func (r *Raft) becomeLeader() {
	log.Infof("leads term %d", r.Term)
	r.State = StateLeader
	r.ticksLeft, r.Prs = 0, map[uint64]*Progress{}
	for _, id := range r.config.peers {
		r.Prs[id] = &Progress{Next: r.RaftLog.last().Index + 1}
	}
	r.propose(nil)
}

func (r *Raft) Step(m pb.Message) error {
	if m.Term > r.Term {
		r.becomeFollower(m.Term)
	}
	switch {
	case m.MsgType == pb.MessageType_MsgPropose:
		r.propose(m.Entries[0].Data)
	case m.Term == r.Term && r.State == StateLeader:
		r.stepLeader(m)
	case m.Term == r.Term:
		r.stepOthers(m)
	case m.MsgType == pb.MessageType_MsgHeartbeat:
		r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgHeartbeatResponse, Reject: true})
	}
	return nil
}

func (r *Raft) stepLeader(m pb.Message) {
	switch m.MsgType {
	case pb.MessageType_MsgAppendResponse:
		r.handleAppendResponse(m)
	case pb.MessageType_MsgHeartbeatResponse:
		if m.Commit < r.RaftLog.last().Index {
			r.sendAppend(m.From)
		}
	}
}

func (r *Raft) stepOthers(m pb.Message) {
	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		r.handleRequestVote(m)
	case pb.MessageType_MsgRequestVoteResponse:
		r.countVote(m)
	case pb.MessageType_MsgHeartbeat:
		r.handleHeartbeat(m)
	case pb.MessageType_MsgAppend:
		r.handleAppendEntries(m)
	case pb.MessageType_MsgSnapshot:
		r.handleSnapshot(m)
	}
}

func (r *Raft) requestVote(to uint64) {
	last := r.RaftLog.last()
	r.send(to, pb.Message{MsgType: pb.MessageType_MsgRequestVote, Index: last.Index, LogTerm: last.Term})
}

func (r *Raft) handleRequestVote(m pb.Message) {
	last := r.RaftLog.last()
	isUpToDate := m.LogTerm > last.Term || m.LogTerm == last.Term && m.Index >= last.Index
	if isUpToDate && r.Vote == 0 {
		r.Vote = m.From
		r.resetElectionTimer()
	}
	r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse, Reject: r.Vote != m.From})
}

func (r *Raft) countVote(m pb.Message) {
	if r.State != StateCandidate || m.Reject {
		return
	}
	r.votes[m.From] = true
	if len(r.votes) > len(r.config.peers)/2 {
		r.becomeLeader()
	}
}

func (r *Raft) followLeader() {
	r.becomeFollower(r.Term)
	r.resetElectionTimer()
}

func (r *Raft) sendHeartbeat(to uint64) {
	// A heartbeat checks no entry, so it may commit only what the follower is known to have.
	commit := r.RaftLog.committed
	r.send(to, pb.Message{MsgType: pb.MessageType_MsgHeartbeat, Commit: commit})
}

func (r *Raft) handleHeartbeat(m pb.Message) {
	r.followLeader()
	r.RaftLog.commitTo(min(m.Commit, r.RaftLog.last().Index))
	r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgHeartbeatResponse, Commit: r.RaftLog.committed})
}

func (r *Raft) propose(data []byte) {
	index := r.RaftLog.last().Index + 1
	r.RaftLog.put(pb.Entry{Index: index, Term: r.Term, Data: data})
	r.Prs[r.config.ID].Match = index
	r.broadcast(r.sendAppend)
}

func (r *Raft) sendAppend(to uint64) {
	l, previous := r.RaftLog, r.Prs[to].Next-1
	if previous < l.base() {
		r.sendSnapshot(to)
		return
	}
	m := pb.Message{MsgType: pb.MessageType_MsgAppend, Index: previous, LogTerm: l.termAt(previous), Commit: l.committed}
	for _, entry := range l.after(previous) {
		copied := entry
		m.Entries = append(m.Entries, &copied)
	}
	r.send(to, m)
}

func (r *Raft) handleAppendEntries(m pb.Message) {
	r.followLeader()
	if !r.RaftLog.has(m.Index, m.LogTerm) {
		// The logs match at least up to the commit index.
		r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgAppendResponse, Index: r.RaftLog.committed, Reject: true})
		return
	}
	for _, entry := range m.Entries {
		if !r.RaftLog.has(entry.Index, entry.Term) {
			r.RaftLog.put(*entry)
		}
	}
	end := m.Index + uint64(len(m.Entries))
	r.RaftLog.commitTo(min(m.Commit, end))
	r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgAppendResponse, Index: end})
}

func (r *Raft) handleAppendResponse(m pb.Message) {
	progress := r.Prs[m.From]
	progress.Match = max(progress.Match, m.Index)
	progress.Next = progress.Match + 1
	if m.Reject {
		r.sendAppend(m.From)
	}
	if index := r.matchOfMajority(); index > r.RaftLog.committed && r.RaftLog.has(index, r.Term) {
		r.RaftLog.commitTo(index)
		r.broadcast(r.sendAppend)
	}
}

func (r *Raft) matchOfMajority() uint64 {
	var matches []uint64
	for _, progress := range r.Prs {
		matches = append(matches, progress.Match)
	}
	sortkeys.Uint64s(matches)
	return matches[(len(matches)-1)/2]
}

func (r *Raft) sendSnapshot(to uint64) {
	snapshot, err := r.RaftLog.storage.Snapshot()
	if err == ErrSnapshotTemporarilyUnavailable {
		return
	} else if err != nil {
		log.Panic(err)
	}
	r.send(to, pb.Message{MsgType: pb.MessageType_MsgSnapshot, Snapshot: &snapshot})
}

func (r *Raft) handleSnapshot(m pb.Message) {
	r.followLeader()
	l, last := r.RaftLog, m.Snapshot.Metadata
	if last.Index > l.committed {
		l.startAfter(last.Index, last.Term)
		l.applied, l.stabled, l.pendingSnapshot = last.Index, l.last().Index, m.Snapshot
	}
	l.commitTo(last.Index)
	r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgAppendResponse, Index: l.committed})
}
