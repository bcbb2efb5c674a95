// Package labtime keeps a lab's goroutines and the virtual clock moving. The overlay inserts its calls.
//
// All goroutines share one thread. They switch only when they wait, allocate or use a file, so plain numbers need no lock.
package labtime

import (
	"runtime"
	"time"
)

const (
	stepsPerCheck = 512
	// A loop that computes is at first only interrupted. Beyond this number of times in a row, it counts as polling.
	interruptionsMax = 64
)

// Loop is one execution of a `for` statement. It replaces the preemption that Go lacks in WebAssembly.
type Loop struct {
	steps, interruptions int
	// hasWaited is set by another goroutine, which runs only if the loop waits.
	hasWaited  *bool
	iteratedAt time.Duration
}

// Step begins an iteration.
func (l *Loop) Step() {
	StopIfKilled()
	if l.steps++; l.steps%stepsPerCheck != 0 {
		return
	}
	if l.hasWaited == nil || *l.hasWaited {
		l.interruptions = 0
	} else if l.interruptions++; l.interruptions <= interruptionsMax {
		runtime.Gosched()
	} else {
		time.Sleep(time.Millisecond)
	}
	hasWaited := new(bool)
	l.hasWaited = hasWaited
	go func() { *hasWaited = true }()
}
