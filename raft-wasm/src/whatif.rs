//! Bindings for "Break Raft", where the user edits a Raft implementation and sees what breaks (docs/break-raft.md).
//! The implementations run in interpreters. Stories (scripted runs) and results are passed as JSON strings.

use raft_sim::hosted::whatif::{Story, WhatIf, WhatIfSearch};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::range_error;
use crate::hosted::{parse, text};
use crate::time_slice::TimeSlice;
use crate::workshop::{Interpreter, program_error};

/// The user's edited Raft implementation, and the original to compare it with.
#[wasm_bindgen]
pub struct ChangedRaft(WhatIf<Interpreter>);

#[wasm_bindgen]
impl ChangedRaft {
    /// The interpreter `changed` runs the edited code `source`. `unchanged` runs the original code `base`.
    #[wasm_bindgen(constructor)]
    pub fn new(changed: Interpreter, source: &str, unchanged: Interpreter, base: &str) -> Result<Self, JsValue> {
        WhatIf::new((changed, source), (unchanged, base)).map(Self).map_err(program_error)
    }

    /// Plays `story`, the JSON of a scripted run, on both implementations. Returns the comparison as JSON.
    ///
    /// @throws `RangeError` if the story is invalid. The message names the field.
    pub fn compare(&mut self, story: &str) -> Result<String, JsValue> {
        let story = Story::from_json(story).map_err(range_error)?;
        self.0.compare(&story).map(|comparison| text(&comparison)).map_err(program_error)
    }
}

/// A search for a run in which the user's edit makes Raft misbehave.
#[wasm_bindgen]
pub struct ChangeSearch(WhatIfSearch<Interpreter>);

#[wasm_bindgen]
impl ChangeSearch {
    /// `proposer` is an interpreter that holds the edited code together with the code that generates random runs.
    /// `servers` is a JSON list of cluster sizes to try.
    #[wasm_bindgen(constructor)]
    pub fn new(proposer: Interpreter, servers: &str, seed: f64) -> Result<Self, JsValue> {
        let servers: Vec<u32> = parse(servers)?;
        WhatIfSearch::new(proposer, &servers, small_number(seed, "seed")?).map(Self).map_err(range_error)
    }

    /// Searches until `max_ms` milliseconds have passed, or until the search finds new evidence (see `revision`).
    /// Each call does some work, even if `max_ms` is 0.
    /// Returns false once the search has ended or has tried `runs_max` runs.
    pub fn advance(&mut self, rafts: &mut ChangedRaft, runs_max: f64, max_ms: Option<f64>) -> Result<bool, JsValue> {
        let (runs_max, revision) = (whole_number(runs_max, "runsMax")?, self.0.revision());
        let slice = TimeSlice::start(max_ms.unwrap_or(0.0));
        while self.0.advance(&mut rafts.0, runs_max).map_err(program_error)? {
            if self.0.revision() != revision || !slice.has_time_left() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// A counter that rises whenever the search replaces the run that it offers as evidence (`findings().comparison`).
    pub fn revision(&self) -> u32 {
        self.0.revision()
    }

    /// The search's results so far, as JSON. `runs` counts the random runs.
    /// `verdict` is the worst effect of the edit that was found, such as `slower` or `unsafe`.
    /// `comparison` is the evidence: one run, played on both the edited and the original code.
    pub fn findings(&self) -> String {
        text(self.0.findings())
    }
}
