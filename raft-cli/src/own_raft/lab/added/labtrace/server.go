package labtrace

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"added/raftstate"
)

type state struct {
	raftstate.State
	leads bool
}

// change is a server's state between two critical sections.
type change struct {
	state
	// saved is the state in memory at the last save since the previous change, or nil.
	saved *state
	at    time.Time
}

type tryLocker interface {
	TryLock() bool
	Unlock()
}

// server is one Raft, from Make until its crash.
type server struct {
	cluster *cluster
	me      int
	raft    any
	disk    persister
	reader  *reader
	locks   []tryLocker

	// calls counts Unlocks and saves.
	calls int
	// callsOfGetState is the least number that a call of GetState has added, or -1.
	callsOfGetState int
	isObserving     bool
	observations    int
	saved           *state
	lastRead        state
	snapshotSize    int
	queue           []change

	isCrashed       bool
	checksumAtCrash uint32
	// recorded and recordedDisk are as in the trace.
	recorded, recordedDisk state
	// hasUnsentVote is true while recorded.Vote is not in the trace.
	hasUnsentVote bool
}

// join starts to record a server that Make has returned. data was on its disk before.
func (c *cluster) join(s *server, data []byte) {
	s.locks, s.callsOfGetState = locksIn(reflect.ValueOf(s.raft), 2), -1
	hasSaved := !bytes.Equal(data, s.disk.ReadRaftState())
	lock.Lock()
	defer lock.Unlock()
	defer c.discardOnPanic()
	if len(s.locks) == 0 {
		panic(doubt("type Raft has no mutex"))
	}
	s.reader = newReader(reflect.ValueOf(s.raft))
	s.lastRead = s.reader.read()
	if s.snapshotSize = s.disk.SnapshotSize(); s.snapshotSize > 0 && s.lastRead.Base == 0 {
		panic(doubt("a restarted server has a snapshot, but appears to have no index for it"))
	}
	s.start(s.lastRead)
	c.flush()
	if first := s.lastRead; hasSaved {
		s.saved = &first
	}
}

// locksIn finds the mutexes in a struct and in the structs that it contains.
func locksIn(value reflect.Value, depth int) (locks []tryLocker) {
	if value = reflect.Indirect(value); value.Kind() != reflect.Struct || !value.CanAddr() {
		return nil
	}
	switch found := reflect.NewAt(value.Type(), value.Addr().UnsafePointer()).Interface().(type) {
	case *sync.Mutex:
		return []tryLocker{found}
	case *sync.RWMutex:
		return []tryLocker{found}
	}
	if name := value.Type().Name(); depth == 0 || name == "Persister" || value.Type().PkgPath() == "sync" || name == "Logger" {
		return nil
	}
	for i := range value.NumField() {
		for _, found := range locksIn(value.Field(i), depth-1) {
			if !slices.Contains(locks, found) {
				locks = append(locks, found)
			}
		}
	}
	return locks
}

// ifUnlocked works with all of the server's locks, unless one is taken.
func (s *server) ifUnlocked(work func()) bool {
	for _, next := range s.locks {
		if !next.TryLock() {
			return false
		}
		defer next.Unlock()
	}
	work()
	return true
}

func (s *server) isLocked() bool { return !s.ifUnlocked(func() {}) }

func (s *server) noteSave() {
	lock.Lock()
	defer lock.Unlock()
	defer s.cluster.discardOnPanic()
	saved := s.reader.read()
	s.saved = &saved
}

func (s *server) changed() {
	s.calls++
	if !s.observe() {
		return
	}
	if !s.cluster.recordChanges(false) {
		s.cluster.observeAll()
	}
}

// observe queues the server's state if it has changed. It reports whether the state could be read.
func (s *server) observe() (isRead bool) {
	if s.isObserving {
		return false
	}
	s.isObserving = true
	s.observations++
	defer func() { s.isObserving = false }()
	defer s.cluster.discardOnPanic()
	for !isRead && !s.isCrashed && !s.cluster.isDiscarded && !s.isLocked() {
		// GetState takes a lock, so the fields are read after it. The garbage collector can switch goroutines in between.
		before := s.calls
		term, leads := s.raft.(interface{ GetState() (int, bool) }).GetState()
		if s.callsOfGetState < 0 || s.calls-before < s.callsOfGetState {
			s.callsOfGetState = s.calls - before
		}
		isRead = s.readFields(before+s.callsOfGetState, term, leads)
	}
	return isRead
}

func (s *server) readFields(calls, term int, leads bool) (isRead bool) {
	lock.Lock()
	defer lock.Unlock()
	return s.calls == calls && s.ifUnlocked(func() {
		s.reader.learnBase(s.lastRead)
		now := s.reader.read()
		s.checkSnapshot(now)
		if now.Term != term {
			panic(doubt(fmt.Sprintf("GetState returned term %d, but the field that seemed to be the term is %d", term, now.Term)))
		}
		now.leads = leads
		s.enqueue(now)
	})
}

// checkSnapshot keeps a compaction that was not understood from looking like a loss of entries.
func (s *server) checkSnapshot(now state) {
	size := s.disk.SnapshotSize()
	isSuspect := now.Base == 0 && s.reader.snapshots == nil || now.Base == s.lastRead.Base && len(now.Log) < len(s.lastRead.Log)
	if size != s.snapshotSize && size > 0 && isSuspect {
		panic(doubt("no field follows the snapshot's index"))
	}
	s.snapshotSize = size
}

func (s *server) enqueue(now state) {
	last := s.lastRead
	isSameLog := now.Base == last.Base && len(now.Log) == len(last.Log) && (len(now.Log) == 0 || &now.Log[0] == &last.Log[0])
	if s.saved != nil || !isSameLog || now.Term != last.Term || now.Vote != last.Vote || now.Commit != last.Commit || now.leads != last.leads {
		s.queue = append(s.queue, change{now, s.saved, time.Now()})
	}
	s.lastRead, s.saved = now, nil
}

// crash ends the server's part of the trace.
func (s *server) crash() {
	defer s.cluster.discardOnPanic()
	if s.isLocked() && s.saved != nil {
		// The open critical section counts up to its save.
		now := *s.saved
		now.leads = s.lastRead.leads && now.Term == s.lastRead.Term
		s.enqueue(now)
	}
	for len(s.queue) > 0 && !s.cluster.isDiscarded {
		s.cluster.recordNext(true)
	}
	s.isCrashed, s.hasUnsentVote = true, false
	s.write("crash", "")
	s.cluster.flush()
}
