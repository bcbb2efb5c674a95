//! "Break Raft" for classes that run in interpreters. Stories and results cross as JSON texts.

use raft_sim::hosted::whatif::{Story, WhatIf, WhatIfSearch};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::range_error;
use crate::hosted::{parse, text};
use crate::time_slice::TimeSlice;
use crate::workshop::{Interpreter, program_error};

/// A changed and an unchanged Raft.
#[wasm_bindgen]
pub struct ChangedRaft(WhatIf<Interpreter>);

#[wasm_bindgen]
impl ChangedRaft {
    /// `source` is the code that `changed` runs, and `base` is the code that `unchanged` runs.
    #[wasm_bindgen(constructor)]
    pub fn new(changed: Interpreter, source: &str, unchanged: Interpreter, base: &str) -> Result<Self, JsValue> {
        WhatIf::new((changed, source), (unchanged, base)).map(Self).map_err(program_error)
    }

    /// Replays a story on both Rafts. An invalid story throws a `RangeError` that names the field.
    pub fn compare(&mut self, story: &str) -> Result<String, JsValue> {
        let story = Story::from_json(story).map_err(range_error)?;
        self.0.compare(&story).map(|comparison| text(&comparison)).map_err(program_error)
    }
}

/// A search for a run in which the change has an effect.
#[wasm_bindgen]
pub struct ChangeSearch(WhatIfSearch<Interpreter>);

#[wasm_bindgen]
impl ChangeSearch {
    /// `servers` is a JSON list of cluster sizes.
    #[wasm_bindgen(constructor)]
    pub fn new(proposer: Interpreter, servers: &str, seed: f64) -> Result<Self, JsValue> {
        let servers: Vec<u32> = parse(servers)?;
        WhatIfSearch::new(proposer, &servers, small_number(seed, "seed")?).map(Self).map_err(range_error)
    }

    /// Searches until `max_ms` have passed or `revision` rises, and always makes progress. Returns false at the end.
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

    /// A number that rises whenever `findings` has a new comparison.
    pub fn revision(&self) -> u32 {
        self.0.revision()
    }

    /// The findings so far.
    pub fn findings(&self) -> String {
        text(self.0.findings())
    }
}
