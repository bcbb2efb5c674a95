//! The game "Be the server": ten requests arrive at S1 in turn, and together cover all receiver rules of Figure 2.
//!
//! `cluster.rs` generates a run of five servers, with the requests that they send to S1. The network may lose, delay
//! and duplicate requests, so they can arrive in any order. This file extends the run and picks from its requests.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! let game = raft_sim::solve::drill::Game::draw(7);
//! assert_eq!(game.rounds.len(), 10);
//! assert_eq!(game.rounds[0].played.after.log, game.rounds[1].played.before.log);
//! ```

mod cluster;
mod commit;
mod round;
mod topic;

use raft_core::RuleSet;
use raft_sim_world::internal::Rng;
use serde::Serialize;

use super::server::{Action, ServerRole, ServerState};
use cluster::{Cluster, Request};
pub use commit::commit_round;
pub use round::{GameRound, Mistake, Part, Response};
pub use topic::Topic;
use topic::{ROUNDS, Topics};

/// The number of alternative random runs for each next term. A single one rarely has requests for all topics.
const FUTURES: usize = 6;

/// The rounds of one game. Each round starts from the correct result of the previous round.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Game {
    /// Ten rounds.
    pub rounds: Vec<GameRound>,
}

impl Game {
    /// Generates the game for a seed.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let mut rng = Rng::of_run(seed, 0, 0);
        loop {
            if let Some(rounds) = Attempt::start(&mut rng).rounds(&mut rng) {
                return Self { rounds };
            }
        }
    }
}

/// Generates a round on one topic. Topics use separate games, as rounds of one game reveal each other's answers.
#[must_use]
pub fn round_on(topic: Topic, seed: u64) -> GameRound {
    let mut rng = Rng::of_run(seed, 1, topic as u64);
    loop {
        if let Some(round) = Game::draw(rng.next()).rounds.into_iter().find(|round| round.topic == topic) {
            return round;
        }
    }
}

/// An attempt to generate a game. It fails if no request fits any remaining topic.
struct Attempt {
    state: ServerState,
    /// The run of the cluster up to S1's current term.
    cluster: Cluster,
    /// Alternative runs for the next term. One of them replaces `cluster` when S1 enters that term.
    futures: Vec<Cluster>,
    topics: Topics,
}

impl Attempt {
    fn start(rng: &mut Rng) -> Self {
        let (state, cluster) = Cluster::start(rng);
        Self { state, cluster, futures: Vec::new(), topics: Topics::default() }
    }

    fn rounds(mut self, rng: &mut Rng) -> Option<Vec<GameRound>> {
        let timeout_at = 1 + rng.below(ROUNDS - 1);
        let rounds = (0..ROUNDS).map(|at| self.round(at == timeout_at, rng)).collect::<Option<Vec<_>>>()?;
        Some(rounds.into_iter().map(GameRound::with_mistakes).collect())
    }

    fn round(&mut self, timer_fires: bool, rng: &mut Rng) -> Option<GameRound> {
        let timed_out = timer_fires && self.state.role != ServerRole::Leader;
        if timed_out {
            // S1 starts an election, but its vote requests are lost.
            self.state = round::play(&self.state, &Action::TimesOut, RuleSet::default())?.after;
            self.enter(self.cluster.next_term(rng)?);
        }
        let (topic, request) = self.choose(rng)?;
        // A student may follow the paper or raft-core, so use only requests on which both agree.
        let played = round::play(&self.state, &request.action, RuleSet::default()).filter(|it| it.figure2.is_none())?;
        self.state = played.after.clone();
        Some(GameRound::new(topic, timed_out, request, self.cluster.committed_log(), played))
    }

    /// Chooses a topic and a request for it. Prefers the current term's requests, because a game has only a few terms.
    fn choose(&mut self, rng: &mut Rng) -> Option<(Topic, Request)> {
        if self.futures.is_empty() {
            self.futures = (0..FUTURES).filter_map(|_| self.cluster.next_term(rng)).collect();
        }
        let present = self.cluster.requests.iter().map(|request| (None, request));
        let futures = self.futures.iter().enumerate();
        let future = futures.flat_map(|(at, future)| future.requests.iter().map(move |request| (Some(at), request)));
        let mut offers: Vec<(Topic, Option<usize>, &Request)> = present
            .chain(future)
            .filter_map(|(future, request)| Some((Topic::of(&self.state, &request.action)?, future, request)))
            .collect();
        let topic = self.topics.take(|topic| offers.iter().any(|offer| offer.0 == topic), rng)?;
        offers.retain(|&(its, ..)| its == topic);
        let &(_, first, _) = offers.first()?;
        offers.retain(|&(_, future, _)| future == first);
        let request = rng.one_of(&offers)?.2.clone();
        if let Some(future) = first.map(|at| self.futures.swap_remove(at)) {
            self.enter(future);
        }
        Some((topic, request))
    }

    fn enter(&mut self, mut future: Cluster) {
        future.requests.append(&mut self.cluster.requests);
        self.cluster = future;
        self.futures.clear();
    }
}
