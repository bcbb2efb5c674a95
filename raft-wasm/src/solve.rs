//! Solves exam questions about Raft, and generates quizzes. Part of the WebAssembly module for searches.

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

/// The result of `Solver::play`. `history` has the steps that produce the logs that the user typed.
/// `future` has the later steps, in which the chosen entry survives or is lost. `playback` is a run of both.
#[derive(Serialize)]
struct PlayedRows {
    history: Vec<TermStep>,
    future: Vec<TermStep>,
    /// All servers' logs after each term, first for the terms in `history` and then for those in `future`.
    logs_by_term: Vec<Vec<Vec<u32>>>,
    playback: Playback,
}

/// Functions that solve and generate exam questions about Raft. They have no state.
#[wasm_bindgen]
pub struct Solver;

#[wasm_bindgen]
impl Solver {
    /// Solves a question about logs, a client history or one server's steps; the kind is detected from `text`.
    /// For an invalid text, the result describes the error.
    pub fn solve(text: &str) -> Result<JsValue, JsValue> {
        small_result(&solve_text(text))
    }

    /// Finds a run that produces the logs in `text`. An `index` above 0 selects an entry in the log of `server`.
    /// The run then continues, and shows that entry surviving if `survives` is true, or being lost if it is false.
    /// Null if no such run is found.
    ///
    /// @throws `RangeError` if the logs or a number are invalid.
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

    /// Rewrites the client history `text` so that the operation at index `operation` lasts from `from` to `to`.
    /// Returns `text` unchanged if that is impossible.
    #[must_use]
    pub fn move_operation(text: &str, operation: usize, from: f64, to: f64) -> String {
        // The casts saturate: if the user drags an operation past the left edge, its negative position becomes 0.
        raft_sim::solve::clients::move_operation(text, operation, from as u32, to as u32).unwrap_or_else(|| text.into())
    }

    /// Generates a quiz question about servers' logs from `seed`.
    pub fn question(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Question::draw(whole_number(seed, "seed")?))
    }

    /// Generates the rounds of "Be the server" from `seed`. In this quiz, the player predicts how a server reacts.
    pub fn game(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&Game::draw(whole_number(seed, "seed")?))
    }

    /// Generates a quiz question from `seed`: which values can a read return?
    pub fn read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw(odd_seed))
    }

    /// Like `read_question`, but renames the written values at random, so that their order does not hint at the answer.
    pub fn shuffled_read_question(seed: f64) -> Result<JsValue, JsValue> {
        let odd_seed = 2 * whole_number(seed, "seed")? + 1;
        small_result(&raft_sim::solve::clients::HistoryQuestion::draw_shuffled(odd_seed))
    }

    /// Generates one round on `topic` for the quiz "Be the server".
    ///
    /// @throws `RangeError` for an unknown topic or an invalid seed.
    pub fn round_on(topic: &str, seed: f64) -> Result<JsValue, JsValue> {
        let topic = Topic::deserialize(StrDeserializer::<NameError>::new(topic)).map_err(range_error)?;
        small_result(&round_on(topic, whole_number(seed, "seed")?))
    }

    /// Generates one quiz round from `seed`: what is the leader's commit index after a reply?
    pub fn commit_round(seed: f64) -> Result<JsValue, JsValue> {
        small_result(&commit_round(whole_number(seed, "seed")?))
    }

    /// Explains why correct Raft cannot reach a scenario's initial state. Null if no such reason was found.
    ///
    /// @throws `TypeError` if the object is not a scenario.
    pub fn impossible_start(scenario: &JsValue) -> Result<JsValue, JsValue> {
        small_result(&impossible_start(&tree(scenario).and_then(Scenario::read_from).map_err(type_error)?))
    }
}
