//! Bindings for the timeout laboratory.

use raft_sim::lesson::laboratory::{Summary, TimeoutRange};
use wasm_bindgen::prelude::*;

use crate::arguments::small_number;
use crate::errors::range_error;
use crate::small_result::small_result;

/// The laboratory's experiment with one range of election timeouts. A downtime of 0 means that no leader was elected.
#[wasm_bindgen]
pub struct TimeoutExperiment(TimeoutRange);

#[wasm_bindgen]
impl TimeoutExperiment {
    /// Validates the range.
    ///
    /// @throws `RangeError` unless both are whole numbers with `5 <= min_ms <= max_ms <= 2000`.
    #[wasm_bindgen(constructor)]
    pub fn new(min_ms: f64, max_ms: f64) -> Result<Self, JsValue> {
        TimeoutRange::new(small_number(min_ms, "min_ms")?, small_number(max_ms, "max_ms")?)
            .map(Self)
            .map_err(range_error)
    }

    /// Runs one seed, and returns the time from the crash until a server wins an election.
    #[must_use]
    pub fn downtime_us(&self, seed: u32) -> u32 {
        self.0.downtime_us(seed).unwrap_or(0)
    }

    /// The time after the crash at which a run is stopped.
    #[must_use]
    pub fn limit_us(&self) -> u32 {
        self.0.limit_us()
    }

    /// The scenario of one seed.
    pub fn scenario(&self, seed: u32) -> Result<JsValue, JsValue> {
        small_result(&self.0.scenario(seed))
    }

    /// The statistics of several results of `downtime_us`.
    pub fn summary(downtimes_us: &[u32]) -> Result<JsValue, JsValue> {
        small_result(&Summary::of(downtimes_us.iter().map(|&us| (us > 0).then_some(us))))
    }
}
