//! Remembers the entries that a leader has just replaced, for drawing them. No run depends on them.

use std::sync::Arc;

use raft_core::{Entry, EntryId, Index, ServerId, Time};

use crate::world::World;
use crate::world::node::Node;

/// For how long replaced entries are reported.
pub const LOST_SHOWN_US: u64 = 600_000;
/// How many entries of one replacement are reported, from its first index on.
pub const LOST_SHOWN_MAX: usize = 64;

/// The latest replacement in one server's log.
#[derive(Clone, Debug)]
pub(super) struct Replacement {
    server: ServerId,
    at: Time,
    entries: Arc<Vec<(Index, Entry)>>,
}

impl World {
    /// The saved entries that a server has given up for a leader's in the last 600 ms: at most 64, in order.
    /// They are only followed while events are [recorded](Self::observe).
    #[must_use]
    pub fn lost_entries(&self, node: &Node) -> &[(Index, Entry)] {
        let is_recent = |loss: &&Replacement| loss.server == node.id && self.now.since(loss.at) < LOST_SHOWN_US;
        self.losses.iter().find(is_recent).map_or(&[], |loss| &loss.entries)
    }

    /// Call it in the step that removes the entries from `first` on. The disk still has them, because saving takes time.
    pub(super) fn note_lost_entries(&mut self, node: usize, first: Index) {
        let node = &self.nodes[node];
        let Some(server) = node.server() else { return };
        let mut entries = Vec::new();
        for (index, term, payload) in node.durable().log.iter_from(first).take(LOST_SHOWN_MAX) {
            // With a rule disabled, a server removes entries and appends the same again.
            if !server.log().has(EntryId { index, term }) {
                entries.push((index, Entry { term, payload: payload.clone() }));
            }
        }
        if !entries.is_empty() {
            self.losses.retain(|loss| loss.server != node.id);
            self.losses.push(Replacement { server: node.id, at: self.now, entries: Arc::new(entries) });
        }
    }

    /// A leader's snapshot replaces a log that lacks its last entry (P§7). What was not committed in that log is lost.
    pub(super) fn note_lost_to_snapshot(&mut self, node: usize, last_included: EntryId) {
        let saved = &self.nodes[node].durable().log;
        if self.journal.observed() && self.checkers.are_on() && !saved.has(last_included) {
            let committed = self.checkers.committed_in_log(saved, saved.base().index);
            self.note_lost_entries(node, committed.next());
        }
    }
}
