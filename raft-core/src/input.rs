//! The inputs of a server, and the reasons for rejecting one.

use core::fmt;

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::configuration::InvalidConfiguration;
use crate::{Command, EntryId, Index, Message, ReadId, SaveNumber, ServerId, Term};

/// An input for [`Server::step`](crate::Server::step).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    /// Runs the timers that are due. None is due before [`Server::next_wake_up`](crate::Server::next_wake_up).
    WakeUp,
    /// A message has arrived.
    Receive(Message),
    /// Appends this command to the log. Only a leader accepts it.
    Propose(Command),
    /// Appends these commands in order, so that they can be saved, sent and applied together. Only a leader accepts it.
    /// A batch has at least one command and at most [`Entries::LEN_MAX`](crate::Entries::LEN_MAX).
    ProposeBatch(Vec<Command>),
    /// Reports that all saves up to and including this one are durable.
    Saved(SaveNumber),
    /// Transfers leadership to the given server (D§3.10). The leader brings that server up to date, then asks it to
    /// start an election at once. Proposals are rejected meanwhile. After the longest election timeout, the leader
    /// aborts the transfer and continues to lead.
    Transfer(ServerId),
    /// Changes the members. Only a leader accepts it.
    ///
    /// With [`Change::catch_up`], new voters first catch up as learners (D§4.2.1). If they are all learners already,
    /// the leader appends no entry for the change until they have caught up.
    ///
    /// Adding or removing one voter takes one step (D§4.1); larger changes use joint consensus (P§6). The change is
    /// complete when a non-joint configuration with the requested members is applied.
    Reconfigure(Change),
    /// Leaves a joint configuration that was entered with [`Change::stays_joint`].
    LeaveJoint,
    /// Starts a linearizable read (D§6.4). [`Effect::ReadReady`](crate::Effect::ReadReady) reports when the state
    /// machine can answer it. A follower gets the read index from its leader. Pending reads must have distinct ids.
    Read(ReadId),
    /// Replaces the log up to an applied index with a snapshot of the state machine (P§7).
    Compact {
        /// The index of the last entry that the snapshot covers.
        upto: Index,
        /// The serialized state machine at that index.
        data: Arc<[u8]>,
    },
    /// Expires the election timer now. This is safe for Raft itself (P§5.2), but an early election could make a lease
    /// read stale. With [`Options::lease_reads`](crate::Options::lease_reads), this input is therefore rejected while a
    /// leader may still rely on this server not to start an election.
    TimeOut,
    /// Sends heartbeats to all followers now, before they are due (P§5.2). The replies reveal lost appends. Only a
    /// leader accepts it.
    Heartbeat,
}

/// A membership change, given as the complete list of members after the change.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Change {
    /// The voters, in any order.
    pub voters: Vec<ServerId>,
    /// The learners, in any order.
    pub learners: Vec<ServerId>,
    /// Whether new voters first catch up as learners (D§4.2.1). Otherwise they count towards quorums at once, and
    /// commits may stall until they have the log.
    pub catch_up: bool,
    /// Whether joint consensus, if it is needed, lasts until [`Input::LeaveJoint`].
    pub stays_joint: bool,
}

impl Change {
    /// Creates a change to these voters and no learners. New voters catch up first. If joint consensus is needed, the
    /// leader leaves it automatically.
    #[must_use]
    pub fn to_voters(voters: impl IntoIterator<Item = ServerId>) -> Self {
        Self { voters: voters.into_iter().collect(), learners: Vec::new(), catch_up: true, stays_joint: false }
    }
}

/// The reason why an input was rejected. The server's state is unchanged.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Rejected {
    /// The input needs a leader (P§5.3), and this server is not one. A follower accepts reads if it knows its leader.
    NotLeader {
        /// The leader of the current term, if known. Retry there.
        leader: Option<ServerId>,
    },
    /// A leadership transfer is in progress (D§3.10), or a leader that removes itself is about to start one.
    TransferUnderWay {
        /// The target of the transfer. A leader that removes itself names the voter with the highest matchIndex.
        to: ServerId,
    },
    /// The target of a leadership transfer must be another voter.
    NoTransferTo {
        /// The requested target.
        to: ServerId,
    },
    /// [`Input::TimeOut`] was passed to a leader, which has no election timer (P§5.2).
    LeaderHasNoElectionTimer,
    /// This server heard from a leader, or started, so recently that a leader's lease may still be valid (D§6.4.1).
    LeaseMayRun {
        /// The time since this server last heard from a leader or started, in microseconds.
        us_ago: u64,
    },
    /// This server cannot start an election, because it is not a voter. A removed voter can start one until it knows
    /// that its removal is committed (D§4.2.2).
    NotAVoter,
    /// Another membership change is in progress (D§4.1). The latest configuration is uncommitted or joint, or learners
    /// are catching up.
    ChangeUnderWay {
        /// The index of the latest configuration.
        index: Index,
        /// A learner that the change waits for, if any.
        learner: Option<ServerId>,
    },
    /// The leader has not yet committed an entry of its own term. If it changed the members now, two leaders could end
    /// up with majorities that do not overlap (a bug in D§4.1, found in 2015).
    NothingCommittedInTerm {
        /// The leader's term.
        term: Term,
    },
    /// The configuration already has the requested members.
    NothingToChange,
    /// [`Input::LeaveJoint`] was passed, but the current configuration is not joint.
    NotJoint,
    /// The requested members are not a valid configuration.
    InvalidMembers(InvalidConfiguration),
    /// A batch is empty or has more than [`Entries::LEN_MAX`](crate::Entries::LEN_MAX) commands.
    BatchSize {
        /// The number of commands in the batch.
        found: usize,
    },
    /// A snapshot must end at an applied index, and after the previous snapshot.
    CannotCompact {
        /// The requested index.
        upto: Index,
        /// The last index of the previous snapshot, or zero without one.
        snapshot: Index,
        /// The last index applied.
        applied: Index,
    },
    /// No election can start, because the term has reached [`Term::LIMIT`].
    TermsUsedUp,
    /// [`Input::Saved`] reports a save that the server has not requested.
    UnknownSave {
        /// The reported save.
        claimed: SaveNumber,
        /// The last requested save.
        issued: SaveNumber,
    },
    /// The message is for another server.
    NotForThisServer {
        /// The message's receiver.
        to: ServerId,
    },
    /// The message's sender is this server.
    FromItself,
    /// A reply or a forwarded read comes from a server outside this server's configuration. This is normal for a late
    /// reply from a removed server.
    UnknownSender {
        /// The message's sender.
        from: ServerId,
    },
    /// The configuration in a snapshot or an entry has no voters. A server that joins a cluster starts without a
    /// configuration. It rejects [`Input::Compact`] for this reason until it has applied a configuration entry or
    /// restored a snapshot.
    ConfigurationWithoutVoters,
    /// A follower requests an offset beyond the end of the snapshot.
    AbsurdOffset {
        /// The requested offset, in bytes.
        offset: u64,
        /// The size of the snapshot, in bytes.
        at_most: u64,
    },
    /// A number exceeds its limit, such as [`Term::LIMIT`], [`Index::LIMIT`] or the leader's latest heartbeat round.
    OutOfRange {
        /// The name of the field.
        field: &'static str,
        /// The value found.
        found: u64,
        /// The largest accepted value.
        limit: u64,
    },
    /// A message names an impossible entry: exactly one of its index and term is zero, or a snapshot ends at index
    /// zero.
    NoSuchEntry {
        /// The impossible index and term.
        entry: EntryId,
    },
    /// An entry's term is zero or lower than that of an earlier entry. Terms in a log never decrease (P§5.3).
    TermFalls {
        /// The index of the entry.
        index: Index,
        /// The entry's term.
        found: Term,
        /// The term of the earlier entry.
        after: Term,
    },
    /// An entry's term is higher than its sender's term.
    EntryFromTheFuture {
        /// The entry's term.
        found: Term,
        /// The message's term.
        sender: Term,
    },
    /// Two servers act as leader in the same term: Election Safety is already violated (P§5.2).
    SecondLeader {
        /// The known leader of the term.
        known: ServerId,
        /// The message's sender.
        claims: ServerId,
    },
    /// The append or snapshot would replace an entry that this server knows to be committed (P§5.4.3).
    WouldEraseCommitted {
        /// The first index at which a conflict was found.
        index: Index,
        /// This server's commit index.
        commit_index: Index,
    },
    /// The log has an entry with the same index and term but another payload. A leader creates at most one entry per
    /// index in its term (P§5.3).
    TwoContents {
        /// The entry.
        entry: EntryId,
    },
    /// A follower's reply names an index that the leader cannot have sent.
    AckPastTheEnd {
        /// The index in the reply.
        claimed: Index,
        /// The leader's last index or, for a snapshot reply, its last applied index.
        last: Index,
    },
    /// The reply that refuses an append has an invalid hint. `conflict_index` must be from 1 to `prev_log_index`, and
    /// `conflict_term` from 1 to the message's term.
    AbsurdConflict {
        /// The index at which the logs differ.
        prev_log_index: Index,
        /// The follower's hint: the index from which the leader should retry.
        conflict_index: Index,
    },
    /// The proposal would exceed [`Limits::uncommitted_bytes_max`](crate::Limits::uncommitted_bytes_max). The leader is
    /// overloaded or has no quorum.
    TooMuchUncommitted {
        /// The size of the uncommitted commands in bytes, including the rejected proposal.
        found: usize,
        /// The limit.
        limit: usize,
    },
}

impl fmt::Display for Rejected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::NotLeader { leader: Some(leader) } => write!(f, "not the leader; try {leader}"),
            Self::NotLeader { leader: None } => f.write_str("not the leader; no leader is known"),
            Self::TransferUnderWay { to } => write!(f, "a leadership transfer to {to} is in progress"),
            Self::NoTransferTo { to } => write!(f, "cannot transfer leadership to {to}; expected another voter"),
            Self::LeaderHasNoElectionTimer => f.write_str("a leader has no election timer"),
            Self::LeaseMayRun { us_ago } => {
                write!(f, "a lease from {us_ago} µs ago may be valid; wait for the election timeout")
            }
            Self::NotAVoter => f.write_str("not a voter"),
            Self::ChangeUnderWay { learner: Some(learner), .. } => {
                write!(f, "the promotion of {learner} is waiting; try again once it catches up or the leader gives up")
            }
            Self::ChangeUnderWay { index, learner: None } => {
                write!(f, "the membership change at index {index} is in progress")
            }
            Self::NothingCommittedInTerm { term } => {
                write!(f, "no entry of term {term} is committed yet; change the members after that")
            }
            Self::NothingToChange => f.write_str("the configuration already has these members"),
            Self::NotJoint => f.write_str("the configuration is not joint"),
            Self::InvalidMembers(invalid) => invalid.fmt(f),
            Self::BatchSize { found } => {
                write!(f, "a batch of {found} commands; expected 1 to {}", crate::Entries::LEN_MAX)
            }
            Self::CannotCompact { upto, snapshot, applied } => {
                write!(f, "snapshot index is {upto}; expected above {snapshot} and at most {applied}")
            }
            Self::TooMuchUncommitted { found, limit } => {
                write!(f, "{found} bytes would be uncommitted; expected at most {limit}")
            }
            Self::TermsUsedUp => write!(f, "limit reached: at most {} terms", Term::LIMIT),
            Self::UnknownSave { claimed, issued } => {
                write!(f, "save number is {claimed}; expected at most {issued}")
            }
            Self::NotForThisServer { to } => write!(f, "the message is for {to}"),
            Self::FromItself => f.write_str("the sender is the receiver"),
            Self::UnknownSender { from } => write!(f, "the sender {from} is not in the configuration"),
            Self::ConfigurationWithoutVoters => f.write_str("the configuration has no voter; expected at least one"),
            Self::AbsurdOffset { offset, at_most } => {
                write!(f, "snapshot offset is {offset}; expected at most {at_most}")
            }
            Self::OutOfRange { field, found, limit } => {
                write!(f, "{field} is {found}; expected at most {limit}")
            }
            Self::NoSuchEntry { entry } => {
                write!(f, "index {} cannot have term {}", entry.index, entry.term)
            }
            Self::TermFalls { index, found, after } => {
                write!(f, "entry {index} has term {found}; expected at least {after}")
            }
            Self::EntryFromTheFuture { found, sender } => {
                write!(f, "an entry has term {found}; expected at most the sender's term {sender}")
            }
            Self::SecondLeader { known, claims } => {
                write!(f, "{claims} acts as leader in a term of {known}")
            }
            Self::WouldEraseCommitted { index, commit_index } => {
                write!(f, "cannot replace entry {index}; the commit index is {commit_index}")
            }
            Self::TwoContents { entry } => {
                write!(f, "entry {} of term {} already has other content", entry.index, entry.term)
            }
            Self::AckPastTheEnd { claimed, last } => {
                write!(f, "acknowledged index is {claimed}; expected at most {last}")
            }
            Self::AbsurdConflict { prev_log_index, conflict_index } => {
                write!(f, "invalid hint {conflict_index} for a conflict at index {prev_log_index}")
            }
        }
    }
}

impl core::error::Error for Rejected {}
