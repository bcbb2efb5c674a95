// This file runs the daemons of the 2026 tester as goroutines. The tester's other files dictate the names.

package tester

import (
	"flag"
	"os"
	"runtime"
	"strings"

	"added/labtime"
	"lab/labrpc"
	"lab/tester1/sockrpc"
)

var (
	// InProcessPrograms has the function that each program in main/ passes to InitDaemon.
	InProcessPrograms = map[string]FstartServer{}
	// _annotator points to the connection for annotations, if this tester has one.
	_annotator **sockrpc.RPCClnt
	// _flagDefaults has the earlier values of the flags that the last daemon was given.
	_flagDefaults = map[string]string{}
)

type DaemonClnt struct {
	process *labtime.Process
	start   func()
	disk    *Persister
	client  *sockrpc.RPCClnt
}

func runDaemon(net *labrpc.Network, program string, options []string, tester string, group Tgid, me int, names []string) (*DaemonClnt, error) {
	if InProcessPrograms[program] == nil {
		labtime.ReportLimit("expected main/" + program + ".go to pass a function of a tested package to InitDaemon")
		os.Exit(2)
	}
	if _annotator != nil {
		*_annotator = sockrpc.NewRPCClnt("annotator", tester)
	}
	d := &DaemonClnt{process: labtime.NewProcess(ServerName(group, me)), disk: MakePersister()}
	d.start = func() {
		_setFlags(options)
		server := sockrpc.NewRPCSrv(names[me])
		defer server.Close()
		d.client = sockrpc.NewRPCClnt("tester", names[me])
		toTester := newTesterClnt(sockrpc.NewRPCClnt(names[me], tester))
		for _, service := range InProcessPrograms[program](toTester, d.ends(net, names), group, me, d.disk) {
			server.AddService(service)
		}
	}
	return d, nil
}

// _setFlags applies options of the form --name=value.
func _setFlags(options []string) {
	for name, value := range _flagDefaults {
		flag.Set(name, value)
	}
	clear(_flagDefaults)
	for _, option := range options {
		name, value, hasValue := strings.Cut(strings.TrimLeft(option, "-"), "=")
		if !hasValue {
			value = "true"
		}
		if known := flag.Lookup(name); known != nil {
			_flagDefaults[name] = known.Value.String()
			flag.Set(name, value)
		}
	}
}

// ends returns ClientEnds that forward their calls to the tester's network, which applies the faults.
func (d *DaemonClnt) ends(net *labrpc.Network, names []string) (ends []*labrpc.ClientEnd) {
	own := labrpc.MakeNetwork()
	own.Cleanup()
	for _, name := range names {
		end := own.MakeEnd(name)
		end.SetCall(func(name, method string, args []byte) ([]byte, bool) {
			d.stopIfKilled()
			defer d.stopIfKilled()
			return net.LookupEnd(name).Forward(method, args)
		})
		ends = append(ends, end)
	}
	return ends
}

// stopIfKilled also stops the functions of time.AfterFunc, which inherit no process.
func (d *DaemonClnt) stopIfKilled() { d.process.Run(labtime.StopIfKilled) }

// init starts the server in the test's goroutine, where raft_trace.go finds the test's name.
func (d *DaemonClnt) init(saved *Persister) {
	d.disk.Save(saved.ReadRaftState(), saved.ReadSnapshot())
	d.process.Run(d.start)
}

func (d *DaemonClnt) waitInit() {}

func (d *DaemonClnt) Call(method string, args, reply any) bool {
	return d.client.RPCMarshall(method, args, reply)
}

func (d *DaemonClnt) forward(method string, args []byte) ([]byte, bool) {
	return d.client.RPC(method, args)
}

func (d *DaemonClnt) checkpointPersister() *Persister {
	d.process.Kill()
	return d.disk.Checkpoint()
}

func (d *DaemonClnt) kill() { d.process.Kill() }

func (d *DaemonClnt) stateSize() (raftState, snapshot int) {
	return d.disk.RaftStateSize(), d.disk.SnapshotSize()
}

func (d *DaemonClnt) memSize() uint64 {
	labtime.ReportLimit("a server's memory includes that of the tester and the clients, because they run in one process")
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	return memory.HeapAlloc
}
