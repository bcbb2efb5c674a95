//go:build ignore

package raft

import (
	playgroundController "6.5840/courses/cmu736/controller"
	playgroundRemote "6.5840/courses/cmu736/remote"
)

// PlaygroundMain passes NewRaftPeer as it is, because its type depends on the year. course.ts declares playgroundNames.
func PlaygroundMain() {
	playgroundRemote.Declare(&RaftInterface{}, playgroundNames)
	playgroundController.Run(NewRaftPeer)
}
