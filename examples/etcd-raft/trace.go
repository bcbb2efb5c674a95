package main

import (
	"encoding/json"
	"sort"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type fields map[string]interface{}

// tracer writes the events of one server (docs/trace.md). Server ids must count from 1.
type tracer struct {
	id    uint64
	out   *json.Encoder
	nowUs func() int64
	hard  pb.HardState
	leads bool
	// The configuration at each index of the log, because entries hold only a difference.
	configurations map[uint64]pb.ConfState
}

func (t *tracer) write(event string, f fields) {
	f["time_us"], f["server"], f["event"] = t.nowUs(), t.id, event
	must(t.out.Encode(f))
}

// saved is called once the snapshot, entries and hard state of a Ready are durable, before its messages are sent.
func (t *tracer) saved(ready raft.Ready) {
	before := t.hard
	if !raft.IsEmptyHardState(ready.HardState) {
		t.hard = ready.HardState
	}
	if t.hard.Term != before.Term {
		t.leads = false
		t.write("term", fields{"term": t.hard.Term})
	}
	if ready.SoftState != nil {
		leads := ready.RaftState == raft.StateLeader
		if leads && !t.leads {
			t.write("leader", fields{"term": t.hard.Term})
		} else if t.leads && !leads {
			t.write("step_down", fields{})
		}
		t.leads = leads
	}
	if t.hard.Term != before.Term && t.hard.Vote == t.id && !t.leads {
		t.write("candidate", fields{})
	}
	save := t.termAndVote()
	if meta := ready.Snapshot.Metadata; meta.Index != 0 {
		t.snapshot(meta)
		save["last"] = []uint64{meta.Index, meta.Term}
	}
	var entries []interface{}
	for _, entry := range ready.Entries {
		entries = append(entries, []interface{}{entry.Term, t.value(entry)})
		save["last"] = []uint64{entry.Index, entry.Term}
	}
	if entries != nil {
		t.write("append", fields{"from": ready.Entries[0].Index, "entries": entries})
	}
	if ready.MustSync || save["last"] != nil {
		t.write("save", save)
	}
	if t.hard.Commit != before.Commit {
		t.write("commit", fields{"index": t.hard.Commit})
	}
	if index := ready.Snapshot.Metadata.Index; index != 0 {
		t.write("restore", fields{"index": index})
	}
}

// sent records a message under a number that its receiver writes in a `receive` event.
func (t *tracer) sent(m pb.Message, number int) {
	f := fields{"to": m.To, "term": t.hard.Term, "kind": m.Type.String(), "message": number}
	switch {
	case m.Type == pb.MsgVote:
		f["vote"] = t.id
	case m.Type == pb.MsgVoteResp && !m.Reject:
		f["vote"] = m.To
	case m.Type == pb.MsgAppResp && !m.Reject:
		f["match"] = m.Index
	}
	t.write("send", f)
}

func (t *tracer) applied(entry pb.Entry) {
	t.write("apply", fields{"index": entry.Index, "term": entry.Term})
}

// snapshot is also called when the application takes one.
func (t *tracer) snapshot(meta pb.SnapshotMetadata) {
	t.configurations[meta.Index] = meta.ConfState
	t.write("snapshot", fields{"last": []uint64{meta.Index, meta.Term}})
}

// restarted records a crash and a start from this stored state.
func (t *tracer) restarted(hard pb.HardState, meta pb.SnapshotMetadata) {
	t.hard, t.leads = hard, false
	f := t.termAndVote()
	f["snapshot"] = []uint64{meta.Index, meta.Term}
	t.write("crash", fields{})
	t.write("restart", f)
	t.write("commit", fields{"index": hard.Commit})
}

func (t *tracer) termAndVote() fields {
	if t.hard.Vote == raft.None {
		return fields{"term": t.hard.Term}
	}
	return fields{"term": t.hard.Term, "vote": t.hard.Vote}
}

func (t *tracer) value(entry pb.Entry) interface{} {
	members := t.configurations[entry.Index-1]
	t.configurations[entry.Index] = members
	switch {
	case entry.Type == pb.EntryConfChangeV2:
		panic("this tracer supports ConfChange; for ConfChangeV2, also write the voters in `old`")
	case entry.Type == pb.EntryConfChange:
		var change pb.ConfChange
		must(change.Unmarshal(entry.Data))
		if change.Type != pb.ConfChangeUpdateNode {
			members.Voters = with(members.Voters, change.NodeID, change.Type == pb.ConfChangeAddNode)
			members.Learners = with(members.Learners, change.NodeID, change.Type == pb.ConfChangeAddLearnerNode)
			t.configurations[entry.Index] = members
			return fields{"voters": members.Voters, "learners": members.Learners}
		}
	case len(entry.Data) > 0:
		return string(entry.Data) // Hash long or binary commands.
	}
	return nil
}

// with returns a sorted copy of ids that includes or excludes one.
func with(ids []uint64, id uint64, included bool) []uint64 {
	result := []uint64{}
	for _, other := range ids {
		if other != id {
			result = append(result, other)
		}
	}
	if included {
		result = append(result, id)
	}
	sort.Slice(result, func(i, j int) bool { return result[i] < result[j] })
	return result
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
