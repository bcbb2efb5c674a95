package tester

import "6.5840/labrpc"

// Persister is a server's disk. Before 2025 it is part of package raft; the page then compiles this file into that package.
type Persister struct{ raftstate, snapshot []byte }

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) Copy() *Persister      { return &Persister{p.raftstate, p.snapshot} }
func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.raftstate...) }
func (p *Persister) ReadSnapshot() []byte  { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int    { return len(p.raftstate) }
func (p *Persister) SnapshotSize() int     { return len(p.snapshot) }

func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.snapshot) }
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }

// Save stores both parts atomically. They are durable when it returns.
func (p *Persister) Save(state, snapshot []byte) {
	p.raftstate, p.snapshot = append([]byte{}, state...), append([]byte{}, snapshot...)
	labrpc.Saved(state, snapshot)
}
