//go:build ignore

package raft

import playgroundHost "6.5840/labrpc"

// PlaygroundMain passes Make as it is, because its types depend on the year.
func PlaygroundMain() { playgroundHost.RunLab(Make) }
