package labrpc

// WithStateOf adds the user's method PlaygroundState to an adapter, if the Raft has it.
func WithStateOf(raft any, adapter Adapter) Adapter {
	own, isDescribed := raft.(described)
	if !isDescribed {
		return adapter
	}
	return struct {
		Adapter
		described
	}{adapter, own}
}

// Step changes whenever all goroutines have waited. It shows whether a call has blocked.
func Step() int { return wakes }

// ReportsEntries is true if the host sees entries in this server's log. It is false during the survey.
func ReportsEntries() bool { return len(reported.Log) > 0 }
