//! One round of the game: a request, raft-core's response, and the wrong responses that disabled rules produce.

use raft_core::{Rule, RuleSet};
use serde::Serialize;

use super::Topic;
use super::cluster::{Request, SERVERS};
use crate::solve::server::{Action, Case, PlayedStep, ServerRole, ServerState};

/// The rules that can change a response, each with the field that it affects. More specific rules come first.
const RULES: [(Rule, Part); 10] = [
    (Rule::OldTermAppendRefused, Part::Ok),
    (Rule::PreviousEntryChecked, Part::Ok),
    (Rule::OneVotePerTerm, Part::Ok),
    (Rule::ThenLengthCompared, Part::Ok),
    (Rule::LastTermComparedFirst, Part::Ok),
    (Rule::VoteOnlyForUpToDateLog, Part::Ok),
    (Rule::TruncateOnlyOnConflict, Part::Log),
    (Rule::CommitOnlyWhatWasVerified, Part::Commit),
    (Rule::HigherTermDeposes, Part::Role),
    (Rule::CandidateYieldsToLeader, Part::Role),
];

/// The student's answer in a round: the server's reply, and its state afterwards.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Response {
    /// `success` or `voteGranted`.
    pub ok: bool,
    /// The current term, which is also that of the reply.
    pub term: u32,
    /// The role.
    pub role: ServerRole,
    /// The terms of the entries.
    pub log: Vec<u32>,
    /// The commit index.
    pub commit: u32,
}

/// A field of a response.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Part {
    Ok,
    Term,
    Role,
    Log,
    Commit,
}

/// The wrong response of a server that lacks one rule.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Mistake {
    /// The disabled rule.
    pub rule: Rule,
    /// The field of the response that is wrong because the rule is disabled.
    pub part: Part,
    /// The response.
    pub response: Response,
}

/// One request to S1.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct GameRound {
    /// The situation that the round tests. Showing it early would reveal the answer.
    pub topic: Topic,
    /// Whether S1 has started an election since the previous round.
    pub timed_out: bool,
    /// The sender's whole log when it sent the request.
    pub sender_log: Vec<u32>,
    /// The sender's commit index when it sent the request.
    pub sender_commit: u32,
    /// The terms of the entries that the cluster has committed by the end of the latest term.
    pub committed_log: Vec<u32>,
    /// S1's state before and after the request, the request itself, and the reasons for the result.
    pub played: PlayedStep,
    /// The correct response.
    pub right: Response,
    /// The wrong responses that a missing rule explains, the most specific first.
    pub mistakes: Vec<Mistake>,
}

/// Passes one action to a server in the given state. Returns `None` if raft-core drops the message.
pub(super) fn play(state: &ServerState, action: &Action, disabled: RuleSet) -> Option<PlayedStep> {
    let played = Case::of_one(state.clone(), SERVERS, vec![action.clone()]).play(disabled).ok()?.pop()?;
    (!played.is_rejected()).then_some(played)
}

impl Response {
    fn of(played: &PlayedStep) -> Self {
        let ServerState { term, role, log, commit, .. } = played.after.clone();
        Self { ok: played.reply.is_some_and(|reply| reply.ok), term, role, log, commit }
    }

    fn differs(&self, other: &Self, part: Part) -> bool {
        match part {
            Part::Ok => self.ok != other.ok,
            Part::Term => self.term != other.term,
            Part::Role => self.role != other.role,
            Part::Log => self.log != other.log,
            Part::Commit => self.commit != other.commit,
        }
    }
}

impl GameRound {
    pub(super) fn new(
        topic: Topic,
        timed_out: bool,
        Request { sender_log, sender_commit, .. }: Request,
        committed_log: Vec<u32>,
        played: PlayedStep,
    ) -> Self {
        let right = Response::of(&played);
        Self { topic, timed_out, sender_log, sender_commit, committed_log, right, played, mistakes: Vec::new() }
    }

    /// Fills in `mistakes`. This runs the request once per rule, so it is done only for a complete game.
    pub(super) fn with_mistakes(self) -> Self {
        let PlayedStep { before, step, .. } = &self.played;
        // Reset the commit index: raft-core never deletes committed entries, but a student's wrong answer might.
        let unguarded = ServerState { commit: 0, ..before.clone() };
        let mistake = |&(rule, part): &(Rule, Part)| {
            let mut response = Response::of(&play(&unguarded, &step.action, RuleSet::from_iter([rule]))?);
            response.commit = response.commit.max(before.commit);
            response.differs(&self.right, part).then_some(Mistake { rule, part, response })
        };
        Self { mistakes: RULES.iter().filter_map(mistake).collect(), ..self }
    }
}
