//! Leader election (P§5.2), with the restriction that protects committed entries (P§5.4.1).

use alloc::vec::Vec;

use crate::event::{Ignored, StepDown, TimerReset, VoteRefusal};
use crate::message::at_least_as_up_to_date;
use crate::progress::LeaderState;
use crate::read_queues::Reads;
use crate::replication::RoundCause;
use crate::server::{Role, Votes};
use crate::{Body, Effects, EntryId, Event, Payload, Rejected, Round, Rule, Server, ServerId, Term, Time};

impl Server {
    pub(crate) fn time_out_now(&mut self, now: Time, effects: &mut Effects) -> Result<(), Rejected> {
        if self.is_leader() {
            return Err(Rejected::LeaderHasNoElectionTimer);
        }
        if let Some(VoteRefusal::LeaseMayRun { us_ago }) = self.refusal_for_lease(now) {
            return Err(Rejected::LeaseMayRun { us_ago });
        }
        self.may_campaign()?;
        self.election_timed_out(now, true, effects);
        Ok(())
    }

    /// Whether a timeout would start an election: the server is a voter, or its removal is not committed yet (D§4.2.2).
    #[must_use]
    pub fn can_start_election(&self) -> bool {
        self.may_campaign().is_ok()
    }

    pub(crate) fn may_campaign(&self) -> Result<(), Rejected> {
        if !self.configuration.is_voter(self.id) && !self.has_uncommitted_removal() {
            Err(Rejected::NotAVoter)
        } else if self.current_term >= Term::LIMIT {
            Err(Rejected::TermsUsedUp)
        } else {
            Ok(())
        }
    }

    /// Whether the latest configuration is uncommitted and this server was a voter in the previous one. Such a server
    /// may have the newest log, so it still starts elections, without counting its own vote (D§4.2.2, Fig. 4.6).
    fn has_uncommitted_removal(&self) -> bool {
        let (index, _) = self.configurations.latest();
        index > self.commit_index && self.configurations.at(index.previous()).1.is_voter(self.id)
    }

    pub(crate) fn election_timed_out(&mut self, now: Time, forced: bool, effects: &mut Effects) {
        let waited_us = now.since(self.timer_started);
        effects.emit(|| Event::ElectionTimedOut { waited_us, forced });
        match self.may_campaign() {
            Ok(()) if self.options.pre_vote => self.start_pre_vote(now, effects),
            Ok(()) => self.start_election(now, false, effects),
            Err(reason) => {
                effects.emit(|| Event::ElectionNotStarted { reason });
                self.reset_timer(now, TimerReset::ElectionNotStarted, effects);
                // After a timeout, the known leader may be gone. A voter clears `leader` by starting an election, but a
                // learner never starts one, so clear it here.
                if !self.has_old_bugs()
                    && let Role::Follower { leader, .. } = &mut self.role
                {
                    *leader = None;
                    self.fail_unanswered_reads(effects);
                }
            }
        }
    }

    /// "Increment currentTerm, vote for self, reset election timer, send RequestVote to all other servers" (Fig. 2).
    ///
    /// `leadership_transfer` marks an election that the leader has requested.
    pub(crate) fn start_election(&mut self, now: Time, leadership_transfer: bool, effects: &mut Effects) {
        self.fail_unanswered_reads(effects);
        self.set_term(self.current_term.next(), Some(self.id));
        self.votes = Votes::default();
        let (term, votes) = (self.current_term, self.tally(|_| false));
        effects.emit(|| Event::BecameCandidate { term, votes });
        self.reset_timer(now, TimerReset::StartedElection, effects);
        // Like any other vote, the candidate's own vote counts only once it is durable.
        self.role = Role::Candidate { own_vote: self.save_number(effects) };
        let last = self.log.last();
        for peer in self.other_voters() {
            let body = Body::RequestVote { leadership_transfer, last_log_index: last.index, last_log_term: last.term };
            self.send_when_saved(peer, body, effects);
        }
    }

    /// Asks the voters whether this server could win an election. The server's term and vote stay unchanged (D§9.6).
    fn start_pre_vote(&mut self, now: Time, effects: &mut Effects) {
        self.fail_unanswered_reads(effects);
        self.votes = Votes::default();
        self.role = Role::PreCandidate;
        let (next_term, votes) = (self.current_term.next(), self.tally(|_| false));
        effects.emit(|| Event::BecamePreCandidate { next_term, votes });
        self.reset_timer(now, TimerReset::StartedElection, effects);
        let last = self.log.last();
        for peer in self.other_voters() {
            let body = Body::PreVote { next_term, last_log_index: last.index, last_log_term: last.term };
            self.send_when_saved(peer, body, effects);
        }
        self.count_vote(now, self.id, effects);
    }

    pub(crate) fn handle_pre_vote(
        &mut self,
        now: Time,
        candidate: ServerId,
        next_term: Term,
        candidate_last: EntryId,
        effects: &mut Effects,
    ) {
        let own_last = self.log.last();
        let decision = self.decide_pre_vote(now, next_term, candidate_last);
        match decision {
            Ok(()) => {
                effects.emit(|| Event::PreVoteGranted { candidate, next_term, candidate_last, own_last });
                if !self.follows(Rule::PreVoteIsNoContact)
                    && let Role::Follower { heard_at, .. } = &mut self.role
                {
                    *heard_at = now;
                }
            }
            Err(reason) => effects.emit(|| Event::PreVoteRefused { candidate, reason }),
        }
        let body = Body::PreVoteReply { next_term, vote_granted: decision.is_ok() };
        self.send_when_saved(candidate, body, effects);
    }

    pub(crate) fn handle_pre_vote_reply(
        &mut self,
        now: Time,
        from: ServerId,
        next_term: Term,
        vote_granted: bool,
        effects: &mut Effects,
    ) {
        if !matches!(self.role, Role::PreCandidate) {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotCandidate });
        }
        let current_term = self.current_term;
        if next_term != current_term.next() {
            let reason = Ignored::OlderTerm { reply_term: next_term, current_term };
            return effects.emit(|| Event::ReplyIgnored { from, reason });
        }
        self.count_reply(now, from, vote_granted, effects);
    }

    pub(crate) fn handle_vote_request(
        &mut self,
        now: Time,
        candidate: ServerId,
        candidate_term: Term,
        candidate_last: EntryId,
        leadership_transfer: bool,
        effects: &mut Effects,
    ) {
        let own_last = self.log.last();
        let decision = self.decide_vote(now, candidate, candidate_term, candidate_last, leadership_transfer);
        match decision {
            Ok(()) => {
                let again = self.voted_for == Some(candidate);
                effects.emit(|| Event::VoteGranted { candidate, candidate_last, own_last, again });
                if !again {
                    self.set_vote(Some(candidate));
                }
                self.reset_timer(now, TimerReset::GrantedVote { candidate }, effects);
            }
            Err(reason) => {
                effects.emit(|| Event::VoteRefused { candidate, reason });
                if !self.is_leader() && !self.follows(Rule::TimerResetOnlyByLeaderOrVote) {
                    self.reset_timer(now, TimerReset::GrantedVote { candidate }, effects);
                }
            }
        }
        self.send_when_saved(candidate, Body::RequestVoteReply { vote_granted: decision.is_ok() }, effects);
    }

    /// Decides on a vote request by the receiver's rules of Figure 2, in their order.
    ///
    /// The configuration is not consulted, because it may be outdated. A server may therefore vote even if its
    /// configuration lists neither the candidate nor itself as a voter (D§4.2.1).
    fn decide_vote(
        &self,
        now: Time,
        candidate: ServerId,
        candidate_term: Term,
        candidate_last: EntryId,
        leadership_transfer: bool,
    ) -> Result<(), VoteRefusal> {
        if candidate_term < self.current_term {
            return Err(VoteRefusal::OlderTerm { candidate_term, current_term: self.current_term });
        }
        if let Some(voted_for) = self.voted_for
            && voted_for != candidate
            && self.follows(Rule::OneVotePerTerm)
        {
            return Err(VoteRefusal::AlreadyVoted { voted_for });
        }
        if !leadership_transfer && let Some(reason) = self.refusal_for_lease(now) {
            return Err(reason);
        }
        if !self.follows(Rule::PromotedLearnerVotes) && !self.configuration.is_voter(self.id) {
            return Err(VoteRefusal::NotAVoter);
        }
        self.check_up_to_date(candidate_last)
    }

    /// Checks that the candidate's log is at least as up-to-date as this server's (P§5.4.1).
    pub(crate) fn check_up_to_date(&self, candidate_last: EntryId) -> Result<(), VoteRefusal> {
        let own_last = self.log.last();
        let up_to_date = if !self.follows(Rule::VoteOnlyForUpToDateLog) {
            true
        } else if !self.follows(Rule::LastTermComparedFirst) {
            candidate_last.index >= own_last.index
        } else if !self.follows(Rule::ThenLengthCompared) {
            candidate_last.term >= own_last.term
        } else {
            at_least_as_up_to_date(candidate_last, own_last)
        };
        if !up_to_date {
            return Err(VoteRefusal::OwnLogNewer { candidate_last, own_last });
        }
        Ok(())
    }

    pub(crate) fn handle_vote_reply(
        &mut self,
        now: Time,
        from: ServerId,
        reply_term: Term,
        vote_granted: bool,
        effects: &mut Effects,
    ) {
        if reply_term < self.current_term && self.follows(Rule::VotesOfThisTermOnly) {
            let reason = Ignored::OlderTerm { reply_term, current_term: self.current_term };
            return effects.emit(|| Event::ReplyIgnored { from, reason });
        }
        if !matches!(self.role, Role::Candidate { .. }) {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotCandidate });
        }
        self.count_reply(now, from, vote_granted, effects);
    }

    /// Counts a reply in the current election or Pre-Vote.
    fn count_reply(&mut self, now: Time, from: ServerId, vote_granted: bool, effects: &mut Effects) {
        if !self.configuration.is_voter(from) {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotAVoter });
        }
        if vote_granted || !self.follows(Rule::OnlyGrantedVotesCount) {
            if self.votes.granted.contains(&from) && self.follows(Rule::EachVoteCountsOnce) {
                return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::CountedAlready });
            }
            self.count_vote(now, from, effects);
        } else {
            let pre_vote = matches!(self.role, Role::PreCandidate);
            effects.emit(|| if pre_vote { Event::PreVoteDenied { from } } else { Event::VoteDenied { from } });
            if !self.votes.refused.contains(&from) {
                self.votes.refused.push(from);
            }
        }
    }

    pub(crate) fn count_vote(&mut self, now: Time, from: ServerId, effects: &mut Effects) {
        self.votes.granted.push(from);
        let mut votes = self.tally(|voter| self.votes.granted.contains(&voter));
        if !self.follows(Rule::EachVoteCountsOnce) {
            votes.voters.have = self.votes.granted.len();
        }
        if matches!(self.role, Role::PreCandidate) {
            effects.emit(|| Event::PreVoteCounted { from, votes });
            if votes.reached() {
                self.start_election(now, false, effects);
            }
        } else {
            effects.emit(|| Event::VoteCounted { from, votes });
            if votes.reached() {
                effects.emit(|| Event::BecameLeader { term: self.current_term, votes });
                self.become_leader(now, effects);
            }
        }
    }

    fn become_leader(&mut self, now: Time, effects: &mut Effects) {
        self.enter_leader_role(now);
        if self.options.noop_on_election && self.check_log_has_room(1).is_ok() {
            self.append_to_own_log(Payload::Noop, effects);
        }
        self.send_heartbeats(now, RoundCause::Timer, effects);
    }

    /// Initializes the leader's state, without appending or sending anything.
    pub(crate) fn enter_leader_role(&mut self, now: Time) {
        self.role = Role::Leader(LeaderState {
            followers: Vec::new(),
            heartbeat_due: now,
            quorum_due: now.plus(self.options.election_timeout_us_max),
            transfer: None,
            catching_up: None,
            round: Round::ZERO,
            reads: Reads::default(),
            uncommitted_bytes: 0,
        });
        // Each follower's nextIndex starts after the leader's last entry, and falls if an append is refused (P§5.3).
        self.update_followers();
    }

    /// Accepts the sender of an append or a snapshot chunk as leader, and resets the election timer.
    pub(crate) fn follow(&mut self, now: Time, leader: ServerId, effects: &mut Effects) {
        self.last_contact = now;
        if !self.follows(Rule::VoteKeptWithinItsTerm) && self.leader() != Some(leader) {
            self.set_vote(None);
        }
        match &mut self.role {
            Role::Follower { leader: Some(followed), heard_at } if *followed == leader => *heard_at = now,
            _ => self.become_follower(now, Some(leader), StepDown::LeaderElected { leader }, effects),
        }
        self.reset_timer(now, TimerReset::HeardFromLeader { leader }, effects);
    }

    /// All other voters, including the old ones of a joint configuration.
    fn other_voters(&self) -> Vec<ServerId> {
        let members = self.configuration.members().into_iter();
        members.filter(|&id| id != self.id && self.configuration.is_voter(id)).collect()
    }
}
