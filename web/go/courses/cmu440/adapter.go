//go:build ignore

package raft

import playgroundTester "6.5840/courses/cmu440/tester"

// PlaygroundMain uses two names that depend on the year. course.ts declares them.
func PlaygroundMain() { playgroundTester.Run(playgroundMake, playgroundStart) }
