package labtime

import (
	"strings"
	"time"
)

// The lab's reliable network has no delay, so a client that never pauses would make endless calls at one moment.
// Calls on one ClientEnd therefore keep an interval after a first burst. A caller that is slower anyway never waits.
const (
	raftInterval = 2 * time.Millisecond
	raftBurst    = 100 * raftInterval

	// The labs' speed tests allow 33 ms per operation of a single client.
	clientInterval = 10 * time.Millisecond
	clientBurst    = 5 * clientInterval
	// The interval grows with the number of busy clients, but stays below the usual timeouts.
	clientIntervalMax = 50 * time.Millisecond
)

var (
	start          = time.Now()
	waitingClients int
)

// Pace limits the rate of calls on one ClientEnd.
type Pace struct {
	// due is the time by which the calls so far would be over, if all had kept their interval.
	due time.Duration
}

// Wait delays a call by at most one interval.
func (p *Pace) Wait(method string) {
	if strings.HasPrefix(method, "Raft.") {
		time.Sleep(p.delay(raftInterval, raftBurst))
		return
	}
	waitingClients++
	time.Sleep(p.delay(min(time.Duration(waitingClients)*clientInterval, clientIntervalMax), clientBurst))
	waitingClients--
}

func (p *Pace) delay(interval, burst time.Duration) time.Duration {
	now := time.Since(start)
	p.due = min(max(p.due, now), now+burst+interval) + interval
	return p.due - interval - burst - now
}
