//! Durability: requested saves, completed saves, and the messages that wait for them.
//!
//! A save is a numbered disk write, and the caller reports its completion with `Input::Saved`. A leader counts itself
//! towards a commit only for entries that were reported as durable. If entries are replaced while their save is
//! running, the replacements count as durable only after their own save.

use crate::effect::LogWrite;
use crate::event::NewConfiguration;
use crate::server::Role;
use crate::{
    Body, Effect, Effects, Entries, EntryId, Index, Message, Payload, Rejected, Rule, Save, SaveNumber, Server,
    ServerId, Term, Time,
};

impl Server {
    /// Appends entries to the log and to the next save. A configuration among them takes effect at once (P§6).
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn push_entries(&mut self, entries: Entries, effects: &mut Effects) {
        if entries.is_empty() {
            return;
        }
        let first = self.log.last_index().next();
        let mut has_configuration = false;
        for (index, payload) in (first.0..).map(Index).zip(entries.payloads()) {
            if let Payload::Configuration(configuration) = payload {
                self.configurations.push(index, configuration.clone());
                has_configuration = true;
            }
        }
        match &mut self.saves.log_changed {
            // One save can contain a truncation and the entries that replace the removed ones.
            Some(write) if write.entries.is_empty() && write.from == first => write.entries = entries.clone(),
            Some(_) => {
                self.save(effects);
                self.saves.log_changed = Some(LogWrite { from: first, entries: entries.clone() });
            }
            none => *none = Some(LogWrite { from: first, entries: entries.clone() }),
        }
        self.log.push(entries);
        if has_configuration {
            self.configuration_changed(NewConfiguration::Appended, effects);
        }
    }

    /// Removes the entry at `from` and all after it.
    pub(crate) fn truncate_log(&mut self, from: Index, effects: &mut Effects) {
        if self.saves.log_changed.is_some() {
            self.save(effects);
        }
        self.log.truncate(from);
        let limits_unfinished = self.follows(Rule::OverwrittenWriteMarksNothing);
        self.saves.overwritten_after(from.previous(), limits_unfinished);
        self.saves.log_changed = Some(LogWrite { from, entries: Entries::NONE });
        if self.follows(Rule::ConfigurationUndoneWhenTruncated) && self.configurations.truncate(from) {
            self.configuration_changed(NewConfiguration::Truncated, effects);
        }
    }

    /// Discards the entries that a new snapshot covers, or all entries if the log lacks the snapshot's last entry.
    pub(crate) fn snapshot_changed(&mut self, last_included: EntryId, effects: &mut Effects) {
        if self.saves.log_changed.is_some() {
            self.save(effects);
        }
        let skips_check = !self.follows(Rule::SnapshotEdgeChecked);
        let has_last_included = self.log.has(last_included);
        #[cfg(feature = "rule-switches")]
        if skips_check {
            self.log.compact_unchecked(last_included);
        }
        if !skips_check {
            self.log.compact(last_included);
            if !has_last_included {
                // The log was discarded, so unfinished saves of it must not mark any index after `commit_index` as
                // durable.
                self.saves.overwritten_after(self.commit_index, true);
            }
        }
        self.saves.snapshot_changed = true;
    }

    /// Requests one save with all unsaved changes, if there are any.
    #[inline]
    pub(crate) fn save(&mut self, effects: &mut Effects) {
        if self.saves.log_changed.is_some() || self.saves.state_changed || self.saves.snapshot_changed {
            self.save_changes(effects);
        }
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn save_changes(&mut self, effects: &mut Effects) {
        let term_persisted = self.follows(Rule::TermPersisted);
        let vote_persisted = term_persisted && self.follows(Rule::VotePersisted);
        if self.saves.state_changed && self.current_term > self.saves.term_saved {
            if !self.follows(Rule::TermAndVoteInOneWrite) && self.voted_for.is_some() {
                self.request_save(self.saves.term_saved, self.voted_for, effects);
            }
            self.saves.term_saved = self.current_term;
        }
        self.saves.state_changed = false;
        // With `TermPersisted` disabled, the current term is not saved. The last entry's term is saved in its place,
        // because at restart `Durable::check` rejects a saved term that is lower than an entry's.
        let current_term = if term_persisted { self.current_term } else { self.log.last().term };
        self.request_save(current_term, if vote_persisted { self.voted_for } else { None }, effects);
    }

    fn request_save(&mut self, current_term: Term, voted_for: Option<ServerId>, effects: &mut Effects) {
        let snapshot = core::mem::take(&mut self.saves.snapshot_changed).then(|| self.snapshot.clone()).flatten();
        self.saves.issued = self.saves.issued.next();
        let number = self.saves.issued;
        if effects.are_saved_at_once() {
            // With `Effects::saved_at_once`, the caller completes this save before it executes any later effect.
            self.saves.durable_index = self.log.last_index();
        } else if self.saves.log_changed.is_some() || snapshot.is_some() {
            self.saves.unfinished.push_back((number, self.log.last_index()));
        }
        let log = self.saves.log_changed.take();
        effects.push(Effect::Save(Save { number, current_term, voted_for, snapshot, log }));
    }

    /// Returns the number of a save that covers all changes so far, after requesting that save if necessary.
    pub(crate) fn save_number(&mut self, effects: &mut Effects) -> SaveNumber {
        self.save(effects);
        self.saves.issued
    }

    /// Records that all saves up to `number` are durable.
    pub(crate) fn saved(&mut self, now: Time, number: SaveNumber, effects: &mut Effects) -> Result<(), Rejected> {
        if number > self.saves.issued {
            return Err(Rejected::UnknownSave { claimed: number, issued: self.saves.issued });
        }
        self.saves.done = self.saves.done.max(number);
        while let Some(&(save, last_index)) = self.saves.unfinished.front() {
            if save > number {
                break;
            }
            self.saves.durable_index = self.saves.durable_index.max(last_index);
            self.saves.unfinished.pop_front();
        }
        self.count_own_save(now, effects);
        Ok(())
    }

    /// Marks all saves as complete, for a caller that saves synchronously. It loops because a single voter wins its
    /// election once its vote is saved, and then saves a no-op.
    #[inline]
    pub(crate) fn saved_at_once(&mut self, now: Time, effects: &mut Effects) {
        while self.saves.done < self.saves.issued {
            self.saves.done = self.saves.issued;
            self.count_own_save(now, effects);
            self.save(effects);
        }
    }

    /// After a save completes, counts a candidate's own vote or a leader's own copy of the saved entries.
    #[inline]
    fn count_own_save(&mut self, now: Time, effects: &mut Effects) {
        match self.role {
            Role::Candidate { own_vote } if self.saves.done >= own_vote && !self.votes.granted.contains(&self.id) => {
                self.count_vote(now, self.id, effects);
            }
            Role::Leader(_) if self.own_save_may_commit() => self.advance_commit(now, effects),
            _ => {}
        }
    }

    /// Whether the leader's completed save could advance the commit index. This check avoids counting the quorum in the
    /// usual case, where the save completes before any follower acknowledges the entries.
    fn own_save_may_commit(&self) -> bool {
        let Some(leading) = self.leading() else { return false };
        let follower_is_ahead = leading.followers.iter().any(|follower| follower.match_index > self.commit_index);
        let needs_others = self.configuration.voters().len() > 1 && self.follows(Rule::QuorumIsMoreThanHalf);
        #[cfg(feature = "quorum-sizes")]
        let needs_others = needs_others && self.quorum_size() != Some(1);
        self.saves.durable_index > self.commit_index && (follower_is_ahead || !needs_others)
    }

    /// Sends a message without waiting for a save. This is safe for a leader: its messages need only its term to be
    /// durable, and the term was saved before it won the election.
    #[inline]
    pub(crate) fn send_now(&mut self, to: ServerId, body: Body, effects: &mut Effects) {
        self.save(effects);
        let message = Message { from: self.id, to, term: self.current_term, body };
        effects.push(Effect::Send { message, after: None });
    }

    /// Sends a message once all changes so far are durable.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn send_when_saved(&mut self, to: ServerId, body: Body, effects: &mut Effects) {
        let number = self.save_number(effects);
        let after = (number > self.saves.done && !effects.are_saved_at_once()).then_some(number);
        let message = Message { from: self.id, to, term: self.current_term, body };
        effects.push(Effect::Send { message, after });
    }
}
