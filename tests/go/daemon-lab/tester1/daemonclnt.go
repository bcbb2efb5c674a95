package tester

import (
	"flag"

	"daemons/labrpc"
)

var Step = flag.Int("step", 1, "an option of the daemon")

// DaemonClnt stands for a process, which `raft-sim lab` must replace.
type DaemonClnt struct{}

func runDaemon(*labrpc.Network, string, []string, string, Tgid, int, []string) (*DaemonClnt, error) {
	panic("a process was started")
}
