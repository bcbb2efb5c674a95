//! The methods of [`Playground`] for what the table of logs shows beyond a frame.

use raft_core::Index;
use wasm_bindgen::prelude::*;

use crate::state::LogFactsView;
use crate::{Playground, to_js, whole_number};

#[wasm_bindgen]
impl Playground {
    /// What is true of a server's log, whether the server knows it or not; null if there is no such server.
    ///
    /// # Errors
    /// `RangeError` unless it is a whole number from 0 to 2^53 - 1.
    pub fn log_facts(&self, server: f64) -> Result<JsValue, JsValue> {
        to_js(&self.node(server)?.map(|node| LogFactsView::of(node, self.history.world())))
    }

    /// The confirmations that a leader counts for an entry, and how many it needs; null if it counts none for it.
    ///
    /// # Errors
    /// `RangeError` unless both are whole numbers from 0 to 2^53 - 1.
    pub fn confirmations(&self, server: f64, index: f64) -> Result<JsValue, JsValue> {
        let index = Index(whole_number(index, "index")?);
        to_js(&self.node(server)?.and_then(|node| node.server()?.confirmations(index)))
    }
}
