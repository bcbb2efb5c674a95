package labtrace

import "time"

// lockedMax is how long a change waits for a cause that a locked server may hold.
const lockedMax = 2 * time.Second

// id is an entry's index and term.
type id [2]int

// election is a term and a candidate.
type election [2]int

// cluster is the trace of one test.
type cluster struct {
	output
	goroutine string
	servers   []*server
	// entries has the first command that was seen for each entry.
	entries map[id]string
	// committed has the terms of the committed entries by index.
	committed []int
	// votes counts all votes, and sentVotes those in the trace.
	votes, sentVotes map[election]int
	won              map[election]bool
}

func newCluster(goroutine, test string, count int) *cluster {
	return &cluster{
		output: newOutput(test, count), goroutine: goroutine, servers: make([]*server, count), entries: map[id]string{},
		committed: []int{0}, votes: map[election]int{}, sentVotes: map[election]int{}, won: map[election]bool{},
	}
}

// observeAll looks for causes on all servers, and records what need not wait any longer.
func (c *cluster) observeAll() {
	for _, s := range c.servers {
		if s != nil && !c.isDiscarded {
			s.observe()
		}
	}
	c.recordChanges(true)
}

// recordChanges records changes in the order of their causes, and reports whether none is left.
func (c *cluster) recordChanges(areAllObserved bool) bool {
	lock.Lock()
	defer lock.Unlock()
	defer c.discardOnPanic()
	for !c.isDiscarded && (c.recordNext(false) || areAllObserved && !c.waitsForLock() && c.recordNext(true)) {
	}
	c.flush()
	return c.isDiscarded || c.oldest() == nil
}

// recordNext records a change whose cause is known. If there is none and force is set, it records the oldest.
func (c *cluster) recordNext(force bool) bool {
	var next *server
	for _, s := range c.servers {
		if s != nil && len(s.queue) > 0 && !s.lacksCause(s.queue[0].state) && (next == nil || s.queue[0].at.Before(next.queue[0].at)) {
			next = s
		}
	}
	if next == nil && force {
		if next = c.oldest(); next != nil && c.hasLockedServer(next) {
			panic(doubt("a server kept its lock, so the cause of another server's change is unknown"))
		}
	}
	if next != nil {
		first := next.queue[0]
		next.queue = next.queue[1:]
		next.record(first)
	}
	return next != nil
}

func (c *cluster) oldest() (oldest *server) {
	for _, s := range c.servers {
		if s != nil && len(s.queue) > 0 && (oldest == nil || s.queue[0].at.Before(oldest.queue[0].at)) {
			oldest = s
		}
	}
	return oldest
}

// waitsForLock is true if a message may have left a critical section that is still open.
func (c *cluster) waitsForLock() bool {
	oldest := c.oldest()
	return oldest != nil && c.hasLockedServer(oldest) && time.Since(oldest.queue[0].at) < lockedMax
}

func (c *cluster) hasLockedServer(except *server) bool {
	for _, s := range c.servers {
		if s != nil && s != except && !s.isCrashed && (s.isObserving || s.isLocked()) {
			return true
		}
	}
	return false
}

// lacksCause reports whether a state relies on a step of another server that is not in the trace.
func (s *server) lacksCause(now state) bool {
	c, before := s.cluster, s.recorded
	if now.leads {
		return !before.leads && 2*c.sentVotes[election{now.Term, s.me}] <= len(c.servers) ||
			now.Commit > before.Commit && now.Commit >= len(c.committed) && !s.isOnMajority(now, now.Commit)
	}
	isNewVote := now.Term != before.Term || now.Vote != before.Vote
	return len(now.Log) > 0 && !c.knowsLast(now) || max(min(now.Commit, now.LastIndex()), now.Base) >= len(c.committed) ||
		isNewVote && now.Term > 0 && now.Vote >= 0 && now.Vote != s.me && c.sentVotes[election{now.Term, now.Vote}] == 0
}

// isOnMajority reports whether the leader and enough others have stored an entry.
func (s *server) isOnMajority(leader state, index int) bool {
	c, copies := s.cluster, 1
	for _, other := range c.servers {
		if other == nil || other == s {
			continue
		}
		stored := other.recorded
		if c.hasSaves {
			stored = other.recordedDisk
		}
		if index <= stored.LastIndex() && c.id(stored, index) == c.id(leader, index) {
			copies++
		}
	}
	return 2*copies > len(c.servers)
}

// id returns the entry at an index of a server's log or snapshot.
func (c *cluster) id(s state, index int) id {
	switch {
	case index > s.Base && index <= s.LastIndex():
		return id{index, s.Log[index-s.Base-1].Term}
	case index >= 0 && index < len(c.committed):
		return id{index, c.committed[index]}
	}
	panic(doubt("a snapshot covers entries that no server was seen to commit"))
}

func (c *cluster) knowsLast(s state) bool {
	_, isKnown := c.entries[c.last(s)]
	return isKnown
}

// isAligned reports whether a log that follows a snapshot starts with a known entry, as it does if its index is read correctly.
func (c *cluster) isAligned(s state) bool {
	if len(s.Log) == 0 {
		return true
	}
	command, isKnown := c.entries[c.id(s, s.Base+1)]
	return isKnown && command == s.Log[0].Command
}

func (c *cluster) last(s state) id { return c.id(s, s.LastIndex()) }
