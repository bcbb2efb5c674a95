//! Reads at a follower (D§6.4): it gets the read index from its leader, and answers once it has applied that index.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use crate::event::Ignored;
use crate::random::draw;
use crate::{Body, Effect, Effects, Event, Index, ReadFailure, ReadId, Rule, Server, ServerId, Time};

/// Separates the random draws for contexts from those for election timeouts.
const CONTEXT_DOMAIN: u64 = 1;

/// A read that a follower has forwarded to its leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ForwardedRead {
    /// The id in the request and its reply. It is never reused, so a late reply cannot release another read.
    context: u64,
    read: ReadId,
    /// `None` until the leader has replied.
    read_index: Option<Index>,
    deadline: Time,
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

    /// The serial numbers of the reads without a reply, oldest first.
    fn unanswered(&self) -> impl Iterator<Item = u64> {
        self.by_serial.iter().filter(|(_, read)| read.read_index.is_none()).map(|(&serial, _)| serial)
    }

    fn remove(&mut self, serial: u64) -> Option<ForwardedRead> {
        let read = self.by_serial.remove(&serial)?;
        self.by_context.remove(&read.context);
        if let Some(read_index) = read.read_index {
            self.by_read_index.remove(&(read_index, serial));
        }
        Some(read)
    }
}

impl Server {
    pub(crate) fn forward_read(&mut self, now: Time, read: ReadId, leader: ServerId, effects: &mut Effects) {
        let reads = &mut self.forwarded;
        reads.count += 1;
        // The seed separates the contexts of different starts. With 53 bits, they are exact in JSON and JavaScript.
        let context = draw(&[self.options.seed, u64::from(self.id.0), reads.count, CONTEXT_DOMAIN]) >> 11;
        let deadline = now.plus(self.options.election_timeout_us_max);
        reads.by_serial.insert(reads.count, ForwardedRead { context, read, read_index: None, deadline });
        reads.by_context.insert(context, reads.count);
        effects.emit(|| Event::ReadForwarded { read, leader });
        self.send_when_saved(leader, Body::ReadIndex { context }, effects);
    }

    pub(crate) fn handle_read_index_reply(
        &mut self,
        from: ServerId,
        context: u64,
        read_index: Option<Index>,
        effects: &mut Effects,
    ) {
        let serial = if self.follows(Rule::ReadContextIsUnique) {
            self.forwarded.by_context.get(&context).copied()
        } else {
            self.forwarded.unanswered().next()
        };
        let found = serial.and_then(|serial| self.forwarded.by_serial.get_mut(&serial));
        let (Some(serial), Some(read @ ForwardedRead { read_index: None, .. })) = (serial, found) else {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotAsked });
        };
        let Some(read_index) = read_index else {
            return self.fail_forwarded_read(serial, ReadFailure::NotLeader, effects);
        };
        read.read_index = Some(read_index);
        effects.emit(|| Event::ReadIndexLearned { read: read.read, read_index, last_applied: self.last_applied });
        self.forwarded.by_read_index.insert((read_index, serial));
        self.release_forwarded_reads(effects);
    }

    /// Answers the reads whose index is applied, in the order in which they were requested.
    pub(crate) fn release_forwarded_reads(&mut self, effects: &mut Effects) {
        let applied = self.forwarded.by_read_index.iter().take_while(|(index, _)| *index <= self.last_applied);
        let mut serials: Vec<u64> = applied.map(|&(_, serial)| serial).collect();
        serials.sort_unstable();
        for serial in serials {
            if let Some(ForwardedRead { read, read_index: Some(read_index), .. }) = self.forwarded.remove(serial) {
                effects.push(Effect::ReadReady { read, read_index });
            }
        }
    }

    /// Fails the reads that the previous leader has not answered. A read index that it has sent stays valid.
    pub(crate) fn fail_unanswered_reads(&mut self, effects: &mut Effects) {
        for serial in self.forwarded.unanswered().collect::<Vec<_>>() {
            self.fail_forwarded_read(serial, ReadFailure::LeadershipLost, effects);
        }
    }

    pub(crate) fn expire_forwarded_reads(&mut self, now: Time, effects: &mut Effects) {
        while let Some((&serial, read)) = self.forwarded.by_serial.first_key_value()
            && read.deadline <= now
        {
            self.fail_forwarded_read(serial, ReadFailure::TimedOut, effects);
        }
    }

    fn fail_forwarded_read(&mut self, serial: u64, reason: ReadFailure, effects: &mut Effects) {
        if let Some(ForwardedRead { read, .. }) = self.forwarded.remove(serial) {
            effects.emit(|| Event::ReadGivenUp { asked_by: self.id, reason });
            effects.push(Effect::ReadFailed { read, reason });
        }
    }
}
