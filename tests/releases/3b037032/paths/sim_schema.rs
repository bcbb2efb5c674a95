//! The public paths that raft-sim adds with `schema`.

types! {
    raft_sim::Scenario: members [schema];
}
