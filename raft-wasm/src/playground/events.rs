//! The methods that list and explain event records.

use js_sys::Number;
use raft_core::{Event, Index};
use raft_sim::format::value::{Unwritable, ValueTree};
use raft_sim::{EventKind, Record};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::arguments::{limit, message_named, server_id, subject_named, whole_number};
use crate::errors::range_error;
use crate::state::message::ReadingView;
use crate::write::{self, to_js};

#[wasm_bindgen]
impl Playground {
    /// The number of event records up to this moment. They are numbered from 1.
    pub fn event_count(&self) -> f64 {
        self.history.world().event_count() as f64
    }

    /// At most `max` event records with numbers above `after`, oldest first. Only the latest 20,000 are available.
    #[wasm_bindgen(unchecked_return_type = "EventRecord[]")]
    pub fn events(&mut self, after: Number, max: Number) -> Result<JsValue, JsValue> {
        self.events_where(after, max, |_| true)
    }

    /// Like `events`, but much faster, because it drops the records of messages, timer resets and heartbeats.
    #[wasm_bindgen(unchecked_return_type = "EventRecord[]")]
    pub fn notable_events(&mut self, after: Number, max: Number) -> Result<JsValue, JsValue> {
        self.events_where(after, max, |record| !is_routine(&record.happening))
    }

    /// Explains why the event with the record number `event` happened.
    /// Returns the event's own record, followed by its causes. Returns null if the event has not happened yet.
    /// If the event concerns several log entries, `entry` is the index of the one to explain.
    #[wasm_bindgen(unchecked_return_type = "Reason[] | null")]
    pub fn why(&self, event: Number, entry: Option<Number>) -> Result<JsValue, JsValue> {
        let entry = Index(entry.map_or(Ok(0), |entry| whole_number(entry, "entry"))?);
        let explanation = self.history.why_entry(whole_number(event, "event")?, entry);
        self.records_to_js(ValueTree::of(&explanation), &[self.history.branch()])
    }

    /// Explains the latest election that a server has won. Null if it has won none.
    #[wasm_bindgen(unchecked_return_type = "Reason[] | null")]
    pub fn why_leader(&self, server: Number) -> Result<JsValue, JsValue> {
        to_js(&self.history.why_leader(server_id(server)?))
    }

    /// Explains how the entry at `index` was committed. Null if it is not committed.
    #[wasm_bindgen(unchecked_return_type = "Reason[] | null")]
    pub fn why_committed(&self, index: Number) -> Result<JsValue, JsValue> {
        to_js(&self.history.why_committed(Index(whole_number(index, "index")?)))
    }

    /// Finds the event that sent a message, or that set a server's vote, term, role or entry.
    /// `number` is the message's `id` or the entry's index. Pass 0 for an argument that does not apply.
    ///
    /// @returns The event's record number, which `why` accepts. 0 if the event is not among the latest 10,000 records.
    pub fn origin(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "'message' | 'vote' | 'term' | 'role' | 'entry'")] about: &JsValue,
        server: Number,
        number: Number,
    ) -> Result<f64, JsValue> {
        let subject = subject_named(about, server_id(server)?, whole_number(number, "number")?)?;
        Ok(self.history.origin(subject).unwrap_or(0) as f64)
    }

    /// A message's fields and status, and how its receiver handled it. Null if the message has not been sent yet.
    ///
    /// `by` says how `number` identifies the message:
    /// - `'message'`: it is the `id` of a message between servers.
    /// - `'client'`: it is a message number from `user_requests`.
    /// - `'event'`: it is the record number of a client's request, or of the answer to that request.
    #[wasm_bindgen(unchecked_return_type = "MessageReading | null")]
    pub fn message(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "'message' | 'client' | 'event'")] by: &JsValue,
        number: Number,
    ) -> Result<JsValue, JsValue> {
        let id = message_named(by, whole_number(number, "number")?)?;
        let Some(reading) = self.history.message(id) else { return Ok(JsValue::NULL) };
        to_js(&ReadingView::of(&reading, self.history.world()))
    }
}

impl Playground {
    fn events_where(&mut self, after: Number, max: Number, wanted: fn(&&Record) -> bool) -> Result<JsValue, JsValue> {
        let (after, max) = (whole_number(after, "after")?, limit(&max, "max")?);
        let max = usize::try_from(max).unwrap_or(usize::MAX);
        let records = self.history.events_since(after).take(max).filter(wanted);
        let records = records.map(Record::to_tree).collect::<Result<Vec<_>, _>>();
        self.records_to_js(records.map(ValueTree::List), &[self.history.branch()])
    }

    /// Converts a value that contains event records to JavaScript.
    /// Each record of a refused input gains a `refusal` field, which gives the reason as data.
    /// `branches` lists the branches of the run's history that the records come from.
    pub(super) fn records_to_js(
        &self,
        value: Result<ValueTree, Unwritable>,
        branches: &[u32],
    ) -> Result<JsValue, JsValue> {
        let mut value = value.map_err(range_error)?;
        for &branch in branches {
            self.history.add_refusals(branch, &mut value);
        }
        write::value(&value)
    }
}

/// Whether an event is a message, a timer reset or a heartbeat.
/// Most events are of these kinds, and converting them to JavaScript takes longer than simulating them.
/// The page lists them only on request: see `isQuiet` in its `event-text.ts`.
const fn is_routine(kind: &EventKind) -> bool {
    match kind {
        EventKind::Sent { .. } | EventKind::Delivered { .. } | EventKind::Lost { .. } | EventKind::Blocked { .. } => {
            true
        }
        EventKind::Decision { event, .. } => matches!(
            event,
            Event::TimerReset { .. } | Event::FollowerMatches { .. } | Event::AppendAccepted { appended: 0, .. }
        ),
        _ => false,
    }
}
