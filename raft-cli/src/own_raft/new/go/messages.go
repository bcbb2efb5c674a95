// The messages of Figures 2 and 13 of the Raft paper. You may add fields and types.
// A request of the type X calls the receiver's OnX, and its result calls the sender's OnXReply.
package main

type Entry struct {
	Term int `json:"term"`
	// Command is a string, or nil in a no-op.
	Command any `json:"command"`
}

type RequestVote struct {
	Term         int `json:"term"`
	LastLogIndex int `json:"lastLogIndex"`
	LastLogTerm  int `json:"lastLogTerm"`
}

type RequestVoteReply struct {
	Term        int  `json:"term"`
	VoteGranted bool `json:"voteGranted"`
}

type AppendEntries struct {
	Term         int     `json:"term"`
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      []Entry `json:"entries,omitempty"`
	LeaderCommit int     `json:"leaderCommit"`
}

type AppendEntriesReply struct {
	Term    int  `json:"term"`
	Success bool `json:"success"`
}

type InstallSnapshot struct {
	Term              int `json:"term"`
	LastIncludedIndex int `json:"lastIncludedIndex"`
	LastIncludedTerm  int `json:"lastIncludedTerm"`
	Data              any `json:"data"`
}

type InstallSnapshotReply struct {
	Term int `json:"term"`
}
