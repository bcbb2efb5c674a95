// Package meta replaces two constants of kv/raftstore/meta. The rest of that package needs a database.
package meta

const RaftInitLogTerm, RaftInitLogIndex = 5, 5
