package labtrace

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"added/raftstate"
)

// layout is found without a run of its own. Names find most fields, and the tests' first snapshot finds its index.
type layout struct {
	raftstate.Layout
	// numbers are the integers of a new server and of its log's first row. One of them may follow the snapshot.
	numbers []raftstate.Base
}

// layouts has the layout of each type of Raft.
var layouts = map[reflect.Type]*layout{}

// layoutOf must first see a server with an empty disk.
func layoutOf(raft reflect.Value) *layout {
	if known := layouts[raft.Type()]; known != nil {
		return known
	}
	fields, l := raftstate.FieldsOf(raft.Type()), &layout{}
	require := func(meaning string, fits func(reflect.Type) bool, patterns ...string) raftstate.Path {
		found := findLike(fields, fits, patterns...)
		if found == nil {
			panic(doubt("no field for " + meaning + " was recognised"))
		}
		return found
	}
	l.Term.Path = require("currentTerm", raftstate.IsNumber, `^cur.*term$`, `^term$`, `^(my|latest|election)term$`)
	l.Vote.Path = require("votedFor", raftstate.IsNumber, `^voted?for`, `^(has)?voted?(to|id|peer|server|candidate)`)
	l.Commit.Path = require("commitIndex", raftstate.IsNumber,
		`^commitindex$`, `commit+(ed)?(log)?(index|idx|id|length)$`, `^(last)?commit+(ed)?$`)
	log := require("the log", l.findEntryFields, `^(logs?|entries)$`, `log|entr`, `.`)
	l.Commands.Table, l.Terms.Table = log, log
	rows := l.Commands.TableIn(raft)
	l.FirstIndex = 1 - rows.Count
	if rows.Count == 0 && l.Commit.Path.Number(raft, 0) == -1 {
		// The lab's first entry has the index 0 in this code.
		l.Commit.Offset = 1
	}
	// The row's index comes first, because a solution that has one relies on it.
	l.addNumbers(raftstate.FieldsOf(log.In(raft).Type().Elem()), 0)
	l.addNumbers(fields, raftstate.NoRow)
	for i, number := range l.numbers {
		l.numbers[i].Initial = number.Value(raft, rows)
	}
	layouts[raft.Type()] = l
	return l
}

// findLike finds a field whose name matches a pattern. It prefers earlier patterns.
func findLike(fields raftstate.Fields, fits func(reflect.Type) bool, patterns ...string) raftstate.Path {
	for _, pattern := range patterns {
		var names []string
		matches := regexp.MustCompile(pattern).MatchString
		for _, field := range fields {
			if matches(field.Name) {
				names = append(names, field.Name)
			}
		}
		if found := fields.Find(fits, names...); found != nil {
			return found
		}
	}
	return nil
}

func (l *layout) findEntryFields(t reflect.Type) bool {
	if !raftstate.IsSlice(t) || raftstate.Pointee(t.Elem()).Name() == "ApplyMsg" {
		return false
	}
	fields := raftstate.FieldsOf(t.Elem())
	isInterface := func(t reflect.Type) bool { return t.Kind() == reflect.Interface }
	l.Commands.Field = findLike(fields, isInterface, `command|cmd`, `.`)
	l.Terms.Field = findLike(fields, raftstate.IsNumber, `^term$`, `term`)
	// An entry with two fields has no room for anything but the term.
	if l.Terms.Field == nil && len(fields) == 2 {
		l.Terms.Field = findLike(fields, raftstate.IsNumber, `.`)
	}
	return l.Terms.Field != nil && l.Commands.Field != nil
}

func (l *layout) addNumbers(fields raftstate.Fields, row int) {
	for _, field := range fields {
		if raftstate.IsNumber(field.Type) && !strings.Contains(field.Name, "term") {
			l.numbers = append(l.numbers, raftstate.Base{Counter: raftstate.Counter{Path: field.Path}, Row: row})
		}
	}
}

// unchanged returns the numbers that still have their initial values.
func (l *layout) unchanged(raft reflect.Value) []raftstate.Base {
	rows := l.Commands.TableIn(raft)
	return slices.DeleteFunc(slices.Clone(l.numbers), func(n raftstate.Base) bool { return n.Value(raft, rows) != n.Initial })
}

// findBase looks for a number that has moved to a snapshot's index, while the log has lost the entries up to it.
func (l *layout) findBase(raft reflect.Value, candidates []raftstate.Base, index, lastIndex int) (isFound bool) {
	rows := l.Commands.TableIn(raft)
	placeholders := rows.Count - (lastIndex - index)
	if placeholders != 0 && placeholders != 1 {
		return false
	}
	for _, offset := range []int{0, -1, 1} {
		for _, n := range candidates {
			value, isAlwaysThere := n.Value(raft, rows), n.Row == raftstate.NoRow || placeholders == 1
			if value != n.Initial && value+offset == index && isAlwaysThere {
				n.Offset = offset
				l.Bases, l.FirstAfterBase = []raftstate.Base{n}, 1-placeholders
				return true
			}
		}
	}
	return false
}
