package labtrace

import (
	"fmt"
	"strconv"
)

// start records the state that Make has set up or restored.
func (s *server) start(now state) {
	c := s.cluster
	isRestart := c.servers[s.me] != nil
	c.servers[s.me], s.recorded.vote, s.recordedDisk.vote = s, -1, -1
	if !isRestart {
		if now.lastIndex() != 0 || now.commit != 0 {
			panic(doubt("a new server appears to have entries"))
		}
		s.queue = append(s.queue, change{state: now})
		return
	}
	if len(now.log) > 0 && !c.knowsLast(now) || !c.isAligned(now) {
		panic(doubt("a restarted server appears to have entries that no server had"))
	}
	now.commit = now.base
	s.recorded, s.recordedDisk = now, now
	s.write("restart", c.diskFields(now)+`,"snapshot":`+c.id(now, now.base).String())
}

// record writes the events that lead from the server's previous state to this one.
func (s *server) record(next change) {
	c, before, now := s.cluster, s.recorded, next.state
	now.commit = max(now.commit, now.base)
	if before.leads && !now.leads && now.base == before.base && len(now.log) > len(before.log) && c.last(now)[1] == before.term {
		// Two critical sections were read as one: the leader appended, and then it stepped down.
		s.writeLog(before, now)
		before.log = now.log
	}
	if now.term != before.term {
		s.write("term", member("term", now.term))
	} else if before.leads && !now.leads {
		s.write("step_down", "")
	}
	if now.term != before.term || now.vote != before.vote {
		s.recorded.term, s.recorded.vote = now.term, now.vote
		s.noteVote()
	}
	if now.leads && (!before.leads || now.term != before.term) {
		s.sendDecidingVotes()
		s.write("leader", member("term", now.term))
	}
	s.writeLog(before, now)
	s.recorded = now
	if next.saved != nil {
		s.save(*next.saved, now.base != before.base)
	}
	if !c.hasSaves && len(c.won) > 0 || s.recordedDisk.term == now.term && s.recordedDisk.vote == now.vote {
		s.sendVote()
	}
	// A follower's commit index may pass its log for a moment, which does no harm until it applies those entries.
	if s.recorded.commit = min(now.commit, max(now.lastIndex(), before.commit)); s.recorded.commit != before.commit {
		s.write("commit", member("index", s.recorded.commit))
		for len(c.committed) <= min(now.commit, now.lastIndex()) {
			c.committed = append(c.committed, c.id(now, len(c.committed))[1])
		}
	}
}

func (s *server) writeLog(before, now state) {
	c, old := s.cluster, before.log
	if now.base != before.base {
		last := c.id(now, now.base)
		s.write("snapshot", `,"last":`+last.String())
		if covered := now.base - before.base; covered > 0 && covered <= len(old) && c.id(before, now.base) == last {
			old = old[covered:]
		} else {
			old = nil
		}
	}
	same := 0
	if len(old) > 0 && len(now.log) > 0 && &old[0] == &now.log[0] {
		same = min(len(old), len(now.log))
	}
	for same < min(len(old), len(now.log)) && old[same] == now.log[same] {
		same++
	}
	// Either the server compacts wrongly, which the tests will show, or its offset is misread.
	if now.base != before.base && !c.isAligned(now) {
		panic(doubt("the log does not continue the snapshot as expected"))
	}
	from := now.base + same + 1
	if same < len(now.log) {
		var list []byte
		for i, added := range now.log[same:] {
			if _, isKnown := c.entries[id{from + i, added.term}]; !isKnown {
				c.entries[id{from + i, added.term}] = added.command
			}
			list = fmt.Appendf(list, ",[%d,%s]", added.term, commandValue(added.command))
		}
		s.write("append", member("from", from)+`,"entries":[`+string(list[1:])+"]")
	} else if same < len(old) {
		s.write("truncate", member("from", from))
	}
}

func (s *server) save(disk state, hasCompacted bool) {
	c := s.cluster
	if hasCompacted || disk.base != s.recorded.base || len(disk.log) > 0 && !c.knowsLast(disk) {
		// The save may have seen the log in the middle of a change.
		disk.base, disk.log = s.recorded.base, s.recorded.log
	}
	c.observeSaves()
	if fields := c.diskFields(disk); fields != c.diskFields(s.recordedDisk) {
		s.write("save", fields)
	}
	s.recordedDisk = disk
}

// noteVote handles a new value of votedFor. The lock does not show when a vote is sent, and a server may save it in a
// later critical section. A vote therefore enters the trace once it is saved, or once another server has acted on it.
func (s *server) noteVote() {
	c, now := s.cluster, s.recorded
	vote := election{now.term, now.vote}
	// Some solutions also store the leader in votedFor, which is no vote.
	if s.hasUnsentVote = now.term > 0 && !c.won[vote] && (now.vote == s.me || c.votes[vote] > 0); !s.hasUnsentVote {
		return
	}
	c.votes[vote]++
	if candidate := c.servers[now.vote]; candidate == s {
		s.write("candidate", "")
	} else if candidate.recorded.term == now.term && candidate.recorded.vote == now.vote {
		candidate.sendVote()
	}
}

// sendDecidingVotes writes the unsaved votes for a new leader, if it has no majority without them.
func (s *server) sendDecidingVotes() {
	c, vote := s.cluster, election{s.recorded.term, s.me}
	c.won[vote] = true
	var unsent []*server
	for _, voter := range c.servers {
		if voter != nil && voter != s && voter.hasUnsentVote && vote == (election{voter.recorded.term, voter.recorded.vote}) {
			unsent = append(unsent, voter)
		}
	}
	if 2*(c.votes[vote]-len(unsent)) <= len(c.servers) {
		for _, voter := range unsent {
			voter.sendVote()
		}
	}
}

func (s *server) sendVote() {
	if now := s.recorded; s.hasUnsentVote {
		s.write("vote", member("term", now.term)+member("for", now.vote+1))
		s.hasUnsentVote = false
		s.cluster.sentVotes[election{now.term, now.vote}]++
	}
}

func (c *cluster) diskFields(s state) string {
	fields := member("term", s.term)
	if s.term > 0 && s.vote >= 0 && s.vote < len(c.servers) {
		fields += member("vote", s.vote+1)
	}
	return fields + `,"last":` + c.last(s).String()
}

func member(name string, value int) string { return `,"` + name + `":` + strconv.Itoa(value) }

func (i id) String() string { return "[" + strconv.Itoa(i[0]) + "," + strconv.Itoa(i[1]) + "]" }
