package raft

import (
	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
	"github.com/pingcap/errors"
)

var (
	ErrCompacted                      = errors.New("compacted")
	ErrUnavailable                    = errors.New("unavailable")
	ErrSnapshotTemporarilyUnavailable = errors.New("no snapshot yet")
)

type Storage interface {
	InitialState() (pb.HardState, pb.ConfState, error)
	FirstIndex() (uint64, error)
	LastIndex() (uint64, error)
	Entries(low, high uint64) ([]pb.Entry, error)
	Term(index uint64) (uint64, error)
	Snapshot() (pb.Snapshot, error)
}

// MemoryStorage stays empty, which is enough for code without a RawNode.
type MemoryStorage struct{}

func NewMemoryStorage() *MemoryStorage { return &MemoryStorage{} }

func (*MemoryStorage) InitialState() (_ pb.HardState, _ pb.ConfState, _ error) { return }
func (*MemoryStorage) FirstIndex() (uint64, error)                             { return 1, nil }
func (*MemoryStorage) LastIndex() (uint64, error)                              { return 0, nil }
func (*MemoryStorage) Entries(_, _ uint64) ([]pb.Entry, error)                 { return nil, nil }
func (*MemoryStorage) Term(uint64) (uint64, error)                             { return 0, nil }
func (*MemoryStorage) Snapshot() (_ pb.Snapshot, _ error)                      { return }
