package labrpc

import (
	"log"
	"reflect"
	"runtime"
	"strconv"
	"syscall/js"
	"time"
)

type labRaft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
}

var (
	raft   reflect.Value
	server labRaft
	// started is closed when Make has returned.
	started = make(chan struct{})
	// observing is true while a call of GetState has not returned.
	observing bool
)

func init() {
	// The machine's time zone must not affect a run. The page shows its own time beside each line.
	time.Local = time.UTC
	log.SetFlags(0)
	log.SetOutput(output{})
}

// Run executes the host's commands. makeRaft is the lab's Make, whose types depend on the year.
func Run(makeRaft any) {
	js.Global().Set("wake", js.FuncOf(func(js.Value, []js.Value) any {
		go execute(reflect.ValueOf(makeRaft))
		return nil
	}))
	select {}
}

func execute(makeRaft reflect.Value) {
	switch kind, n, data := readCommand(); kind {
	case commandStart:
		var empty *layout
		if n[3] == 1 {
			empty = &layout{n[4], n[5], n[6], n[7]}
		}
		start(makeRaft, n[0], n[1], data[:n[2]], data[n[2]:])
		findState(empty)
		close(started)
	case commandRequest:
		serve(n[0], n[1], data)
	case commandReply:
		if waiting := replies[n[0]]; waiting != nil {
			delete(replies, n[0])
			waiting <- data
		}
	case commandPropose:
		if index, _, isLeader := server.Start(string(data)); isLeader && index >= 0 {
			report(reportProposed, data, index)
		}
	case commandCompact:
		if compactor, ok := server.(interface{ Snapshot(int, []byte) }); ok {
			compactor.Snapshot(n[0], []byte("state at index "+strconv.Itoa(n[0])))
		}
	case commandObserve:
		observe()
	case commandStacks:
		stacks := make([]byte, 1<<17)
		report(reportStacks, stacks[:runtime.Stack(stacks, true)])
	}
}

func start(makeRaft reflect.Value, me, count int, raftState, snapshot []byte) {
	t := makeRaft.Type()
	if t.NumIn() != 4 || t.NumOut() != 1 {
		panic("Make is a " + t.String() + "; expected Make(peers, me, persister, applyCh)")
	}
	peers := make([]*ClientEnd, count)
	for i := range peers {
		peers[i] = &ClientEnd{i}
	}
	persister := reflect.New(t.In(2).Elem())
	persister.Interface().(interface{ Save(_, _ []byte) }).Save(raftState, snapshot)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.In(3).Elem()), 0)
	go apply(applyCh)
	server = makeRaft.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(me), persister, applyCh})[0].Interface().(labRaft)
	raft = reflect.ValueOf(server)
}

// observe runs while all other goroutines wait, so it reads the state without the server's lock.
func observe() {
	if readState == nil {
		return
	}
	reportChanges()
	if !observing {
		observing = true
		term, isLeader := server.GetState()
		observing = false
		report(reportRole, nil, term, bit(isLeader))
	}
}

// apply is the service above Raft.
func apply(applyCh reflect.Value) {
	field := func(names ...string) path { return findField(pointee(applyCh.Type().Elem()), isAny, names...) }
	isCommand, command, index := field("commandvalid"), field("command"), field("commandindex", "index")
	isSnapshot, snapshot := field("snapshotvalid"), field("snapshot")
	snapshotIndex, snapshotTerm := field("snapshotindex"), field("snapshotterm")
	for message, open := applyCh.Recv(); open; message, open = applyCh.Recv() {
		if isSnapshot.number(message, 0) == 1 {
			last := snapshotIndex.number(message, 0)
			// In the labs of 2021 and 2022, the service asks Raft before it installs a snapshot.
			installer, asks := server.(interface{ CondInstallSnapshot(int, int, []byte) bool })
			if !asks || installer.CondInstallSnapshot(snapshotTerm.number(message, 0), last, snapshot.in(message).Bytes()) {
				report(reportRestore, nil, last)
			}
		} else if isCommand.number(message, 1) == 1 {
			report(reportApply, []byte(commandText(command.in(message))), index.number(message, 0))
		}
	}
}
