package labtrace

import (
	"reflect"
	"slices"
	"strconv"
	"unsafe"
)

// reader reads one server's state. It converts only the rows of the log whose memory has changed.
type reader struct {
	*layout
	raft reflect.Value
	// memory has the rows from which entries were read.
	memory  []uint64
	entries []entry
	base    int

	// snapshots are the indexes that the service has asked to compact, while the layout has no base.
	snapshots  []int
	candidates []number
}

func newReader(raft any) *reader {
	return &reader{layout: layoutOf(reflect.ValueOf(raft)), raft: reflect.ValueOf(raft)}
}

// expectSnapshot precedes the compaction of the log up to an index.
func (r *reader) expectSnapshot(index int) {
	if r.layout.base == nil {
		if r.snapshots == nil {
			r.candidates = r.unchanged(r.raft)
		}
		r.snapshots = append(r.snapshots, index)
	}
}

// learnBase compares the log with the last reading between critical sections.
func (r *reader) learnBase(last state) {
	if r.layout.base != nil || r.snapshots == nil || r.log.number(r.raft, 0)-r.placeholders >= len(last.log) {
		return
	}
	for _, index := range r.snapshots {
		if r.findBase(r.raft, r.candidates, index, last.lastIndex()); r.layout.base != nil {
			return
		}
	}
	panic(doubt("no field follows the snapshot's index"))
}

func (r *reader) read() state {
	base, placeholders := r.position(r.raft)
	if base != r.base {
		r.base, r.memory, r.entries = base, nil, nil
	}
	r.readLog(r.log.in(r.raft), placeholders)
	commit := max(0, r.commit.number(r.raft, 0)+r.commitOffset)
	return state{term: r.term.number(r.raft, 0), vote: r.vote.number(r.raft, -1), commit: commit, base: base, log: r.entries}
}

func (r *reader) readLog(rows reflect.Value, placeholders int) {
	count := 0
	if rows.IsValid() {
		count = max(0, rows.Len()-placeholders)
	}
	if count == 0 {
		r.memory, r.entries = r.memory[:0], nil
		return
	}
	// A row holds a pointer or an interface, so it consists of whole words.
	words := int(rows.Type().Elem().Size() / 8)
	memory := unsafe.Slice((*uint64)(rows.UnsafePointer()), rows.Len()*words)[placeholders*words:]
	same := commonPrefix(memory, r.memory) / words
	r.memory = append(r.memory[:same*words], memory[same*words:]...)
	for i := same; i < count; i++ {
		row := rows.Index(placeholders + i)
		next := entry{r.entryTerm.number(row, 0), string(appendCommand(nil, r.entryCommand.in(row), 0))}
		if i >= len(r.entries) {
			r.entries = append(r.entries, next)
		} else if r.entries[i] != next {
			r.entries = append(slices.Clip(r.entries[:i]), next)
		}
	}
	if count < len(r.entries) {
		r.entries = slices.Clip(r.entries[:count])
	}
}

func commonPrefix(a, b []uint64) int {
	b = b[:min(len(a), len(b))]
	for i, word := range b {
		if a[i] != word {
			return i
		}
	}
	return len(b)
}

// appendCommand writes only what survives gob: no unexported fields, and nil like zero. Maps have no order.
func appendCommand(text []byte, v reflect.Value, depth int) []byte {
	switch v = dereference(v); {
	case !v.IsValid() || depth > 8 || depth > 0 && v.IsZero():
	case v.CanInt():
		text = strconv.AppendInt(text, v.Int(), 10)
	case v.CanUint():
		text = strconv.AppendUint(text, v.Uint(), 10)
	case v.Kind() == reflect.String:
		text = append(text, v.String()...)
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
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
