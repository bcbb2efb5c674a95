package raft

import (
	"log"
	"os"
	"sync"

	"github.com/cmu440/rpc"
)

type ApplyCommand struct {
	Index   int
	Command interface{}
}

func NewPeer(peers []*rpc.ClientEnd, me int, applyCh chan ApplyCommand) *Raft {
	openLog(peers[me].String()).Println("started")
	rf := &Raft{peers: peers, me: me, votedFor: -1, log: []LogEntry{{}}}
	rf.applyReady = sync.NewCond(&rf.mu)
	rf.resetElectionTimer()
	go rf.ticker(heartbeatInterval / 4)
	go rf.applier(applyCh)
	return rf
}

// openLog uses a file for each peer, which is an option of the starter code.
func openLog(name string) *log.Logger {
	if err := os.MkdirAll("./logs/", os.ModePerm); err != nil {
		panic(err)
	}
	file, err := os.Create("./logs/" + name)
	if err != nil {
		panic(err)
	}
	return log.New(file, name, log.Lmicroseconds|log.Lshortfile)
}

func (rf *Raft) GetState() (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.me, rf.currentTerm, rf.state == Leader
}

func (rf *Raft) PutCommand(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.state != Leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command.(int)})
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) applier(applyCh chan ApplyCommand) {
	for !rf.killed() {
		rf.mu.Lock()
		for rf.lastApplied >= rf.commitIndex {
			rf.applyReady.Wait()
		}
		rf.lastApplied++
		message := ApplyCommand{rf.lastApplied, rf.log[rf.lastApplied].Command}
		rf.mu.Unlock()
		applyCh <- message
	}
}
