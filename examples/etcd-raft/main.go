// Runs four servers of etcd/raft in one process and prints their trace. docs/trace.md has the command.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const header = `{"raft_trace":1,"about":"etcd/raft","servers":4,"configuration":{"voters":[1,2,3]},` +
	`"configuration_from":"apply","observed":["save","send","apply"]}`

type server struct {
	node    *raft.RawNode
	storage *raft.MemoryStorage
	applied pb.SnapshotMetadata
	trace   tracer
}

var (
	servers   = map[uint64]*server{}
	messages  []pb.Message
	delivered int
	isolated  uint64
	nowUs     int64
)

// handleReady follows every call of Step, Tick or Propose.
func (s *server) handleReady() {
	for s.node.HasReady() {
		ready := s.node.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			must(s.storage.ApplySnapshot(ready.Snapshot))
			s.applied = ready.Snapshot.Metadata
		}
		must(s.storage.Append(ready.Entries))
		if !raft.IsEmptyHardState(ready.HardState) {
			must(s.storage.SetHardState(ready.HardState))
		}
		s.trace.saved(ready)
		for _, message := range ready.Messages {
			messages = append(messages, message)
			s.trace.sent(message, len(messages))
		}
		for _, entry := range ready.CommittedEntries {
			s.trace.applied(entry)
			s.applied.Index, s.applied.Term = entry.Index, entry.Term
			if entry.Type == pb.EntryConfChange {
				var change pb.ConfChange
				must(change.Unmarshal(entry.Data))
				s.applied.ConfState = *s.node.ApplyConfChange(change)
			}
		}
		s.node.Advance(ready)
	}
}

func newServer(id uint64) *server {
	s := &server{storage: raft.NewMemoryStorage()}
	s.trace = tracer{id: id, out: json.NewEncoder(os.Stdout), nowUs: func() int64 { return nowUs }, configurations: map[uint64]pb.ConfState{}}
	if id <= 3 {
		members, hard := pb.ConfState{Voters: []uint64{1, 2, 3}}, pb.HardState{Term: 1, Commit: 1}
		must(s.storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: members}}))
		must(s.storage.SetHardState(hard))
		s.trace.hard, s.trace.configurations[1] = hard, members
		s.trace.write("begin", fields{"term": 1, "snapshot": []int{1, 1}, "commit": 1})
	}
	s.start()
	return s
}

func (s *server) start() {
	snapshot, err := s.storage.Snapshot()
	must(err)
	s.applied = snapshot.Metadata
	s.node, err = raft.NewRawNode(&raft.Config{
		ID: s.trace.id, Storage: s.storage, PreVote: true, ElectionTick: 5, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
}

// Actions. A server may refuse one, for example while it knows no leader.

func campaign(s *server) { _ = s.node.Campaign() }
func tick(s *server)     { s.node.Tick() }
func propose(s *server)  { _ = s.node.Propose([]byte(fmt.Sprint("x=", len(messages)))) }

func change(kind pb.ConfChangeType, id uint64) func(*server) {
	return func(s *server) { _ = s.node.ProposeConfChange(pb.ConfChange{Type: kind, NodeID: id}) }
}

func compact(s *server) {
	if _, err := s.storage.CreateSnapshot(s.applied.Index, &s.applied.ConfState, nil); err == nil {
		must(s.storage.Compact(s.applied.Index))
		s.trace.snapshot(s.applied)
	}
}

func restart(s *server) {
	s.start()
	s.trace.restarted(s.node.BasicStatus().HardState, s.applied)
}

// act runs each action and then delivers at most `limit` messages.
func act(id uint64, limit int, actions ...func(*server)) {
	for _, action := range actions {
		nowUs += 1000
		action(servers[id])
		servers[id].handleReady()
		for end := delivered + limit; delivered < end && delivered < len(messages); {
			m := messages[delivered]
			delivered++
			nowUs += 1000
			if to := servers[m.To]; m.From != isolated && m.To != isolated {
				to.trace.write("receive", fields{"message": delivered})
				_ = to.node.Step(m) // Replies from removed servers are refused.
				to.handleReady()
			}
			if m.Type == pb.MsgSnap {
				servers[m.From].node.ReportSnapshot(m.To, raft.SnapshotFinish)
			}
		}
	}
}

func main() {
	steps := flag.Int("random", 0, "number of random actions after the scripted ones")
	flag.Parse()
	fmt.Println(header)
	for id := uint64(1); id <= 4; id++ {
		servers[id] = newServer(id)
	}
	const all = 100
	act(1, all, campaign)
	isolated = 1
	act(1, all, propose) // This entry is replaced later.
	act(2, all, campaign)
	act(3, all, campaign)
	isolated = 0
	act(1, all, restart, campaign) // S1 is behind: its Pre-Vote is refused, and it refuses the next append.
	act(3, all, tick)
	isolated = 4
	act(3, all, change(pb.ConfChangeAddLearnerNode, 4), compact)
	isolated = 0
	act(3, all, tick, change(pb.ConfChangeAddNode, 4), change(pb.ConfChangeRemoveNode, 1), propose)

	for step := 0; step < *steps; step++ {
		if step%40 == 0 {
			isolated = uint64(rand.Intn(5))
		}
		action := tick
		others := []func(*server){propose, propose, propose, compact, restart, change(pb.ConfChangeAddNode, 1), change(pb.ConfChangeRemoveNode, 1)}
		if choice := rand.Intn(30); choice < len(others) {
			action = others[choice]
		}
		act(uint64(1+rand.Intn(4)), rand.Intn(8), action)
	}
}
