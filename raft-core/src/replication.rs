//! Log replication (P§5.3) and the commit rule (P§5.4.2).
//!
//! An append carries entries of one term only, because it shares memory with one `Entries` value in the log, and such a
//! value has a single term. A follower that lacks entries of three terms gets at least three appends.
//!
//! A heartbeat is an empty append whose `prev_log_index` is the last index sent. The follower refuses it if an append
//! was lost, and only a refusal makes the leader resend. While a probe (`Flow::Probe`) is unanswered, heartbeats use
//! the probe's `prev_log_index`. They repeat the probe's entries only if these hold no command bytes, for example if
//! the only entry is a no-op.
//!
//! A probe's commands and snapshot chunks are resent only if a reply shows them missing after the heartbeat timer has
//! fired twice. Extra heartbeats that are sent for reads therefore do not resend them. In every `Flow` mode, a
//! follower's replies count towards the quorum that confirms a read.

use alloc::vec::Vec;

use crate::event::{AppendRefusal, CommitReason, Ignored};
use crate::progress::{Flow, SentData};
use crate::server::Role;
use crate::{
    AppendOutcome, Body, Command, Effects, Entries, EntryId, Event, Index, Limits, Payload, Rejected, Round, Rule,
    Server, ServerId, Term, Time,
};

/// The rules that keep matchIndex correct. If all are enabled, a follower that lacks an acknowledged entry has a disk
/// fault, and the leader resets its matchIndex. If any is disabled, the leader skips the reset, because a reset would
/// hide the consequences of disabling the rule.
const MATCH_INDEX_RULES: [Rule; 10] = [
    Rule::AckBoundedByLog,
    Rule::AckNamesWhatAppendReached,
    Rule::AppendReplyTermChecked,
    Rule::HigherTermDeposes,
    Rule::HintIsNoMatch,
    Rule::MatchStartsAtZero,
    Rule::OlderSnapshotIgnored,
    Rule::OldTermAppendRefused,
    Rule::ProgressFreshOnReAdding,
    Rule::TruncateOnlyOnConflict,
];

/// The reason for a round of heartbeats.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RoundCause {
    /// The heartbeat timer fired, this server won an election, or the caller passed
    /// [`Input::Heartbeat`](crate::Input::Heartbeat).
    Timer,
    /// A read or a membership change needs new replies. Such heartbeat rounds can follow each other quickly, so they do
    /// not count towards the two timer firings after which unacknowledged data counts as lost.
    Request,
}

/// The size of a command for [`Limits::uncommitted_bytes_max`].
fn counted_bytes(command: &Command) -> usize {
    command.bytes().len() + Limits::COMMAND_OVERHEAD_BYTES
}

/// The leader's side.
impl Server {
    pub(crate) fn propose(&mut self, command: Command, effects: &mut Effects) -> Result<EntryId, Rejected> {
        self.may_propose(1)?;
        self.reserve_uncommitted(core::slice::from_ref(&command))?;
        let first = self.append_to_own_log(Payload::Command(command), effects);
        self.send_new_entries(effects);
        Ok(first)
    }

    pub(crate) fn propose_batch(&mut self, commands: Vec<Command>, effects: &mut Effects) -> Result<EntryId, Rejected> {
        self.may_propose(commands.len())?;
        self.reserve_uncommitted(&commands)?;
        let entries = Entries::new(self.current_term, commands.into_iter().map(Payload::Command));
        let first = self.append_all_to_own_log(entries, effects);
        self.send_new_entries(effects);
        Ok(first)
    }

    fn may_propose(&self, count: usize) -> Result<(), Rejected> {
        let Role::Leader(leading) = &self.role else { return Err(Rejected::NotLeader { leader: self.leader() }) };
        if let Some(transfer) = leading.transfer {
            return Err(Rejected::TransferUnderWay { to: transfer.to });
        }
        if self.limits.transfer_on_removal
            && let Some(successor) = self.successor()
        {
            return Err(Rejected::TransferUnderWay { to: successor.id });
        }
        if count == 0 || count > Entries::LEN_MAX {
            return Err(Rejected::BatchSize { found: count });
        }
        self.check_log_has_room(count as u64)
    }

    /// Adds `commands` to `uncommitted_bytes`, or rejects them if the sum would exceed `Limits::uncommitted_bytes_max`.
    /// While `uncommitted_bytes` is zero, commands of any size are accepted.
    ///
    /// Entries of earlier terms are not counted. They commit only together with an entry of this term, so if they
    /// blocked new proposals, they might never commit.
    #[inline]
    fn reserve_uncommitted(&mut self, commands: &[Command]) -> Result<(), Rejected> {
        let (Some(limit), Some(leading)) = (self.limits.uncommitted_bytes_max, self.leading_mut()) else {
            return Ok(());
        };
        let before = leading.uncommitted_bytes;
        let found = commands.iter().map(counted_bytes).fold(before, usize::saturating_add);
        if before > 0 && found > limit {
            return Err(Rejected::TooMuchUncommitted { found, limit });
        }
        leading.uncommitted_bytes = found;
        Ok(())
    }

    /// Subtracts the newly committed commands of this term from the leader's `uncommitted_bytes`.
    #[inline]
    pub(crate) fn release_uncommitted(&mut self, entries: &Entries) {
        if let Role::Leader(leading) = &mut self.role
            && leading.uncommitted_bytes > 0
            && entries.term() == self.current_term
        {
            for payload in entries.payloads() {
                if let Payload::Command(command) = payload {
                    leading.uncommitted_bytes = leading.uncommitted_bytes.saturating_sub(counted_bytes(command));
                }
            }
        }
    }

    /// Checks that appending `count` entries stays within [`Index::LIMIT`].
    pub(crate) fn check_log_has_room(&self, count: u64) -> Result<(), Rejected> {
        let (found, limit) = (self.log.last_index().plus(count).0, Index::LIMIT.0);
        if found > limit { Err(Rejected::OutOfRange { field: "last_log_index", found, limit }) } else { Ok(()) }
    }

    /// Appends entries to the leader's log, and returns the id of the first.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn append_all_to_own_log(&mut self, entries: Entries, effects: &mut Effects) -> EntryId {
        let first = EntryId { index: self.log.last_index().next(), term: entries.term() };
        let count = entries.len();
        effects.emit(|| Event::EntriesAppended { first, count });
        self.push_entries(entries, effects);
        first
    }

    /// Sends each follower its missing entries, as far as flow control allows.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn send_new_entries(&mut self, effects: &mut Effects) {
        let followers = self.leading().map_or(0, |leading| leading.followers.len());
        for position in 0..followers {
            self.send_appends(position, effects);
        }
    }

    /// Starts a round of heartbeats. They reset the followers' timers, and the replies reveal lost appends.
    pub(crate) fn send_heartbeats(&mut self, now: Time, cause: RoundCause, effects: &mut Effects) {
        let due = now.plus(self.options.heartbeat_us);
        let (leases, repeats_data) = (self.options.lease_reads, self.heartbeats_repeat_data());
        let Some(leading) = self.leading_mut() else { return };
        // A lost probe or snapshot chunk is resent only after the heartbeat timer has fired twice. Heartbeats for reads
        // must therefore not postpone the timer, or frequent reads would keep it from ever firing.
        if cause == RoundCause::Timer || repeats_data {
            leading.heartbeat_due = due;
        }
        leading.round = leading.round.next();
        let (followers, round) = (leading.followers.len(), leading.round);
        if leases {
            leading.reads.record_round_start(round, now);
        }
        for position in 0..followers {
            self.send_heartbeat(position, cause, effects);
        }
    }

    fn send_heartbeat(&mut self, position: usize, cause: RoundCause, effects: &mut Effects) {
        let repeats_data = self.heartbeats_repeat_data();
        let Some(leading) = self.leading_mut() else { return };
        let follower = &mut leading.followers[position];
        if cause == RoundCause::Timer {
            follower.sent_data.count_timeout(leading.round);
        }
        match &mut follower.flow {
            // The probe's commands may still be in flight, so send an empty append with the same `prev_log_index`.
            Flow::Probe { .. } if follower.sent_data.end > 0 => drop(self.send_append(position, (0, 0), effects)),
            Flow::Probe { asked } => {
                *asked = false;
                self.send_appends(position, effects);
            }
            Flow::Replicate => {
                // The heartbeat is an empty append after all sent entries, so the follower refuses it if one was lost.
                self.send_appends(position, effects);
                self.send_append(position, (0, 0), effects);
            }
            Flow::Snapshot { .. } if repeats_data => self.send_snapshot(position, effects),
            // An empty chunk serves as the heartbeat. The reply names the offset that the follower needs.
            Flow::Snapshot { .. } => self.send_chunk(position, 0, 0, effects),
        }
    }

    /// Sends appends to `followers[position]` until all entries are sent or flow control allows no more.
    #[inline]
    pub(crate) fn send_appends(&mut self, position: usize, effects: &mut Effects) {
        while let Some(room) = self.room(position)
            && self.send_append(position, room, effects)
        {}
    }

    /// The maximum entries and bytes for the next append to `followers[position]`, or `None` if none may be sent now.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn room(&self, position: usize) -> Option<(usize, usize)> {
        self.leading()?.followers[position].room(self.log.last_index(), &self.options)
    }

    /// Sends `followers[position]` one append of at most `entries` entries and `bytes` bytes. If the follower needs
    /// entries that are no longer in memory, it sends the snapshot instead and returns `false`.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn send_append(&mut self, position: usize, (entries, bytes): (usize, usize), effects: &mut Effects) -> bool {
        let repeats_data = self.heartbeats_repeat_data();
        let Role::Leader(leading) = &mut self.role else { return false };
        let round = leading.round;
        let follower = &mut leading.followers[position];
        let (to, next) = (follower.id, follower.next_index);
        let prev_log_index = next.previous();
        let log = if next <= self.tail.last_index() { &mut self.tail } else { &mut self.log };
        // `prev_log_index` never exceeds the last index, so a missing term means that the entry is compacted.
        let Some(prev_log_term) = log.term_at(prev_log_index) else {
            self.send_snapshot(position, effects);
            return false;
        };
        let (entries, bytes) = log.batch(next, entries, bytes);
        if matches!(follower.flow, Flow::Probe { .. }) && bytes > 0 && !repeats_data {
            follower.sent_data = SentData::up_to(prev_log_index.plus(entries.len() as u64).0);
        }
        follower.record_sent(entries.len(), bytes);
        let leader_commit = self.commit_index;
        let body = Body::AppendEntries { prev_log_index, prev_log_term, entries, leader_commit, round };
        self.send_now(to, body, effects);
        true
    }

    /// Records that a follower has replied, and returns its position in `followers`. Returns `None` if the reply is
    /// from an older term or this server is not the leader.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn record_reply(
        &mut self,
        from: ServerId,
        reply_term: Term,
        round: Round,
        effects: &mut Effects,
    ) -> Option<usize> {
        if reply_term < self.current_term && self.follows(Rule::AppendReplyTermChecked) {
            let reason = Ignored::OlderTerm { reply_term, current_term: self.current_term };
            effects.emit(|| Event::ReplyIgnored { from, reason });
            return None;
        }
        let unique = self.follows(Rule::ReadContextIsUnique);
        let Some(leading) = self.leading_mut() else {
            effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::NotLeader });
            return None;
        };
        let position = leading.position_of(from)?;
        let follower = &mut leading.followers[position];
        follower.heard = true;
        follower.round = follower.round.max(if unique { round } else { leading.round });
        Some(position)
    }

    pub(crate) fn handle_append_reply(
        &mut self,
        now: Time,
        from: ServerId,
        reply_term: Term,
        outcome: AppendOutcome,
        round: Round,
        effects: &mut Effects,
    ) {
        // The reply refuses an append of an earlier term. Only the reply's own term matters, and `receive` has already
        // adopted it if it was higher.
        if outcome == AppendOutcome::StaleTerm {
            return effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::AnsweredAlready });
        }
        let Some(position) = self.record_reply(from, reply_term, round, effects) else { return };
        match outcome {
            AppendOutcome::Success { match_index } => self.handle_match(now, position, match_index, effects),
            AppendOutcome::Conflict { prev_log_index, conflict_term, conflict_index } => {
                self.handle_conflict(position, prev_log_index, conflict_term, conflict_index, round, effects);
            }
            AppendOutcome::StaleTerm => {}
        }
        self.release_confirmed_reads(now, effects);
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn handle_match(&mut self, now: Time, position: usize, match_index: Index, effects: &mut Effects) {
        let Some(leading) = self.leading_mut() else { return };
        let follower = &mut leading.followers[position];
        let id = follower.id;
        let advanced = follower.acknowledge(match_index, leading.round);
        let (probe, was_replicating) = (follower.sent_data, follower.flow == Flow::Replicate);
        match follower.flow {
            // Keep sending the snapshot until the follower has everything that it covers.
            Flow::Snapshot { last_included_index, .. } if follower.match_index < last_included_index => {}
            // This reply answers an append from before the search for a matching entry began, so keep searching.
            Flow::Probe { .. } if match_index < follower.next_index.previous() => {}
            // This reply answers a heartbeat, not the probe. Keep waiting: the probe's entries may still be in flight.
            Flow::Probe { .. } if match_index.0 < probe.end && !probe.is_overdue(follower.round) => {}
            Flow::Probe { .. } | Flow::Snapshot { .. } => {
                follower.switch_to(Flow::Replicate, follower.match_index.next())
            }
            Flow::Replicate => {}
        }
        let commit_index_before = self.commit_index;
        if advanced {
            effects.emit(|| Event::FollowerMatches { follower: id, match_index });
            if match_index > self.commit_index {
                self.advance_commit(now, effects);
            }
        }
        if self.leading().is_some_and(|leading| leading.catching_up.is_some()) {
            self.continue_catch_up(now, id, advanced, effects);
        }
        // Look up `position` again: a commit may have changed the members, or made this leader step down.
        let Some(position) = self.leading().and_then(|leading| leading.position_of(id)) else { return };
        // `eager_commit` sends a new commit index only to followers in `Flow::Replicate`. A follower that was in
        // another mode may have missed it.
        let missed_commit = !was_replicating && self.commit_index == commit_index_before;
        if missed_commit && self.options.eager_commit && !self.has_old_bugs() {
            self.send_commit_index(position, effects);
        } else {
            self.send_appends(position, effects);
        }
        if advanced && self.leading().is_some_and(|leading| leading.transfer.is_some()) {
            self.continue_transfer(effects);
        }
    }

    /// Lowers nextIndex after a refused append, skipping the whole conflicting term in one step (P§5.3, end).
    fn handle_conflict(
        &mut self,
        position: usize,
        prev_log_index: Index,
        conflict_term: Option<Term>,
        conflict_index: Index,
        round: Round,
        effects: &mut Effects,
    ) {
        let end_of_shared_term = conflict_term.and_then(|term| self.last_index_of_term(term));
        let hint = end_of_shared_term.map_or(conflict_index, Index::next);
        let hint_is_no_match = self.follows(Rule::HintIsNoMatch);
        let may_repair = MATCH_INDEX_RULES.iter().all(|&rule| self.follows(rule));
        let Some(leading) = self.leading_mut() else { return };
        let follower = &mut leading.followers[position];
        let (id, before) = (follower.id, follower.next_index);
        if may_repair && follower.needs_repair(prev_log_index, round) {
            // The follower may have lost any entry, so none of its earlier acknowledgements may count towards a commit.
            let match_index_before = core::mem::replace(&mut follower.match_index, Index::ZERO);
            effects.emit(|| Event::FollowerLostEntries { follower: id, match_index_before });
        } else if !follower.is_new_conflict(prev_log_index) {
            return effects.emit(|| Event::ReplyIgnored { from: id, reason: Ignored::AnsweredAlready });
        }
        // Clamp the retry index, so that nextIndex decreases but stays above matchIndex. The search for a matching
        // entry then ends even if the follower's hints are wrong.
        let next_index = hint.min(prev_log_index).max(follower.match_index.next());
        follower.probe_from(next_index);
        if !hint_is_no_match {
            follower.match_index = next_index.previous();
        }
        effects.emit(|| Event::FollowerConflicts {
            follower: id,
            prev_log_index,
            conflict_term,
            next_index_before: before,
            next_index,
        });
        self.send_appends(position, effects);
    }

    /// "If there exists an N such that N > commitIndex, a majority of `matchIndex[i] >= N`, and
    /// `log[N].term == currentTerm`: set commitIndex = N" (Fig. 2).
    pub(crate) fn advance_commit(&mut self, now: Time, effects: &mut Effects) {
        let Role::Leader(leading) = &self.role else { return };
        // The leader's own copy counts only as far as it is durable (D§10.2.1).
        let own = (self.id, self.durable_index());
        let match_index = |id: ServerId| {
            if id == own.0 {
                return own.1.0;
            }
            leading.follower(id).map_or(0, |follower| follower.match_index.0)
        };
        let reached = Index(self.reached_by_quorum(match_index)).min(self.log.last_index());
        if reached <= self.commit_index {
            return;
        }
        let Some(term) = self.log.term_at(reached) else { return };
        // Figure 8: an entry of an older term on a majority can still be replaced; it is committed only along with an
        // entry of this leader's own term.
        if self.follows(Rule::CommitOnlyOwnTermByCount) && term != self.current_term {
            let (entry, current_term) = (EntryId { index: reached, term }, self.current_term);
            return effects.emit(|| Event::CommitWithheld { entry, current_term });
        }
        let holders = effects.are_observed().then(|| self.tally(|id| match_index(id) >= reached.0));
        let holders = holders.unwrap_or_default();
        self.commit(reached, || CommitReason::QuorumHolds { holders }, effects);
        self.assign_read_index(now, effects);
        if self.options.eager_commit {
            for position in 0..self.leading().map_or(0, |leading| leading.followers.len()) {
                self.send_commit_index(position, effects);
            }
        }
        self.continue_change(now, effects);
    }

    /// Sends `followers[position]` its missing entries. If all are sent and it is in `Flow::Replicate`, also sends an
    /// empty append with the commit index.
    fn send_commit_index(&mut self, position: usize, effects: &mut Effects) {
        self.send_appends(position, effects);
        let Some(follower) = self.leading().map(|leading| &leading.followers[position]) else { return };
        if follower.flow == Flow::Replicate && follower.next_index > self.log.last_index() {
            self.send_append(position, (0, 0), effects);
        }
    }
}

/// An AppendEntries request, with its sender.
pub(crate) struct Append {
    pub(crate) leader: ServerId,
    pub(crate) leader_term: Term,
    pub(crate) prev: EntryId,
    pub(crate) entries: Entries,
    pub(crate) leader_commit: Index,
    pub(crate) round: Round,
}

/// The follower's side.
impl Server {
    pub(crate) fn handle_append(&mut self, now: Time, append: Append, effects: &mut Effects) {
        let Append { leader, leader_term, prev, round, .. } = append;
        if leader_term < self.current_term && self.follows(Rule::OldTermAppendRefused) {
            let reason = AppendRefusal::OlderTerm { leader_term, current_term: self.current_term };
            effects.emit(|| Event::AppendRefused { leader, reason });
            let body = Body::AppendEntriesReply { outcome: AppendOutcome::StaleTerm, round };
            return self.send_when_saved(leader, body, effects);
        }
        if matches!(self.role, Role::Candidate { .. }) && !self.follows(Rule::CandidateYieldsToLeader) {
            return;
        }
        self.follow(now, leader, effects);
        let outcome = match self.find_conflict(prev) {
            Some((reason, outcome)) => {
                effects.emit(|| Event::AppendRefused { leader, reason });
                outcome
            }
            None => self.accept_entries(append, effects),
        };
        let send = if self.follows(Rule::EntriesPersistedBeforeAck) { Self::send_when_saved } else { Self::send_now };
        send(self, leader, Body::AppendEntriesReply { outcome, round }, effects);
    }

    /// The consistency check: the log must contain the entry before the new ones, with the same term (P§5.3).
    fn find_conflict(&self, prev: EntryId) -> Option<(AppendRefusal, AppendOutcome)> {
        // Entries that a snapshot covers are committed, so every later leader has them too (P§7).
        if prev.index < self.log.base().index || !self.follows(Rule::PreviousEntryChecked) {
            return None;
        }
        let prev_log_index = prev.index;
        let last_index = self.log.last_index();
        match self.log.term_at(prev.index) {
            Some(term) if term == prev.term => None,
            Some(own_term) => {
                let conflict_index = self.log.run_start(prev.index);
                let conflict_term = Some(own_term);
                let outcome = AppendOutcome::Conflict { prev_log_index, conflict_term, conflict_index };
                Some((AppendRefusal::OtherTerm { prev, own_term }, outcome))
            }
            None => {
                let conflict_index = last_index.next();
                let outcome = AppendOutcome::Conflict { prev_log_index, conflict_term: None, conflict_index };
                Some((AppendRefusal::LogTooShort { prev, last_index }, outcome))
            }
        }
    }

    fn accept_entries(&mut self, append: Append, effects: &mut Effects) -> AppendOutcome {
        let Append { leader, prev, entries, leader_commit, .. } = append;
        let carried = entries.len();
        let match_index = prev.index.plus(carried as u64);
        let known = self.log.known(prev.index, &entries);
        let first_new = prev.index.plus(known as u64).next();
        // "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry
        // and all that follow it" (Fig. 2). Nothing is deleted otherwise: a delayed append must not remove newer
        // entries.
        let conflicts = known < carried || !self.follows(Rule::TruncateOnlyOnConflict);
        if conflicts
            && first_new <= self.log.last_index()
            && let Some(own_term) = self.log.term_at(first_new)
        {
            let first = EntryId { index: first_new, term: own_term };
            let last = self.log.last_index();
            let leaders_term = if known < carried { entries.term() } else { Term::ZERO };
            effects.emit(|| Event::EntriesRemoved { first, last, leaders_term });
            self.truncate_log(first_new, effects);
        }
        self.push_entries(entries.skip(known), effects);
        let appended = carried - known;
        effects.emit(|| Event::AppendAccepted { leader, prev, carried, appended, match_index });
        // Entries after those of this append may come from another leader, so `leader_commit` does not apply to them.
        let verified = if self.follows(Rule::CommitOnlyWhatWasVerified) { match_index } else { self.log.last_index() };
        let reason = || CommitReason::LeaderCommitted { leader_commit, verified };
        self.commit(leader_commit.min(verified), reason, effects);
        let acknowledges_this_append = self.follows(Rule::AckNamesWhatAppendReached);
        let match_index = if acknowledges_this_append { match_index } else { self.log.last_index() };
        AppendOutcome::Success { match_index }
    }
}
