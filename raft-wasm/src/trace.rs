//! Exports a simulated run as a trace file. Part of the WebAssembly module for traces, which the page loads on demand.

use raft_sim::trace::Header;
use raft_sim::{Moment, Scenario, World};
use wasm_bindgen::prelude::*;

use crate::arguments::whole_number;
use crate::errors::{range_error, type_error};

/// A replay of a run that writes its events in the format of docs/trace.md.
#[wasm_bindgen]
pub struct Trace {
    world: World,
    /// The trace's first line; `None` once `lines` has returned it.
    header: Option<Header>,
    target: Moment,
    done: bool,
}

#[wasm_bindgen]
impl Trace {
    /// Prepares to replay a scenario. `bytes` is a result of `Playground.encode`.
    /// The replay ends at the time `time_us`, after the first `events` events of that microsecond.
    ///
    /// @throws `TypeError` if the bytes are not an encoded scenario. `RangeError` if the scenario or a number is
    /// invalid, or if the scenario has an `edit_disk` input, which traces cannot express.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8], time_us: f64, events: f64) -> Result<Self, JsValue> {
        let (time_us, events) = (whole_number(time_us, "time_us")?, whole_number(events, "events")?);
        let target = Moment { time_us, events: u32::try_from(events).unwrap_or(u32::MAX) };
        let scenario = Scenario::from_bytes(bytes).map_err(type_error)?;
        let (mut world, header) = World::traced(scenario).map_err(range_error)?;
        world.observe(false);
        Ok(Self { world, header: Some(header), target, done: false })
    }

    /// Simulates about `max_steps` more events, and returns their trace lines. Returns `undefined` after the end.
    pub fn lines(&mut self, max_steps: f64) -> Result<Option<String>, JsValue> {
        let max_steps = whole_number(max_steps, "max_steps")?;
        if self.done {
            return Ok(None);
        }
        let mut text = self.header.take().map_or_else(String::new, |header| header.to_json() + "\n");
        // The replay may have to end between two events of the same microsecond, where `advance` cannot stop. So
        // `advance` stops one microsecond before the end. Then `run_until` does the rest, without `max_steps`.
        let is_near_end = self.target.time_us.checked_sub(1).is_none_or(|before| {
            let advanced = self.world.advance(before.saturating_sub(self.world.now().0), max_steps);
            // A violation stopped the replay early. The original run continued past that violation, so do the same.
            if advanced.violation && self.world.now().0 < self.target.time_us {
                self.world.continue_after_violation();
                return false;
            }
            advanced.reached || advanced.violation
        });
        if is_near_end {
            self.world.run_until(self.target);
            self.done = true;
        }
        for line in self.world.take_trace() {
            text += &line.to_json();
            text.push('\n');
        }
        Ok(Some(text))
    }
}
