package raft

// The test cluster. As in the labs, this file is part of the package although only tests use it.

import (
	"math/rand"
	"sync"
	"testing"
	"time"

	"6.824/labrpc"
)

type cluster struct {
	t             *testing.T
	snapshotEvery int

	lock      sync.Mutex
	servers   []*Raft
	connected []bool
	applied   []int
	commands  map[int]interface{}
	diverged  bool
}

// newCluster starts disconnected servers.
func newCluster(t *testing.T, size, snapshotEvery int) *cluster {
	c := &cluster{t: t, snapshotEvery: snapshotEvery, commands: map[int]interface{}{}}
	c.servers, c.connected, c.applied = make([]*Raft, size), make([]bool, size), make([]int, size)
	for id := range c.servers {
		c.start(id, &Persister{})
	}
	t.Cleanup(func() {
		for id := range c.servers {
			c.crash(id)
		}
		c.lock.Lock()
		defer c.lock.Unlock()
		if c.diverged {
			t.Error("two servers applied different commands at one index")
		}
	})
	return c
}

func (c *cluster) start(id int, disk *Persister) {
	c.lock.Lock()
	defer c.lock.Unlock()
	var rf *Raft
	ends := make([]*labrpc.ClientEnd, len(c.servers))
	for peer := range ends {
		peer := peer
		ends[peer] = &labrpc.ClientEnd{Travel: func() interface{} {
			time.Sleep(time.Duration(rand.Intn(3)) * time.Millisecond)
			c.lock.Lock()
			defer c.lock.Unlock()
			if c.servers[id] != rf || !c.connected[id] || !c.connected[peer] || rand.Intn(20) == 0 {
				return nil
			}
			return c.servers[peer]
		}}
	}
	applyCh := make(chan ApplyMsg)
	rf = Make(ends, id, disk, applyCh)
	c.servers[id] = rf
	go c.apply(rf, applyCh)
}

func (c *cluster) apply(rf *Raft, applyCh chan ApplyMsg) {
	for message := range applyCh {
		c.lock.Lock()
		index := message.SnapshotIndex
		if message.CommandValid {
			index = message.CommandIndex
			if other, known := c.commands[index]; known && other != message.Command {
				c.diverged = true
			}
			c.commands[index] = message.Command
		}
		c.applied[rf.me] = index
		c.lock.Unlock()
		if c.snapshotEvery > 0 && index%c.snapshotEvery == 0 {
			rf.Snapshot(index, []byte("state"))
		}
	}
}

func (c *cluster) connect(connected bool, ids ...int) {
	c.lock.Lock()
	defer c.lock.Unlock()
	for _, id := range ids {
		c.connected[id] = connected
	}
}

// crash returns the server's disk.
func (c *cluster) crash(id int) *Persister {
	c.connect(false, id)
	defer c.servers[id].Kill()
	return c.servers[id].persister.Copy()
}

func (c *cluster) waitFor(what string, done func() bool) {
	for start := time.Now(); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Since(start) > time.Minute {
			c.t.Fatalf("no %s within a minute", what)
		}
	}
}

func (c *cluster) leader() (leader int) {
	c.waitFor("leader", func() bool {
		for leader = range c.servers {
			if _, leads := c.servers[leader].GetState(); leads && c.connected[leader] {
				return true
			}
		}
		return false
	})
	return leader
}

// agree proposes a command until all connected servers have applied it.
func (c *cluster) agree(command interface{}) {
	index, retry := 0, time.Time{}
	c.waitFor("agreement", func() bool {
		if time.Now().After(retry) {
			index, _, _ = c.servers[c.leader()].Start(command)
			retry = time.Now().Add(2 * electionTimeout)
		}
		c.lock.Lock()
		defer c.lock.Unlock()
		for id, applied := range c.applied {
			if c.connected[id] && applied < index {
				return false
			}
		}
		return c.commands[index] == command
	})
}
