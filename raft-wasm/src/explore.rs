//! The searches for violations. They run in a worker, in a module that is compiled for speed and loaded on demand.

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

/// A random search for a violation. Its runs are grouped into numbered epochs, which can run in any order.
#[wasm_bindgen]
pub struct Explorer {
    search: Search,
    /// The latest epoch. It is cached because the next call usually requests one of its counterexamples.
    latest: Option<Epoch>,
}

/// The result of an epoch.
#[derive(Serialize)]
struct EpochView {
    number: u64,
    strategy: &'static str,
    runs: u64,
    actions: u64,
    /// The number of distinct states. Only the coverage strategy counts them.
    states: u64,
    found: Vec<FoundView>,
}

#[derive(Serialize)]
struct FoundView {
    run: u64,
    /// The violated property.
    property: Option<&'static str>,
    /// The number of steps before shrinking.
    steps: u32,
}

/// A shrunk counterexample that the page can play.
#[derive(Serialize)]
struct StoryView {
    property: Option<&'static str>,
    /// The run, as bytes for a link.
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

    /// Simulates the 64 runs of an epoch, and stops early after ten counterexamples.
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

    /// Shrinks the counterexample at index `at` of an epoch's `found`.
    /// Null if there is none, or if its steps cannot be replayed as a timed scenario.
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

/// An exhaustive, breadth-first search of a small cluster, which runs in slices.
#[wasm_bindgen]
pub struct Everything {
    search: IncrementalSearch,
}

/// The progress of an exhaustive search.
#[derive(Serialize)]
struct ProgressView {
    /// The number of steps up to which all runs were checked.
    depth: u32,
    /// The number of states visited, including repeated visits.
    all: u64,
    /// The number of distinct states.
    unique: u64,
    /// The number of expanded states at `depth`, and the number of all states at that depth.
    beyond: (u64, u64),
    bytes: u64,
    /// The reason why the search ended; null while it can continue.
    ended: Option<Ended>,
    /// The violated property.
    property: Option<&'static str>,
}

/// The memory limit for states, in bytes. The module has 256 MiB, and a growing table briefly needs its old and new buffers.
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

    /// Expands at most `chunks` chunks of 256 states, and returns the progress. It stops early at the end of a level, and
    /// after the first chunk that ends `max_ms` or more into the call.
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

    /// The counterexample. Null if there is none, or if its steps cannot be replayed as a timed scenario.
    pub fn story(&self) -> Result<JsValue, JsValue> {
        self.search.violation().as_ref().map_or(Ok(JsValue::NULL), story)
    }
}

/// Converts a counterexample to a timed scenario with its sentences; null if that is impossible.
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

/// The `refusal` of an invalid search request.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
enum RequestRefusal<'a> {
    Invalid {
        field: &'a str,
        found: &'a str,
        expected: &'a str,
    },
    /// `at` counts characters from 1. It is null if the error concerns the whole goal.
    InvalidGoal {
        found: &'a str,
        at: Option<u32>,
        expected: &'a str,
    },
}

fn request_error<E: Into<JsValue>>(error: &FieldError, new_error: fn(&str) -> E) -> JsValue {
    let FieldError { field, found, expected } = error;
    let details = if matches!(field.as_str(), "goal" | "search.goal") {
        // `FieldError` has no field for a position, so the goal parser appends it to `found`.
        let (found, at) = found.rsplit_once(" at character ").unwrap_or((found, ""));
        RequestRefusal::InvalidGoal { found, at: at.parse().ok(), expected }
    } else {
        RequestRefusal::Invalid { field, found, expected }
    };
    refusal(new_error(&error.to_string()).into(), small_result(&details))
}
