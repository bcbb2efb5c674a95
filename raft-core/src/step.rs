//! The entry points `start` and `step`, and the rules for all servers (P Fig. 2): terms, timers and applying entries.

use alloc::sync::Arc;

use crate::configuration::Configurations;
use crate::event::{CommitReason, NewConfiguration, RoleName, StepDown, TimerReset};
use crate::pending::Saves;
use crate::random::draw;
use crate::read_queues::ForwardedReads;
use crate::replication::{Append, RoundCause};
use crate::server::{Role, Server, Votes};
use crate::snapshots::SnapshotRequest;
use crate::{
    Body, Configuration, Durable, Effect, Effects, EntryId, Event, Index, Input, InvalidStart, Limits, Log, Message,
    Options, Payload, Rejected, Rule, ServerId, Term, Time,
};

impl Server {
    /// Starts a server for production use: with Pre-Vote, CheckQuorum and [`Limits::RECOMMENDED`].
    ///
    /// The fields `pre_vote` and `check_quorum` of `options` are replaced. The arguments are those of
    /// [`start`](Self::start). **`seed` must be new at every start**, so take it from a source of random numbers.
    ///
    /// # Errors
    /// When an option is out of range, or `durable` fails [`Durable::check`]. Unless the cluster has a single voter,
    /// the heartbeat interval may not exceed the longest election timeout. [`Options::check_for_service`] is stricter.
    pub fn start_service(
        id: ServerId,
        configuration: Configuration,
        options: Options,
        durable: Durable,
        now: Time,
        seed: u64,
    ) -> Result<Self, InvalidStart> {
        let options = Options { pre_vote: true, check_quorum: true, ..options };
        let server = Self::start(id, configuration, options, durable, now, seed)?;
        if server.configuration.voters().len() != 1 {
            server.options.check_keeps_leader().map_err(InvalidStart::Options)?;
        }
        Ok(server.with_limits(Limits::RECOMMENDED))
    }

    /// Starts a server from its durable state. Pass `Durable::default()` at the first start.
    ///
    /// The server uses `options` unchanged, and [`Limits::PAPER`]. This suits simulations and tests. In production,
    /// call [`start_service`](Self::start_service) instead.
    ///
    /// `configuration` is the initial configuration, which must be the same on all of a cluster's first servers. For a
    /// server that joins an existing cluster, it is [`Configuration::unknown`]. Pass the same value at every restart; a
    /// configuration in `durable` overrides it.
    ///
    /// `seed` determines the election timeouts and the ids of `ReadIndex` requests. It must be new at every start: if
    /// an id repeats, a reply from before a restart can cause a stale read.
    ///
    /// # Errors
    /// When an option is out of range, or `durable` fails [`Durable::check`].
    pub fn start(
        id: ServerId,
        configuration: Configuration,
        options: Options,
        durable: Durable,
        now: Time,
        seed: u64,
    ) -> Result<Self, InvalidStart> {
        options.check().map_err(InvalidStart::Options)?;
        durable.check()?;
        let Durable { current_term, voted_for, snapshot, log, last_save, gap: _ } = durable;
        let base = snapshot.as_ref().map_or_else(|| Arc::new(configuration), |snapshot| snapshot.configuration.clone());
        let mut configurations = Configurations::starting_with(base);
        for (index, _, payload) in log.iter_from(Index::ZERO) {
            if let Payload::Configuration(configuration) = payload {
                configurations.push(index, configuration.clone());
            }
        }
        let timeout_seed = draw(&[seed, u64::from(id.0)]);
        let mut server = Self {
            id,
            options,
            seed,
            #[cfg(feature = "rule-switches")]
            disabled_rules: crate::RuleSet::default(),
            #[cfg(feature = "old-runs")]
            old_behavior: crate::OldBehavior::default(),
            limits: Limits::PAPER,
            tail: Log::default(),
            current_term,
            voted_for,
            commit_index: log.base().index,
            last_applied: log.base().index,
            role: Role::Follower { leader: None, heard_at: now },
            votes: Votes::default(),
            configuration: configurations.latest().1.clone(),
            configurations,
            timer_started: now,
            timeout_seed,
            timer_resets: 0,
            last_contact: now,
            saves: Saves::all_done(last_save, current_term, log.last_index()),
            log,
            snapshot,
            incoming_snapshot: None,
            forwarded: ForwardedReads::default(),
            #[cfg(feature = "rule-switches")]
            stale_progress: alloc::vec::Vec::new(),
            #[cfg(feature = "quorum-sizes")]
            quorum_sizes: None,
        };
        server.select_configuration();
        Ok(server)
    }

    /// Sets the limits. Call it directly after [`start`](Self::start): commands proposed earlier do not count towards
    /// [`Limits::uncommitted_bytes_max`].
    #[must_use]
    pub fn with_limits(mut self, limits: Limits) -> Self {
        self.limits = limits;
        self
    }

    /// Disables exactly these rules, for teaching and tests. Call it directly after [`start`](Self::start).
    /// It needs the feature `rule-switches`.
    #[cfg(feature = "rule-switches")]
    #[must_use]
    pub fn with_disabled_rules(mut self, rules: crate::RuleSet) -> Self {
        self.disabled_rules = rules;
        self.select_configuration();
        self
    }

    /// Processes one input at the time `now` on this server's clock, and appends the resulting effects to `effects`.
    ///
    /// For a proposal or a membership change, it returns the first entry appended, if any. Treat that entry as
    /// committed only once an [`Effect::Apply`] contains an entry with the same index and term. A membership change can
    /// need further entries: see [`Input::Reconfigure`].
    ///
    /// # Errors
    /// When the input is rejected. The server and `effects` are then unchanged.
    pub fn step(&mut self, now: Time, input: Input, effects: &mut Effects) -> Result<Option<EntryId>, Rejected> {
        let mut appended = None;
        match input {
            Input::WakeUp => self.wake_up(now, effects),
            Input::Receive(message) => {
                self.check(&message)?;
                self.receive(now, message, effects);
            }
            Input::Propose(command) => appended = Some(self.propose(command, effects)?),
            Input::ProposeBatch(commands) => appended = Some(self.propose_batch(commands, effects)?),
            Input::Saved(number) => self.saved(now, number, effects)?,
            Input::Transfer(to) => self.start_transfer(now, to, effects)?,
            Input::Reconfigure(change) => appended = self.start_change(now, change, effects)?,
            Input::LeaveJoint => appended = Some(self.leave_joint(effects)?),
            Input::Read(read) => self.start_read(now, read, effects)?,
            Input::Compact { upto, data } => self.compact(upto, data, effects)?,
            Input::TimeOut => self.time_out_now(now, effects)?,
            Input::Heartbeat => self.heartbeat_now(now, effects)?,
        }
        self.save(effects);
        if effects.are_saved_at_once() {
            self.saved_at_once(now, effects);
        }
        Ok(appended)
    }

    /// The time at which to pass the next [`Input::WakeUp`]. A late wake-up is safe.
    #[must_use]
    pub fn next_wake_up(&self) -> Time {
        let due = match &self.role {
            Role::Leader(leading) => {
                let mut due = leading.heartbeat_due;
                if let Some(transfer) = leading.transfer {
                    due = due.min(transfer.until);
                }
                if self.options.check_quorum {
                    due = due.min(leading.quorum_due);
                }
                leading.reads.earliest_deadline().map_or(due, |deadline| due.min(deadline))
            }
            Role::Follower { .. } | Role::PreCandidate | Role::Candidate { .. } => self.timer().deadline,
        };
        self.forwarded.earliest_deadline().map_or(due, |deadline| due.min(deadline))
    }

    /// A time no later than [`next_wake_up`](Self::next_wake_up). It is cheaper to compute, because it can skip drawing
    /// a follower's random timeout. If the caller's timer will already fire by this time, the caller need not reset
    /// that timer.
    #[must_use]
    #[inline]
    pub fn earliest_wake_up(&self) -> Time {
        match self.role {
            Role::Follower { .. } if self.forwarded.is_empty() => {
                self.timer_started.plus(self.options.election_timeout_us_min)
            }
            _ => self.next_wake_up(),
        }
    }

    fn wake_up(&mut self, now: Time, effects: &mut Effects) {
        self.expire_forwarded_reads(now, effects);
        if let Role::Leader(leading) = &self.role {
            let is_quorum_check_due = self.options.check_quorum && now >= leading.quorum_due;
            self.expire_transfer(now, effects);
            self.expire_reads(now, effects);
            if is_quorum_check_due {
                self.check_quorum(now, effects);
            }
        }
        match &self.role {
            Role::Leader(leading) if now >= leading.heartbeat_due => self.heartbeat(now, effects),
            Role::Leader(_) => {}
            Role::Follower { .. } | Role::PreCandidate | Role::Candidate { .. } => {
                if now >= self.timer().deadline {
                    self.election_timed_out(now, false, effects);
                }
            }
        }
    }

    fn heartbeat(&mut self, now: Time, effects: &mut Effects) {
        self.send_heartbeats(now, RoundCause::Timer, effects);
        // A leader that is the only voter is its own quorum, so its reads need no reply.
        self.release_confirmed_reads(now, effects);
        self.expire_catch_up(now, effects);
        self.continue_transfer(effects);
    }

    fn heartbeat_now(&mut self, now: Time, effects: &mut Effects) -> Result<(), Rejected> {
        if !self.is_leader() {
            return Err(Rejected::NotLeader { leader: self.leader() });
        }
        self.heartbeat(now, effects);
        Ok(())
    }

    /// Handles a message that has passed validation.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn receive(&mut self, now: Time, message: Message, effects: &mut Effects) {
        let Message { from, term, body, .. } = message;
        // "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower"
        // (Fig. 2). The term is adopted first, so that a vote in the older term cannot block a vote in the new one.
        if term > self.current_term {
            match body {
                // A Pre-Vote request changes no term (D§9.6).
                Body::PreVote { .. } => {}
                Body::RequestVote { leadership_transfer, .. } => {
                    if let Some(reason) = self.reason_to_ignore_vote_request(now, leadership_transfer) {
                        return effects.emit(|| Event::VoteRefused { candidate: from, reason });
                    }
                    self.adopt_term(now, term, from, effects);
                }
                _ => self.adopt_term(now, term, from, effects),
            }
        }
        match body {
            Body::PreVote { next_term, last_log_index, last_log_term } => {
                let last = EntryId { index: last_log_index, term: last_log_term };
                self.handle_pre_vote(now, from, next_term, last, effects);
            }
            Body::RequestVote { leadership_transfer, last_log_index, last_log_term } => {
                let last = EntryId { index: last_log_index, term: last_log_term };
                self.handle_vote_request(now, from, term, last, leadership_transfer, effects);
            }
            Body::RequestVoteReply { vote_granted } => self.handle_vote_reply(now, from, term, vote_granted, effects),
            Body::PreVoteReply { next_term, vote_granted } => {
                self.handle_pre_vote_reply(now, from, next_term, vote_granted, effects);
            }
            Body::TimeoutNow if term == self.current_term => self.handle_timeout_now(now, from, effects),
            // A `TimeoutNow` from an older term is ignored.
            Body::TimeoutNow => {}
            Body::AppendEntries { prev_log_index, prev_log_term, entries, leader_commit, round } => {
                let prev = EntryId { index: prev_log_index, term: prev_log_term };
                let append = Append { leader: from, leader_term: term, prev, entries, leader_commit, round };
                self.handle_append(now, append, effects);
            }
            Body::AppendEntriesReply { outcome, round } => {
                self.handle_append_reply(now, from, term, outcome, round, effects);
            }
            Body::InstallSnapshot {
                last_included_index,
                last_included_term,
                configuration,
                offset,
                data,
                done,
                round,
            } => {
                let last_included = EntryId { index: last_included_index, term: last_included_term };
                let request = SnapshotRequest { last_included, configuration, offset, data, done, round };
                self.handle_snapshot(now, from, term, request, effects);
            }
            Body::InstallSnapshotReply { last_included_index, outcome, round } => {
                self.handle_snapshot_reply(now, from, term, last_included_index, outcome, round, effects);
            }
            Body::ReadIndex { context } => self.handle_read_index(now, from, context, effects),
            Body::ReadIndexReply { context, read_index } => {
                self.handle_read_index_reply(from, context, read_index, effects)
            }
        }
    }

    fn adopt_term(&mut self, now: Time, term: Term, from: ServerId, effects: &mut Effects) {
        let before = self.current_term;
        self.set_term(term, None);
        effects.emit(|| Event::TermAdopted { from: before, to: term, because_of: from });
        if self.is_leader() && !self.follows(Rule::HigherTermDeposes) {
            return;
        }
        self.become_follower(now, None, StepDown::HigherTerm { seen_from: from }, effects);
    }

    /// Enters a new term. A vote is valid for one term only, so `voted_for` is replaced too (P§5.2).
    pub(crate) fn set_term(&mut self, term: Term, voted_for: Option<ServerId>) {
        self.current_term = term;
        self.set_vote(voted_for);
        // Discard a partly received snapshot: the next leader would send its own from the first byte.
        self.incoming_snapshot = None;
    }

    pub(crate) fn set_vote(&mut self, voted_for: Option<ServerId>) {
        self.voted_for = voted_for;
        self.saves.state_changed();
    }

    /// Becomes a follower of `leader`, if one is known. `reason` is reported only if the role changes.
    pub(crate) fn become_follower(
        &mut self,
        now: Time,
        leader: Option<ServerId>,
        reason: StepDown,
        effects: &mut Effects,
    ) {
        if let Role::Follower { leader: followed, heard_at } = &mut self.role
            && *followed == leader
        {
            *heard_at = now;
            return;
        }
        self.fail_unanswered_reads(effects);
        let (from, leader_state) = match core::mem::replace(&mut self.role, Role::Follower { leader, heard_at: now }) {
            Role::Follower { .. } => return,
            Role::PreCandidate => (RoleName::PreCandidate, None),
            Role::Candidate { .. } => (RoleName::Candidate, None),
            Role::Leader(leading) => (RoleName::Leader, Some(leading)),
        };
        let term = self.current_term;
        effects.emit(|| Event::BecameFollower { from, term, reason });
        if let Some(leading) = leader_state {
            effects.push(Effect::LeadershipLost { uncertain_from: self.commit_index.next(), last: self.log.last() });
            self.fail_reads(leading.reads, effects);
            #[cfg(feature = "rule-switches")]
            if !self.follows(Rule::MatchStartsAtZero) {
                self.stale_progress = leading.followers;
            }
            // A leader has no election timer, so start it now. A candidate that becomes a follower keeps its running
            // timer instead (Fig. 2).
            self.reset_timer(now, TimerReset::NoLongerLeads, effects);
        }
    }

    #[inline]
    pub(crate) fn reset_timer(&mut self, now: Time, reason: TimerReset, effects: &mut Effects) {
        self.timer_started = now;
        self.timer_resets += 1;
        effects.emit(|| Event::TimerReset { deadline: self.timer().deadline, reason });
    }

    /// Advances the commit index, and passes the newly committed entries to the caller.
    pub(crate) fn commit(&mut self, to: Index, reason: impl FnOnce() -> CommitReason, effects: &mut Effects) {
        // Only stored entries can be applied, whatever a message claims.
        let to = to.min(self.log.last_index());
        if to <= self.commit_index {
            return;
        }
        let from = core::mem::replace(&mut self.commit_index, to);
        effects.emit(|| Event::Committed { from, to, reason: reason() });
        while self.last_applied < to {
            let first = self.last_applied.next();
            let entries = self.log.share(first, to);
            self.last_applied = self.last_applied.plus(entries.len() as u64);
            self.release_uncommitted(&entries);
            effects.push(Effect::Apply { first, entries });
        }
        if !self.follows(Rule::ConfigurationInForceWhenAppended) {
            self.configuration_changed(NewConfiguration::Committed, effects);
        }
        if self.incoming_snapshot.as_ref().is_some_and(|incoming| incoming.last_included.index <= to) {
            // Appends have delivered everything that the partly received snapshot covers, so discard it.
            self.incoming_snapshot = None;
        }
        if !self.forwarded.is_empty() {
            self.release_forwarded_reads(effects);
        }
    }
}
