package raft

import "sync"

// Persister is a server's disk.
type Persister struct {
	lock            sync.Mutex
	state, snapshot []byte
}

func (p *Persister) Save(state []byte, snapshot []byte) {
	p.lock.Lock()
	defer p.lock.Unlock()
	p.state, p.snapshot = state, snapshot
}

func (p *Persister) Copy() *Persister {
	p.lock.Lock()
	defer p.lock.Unlock()
	return &Persister{state: p.state, snapshot: p.snapshot}
}

func (p *Persister) ReadRaftState() []byte { return p.Copy().state }
func (p *Persister) ReadSnapshot() []byte  { return p.Copy().snapshot }
func (p *Persister) RaftStateSize() int    { return len(p.ReadRaftState()) }
func (p *Persister) SnapshotSize() int     { return len(p.ReadSnapshot()) }
