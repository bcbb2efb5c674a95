//! Decides whether a typed history is linearizable.

use std::collections::BTreeMap;

use raft_sim_world::internal::{OutOfWork, Searcher};
use serde::Serialize;

use super::contradiction::HistoryContradiction;
use super::error::HistoryError;
use super::history::TypedHistory;
use super::outcomes::{Orders, Outcomes, values};
use super::text::parse;
use super::ticks::{self, ByKey};

/// The search budget for deciding whether the operations on one key are linearizable.
const VERDICT_WORK: usize = 40_000_000;
/// The search budget for each of the lists `outcomes`, `values` and `final`.
const LIST_WORK: usize = 3_000_000;

/// The answer for a history. In lists of values, an unset key is null and sorts first.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct HistoryAnswer {
    /// Whether the history is linearizable. Null if copying seems to have misaligned the text, or at the search limit.
    pub linearizable: Option<bool>,
    /// The sorted combinations of values that the unknown reads (`?`) can return. Each lists the reads in text order.
    pub outcomes: Vec<Vec<Option<String>>>,
    /// Whether `outcomes` was cut off at a limit, so that there may be more.
    pub more_outcomes: bool,
    /// A linearization for each outcome, as indexes of operations. An unanswered operation may be left out.
    pub orders: Vec<Vec<usize>>,
    /// The sorted values of each unknown read, or null if listing them reached a limit.
    pub values: Vec<Option<Vec<Option<String>>>>,
    /// The sorted values that each key can have at the end, or null if listing them reached a limit.
    #[serde(rename = "final")]
    pub final_values: BTreeMap<String, Option<Vec<Option<String>>>>,
    /// Why the history is not linearizable.
    pub contradiction: Option<HistoryContradiction>,
    /// The answer in English.
    pub sentence: String,
    /// The parsed history.
    pub history: TypedHistory,
}

/// Parses a history, and decides whether it is linearizable.
///
/// # Errors
/// If a part of the text is invalid or ambiguous, or exceeds a limit.
pub fn solve_history(text: &str) -> Result<HistoryAnswer, HistoryError> {
    let history = parse(text)?.history;
    let answer = if history.columns_lost { HistoryAnswer::default() } else { decide(&history) };
    let answer = HistoryAnswer { history, ..answer };
    Ok(HistoryAnswer { sentence: answer.verdict(), ..answer })
}

fn decide(history: &TypedHistory) -> HistoryAnswer {
    let keys = ticks::by_key(history);
    let (mut orders, mut contradictions) = (Orders::new(), Vec::new());
    for (&key, operations) in &keys {
        match Searcher::new(VERDICT_WORK).order(&operations.iter().collect::<Vec<_>>()) {
            Ok(Some(order)) => orders.extend([(key, order)]),
            Ok(None) => contradictions.extend(HistoryContradiction::find(operations)),
            Err(OutOfWork) => {}
        }
    }
    if orders.len() == keys.len() {
        return list_possibilities(history, &keys, &orders);
    }
    let contradiction = contradictions.into_iter().min_by_key(HistoryContradiction::size);
    HistoryAnswer { linearizable: contradiction.is_some().then_some(false), contradiction, ..HistoryAnswer::default() }
}

fn list_possibilities(history: &TypedHistory, keys: &ByKey<'_>, orders: &Orders<'_>) -> HistoryAnswer {
    let outcomes = Outcomes::of(history, keys, orders, &mut Searcher::new(LIST_WORK));
    let mut answer = HistoryAnswer {
        linearizable: Some(true),
        outcomes: outcomes.values,
        more_outcomes: outcomes.is_cut,
        orders: outcomes.orders,
        ..HistoryAnswer::default()
    };
    let mut searcher = Searcher::new(LIST_WORK);
    for at in history.unknown_reads() {
        let read = ticks::operation(history, at);
        answer.values.push(values(&keys[read.key.as_str()], &read, &mut searcher));
    }
    let mut searcher = Searcher::new(LIST_WORK);
    for (&key, operations) in keys {
        answer.final_values.insert(key.to_owned(), values(operations, &ticks::final_read(key), &mut searcher));
    }
    answer
}
