// Your Raft. Each method handles one event and returns. Use no goroutines, and take time and randomness from Server.
package main

// Raft is one server. A crash discards it.
type Raft struct {
	// Server has ID, Peers, CurrentTerm, VotedFor, Role, Log, CommitIndex, SnapshotIndex and Snapshot.
	// It calls Send, SetTimer, ClearTimer, Save, Apply and Restore; see adapter.go.
	Server

	// Add your own fields here.
}

func (rf *Raft) electionTimeout() float64 {
	return 150 + rf.Random()*150
}

func (rf *Raft) OnStart() {
	// Stage 1: start the election timer, with rf.SetTimer("election", rf.electionTimeout()).
}

func (rf *Raft) OnTimer(name string) {
	// Stage 1: become a candidate in the next term, vote for yourself, and start the timer again.
	// Send each peer a RequestVote.
}

func (rf *Raft) OnRequestVote(from int, request RequestVote) *RequestVoteReply {
	// Stage 2: return a reply. A granted vote resets the election timer.
	return nil
}

func (rf *Raft) OnRequestVoteReply(from int, reply RequestVoteReply, request RequestVote) {
	// Stage 2: count the votes.
}

func (rf *Raft) OnAppendEntries(from int, request AppendEntries) *AppendEntriesReply {
	// Stage 3: accept the leader, and return a reply.
	return nil
}

func (rf *Raft) OnAppendEntriesReply(from int, reply AppendEntriesReply, request AppendEntries) {
	// Stage 4: step down for a higher term.
}

func (rf *Raft) OnPropose(command string) {
	// Stage 5: a leader appends the command to its log.
}

func (rf *Raft) OnCompact(index int, data any) {
	// Stage 11: replace the log up to index by the snapshot data.
}

func (rf *Raft) OnInstallSnapshot(from int, request InstallSnapshot) *InstallSnapshotReply {
	// Stage 11: install the snapshot, and return a reply.
	return nil
}

func (rf *Raft) OnInstallSnapshotReply(from int, reply InstallSnapshotReply, request InstallSnapshot) {
	// Stage 11: the follower now has the log up to the snapshot.
}
