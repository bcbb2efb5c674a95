//! Membership changes. raft-core keeps each change safe; this file starts one only if the cluster can work after it.
//!
//! A removal is refused unless a majority of the remaining voters answers within two election timeouts. While an
//! addition waits for a silent server, that server's removal is accepted at once, and other changes after one election
//! timeout. Any other change also removes a learner that a failed addition has left.

use std::collections::BTreeMap;
use std::fmt;

use anyhow::{Error, bail};
use raft_core::{Change, Configuration, Effects, Index, Input, Payload, Rejected, Role, Round, ServerId, Time};

use super::Node;
use super::clients::answer;
use crate::handshake::Members;
use crate::identity::{self, Mismatch};
use crate::request::{Answer, Failure, Reply};
use crate::settings::Peer;
use crate::store::Operation;
use crate::{Observer, report};

/// The error with which [`run`](crate::run) returns after its server was removed from the cluster.
#[derive(Debug)]
pub struct Removed {
    server: ServerId,
    witness: ServerId,
}

impl fmt::Display for Removed {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { server, witness } = self;
        write!(formatter, "{server} was removed from the cluster, as {witness} reports. Its folder can be deleted")
    }
}

pub(super) struct Membership {
    is_founder: bool,
    request: Option<Requested>,
    /// The time at which each follower last answered this leader.
    answered_at: BTreeMap<ServerId, Time>,
    /// The members that handshakes announce.
    announced: Option<Vec<ServerId>>,
}

/// A client's change that has no answer yet.
struct Requested {
    /// The voters after the change, sorted.
    voters: Vec<ServerId>,
    stage: Stage,
    since: Time,
    reply: Reply,
    /// The reason why the new member's handshake was refused. The client gets it once that learner has been removed.
    refusal: Option<Mismatch>,
}

#[derive(Clone, Copy)]
enum Stage {
    /// A removal waits for answers from a majority of the remaining voters.
    Confirming,
    /// The learner's handshake was refused. The learner is removed once the change that added it is committed.
    Withdrawing,
    /// raft-core has accepted the change.
    Started,
}

impl Membership {
    pub(super) fn new(is_founder: bool) -> Self {
        Self { is_founder, request: None, answered_at: BTreeMap::new(), announced: None }
    }

    pub(super) fn applied(&mut self, index: Index, applied: &Configuration) {
        let is_done = |request: &mut Requested| {
            matches!(request.stage, Stage::Started) && !applied.is_joint() && applied.voters() == request.voters
        };
        if let Some(request) = self.request.take_if(is_done) {
            let refusal = request.refusal.map(Failure::Mismatched);
            answer(request.reply, refusal.map_or(Ok(Answer::Applied(index)), Err));
        }
    }

    pub(super) fn fail(&mut self, failure: Failure) {
        if let Some(request) = self.request.take() {
            answer(request.reply, Err(failure));
        }
    }

    pub(super) fn leadership_lost(&mut self) {
        self.answered_at.clear();
        match self.stage() {
            Some(Stage::Confirming) => self.fail(Failure::Rejected(Rejected::NotLeader { leader: None })),
            _ => self.fail(Failure::OutcomeUnknown),
        }
    }

    fn stage(&self) -> Option<Stage> {
        self.request.as_ref().map(|request| request.stage)
    }

    /// The time since the server's last answer, or since the client requested the change if that is shorter.
    fn silence_us(&self, server: ServerId, now: Time) -> u64 {
        let since = self.request.as_ref().map(|request| request.since);
        now.since(self.answered_at.get(&server).copied().max(since).unwrap_or(now))
    }
}

/// Membership changes on the leader.
impl<O: Observer> Node<O> {
    /// Adds a voter. Its address precedes the configuration in the log, so every later leader can reach it.
    pub(super) fn add_member(&mut self, Peer { id: server, address }: Peer, reply: Reply) -> Result<(), Error> {
        let command = Operation::SetAddress { server, address }.encode()?;
        let mut voters = self.server.configuration().voters().to_vec();
        let Err(position) = voters.binary_search(&server) else {
            // The server is a voter already, so only its address changes.
            self.waiting.batch.push((command, reply));
            return Ok(());
        };
        voters.insert(position, server);
        let accepted = match self.prepare_change(server, &voters) {
            Ok(()) => self.step(Input::Propose(command))?,
            Err(rejected) => Err(rejected),
        };
        if let Err(rejected) = accepted {
            self.reject(reply, rejected);
            return Ok(());
        }
        self.step(Input::Reconfigure(Change::to_voters(voters.clone())))??;
        let (stage, since) = (Stage::Started, self.clock.now());
        self.membership.request = Some(Requested { voters, stage, since, reply, refusal: None });
        Ok(())
    }

    pub(super) fn remove_member(&mut self, server: ServerId, reply: Reply) {
        let configuration = self.server.configuration();
        let is_settled = self.server.is_leader() && self.server.configuration_index() <= self.server.commit_index();
        if self.server.is_leader() && !configuration.is_member(server) {
            // Answer "not a member" only once the configuration is committed: an uncommitted removal can be undone.
            return if is_settled {
                answer(reply, Err(Failure::NotAMember(server)))
            } else {
                self.reject(reply, self.change_under_way())
            };
        }
        let voters: Vec<_> = configuration.voters().iter().copied().filter(|&voter| voter != server).collect();
        match self.prepare_change(server, &voters) {
            Ok(()) => {
                let (stage, since) = (Stage::Confirming, self.clock.now());
                self.membership.request = Some(Requested { voters, stage, since, reply, refusal: None });
            }
            Err(rejected) => self.reject(reply, rejected),
        }
    }

    /// Checks that adding or removing `server` can start, before anything is logged. Cancels a pending addition if its
    /// learner is silent or is the server to remove.
    fn prepare_change(&mut self, server: ServerId, voters: &[ServerId]) -> Result<(), Rejected> {
        let (now, change) = (self.clock.now(), Change::to_voters(voters.to_vec()));
        if !self.server.is_leader() {
            return Err(Rejected::NotLeader { leader: self.server.leader() });
        }
        let timeout_us = self.server.options().election_timeout_us_min;
        let superseded = self.server.awaited_learners().next().filter(|&learner| {
            (learner == server && !voters.contains(&server)) || self.membership.silence_us(learner, now) >= timeout_us
        });
        // Try the change on a clone of the server. The clone shares the entries, and its effects are discarded.
        let mut trial = self.server.clone();
        if superseded.is_some() {
            trial.abandon_catch_up();
        }
        trial.step(now, Input::Reconfigure(change), &mut Effects::new())?;
        if let Some(learner) = superseded {
            self.server.abandon_catch_up();
            self.membership.fail(Failure::Superseded(learner));
        }
        match self.membership.request {
            Some(_) => Err(self.change_under_way()),
            None => Ok(()),
        }
    }

    fn change_under_way(&self) -> Rejected {
        let learner = self.server.awaited_learners().next();
        Rejected::ChangeUnderWay { index: self.server.configuration_index(), learner }
    }

    /// Passes the requested change to raft-core once the wait of its [`Stage`] is over, or fails it after its deadline.
    pub(super) fn continue_change(&mut self) -> Result<(), Error> {
        let Some(Requested { voters, stage, since, .. }) = &self.membership.request else { return Ok(()) };
        let (now, options) = (self.clock.now(), self.server.options());
        let (is_ready, is_late, failure) = match *stage {
            Stage::Started => return Ok(()),
            Stage::Withdrawing => {
                // This stage needs no deadline: a leader that cannot commit steps down.
                (self.server.configuration_index() <= self.server.last_applied(), false, Failure::OutcomeUnknown)
            }
            Stage::Confirming => {
                // Count only answers from about the time of the request or later: a server may have just stopped.
                let is_fresh = |at: &Time| at.plus(options.heartbeat_us / 10) >= *since;
                let is_live = |id| id == self.server.id() || self.membership.answered_at.get(&id).is_some_and(is_fresh);
                let silent: Vec<_> = voters.iter().copied().filter(|&id| !is_live(id)).collect();
                let is_late = now.since(*since) >= options.election_timeout_us_max;
                (2 * silent.len() < voters.len(), is_late, Failure::NoMajority(silent))
            }
        };
        if is_ready {
            let change = Change::to_voters(voters.clone());
            self.membership.request.iter_mut().for_each(|request| request.stage = Stage::Started);
            if let Err(rejected) = self.step(Input::Reconfigure(change))? {
                self.membership.fail(Failure::Rejected(rejected));
            }
        } else if is_late {
            self.membership.fail(failure);
        }
        Ok(())
    }

    /// A follower's match index, and the latest round of heartbeats that it has answered.
    pub(super) fn progress(&self, server: ServerId) -> Option<(Index, Round)> {
        let Role::Leader(leading) = self.server.role() else { return None };
        let follower = leading.followers.iter().find(|follower| follower.id == server)?;
        Some((follower.match_index, follower.round))
    }

    /// Compares a follower's progress with `before`, its value before the follower's message. Records that the follower
    /// has answered, and warns if it has lost entries.
    pub(super) fn note_progress(&mut self, server: ServerId, before: Option<(Index, Round)>) {
        let Some((before, after)) = before.zip(self.progress(server)) else { return };
        if after != before {
            self.membership.answered_at.insert(server, self.clock.now());
        }
        if after.0 < before.0 {
            report(format_args!(
                "warning: {server} has lost entries that it acknowledged, up to index {}, and gets them again. \
                 Its folder is an older copy, or its disk loses synced data",
                before.0
            ));
        }
    }
}

/// Reactions to handshakes, on every server.
impl<O: Observer> Node<O> {
    pub(super) fn mismatched(&mut self, mismatch: Mismatch) -> Result<(), Error> {
        // Stop only with an empty log. Otherwise the peer may be the faulty one, and it must not stop a cluster.
        if mismatch.concerns_own_folder && self.server.log().last_index() == Index::ZERO {
            identity::save_refusal(&self.settings.dir, &mismatch.to_string())?;
            bail!(mismatch);
        }
        self.check_for_fork(&mismatch)?;
        if self.server.awaited_learners().next() == Some(mismatch.peer)
            && let Some(request) = &mut self.membership.request
        {
            self.server.abandon_catch_up();
            request.voters.retain(|&voter| voter != mismatch.peer);
            request.stage = Stage::Withdrawing;
            request.refusal = Some(mismatch);
        }
        Ok(())
    }

    pub(super) fn announce_members(&mut self) {
        let index = self.server.commit_index();
        let is_committed = self.server.configuration_index() <= index;
        // A joining server has no members at first.
        let ids = Some(self.server.configuration().members()).filter(|ids| is_committed && !ids.is_empty());
        if ids != self.membership.announced {
            self.peers.handshakes.announce(ids.clone().map(|ids| Members { index, ids }));
            if let Some(ids) = &ids {
                self.peers.set_members(ids);
            }
            self.membership.announced = ids;
        }
    }

    /// Fails with `Removed` if a peer's committed members omit this server. Ignores members from before this server's
    /// latest configuration as a voter, because a lagging peer may not have its addition yet.
    pub(super) fn check_still_member(&self, witness: ServerId, members: &Members) -> Result<(), Error> {
        let server = self.server.id();
        if !members.ids.contains(&server) && self.last_index_as_voter().is_some_and(|index| index < members.index) {
            bail!(Removed { server, witness });
        }
        Ok(())
    }

    /// The index of the latest configuration in which this server votes, or the snapshot's index if that covers it.
    fn last_index_as_voter(&self) -> Option<Index> {
        let (own, log) = (self.server.id(), self.server.log());
        let in_log = log.iter_from(Index::ZERO).filter_map(|(index, _, payload)| {
            matches!(payload, Payload::Configuration(members) if members.is_voter(own)).then_some(index)
        });
        let at_base = self.server.snapshot().map_or(self.membership.is_founder, |it| it.configuration.is_voter(own));
        in_log.last().or(at_base.then_some(log.base().index))
    }
}
