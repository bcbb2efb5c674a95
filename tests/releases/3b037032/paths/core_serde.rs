//! The public paths that raft-core adds with `serde`.

types! {
    raft_core::AppendOutcome: traits [Serialize DeserializeOwned];
    raft_core::AppendRefusal: traits [Serialize];
    raft_core::Body: traits [Serialize DeserializeOwned];
    raft_core::Change: traits [Serialize DeserializeOwned];
    raft_core::Command: traits [Serialize DeserializeOwned];
    raft_core::CommitReason: traits [Serialize];
    raft_core::Configuration: traits [Serialize DeserializeOwned];
    raft_core::Durable: traits [Serialize DeserializeOwned];
    raft_core::Entries: traits [Serialize DeserializeOwned];
    raft_core::Entry: traits [Serialize DeserializeOwned];
    raft_core::EntryId: traits [Serialize DeserializeOwned];
    raft_core::Event: traits [Serialize];
    raft_core::Ignored: traits [Serialize];
    raft_core::Index: traits [Serialize DeserializeOwned];
    raft_core::InvalidConfiguration: traits [Serialize];
    raft_core::Log: traits [Serialize DeserializeOwned];
    raft_core::LogWrite: traits [Serialize DeserializeOwned];
    raft_core::Majority: traits [Serialize];
    raft_core::Members: traits [Serialize];
    raft_core::Message: traits [Serialize DeserializeOwned];
    raft_core::NewConfiguration: traits [Serialize];
    raft_core::Payload: traits [Serialize DeserializeOwned];
    raft_core::ReadFailure: traits [Serialize];
    raft_core::ReadId: traits [Serialize DeserializeOwned];
    raft_core::Rejected: traits [Serialize];
    raft_core::RoleName: traits [Serialize];
    raft_core::Round: traits [Serialize DeserializeOwned];
    raft_core::Rule: traits [Serialize DeserializeOwned];
    raft_core::Save: traits [Serialize DeserializeOwned];
    raft_core::SaveNumber: traits [Serialize DeserializeOwned];
    raft_core::Section: traits [Serialize];
    raft_core::ServerId: traits [Serialize DeserializeOwned];
    raft_core::Snapshot: traits [Serialize DeserializeOwned];
    raft_core::SnapshotOutcome: traits [Serialize DeserializeOwned];
    raft_core::StepDown: traits [Serialize];
    raft_core::Tally: traits [Serialize];
    raft_core::Term: traits [Serialize DeserializeOwned];
    raft_core::Time: traits [Serialize DeserializeOwned];
    raft_core::TimerReset: traits [Serialize];
    raft_core::VoteRefusal: traits [Serialize];
}
