//! Exercises on histories of clients.

use std::collections::BTreeSet;

use serde::Serialize;

use super::{Kind, sequence};
use crate::solve::clients::HistoryQuestion;

/// Two questions, each on its own history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct HistoryExercise {
    /// Whether a history is linearizable.
    pub verdict: HistoryQuestion,
    /// Which values a read can return.
    pub values: HistoryQuestion,
}

/// Up to [`EXERCISES_MAX`](crate::solve::EXERCISES_MAX) exercises, in which no history occurs twice.
pub fn history_exercises(seed: u64) -> impl Iterator<Item = HistoryExercise> {
    let mut seen = BTreeSet::new();
    sequence(seed, Kind::History, move |rng| {
        let (even_seed, odd_seed) = (rng.next() & !1, rng.next() | 1);
        let (verdict, values) = (HistoryQuestion::draw(even_seed), HistoryQuestion::draw(odd_seed));
        let are_new = seen.insert(verdict.text.clone()) && seen.insert(values.text.clone());
        are_new.then_some(HistoryExercise { verdict, values })
    })
}
