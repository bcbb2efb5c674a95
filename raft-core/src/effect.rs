//! The work that a server requests from its caller.

use alloc::vec::Vec;

use crate::{Entries, EntryId, Event, Index, Message, ReadId, SaveNumber, ServerId, Snapshot, Term};

/// Work that the caller must execute. Execute effects in the order of the list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Make this durable, then report it with [`Input::Saved`](crate::Input::Saved). Write saves in order; one report
    /// can cover several. With [`Effects::saved_at_once`], no report is needed.
    Save(Save),
    /// Send a message.
    Send {
        /// The message.
        message: Message,
        /// The save that must be durable before the message is sent (P Fig. 2: "updated on stable storage before
        /// responding"). With `None`, send at once. A leader's appends never wait, so its own disk write runs in
        /// parallel with replication (D§10.2.1).
        after: Option<SaveNumber>,
    },
    /// Apply these committed entries to the state machine. Between restarts, each index is delivered once, in order.
    /// Indexes are skipped only if a [`Restore`](Self::Restore) covers them.
    Apply {
        /// The index of the first entry.
        first: Index,
        /// The entries.
        entries: Entries,
    },
    /// Replace the state machine's state with this snapshot (P§7). The next entry to apply is the one after it.
    /// Starting a server does not produce this effect: restore [`Durable::snapshot`](crate::Durable::snapshot)
    /// yourself.
    Restore(Snapshot),
    /// Answer this read from the state machine, after executing all earlier effects (D§6.4).
    ReadReady {
        /// The id from [`Input::Read`](crate::Input::Read).
        read: ReadId,
        /// The index that the read must reflect. It is already applied.
        read_index: Index,
    },
    /// This read failed. The client can retry it, here or at another server.
    ReadFailed {
        /// The id from [`Input::Read`](crate::Input::Read).
        read: ReadId,
        /// The reason.
        reason: ReadFailure,
    },
    /// This server is no longer the leader. The outcome of its uncommitted proposals is unknown: each may still be
    /// committed or be replaced, at an unknown time.
    LeadershipLost {
        /// The index after the commit index. Entries from this index to `last` may still be committed or replaced.
        uncertain_from: Index,
        /// The last entry in this server's log.
        last: EntryId,
    },
    /// A membership change was abandoned before the voters changed, because a learner did not catch up (D§4.2.1). The
    /// learners remain members.
    ChangeAbandoned {
        /// The learner that was too slow.
        learner: ServerId,
    },
    /// A decision and its reason. Only [`Effects::observed`] collects events.
    Event(Event),
}

/// The reason why a read failed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum ReadFailure {
    /// Before the read was confirmed, the leader stepped down or this follower stopped following that leader.
    LeadershipLost,
    /// The read was not ready within the longest election timeout. The quorum or the leader did not reply, or this
    /// follower did not reach the read index.
    TimedOut,
    /// The server that received the forwarded read is not the leader, or could not confirm its leadership.
    NotLeader,
}

/// A write to stable storage. It must be atomic: all of it becomes durable, or none of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Save {
    /// The number to report in [`Input::Saved`](crate::Input::Saved). Store it too, so that a missing save is noticed.
    pub number: SaveNumber,
    /// The current term.
    pub current_term: Term,
    /// The candidate that this server voted for in `current_term`, if any.
    pub voted_for: Option<ServerId>,
    /// A new snapshot. It replaces the previous snapshot and the entries that it covers. Apply it before `log`.
    ///
    /// If the stored log has the snapshot's last entry (same index and term), keep the later entries: this save does
    /// not repeat them. Otherwise discard the whole log. [`Durable::write`](crate::Durable::write) handles both cases.
    pub snapshot: Option<Snapshot>,
    /// The change to the log, if there is one.
    pub log: Option<LogWrite>,
}

/// A change to the durable log: delete all entries from an index on, then append.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LogWrite {
    /// The index of the first new entry. Delete the stored entries at this index and after it.
    pub from: Index,
    /// The new entries, possibly none.
    pub entries: Entries,
}

/// A list of effects that the caller owns and each step appends to. Reuse it to avoid allocations.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    list: Vec<Effect>,
    observed: bool,
    saved_at_once: bool,
}

impl Effects {
    /// Creates an empty list that collects no [`Event`]s, which saves the cost of building them.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates an empty list that collects an [`Effect::Event`] for every decision.
    #[must_use]
    pub fn observed() -> Self {
        Self { observed: true, ..Self::default() }
    }

    /// Configures the list for a caller that saves synchronously. The caller must execute all effects in order before
    /// the server's next step, and make each save durable before it executes the next effect.
    ///
    /// The caller then passes no [`Input::Saved`](crate::Input::Saved). `after` in [`Effect::Send`] is always `None`,
    /// because the required save comes earlier in the list. A leader's appends are thus sent only after its own disk
    /// write. To run both in parallel (D§10.2.1), do not use this mode.
    #[must_use]
    pub fn saved_at_once(self) -> Self {
        Self { saved_at_once: true, ..self }
    }

    /// The effects, in order.
    #[must_use]
    pub fn as_slice(&self) -> &[Effect] {
        &self.list
    }

    /// Removes and returns the effects, in order.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect> + '_ {
        self.list.drain(..)
    }

    /// Empties the list.
    pub fn clear(&mut self) {
        self.list.clear();
    }

    pub(crate) fn push(&mut self, effect: Effect) {
        self.list.push(effect);
    }

    pub(crate) const fn are_observed(&self) -> bool {
        self.observed
    }

    pub(crate) const fn are_saved_at_once(&self) -> bool {
        self.saved_at_once
    }

    /// Adds an event. Unless events are collected, the closure is not called.
    pub(crate) fn emit(&mut self, event: impl FnOnce() -> Event) {
        if self.observed {
            self.list.push(Effect::Event(event()));
        }
    }
}
