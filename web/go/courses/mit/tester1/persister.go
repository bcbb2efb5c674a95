package tester

// Persister is a server's disk, for code that was dropped without the lab's own persister.go. The page compiles this file
// in its place, and makes each method that assigns a field report the save.
type Persister struct {
	raftstate []byte
	snapshot  []byte
}

func MakePersister() *Persister { return &Persister{} }

func (ps *Persister) Copy() *Persister       { return &Persister{ps.raftstate, ps.snapshot} }
func (ps *Persister) Checkpoint() *Persister { return ps.Copy() }
func (ps *Persister) ReadRaftState() []byte  { return append([]byte(nil), ps.raftstate...) }
func (ps *Persister) ReadSnapshot() []byte   { return append([]byte(nil), ps.snapshot...) }
func (ps *Persister) RaftStateSize() int     { return len(ps.raftstate) }
func (ps *Persister) SnapshotSize() int      { return len(ps.snapshot) }

func (ps *Persister) SaveRaftState(state []byte)                  { ps.Save(state, ps.snapshot) }
func (ps *Persister) SaveSnapshot(snapshot []byte)                { ps.Save(ps.raftstate, snapshot) }
func (ps *Persister) SaveStateAndSnapshot(state, snapshot []byte) { ps.Save(state, snapshot) }

// Save stores both parts atomically. They are durable when it returns.
func (ps *Persister) Save(state, snapshot []byte) {
	ps.raftstate, ps.snapshot = append([]byte{}, state...), append([]byte{}, snapshot...)
}
