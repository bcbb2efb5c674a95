package controller

import (
	"reflect"

	"6.5840/labrpc"
)

// status is a StatusReport. Its index should be the last one of the log.
type status struct {
	index, term int
	isLeader    bool
}

type peer struct {
	getStatus, newCommand reflect.Value
	commits               *commits
	// latest is the status after the previous step.
	latest status
}

func adapterFor(raft reflect.Value) *peer {
	return &peer{
		getStatus:  raft.MethodByName("GetStatus"),
		newCommand: raft.MethodByName("NewCommand"),
		commits:    &commits{getCommittedCmd: raft.MethodByName("GetCommittedCmd"), grown: make(chan struct{})},
	}
}

// askStatus takes a peer that returns an error to be no leader, as the test does.
func (p *peer) askStatus(method reflect.Value, args ...any) status {
	report, ok := ask(method, args...)
	if !ok {
		return status{term: p.latest.term}
	}
	field := report.FieldByName
	return status{int(field("Index").Int()), int(field("Term").Int()), field("Leader").Bool()}
}

// GetState runs after every step, so it also looks for new commits.
func (p *peer) GetState() (term int, isLeader bool) {
	p.latest = p.askStatus(p.getStatus)
	go p.commits.poll(p.latest.index)
	return p.latest.term, p.latest.isLeader
}

func (p *peer) Start(text any) (index, term int, isAccepted bool) {
	command := labrpc.CommandFor(text.(string))
	before, step := p.latest, labrpc.Step()
	after := p.askStatus(p.newCommand, command)
	switch {
	case !after.isLeader || after.index < 1:
		return 0, 0, false
	case labrpc.Step() == step:
		// An unfinished NewCommand only returns the status.
		isUnchanged := after == before && p.askStatus(p.getStatus) == before
		return after.index, after.term, !isUnchanged
	case labrpc.ReportsEntries():
		// NewCommand has blocked. The host has seen the entry, and would take a result for the log's present end.
		return 0, 0, false
	default:
		// The survey needs the command's index, but a late status may have that of a later command.
		return p.commits.await(command), before.term, true
	}
}
