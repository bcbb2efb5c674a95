// Package sockrpc replaces the tester's calls over Unix sockets with calls between goroutines.
package sockrpc

import (
	"sync"

	"added/labtime"
	"lab/labrpc"
)

// servers has each *RPCSrv by its name.
var servers sync.Map

func SockName(name string) string { return name }

// RPCSrv runs its handlers in the process that created it.
type RPCSrv struct {
	name     string
	process  *labtime.Process
	handlers *labrpc.Server
}

func NewRPCSrv(name string) *RPCSrv {
	s := &RPCSrv{name, labtime.Current(), labrpc.MakeServer()}
	servers.Store(name, s)
	return s
}

func (s *RPCSrv) Name() string           { return s.name }
func (s *RPCSrv) AddService(service any) { s.handlers.AddService(labrpc.MakeService(service)) }

// Close keeps the existing connections, as closing a listener does.
func (s *RPCSrv) Close() { servers.Delete(s.name) }

type RPCClnt struct {
	name     string
	server   *RPCSrv
	isClosed bool
}

// NewRPCClnt returns a closed connection if the server does not exist.
func NewRPCClnt(name, server string) *RPCClnt {
	if found, ok := servers.Load(server); ok {
		return &RPCClnt{name: name, server: found.(*RPCSrv)}
	}
	return &RPCClnt{name: name, server: &RPCSrv{name: server}, isClosed: true}
}

func (c *RPCClnt) Server() string { return c.server.name }
func (c *RPCClnt) Close()         { c.isClosed = true }

// RPC fails if the server's process is killed before it replies.
func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	labtime.StopIfKilled()
	process := c.server.process
	if c.isClosed || process.IsKilled() {
		return nil, false
	}
	var (
		reply  []byte
		ok     bool
		killed chan struct{}
		done   = make(chan struct{})
	)
	if process != nil {
		killed = process.Killed
	}
	go process.Run(func() {
		labtime.StopIfKilled()
		reply, ok = c.server.handlers.Dispatch(c.server.name, method, c.name, args)
		close(done)
	})
	select {
	case <-done:
	case <-killed:
	}
	labtime.StopIfKilled()
	return reply, ok && !process.IsKilled()
}

func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	data, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(data, reply)
	}
	return ok
}
