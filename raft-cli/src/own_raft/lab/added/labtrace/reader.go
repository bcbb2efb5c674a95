package labtrace

import (
	"reflect"
	"strconv"

	"added/raftstate"
)

// reader reads one server's state, and completes the layout at the first snapshot.
type reader struct {
	*layout
	fields raftstate.Reader

	// snapshots are the indexes that the service has asked to compact, while the layout has no base.
	snapshots  []int
	candidates []raftstate.Base
}

func newReader(raft reflect.Value) *reader {
	l := layoutOf(raft)
	text := func(command reflect.Value) string { return string(appendCommand(nil, command, 0)) }
	return &reader{layout: l, fields: raftstate.Reader{Layout: &l.Layout, Raft: raft, Text: text}}
}

func (r *reader) read() state {
	now := r.fields.Read(false)
	now.Commit = max(0, now.Commit)
	return state{State: now}
}

// expectSnapshot precedes the compaction of the log up to an index.
func (r *reader) expectSnapshot(index int) {
	if r.Bases == nil {
		if r.snapshots == nil {
			r.candidates = r.unchanged(r.fields.Raft)
		}
		r.snapshots = append(r.snapshots, index)
	}
}

// learnBase compares the log with the last reading between critical sections.
func (r *reader) learnBase(last state) {
	if r.Bases != nil || r.snapshots == nil || r.FirstIndex+r.Commands.TableIn(r.fields.Raft).Count > len(last.Log) {
		return
	}
	for _, index := range r.snapshots {
		if r.findBase(r.fields.Raft, r.candidates, index, last.LastIndex()) {
			return
		}
	}
	panic(doubt("no field follows the snapshot's index"))
}

// appendCommand writes only what survives gob: no unexported fields, and nil like zero. Maps have no order.
func appendCommand(text []byte, v reflect.Value, depth int) []byte {
	switch v = raftstate.Dereference(v); {
	case !v.IsValid() || depth > 8 || depth > 0 && v.IsZero():
	case v.CanInt():
		text = strconv.AppendInt(text, v.Int(), 10)
	case v.CanUint():
		text = strconv.AppendUint(text, v.Uint(), 10)
	case v.Kind() == reflect.String:
		text = append(text, v.String()...)
	case raftstate.IsBytes(v.Type()):
		text = append(text, v.Bytes()...)
	case v.Kind() == reflect.Slice || v.Kind() == reflect.Array:
		for i := range v.Len() {
			text = appendPart(text, v.Index(i), depth)
		}
	case v.Kind() == reflect.Struct:
		for _, i := range exportedFields(v.Type()) {
			text = appendPart(text, v.Field(i), depth)
		}
	}
	return text
}

// appendPart ends a part with a space, unless it is empty.
func appendPart(text []byte, v reflect.Value, depth int) []byte {
	if longer := appendCommand(text, v, depth+1); len(longer) > len(text) {
		return append(longer, ' ')
	}
	return text
}

var exported = map[reflect.Type][]int{}

func exportedFields(t reflect.Type) []int {
	indexes, isKnown := exported[t]
	if !isKnown {
		for i := range t.NumField() {
			if t.Field(i).IsExported() {
				indexes = append(indexes, i)
			}
		}
		exported[t] = indexes
	}
	return indexes
}
