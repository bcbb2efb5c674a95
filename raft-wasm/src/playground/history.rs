//! The methods that move through time and between branches, which are alternative versions of a run.

use js_sys::{Boolean, Number};
use raft_sim::format::value::ValueTree;
use raft_sim::{BranchView, Moment};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::arguments::{boolean, limit, mark_named, microseconds, small_number, text};
use crate::errors::range_error;
use crate::write::to_js;

#[wasm_bindgen]
impl Playground {
    /// The latest time that the current branch has reached, in microseconds. `seek` accepts times up to this one.
    pub fn simulated_until_us(&self) -> f64 {
        self.history.simulated_until().time_us as f64
    }

    /// Goes to `time_us` in the current branch, rounded to a microsecond. Several events can share that microsecond:
    /// `events` is how many of them to process; by default, all.
    ///
    /// @throws `RangeError` if the time is after `simulated_until_us()`.
    pub fn seek(&mut self, time_us: Number, events: Option<Number>) -> Result<(), JsValue> {
        let time_us = microseconds(&time_us, "time_us")?.round() as u64;
        let events = events.map_or(Ok(u64::MAX), |events| limit(&events, "events"))?;
        let events = u32::try_from(events).unwrap_or(u32::MAX);
        self.history.seek(Moment { time_us, events }).map_err(range_error)
    }

    /// The number of events processed in this microsecond. With `time_us()`, it identifies this moment for `seek`.
    pub fn events_of_now(&self) -> u32 {
        self.history.moment().events
    }

    /// Goes back to the previous event. Returns false at the start of the run.
    pub fn step_back(&mut self) -> bool {
        self.history.step_back()
    }

    /// Goes to the next or previous event of a kind, within the simulated part of the current branch.
    ///
    /// @returns The event's `number`, as listed by `events`, or 0 if there is no such event.
    pub fn jump(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "JumpKind")] kind: &JsValue,
        forward: Boolean,
    ) -> Result<f64, JsValue> {
        Ok(self.history.jump(mark_named(kind)?, boolean(&forward, "forward")?).unwrap_or(0) as f64)
    }

    /// The item at `index`, from 0, in this branch's timeline of elections, commits, violations and inputs.
    /// Null past the end. In a long run, the timeline has only some of the commits.
    #[wasm_bindgen(unchecked_return_type = "TimelineMark | null")]
    pub fn mark(&self, index: Number) -> Result<JsValue, JsValue> {
        to_js(&self.history.marks().get(small_number(index, "index")? as usize))
    }

    /// The item at `index`, from 0, in this branch's list of servers becoming or ceasing to be leader.
    /// Null past the end.
    #[wasm_bindgen(unchecked_return_type = "LeadChange | null")]
    pub fn lead_change(&self, index: Number) -> Result<JsValue, JsValue> {
        to_js(&self.history.lead_changes().get(small_number(index, "index")? as usize))
    }

    /// The number of times that a leader advanced its commit index in the current branch.
    /// It counts from the moment when the branch split off from its parent, up to `simulated_until_us()`.
    pub fn commit_count(&self) -> f64 {
        self.history.commit_count() as f64
    }

    /// The number of the current branch, from 0. A branch is one version of the run.
    /// Calling `apply` after going back in time starts a new branch.
    pub fn branch(&self) -> u32 {
        self.history.branch()
    }

    /// All branches, in the order of their numbers.
    #[wasm_bindgen(unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.branches().collect::<Vec<BranchView<'_>>>())
    }

    /// Switches to another branch, at the current time. If that branch ends earlier, goes to its end.
    pub fn switch_branch(&mut self, branch: Number) -> Result<(), JsValue> {
        self.history.switch(small_number(branch, "branch")?).map_err(range_error)
    }

    /// Gives a branch a name of 1 to 64 characters, without control characters.
    pub fn rename_branch(
        &mut self,
        branch: Number,
        #[wasm_bindgen(unchecked_param_type = "string")] name: &JsValue,
    ) -> Result<(), JsValue> {
        self.history.rename(small_number(branch, "branch")?, &text(name, "name", "a text")?).map_err(range_error)
    }

    /// Compares two branches: where their events diverge, and how they differ at the latest moment simulated in both.
    #[wasm_bindgen(unchecked_return_type = "Difference")]
    pub fn diff(&self, a: Number, b: Number) -> Result<JsValue, JsValue> {
        let (a, b) = (small_number(a, "a")?, small_number(b, "b")?);
        self.records_to_js(ValueTree::of(&self.history.diff(a, b).map_err(range_error)?), &[a, b])
    }
}
