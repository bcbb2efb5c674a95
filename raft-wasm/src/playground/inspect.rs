//! The methods that read the cluster at the current moment.

use js_sys::Number;
use raft_core::Index;
use raft_sim::Node;
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::arguments::{limit, server_id, whole_number};
use crate::state::checks::CheckView;
use crate::state::{LogFactsView, ServerView, StateView, entries};
use crate::write::to_js;

#[wasm_bindgen]
impl Playground {
    /// The virtual time since the start, in microseconds.
    pub fn time_us(&self) -> f64 {
        self.history.world().now().0 as f64
    }

    /// The state of the whole cluster. It gets slower as the logs grow, so animations should call `state_without_logs`.
    #[wasm_bindgen(unchecked_return_type = "ClusterState")]
    pub fn state(&self) -> Result<JsValue, JsValue> {
        to_js(&StateView::of(self.history.world(), true))
    }

    /// Like `state`, but fast enough for every animation frame. The logs and the fingerprint are empty, and messages
    /// have no `fields`. Call `entries` to read part of a log.
    #[wasm_bindgen(unchecked_return_type = "ClusterState")]
    pub fn state_without_logs(&self) -> Result<JsValue, JsValue> {
        to_js(&StateView::of(self.history.world(), false))
    }

    /// One server's state, with an empty `log`. Null if there is no such server.
    #[wasm_bindgen(unchecked_return_type = "ServerState | null")]
    pub fn server(&self, server: Number) -> Result<JsValue, JsValue> {
        to_js(&self.node(server)?.map(|node| ServerView::of(node, self.history.world(), false)))
    }

    /// At most `count` entries of a server's log, from index `first`. Empty if there is no such server.
    #[wasm_bindgen(unchecked_return_type = "EntryState[]")]
    pub fn entries(&self, server: Number, first: Number, count: Number) -> Result<JsValue, JsValue> {
        let (node, first) = (self.node(server)?, Index(whole_number(first, "first")?));
        let count = limit(&count, "count")?;
        to_js(&node.map_or_else(Vec::new, |node| entries(node, first, count)))
    }

    /// The index up to which a server's entries are committed, even if the server does not know that yet.
    /// Also lists the entries that the server recently deleted because they conflicted with a leader's.
    /// Null if there is no such server.
    #[wasm_bindgen(unchecked_return_type = "LogFacts | null")]
    pub fn log_facts(&self, server: Number) -> Result<JsValue, JsValue> {
        to_js(&self.node(server)?.map(|node| LogFactsView::of(node, self.history.world())))
    }

    /// How many voters the leader `server` knows to have the entry at `index`, and how many are needed to commit it.
    /// Null if the server is not a leader or lacks the entry.
    /// Also null for an entry of an older term, unless the rule against committing those by counting is turned off.
    #[wasm_bindgen(unchecked_return_type = "Tally | null")]
    pub fn confirmations(&self, server: Number, index: Number) -> Result<JsValue, JsValue> {
        let index = Index(whole_number(index, "index")?);
        to_js(&self.node(server)?.and_then(|node| node.server()?.confirmations(index)))
    }

    /// The end of a leader's lease, in microseconds of its own clock. 0 if the server holds no lease.
    pub fn lease_until(&self, server: Number) -> Result<f64, JsValue> {
        let now = self.history.world().now();
        let until = self.node(server)?.and_then(|node| node.server()?.lease_until(node.clock().shows(now)));
        Ok(until.map_or(0, |until| until.0) as f64)
    }

    /// The sides of a partition, each with its leader and whether that side can commit. A connected cluster is returned
    /// as a single side.
    #[wasm_bindgen(unchecked_return_type = "Group[]")]
    pub fn groups(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().groups())
    }

    /// The quorum size, and the number of voters that the best-connected server can exchange messages with.
    /// Null if no member is up.
    #[wasm_bindgen(unchecked_return_type = "Tally | null")]
    pub fn connected_voters(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().connected_voters())
    }

    /// The latest client requests that `propose` and `read` inputs made, with their results, oldest first.
    #[wasm_bindgen(unchecked_return_type = "UserRequest[]")]
    pub fn user_requests(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().user_requests())
    }

    /// The progress of the linearizability check, as in `state().clients`.
    #[wasm_bindgen(unchecked_return_type = "Linearizability")]
    pub fn linearizability(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().linearizability())
    }

    /// The verdict on each property so far.
    #[wasm_bindgen(unchecked_return_type = "PropertyCheck[]")]
    pub fn checks(&self) -> Result<JsValue, JsValue> {
        to_js(&CheckView::all(self.history.world()))
    }

    /// The worst damage to clients so far, such as a lost write. Null if there is none.
    /// Always null until `play_on` is called, which turns on this check and lets the run continue after a violation.
    #[wasm_bindgen(unchecked_return_type = "Harm | null")]
    pub fn harm(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().harm())
    }

    /// The options of the run, including the defaults.
    #[wasm_bindgen(unchecked_return_type = "WorldOptions")]
    pub fn options(&self) -> Result<JsValue, JsValue> {
        to_js(self.history.world().options())
    }

    /// The number of inputs applied up to this moment.
    pub fn input_count(&self) -> usize {
        self.history.world().applied().len()
    }

    /// A hash of the whole simulated state, as 16 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.history.world().fingerprint())
    }
}

impl Playground {
    fn node(&self, server: Number) -> Result<Option<&Node>, JsValue> {
        let id = server_id(server)?;
        Ok(self.history.world().servers().iter().find(|node| node.id() == id))
    }
}
