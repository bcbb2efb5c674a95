//! An item of the list of wrong steps: what it concerns, and what it can lead to.

use raft_core::{Index, ServerId, Term, Time};

use super::{Departure, DepartureKind, Saved};

/// A step that departs from Figure 2 or 13.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct WrongStep {
    /// The position of its event.
    pub position: usize,
    pub at: Time,
    pub server: ServerId,
    pub fault: Fault,
    /// The terms in which it acted, or whose state it lost.
    pub terms: Span<Term>,
    /// The entries that it affects, if they are known.
    pub indexes: Option<Span<Index>>,
    pub leads_to: &'static [Consequence],
}

/// What is wrong with a step, by the source of that knowledge.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub enum Fault {
    /// The events show it.
    Departure(DepartureKind),
    /// An answer of success up to an entry that the log lacks. Another field of the reply may limit that claim.
    Unstored(Index),
    /// A hosted program has seen it in its messages. `number` finds it among the lapses; alike ones have one `rule`.
    Lapse { number: usize, rule: usize },
}

/// A failure that a wrong step can lead to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[doc(hidden)]
pub enum Consequence {
    /// Two votes or two leaders in a term.
    TwoLeaders,
    /// Logs that differ, or a lost entry.
    WrongLog,
    /// Its server's term falls, or is lower than that of a message that it sends.
    WrongTerm,
    /// Its server's state machine goes back, or skips entries.
    WrongApply,
    /// Its server commits an entry of an earlier term.
    EarlyCommit,
    /// Its server promises a vote or an entry that its disk lacks.
    UnsavedPromise,
    /// Its server sends a message of a term that its disk lacks.
    UnsavedTerm,
    /// A vote for its server, although the voter's log is newer.
    UndeservedVote,
    /// The leader counts entries that its server lacks.
    Miscount,
    /// Its server never catches up again.
    StuckServer,
    /// Its server starts no further election.
    NoCampaign,
    /// Only if it repeats: no leader is elected, or none lasts.
    NoLeader,
    /// Only if it repeats: entries do not reach a follower.
    NoReplication,
    /// Only if it repeats: the leader commits nothing.
    NoCommit,
    /// Only if it repeats: a follower applies too little.
    Behind,
}

/// Terms or indexes, including both ends.
#[derive(Clone, Copy, Debug, Default)]
#[doc(hidden)]
pub struct Span<T> {
    pub(crate) first: T,
    pub(crate) last: T,
}

impl<T: Copy + Ord> Span<T> {
    pub const fn at(value: T) -> Self {
        Self { first: value, last: value }
    }

    pub fn between(one: T, other: T) -> Self {
        Self { first: one.min(other), last: one.max(other) }
    }

    pub(super) fn around(values: &[T]) -> Option<Self> {
        Some(Self { first: *values.iter().min()?, last: *values.iter().max()? })
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
        self.first <= other.last && other.first <= self.last
    }
}

impl Span<Index> {
    /// A wrong entry makes the log wrong at every later index.
    pub const fn onward(first: Index) -> Self {
        Self { first, last: Index(u64::MAX) }
    }
}

impl WrongStep {
    /// `None` for a lapse.
    pub const fn departure(self) -> Option<Departure> {
        let kind = match self.fault {
            Fault::Departure(kind) => kind,
            Fault::Unstored(index) => DepartureKind::FalseAcknowledgement { index },
            Fault::Lapse { .. } => return None,
        };
        Some(Departure { position: self.position, at: self.at, server: self.server, kind })
    }

    /// Whether the events show it. The others may belong to a correct design, and explain only their own consequences.
    pub(super) const fn is_proven(&self) -> bool {
        matches!(self.fault, Fault::Departure(_))
    }

    /// Within a step, a lapse comes first, because it knows the message that was handled.
    pub(super) const fn order(&self) -> (usize, bool) {
        (self.position, self.is_proven())
    }

    pub(super) fn repeats(&self, other: &Self) -> bool {
        self.server == other.server && self.fault.is_like(other.fault)
    }
}

impl Fault {
    pub(super) fn is_like(self, other: Self) -> bool {
        match (self, other) {
            (Self::Departure(one), Self::Departure(other)) => one.is_like(other),
            (Self::Unstored(_), Self::Unstored(_)) => true,
            (Self::Lapse { rule: one, .. }, Self::Lapse { rule: other, .. }) => one == other,
            _ => false,
        }
    }
}

impl DepartureKind {
    pub(super) const fn leads_to(self) -> &'static [Consequence] {
        use Consequence::{
            EarlyCommit, Miscount, NoLeader, NoReplication, StuckServer, TwoLeaders, UnsavedPromise, UnsavedTerm,
            WrongApply, WrongLog, WrongTerm,
        };
        match self {
            Self::NotSaved { part } | Self::RestoredDifferently { part } => match part {
                Saved::Term => &[UnsavedPromise, UnsavedTerm, TwoLeaders, WrongTerm],
                Saved::Vote => &[UnsavedPromise, TwoLeaders],
                Saved::Log => &[UnsavedPromise, WrongLog, StuckServer],
            },
            Self::DiskLost | Self::OlderTermAdopted { .. } => &[TwoLeaders, WrongTerm, WrongLog],
            Self::VoteChanged { .. } | Self::VoteNotRecorded { .. } => &[TwoLeaders, UnsavedPromise],
            Self::OldVoteCounted { .. } | Self::TooFewVotes { .. } | Self::LeadershipKept { .. } => &[TwoLeaders],
            Self::HigherTermIgnored { .. } => &[WrongLog, NoLeader, NoReplication],
            Self::VoteForOlderLog { .. } => &[WrongLog],
            Self::OldAcknowledgementCounted { .. } | Self::TooFewCopies { .. } | Self::OldTermCommitted { .. } => {
                &[WrongLog, EarlyCommit]
            }
            Self::OlderTermAccepted { .. }
            | Self::TruncatedWithoutConflict { .. }
            | Self::AppendedWithoutMatch { .. }
            | Self::CommitBeyondMatch { .. }
            | Self::SnapshotKeptConflict { .. }
            | Self::KeptConflict { .. } => &[WrongLog, StuckServer],
            Self::FalseAcknowledgement { .. } => &[WrongLog, StuckServer, UnsavedPromise, Miscount],
            Self::SnapshotWentBack { .. } => &[WrongLog, StuckServer, WrongApply],
        }
    }
}
