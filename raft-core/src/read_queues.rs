//! The open reads of a leader and of a follower. Adding, answering or expiring a read never scans the others.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use crate::{Index, ReadId, Round, ServerId, Time};

/// A leader's open reads, and its lease.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Reads {
    /// Oldest first, so deadlines and rounds never decrease. The reads without a read index are at the end.
    pub(crate) waiting: VecDeque<WaitingRead>,
    /// The latest round that a quorum has replied to.
    confirmed: Round,
    /// The start time of each unconfirmed round. Only leases need them.
    round_starts: VecDeque<(Round, Time)>,
    /// The start time of the latest confirmed round.
    pub(crate) lease_start: Option<Time>,
    /// Whether this leader has sent `TimeoutNow`.
    pub(crate) lease_ended: bool,
}

/// A read that waits for the confirmation of this server's leadership.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct WaitingRead {
    /// This server, or the follower that forwarded the read.
    pub(crate) asked_by: ServerId,
    /// The [`ReadId`] of a local read, or the context of a forwarded one.
    pub(crate) id: u64,
    /// `None` until the leader has committed an entry of its own term.
    pub(crate) read_index: Option<Index>,
    /// The first round that starts after the read got its index.
    pub(crate) round: Round,
    pub(crate) deadline: Time,
}

impl WaitingRead {
    /// The round that the read waits for, unless it still waits for its index.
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

    /// Whether a read waits for exactly this round.
    pub(crate) fn awaits(&self, round: Round) -> bool {
        let position = self.waiting.partition_point(|read| read.awaited_round().is_some_and(|own| own < round));
        self.waiting.get(position).and_then(WaitingRead::awaited_round) == Some(round)
    }

    /// Records that a quorum has replied to this round, which also renews the lease.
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
    /// The id in the request and its reply. It is never reused, so a late reply cannot release another read.
    pub(crate) context: u64,
    pub(crate) read: ReadId,
    /// `None` until the leader has replied.
    pub(crate) read_index: Option<Index>,
    pub(crate) deadline: Time,
}

/// A follower's open reads. Replies arrive in any order, so each way to end a read has its own lookup.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct ForwardedReads {
    /// The reads by serial number, which is also the order of their deadlines.
    by_serial: BTreeMap<u64, ForwardedRead>,
    /// The serial number of each context.
    by_context: BTreeMap<u64, u64>,
    /// The read index and serial number of each read that waits for its index to be applied.
    by_read_index: BTreeSet<(Index, u64)>,
    /// The number of reads forwarded since this server started.
    count: u64,
}

/// The fingerprints of stored runs hash the list of reads, followed by the count.
impl Hash for ForwardedReads {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.by_serial.values().collect::<Vec<_>>().hash(state);
        self.count.hash(state);
    }
}

impl ForwardedReads {
    pub(crate) fn is_empty(&self) -> bool {
        self.by_serial.is_empty()
    }

    pub(crate) fn has_context(&self, context: u64) -> bool {
        self.by_context.contains_key(&context)
    }

    pub(crate) fn earliest_deadline(&self) -> Option<Time> {
        self.by_serial.first_key_value().map(|(_, read)| read.deadline)
    }

    /// The serial number of the next read.
    pub(crate) const fn next_serial(&self) -> u64 {
        self.count + 1
    }

    pub(crate) fn push(&mut self, read: ForwardedRead) {
        self.count += 1;
        self.by_serial.insert(self.count, read);
        self.by_context.insert(read.context, self.count);
    }

    /// The serial number of the read with this context, unless the leader has already replied to it.
    pub(crate) fn find_unanswered(&self, context: u64) -> Option<u64> {
        let serial = *self.by_context.get(&context)?;
        self.by_serial.get(&serial)?.read_index.is_none().then_some(serial)
    }

    /// Stores the leader's reply, and returns the id of the read.
    pub(crate) fn set_read_index(&mut self, serial: u64, read_index: Index) -> Option<ReadId> {
        let read = self.by_serial.get_mut(&serial)?;
        read.read_index = Some(read_index);
        self.by_read_index.insert((read_index, serial));
        Some(read.read)
    }

    /// The serial numbers of the reads whose index is applied, oldest first.
    pub(crate) fn applied(&self, last_applied: Index) -> Vec<u64> {
        let applied = self.by_read_index.iter().take_while(|(read_index, _)| *read_index <= last_applied);
        let mut serials: Vec<u64> = applied.map(|&(_, serial)| serial).collect();
        serials.sort_unstable();
        serials
    }

    /// The serial number of the oldest read, if its deadline has passed.
    pub(crate) fn first_expired(&self, now: Time) -> Option<u64> {
        self.by_serial.first_key_value().filter(|(_, read)| read.deadline <= now).map(|(&serial, _)| serial)
    }

    /// The serial numbers of the reads without a reply, oldest first.
    pub(crate) fn unanswered(&self) -> impl Iterator<Item = u64> {
        self.by_serial.iter().filter(|(_, read)| read.read_index.is_none()).map(|(&serial, _)| serial)
    }

    pub(crate) fn remove(&mut self, serial: u64) -> Option<ForwardedRead> {
        let read = self.by_serial.remove(&serial)?;
        self.by_context.remove(&read.context);
        if let Some(read_index) = read.read_index {
            self.by_read_index.remove(&(read_index, serial));
        }
        Some(read)
    }
}
