// Package raft is a correct Raft with the interface of the MIT labs.
package raft

import (
	"bytes"
	"log"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
)

var (
	heartbeatInterval = 100 * time.Millisecond
	electionTimeout   = 300 * time.Millisecond
)

const (
	Follower = iota
	Candidate
	Leader
)

type LogEntry struct {
	Term    int
	Command interface{}
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	dead      int32

	currentTerm       int
	votedFor          int
	log               []LogEntry // The first element holds the term of the snapshot's last entry.
	lastIncludedIndex int
	snapshot          []byte

	state       int
	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int
	deadline    time.Time // of the next election or heartbeat
	applyReady  *sync.Cond
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []LogEntry
}

type AppendEntriesReply struct {
	Term, ConflictIndex int
	Success             bool
}

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type InstallSnapshotReply struct{ Term int }

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, votedFor: -1, log: []LogEntry{{}}}
	rf.applyReady = sync.NewCond(&rf.mu)
	rf.resetElectionTimer()
	rf.readPersist(persister.ReadRaftState())
	go rf.ticker(heartbeatInterval / 4)
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.state == Leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.state != Leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex && index <= rf.lastIndex() {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) Kill() {
	atomic.StoreInt32(&rf.dead, 1)
	rf.applyReady.Signal()
}

func (rf *Raft) PersistBytes() int      { return rf.persister.RaftStateSize() }
func (rf *Raft) killed() bool           { return atomic.LoadInt32(&rf.dead) != 0 }
func (rf *Raft) majority() int          { return len(rf.peers)/2 + 1 }
func (rf *Raft) position(index int) int { return index - rf.lastIncludedIndex }
func (rf *Raft) lastIndex() int         { return rf.lastIncludedIndex + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int   { return rf.log[rf.position(index)].Term }

type savedState struct {
	Term, Vote, Base int
	Entries          []LogEntry
}

func (rf *Raft) persist() {
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(savedState{rf.currentTerm, rf.votedFor, rf.lastIncludedIndex, rf.log}); err != nil {
		panic(err)
	}
	rf.persister.Save(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	var saved savedState
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&saved); err != nil {
		panic(err)
	}
	rf.currentTerm, rf.votedFor, rf.lastIncludedIndex, rf.log = saved.Term, saved.Vote, saved.Base, saved.Entries
	rf.commitIndex, rf.snapshot = saved.Base, rf.persister.ReadSnapshot()
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	kept := []LogEntry{{Term: term}}
	if index <= rf.lastIndex() && rf.termAt(index) == term {
		kept = append(kept, rf.log[rf.position(index)+1:]...)
	}
	rf.log, rf.lastIncludedIndex, rf.snapshot = kept, index, snapshot
	rf.persist()
}

func (rf *Raft) resetElectionTimer() {
	rf.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

func (rf *Raft) ticker(interval time.Duration) {
	for ; !rf.killed(); time.Sleep(interval) {
		rf.mu.Lock()
		if due := time.Now().After(rf.deadline); due && rf.state == Leader {
			rf.broadcast()
		} else if due {
			rf.startElection()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	rf.mu.Lock()
	for !rf.killed() {
		var message ApplyMsg
		if rf.lastApplied < rf.lastIncludedIndex {
			rf.lastApplied = rf.lastIncludedIndex
			message = ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied, SnapshotTerm: rf.termAt(rf.lastApplied)}
		} else if rf.lastApplied < rf.commitIndex && rf.lastApplied < rf.lastIndex() {
			rf.lastApplied++
			message = ApplyMsg{CommandValid: true, Command: rf.log[rf.position(rf.lastApplied)].Command, CommandIndex: rf.lastApplied}
		} else {
			rf.applyReady.Wait()
			continue
		}
		rf.mu.Unlock()
		applyCh <- message
		rf.mu.Lock()
	}
	rf.mu.Unlock()
}

func (rf *Raft) observeTerm(term int) {
	if term > rf.currentTerm {
		if rf.state == Leader {
			rf.resetElectionTimer()
		}
		rf.currentTerm, rf.votedFor, rf.state = term, -1, Follower
		rf.persist()
	}
}

type election struct {
	args    RequestVoteArgs
	granted int
}

func (rf *Raft) startElection() *election {
	rf.currentTerm, rf.votedFor, rf.state = rf.currentTerm+1, rf.me, Candidate
	rf.persist()
	rf.resetElectionTimer()
	e := &election{RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}, 1}
	for peer := range rf.peers {
		if peer != rf.me {
			go func(peer int) {
				var reply RequestVoteReply
				if rf.peers[peer].Call("Raft.RequestVote", &e.args, &reply) {
					rf.countVote(e, &reply)
				}
			}(peer)
		}
	}
	return e
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	lastTerm := rf.termAt(rf.lastIndex())
	upToDate := true || args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	mayVote := rf.votedFor == -1 || rf.votedFor == args.CandidateId
	if args.Term == rf.currentTerm && mayVote && upToDate {
		rf.votedFor, reply.VoteGranted = args.CandidateId, true
		rf.persist()
		rf.resetElectionTimer()
		log.Printf("peer %d votes for peer %d in term %d", rf.me, args.CandidateId, args.Term)
	}
}

func (rf *Raft) countVote(e *election, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.state != Candidate || rf.currentTerm != e.args.Term || !reply.VoteGranted {
		return
	}
	if e.granted++; e.granted == rf.majority() {
		rf.state = Leader
		rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
		for peer := range rf.peers {
			rf.nextIndex[peer] = rf.lastIndex() + 1
		}
		log.Printf("peer %d leads term %d", rf.me, rf.currentTerm)
		rf.broadcast()
	}
}

func (rf *Raft) broadcast() {
	rf.deadline = time.Now().Add(heartbeatInterval)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	if base := rf.lastIncludedIndex; rf.nextIndex[peer] <= base {
		args := &InstallSnapshotArgs{rf.currentTerm, rf.me, base, rf.termAt(base), rf.snapshot}
		go func() {
			var reply InstallSnapshotReply
			if rf.peers[peer].Call("Raft.InstallSnapshot", args, &reply) {
				rf.updateProgress(peer, args.Term, base, &AppendEntriesReply{Term: reply.Term, Success: true})
			}
		}()
		return
	}
	args := rf.appendArgs(rf.nextIndex[peer] - 1)
	go func() {
		var reply AppendEntriesReply
		if rf.peers[peer].Call("Raft.AppendEntries", args, &reply) {
			rf.updateProgress(peer, args.Term, args.PrevLogIndex+len(args.Entries), &reply)
		}
	}()
}

func (rf *Raft) appendArgs(previous int) *AppendEntriesArgs {
	entries := append([]LogEntry{}, rf.log[rf.position(previous)+1:]...)
	return &AppendEntriesArgs{rf.currentTerm, rf.me, previous, rf.termAt(previous), rf.commitIndex, entries}
}

// updateProgress handles the reply to a request of the given term that carried the log up to the index last.
func (rf *Raft) updateProgress(peer, term, last int, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.state != Leader || rf.currentTerm != term {
		return
	}
	if reply.Success && last > rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = last, last+1
		rf.advanceCommit()
	} else if !reply.Success && reply.ConflictIndex > rf.matchIndex[peer] && reply.ConflictIndex < rf.nextIndex[peer] {
		rf.nextIndex[peer] = reply.ConflictIndex
		rf.replicate(peer)
	}
}

func (rf *Raft) advanceCommit() {
	for index := rf.lastIndex(); index > rf.commitIndex; index-- {
		replicas := 1
		for _, match := range rf.matchIndex {
			if match >= index {
				replicas++
			}
		}
		if replicas >= rf.majority() && rf.termAt(index) == rf.currentTerm {
			rf.commitUpTo(index)
		}
	}
}

func (rf *Raft) commitUpTo(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.applyReady.Signal()
	}
}

// follow reports whether a leader's request is current.
func (rf *Raft) follow(term int) bool {
	rf.observeTerm(term)
	if term < rf.currentTerm {
		return false
	}
	rf.state = Follower
	rf.resetElectionTimer()
	return true
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current := rf.follow(args.Term)
	reply.Term = rf.currentTerm
	previous := args.PrevLogIndex
	if !current || previous > rf.lastIndex() {
		reply.ConflictIndex = rf.lastIndex() + 1
		return
	}
	if previous > rf.lastIncludedIndex && rf.termAt(previous) != args.PrevLogTerm {
		reply.ConflictIndex = rf.commitIndex + 1
		return
	}
	for i, entry := range args.Entries {
		index := previous + 1 + i
		if index > rf.lastIndex() || index > rf.lastIncludedIndex && rf.termAt(index) != entry.Term {
			rf.log = append(rf.log[:rf.position(index)], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	if last := previous + len(args.Entries); last < args.LeaderCommit {
		rf.commitUpTo(last)
	} else {
		rf.commitUpTo(args.LeaderCommit)
	}
	reply.Success = true
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.follow(args.Term) && args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commitUpTo(args.LastIncludedIndex)
	}
	reply.Term = rf.currentTerm
}
