//! A server's durable state, and the errors of starting from it.

use alloc::sync::Arc;
use core::fmt;

use crate::options::InvalidOptions;
use crate::{Configuration, EntryId, Index, Log, Save, SaveNumber, ServerId, Term};

/// The state machine's state at an index. It replaces the log up to that index (P§7).
///
/// Cloning shares the bytes.
#[derive(Clone, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry that the snapshot covers: lastIncludedIndex and lastIncludedTerm.
    pub last_included: EntryId,
    /// The configuration as of the snapshot's last entry: lastConfig (D Fig. 5.3).
    pub configuration: Arc<Configuration>,
    /// The serialized state machine. Raft does not interpret it.
    #[cfg_attr(feature = "serde", serde(with = "crate::byte_string"))]
    pub data: Arc<[u8]>,
}

impl fmt::Debug for Snapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Snapshot(up to {}, {} bytes)", self.last_included, self.data.len())
    }
}

/// A server's state on disk, which is all that survives a restart (P Fig. 2, "persistent state").
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Durable {
    /// The latest term this server has seen.
    pub current_term: Term,
    /// The candidate that this server voted for in `current_term`, if any.
    pub voted_for: Option<ServerId>,
    /// The latest snapshot, if any. At a start, the caller must restore the state machine from it.
    pub snapshot: Option<Snapshot>,
    /// The log after the snapshot, or from index 1 without one.
    pub log: Log,
    /// The number of the last save that this state contains. A server that starts from this state continues with the
    /// next number. Zero if there was no save yet, or if the last save had no number.
    pub last_save: SaveNumber,
    /// The first gap that [`write`](Self::write) has found.
    pub gap: Option<Gap>,
}

impl Durable {
    /// Checks that a correct server could have written this state. Terms in the log must be at least 1, never decrease,
    /// and not exceed `current_term`. The log must begin where the snapshot ends, and [`write`](Self::write) must have
    /// found no gap. [`Server::start`](crate::Server::start) runs the same check.
    ///
    /// # Errors
    /// Returns the first inconsistency found.
    pub fn check(&self) -> Result<(), InvalidStart> {
        if let Some(gap) = self.gap {
            return Err(InvalidStart::Gap(gap));
        }
        let current_term = self.current_term;
        if current_term > Term::LIMIT {
            return Err(InvalidStart::TermOutOfRange(current_term));
        }
        let snapshot = self.snapshot.as_ref().map_or(EntryId::START, |snapshot| snapshot.last_included);
        let base = self.log.base();
        if snapshot != base || (base.index == Index::ZERO) != (base.term == Term::ZERO) {
            return Err(InvalidStart::SnapshotElsewhere { snapshot, base });
        }
        let mut after = base.term;
        let snapshot = (base.index > Index::ZERO).then_some((base.index, base.term));
        for (index, found) in
            snapshot.into_iter().chain(self.log.iter_from(Index::ZERO).map(|(at, term, _)| (at, term)))
        {
            if found < after || found == Term::ZERO {
                return Err(InvalidStart::TermFalls { index, found, after });
            }
            if found > current_term {
                return Err(InvalidStart::EntryFromTheFuture { index, found, current_term });
            }
            after = found;
        }
        if self.log.last_index() > Index::LIMIT {
            return Err(InvalidStart::LogTooLong(self.log.last_index()));
        }
        Ok(())
    }

    /// Applies a [`Save`] to this state. Apply every save, in order.
    ///
    /// A skipped or reordered save causes a [`Gap`]. From then on all saves are ignored, and the state cannot pass
    /// [`check`](Self::check), start a server or be serialized. Store each save with its number, because some gaps show
    /// only in the numbers. If your format has no numbers, use [`SaveNumber::ZERO`].
    ///
    /// ```
    /// use raft_core::{Durable, Entries, Entry, LogWrite, Index, Payload, Save, SaveNumber, Term};
    /// let log = [Entry::noop(Term(1)), Entry::noop(Term(1))].into_iter().collect();
    /// let mut disk = Durable { current_term: Term(1), log, ..Durable::default() };
    /// disk.write(&Save {
    ///     number: SaveNumber(1),
    ///     current_term: Term(2),
    ///     voted_for: None,
    ///     snapshot: None,
    ///     log: Some(LogWrite { from: Index(2), entries: Entries::new(Term(2), [Payload::Noop]) }),
    /// });
    /// assert!(disk.log.from(Index(1)).eq([Entry::noop(Term(1)), Entry::noop(Term(2))]));
    /// ```
    pub fn write(&mut self, save: &Save) {
        self.gap = self.gap.or_else(|| self.gap_before(save));
        if self.gap.is_none() {
            self.apply(save);
        }
    }

    /// Sets [`last_save`](Self::last_save), for a state that was stored without that number.
    pub const fn resume_after(&mut self, last_save: SaveNumber) {
        self.last_save = last_save;
    }

    fn gap_before(&self, save: &Save) -> Option<Gap> {
        let (after, found) = (self.last_save, save.number);
        // Any number can follow a state that was stored without its own.
        let is_after_known = after > SaveNumber::ZERO || self.current_term == Term::ZERO;
        // A save may be written twice. In files from before version 0.2.0, the numbers begin at 1 after each restart.
        let is_in_order = found == after.next() || found == after || found <= SaveNumber(1);
        if is_after_known && !is_in_order {
            return Some(Gap::Saves { found, after });
        }
        let replaces_log = |last: &EntryId| last.index > self.log.base().index && !self.log.has(*last);
        let replacing_snapshot = save.snapshot.as_ref().map(|it| it.last_included).filter(replaces_log);
        let last_index = replacing_snapshot.map_or(self.log.last_index(), |last_included| last_included.index);
        let from = save.log.as_ref()?.from;
        (from > last_index.next()).then_some(Gap::Entries { from, last_index })
    }

    fn apply(&mut self, save: &Save) {
        self.last_save = save.number;
        self.current_term = save.current_term;
        self.voted_for = save.voted_for;
        if let Some(snapshot) = &save.snapshot {
            self.log.compact(snapshot.last_included);
            self.snapshot = Some(snapshot.clone());
        }
        if let Some(write) = &save.log {
            // The stored snapshot may be newer than this save. Skip the save's entries that the snapshot covers.
            let covered = self.log.first_index().since(write.from);
            self.log.truncate(write.from);
            self.log.push(write.entries.clone().skip(usize::try_from(covered).unwrap_or(usize::MAX)));
        }
    }
}

/// Evidence that [`Durable::write`] was not passed every save in order. The server may have acknowledged the missing
/// data, so treat its disk as lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Gap {
    /// The save numbers skip ahead or go back.
    Saves {
        /// The save's number.
        found: SaveNumber,
        /// The number of the previous save.
        after: SaveNumber,
    },
    /// A save's entries begin beyond the end of the log.
    Entries {
        /// The index of the save's first entry.
        from: Index,
        /// The log's last index.
        last_index: Index,
    },
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a save is missing or out of order: ")?;
        match *self {
            Self::Saves { found, after: SaveNumber::ZERO } => write!(f, "the first save is {found}; expected 1"),
            Self::Saves { found, after } => write!(f, "save {found} follows save {after}; expected {}", after.next()),
            Self::Entries { from, last_index } => {
                write!(f, "a later save writes from index {from}; expected at most {}", last_index.next())
            }
        }
    }
}

/// The reason why a server cannot start.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum InvalidStart {
    /// An option is out of its range.
    Options(InvalidOptions),
    /// An entry's term is lower than that of the entry before it, or zero.
    TermFalls {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        found: Term,
        /// The term of the previous entry.
        after: Term,
    },
    /// An entry is from a later term than the server's own.
    EntryFromTheFuture {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        found: Term,
        /// The server's term.
        current_term: Term,
    },
    /// The term is beyond [`Term::LIMIT`].
    TermOutOfRange(Term),
    /// The log's last index is beyond [`Index::LIMIT`].
    LogTooLong(Index),
    /// The log does not begin where the snapshot ends.
    SnapshotElsewhere {
        /// The last entry that the snapshot covers, or [`EntryId::START`] without a snapshot.
        snapshot: EntryId,
        /// The entry after which the log begins.
        base: EntryId,
    },
    /// The state that was passed to `Server::with_start_state` is invalid.
    StartState(InvalidStartState),
    /// A save was skipped or replayed out of order.
    Gap(Gap),
}

impl fmt::Display for InvalidStart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Options(invalid) => invalid.fmt(f),
            Self::TermFalls { index, found, after } => {
                write!(
                    f,
                    "entry {index} has term {found} after term {after}; expected at least 1, and terms never fall"
                )
            }
            Self::EntryFromTheFuture { index, found, current_term } => {
                write!(f, "entry {index} has term {found}; the server's own term is {current_term}")
            }
            Self::TermOutOfRange(term) => write!(f, "the term is {term}; expected at most {}", Term::LIMIT),
            Self::LogTooLong(last) => write!(f, "the log ends at {last}; expected at most {}", Index::LIMIT),
            Self::SnapshotElsewhere { snapshot, base } => {
                write!(f, "the log begins after entry {base}; the snapshot ends with {snapshot}")
            }
            Self::StartState(invalid) => invalid.fmt(f),
            Self::Gap(gap) => gap.fmt(f),
        }
    }
}

impl core::error::Error for InvalidStart {}

/// The reason why the state for `Server::with_start_state` contradicts the server's disk or configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InvalidStartState {
    /// The commit index is before the snapshot's last index or after the log's last index.
    CommitIndex {
        /// The given commit index.
        found: Index,
        /// The snapshot's last index; zero without one.
        at_least: Index,
        /// The log's last index.
        at_most: Index,
    },
    /// A follower names itself as leader, or names a leader in term 0.
    LeaderCannotBe {
        /// The named leader.
        leader: ServerId,
    },
    /// A leader or candidate has not voted for itself.
    VotedForAnother {
        /// The vote on the server's disk.
        voted_for: Option<ServerId>,
    },
    /// A leader or candidate is neither a voter nor a former voter whose removal is still uncommitted.
    NotAVoter,
    /// A candidate has a vote from a server that is not a voter in its configuration.
    VoteOfNoVoter {
        /// The server that gave the vote.
        from: ServerId,
    },
    /// A candidate has a quorum of votes, so it would already be leader.
    VotesEnough,
}

impl fmt::Display for InvalidStartState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CommitIndex { found, at_least, at_most } => {
                write!(f, "the commit index is {found}; expected {at_least} to {at_most}")
            }
            Self::LeaderCannotBe { leader } => {
                write!(f, "the leader is {leader}; expected another server, in a term after 0")
            }
            Self::VotedForAnother { voted_for: Some(other) } => {
                write!(f, "the vote went to {other}; a leader or candidate votes for itself")
            }
            Self::VotedForAnother { voted_for: None } => {
                f.write_str("the vote is missing; a leader or candidate votes for itself")
            }
            Self::NotAVoter => f.write_str("the server is not a voter; only voters can be leader or candidate"),
            Self::VoteOfNoVoter { from } => write!(f, "{from} has voted for the candidate; expected voters only"),
            Self::VotesEnough => f.write_str("the candidate has enough votes to lead; expected fewer"),
        }
    }
}
