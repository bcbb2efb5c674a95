// Package tester has the parts of the lab's tester that a Raft uses: the disk and annotations.
package tester

import "log"

// Annotate adds a line to the server's output.
func Annotate(tag, description, details string) { log.Println(tag, description, details) }
