//! New voters catch up as learners before they count towards a quorum (D§4.2.1).
//!
//! Each catch-up round replicates the entries that the leader had when the round began. A learner has caught up when a
//! round takes less than the shortest election timeout.
//!
//! A learner may have crashed after it acknowledged the whole log. So each learner must also reply after the membership
//! change was requested. If the change adds learners, each must acknowledge the entry that adds them. Otherwise the
//! leader sends a new heartbeat, and each learner must reply to that heartbeat.

use alloc::vec::Vec;

use crate::replication::RoundCause;
use crate::{CatchUp, CatchingUp, Configuration, Effect, Effects, Event, Round, Server, ServerId, Time};

/// The leader abandons a membership change if a learner still lags after this many catch-up rounds (D§4.2.1).
const ROUNDS_MAX: u32 = 10;

/// The leader abandons a change if a learner makes no progress for this many times `election_timeout_us_max`.
const STALL_TIMEOUTS_MAX: u64 = 10;

impl Server {
    /// The learners that this leader waits for before it makes them voters. Empty if no membership change waits.
    pub fn awaited_learners(&self) -> impl Iterator<Item = ServerId> {
        let catching_up = self.leading().and_then(|leading| leading.catching_up.as_ref());
        catching_up.into_iter().flat_map(|change| &change.learners).map(|it| it.learner)
    }

    /// Abandons the membership change that waits for learners to catch up, so that another change can start at once.
    ///
    /// The learners stay learners, and no [`Effect::ChangeAbandoned`] follows. Returns `false` if no such change was
    /// waiting.
    pub fn abandon_catch_up(&mut self) -> bool {
        self.leading_mut().and_then(|leading| leading.catching_up.take()).is_some()
    }

    /// Adds to the configuration any of `learners` that are not members yet, and starts each learner's first catch-up
    /// round. The change to the configuration `to` begins once all `learners` have caught up.
    pub(crate) fn start_catch_up(
        &mut self,
        now: Time,
        learners: &[ServerId],
        to: Configuration,
        stays_joint: bool,
        effects: &mut Effects,
    ) {
        let new_members: Vec<ServerId> =
            learners.iter().copied().filter(|&id| !self.configuration.is_member(id)).collect();
        let needs_heartbeats = new_members.is_empty() && !self.has_old_bugs();
        if !new_members.is_empty() {
            self.append_configuration(self.configuration.with_learners(new_members), effects);
        }
        let upto = self.log.last_index();
        let Some(leading) = self.leading_mut() else { return };
        leading.catching_up = Some(CatchingUp {
            to,
            stays_joint,
            learners: learners.iter().map(|&learner| CatchUp { learner, round: 1, upto, began: now }).collect(),
            heartbeat_round: if needs_heartbeats { leading.round.next() } else { Round::ZERO },
        });
        if needs_heartbeats {
            self.send_heartbeats(now, RoundCause::Request, effects);
        } else {
            self.send_new_entries(effects);
        }
        if self.has_old_bugs() {
            learners.iter().for_each(|&learner| self.check_catch_up_round(now, learner, effects));
        }
    }

    /// Handles an acknowledgement while a membership change waits for learners to catch up. `advanced` is true if the
    /// acknowledgement raised the follower's matchIndex.
    pub(crate) fn continue_catch_up(&mut self, now: Time, follower: ServerId, advanced: bool, effects: &mut Effects) {
        if let Some(progress) = self.leading_mut().and_then(|leading| leading.follower_mut(follower)) {
            progress.replied_at = now;
            if advanced {
                progress.advanced_at = now;
            }
        }
        if advanced || !self.has_old_bugs() {
            self.check_catch_up_round(now, follower, effects);
        }
    }

    /// Ends a learner's catch-up round if it is complete. The learner has caught up if the round took less than the
    /// shortest election timeout. Otherwise another round starts or, after `ROUNDS_MAX` rounds, the change is
    /// abandoned.
    fn check_catch_up_round(&mut self, now: Time, learner: ServerId, effects: &mut Effects) {
        let (timeout_us, last_index) = (self.options.election_timeout_us_min, self.log.last_index());
        let Some(leading) = self.leading_mut() else { return };
        let Some((match_index, replied_round)) = leading.follower(learner).map(|it| (it.match_index, it.round)) else {
            return;
        };
        let Some(catching_up) = &mut leading.catching_up else { return };
        let Some(position) = catching_up.learners.iter().position(|it| it.learner == learner) else { return };
        let CatchUp { round, upto, began, .. } = catching_up.learners[position];
        if match_index < upto || replied_round < catching_up.heartbeat_round {
            return;
        }
        let took_us = now.since(began);
        let caught_up = took_us < timeout_us;
        effects.emit(|| Event::CatchUpRound { learner, round, took_us, caught_up });
        if caught_up {
            catching_up.learners.remove(position);
            self.continue_change(now, effects);
        } else if round == ROUNDS_MAX {
            self.fail_catch_up(learner, round, effects);
        } else {
            catching_up.learners[position] = CatchUp { learner, round: round + 1, upto: last_index, began: now };
            // If the learner already has the leader's whole log, the new round is complete at once.
            self.check_catch_up_round(now, learner, effects);
        }
    }

    /// Begins the membership change, now that all its learners have caught up. A learner that has not replied within
    /// the shortest election timeout may have crashed, so it must first catch up again.
    pub(crate) fn finish_catch_up(&mut self, now: Time, effects: &mut Effects) {
        let Some(CatchingUp { to, stays_joint, .. }) = self.leading_mut().and_then(|it| it.catching_up.take()) else {
            return;
        };
        let is_silent = |&learner: &ServerId| {
            let progress = self.leading().and_then(|leading| leading.follower(learner));
            progress.is_none_or(|it| now.since(it.replied_at) >= self.options.election_timeout_us_min)
        };
        let silent: Vec<ServerId> = self.configuration.new_voters_in(&to).filter(is_silent).collect();
        if silent.is_empty() || self.has_old_bugs() {
            self.begin_change(now, &to, stays_joint, effects);
        } else {
            self.start_catch_up(now, &silent, to, stays_joint, effects);
        }
    }

    /// Abandons a change whose learner makes no progress, for example because it has crashed or is cut off.
    pub(crate) fn expire_catch_up(&mut self, now: Time, effects: &mut Effects) {
        let limit_us = self.options.election_timeout_us_max.saturating_mul(STALL_TIMEOUTS_MAX);
        let Some(leading) = self.leading() else { return };
        let Some(catching_up) = &leading.catching_up else { return };
        let is_stalled = |catch_up: &&CatchUp| {
            let progress = leading.follower(catch_up.learner).filter(|_| !self.has_old_bugs());
            let advanced_at = progress.map_or(Time::ZERO, |it| it.advanced_at);
            now.since(catch_up.began.max(advanced_at)) >= limit_us
        };
        if let Some(&CatchUp { learner, round, .. }) = catching_up.learners.iter().find(is_stalled) {
            self.fail_catch_up(learner, round, effects);
        }
    }

    fn fail_catch_up(&mut self, learner: ServerId, round: u32, effects: &mut Effects) {
        self.abandon_catch_up();
        effects.emit(|| Event::CatchUpAbandoned { learner, round });
        effects.push(Effect::ChangeAbandoned { learner });
    }
}
