// Package counter is a server without Kill, as in the lab of 2026.
package counter

import (
	"fmt"
	"time"

	"daemons/labrpc"
	tester "daemons/tester1"
)

type Counter struct {
	step int
	disk *tester.Persister
	self *labrpc.ClientEnd
}

type Number struct{ Value int }

// remembered would be separate in each process.
var remembered int

func NewServer(_ *tester.TesterClnt, ends []*labrpc.ClientEnd, _ tester.Tgid, _ int, disk *tester.Persister) []any {
	return []any{&Counter{*tester.Step, disk, ends[0]}}
}

// Add counts in the length of the saved state.
func (c *Counter) Add(_, sum *Number) {
	sum.Value = c.disk.RaftStateSize() + c.step
	c.disk.Save(make([]byte, sum.Value), nil)
}

// Tick starts loops that take no lock and never end.
func (c *Counter) Tick(_, _ *Number) {
	go func() {
		for {
			fmt.Println("sleeps")
			time.Sleep(time.Second)
		}
	}()
	go func() {
		for range time.Tick(time.Second) {
			fmt.Println("ticks")
		}
	}()
}

// Flood calls a peer without pause.
func (c *Counter) Flood(_, sum *Number) {
	for start := time.Now(); time.Since(start) < time.Second; {
		c.self.Call("Raft.Add", &Number{}, sum)
	}
}

func (c *Counter) Hang(_, _ *Number) { select {} }

func (c *Counter) Swap(next, previous *Number) {
	previous.Value, remembered = remembered, next.Value
}
