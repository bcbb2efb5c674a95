//! The public paths that raft-core adds with `rule-switches`.

paths! {
    raft_core { RuleSet }
}

types! {
    raft_core::RuleSet: traits [Clone Copy Default Eq Send Sync Debug Hash] members [contains];
    raft_core::Server: members [disabled_rules with_disabled_rules with_start_state];
}
