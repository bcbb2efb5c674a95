// Package sockrpc stands for the tester's Unix sockets, which `raft-sim lab` must replace.
package sockrpc

type RPCClnt struct{}
