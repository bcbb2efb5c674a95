// Package tester has the outline of the tester of 2026, which runs each server as a process.
package tester

import (
	"fmt"

	"daemons/labrpc"
	"daemons/tester1/sockrpc"
)

type (
	Tgid         int
	TesterClnt   struct{ *sockrpc.RPCClnt }
	FstartServer func(*TesterClnt, []*labrpc.ClientEnd, Tgid, int, *Persister) []any
)

func InitDaemon([]string, FstartServer)                 {}
func ServerName(group Tgid, me int) string              { return fmt.Sprint(group, "-", me) }
func newTesterClnt(client *sockrpc.RPCClnt) *TesterClnt { return &TesterClnt{client} }

type Persister struct{ state, snapshot []byte }

func MakePersister() *Persister                  { return &Persister{} }
func (p *Persister) Save(state, snapshot []byte) { p.state, p.snapshot = state, snapshot }
func (p *Persister) Checkpoint() *Persister      { return &Persister{p.state, p.snapshot} }
func (p *Persister) ReadRaftState() []byte       { return p.state }
func (p *Persister) ReadSnapshot() []byte        { return p.snapshot }
func (p *Persister) RaftStateSize() int          { return len(p.state) }
func (p *Persister) SnapshotSize() int           { return len(p.snapshot) }

// Start runs a server whose only peer is itself.
func Start(disk *Persister, options ...string) *DaemonClnt {
	net := labrpc.MakeNetwork()
	d, _ := runDaemon(net, "counterd", options, "tester", 0, 0, []string{"self"})
	net.MakeEnd("self").Forward = d.forward
	d.init(disk)
	d.waitInit()
	return d
}

// Crash returns the server's disk.
func Crash(d *DaemonClnt) *Persister {
	defer d.kill()
	return d.checkpointPersister()
}
