//! The public paths that raft-sim adds with `trace` and `harm`.

types! {
    raft_sim::recording::Recorder: members [harm];
    raft_sim::trace::Trace: members [harm];
}
