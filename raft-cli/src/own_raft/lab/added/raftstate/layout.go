package raftstate

import "reflect"

// Layout says where a Raft has its state. The page finds it by behaviour, and `raft-sim lab` mostly by names.
type Layout struct {
	Term, Vote, Commit Counter
	// End has a path if the log keeps deleted entries after its last index.
	End             Counter
	Commands, Terms Column
	// FirstIndex is the index of the log's first row without a snapshot.
	FirstIndex int
	// FirstAfterBase is the distance of that row from the snapshot's index, once there is a snapshot.
	FirstAfterBase int
	// The first of the Bases that has left its initial value gives the snapshot's index.
	Bases []Base
}

// Counter is a field whose value plus the offset is the wanted number.
type Counter struct {
	Path   Path
	Offset int
}

func (c Counter) in(raft reflect.Value, otherwise int) int {
	return c.Path.Number(raft, otherwise-c.Offset) + c.Offset
}

// Column is a field of each row of a table.
type Column struct{ Table, Field Path }

func (c Column) TableIn(raft reflect.Value) Table { return TableOf(c.Table.In(raft)) }

// NoRow is the Row of a field of the Raft itself.
const NoRow = -1

// Base is a field that follows the snapshot's index.
type Base struct {
	Counter
	// Row is the row of the log that has the field.
	Row, Initial int
}

// Value returns the field without its offset, or Initial if it is missing.
func (b Base) Value(raft reflect.Value, log Table) int {
	if b.Row == NoRow {
		return b.Path.Number(raft, b.Initial)
	}
	return Number(log.Cell(b.Row, b.Path), b.Initial)
}

// position returns the snapshot's index, and the index of the log's first row.
func (l *Layout) position(raft reflect.Value, log Table) (base, first int) {
	for _, field := range l.Bases {
		if value := field.Value(raft, log); value != field.Initial && value+field.Offset > 0 {
			return value + field.Offset, value + field.Offset + l.FirstAfterBase
		}
	}
	return 0, l.FirstIndex
}
