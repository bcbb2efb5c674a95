// These tests never let all goroutines wait. They pass only if `raft-sim lab` moves the clock anyway.
package timing

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func after(delay time.Duration) *atomic.Bool {
	var isOver atomic.Bool
	time.AfterFunc(delay, func() { isOver.Store(true) })
	return &isOver
}

func TestPollingLoopsEnd(t *testing.T) {
	for isOver := after(20 * time.Millisecond).Load; !isOver(); {
	}
	isOver := after(20 * time.Millisecond).Load
	for !isOver() {
	}
	var lock sync.Mutex
	isOver = after(20 * time.Millisecond).Load
polling:
	for ; ; lock.Unlock() {
		if lock.Lock(); isOver() {
			break polling
		}
	}
}

func TestLongLoopThatEndsTakesNoTime(t *testing.T) {
	start, left := time.Now(), 20_000
	for left > 0 {
		left--
	}
	if took := time.Since(start); took >= time.Millisecond {
		t.Error(took)
	}
}

func TestGoroutinesThatStartEachOtherLetTimePass(t *testing.T) {
	isOver, done := after(time.Second), make(chan bool)
	var next func()
	next = func() {
		if time.Now(); isOver.Load() {
			close(done)
		} else {
			go next()
		}
	}
	next()
	<-done
}

var kept []byte

func TestBusyClientPausesForItsWork(t *testing.T) {
	isOver, operations := after(time.Second), 0
	for !isOver.Load() {
		kept = make([]byte, 100_000)
		operations++
	}
	if operations < 80 || operations > 120 {
		t.Errorf("expected one operation per 10 ms, found %d in a second", operations)
	}
}
