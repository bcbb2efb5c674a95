//! Bindings for the timeout laboratory, which measures how long it takes to replace a crashed leader (paper, §9.3).

use raft_sim::lesson::laboratory::{Summary, TimeoutRange};
use wasm_bindgen::prelude::*;

use crate::arguments::small_number;
use crate::errors::range_error;
use crate::small_result::small_result;

/// Measures how long a cluster is without a leader after the leader crashes, for one range of election timeouts.
#[wasm_bindgen]
pub struct TimeoutExperiment(TimeoutRange);

#[wasm_bindgen]
impl TimeoutExperiment {
    /// Creates an experiment with election timeouts from `min_ms` to `max_ms`.
    ///
    /// @throws `RangeError` unless both are whole numbers with `5 <= min_ms <= max_ms <= 2000`.
    #[wasm_bindgen(constructor)]
    pub fn new(min_ms: f64, max_ms: f64) -> Result<Self, JsValue> {
        TimeoutRange::new(small_number(min_ms, "min_ms")?, small_number(max_ms, "max_ms")?)
            .map(Self)
            .map_err(range_error)
    }

    /// Simulates the run with this seed, and returns the time from the leader's crash until a server wins an election.
    /// Returns 0 if no leader was elected within `limit_us()`.
    #[must_use]
    pub fn downtime_us(&self, seed: u32) -> u32 {
        self.0.downtime_us(seed).unwrap_or(0)
    }

    /// How long after the leader's crash a run waits for a new leader, in microseconds.
    #[must_use]
    pub fn limit_us(&self) -> u32 {
        self.0.limit_us()
    }

    /// The scenario that `downtime_us` simulates for this seed.
    pub fn scenario(&self, seed: u32) -> Result<JsValue, JsValue> {
        small_result(&self.0.scenario(seed))
    }

    /// The statistics of several results of `downtime_us`. A 0 counts as a run that elected no leader within the limit.
    pub fn summary(downtimes_us: &[u32]) -> Result<JsValue, JsValue> {
        small_result(&Summary::of(downtimes_us.iter().map(|&us| (us > 0).then_some(us))))
    }
}
