//! A leader's state, including the progress of each follower.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::read_queues::Reads;
use crate::{Configuration, Index, Options, Round, ServerId, Snapshot, Time};

/// The state that only a leader has.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LeaderState {
    /// The progress of every other member, including learners, sorted by id.
    pub followers: Vec<Progress>,
    /// The time of the next heartbeats.
    pub heartbeat_due: Time,
    /// The time of the next check that a quorum has replied. Unused without CheckQuorum.
    pub quorum_due: Time,
    /// The leadership transfer in progress, if any.
    pub transfer: Option<Transfer>,
    /// The membership change that waits for new voters to catch up, if any.
    pub catching_up: Option<CatchingUp>,
    /// The latest round of heartbeats.
    pub round: Round,
    pub(crate) reads: Reads,
    /// The size of this term's uncommitted commands. It stays zero unless `Limits::uncommitted_bytes_max` is set.
    pub(crate) uncommitted_bytes: usize,
}

impl LeaderState {
    pub(crate) fn position_of(&self, id: ServerId) -> Option<usize> {
        self.followers.iter().position(|follower| follower.id == id)
    }

    pub(crate) fn follower(&self, id: ServerId) -> Option<&Progress> {
        self.followers.iter().find(|follower| follower.id == id)
    }

    pub(crate) fn follower_mut(&mut self, id: ServerId) -> Option<&mut Progress> {
        self.followers.iter_mut().find(|follower| follower.id == id)
    }
}

/// A leadership transfer in progress (D§3.10).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Transfer {
    /// The target.
    pub to: ServerId,
    /// The deadline at which the leader aborts the transfer.
    pub until: Time,
}

/// The limit on appends in flight to a follower after it refuses a pipelined append. With a limit of 1, a lagging
/// follower would gain only one append per round trip. With no limit, the leader would resend all unacknowledged
/// entries after each refusal.
const WINDOW_AFTER_CONFLICT: u32 = 8;

/// A leader's record of one follower's log.
///
/// Invariant: `match_index < next_index`, and `next_index` is at most one past the leader's last index.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Progress {
    /// The follower.
    pub id: ServerId,
    /// The index of the next entry to send.
    pub next_index: Index,
    /// The index up to which the follower's durable log is known to match the leader's. It decreases only when the
    /// follower has lost acknowledged entries ([`Event::FollowerLostEntries`](crate::Event::FollowerLostEntries)).
    pub match_index: Index,
    /// The leader's heartbeat round when `match_index` last rose. An append with a later round was sent after the
    /// follower had acknowledged `match_index`.
    match_round: Round,
    /// The replication mode.
    pub flow: Flow,
    /// Whether the follower has replied since the leader's last quorum check (D§6.2).
    pub heard: bool,
    /// The latest heartbeat round that the follower has replied to.
    pub round: Round,
    /// The maximum number of appends in flight. Falling back to probing resets it to `WINDOW_AFTER_CONFLICT`, and each
    /// acknowledgement of new entries adds one. Without this limit, traffic would multiply on a lossy link, where each
    /// resent append can cause another refusal.
    window: u32,
    /// The last index and the size of each unacknowledged append, oldest first.
    in_flight: VecDeque<(Index, usize)>,
    bytes_in_flight: usize,
    /// The snapshot being sent to the follower. The leader finishes sending it even after taking a newer one. Otherwise
    /// frequent snapshots would restart a slow transfer forever.
    pub(crate) snapshot: Option<Snapshot>,
    pub(crate) sent_data: SentData,
    /// Whether the follower is still catching up from a snapshot. If so, the leader may keep the compacted entries that
    /// follow that snapshot in memory. See `tail.rs`.
    pub(crate) extends_tail: bool,
    /// The time of the follower's latest acknowledgement. It is updated only while learners catch up.
    pub(crate) replied_at: Time,
    /// The time at which the follower last acknowledged new entries or snapshot bytes. It is up to date only while
    /// learners catch up for a membership change.
    pub(crate) advanced_at: Time,
}

/// Tracks the probing append or the snapshot chunks in flight to a follower, to detect their loss. They count as lost
/// if a reply shows them missing after the heartbeat timer has fired twice.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct SentData {
    /// The last index in the probing append, or the byte offset at which the sent chunks end. Zero if nothing is
    /// tracked, for example because every heartbeat resends the data anyway.
    pub(crate) end: u64,
    /// How often the heartbeat timer has fired since the append or chunks were sent, at most [`Self::TIMEOUTS`].
    timeouts: u8,
    /// The heartbeat round that started when `timeouts` was last incremented.
    round: Round,
}

impl SentData {
    /// How often the heartbeat timer must fire before data can count as lost. Once is not enough: the first heartbeat
    /// may be sent just after the data and overtake it.
    const TIMEOUTS: u8 = 2;

    /// Starts tracking a probing append or snapshot chunks just sent. `end` is the last index or end offset.
    pub(crate) const fn up_to(end: u64) -> Self {
        Self { end, timeouts: 0, round: Round::ZERO }
    }

    /// Records that the heartbeat timer has fired and started `round`.
    pub(crate) const fn count_timeout(&mut self, round: Round) {
        if self.timeouts < Self::TIMEOUTS {
            self.timeouts += 1;
            self.round = round;
        }
    }

    /// Whether the heartbeat timer had fired twice between sending the data and sending heartbeat `round`. If so, data
    /// that the reply to this heartbeat does not acknowledge counts as lost.
    pub(crate) fn is_overdue(&self, round: Round) -> bool {
        self.timeouts == Self::TIMEOUTS && round >= self.round
    }
}

/// The mode in which a leader replicates its log to a follower.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Flow {
    /// The last matching index is unknown. The leader searches for it with one append at a time.
    Probe {
        /// Whether an append is in flight. The replies to later heartbeats show whether it was lost.
        asked: bool,
    },
    /// The logs matched at the last reply. The leader pipelines appends without waiting for replies (D§10.2.2).
    Replicate,
    /// The follower needs compacted entries, so the leader sends the snapshot in chunks (P§7).
    Snapshot {
        /// The last index that the snapshot covers.
        last_included_index: Index,
        /// The start of the first unacknowledged chunk.
        offset: u64,
    },
}

impl Progress {
    /// The progress of a follower whose log is unknown. The first append to it starts at `next_index` (P§5.3).
    pub(crate) const fn fresh(id: ServerId, next_index: Index) -> Self {
        Self {
            id,
            next_index,
            match_index: Index::ZERO,
            match_round: Round::ZERO,
            sent_data: SentData::up_to(0),
            flow: Flow::Probe { asked: false },
            heard: false,
            round: Round::ZERO,
            window: u32::MAX,
            in_flight: VecDeque::new(),
            bytes_in_flight: 0,
            snapshot: None,
            extends_tail: false,
            replied_at: Time::ZERO,
            advanced_at: Time::ZERO,
        }
    }

    /// Whether the refusal of an append with this `prev_log_index` is new information, and not an outdated reply.
    pub(crate) fn is_new_conflict(&self, prev_log_index: Index) -> bool {
        prev_log_index > self.match_index
            && match self.flow {
                // Only a refusal of the latest probing append is new information.
                Flow::Probe { .. } => prev_log_index.next() == self.next_index,
                // Several appends are in flight, and a refusal of any of them is new information.
                Flow::Replicate => prev_log_index < self.next_index,
                Flow::Snapshot { .. } => false,
            }
    }

    /// Whether a refused append, sent in heartbeat `round`, proves that the follower lost acknowledged entries.
    ///
    /// An append sent in `match_round` or earlier proves nothing: it may have been refused before the follower got
    /// those entries. The result is also `false` while the follower receives a snapshot, which restores everything up
    /// to `match_index` anyway.
    pub(crate) fn needs_repair(&self, prev_log_index: Index, round: Round) -> bool {
        prev_log_index <= self.match_index && round > self.match_round && !matches!(self.flow, Flow::Snapshot { .. })
    }

    /// Starts searching for the last matching entry (`Flow::Probe`), after the follower refused an append.
    pub(crate) fn probe_from(&mut self, next_index: Index) {
        if self.flow == Flow::Replicate {
            self.window = WINDOW_AFTER_CONFLICT;
        }
        self.switch_to(Flow::Probe { asked: false }, next_index);
    }

    /// The number of unacknowledged entries in flight. Zero unless the mode is [`Flow::Replicate`].
    #[must_use]
    pub fn entries_in_flight(&self) -> usize {
        match self.flow {
            Flow::Replicate => self.next_index.since(self.match_index.next()) as usize,
            Flow::Probe { .. } | Flow::Snapshot { .. } => 0,
        }
    }

    /// The limits in entries and bytes for the next append, or `None` if none may be sent now.
    pub(crate) fn room(&self, last: Index, options: &Options) -> Option<(usize, usize)> {
        match self.flow {
            Flow::Snapshot { .. } | Flow::Probe { asked: true } => None,
            Flow::Probe { asked: false } => Some((options.entries_per_append_max, options.bytes_per_append_max)),
            Flow::Replicate if self.next_index > last || self.in_flight.len() >= self.window as usize => None,
            Flow::Replicate => {
                let entries = options.entries_in_flight_max.checked_sub(self.entries_in_flight())?;
                let bytes = options.bytes_in_flight_max.checked_sub(self.bytes_in_flight)?;
                let waiting = last.next().since(self.next_index) as usize;
                // If there is no room for all unsent entries, send none until half of `entries_in_flight_max` is free.
                // Otherwise each reply would trigger a tiny append.
                let is_too_small = entries < waiting && entries * 2 < options.entries_in_flight_max;
                let room = entries > 0 && !is_too_small && (bytes > 0 || self.in_flight.is_empty());
                room.then(|| (entries.min(options.entries_per_append_max), bytes.min(options.bytes_per_append_max)))
            }
        }
    }

    /// Records that an append was sent.
    pub(crate) fn record_sent(&mut self, entries: usize, bytes: usize) {
        match &mut self.flow {
            // While probing, `next_index` is a guess, so it advances only when a reply confirms it.
            Flow::Probe { asked } => *asked = true,
            Flow::Replicate if entries > 0 => {
                self.next_index = self.next_index.plus(entries as u64);
                self.in_flight.push_back((self.next_index.previous(), bytes));
                self.bytes_in_flight += bytes;
            }
            Flow::Replicate | Flow::Snapshot { .. } => {}
        }
    }

    /// Records an acknowledgement. `current_round` is the leader's latest heartbeat round, not the round in the reply.
    /// Returns whether `match_index` rose.
    pub(crate) fn acknowledge(&mut self, match_index: Index, current_round: Round) -> bool {
        let advanced = match_index > self.match_index;
        if advanced {
            self.match_round = current_round;
            self.window = self.window.saturating_add(1);
        }
        self.match_index = self.match_index.max(match_index);
        self.next_index = self.next_index.max(self.match_index.next());
        while let Some(&(last, bytes)) = self.in_flight.front()
            && last <= self.match_index
        {
            self.bytes_in_flight -= bytes;
            self.in_flight.pop_front();
        }
        advanced
    }

    /// Sets `flow` and `next_index`, and stops tracking the data in flight.
    pub(crate) fn switch_to(&mut self, flow: Flow, next_index: Index) {
        self.flow = flow;
        self.next_index = next_index;
        self.in_flight.clear();
        self.bytes_in_flight = 0;
        self.snapshot = None;
        self.sent_data = SentData::up_to(0);
    }
}

/// A membership change that waits for its new voters to catch up (D§4.2.1).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CatchingUp {
    /// The requested configuration.
    pub to: Configuration,
    pub(crate) stays_joint: bool,
    /// The new voters that have not caught up yet.
    pub learners: Vec<CatchUp>,
    /// Each learner must reply to this heartbeat round or a later one, to show that it is running. Zero if the
    /// membership change appends an entry that adds learners: acknowledging that entry also shows they are running.
    pub(crate) heartbeat_round: Round,
}

/// A learner's current catch-up round. Each round replicates the entries that the leader had at the round's start.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CatchUp {
    /// The learner.
    pub learner: ServerId,
    /// The number of the catch-up round, counted from 1.
    pub round: u32,
    /// The index that the learner must reach to complete the catch-up round.
    pub upto: Index,
    /// The time at which the catch-up round began.
    pub began: Time,
}
