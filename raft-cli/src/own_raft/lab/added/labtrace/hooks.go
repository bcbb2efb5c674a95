// Package labtrace records a lab's Raft as a trace (docs/trace.md). The overlay inserts its calls.
//
// It reads a server after each Unlock. If a reading is doubtful, it discards the trace of the whole test.
package labtrace

import (
	"hash/crc32"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"added/labtime"
)

type persister interface {
	ReadRaftState() []byte
	SnapshotSize() int
}

var (
	// lock guards all recording. Its holder never waits for the lab's code.
	lock sync.Mutex
	// current is the cluster of the running test.
	current *cluster
	refusal sync.Once

	testInStack = regexp.MustCompile(`(?s)^goroutine (\d+).*\.(Test\w*).*testing\.tRunner`)
	fileOfTests = regexp.MustCompile(`(/config|test)\.go$|/tester1/[^/]*$`)
)

// Making precedes Make. The result follows it, with a pointer to the Raft.
func Making(count, me int, disk persister) func(made any) {
	data := disk.ReadRaftState()
	return func(made any) {
		raft := reflect.ValueOf(made).Elem()
		if raft.IsNil() {
			return
		}
		lock.Lock()
		c := clusterFor(count, me, data)
		lock.Unlock()
		if c != nil {
			c.join(&server{cluster: c, me: me, raft: raft.Interface(), disk: disk}, data)
		}
	}
}

// clusterFor returns the cluster in which a server starts or restarts, or nil.
func clusterFor(count, me int, data []byte) *cluster {
	if len(data) == 0 {
		test := testInStack.FindStringSubmatch(string(debug.Stack()))
		if test != nil && (current == nil || test[1] != current.goroutine) {
			current = newCluster(test[1], test[2], count)
			go (*labtime.Process)(nil).Run(current.watch)
		}
	}
	c := current
	if c == nil || c.isDiscarded {
		return nil
	}
	if count != len(c.servers) || me < 0 || me >= count {
		c.discard("the test runs several clusters")
		return nil
	}
	if before := c.servers[me]; before == nil && len(data) > 0 || before != nil && !before.crashedWith(data) {
		c.discard("the test runs several clusters, or starts a server with a disk of its own making")
		return nil
	}
	return c
}

func (s *server) crashedWith(data []byte) bool {
	return s.isCrashed && s.checksumAtCrash == crc32.ChecksumIEEE(data)
}

// running returns a server of the current test that matches and has not crashed, or nil.
func running(matches func(*server) bool) *server {
	if c := current; c != nil && !c.isDiscarded {
		for _, s := range c.servers {
			if s != nil && !s.isCrashed && matches(s) {
				return s
			}
		}
	}
	return nil
}

// Unlocked follows an Unlock.
func Unlocked(raft any) {
	if s := running(func(s *server) bool { return s.raft == raft }); s != nil {
		s.changed()
	}
}

// Compacting precedes a method such as Snapshot.
func Compacting(raft any, index int) {
	if s := running(func(s *server) bool { return s.raft == raft }); s != nil {
		// The commit may have ended in sync.Cond's Wait, which unlocks unseen.
		s.changed()
		lock.Lock()
		defer lock.Unlock()
		defer s.cluster.discardOnPanic()
		s.reader.expectSnapshot(index)
	}
}

// Refuse precedes Make in a Raft that cannot be traced.
func Refuse(reason string) {
	refusal.Do(func() { println(untracedPrefix + reason) })
}

// watch reports a call of GetState that blocks the lab's goroutine, which `go test` would not do.
func (c *cluster) watch() {
	for before := map[*server]int{}; c == current; time.Sleep(5 * time.Second) {
		for _, s := range c.servers {
			if s != nil && s.isObserving && !s.isCrashed && before[s] == s.observations {
				labtime.ReportLimit("tracing called GetState, which did not return; use --no-trace")
			} else if s != nil {
				before[s] = s.observations
			}
		}
	}
}

// Saved follows a write to a Persister.
func Saved(disk any) {
	if s := running(func(s *server) bool { return s.disk == disk }); s != nil {
		s.noteSave()
		s.changed()
	}
}

// Copying precedes a copy of a Persister. The tester's copy is the moment of a crash, although the server may run on.
func Copying(disk any) {
	s := running(func(s *server) bool { return s.disk == disk })
	if s == nil {
		return
	}
	if _, file, _, _ := runtime.Caller(2); !fileOfTests.MatchString(file) || strings.HasSuffix(file, "/persister.go") {
		return
	}
	s.cluster.observeAll()
	s.checksumAtCrash = crc32.ChecksumIEEE(s.disk.ReadRaftState())
	lock.Lock()
	defer lock.Unlock()
	s.crash()
}
