//! Reads at a follower (D§6.4). The follower gets the read index from its leader, and answers once it has applied that
//! index. A context is the id that matches a `ReadIndex` request with its reply.

use alloc::vec::Vec;

use crate::event::Ignored;
use crate::random::draw;
use crate::read_queues::ForwardedRead;
use crate::{Body, Effect, Effects, Event, Index, ReadFailure, ReadId, Rule, Server, ServerId, Time};

/// An extra input to `draw`, so that the random ids of forwarded reads are independent of the election timeouts.
const CONTEXT_DOMAIN: u64 = 1;

/// The ids (contexts) of forwarded reads have 53 bits, so that they are exact in JSON and JavaScript.
const CONTEXT_MASK: u64 = (1 << 53) - 1;

impl Server {
    /// The request id (context) of the forwarded read with this serial number: a random base plus `serial`. The base
    /// comes from the seed, so a new seed gives new ids after a restart. Subtracting the base from a reply's id gives
    /// the serial number, so no search is needed.
    fn context_of(&self, serial: u64) -> u64 {
        let base = draw(&[self.seed, u64::from(self.id.0), 0, CONTEXT_DOMAIN]) >> 11;
        (base + serial) & CONTEXT_MASK
    }

    /// The serial number and state of the unfinished forwarded read whose request id is `context`.
    pub(crate) fn find_forwarded_read(&self, context: u64) -> Option<(u64, &ForwardedRead)> {
        let serial = context.wrapping_sub(self.context_of(0)) & CONTEXT_MASK;
        Some((serial, self.forwarded.get(serial)?)).filter(|(_, read)| read.context == context)
    }

    pub(crate) fn forward_read(&mut self, now: Time, read: ReadId, leader: ServerId, effects: &mut Effects) {
        let context = self.context_of(self.forwarded.next_serial());
        let deadline = now.plus(self.options.election_timeout_us_max);
        self.forwarded.push(ForwardedRead { context, read, read_index: None, deadline });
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
        let found = if self.follows(Rule::ReadContextIsUnique) {
            self.find_forwarded_read(context)
        } else {
            self.forwarded.iter().find(|(_, read)| read.read_index.is_none())
        };
        let Some((serial, &ForwardedRead { read, read_index: None, .. })) = found else {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotAsked });
        };
        let Some(read_index) = read_index else {
            return self.fail_forwarded_read(serial, ReadFailure::NotLeader, effects);
        };
        self.forwarded.set_read_index(serial, read_index);
        effects.emit(|| Event::ReadIndexLearned { read, read_index, last_applied: self.last_applied });
        self.release_forwarded_reads(effects);
    }

    /// Answers the forwarded reads whose read index has been applied, in the order in which they were requested.
    pub(crate) fn release_forwarded_reads(&mut self, effects: &mut Effects) {
        for serial in self.forwarded.applied(self.last_applied) {
            if let Some(ForwardedRead { read, read_index: Some(read_index), .. }) = self.forwarded.remove(serial) {
                effects.push(Effect::ReadReady { read, read_index });
            }
        }
    }

    /// Fails the forwarded reads that have no read index yet. The other reads keep waiting, because their read index
    /// stays valid even if the leader changes.
    pub(crate) fn fail_unanswered_reads(&mut self, effects: &mut Effects) {
        let unanswered = self.forwarded.iter().filter(|(_, read)| read.read_index.is_none());
        for serial in unanswered.map(|(serial, _)| serial).collect::<Vec<_>>() {
            self.fail_forwarded_read(serial, ReadFailure::LeadershipLost, effects);
        }
    }

    pub(crate) fn expire_forwarded_reads(&mut self, now: Time, effects: &mut Effects) {
        let expired = self.forwarded.iter().take_while(|(_, read)| read.deadline <= now);
        for serial in expired.map(|(serial, _)| serial).collect::<Vec<_>>() {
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
