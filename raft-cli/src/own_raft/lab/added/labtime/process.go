package labtime

import (
	"context"
	"fmt"
	"os"
	"runtime/pprof"
	"sync"
	"unsafe"
)

// Process is a group of goroutines that stands in for a process. New goroutines inherit it as their profiler labels.
// The nil Process is the tester.
type Process struct {
	// Killed is closed by Kill.
	Killed   chan struct{}
	isKilled bool
	labels   unsafe.Pointer
}

var (
	// processes has each *Process by its labels.
	processes sync.Map
	// assigners has the *Process that first assigned to each package variable.
	assigners      sync.Map
	reportedLimits sync.Map
)

// Go keeps these two functions available to other packages (go.dev/issue/67401).
//
//go:linkname currentLabels runtime/pprof.runtime_getProfLabel
func currentLabels() unsafe.Pointer

//go:linkname setLabels runtime/pprof.runtime_setProfLabel
func setLabels(unsafe.Pointer)

// NewProcess returns a process without goroutines. Recent versions of Go show the name in stack traces.
func NewProcess(name string) *Process {
	defer setLabels(currentLabels())
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("server", name)))
	p := &Process{Killed: make(chan struct{}), labels: currentLabels()}
	processes.Store(p.labels, p)
	return p
}

// Current returns the process of the calling goroutine.
func Current() *Process {
	if found, ok := processes.Load(currentLabels()); ok {
		return found.(*Process)
	}
	return nil
}

// Run makes the calling goroutine part of the process while it works.
func (p *Process) Run(work func()) {
	defer setLabels(currentLabels())
	if p == nil {
		setLabels(nil)
	} else {
		setLabels(p.labels)
	}
	work()
}

// Kill stops each goroutine of the process at its next iteration or call.
func (p *Process) Kill() {
	if !p.isKilled {
		p.isKilled = true
		close(p.Killed)
	}
}

// IsKilled is false for the tester.
func (p *Process) IsKilled() bool { return p != nil && p.isKilled }

// StopIfKilled blocks forever in a killed process. Exiting the goroutine would run its deferred calls.
func StopIfKilled() {
	if currentLabels() != nil && Current().IsKilled() {
		select {}
	}
}

// Assigns precedes an assignment to a package variable.
func Assigns(variable string) {
	if p := Current(); p != nil {
		if first, _ := assigners.LoadOrStore(variable, p); first != p {
			ReportLimit("the servers share the package variable " + variable + ", because they run in one process")
		}
	}
}

// ReportLimit names a difference from `go test`. If the tests then fail, the run has no verdict.
func ReportLimit(text string) {
	if _, isReported := reportedLimits.LoadOrStore(text, true); !isReported {
		fmt.Fprintln(os.Stderr, "raft-sim lab: "+text)
	}
}
