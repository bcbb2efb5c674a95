// Package deadlock replaces github.com/sasha-s/go-deadlock. The page detects deadlocks itself.
package deadlock

import (
	"sync"
	"time"
)

type (
	Mutex     = sync.Mutex
	RWMutex   = sync.RWMutex
	WaitGroup = sync.WaitGroup
	Once      = sync.Once
)

// Opts has no effect.
var Opts struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool
	DeadlockTimeout                                               time.Duration
}
