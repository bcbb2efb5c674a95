package labtrace

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// layout says where a Raft has its state. Names find most fields, and behaviour finds the snapshot's index.
type layout struct {
	term, vote, commit, log path
	entryTerm, entryCommand path
	// commitOffset is 1 if the first entry has the index 0.
	commitOffset int
	// placeholders is the number of rows before the first entry, without and with a snapshot.
	placeholders, placeholdersAfterSnapshot int
	// numbers are the integers of a new server. base is the one that follows the snapshot, once that is known.
	numbers []number
	base    *number
}

// number is an integer field of the Raft, or of the first row of its log.
type number struct {
	path            path
	isInRow         bool
	initial, offset int
}

// layouts has the layout of each type of Raft.
var layouts = map[reflect.Type]*layout{}

// layoutOf must first see a server with an empty disk.
func layoutOf(raft reflect.Value) *layout {
	if known := layouts[raft.Type()]; known != nil {
		return known
	}
	t, l := pointee(raft.Type()), &layout{}
	require := func(meaning string, found path) path {
		if found == nil {
			panic(doubt("no field for " + meaning + " was recognised"))
		}
		return found
	}
	l.term = require("currentTerm", findLike(t, isNumber, `^cur.*term$`, `^term$`, `^(my|latest|election)term$`))
	l.vote = require("votedFor", findLike(t, isNumber, `^voted?for`, `^(has)?voted?(to|id|peer|server|candidate)`))
	l.commit = require("commitIndex", findLike(t, isNumber, `^commitindex$`, `commit+(ed)?(log)?(index|idx|id|length)$`, `^(last)?commit+(ed)?$`))
	l.log = require("the log", findLike(t, l.findEntryFields, `^(logs?|entries)$`, `log|entr`, `.`))
	if l.placeholders = l.log.number(raft, 0); l.placeholders == 0 && l.commit.number(raft, 0) == -1 {
		l.commitOffset = 1
	}
	// The row's index comes first, because a solution that has one relies on it.
	l.addNumbers(pointee(l.log.in(raft).Type().Elem()), nil, true)
	l.addNumbers(t, nil, false)
	for i := range l.numbers {
		l.numbers[i].initial = l.value(raft, l.numbers[i])
	}
	layouts[raft.Type()] = l
	return l
}

// findLike passes findField the names that match a pattern, and prefers earlier patterns.
func findLike(t reflect.Type, fits func(reflect.Type) bool, patterns ...string) path {
	for _, pattern := range patterns {
		matches := regexp.MustCompile(pattern).MatchString
		if found := findField(t, fits, slices.DeleteFunc(namesIn(t, 0), func(name string) bool { return !matches(name) })...); found != nil {
			return found
		}
	}
	return nil
}

// namesIn returns the names of the fields in nested structs, in lower case and without underscores.
func namesIn(t reflect.Type, depth int) (names []string) {
	for i := 0; t.Kind() == reflect.Struct && depth < depthMax && i < t.NumField(); i++ {
		names = append(names, strings.ReplaceAll(strings.ToLower(t.Field(i).Name), "_", ""))
		names = append(names, namesIn(pointee(t.Field(i).Type), depth+1)...)
	}
	return names
}

func (l *layout) findEntryFields(t reflect.Type) bool {
	if !isSlice(t) || pointee(t.Elem()).Name() == "ApplyMsg" {
		return false
	}
	t = pointee(t.Elem())
	l.entryCommand = findLike(t, func(t reflect.Type) bool { return t.Kind() == reflect.Interface }, `command|cmd`, `.`)
	// An entry with two fields has no room for anything but the term.
	if l.entryTerm = findLike(t, isNumber, `^term$`, `term`); l.entryTerm == nil && len(namesIn(t, 0)) == 2 {
		l.entryTerm = findLike(t, isNumber, `.`)
	}
	return l.entryTerm != nil && l.entryCommand != nil
}

func (l *layout) addNumbers(t reflect.Type, parent path, isInRow bool) {
	if t.Kind() != reflect.Struct || len(parent) >= depthMax || slices.Contains([]string{"sync", "time", "log"}, t.PkgPath()) {
		return
	}
	for i := range t.NumField() {
		inner, name := append(slices.Clone(parent), i), strings.ToLower(t.Field(i).Name)
		if member := pointee(t.Field(i).Type); !isNumber(member) {
			l.addNumbers(member, inner, isInRow)
		} else if !strings.Contains(name, "term") {
			l.numbers = append(l.numbers, number{path: inner, isInRow: isInRow})
		}
	}
}

func (l *layout) value(raft reflect.Value, n number) int {
	if !n.isInRow {
		return n.path.number(raft, n.initial)
	}
	if l.log.number(raft, 0) == 0 {
		return n.initial
	}
	return n.path.number(l.log.in(raft).Index(0), n.initial)
}

// unchanged returns the numbers that still have their initial values.
func (l *layout) unchanged(raft reflect.Value) []number {
	return slices.DeleteFunc(slices.Clone(l.numbers), func(n number) bool { return l.value(raft, n) != n.initial })
}

// findBase looks for a number that has moved to a snapshot's index, while the log has lost the entries up to it.
func (l *layout) findBase(raft reflect.Value, candidates []number, index, lastIndex int) {
	placeholders := l.log.number(raft, 0) - (lastIndex - index)
	if placeholders != 0 && placeholders != 1 {
		return
	}
	for _, offset := range []int{0, -1, 1} {
		for _, n := range candidates {
			if value := l.value(raft, n); value != n.initial && value+offset == index && (!n.isInRow || placeholders == 1) {
				n.offset = offset
				l.base, l.placeholdersAfterSnapshot = &n, placeholders
				return
			}
		}
	}
}

// position returns the snapshot's index and the number of rows before the first entry after it.
func (l *layout) position(raft reflect.Value) (base, placeholders int) {
	if l.base != nil {
		if value := l.value(raft, *l.base); value != l.base.initial && value+l.base.offset > 0 {
			return value + l.base.offset, l.placeholdersAfterSnapshot
		}
	}
	return 0, l.placeholders
}

// bit is for fields.go.
func bit(isSet bool) int {
	if isSet {
		return 1
	}
	return 0
}
