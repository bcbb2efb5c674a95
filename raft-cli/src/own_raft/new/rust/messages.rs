//! The messages of Figures 2 and 13 of the Raft paper. You may add fields.
//! For a new type of request, implement `Request`, and add it to `handle` in main.rs.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// A server id. The first server is 1.
pub(crate) type Id = usize;

pub(crate) trait Request: Serialize {
    const TYPE: &'static str;
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    pub(crate) term: u64,
    /// `None` in a no-op.
    pub(crate) command: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RequestVote {
    pub(crate) term: u64,
    pub(crate) last_log_index: usize,
    pub(crate) last_log_term: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RequestVoteReply {
    pub(crate) term: u64,
    pub(crate) vote_granted: bool,
}

impl Request for RequestVote {
    const TYPE: &'static str = "RequestVote";
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct AppendEntries {
    pub(crate) term: u64,
    pub(crate) prev_log_index: usize,
    pub(crate) prev_log_term: u64,
    pub(crate) entries: Vec<Entry>,
    pub(crate) leader_commit: usize,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct AppendEntriesReply {
    pub(crate) term: u64,
    pub(crate) success: bool,
}

impl Request for AppendEntries {
    const TYPE: &'static str = "AppendEntries";
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct InstallSnapshot {
    pub(crate) term: u64,
    pub(crate) last_included_index: usize,
    pub(crate) last_included_term: u64,
    pub(crate) data: Value,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct InstallSnapshotReply {
    pub(crate) term: u64,
}

impl Request for InstallSnapshot {
    const TYPE: &'static str = "InstallSnapshot";
}
