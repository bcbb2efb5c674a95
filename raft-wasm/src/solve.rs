//! Typed logs, for a worker. They are part of the search module.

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

/// A history, a future after it, and their run.
#[derive(Serialize)]
struct PlayedRows {
    history: Vec<TermStep>,
    future: Vec<TermStep>,
    /// The logs after each term of the history, and then of the future.
    logs_by_term: Vec<Vec<Vec<u32>>>,
    playback: Playback,
}

/// The functions of [`raft_sim::solve`].
#[wasm_bindgen]
pub struct Solver;

#[wasm_bindgen]
impl Solver {
    /// Reads and solves a text of any kind. An invalid text is an ordinary result.
    ///
    /// # Errors
    /// None that a text can cause.
    pub fn solve(text: &str) -> Result<JsValue, JsValue> {
        small_result(&solve_text(text))
    }

    /// The run that leads to the rows. With an index above 0, it continues until that entry survives or is lost.
    /// Returns null if there is no such run.
    ///
    /// # Errors
    /// `RangeError` for invalid rows or numbers.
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

    /// The question of a seed.
    ///
    /// # Errors
    /// `RangeError` unless the seed is a whole number from 0 to 2^53 - 1.
    pub fn question(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Question::draw(whole_number(seed, "seed")?))
    }

    /// The rounds of "Be the server" for a seed.
    ///
    /// # Errors
    /// `RangeError` unless the seed is a whole number from 0 to 2^53 - 1.
    pub fn game(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Game::draw(whole_number(seed, "seed")?))
    }

    /// The question of a seed on the values that a read can return.
    ///
    /// # Errors
    /// `RangeError` unless the seed is a whole number from 0 to 2^53 - 1.
    pub fn read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw(odd_seed))
    }

    /// The question of `read_question`, with its values renamed at random.
    ///
    /// # Errors
    /// `RangeError` unless the seed is a whole number from 0 to 2^53 - 1.
    pub fn shuffled_read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw_shuffled(odd_seed))
    }

    /// A round of "Be the server" on one topic.
    ///
    /// # Errors
    /// `RangeError` for an unknown topic or an invalid seed.
    pub fn round_on(topic: &str, seed: f64) -> Result<JsValue, JsValue> {
        let topic = Topic::deserialize(StrDeserializer::<NameError>::new(topic)).map_err(range_error)?;
        small_result(&round_on(topic, whole_number(seed, "seed")?))
    }

    /// The round of a seed on a leader's commit index.
    ///
    /// # Errors
    /// `RangeError` unless the seed is a whole number from 0 to 2^53 - 1.
    pub fn commit_round(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&commit_round(whole_number(seed, "seed")?))
    }

    /// Why correct Raft cannot reach a scenario's initial state, or null.
    ///
    /// # Errors
    /// `TypeError` if the object is no scenario.
    pub fn impossible_start(scenario: &JsValue) -> Result<JsValue, JsValue> {
        small_result(&impossible_start(&tree(scenario).and_then(Scenario::read_from).map_err(type_error)?))
    }
}
