//! Leader stability: a working leader's followers refuse votes (D§4.2.3, D§9.6), and a leader without a quorum steps
//! down (D§6.2).
//!
//! A Pre-Vote carries the proposed term in `next_term`, and its sender's current term in `Message::term`. Servers adopt
//! only `Message::term`, so a Pre-Vote request or reply never makes its receiver adopt `next_term`.

use crate::event::{StepDown, VoteRefusal};
use crate::server::Role;
use crate::{Effects, EntryId, Event, Server, ServerId, Term, Time};

impl Server {
    /// The current leader and the microseconds since its last message. `None` if no leader was heard within the
    /// shortest election timeout. A leader returns its own id and zero.
    pub(crate) fn active_leader(&self, now: Time) -> Option<(ServerId, u64)> {
        match self.role {
            Role::Leader(_) => Some((self.id, 0)),
            Role::Follower { leader: Some(leader), heard_at } => {
                let ago = now.since(heard_at);
                (ago < self.options.election_timeout_us_min).then_some((leader, ago))
            }
            _ => None,
        }
    }

    /// The reason, if any, to ignore a vote request that has a newer term. Ignoring such requests keeps a removed or
    /// isolated server from deposing a working leader (D§4.2.3).
    pub(crate) fn reason_to_ignore_vote_request(&self, now: Time, leadership_transfer: bool) -> Option<VoteRefusal> {
        if !self.options.check_quorum || leadership_transfer {
            return None;
        }
        let alive = self.active_leader(now);
        let reason = alive.map(|(leader, heard_us_ago)| VoteRefusal::LeaderAlive { leader, heard_us_ago });
        reason.or_else(|| self.refusal_for_lease(now))
    }

    /// The reason to refuse a vote while a leader's lease may rely on this server, if any. The lease may belong to a
    /// leader of an earlier term, or date from before this server's restart.
    pub(crate) fn refusal_for_lease(&self, now: Time) -> Option<VoteRefusal> {
        let us_ago = now.since(self.last_contact);
        let may_run = self.options.lease_reads && !self.is_leader() && us_ago < self.options.election_timeout_us_min;
        may_run.then_some(VoteRefusal::LeaseMayRun { us_ago })
    }

    /// Decides whether this server would vote for the requester in `next_term` (D§9.6).
    pub(crate) fn decide_pre_vote(
        &self,
        now: Time,
        next_term: Term,
        candidate_last: EntryId,
    ) -> Result<(), VoteRefusal> {
        if next_term <= self.current_term {
            return Err(VoteRefusal::OlderTerm { candidate_term: next_term, current_term: self.current_term });
        }
        if let Some((leader, heard_us_ago)) = self.active_leader(now) {
            return Err(VoteRefusal::LeaderAlive { leader, heard_us_ago });
        }
        self.check_up_to_date(candidate_last)
    }

    /// Schedules the next CheckQuorum for `election_timeout_us_max` after `now`.
    pub(crate) fn postpone_quorum_check(&mut self, now: Time) {
        let due = now.plus(self.options.election_timeout_us_max);
        if let Some(leading) = self.leading_mut() {
            leading.quorum_due = due;
        }
    }

    /// Steps down unless a quorum has replied since the last check (D§6.2).
    pub(crate) fn check_quorum(&mut self, now: Time, effects: &mut Effects) {
        let Some(leading) = self.leading() else { return };
        let own = self.id;
        let heard = |id| id == own || leading.follower(id).is_some_and(|follower| follower.heard);
        let heard = self.tally(heard);
        self.postpone_quorum_check(now);
        if let Some(leading) = self.leading_mut() {
            for follower in &mut leading.followers {
                follower.heard = false;
            }
        }
        if heard.reached() {
            effects.emit(|| Event::QuorumHeard { heard });
        } else {
            self.become_follower(now, None, StepDown::NoQuorum { heard }, effects);
        }
    }
}
