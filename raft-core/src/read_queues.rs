//! The pending reads of a leader and of a follower. Adding, answering or expiring a read never scans the others.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::{Index, ReadId, Round, ServerId, Time};

/// A leader's pending reads, and its lease.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Reads {
    /// The pending reads, oldest first. Their deadlines and heartbeat rounds therefore never decrease along the queue.
    /// The reads without a read index are at the end.
    pub(crate) waiting: VecDeque<WaitingRead>,
    /// The latest heartbeat round that a quorum has replied to.
    confirmed: Round,
    /// The start time of each heartbeat round that no quorum has replied to yet. Recorded only with lease reads.
    round_starts: VecDeque<(Round, Time)>,
    /// The start time of the latest heartbeat round that a quorum has replied to. The lease runs from this time.
    pub(crate) lease_start: Option<Time>,
    /// Whether this leader has sent `TimeoutNow`, which disables lease reads for the rest of its term.
    pub(crate) lease_ended: bool,
}

/// A read that waits for the confirmation of this server's leadership.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct WaitingRead {
    /// This server, or the follower that forwarded the read.
    pub(crate) asked_by: ServerId,
    /// The [`ReadId`] of a local read, or the `context` in a follower's `ReadIndex` request.
    pub(crate) id: u64,
    /// The index that the read must reflect. `None` until the leader has committed an entry of its own term.
    pub(crate) read_index: Option<Index>,
    /// The heartbeat round that a quorum must reply to: the first one that starts after `read_index` is set.
    pub(crate) round: Round,
    pub(crate) deadline: Time,
}

impl WaitingRead {
    /// The heartbeat round that the read waits for, or `None` while it has no read index.
    pub(crate) fn awaited_round(&self) -> Option<Round> {
        self.read_index.map(|_| self.round)
    }
}

impl Reads {
    pub(crate) fn earliest_deadline(&self) -> Option<Time> {
        self.waiting.front().map(|read| read.deadline)
    }

    /// Disables lease reads for the rest of this term.
    pub(crate) fn end_lease(&mut self) {
        self.lease_ended = true;
    }

    pub(crate) fn record_round_start(&mut self, round: Round, now: Time) {
        self.round_starts.push_back((round, now));
    }

    /// Whether a read waits for exactly this heartbeat round.
    pub(crate) fn awaits(&self, round: Round) -> bool {
        let position = self.waiting.partition_point(|read| read.awaited_round().is_some_and(|own| own < round));
        self.waiting.get(position).and_then(WaitingRead::awaited_round) == Some(round)
    }

    /// Records that a quorum has replied to this heartbeat round, which also renews the lease.
    pub(crate) fn confirm(&mut self, round: Round) {
        if round <= self.confirmed {
            return;
        }
        self.confirmed = round;
        while let Some((_, start)) = self.round_starts.pop_front_if(|(started, _)| *started <= round) {
            self.lease_start = Some(start);
        }
    }

    pub(crate) fn pop_confirmed(&mut self) -> Option<WaitingRead> {
        self.waiting.pop_front_if(|read| read.awaited_round().is_some_and(|round| round <= self.confirmed))
    }
}

/// A read that a follower has forwarded to its leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ForwardedRead {
    /// The id in the request and its reply. It is never reused, so a late reply cannot be matched with another read.
    pub(crate) context: u64,
    pub(crate) read: ReadId,
    /// The index that must be applied before the read is answered. `None` until the leader has replied.
    pub(crate) read_index: Option<Index>,
    pub(crate) deadline: Time,
}

/// A follower's pending reads. Each has a serial number, counted from 1 since the server started.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ForwardedReads {
    /// One slot per read, oldest first, and therefore sorted by deadline. The slot of a finished read holds `None`, and
    /// is removed once all older reads have finished.
    slots: VecDeque<Option<ForwardedRead>>,
    /// The number of finished reads that were removed from the front of `slots`.
    removed: u64,
    /// The read index and serial number of each read that the leader has answered, in ascending order.
    answered: VecDeque<(Index, u64)>,
}

impl ForwardedReads {
    pub(crate) fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    pub(crate) fn next_serial(&self) -> u64 {
        self.removed + self.slots.len() as u64 + 1
    }

    /// The pending reads with their serial numbers, oldest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &ForwardedRead)> {
        (self.removed + 1..).zip(&self.slots).filter_map(|(serial, slot)| Some((serial, slot.as_ref()?)))
    }

    fn position_of(&self, serial: u64) -> Option<usize> {
        usize::try_from(serial.checked_sub(self.removed + 1)?).ok()
    }

    pub(crate) fn get(&self, serial: u64) -> Option<&ForwardedRead> {
        self.slots.get(self.position_of(serial)?)?.as_ref()
    }

    pub(crate) fn earliest_deadline(&self) -> Option<Time> {
        self.slots.front()?.map(|read| read.deadline)
    }

    pub(crate) fn push(&mut self, read: ForwardedRead) {
        self.slots.push_back(Some(read));
    }

    /// Stores the leader's reply to a pending read.
    pub(crate) fn set_read_index(&mut self, serial: u64, read_index: Index) {
        if let Some(Some(read)) = self.position_of(serial).and_then(|position| self.slots.get_mut(position)) {
            read.read_index = Some(read_index);
            self.answered.insert(self.answered_before(read_index, serial), (read_index, serial));
        }
    }

    fn answered_before(&self, read_index: Index, serial: u64) -> usize {
        self.answered.partition_point(|&other| other < (read_index, serial))
    }

    /// The serial numbers of the forwarded reads whose read index is at most `last_applied`, oldest first.
    pub(crate) fn applied(&self, last_applied: Index) -> Vec<u64> {
        let mut serials = Vec::new();
        for &(_, serial) in self.answered.iter().take_while(|(read_index, _)| *read_index <= last_applied) {
            // `answered` is sorted by read index, so re-sort by serial number. The insertion is nearly always at the
            // end, because the two orders differ only if the requests reached the leader out of order.
            serials.insert(serials.partition_point(|&other| other < serial), serial);
        }
        serials
    }

    pub(crate) fn remove(&mut self, serial: u64) -> Option<ForwardedRead> {
        let position = self.position_of(serial)?;
        let read = self.slots.get_mut(position)?.take()?;
        if let Some(read_index) = read.read_index {
            self.answered.remove(self.answered_before(read_index, serial));
        }
        while self.slots.pop_front_if(|slot| slot.is_none()).is_some() {
            self.removed += 1;
        }
        Some(read)
    }
}
