//! Exercises on logs, which vary in the number of servers that can win and in the kind of proof.

use std::collections::BTreeSet;

use raft_core::ServerId;
use raft_sim_world::internal::Rng;

use super::{Kind, sequence};
use crate::solve::exercises::{CHANGES, Case, SERVERS, can_win};
use crate::solve::logs::{Log, id, shared};
use crate::solve::{Exercise, Row, solve};

const WINNERS_MAX: usize = 4;
const OUTAGES_TRIED: usize = 20;

/// An exercise on logs in which some servers may be down for the next election.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct LogsExercise {
    /// The logs, and a replacement log for one server.
    pub exercise: Exercise,
    /// The servers that are down in the question on the next election, ascending.
    pub down: Vec<ServerId>,
}

impl From<Exercise> for LogsExercise {
    fn from(exercise: Exercise) -> Self {
        Self { exercise, down: Vec::new() }
    }
}

impl LogsExercise {
    /// The rows of the question on the next election.
    #[must_use]
    pub fn election_rows(&self) -> Vec<Row> {
        let row = |(server, row): (usize, &Row)| Row { down: self.down.contains(&id(server)), ..row.clone() };
        self.exercise.rows.iter().enumerate().map(row).collect()
    }

    /// Marks at most two random servers as down, so that exactly `count` servers can win.
    fn with_winners(exercise: &Exercise, count: usize, rng: &mut Rng) -> Option<Self> {
        (0..OUTAGES_TRIED).find_map(|_| {
            let down: BTreeSet<ServerId> = (0..rng.below(3)).map(|_| id(rng.below(SERVERS))).collect();
            let drawn = Self { exercise: exercise.clone(), down: down.into_iter().collect() };
            (solve(&drawn.election_rows()).winners?.len() == count).then_some(drawn)
        })
    }
}

/// Exercises with the size and pitfalls of [`exercises`](crate::solve::exercises), but harder to guess.
///
/// One to four servers can win the next election. Half of the changed logs are possible. A quarter of them can be
/// refuted only by counting votes.
pub fn logs_exercises(seed: u64) -> impl Iterator<Item = LogsExercise> {
    let mut seen = BTreeSet::new();
    sequence(seed, Kind::Logs, move |rng| {
        // Pick the exercise's correct answers first. Otherwise those that are easy to generate would dominate.
        let (winners, change) = (1 + rng.below(WINNERS_MAX), *rng.one_of(&CHANGES)?);
        loop {
            // Four of the five servers can win the next election only if two servers have the same log.
            let different_logs = if winners == WINNERS_MAX || rng.permille(300) { SERVERS - 1 } else { SERVERS };
            let case = Case::draw_for_class(different_logs, rng);
            let mut sorted = case.logs.clone();
            sorted.sort();
            if next_election_decides(&case)
                && let Some(exercise) = case.exercise(change, rng)
                && let Some(exercise) = LogsExercise::with_winners(&exercise, winners, rng)
                && seen.insert(sorted)
            {
                return Some(exercise);
            }
        }
    })
}

/// Whether the next election alone decides which entries survive. Otherwise the exercise would be unfairly hard.
fn next_election_decides(Case { logs, fates, .. }: &Case) -> bool {
    let winners: Vec<&Log> = (0..SERVERS).filter(|&server| can_win(logs, server)).map(|server| &logs[server]).collect();
    logs.iter().zip(fates).all(|(log, letters)| {
        let kept = || winners.iter().map(|winner| shared(log, winner));
        let count = |fates: &[char]| Some(letters.matches(fates).count());
        kept().min() == count(&['c']) && kept().max() == count(&['c', 'o'])
    })
}
