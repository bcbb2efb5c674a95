package labtime

import (
	"runtime/metrics"
	"time"
)

// Computing takes no virtual time, so a test's clients would make far more operations than on any real machine, and
// each one saves a longer log. They therefore pause for the work of the whole program. Allocated bytes measure that work
// repeatably; one costs about 20 ns in WebAssembly.
const (
	pausePerByte = 100 * time.Nanosecond
	// iterationMax keeps the clients going when other goroutines cause the work.
	iterationMax = 100 * time.Millisecond
	debtMax      = time.Second
)

var (
	allocated = []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	// paidAt is the time by which the first chargedBytes are paid for.
	paidAt       time.Duration
	chargedBytes uint64
)

// StepOfClient begins an iteration of a loop that a test runs until it sets a flag.
func (l *Loop) StepOfClient() {
	l.Step()
	metrics.Read(allocated)
	now, bytes := time.Since(start), allocated[0].Value.Uint64()
	if chargedBytes == 0 || now > paidAt+debtMax {
		// No client was at work, so these bytes belong to the start or to an earlier test.
		chargedBytes, paidAt = bytes, now
	}
	paidAt = min(max(paidAt, now-iterationMax)+time.Duration(bytes-chargedBytes)*pausePerByte, now+debtMax)
	chargedBytes = bytes
	time.Sleep(min(paidAt, l.iteratedAt+iterationMax) - now)
	l.iteratedAt = time.Since(start)
}
