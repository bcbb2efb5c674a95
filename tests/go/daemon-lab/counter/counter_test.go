package counter

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	tester "daemons/tester1"
)

// call returns -1 if the call fails.
func call(d *tester.DaemonClnt, method string, value int) int {
	var reply Number
	if !d.Call("Counter."+method, &Number{value}, &reply) {
		return -1
	}
	return reply.Value
}

func expect(t *testing.T, found, expected any) {
	if t.Helper(); !reflect.DeepEqual(found, expected) {
		t.Errorf("expected %v, found %v", expected, found)
	}
}

func TestRestartKeepsTheDiskButNotTheOptions(t *testing.T) {
	d := tester.Start(tester.MakePersister(), "--step=5")
	expect(t, call(d, "Add", 0), 5)
	expect(t, call(tester.Start(tester.Crash(d)), "Add", 0), 6)
}

func TestCrashEndsLoopsAndCalls(t *testing.T) {
	d := tester.Start(tester.MakePersister())
	call(d, "Tick", 0)
	time.AfterFunc(1500*time.Millisecond, func() { tester.Crash(d) })
	expect(t, call(d, "Hang", 0), -1)
	expect(t, call(d, "Add", 0), -1)
	fmt.Println("crashed")
	time.Sleep(3 * time.Second)
}

func TestCallsWithoutPauseTakeTime(t *testing.T) {
	if calls := call(tester.Start(tester.MakePersister()), "Flood", 0); calls < 400 || calls > 700 {
		t.Errorf("expected a burst of 100 calls and then one per 2 ms, found %d in a second", calls)
	}
}

// TestSharedVariable passes with real processes.
func TestSharedVariable(t *testing.T) {
	call(tester.Start(tester.MakePersister()), "Swap", 7)
	expect(t, call(tester.Start(tester.MakePersister()), "Swap", 8), 0)
}
