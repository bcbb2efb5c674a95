package raft

import "time"

const (
    TICK = 25 * time.Millisecond
)
