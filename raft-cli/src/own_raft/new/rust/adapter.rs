//! The state that the simulator reads, and the methods that call the simulator. You need not change this file.

// The early stages use only a part of this file.
#![allow(dead_code)]

use std::cell::{Cell, RefCell};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::messages::{Entry, Id, Request};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Server {
    pub(crate) id: Id,
    pub(crate) peers: Vec<Id>,
    pub(crate) current_term: u64,
    pub(crate) voted_for: Option<Id>,
    pub(crate) role: Role,
    /// `log[0]` is a placeholder. Once there is a snapshot, it is the snapshot's last entry.
    pub(crate) log: Vec<Entry>,
    pub(crate) commit_index: usize,
    pub(crate) snapshot_index: usize,
    pub(crate) snapshot: Value,
    now_ms: f64,
    seed: Cell<u64>,
    effects: RefCell<Vec<Value>>,
}

impl Server {
    /// Sends a request. A request `X` calls `on_x` at the receiver, and the reply calls `on_x_reply` at this server.
    pub(crate) fn send<R: Request>(&self, to: Id, request: R) {
        let mut fields = json!(request);
        fields["type"] = R::TYPE.into();
        self.emit(json!(["send", to, fields]));
    }

    /// Calls `on_timer(name)` once, after `ms`. Replaces a timer of the same name.
    pub(crate) fn set_timer(&self, name: &str, ms: f64) {
        self.emit(json!(["timer", name, ms]));
    }

    pub(crate) fn clear_timer(&self, name: &str) {
        self.emit(json!(["timer", name, null]));
    }

    /// Saves the term, the vote, the log and the snapshot. After a crash, they are restored before `on_start`.
    pub(crate) fn save(&self) {
        self.emit(json!(["save", {
            "currentTerm": self.current_term, "votedFor": self.voted_for, "log": self.log,
            "snapshotIndex": self.snapshot_index, "snapshot": self.snapshot,
        }]));
    }

    /// Passes a committed entry to the state machine.
    pub(crate) fn apply(&self, index: usize, command: Option<&str>) {
        self.emit(json!(["apply", index, command]));
    }

    /// Replaces the state machine by a snapshot.
    pub(crate) fn restore(&self, index: usize, data: &Value) {
        self.emit(json!(["restore", index, data]));
    }

    /// Prints a line. `raft-sim test` shows the last lines of a failed run. `println!` would break the protocol.
    pub(crate) fn print(&self, text: &str) {
        self.emit(json!(["print", text]));
    }

    /// This server's clock, in milliseconds.
    pub(crate) const fn now(&self) -> f64 {
        self.now_ms
    }

    /// A random number between 0 and 1. A replay gets the same numbers.
    pub(crate) fn random(&self) -> f64 {
        self.seed.set(self.seed.get() * 48_271 % 2_147_483_647);
        self.seed.get() as f64 / 2_147_483_647.0
    }

    fn emit(&self, effect: Value) {
        self.effects.borrow_mut().push(effect);
    }

    /// For main.rs: creates the server that a `start` line describes.
    pub(crate) fn started(step: &Value) -> serde_json::Result<Self> {
        let mut server = Self::deserialize(&step["disk"])?;
        server.id = Id::deserialize(&step["server"])?;
        server.peers = Vec::deserialize(&step["peers"])?;
        if server.log.is_empty() {
            server.log.push(Entry::default());
        }
        Ok(server)
    }

    /// For main.rs: sets the clock and the seed.
    pub(crate) fn begin_step(&mut self, step: &Value) -> serde_json::Result<()> {
        self.now_ms = f64::deserialize(&step["now_ms"])?;
        self.seed.set(u64::deserialize(&step["random"])?);
        Ok(())
    }

    /// For main.rs: builds the answer to the current step.
    pub(crate) fn end_step(&self, reply: Value) -> Value {
        if !reply.is_null() {
            self.emit(json!(["reply", reply]));
        }
        let log: Vec<_> = self.log.iter().map(|entry| (entry.term, &entry.command)).collect();
        json!({"effects": self.effects.take(), "state": {
            "currentTerm": self.current_term, "votedFor": self.voted_for, "role": self.role,
            "commitIndex": self.commit_index, "snapshotIndex": self.snapshot_index, "log": log,
        }})
    }
}
