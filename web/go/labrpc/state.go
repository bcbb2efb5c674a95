package labrpc

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"unsafe"
)

// described is a Raft that reports its own state, so that no field is guessed.
type described interface {
	PlaygroundState(entry func(term int, command any)) (term, votedFor, commitIndex, snapshotIndex int)
}

type entry struct {
	term    int
	command string
}

// state counts indexes from 1. The log follows the index base.
type state struct {
	term, vote, commit, base int
	log                      []entry
}

// layout holds the values of a server with an empty disk, which show how it counts.
type layout struct{ placeholders, commit, base, firstIndex int }

var (
	// readState is nil until Make has returned, and if a field is missing.
	readState func() state
	reported  = state{term: unknown}
)

func commandText(v reflect.Value) string {
	switch v = dereference(v); v.Kind() {
	case reflect.Invalid:
		return ""
	case reflect.String:
		return v.String()
	}
	return fmt.Sprint(v)
}

func describedState(server described) (s state) {
	var log []entry
	s.term, s.vote, s.commit, s.base = server.PlaygroundState(func(term int, command any) {
		log = append(log, entry{term, commandText(reflect.ValueOf(command))})
	})
	s.log = log
	return s
}

// guess reads the state from fields with the usual names. The host checks the result.
type guess struct {
	term, vote, commit, base, log       path
	entryTerm, entryCommand, entryIndex path
	empty                               layout
	// The log's memory at the last reading, and its entries. Most readings find it unchanged.
	memory  []byte
	entries []entry
}

func (g *guess) findEntryFields(t reflect.Type) bool {
	if !isSlice(t) {
		return false
	}
	t = pointee(t.Elem())
	g.entryTerm = findField(t, isNumber, "term", "logterm", "entryterm")
	g.entryCommand = findField(t, isAny, "command", "cmd", "data", "content", "value")
	g.entryIndex = findField(t, isNumber, "index", "logindex")
	return g.entryTerm != nil && g.entryCommand != nil
}

// findState sets readState. After a restart, empty is the layout of the first start; otherwise it is nil.
func findState(empty *layout) {
	if server, ok := raft.Interface().(described); ok {
		report(reportLayout, nil, 0, 0)
		readState = func() state { return describedState(server) }
		return
	}
	t, g := pointee(raft.Type()), &guess{}
	g.term = findField(t, isNumber, "currentterm", "curterm", "currterm", "term")
	g.vote = findField(t, isNumber, "votedfor", "votefor", "votedid", "voteto", "votedto", "voted", "vote")
	g.commit = findField(t, isNumber, "commitindex", "committedindex", "commitedindex", "commitidx", "lastcommit", "committed", "commit")
	g.base = findField(t, isNumber, "lastincludedindex", "lastincludeindex", "snapshotindex", "snapshotlastindex", "lastsnapshotindex",
		"snapshotlastincludedindex", "snaplastidx", "snapoffset", "baseindex", "firstindex", "index0")
	g.log = findField(t, g.findEntryFields, "log", "logs", "entries", "*")
	for i, field := range []path{g.term, g.vote, g.commit, g.log} {
		if field == nil {
			report(reportMissing, []byte([]string{"currentTerm", "votedFor", "commitIndex", "log"}[i]))
			return
		}
	}
	if empty == nil {
		empty = &layout{g.log.number(raft, 0), g.commit.number(raft, 0), g.base.number(raft, 0), g.firstIndex()}
		commitIsGuessed := !slices.Equal(g.commit, findField(t, isNumber, "commitindex"))
		report(reportLayout, nil, 1, bit(commitIsGuessed), empty.placeholders, empty.commit, empty.base, empty.firstIndex)
	}
	g.empty = *empty
	readState = g.read
}

func (g *guess) firstIndex() int {
	if g.log.number(raft, 0) == 0 {
		return 0
	}
	return g.entryIndex.number(g.log.in(raft).Index(0), 0)
}

func (g *guess) read() state {
	log, count := g.log.in(raft), g.log.number(raft, 0)
	var memory []byte
	if count > 0 {
		memory = unsafe.Slice((*byte)(log.UnsafePointer()), count*int(log.Type().Elem().Size()))
	}
	if !bytes.Equal(memory, g.memory) || count > 0 && log.Index(0).Kind() == reflect.Pointer {
		g.memory, g.entries = append(g.memory[:0], memory...), make([]entry, 0, count)
		for i := g.empty.placeholders; i < count; i++ {
			g.entries = append(g.entries, entry{g.entryTerm.number(log.Index(i), 0), commandText(g.entryCommand.in(log.Index(i)))})
		}
	}
	base := max(0, g.base.number(raft, g.empty.base)-g.empty.base)
	if first := g.firstIndex() - g.empty.firstIndex; g.empty.placeholders > 0 && count > 0 && first > 0 {
		base = first
	}
	return state{g.term.number(raft, 0), g.vote.number(raft, -1), g.commit.number(raft, 0) - g.empty.commit, base, g.entries}
}

// reportChanges reports the state if it has changed, with only the new part of the log.
func reportChanges() {
	now, before, kept := readState(), reported, 0
	for kept < min(len(now.log), len(before.log)) && now.log[kept] == before.log[kept] {
		kept++
	}
	sameLog := kept == len(now.log) && kept == len(before.log) && now.base == before.base
	if sameLog && now.term == before.term && now.vote == before.vote && now.commit == before.commit {
		return
	}
	report(reportState, nil, now.term, now.vote, now.commit, now.base, kept)
	for _, added := range now.log[kept:] {
		report(reportEntry, []byte(added.command), added.term)
	}
	reported = now
}

// Saved passes the Persister's new content to the host, with the state in memory at this moment.
func Saved(raftState, snapshot []byte) {
	data := slices.Concat(raftState, snapshot)
	if readState == nil {
		report(reportSave, data, len(raftState))
		return
	}
	now, lastTerm := readState(), 0
	if len(now.log) > 0 {
		lastTerm = now.log[len(now.log)-1].term
	}
	report(reportSave, data, len(raftState), now.term, now.vote, now.base+len(now.log), lastTerm)
}
