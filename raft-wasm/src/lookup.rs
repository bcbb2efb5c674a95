//! The methods of [`Playground`] that look up one thing: a message, a change of leader, or the event behind something.

use raft_sim::reading::MessageId;
use wasm_bindgen::prelude::*;

use crate::state::message::ReadingView;
use crate::{Playground, subject_named, to_js};

#[wasm_bindgen]
impl Playground {
    /// The number of the event behind a `message`, or behind the `vote`, `term`, `role` or `entry` of a server; 0 if none is
    /// found. `number` is the number of the message or the index of the entry.
    #[allow(clippy::cast_precision_loss)] // Far below 2^53.
    pub fn origin(&mut self, about: &str, server: u32, number: f64) -> f64 {
        let Some(subject) = subject_named(about, server, number) else { return 0.0 };
        self.history.origin(subject).unwrap_or(0) as f64
    }

    /// All that is known of a message; null if there is none up to now. `by` says what `number` counts: `message` for
    /// messages between servers, `client` for those of clients, or `event` for the record of a client's request or answer.
    ///
    /// # Errors
    /// None that a history can cause.
    pub fn message(&mut self, by: &str, number: f64) -> Result<JsValue, JsValue> {
        let id = match by {
            "message" => MessageId::Server(number as u64),
            "client" => MessageId::Client(number as u64),
            "event" => MessageId::Event(number as u64),
            _ => return Ok(JsValue::NULL),
        };
        let Some(reading) = self.history.message(id) else { return Ok(JsValue::NULL) };
        to_js(&ReadingView::of(&reading, self.history.world()))
    }

    /// The start or end of a leadership in the current branch at `index`, from 0; null after the last.
    ///
    /// # Errors
    /// None that a history can cause.
    pub fn lead_change(&self, index: usize) -> Result<JsValue, JsValue> {
        self.history.lead_changes().get(index).map_or(Ok(JsValue::NULL), to_js)
    }
}
