//! The public paths that raft-core adds with `mutations`.

types! {
    raft_core::Options: fields [broken];
}
