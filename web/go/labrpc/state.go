package labrpc

import (
	"reflect"
	"slices"

	"added/raftstate"
)

// described is a Raft that reports its own state, so that no field is guessed.
type described interface {
	PlaygroundState(entry func(term int, command any)) (term, votedFor, commitIndex, snapshotIndex int)
}

var (
	// readState is nil until Make has returned.
	readState func() raftstate.State
	reported  = raftstate.State{Term: unknown}
)

func describedState() (s raftstate.State) {
	var log []raftstate.Entry
	s.Term, s.Vote, s.Commit, s.Base = server.(described).PlaygroundState(func(term int, command any) {
		log = append(log, raftstate.Entry{Term: term, Command: commandText(reflect.ValueOf(command))})
	})
	s.Log = log
	return s
}

// The first number of a layout.
const (
	readNothing = iota
	readFields
	readMethod
)

// stateReader returns the function that reads the state as a layout says.
// web/src/features/go/engine/layout.ts finds the layout and encodes it.
func stateReader(data []byte) func() raftstate.State {
	d := decoder{data}
	switch d.signed() {
	case readNothing:
		return func() raftstate.State { return raftstate.State{Vote: -1} }
	case readMethod:
		return describedState
	}
	reader, seen := raftstate.Reader{Layout: d.layout(), Raft: raft, Text: commandText}, 0
	return func() raftstate.State {
		// Code without marks counts no assignments.
		mayBeAssigned := assignments == 0 || assignments != seen
		seen = assignments
		return reader.Read(mayBeAssigned)
	}
}

func (d *decoder) layout() *raftstate.Layout {
	number := func() int { return int(d.signed()) }
	path := func() raftstate.Path {
		indexes := make(raftstate.Path, number())
		for i := range indexes {
			indexes[i] = number()
		}
		return indexes
	}
	counter := func() raftstate.Counter { return raftstate.Counter{Path: path(), Offset: number()} }
	column := func() raftstate.Column { return raftstate.Column{Table: path(), Field: path()} }
	l := &raftstate.Layout{Term: counter(), Vote: counter(), Commit: counter(), End: counter()}
	l.Commands, l.Terms, l.FirstIndex, l.FirstAfterBase = column(), column(), number(), number()
	for range number() {
		l.Bases = append(l.Bases, raftstate.Base{Counter: counter(), Row: number() - 1, Initial: number()})
	}
	return l
}

// reportChanges reports the state if it has changed, with only the new part of the log.
func reportChanges() {
	now, before := readState(), reported
	kept := raftstate.CommonPrefix(now.Log, before.Log)
	sameLog := kept == len(now.Log) && kept == len(before.Log) && now.Base == before.Base
	reported = now
	if sameLog && now.Term == before.Term && now.Vote == before.Vote && now.Commit == before.Commit {
		return
	}
	report(reportState, nil, now.Term, now.Vote, now.Commit, now.Base, kept)
	for _, added := range now.Log[kept:] {
		report(reportEntry, []byte(added.Command), added.Term)
	}
}

// Saved passes the Persister's new content to the host, with the state in memory at this moment.
func Saved(raftState, snapshot []byte) {
	data := slices.Concat(raftState, snapshot)
	report(reportStored, reportCallers(callersOfSave), indexOfSnapshot(snapshot))
	if readState == nil {
		report(reportSave, data, len(raftState))
		return
	}
	now, lastTerm := readState(), 0
	if len(now.Log) > 0 {
		lastTerm = now.Log[len(now.Log)-1].Term
	}
	report(reportSave, data, len(raftState), now.Term, now.Vote, now.LastIndex(), lastTerm)
}
