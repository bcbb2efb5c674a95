//! Your Raft. Each method handles one event and returns. Take time and randomness from `Server`.

// Remove this line once the methods are written.
#![allow(dead_code, unused_variables)]

use serde_json::Value;

use crate::adapter::Server;
use crate::messages::{
    AppendEntries, AppendEntriesReply, Id, InstallSnapshot, InstallSnapshotReply, RequestVote, RequestVoteReply,
};

/// One server. A crash discards it.
#[derive(Default)]
pub(crate) struct Raft {
    /// Has `id`, `peers`, `current_term`, `voted_for`, `role`, `log`, `commit_index`, `snapshot_index` and `snapshot`.
    /// Calls `send`, `set_timer`, `clear_timer`, `save`, `apply` and `restore`; see adapter.rs.
    pub(crate) server: Server,
    // Add your own fields here.
}

impl Raft {
    fn election_timeout(&self) -> f64 {
        150.0 + self.server.random() * 150.0
    }

    pub(crate) fn on_start(&mut self) {
        // Stage 1: start the election timer, with `self.server.set_timer("election", self.election_timeout())`.
    }

    pub(crate) fn on_timer(&mut self, name: &str) {
        // Stage 1: become a candidate in the next term, vote for yourself, and start the timer again.
        // Send each peer a `RequestVote`.
    }

    pub(crate) fn on_request_vote(&mut self, from: Id, request: RequestVote) -> Option<RequestVoteReply> {
        // Stage 2: return a reply. A granted vote resets the election timer.
        None
    }

    pub(crate) fn on_request_vote_reply(&mut self, from: Id, reply: RequestVoteReply, request: RequestVote) {
        // Stage 2: count the votes.
    }

    pub(crate) fn on_append_entries(&mut self, from: Id, request: AppendEntries) -> Option<AppendEntriesReply> {
        // Stage 3: accept the leader, and return a reply.
        None
    }

    pub(crate) fn on_append_entries_reply(&mut self, from: Id, reply: AppendEntriesReply, request: AppendEntries) {
        // Stage 4: step down for a higher term.
    }

    pub(crate) fn on_propose(&mut self, command: String) {
        // Stage 5: a leader appends the command to its log.
    }

    pub(crate) fn on_compact(&mut self, index: usize, data: Value) {
        // Stage 11: replace the log up to `index` by the snapshot `data`.
    }

    pub(crate) fn on_install_snapshot(&mut self, from: Id, request: InstallSnapshot) -> Option<InstallSnapshotReply> {
        // Stage 11: install the snapshot, and return a reply.
        None
    }

    pub(crate) fn on_install_snapshot_reply(
        &mut self,
        from: Id,
        reply: InstallSnapshotReply,
        request: InstallSnapshot,
    ) {
        // Stage 11: the follower now has the log up to the snapshot.
    }
}
