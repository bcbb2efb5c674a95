package raft

// These tests deliver each message themselves, so their traces do not depend on timing. The traces are what is checked.

import (
	"testing"
	"time"
)

func directed(t *testing.T) (c *cluster, s1, s2, s3 *Raft) {
	usual := electionTimeout
	t.Cleanup(func() { electionTimeout = usual })
	electionTimeout = time.Hour
	c = newCluster(t, 3, 0)
	return c, c.servers[0], c.servers[1], c.servers[2]
}

// pause spreads the events over the timeline.
func pause() { time.Sleep(time.Millisecond) }

func campaign(rf *Raft) *election {
	pause()
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.startElection()
}

func ask(e *election, voter *Raft) *RequestVoteReply {
	pause()
	var reply RequestVoteReply
	voter.RequestVote(&e.args, &reply)
	pause()
	return &reply
}

func elect(rf, voter *Raft) {
	e := campaign(rf)
	rf.countVote(e, ask(e, voter))
}

func entriesAfter(leader *Raft, previous int) *AppendEntriesArgs {
	leader.mu.Lock()
	defer leader.mu.Unlock()
	return leader.appendArgs(previous)
}

func deliver(leader, follower *Raft, args *AppendEntriesArgs) {
	pause()
	var reply AppendEntriesReply
	follower.AppendEntries(args, &reply)
	pause()
	leader.updateProgress(follower.me, args.Term, args.PrevLogIndex+len(args.Entries), &reply)
}

func sendLog(leader, follower *Raft) { deliver(leader, follower, entriesAfter(leader, 0)) }

func TestDirectedVoterRestarts(t *testing.T) {
	c, s1, s2, s3 := directed(t)
	rival := campaign(s3)
	elect(s1, s2)
	c.start(1, c.crash(1))
	s3.countVote(rival, ask(rival, c.servers[1]))
}

func TestDirectedEntryOfOlderTerm(t *testing.T) {
	_, s1, s2, _ := directed(t)
	elect(s1, s2)
	s1.Start("x=1")
	elect(s1, s2)
	sendLog(s1, s2)
}

func TestDirectedCandidateIsBehind(t *testing.T) {
	_, s1, s2, s3 := directed(t)
	elect(s1, s3)
	s1.Start("x=1")
	sendLog(s1, s2)
	elect(s3, s2)
}

func TestDirectedLateRequest(t *testing.T) {
	_, s1, s2, _ := directed(t)
	elect(s1, s2)
	s1.Start("x=1")
	late := entriesAfter(s1, 0)
	s1.Start("x=2")
	sendLog(s1, s2)
	deliver(s1, s2, late)
}

func TestDirectedLateVote(t *testing.T) {
	_, s1, s2, s3 := directed(t)
	first := campaign(s1)
	late := ask(first, s2)
	elect(s2, s3)
	campaign(s1)
	s1.countVote(first, late)
}

func TestDirectedDeposedLeader(t *testing.T) {
	_, s1, s2, s3 := directed(t)
	elect(s1, s2)
	s1.Start("x=1")
	elect(s2, s3)
	sendLog(s1, s3)
	s2.Start("x=2")
	s2.Start("x=3")
	deliver(s2, s1, entriesAfter(s2, 1))
}

func TestDirectedLeaderIsAhead(t *testing.T) {
	_, s1, s2, _ := directed(t)
	elect(s1, s2)
	s1.Start("x=1")
	first := entriesAfter(s1, 0)
	s1.Start("x=2")
	deliver(s1, s2, first)
}

// The remaining tests are correct runs that a lock observes in a misleading order.

func TestDirectedFollowerUnlocksFirst(t *testing.T) {
	_, s1, s2, _ := directed(t)
	elect(s1, s2)
	s1.mu.Lock()
	s1.log = append(s1.log, LogEntry{1, "x=1"})
	s1.persist()
	s2.AppendEntries(s1.appendArgs(0), &AppendEntriesReply{})
	s1.mu.Unlock()
	sendLog(s1, s2)
}

func TestDirectedVoteAfterDiskIsCopied(t *testing.T) {
	c, s1, s2, _ := directed(t)
	disk := s2.persister.Copy()
	campaign(s2)
	s2.Kill()
	c.start(1, disk)
	elect(s1, c.servers[1])
}

func TestDirectedKilledServerAnswers(t *testing.T) {
	_, s1, s2, _ := directed(t)
	elect(s1, s2)
	s2.Kill()
	s1.Start("x=1")
	sendLog(s1, s2)
}

func TestDirectedSaveAfterUnlock(t *testing.T) {
	_, s1, s2, _ := directed(t)
	e := campaign(s1)
	s2.mu.Lock()
	s2.currentTerm, s2.votedFor = 1, 0
	s2.mu.Unlock()
	s2.persist()
	s1.countVote(e, &RequestVoteReply{1, true})
}

func TestDirectedLeaderStoredAsVote(t *testing.T) {
	_, s1, s2, s3 := directed(t)
	campaign(s3)
	elect(s1, s2)
	s3.mu.Lock()
	s3.votedFor = 0
	s3.persist()
	s3.mu.Unlock()
}
