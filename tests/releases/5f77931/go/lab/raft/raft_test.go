package raft

import (
	"flag"
	"math/rand"
	"os"
	"strings"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		heartbeatInterval, electionTimeout = heartbeatInterval/5, electionTimeout/5
	}
	os.Exit(m.Run())
}

func connectedCluster(t *testing.T, size, snapshotEvery int) *cluster {
	c := newCluster(t, size, snapshotEvery)
	for id := range c.servers {
		c.connect(true, id)
	}
	return c
}

func TestIsolatedLeaderIsReplaced3A(t *testing.T) {
	c := connectedCluster(t, 3, 0)
	c.connect(false, c.leader())
	c.leader()
}

func TestCommandsReachAllServers3B(t *testing.T) {
	c := connectedCluster(t, 3, 0)
	for _, command := range []interface{}{7, "say \"é\"\n", strings.Repeat("long", 5000)} {
		c.agree(command)
	}
}

func TestUncommittedEntriesAreReplaced3B(t *testing.T) {
	c := connectedCluster(t, 5, 0)
	c.agree("x=1")
	old := c.leader()
	c.connect(false, old)
	c.servers[old].Start("x=2")
	c.agree("x=3")
	c.connect(true, old)
	c.agree("x=4")
}

func crashRepeatedly(c *cluster) {
	for round := 0; round < 4; round++ {
		c.servers[c.leader()].Start(-round)
		id := rand.Intn(len(c.servers))
		time.Sleep(time.Duration(rand.Intn(3)) * time.Millisecond)
		disk := c.crash(id)
		for i := 1; i <= 4; i++ {
			c.agree(10*round + i)
		}
		c.start(id, disk)
		c.connect(true, id)
	}
	c.agree("end")
}

func TestCommandsSurviveCrashes3C(t *testing.T)  { crashRepeatedly(connectedCluster(t, 5, 0)) }
func TestSnapshotsSurviveCrashes3D(t *testing.T) { crashRepeatedly(connectedCluster(t, 3, 3)) }
