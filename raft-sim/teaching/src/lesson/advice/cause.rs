//! Finds the likely reason for a missed goal, in the state and the event records of the student's run.

use std::mem::discriminant;

use raft_core::{Event, Majority, Server, ServerId, Tally, Term, VoteRefusal};
use raft_sim_world::explore::Unmet;
use raft_sim_world::{EventKind, Input, Node, Property, TimedInput, World};
use serde::Serialize;

use super::way_on::{Continuation, is_like, is_same, target_of};
use crate::lesson::judge::{LINKS, class_of};

/// The likely reason why a student's run does not reach the goal of a lesson step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Cause {
    /// A violation has stopped the run.
    Violation {
        /// The violated property.
        property: Property,
    },
    /// The student has made an input that the lesson's solution does not have.
    OtherAction {
        /// The student's latest input that the lesson's solution does not have.
        input: Input,
        /// The server at which the lesson's solution makes this kind of input instead.
        instead: Option<ServerId>,
    },
    /// The student has crashed the leader, which the lesson's solution does not do, and no other server leads.
    LeaderCrashed {
        /// The former leader.
        server: ServerId,
    },
    /// A candidate was refused.
    VotesRefused {
        /// The candidate.
        candidate: ServerId,
        /// The term of its election.
        term: Term,
        /// The servers that refused for the most common reason.
        voters: Vec<ServerId>,
        /// The most common reason, as the first of these voters recorded it.
        reason: VoteRefusal,
    },
    /// A candidate or leader cannot exchange messages with a majority.
    NoMajority {
        /// The candidate or leader.
        server: ServerId,
        /// The number of voters that it can reach, and the number that it needs.
        voters: Majority,
    },
    /// The student has drawn a partition wall that cuts no link.
    IdleWall,
    /// The student has waited so long that the inputs of the lesson's solution no longer reach the goal.
    TooLate,
}

pub(super) struct Situation<'a> {
    /// The student's run, with the event records since the step's start.
    pub(super) world: &'a World,
    /// The run at the step's start.
    pub(super) start: &'a World,
    /// The inputs that the task expects from the student. `own` has those that the student made.
    pub(super) asked: &'a [TimedInput],
    pub(super) own: &'a [TimedInput],
    pub(super) way: &'a Continuation,
}

impl Situation<'_> {
    pub(super) fn cause(&self, missing: Option<&Unmet>) -> Option<Cause> {
        if let Some(violation) = self.world.violation() {
            return Some(Cause::Violation { property: violation.property });
        }
        let other_action = self.other_action().filter(|_| !self.way.keeps_choices);
        // If the goal only needs some leader, the student may choose another candidate than the lesson's solution.
        let any_candidate = missing.is_some_and(|unmet| unmet.reading.name == "leaders");
        let lost_election = self.lost_election().filter(|_| other_action.is_none() || any_candidate);
        let changed_links = self.own.iter().any(|timed| class_of(&timed.input) == Some(LINKS));
        let has_waited = self.asked.first().is_some_and(|first| self.world.now().0 > first.at_us);
        let too_late = || (self.way.next.is_empty() && has_waited && !changed_links).then_some(Cause::TooLate);
        let stalled_leader = || {
            let awaits_commit = missing.is_some_and(|unmet| ["commit", "committed"].contains(&unmet.reading.name));
            self.without_majority(self.world.leader().filter(|_| awaits_commit)?)
        };
        lost_election.or(other_action).or_else(|| self.idle_wall()).or_else(stalled_leader).or_else(too_late)
    }

    fn other_action(&self) -> Option<Cause> {
        let mut actions = self.own.iter().rev().map(|timed| &timed.input).filter(|input| class_of(input).is_some());
        let input = actions.find(|input| !self.asked.iter().any(|asked| is_same(&asked.input, input)))?;
        let is_open = |asked: &&Input| !self.own.iter().any(|own| is_same(&own.input, asked));
        let mut open = self.asked.iter().map(|timed| &timed.input).filter(is_open);
        let instead = open.find(|asked| is_like(asked, input)).and_then(target_of);
        if let (&Input::Crash { server, .. }, None, None) = (input, instead, self.world.leader())
            && self.start.leader().is_some_and(|leader| leader.id() == server)
        {
            return Some(Cause::LeaderCrashed { server });
        }
        Some(Cause::OtherAction { input: input.clone(), instead })
    }

    /// Why the student's latest action failed, if that action started an election.
    fn lost_election(&self) -> Option<Cause> {
        let latest = self.own.iter().rfind(|timed| class_of(&timed.input).is_some())?;
        let Input::TimeOut { server: candidate } = latest.input else { return None };
        let (mut term, mut refusals) = (None, Vec::new());
        for record in self.world.events_since(0).filter(|record| record.at.0 >= latest.at_us) {
            let EventKind::Decision { server, event, .. } = record.happening else { continue };
            match event {
                Event::BecameCandidate { term: started, .. } | Event::BecamePreCandidate { next_term: started, .. }
                    if server == candidate =>
                {
                    (term, refusals) = (Some(started), Vec::new());
                }
                Event::BecameLeader { .. } if server == candidate => return None,
                Event::VoteRefused { candidate: refused, reason }
                | Event::PreVoteRefused { candidate: refused, reason }
                    if refused == candidate =>
                {
                    refusals.push((server, reason));
                }
                _ => {}
            }
        }
        let term = term?;
        let running = self.world.servers().iter().filter_map(Node::server).find(|server| server.id() == candidate)?;
        self.without_majority(running).or_else(|| {
            let (voters, reason) = most_common(&refusals)?;
            Some(Cause::VotesRefused { candidate, term, voters, reason })
        })
    }

    fn without_majority(&self, server: &Server) -> Option<Cause> {
        let Tally { voters, old } = self.world.voters_connected_to(server)?;
        let voters = [Some(voters), old].into_iter().flatten().find(|majority| !majority.reached())?;
        Some(Cause::NoMajority { server: server.id(), voters })
    }

    fn idle_wall(&self) -> Option<Cause> {
        let ids = || self.world.servers().iter().map(Node::id);
        let mut links = ids().flat_map(|from| ids().filter_map(move |to| self.world.link(from, to)));
        let has_drawn = matches!(self.own.last()?.input, Input::Wall { .. });
        (has_drawn && links.all(|link| link.wall.is_none())).then_some(Cause::IdleWall)
    }
}

/// The servers that have refused for the most common kind of reason, and that reason.
fn most_common(refusals: &[(ServerId, VoteRefusal)]) -> Option<(Vec<ServerId>, VoteRefusal)> {
    let voters_with = |reason: &VoteRefusal| {
        let alike = refusals.iter().filter(|(_, other)| discriminant(other) == discriminant(reason));
        let mut voters: Vec<_> = alike.map(|&(voter, _)| voter).collect();
        voters.sort_unstable();
        voters.dedup();
        voters
    };
    refusals.iter().rev().map(|(_, reason)| (voters_with(reason), *reason)).max_by_key(|(voters, _)| voters.len())
}
