//! Evaluates conditions on a cluster's state (docs/goals.md). Part of the lazily loaded WebAssembly module for traces.

use raft_sim::explore::{Expression, Replay};
use raft_sim::{Moment, Scenario};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::{range_error, type_error};
use crate::read::tree;

/// A replay of a run, in which conditions on the cluster's state (docs/goals.md) are evaluated.
#[wasm_bindgen]
pub struct Evaluator {
    start: Replay,
    replay: Replay,
    /// The moment that `holds` was last asked about. Asking about an earlier moment restarts the replay.
    target: Moment,
}

#[wasm_bindgen]
impl Evaluator {
    /// Prepares the replay of a scenario object.
    ///
    /// @throws `TypeError` if the object is not a scenario, `RangeError` if a value is out of range.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &JsValue) -> Result<Self, JsValue> {
        let scenario = tree(scenario).and_then(Scenario::read_from).map_err(type_error)?;
        let start = Replay::new(scenario).map_err(range_error)?;
        Ok(Self { replay: start.clone(), start, target: Moment { time_us: 0, events: 0 } })
    }

    /// Whether the expression is true at the time `time_us`, after the first `events` events of that microsecond.
    ///
    /// Each call simulates about `max_steps` events. If it returns `undefined`, call it again to continue.
    ///
    /// @throws `TypeError` if the expression does not parse.
    pub fn holds(
        &mut self,
        expression: &str,
        time_us: f64,
        events: f64,
        max_steps: f64,
    ) -> Result<Option<bool>, JsValue> {
        let expression = Expression::parse(expression).map_err(|mut error| {
            "expression".clone_into(&mut error.field);
            type_error(error)
        })?;
        let target = Moment { time_us: whole_number(time_us, "time_us")?, events: small_number(events, "events")? };
        let max_steps = whole_number(max_steps, "max_steps")?;
        if target < self.target {
            self.replay = self.start.clone();
        }
        self.target = target;
        let has_reached_target = self.replay.advance_to(target, max_steps);
        // A violation stopped the replay before `time_us`. The original run continued past it, so do the same.
        if self.replay.world().is_stopped() && self.replay.world().now().0 < target.time_us {
            self.replay.continue_after_violation();
            return Ok(None);
        }
        Ok(has_reached_target.then(|| self.replay.holds(&expression)))
    }
}
