//! The solver of exam questions, and its quizzes. It runs in a worker, as part of the search module.

use raft_core::ServerId;
use raft_sim::Scenario;
use raft_sim::solve::drill::{Game, Topic, commit_round, round_on};
use raft_sim::solve::{
    Cell, Outcome, Playback, Question, TermStep, future, impossible_start, logs_after_each_term, parse_rows, playback,
    solve, solve_text,
};
use serde::de::value::{Error as NameError, StrDeserializer};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::{range_error, type_error};
use crate::read::tree;
use crate::small_result::small_result;

/// The terms that lead to the typed logs, the terms that follow, and a run that plays both.
#[derive(Serialize)]
struct PlayedRows {
    history: Vec<TermStep>,
    future: Vec<TermStep>,
    /// The logs after each term of the history, and then of the future.
    logs_by_term: Vec<Vec<Vec<u32>>>,
    playback: Playback,
}

/// The solver's functions. They have no state.
#[wasm_bindgen]
pub struct Solver;

#[wasm_bindgen]
impl Solver {
    /// Reads and solves a text of any kind. For an invalid text, the result describes the error.
    pub fn solve(text: &str) -> Result<JsValue, JsValue> {
        small_result(&solve_text(text))
    }

    /// A run that leads to the logs in `text`. With an index above 0, it continues until that entry survives or is lost.
    /// Returns null if there is no such run.
    ///
    /// @throws `RangeError` for invalid rows or numbers.
    pub fn play(text: &str, server: f64, index: f64, survives: bool) -> Result<JsValue, JsValue> {
        let rows = parse_rows(text).map_err(range_error)?;
        let server = ServerId(small_number(server, "server")?);
        let entry = Cell { server, index: small_number(index, "index")? as usize };
        let outcome = if survives { Outcome::Survives } else { Outcome::Lost };
        small_result(&solve(&rows).history.and_then(|history| {
            let future = if entry.index == 0 { Vec::new() } else { future(&rows, &history, entry, outcome)? };
            let logs_by_term = logs_after_each_term(rows.len(), &[history.as_slice(), &future].concat());
            Some(PlayedRows { playback: playback(&rows, &history, &future)?, history, future, logs_by_term })
        }))
    }

    /// The text of a history after an operation was moved or resized, or the same text if that is impossible.
    #[must_use]
    pub fn move_operation(text: &str, operation: usize, from: f64, to: f64) -> String {
        // The casts saturate, so a bar that is dragged past the left edge stays there.
        raft_sim::solve::clients::move_operation(text, operation, from as u32, to as u32).unwrap_or_else(|| text.into())
    }

    /// The quiz question about logs for a seed.
    pub fn question(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Question::draw(whole_number(seed, "seed")?))
    }

    /// The rounds of "Be the server" for a seed.
    pub fn game(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Game::draw(whole_number(seed, "seed")?))
    }

    /// The quiz question for a seed about the values that a read can return.
    pub fn read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw(odd_seed))
    }

    /// The question of `read_question`, with its values renamed at random.
    pub fn shuffled_read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw_shuffled(odd_seed))
    }

    /// A round of "Be the server" on one topic.
    ///
    /// @throws `RangeError` for an unknown topic or an invalid seed.
    pub fn round_on(topic: &str, seed: f64) -> Result<JsValue, JsValue> {
        let topic = Topic::deserialize(StrDeserializer::<NameError>::new(topic)).map_err(range_error)?;
        small_result(&round_on(topic, whole_number(seed, "seed")?))
    }

    /// The round for a seed about a leader's commit index.
    pub fn commit_round(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&commit_round(whole_number(seed, "seed")?))
    }

    /// Why correct Raft cannot reach a scenario's initial state, or null.
    ///
    /// @throws `TypeError` if the object is not a scenario.
    pub fn impossible_start(scenario: &JsValue) -> Result<JsValue, JsValue> {
        small_result(&impossible_start(&tree(scenario).and_then(Scenario::read_from).map_err(type_error)?))
    }
}
