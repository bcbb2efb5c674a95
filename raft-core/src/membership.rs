//! Membership changes (P§6, D§4).
//!
//! A configuration is a log entry and takes effect when it is appended, so servers switch at different times. The old
//! and new voters must never be able to form two disjoint quorums. If one voter is added or removed, every old majority
//! overlaps every new one (D§4.1). Larger changes temporarily need both majorities: joint consensus (P§6).

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::configuration::Members;
use crate::event::{NewConfiguration, StepDown};
use crate::progress::Progress;
use crate::{
    Change, Configuration, Effects, Entries, EntryId, Event, Index, Payload, Rejected, Rule, Server, ServerId, Time,
};

impl Server {
    /// Starts a membership change. Returns the first entry appended for it, if any.
    pub(crate) fn start_change(
        &mut self,
        now: Time,
        change: Change,
        effects: &mut Effects,
    ) -> Result<Option<EntryId>, Rejected> {
        let Change { voters, learners, catch_up, stays_joint } = change;
        let to = Configuration::new(voters, learners).map_err(Rejected::InvalidMembers)?;
        let Some(leading) = self.leading() else { return Err(Rejected::NotLeader { leader: self.leader() }) };
        if let Some(transfer) = leading.transfer {
            return Err(Rejected::TransferUnderWay { to: transfer.to });
        }
        let index = self.configurations.latest().0;
        let is_changing = index > self.commit_index || self.configuration.is_joint() || leading.catching_up.is_some();
        if is_changing && self.follows(Rule::OneChangeAtATime) {
            return Err(Rejected::ChangeUnderWay { index, learner: self.awaited_learners().next() });
        }
        let term = self.current_term;
        if self.log.term_at(self.commit_index) != Some(term) && self.follows(Rule::OwnTermCommitBeforeChange) {
            return Err(Rejected::NothingCommittedInTerm { term });
        }
        self.check_log_has_room(2)?;
        if to == *self.configuration {
            return Err(Rejected::NothingToChange);
        }
        let new_voters: Vec<ServerId> = self.configuration.new_voters_in(&to).collect();
        let next = EntryId { index: self.log.last_index().next(), term };
        if new_voters.is_empty() || !catch_up {
            self.begin_change(now, &to, stays_joint, effects);
            return Ok(Some(next));
        }
        effects.emit(|| Event::CatchUpStarted { learners: new_voters.len() });
        self.start_catch_up(now, &new_voters, to, stays_joint, effects);
        Ok(self.log.has(next).then_some(next))
    }

    pub(crate) fn leave_joint(&mut self, effects: &mut Effects) -> Result<EntryId, Rejected> {
        let Some(leading) = self.leading() else { return Err(Rejected::NotLeader { leader: self.leader() }) };
        if let Some(transfer) = leading.transfer {
            return Err(Rejected::TransferUnderWay { to: transfer.to });
        }
        if !self.configuration.is_joint() {
            return Err(Rejected::NotJoint);
        }
        let (index, _) = self.configurations.latest();
        if index > self.commit_index {
            return Err(Rejected::ChangeUnderWay { index, learner: None });
        }
        let term = self.current_term;
        if self.log.term_at(self.commit_index) != Some(term) && self.follows(Rule::OwnTermCommitBeforeChange) {
            return Err(Rejected::NothingCommittedInTerm { term });
        }
        self.check_log_has_room(1)?;
        let entry = self.append_configuration(self.configuration.without_old_voters(), effects);
        self.send_new_entries(effects);
        Ok(entry)
    }

    /// Appends the configuration `to` if it adds or removes at most one voter, and otherwise the joint configuration.
    pub(crate) fn begin_change(&mut self, now: Time, to: &Configuration, stays_joint: bool, effects: &mut Effects) {
        let added = self.configuration.new_voters_in(to).count();
        let removed = to.new_voters_in(&self.configuration).count();
        if added > 0 && !self.has_old_bugs() {
            // Give the new voter time to reply. Otherwise CheckQuorum could count it as silent, and make this leader
            // step down.
            self.postpone_quorum_check(now);
        }
        let is_single_step = added + removed <= 1;
        let next = if is_single_step { to.clone() } else { Configuration::joint(&self.configuration, to, stays_joint) };
        self.append_configuration(next, effects);
        self.send_new_entries(effects);
    }

    pub(crate) fn append_configuration(&mut self, configuration: Configuration, effects: &mut Effects) -> EntryId {
        self.append_to_own_log(Payload::Configuration(Arc::new(configuration)), effects)
    }

    /// Updates the current configuration after a change of the log, and emits an event if the configuration changed.
    pub(crate) fn configuration_changed(&mut self, reason: NewConfiguration, effects: &mut Effects) {
        let before = self.configuration.clone();
        let index = self.select_configuration();
        if self.configuration == before {
            return;
        }
        let members = Members::from(&*self.configuration);
        effects.emit(|| Event::ConfigurationInForce { index, members, reason });
        self.update_followers();
        if !self.has_old_bugs() {
            self.end_transfer_to_removed(effects);
        }
    }

    /// Selects the latest configuration in the log, committed or not (P§6), and returns its index.
    pub(crate) fn select_configuration(&mut self) -> Index {
        let in_force = self.follows(Rule::ConfigurationInForceWhenAppended);
        let upto = if in_force { self.log.last_index() } else { self.commit_index };
        // With the rule `ConfigurationUndoneWhenTruncated` disabled, a configuration stays selected even after its
        // entry was truncated from the log.
        let upto = if self.follows(Rule::ConfigurationUndoneWhenTruncated) { upto } else { Index::LIMIT };
        let (index, configuration) = self.configurations.at(upto);
        self.configuration = configuration.clone();
        index
    }

    /// Updates a leader's `followers` so that it holds one `Progress` for each other member. The progress of a removed
    /// server is discarded, because that server may rejoin with an empty disk.
    pub(crate) fn update_followers(&mut self) {
        let own = self.id;
        let next_index = self.log.last_index().next();
        #[cfg(feature = "rule-switches")]
        let (stale_progress, keeps_stale) = (self.stale_progress.clone(), !self.follows(Rule::ProgressFreshOnReAdding));
        let members = self.configuration.members();
        let Some(leading) = self.leading_mut() else { return };
        let previous = core::mem::take(&mut leading.followers);
        #[cfg(feature = "rule-switches")]
        let removed = previous.iter().filter(|follower| keeps_stale && !members.contains(&follower.id)).cloned();
        #[cfg(feature = "rule-switches")]
        let removed: Vec<Progress> = removed.collect();
        let fresh = |id| {
            #[cfg(feature = "rule-switches")]
            if let Some(old) = stale_progress.iter().find(|old| old.id == id) {
                let mut progress = Progress::fresh(id, next_index);
                progress.match_index = old.match_index;
                return progress;
            }
            Progress::fresh(id, next_index)
        };
        let progress =
            |&id: &ServerId| previous.iter().find(|progress| progress.id == id).cloned().unwrap_or_else(|| fresh(id));
        leading.followers = members.iter().filter(|&&id| id != own).map(progress).collect();
        #[cfg(feature = "rule-switches")]
        self.stale_progress.extend(removed);
    }

    /// Continues a membership change once the latest configuration is committed. The leader then promotes learners that
    /// have caught up, leaves joint consensus, or steps down if it was removed.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(crate) fn continue_change(&mut self, now: Time, effects: &mut Effects) {
        let (index, _) = self.configurations.latest();
        let Some(leading) = self.leading() else { return };
        if index > self.commit_index || self.check_log_has_room(1).is_err() {
            return;
        }
        if leading.catching_up.as_ref().is_some_and(|catching_up| catching_up.learners.is_empty()) {
            self.finish_catch_up(now, effects);
        } else if self.configuration.is_joint() {
            if !self.configuration.stays_joint() {
                self.append_configuration(self.configuration.without_old_voters(), effects);
                self.send_new_entries(effects);
            }
        } else if !self.configuration.is_voter(self.id) {
            // The leader's own removal is now committed, so it steps down (D§4.2.2).
            if self.limits.transfer_on_removal {
                self.transfer_to_successor(effects);
            }
            self.become_follower(now, None, StepDown::Removed { index }, effects);
        }
    }

    pub(crate) fn append_to_own_log(&mut self, payload: Payload, effects: &mut Effects) -> EntryId {
        self.append_all_to_own_log(Entries::one(self.current_term, payload), effects)
    }
}
