package raft

// ApplyMsg passes a committed command or a snapshot to the service.
type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	Snapshot                                  []byte
	CommandIndex, SnapshotTerm, SnapshotIndex int
}
