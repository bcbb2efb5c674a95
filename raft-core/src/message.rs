//! The messages between servers: the remote procedure calls and replies of the paper's Figures 2 and 13, and of the
//! dissertation's chapters 3, 6 and 9.

use alloc::boxed::Box;
use alloc::sync::Arc;

use crate::{Configuration, Entries, EntryId, Index, Round, ServerId, Term};

/// A message between two servers.
///
/// The network may lose, delay, duplicate and reorder messages. The receiver validates each message fully before using
/// it ([`Rejected`](crate::Rejected)).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Message {
    /// The sender: candidateId or leaderId in a request.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's current term. A receiver in a lower term adopts it and becomes a follower (P§5.1). The exceptions
    /// are Pre-Vote requests, and vote requests that are ignored because of
    /// [`Options::check_quorum`](crate::Options::check_quorum).
    pub term: Term,
    /// The request or reply.
    pub body: Body,
}

/// The request or reply in a [`Message`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Body {
    /// A candidate asks for a vote (P§5.2).
    RequestVote {
        /// Whether the leader requested this election. If so, contact with a leader does not prevent a vote (D§3.10).
        leadership_transfer: bool,
        /// The index of the candidate's last entry. With `last_log_term`, it shows how up-to-date the log is (P§5.4.1).
        last_log_index: Index,
        /// The term of the candidate's last entry.
        last_log_term: Term,
    },
    /// The reply to [`RequestVote`](Self::RequestVote).
    RequestVoteReply {
        /// Whether the vote was granted.
        vote_granted: bool,
    },
    /// A server asks whether it could win an election, before it increments its term (D§9.6). The request changes no
    /// term or vote.
    PreVote {
        /// The term in which the sender would start an election: its current term plus one.
        next_term: Term,
        /// The index of the sender's last entry.
        last_log_index: Index,
        /// The term of the sender's last entry.
        last_log_term: Term,
    },
    /// The reply to [`PreVote`](Self::PreVote).
    PreVoteReply {
        /// The `next_term` of the request.
        next_term: Term,
        /// Whether the vote would be granted.
        vote_granted: bool,
    },
    /// The leader asks a follower that has all of the leader's entries to start an election at once (D§3.10).
    TimeoutNow,
    /// A leader replicates entries (P§5.3). An append without entries is a heartbeat.
    AppendEntries {
        /// The index of the entry just before the new ones. The receiver must have it, with the same term.
        prev_log_index: Index,
        /// The term of the entry at `prev_log_index`.
        prev_log_term: Term,
        /// The new entries, which all have the same term. There may be none. The first has the index `prev_log_index` +
        /// 1.
        entries: Entries,
        /// The leader's commit index. The receiver commits up to this index, but not beyond `prev_log_index` plus the
        /// number of `entries`.
        leader_commit: Index,
        /// The number of the leader's latest heartbeat round. The reply repeats it, to confirm that the follower still
        /// accepted this leader after the round began (D§6.4).
        round: Round,
    },
    /// The reply to [`AppendEntries`](Self::AppendEntries), or to a snapshot chunk from an older term.
    AppendEntriesReply {
        /// Whether the follower accepted the entries, and if not, where the logs differ.
        outcome: AppendOutcome,
        /// The heartbeat round copied from the request.
        round: Round,
    },
    /// A leader sends a chunk of its snapshot to a follower that needs compacted entries (P§7, Fig. 13).
    InstallSnapshot {
        /// The index of the last entry that the snapshot covers.
        last_included_index: Index,
        /// The term of the last entry that the snapshot covers.
        last_included_term: Term,
        /// The configuration as of the snapshot's last entry: lastConfig (D Fig. 5.3).
        configuration: Arc<Configuration>,
        /// The position of this chunk in the snapshot, in bytes.
        offset: u64,
        /// The chunk's bytes.
        #[cfg_attr(feature = "serde", serde(with = "crate::byte_string"))]
        data: Box<[u8]>,
        /// Whether this is the last chunk.
        done: bool,
        /// The leader's latest heartbeat round, as in [`AppendEntries`](Self::AppendEntries).
        round: Round,
    },
    /// The reply to [`InstallSnapshot`](Self::InstallSnapshot).
    InstallSnapshotReply {
        /// The `last_included_index` of the request, which identifies the snapshot.
        last_included_index: Index,
        /// Whether the follower needs more chunks.
        outcome: SnapshotOutcome,
        /// The heartbeat round copied from the request.
        round: Round,
    },
    /// A follower asks its leader for the index that it must apply before it answers a read (D§6.4).
    ReadIndex {
        /// The follower's id for this request. It must be unique across restarts; see
        /// [`Options::seed`](crate::Options::seed).
        context: u64,
    },
    /// The reply to [`ReadIndex`](Self::ReadIndex).
    ReadIndexReply {
        /// The `context` of the request.
        context: u64,
        /// The read index. `None` if the sender is not the leader or could not confirm its leadership.
        read_index: Option<Index>,
    },
}

/// The result of an append: Figure 2's `success`, with the details that the leader needs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum AppendOutcome {
    /// The follower accepted the append. The logs match up to `match_index`.
    Success {
        /// The append's `prev_log_index` plus the number of its entries. After this index, the follower's log may
        /// continue with entries from another leader.
        match_index: Index,
    },
    /// The entry before the new ones is missing or has another term. The fields let the leader skip back a whole term
    /// in one step (P§5.3, end).
    Conflict {
        /// The `prev_log_index` of the refused append. The leader uses it to ignore outdated replies.
        prev_log_index: Index,
        /// The term of the follower's entry at `prev_log_index`, or `None` if its log is too short.
        conflict_term: Option<Term>,
        /// The follower's first index with `conflict_term` or, if its log is too short, its last index plus one.
        conflict_index: Index,
    },
    /// The append was from an older term. The reply serves only to pass on the follower's newer term (P§5.1).
    StaleTerm,
}

/// A follower's result for a snapshot chunk.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum SnapshotOutcome {
    /// The follower needs more chunks.
    Wants {
        /// The offset of the next snapshot byte that the follower needs.
        offset: u64,
    },
    /// The follower has everything that the snapshot covers: it installed the snapshot or had already committed those
    /// entries.
    Installed,
}

impl Message {
    /// The name of the remote procedure call, as in the paper.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self.body {
            Body::RequestVote { .. } => "RequestVote",
            Body::RequestVoteReply { .. } => "RequestVote reply",
            Body::PreVote { .. } => "PreVote",
            Body::PreVoteReply { .. } => "PreVote reply",
            Body::TimeoutNow => "TimeoutNow",
            Body::AppendEntries { .. } => "AppendEntries",
            Body::AppendEntriesReply { .. } => "AppendEntries reply",
            Body::InstallSnapshot { .. } => "InstallSnapshot",
            Body::InstallSnapshotReply { .. } => "InstallSnapshot reply",
            Body::ReadIndex { .. } => "ReadIndex",
            Body::ReadIndexReply { .. } => "ReadIndex reply",
        }
    }
}

/// Whether a log that ends with `candidate` is at least as up-to-date as one that ends with `own` (P§5.4.1). Terms are
/// compared first, then indexes.
#[must_use]
pub fn at_least_as_up_to_date(candidate: EntryId, own: EntryId) -> bool {
    (candidate.term, candidate.index) >= (own.term, own.index)
}
