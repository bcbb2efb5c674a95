package raft

import (
	"strconv"
	"sync"

	"../remote"
)

type Command = int

type StatusReport struct {
	Index, Term int
	Leader      bool
	CallCount   int
}

// RaftInterface has both usual styles: a list of values, and structs.
type RaftInterface struct {
	RequestVote     func(int, int, int, int) (int, bool, remote.RemoteObjectError)
	AppendEntries   func(*AppendEntriesArgs) (AppendEntriesReply, remote.RemoteObjectError)
	GetCommittedCmd func(int) (Command, remote.RemoteObjectError)
	GetStatus       func() (StatusReport, remote.RemoteObjectError)
	NewCommand      func(Command) (StatusReport, remote.RemoteObjectError)
}

var noError remote.RemoteObjectError

type Peer struct {
	*Raft
	service *remote.Service
}

func NewRaftPeer(port int, id int, num int) *Peer {
	p := newPeer(id, num)
	for i, stub := range p.peers {
		remote.StubFactory(stub, "localhost:"+strconv.Itoa(port-id+i), false, false)
	}
	p.service, _ = remote.NewService(&RaftInterface{}, p, port, false, false)
	return p
}

func newPeer(me, count int) *Peer {
	rf := &Raft{me: me, votedFor: -1, log: []LogEntry{{}}}
	rf.applyReady = sync.NewCond(&rf.mu)
	for len(rf.peers) < count {
		rf.peers = append(rf.peers, &RaftInterface{})
	}
	return &Peer{Raft: rf}
}

func (p *Peer) Activate() {
	p.resetElectionTimer()
	p.service.Start()
	go p.ticker(TICK)
}

func (p *Peer) GetStatus() (StatusReport, remote.RemoteObjectError) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return StatusReport{p.lastIndex(), p.currentTerm, p.state == Leader, p.service.GetCount()}, noError
}

func (p *Peer) NewCommand(command Command) (StatusReport, remote.RemoteObjectError) {
	p.appendCommand(command)
	return p.GetStatus()
}

func (p *Peer) appendCommand(command Command) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.state == Leader {
		p.log = append(p.log, LogEntry{p.currentTerm, command})
		p.broadcast()
	}
}

func (p *Peer) GetCommittedCmd(index int) (command Command, _ remote.RemoteObjectError) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if index <= p.commitIndex {
		command = p.log[index].Command
	}
	return command, noError
}

func (p *Peer) RequestVote(candidate, term, lastLogIndex, lastLogTerm int) (int, bool, remote.RemoteObjectError) {
	var reply RequestVoteReply
	p.Raft.RequestVote(&RequestVoteArgs{term, candidate, lastLogIndex, lastLogTerm}, &reply)
	return reply.Term, reply.VoteGranted, noError
}

func (p *Peer) AppendEntries(args *AppendEntriesArgs) (reply AppendEntriesReply, _ remote.RemoteObjectError) {
	p.Raft.AppendEntries(args, &reply)
	return reply, noError
}

func (stub *RaftInterface) askForVote(args *RequestVoteArgs, reply *RequestVoteReply) bool {
	term, granted, err := stub.RequestVote(args.CandidateId, args.Term, args.LastLogIndex, args.LastLogTerm)
	*reply = RequestVoteReply{term, granted}
	return err == noError
}

func (stub *RaftInterface) sendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) bool {
	result, err := stub.AppendEntries(args)
	*reply = result
	return err.Error() == ""
}
