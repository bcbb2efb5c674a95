//! The class [`Playground`]. This file creates and drives a run, and the other files add methods by topic.

mod drawing;
mod events;
mod history;
mod inspect;

use js_sys::{Number, RangeError};
use raft_sim::format::value::ValueTree;
use raft_sim::{History, HistoryError, Input, Page, Scenario};
use wasm_bindgen::prelude::*;

use crate::arguments::{byte, limit, list, microseconds, out_of_range};
use crate::errors::{range_error, refusal, type_error};
use crate::frame::Frame;
use crate::read::tree;
use crate::write::to_js;
use crate::{flags, write};

/// The TypeScript types that the methods' signatures refer to. wasm-bindgen adds them to the declarations it writes.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// The memory budget, in bytes, for the copies of past states that make `seek` fast. The current logs are not counted.
const CHECKPOINT_BYTES: usize = 12 << 20;

/// A simulated Raft cluster. Its time is virtual: only `advance` and `step` simulate new time.
/// The same scenario and calls give the same run on every machine.
///
/// Servers are numbered from 1. A call with an invalid argument changes nothing, and throws a `TypeError` or
/// `RangeError` that names the argument. `free()` releases the memory of a run.
#[wasm_bindgen]
pub struct Playground {
    history: History,
    frame: Frame,
    /// The rounding error of earlier `advance` calls, in microseconds: at least -0.5, and less than 0.5.
    /// It is positive if the durations were rounded down overall.
    carried_us: f64,
}

#[wasm_bindgen]
impl Playground {
    /// Starts a run at time 0. The default scenario has five servers and the seed 0.
    #[wasm_bindgen(constructor)]
    pub fn new(#[wasm_bindgen(unchecked_optional_param_type = "Scenario")] scenario: JsValue) -> Result<Self, JsValue> {
        let fields = if scenario.is_undefined() { Ok(ValueTree::Fields(Vec::new())) } else { tree(&scenario) };
        let scenario = fields.and_then(Scenario::read_from).map_err(type_error)?;
        let history = History::with_budget(scenario, CHECKPOINT_BYTES).map_err(range_error)?;
        Ok(Self { history, frame: Frame::default(), carried_us: 0.0 })
    }

    /// A random seed for a scenario, from 0 to 2^53 - 1.
    pub fn fresh_seed() -> Result<f64, JsValue> {
        let bits = getrandom::u64().map_err(|error| js_sys::Error::new(&error.to_string()))?;
        Ok((bits >> 11) as f64)
    }

    /// Simulates `us` microseconds. A fraction is carried over to the next call, so an animation loses no time.
    ///
    /// Stops early if a safety property is violated, or after `max_steps` events (unlimited by default).
    /// If `max_steps` is finite, `us` may be `Infinity`.
    ///
    /// @returns A sum of flags: 1 the time was reached, 2 a violation has stopped the run, 4 a server became leader,
    /// 8 a commit index advanced, 16 an event was processed.
    pub fn advance(&mut self, us: Number, max_steps: Option<Number>) -> Result<u32, JsValue> {
        let max_steps = max_steps.map_or(Ok(u64::MAX), |max_steps| limit(&max_steps, "max_steps"))?;
        if us.as_f64() == Some(f64::INFINITY) {
            if max_steps == u64::MAX {
                return Err(out_of_range(&us, "us", "a finite number, unless max_steps is finite"));
            }
            return Ok(self.simulate(|history| {
                let steps = (0..max_steps).take_while(|_| history.step_event()).count();
                Progress { reached_time: false, had_event: steps > 0 }
            }));
        }
        let us = self.round_with_carry(microseconds(&us, "us")?);
        Ok(self.simulate(|history| {
            let advanced = history.advance(us, max_steps);
            Progress { reached_time: advanced.reached, had_event: advanced.steps > 0 }
        }))
    }

    /// Processes the next event, such as a timeout or the arrival of a message, and moves the time to it.
    ///
    /// @returns The same flags as `advance`, except that flag 1 only means that an event was processed.
    pub fn step(&mut self) -> u32 {
        self.simulate(|history| {
            let had_event = history.step_event();
            Progress { reached_time: had_event, had_event }
        })
    }

    /// Applies an input now, such as `{ kind: 'crash', server: 1 }`.
    /// After a `seek` into the past, this starts a new branch of the run, and keeps the old one.
    ///
    /// @throws `RangeError` if the input is impossible or would change nothing, such as crashing a crashed server.
    pub fn apply(&mut self, #[wasm_bindgen(unchecked_param_type = "Input")] input: JsValue) -> Result<(), JsValue> {
        let input = tree(&input).and_then(Input::read_from).map_err(type_error)?;
        self.history.apply(input).map_err(|error| match error {
            HistoryError::Input(ref cause) => {
                refusal(RangeError::new(&error.to_string()).into(), write::value(&cause.to_value()))
            }
            _ => range_error(error),
        })
    }

    /// Makes the run continue after a safety violation instead of stopping, in all its branches.
    /// Also starts looking for damage to clients, such as a lost write. The method `harm` returns that damage.
    pub fn play_on(&mut self) {
        self.history.play_on();
    }

    /// The initial settings, and every input with its time. Pass the result to the constructor to repeat the run.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn scenario(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().scenario())
    }

    /// Encodes the result of `scenario()` in the compact binary format that is used to share a run in a URL.
    /// If `page` is given, its bookmarks (named moments of the run) replace those of the scenario.
    pub fn encode(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "Scenario['page']")] page: &JsValue,
    ) -> Result<Vec<u8>, JsValue> {
        let mut scenario = self.history.world().scenario();
        if !page.is_undefined() {
            let page: Page = tree(page).and_then(TryInto::try_into).map_err(type_error)?;
            page.check().map_err(range_error)?;
            scenario.page = Some(page).filter(|page| !page.bookmarks.is_empty());
        }
        scenario.to_bytes().map_err(range_error)
    }

    /// Reads a scenario from the result of `encode`.
    /// It does not check that the scenario's values are in range. `new Playground` does that.
    ///
    /// @throws `TypeError` if the bytes are not an encoded scenario.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn decode(#[wasm_bindgen(unchecked_param_type = "Uint8Array")] bytes: &JsValue) -> Result<JsValue, JsValue> {
        to_js(&Scenario::from_bytes(&list(bytes, "bytes", byte)?).map_err(type_error)?)
    }
}

struct Progress {
    reached_time: bool,
    had_event: bool,
}

impl Playground {
    /// Calls `run`, and returns the bits of `flags.rs` for what happened, such as an election or a commit.
    fn simulate(&mut self, run: impl FnOnce(&mut History) -> Progress) -> u32 {
        let (elections, commits) = (self.history.world().elections_won(), self.history.world().commits());
        let progress = run(&mut self.history);
        let world = self.history.world();
        flags::combine(&[
            (progress.reached_time, flags::REACHED),
            (world.is_stopped(), flags::VIOLATION),
            (world.elections_won() != elections, flags::LEADER),
            (world.commits() != commits, flags::COMMIT),
            (progress.had_event, flags::ANY),
        ])
    }

    /// Rounds `us` to whole microseconds. The error is carried to the next call, so that errors do not add up.
    #[allow(clippy::float_arithmetic)] // The float decides only where `advance` stops. The simulator gets integers.
    fn round_with_carry(&mut self, us: f64) -> u64 {
        self.carried_us += us.fract();
        let rounds_up = self.carried_us >= 0.5;
        if rounds_up {
            self.carried_us -= 1.0;
        }
        us as u64 + u64::from(rounds_up)
    }
}
