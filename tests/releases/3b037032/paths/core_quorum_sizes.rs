//! The public paths that raft-core adds with `quorum-sizes`.

types! {
    raft_core::Server: members [with_quorum_sizes];
}
