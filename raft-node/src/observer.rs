//! Hooks for a program that records what a server does.

use raft_core::{Effect, EntryId, SaveNumber, Server, ServerId};

use crate::wire::Envelope;

/// Receives a server's actions in their order. `raft-sim cluster` writes a trace with it. `()` observes nothing.
pub trait Observer {
    /// Both ports are listening, and the server has loaded its state from disk.
    fn started(&mut self, _server: &Server, _peer_address: &str, _http_address: &str) {}
    /// The next step receives this message.
    fn receiving(&mut self, _envelope: &Envelope) {}
    /// A step begins.
    fn stepping(&mut self, _server: &Server) {}
    /// A step has ended, and its effects are executed next. A rejected input has none.
    fn stepped(&mut self, _server: &Server, _effects: &[Effect]) {}
    /// All saves up to `through` are synced.
    fn saved(&mut self, _through: SaveNumber) {}
    /// A message is sent. It may still be dropped.
    fn sent(&mut self, _envelope: &Envelope) {}
    /// The store has applied an entry.
    fn applied(&mut self, _entry: EntryId) {}
    /// The store was restored from a snapshot that ends at `last`, or a recovered server has skipped to that index.
    fn restored(&mut self, _last: EntryId) {}
    /// The client that proposed this entry is answered.
    fn acknowledged(&mut self, _entry: EntryId) {}
    /// Called before the saves, messages and answers that were reported so far leave the process.
    fn flush(&mut self) {}
    /// Whether a client may add this server as a member.
    fn knows(&self, _server: ServerId) -> bool {
        true
    }
}

impl Observer for () {}
