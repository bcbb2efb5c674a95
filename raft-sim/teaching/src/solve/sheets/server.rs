//! Exercises on one server: three requests from a game of "Be the server", and replies to a leader.

use std::collections::BTreeSet;

use raft_core::RuleSet;
use raft_sim_world::internal::Rng;
use serde::Serialize;

use super::{Kind, sequence};
use crate::solve::drill::{Game, GameRound, Topic};
use crate::solve::exercises::SERVERS;
use crate::solve::server::{Action, Case, PlayedStep, ServerRole, ServerState};

/// Messages to S1, with their results.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct PlayedCase {
    /// The question in the solver's notation.
    pub text: String,
    /// The steps. Figure 2 and raft-core agree on each.
    pub steps: Vec<PlayedStep>,
}

impl PlayedCase {
    fn of(state: ServerState, actions: Vec<Action>) -> Option<Self> {
        let case = Case::of_one(state, SERVERS, actions);
        let steps = case.play(RuleSet::default()).ok()?;
        let is_undisputed = steps.iter().all(|step| step.figure2.is_none() && !step.is_rejected());
        is_undisputed.then(|| Self { text: case.to_string(), steps })
    }
}

/// Four cases. Each has its own initial state, so that a student's mistake in one does not affect the others.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct ServerExercise {
    /// Two AppendEntries and one RequestVote.
    pub requests: Vec<PlayedCase>,
    /// A leader gets four replies.
    pub leader: PlayedCase,
}

/// Up to [`EXERCISES_MAX`](crate::solve::EXERCISES_MAX) different exercises.
pub fn server_exercises(seed: u64) -> impl Iterator<Item = ServerExercise> {
    let mut seen = BTreeSet::new();
    sequence(seed, Kind::Server, move |rng| {
        let (requests, leader) = (requests(rng)?, replies_to_leader(rng)?);
        let texts: Vec<String> = requests.iter().map(|case| case.text.clone()).collect();
        seen.insert(texts).then_some(ServerExercise { requests, leader })
    })
}

fn requests(rng: &mut Rng) -> Option<Vec<PlayedCase>> {
    let is_granted = rng.permille(500);
    let is_vote = |round: &GameRound| matches!(round.played.step.action, Action::RequestVote { .. });
    let vote = request(rng, |round| is_vote(round) && round.right.ok == is_granted)?;
    // In the hard topics, the receiver's log continues after the request's entries.
    let is_hard = |round: &GameRound| matches!(round.topic, Topic::Conflict | Topic::LateAppend | Topic::CommitLimit);
    let mut cases = vec![request(rng, is_hard)?, request(rng, |round| !is_vote(round) && !is_hard(round))?];
    cases.rotate_left(rng.below(2));
    cases.push(vote);
    Some(cases)
}

/// Takes one request from a newly generated game of "Be the server". Two from the same game would not do: the state
/// before the later request would reveal the answer to the earlier one.
fn request(rng: &mut Rng, is_wanted: impl Fn(&GameRound) -> bool) -> Option<PlayedCase> {
    let rounds: Vec<GameRound> = Game::draw(rng.next()).rounds.into_iter().filter(is_wanted).collect();
    let played = &rng.one_of(&rounds)?.played;
    PlayedCase::of(played.before.clone(), vec![played.step.action.clone()])
}

/// Generates replies to a leader. After one of them, a majority stores an entry of an older term, which the leader must
/// not commit yet (P Fig. 8).
fn replies_to_leader(rng: &mut Rng) -> Option<PlayedCase> {
    let old_term = 2 + rng.below(2) as u32;
    let term = old_term + 1 + rng.below(3) as u32;
    let [committed, old, own] = [1, 1, 2].map(|least| least + rng.below(2));
    let log = [vec![1; committed], vec![old_term; old], vec![term; own]].concat();
    let mut followers: Vec<u32> = (2..=SERVERS as u32).collect();
    let [first, second, third] = [(); 3].map(|()| followers.swap_remove(rng.below(followers.len())));
    let mut reply = |senders: &[u32], after: usize, count: usize| {
        let from = senders[rng.below(senders.len())];
        Action::Success { from, term, match_index: (after + 1 + rng.below(count)) as u32 }
    };
    let mut replies = vec![
        reply(&[first], committed + old, own),
        reply(&[second], committed, old),
        reply(&[first, second, third], committed, old + own),
        reply(&[first, second, third], committed + old, own),
    ];
    replies.swap(0, rng.below(2));
    let state = ServerState { role: ServerRole::Leader, term, log, commit: committed as u32, ..ServerState::default() };
    PlayedCase::of(state, replies)
}
