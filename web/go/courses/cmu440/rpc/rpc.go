// Package rpc replaces the project's package of that name.
package rpc

import "6.5840/labrpc"

// ClientEnd is the connection to one peer.
type ClientEnd struct {
	*labrpc.ClientEnd
	Name string
}

// String is the prefix of the starter's logger, and the name of its file.
func (e *ClientEnd) String() string { return e.Name }
