// Package deadlock replaces github.com/sasha-s/go-deadlock and its forks. The page detects deadlocks itself.
package deadlock

import (
	"sync"
	"time"
)

type (
	Mutex     = sync.Mutex
	RWMutex   = sync.RWMutex
	WaitGroup = sync.WaitGroup
	Cond      = sync.Cond
	Once      = sync.Once
)

var NewCond = sync.NewCond

// Opts has no effect.
var Opts struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool
	DeadlockTimeout                                               time.Duration
}
