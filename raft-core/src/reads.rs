//! Linearizable reads without a log entry (D§6.4).
//!
//! A leader may have been replaced without noticing, so its state machine can be stale. A read therefore records the
//! current commit index (readIndex) and waits until a quorum replies to a later round of heartbeats. This confirms that
//! no other leader had committed anything newer. Reads that arrive during a round are all confirmed by the next round.
//! With a lease, the leader skips the round while no other leader can have been elected (D§6.4.1).
//!
//! After contact with a leader, a server grants no vote for the shortest election timeout, even after a restart or in a
//! newer term. A lease lasts that long, minus the allowed clock drift. After sending `TimeoutNow`, a leader uses no
//! lease for the rest of its term. That message may arrive at any later time, and its receiver can then be elected at
//! once.

use crate::read_queues::{Reads, WaitingRead};
use crate::replication::RoundCause;
use crate::server::Role;
use crate::{Body, Effect, Effects, Event, Index, ReadFailure, ReadId, Rejected, Round, Rule, Server, ServerId, Time};

impl Server {
    pub(crate) fn start_read(&mut self, now: Time, read: ReadId, effects: &mut Effects) -> Result<(), Rejected> {
        match self.role {
            Role::Leader(_) => self.start_read_as_leader(now, self.id, read.0, effects),
            Role::Follower { leader: Some(leader), .. } => self.forward_read(now, read, leader, effects),
            _ => return Err(Rejected::NotLeader { leader: None }),
        }
        Ok(())
    }

    pub(crate) fn handle_read_index(&mut self, now: Time, from: ServerId, context: u64, effects: &mut Effects) {
        if self.is_leader() {
            self.start_read_as_leader(now, from, context, effects);
        } else {
            self.send_when_saved(from, Body::ReadIndexReply { context, read_index: None }, effects);
        }
    }

    fn start_read_as_leader(&mut self, now: Time, asked_by: ServerId, id: u64, effects: &mut Effects) {
        // A new leader's commit index can be too low until it commits an entry of its own term.
        let is_current = self.log.term_at(self.commit_index) == Some(self.current_term);
        let read_index = (is_current || !self.follows(Rule::ReadAfterOwnTermCommit)).then_some(self.commit_index);
        if let Some(read_index) = read_index {
            if let Some(lease_until) = self.lease_until(now) {
                effects.emit(|| Event::ReadByLease { asked_by, read_index, lease_until });
                return self.release_read(asked_by, id, read_index, effects);
            }
            if !self.follows(Rule::ReadNeedsFreshConfirmation) {
                return self.release_read(asked_by, id, read_index, effects);
            }
        }
        let deadline = now.plus(self.options.election_timeout_us_max);
        let Some(leading) = self.leading_mut() else { return };
        let is_round_in_flight = leading.reads.awaits(leading.round);
        let round = leading.round.next();
        leading.reads.waiting.push_back(WaitingRead { asked_by, id, read_index, round, deadline });
        effects.emit(|| Event::ReadWaits { asked_by, read_index, round });
        if read_index.is_some() && !is_round_in_flight {
            self.send_heartbeats(now, RoundCause::Request, effects);
        }
        self.release_confirmed_reads(now, effects);
    }

    /// The end of this leader's lease, on its own clock (D§6.4.1). With all rules enabled and bounded clock drift, no
    /// other server can be elected until then.
    ///
    /// `None` unless this server leads, has lease reads enabled and holds a lease at `now`.
    #[must_use]
    pub fn lease_until(&self, now: Time) -> Option<Time> {
        let Role::Leader(leading) = &self.role else { return None };
        let ended = leading.reads.lease_ended && self.follows(Rule::LeaseEndsWithTransfer);
        if !self.options.lease_reads || ended {
            return None;
        }
        // A follower that replied to a heartbeat grants no vote for the shortest election timeout. Its clock may run
        // faster than the leader's, so shorten the lease by the maximum drift.
        let drift = if self.follows(Rule::LeaseRespectsDrift) { self.options.clock_drift_ppm_max } else { 0 };
        // The timeout is at most an hour, so the product cannot overflow.
        let duration_us = self.options.election_timeout_us_min * 1_000_000 / (1_000_000 + drift);
        let until = leading.reads.lease_start?.plus(duration_us);
        (now < until).then_some(until)
    }

    /// Sets `read_index` of the reads that waited for this leader's first commit, and sends heartbeats to confirm them.
    pub(crate) fn assign_read_index(&mut self, now: Time, effects: &mut Effects) {
        let commit_index = self.commit_index;
        let Some(leading) = self.leading_mut() else { return };
        let waiting = &mut leading.reads.waiting;
        if waiting.back().is_none_or(|read| read.read_index.is_some()) {
            return;
        }
        for read in waiting.iter_mut().rev().take_while(|read| read.read_index.is_none()) {
            (read.read_index, read.round) = (Some(commit_index), leading.round.next());
        }
        self.send_heartbeats(now, RoundCause::Request, effects);
        self.release_confirmed_reads(now, effects);
    }

    /// Answers the reads whose heartbeat round a quorum has replied to, and renews the lease.
    #[inline]
    pub(crate) fn release_confirmed_reads(&mut self, now: Time, effects: &mut Effects) {
        let Role::Leader(leading) = &self.role else { return };
        if !leading.reads.waiting.is_empty() || self.options.lease_reads {
            self.count_round_replies(now, effects);
        }
    }

    fn count_round_replies(&mut self, now: Time, effects: &mut Effects) {
        let Role::Leader(leading) = &self.role else { return };
        let current_round = leading.round;
        let latest_reply = |id| match leading.follower(id) {
            Some(follower) => follower.round.0,
            None if id == self.id => current_round.0,
            None => 0,
        };
        let confirmed = Round(self.reached_by_quorum(latest_reply));
        if let Some(leading) = self.leading_mut() {
            leading.reads.confirm(confirmed);
        }
        while let Some(WaitingRead { asked_by, id, read_index: Some(read_index), round, .. }) =
            self.leading_mut().and_then(|leading| leading.reads.pop_confirmed())
        {
            effects.emit(|| Event::ReadConfirmed { asked_by, read_index, round });
            self.release_read(asked_by, id, read_index, effects);
        }
        // If the oldest remaining read waits for a heartbeat round that has not started, start that round now.
        let oldest = self.leading().and_then(|leading| leading.reads.waiting.front());
        if oldest.and_then(WaitingRead::awaited_round).is_some_and(|round| round > current_round) {
            self.send_heartbeats(now, RoundCause::Request, effects);
        }
    }

    fn release_read(&mut self, asked_by: ServerId, id: u64, read_index: Index, effects: &mut Effects) {
        if asked_by == self.id {
            // The read index is committed, so its `Effect::Apply` precedes this effect.
            effects.push(Effect::ReadReady { read: ReadId(id), read_index });
        } else {
            self.send_now(asked_by, Body::ReadIndexReply { context: id, read_index: Some(read_index) }, effects);
        }
    }

    pub(crate) fn expire_reads(&mut self, now: Time, effects: &mut Effects) {
        while let Some(leading) = self.leading_mut()
            && let Some(read) = leading.reads.waiting.pop_front_if(|read| read.deadline <= now)
        {
            self.fail_read(read, ReadFailure::TimedOut, effects);
        }
    }

    /// Fails all reads of a leader that has stepped down.
    pub(crate) fn fail_reads(&mut self, reads: Reads, effects: &mut Effects) {
        for read in reads.waiting {
            self.fail_read(read, ReadFailure::LeadershipLost, effects);
        }
    }

    fn fail_read(&mut self, WaitingRead { asked_by, id, .. }: WaitingRead, reason: ReadFailure, effects: &mut Effects) {
        effects.emit(|| Event::ReadGivenUp { asked_by, reason });
        if asked_by == self.id {
            effects.push(Effect::ReadFailed { read: ReadId(id), reason });
        } else {
            // The reply may carry a newly adopted term, which must be durable first.
            self.send_when_saved(asked_by, Body::ReadIndexReply { context: id, read_index: None }, effects);
        }
    }
}
