//! Searches for safety violations. This code runs in a web worker.
//! It is part of a WebAssembly module that is compiled for speed and loaded on demand.

use js_sys::{RangeError, TypeError};
use raft_sim::explore::{
    Action, Bounds, Ended, Epoch, IncrementalSearch, Search, SearchRequest, Sentence, Shrunk, Tally,
};
use raft_sim::format::value::FieldError;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::{range_error, refusal, type_error};
use crate::read::tree;
use crate::small_result::small_result;
use crate::time_slice::TimeSlice;

/// A random search for a violation. Its runs are grouped into numbered batches (epochs), which can run in any order.
#[wasm_bindgen]
pub struct Explorer {
    search: Search,
    /// The result of the latest batch of runs. It is cached because `story` usually needs one of its counterexamples.
    latest: Option<Epoch>,
}

/// The result of an epoch, which is one batch of random runs.
#[derive(Serialize)]
struct EpochView {
    number: u64,
    strategy: &'static str,
    runs: u64,
    actions: u64,
    /// The number of distinct states reached. Counted only by the strategy that steers runs to new states (`Coverage`).
    states: u64,
    found: Vec<FoundView>,
}

#[derive(Serialize)]
struct FoundView {
    run: u64,
    /// The violated property.
    property: Option<&'static str>,
    /// The length of the counterexample in steps, before it is shrunk.
    steps: u32,
}

/// A shrunk counterexample that the page can play.
#[derive(Serialize)]
struct StoryView {
    property: Option<&'static str>,
    /// The run as an encoded scenario, for a Playground URL.
    bytes: Vec<u8>,
    title: String,
    description: Vec<Sentence>,
    steps: Vec<Sentence>,
    step_us: u64,
    ends_us: u64,
    /// The number of runs that the shrinker tried.
    replays: u64,
}

#[wasm_bindgen]
impl Explorer {
    /// Creates a search from a request such as `{ seed: 1, rules_off: ["one_vote_per_term"] }`.
    ///
    /// @throws `TypeError` for an unknown field or a wrong type, `RangeError` for a value out of range.
    #[wasm_bindgen(constructor)]
    pub fn new(request: &JsValue) -> Result<Self, JsValue> {
        let request =
            tree(request).and_then(SearchRequest::read_from).map_err(|error| request_error(&error, TypeError::new))?;
        Ok(Self { search: request.search().map_err(|error| request_error(&error, RangeError::new))?, latest: None })
    }

    /// Simulates the batch of 64 random runs with this `number`, and stops early after ten counterexamples.
    /// The result depends only on the request and `number`.
    pub fn epoch(&mut self, number: f64) -> Result<JsValue, JsValue> {
        let number = whole_number(number, "number")?;
        let epoch = self.search.epoch(number).map_err(range_error)?;
        let found = epoch.found.iter().map(|found| FoundView {
            run: found.run,
            property: found.property.map(raft_sim::Property::name),
            steps: found.actions.len() as u32,
        });
        let (strategy, runs, actions, states) = (epoch.strategy.name(), epoch.runs, epoch.actions, epoch.states);
        let view = small_result(&EpochView { number, strategy, runs, actions, states, found: found.collect() });
        self.latest = Some(epoch);
        view
    }

    /// Shrinks the counterexample `found[at]` that `epoch` returned. Returns it as a scenario with a description.
    /// Null if there is no such counterexample, or if its steps cannot be expressed as a scenario's timed inputs.
    pub fn story(&mut self, epoch: f64, at: f64) -> Result<JsValue, JsValue> {
        let (number, at) = (whole_number(epoch, "epoch")?, small_number(at, "at")? as usize);
        let epoch = match self.latest.take().filter(|latest| latest.number == number) {
            Some(latest) => latest,
            None => self.search.epoch(number).map_err(range_error)?,
        };
        let epoch = self.latest.insert(epoch);
        let Some(found) = epoch.found.get(at) else { return Ok(JsValue::NULL) };
        story(&self.search.shrink(found).map_err(range_error)?)
    }
}

/// An exhaustive, breadth-first search of a small cluster's states. Each call of `go_on` does part of the work.
#[wasm_bindgen]
pub struct Everything {
    search: IncrementalSearch,
}

/// The progress of an exhaustive search.
#[derive(Serialize)]
struct ProgressView {
    /// All runs of up to this many steps have been checked.
    depth: u32,
    /// The number of states visited, including repeated visits.
    all: u64,
    /// The number of distinct states.
    unique: u64,
    /// Progress towards the next depth: how many states at `depth` have been expanded, and how many there are in all.
    beyond: (u64, u64),
    bytes: u64,
    /// The reason why the search ended; null while it can continue.
    ended: Option<Ended>,
    /// The violated property.
    property: Option<&'static str>,
}

/// The limit for stored states, in bytes. It is well below the module's 256 MiB of memory, because a growing hash table
/// briefly holds both its old and its new buffer.
const MEMORY_MAX: u64 = 160_000_000;

#[wasm_bindgen]
impl Everything {
    /// Creates a search from bounds such as `{ servers: 3, terms: 2, depth: 12, rules_off: ["one_vote_per_term"] }`.
    ///
    /// @throws `TypeError` for an unknown field or a wrong type, `RangeError` for a value out of range.
    #[wasm_bindgen(constructor)]
    pub fn new(bounds: &JsValue) -> Result<Self, JsValue> {
        let bounds = tree(bounds).and_then(Bounds::read_from).map_err(type_error)?;
        if bounds.memory > MEMORY_MAX {
            return Err(range_error(format!("memory is {}; expected at most {MEMORY_MAX}", bounds.memory)));
        }
        Ok(Self { search: IncrementalSearch::new(bounds).map_err(range_error)? })
    }

    /// Continues the search for at most `chunks` chunks of 256 states, and returns its progress.
    /// Stops early when a depth is complete, or when `max_ms` have passed. The time is checked after each chunk.
    pub fn go_on(&mut self, chunks: f64, max_ms: Option<f64>) -> Result<JsValue, JsValue> {
        let slice = TimeSlice::start(max_ms.unwrap_or(f64::INFINITY));
        for _ in 0..small_number(chunks, "chunks")? {
            self.search.advance(1);
            let (expanded_in_level, _) = self.search.tally().beyond;
            if expanded_in_level == 0 || self.search.ended().is_some() || !slice.has_time_left() {
                break;
            }
        }
        let Tally { depth, beyond, all, unique, bytes } = self.search.tally();
        let property = self.search.violation().and_then(|found| found.property).map(raft_sim::Property::name);
        small_result(&ProgressView { depth, all, unique, beyond, bytes, ended: self.search.ended(), property })
    }

    /// The counterexample found. Null if there is none, or its steps cannot be expressed as a scenario's timed inputs.
    pub fn story(&self) -> Result<JsValue, JsValue> {
        self.search.violation().as_ref().map_or(Ok(JsValue::NULL), story)
    }
}

/// Converts a counterexample to a scenario with timed inputs and a description; null if no such scenario exists.
fn story(shrunk: &Shrunk) -> Result<JsValue, JsValue> {
    let Some((story, description)) = shrunk.described_counterexample().map_err(range_error)? else {
        return Ok(JsValue::NULL);
    };
    small_result(&StoryView {
        property: story.property.map(raft_sim::Property::name),
        bytes: story.scenario.to_bytes().map_err(range_error)?,
        title: story.scenario.title.unwrap_or_default(),
        description,
        steps: shrunk.actions.iter().map(Action::sentence).collect(),
        step_us: story.step_us,
        ends_us: story.ends_us,
        replays: shrunk.replays,
    })
}

/// The `refusal` property of the error for an invalid search request. It says what is wrong.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
enum RequestRefusal<'a> {
    Invalid {
        field: &'a str,
        found: &'a str,
        expected: &'a str,
    },
    /// The goal expression is invalid at character `at`, counted from 1. `at` is null if the error has no position.
    InvalidGoal {
        found: &'a str,
        at: Option<u32>,
        expected: &'a str,
    },
}

fn request_error<E: Into<JsValue>>(error: &FieldError, new_error: fn(&str) -> E) -> JsValue {
    let FieldError { field, found, expected } = error;
    let details = if matches!(field.as_str(), "goal" | "search.goal") {
        // `FieldError` has no field for a position, so the parser of goal expressions appends the position to `found`.
        let (found, at) = found.rsplit_once(" at character ").unwrap_or((found, ""));
        RequestRefusal::InvalidGoal { found, at: at.parse().ok(), expected }
    } else {
        RequestRefusal::Invalid { field, found, expected }
    };
    refusal(new_error(&error.to_string()).into(), small_result(&details))
}
