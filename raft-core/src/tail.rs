//! The tail: compacted entries that stay in memory, so that a follower that lags needs no snapshot.
//!
//! Only a leader reads it. No timeout releases the entries kept for a follower after its snapshot, because a follower
//! is also silent while it saves a large one. They stay until it catches up, or until they exceed the limit in bytes.
//! In the latter case it needs another snapshot.

use crate::progress::Flow;
use crate::{EntryId, Index, Limits, Log, Role, Server, Term};

impl Server {
    /// Keeps the last entries up to this index, which is about to be compacted.
    pub(crate) fn keep_tail(&mut self, upto: Index) {
        let (limits, tail) = (&self.limits.0, &mut self.tail.0);
        if limits.tail_entries == 0 && !limits.adaptive_tail {
            return;
        }
        if tail.last() != self.log.base() {
            *tail = Log::after(self.log.base());
        }
        for (_, entries) in self.log.between(Index::ZERO, upto) {
            tail.push(entries);
        }
        // The tail's usual base: the latest entry that exceeds one of the limits.
        let (mut usual_base, mut room) = (upto, limits.tail_bytes_max.unwrap_or(usize::MAX));
        while upto.since(usual_base) < limits.tail_entries
            && let Some(left) = tail.get(usual_base).and_then(|entry| room.checked_sub(entry.payload.bytes()))
        {
            (usual_base, room) = (usual_base.previous(), left);
        }
        let index = self.extend_tail(usual_base);
        if let Some(term) = self.tail.0.term_at(index) {
            self.tail.0.compact(EntryId { index, term });
        }
    }

    /// Lowers the tail's base so that each follower can continue with entries after its snapshot.
    ///
    /// If a transfer takes longer than the time between two compactions, the usual tail has moved on when the snapshot
    /// arrives. The follower would then need one snapshot after another.
    fn extend_tail(&mut self, usual_base: Index) -> Index {
        let (Role::Leader(leading), Limits { adaptive_tail: true, tail_bytes_max: Some(bytes_max), .. }) =
            (&mut self.role, self.limits.0)
        else {
            return usual_base;
        };
        let mut base = usual_base;
        for follower in &mut leading.followers {
            // Sending the kept entries takes time too, so the end of the transfer does not release them.
            if follower.match_index >= usual_base {
                follower.extends_tail.0 = false;
            }
            let resumes_after = match follower.flow {
                Flow::Snapshot { last_included_index, .. } => last_included_index,
                Flow::Probe { .. } | Flow::Replicate => follower.match_index,
            };
            // With only some of these entries, the follower would still need another snapshot. So all or none are kept.
            if follower.extends_tail.0 && can_keep_all_after(&self.tail.0, resumes_after, bytes_max) {
                base = base.min(resumes_after);
            }
        }
        base
    }

    /// The last index with this term, in the log or else in the tail.
    pub(crate) fn last_index_of_term(&self, term: Term) -> Option<Index> {
        let is_compacted = term < self.log.base().term;
        let log = if is_compacted && self.limits.0.adaptive_tail { &self.tail.0 } else { &self.log };
        let last = log.last_index_of_term_up_to(term);
        (log.term_at(last) == Some(term)).then_some(last)
    }
}

/// Whether the tail still has all entries after `base`, and their memory is within the limit.
fn can_keep_all_after(tail: &Log, base: Index, bytes_max: usize) -> bool {
    if base < tail.base().index {
        return false;
    }
    let mut bytes = 0;
    for (_, entries) in tail.between(base.next(), tail.last_index()) {
        // The limit on the number of entries does not apply here, so empty commands must count too.
        bytes += entries.bytes() + entries.len() * Limits::COMMAND_OVERHEAD_BYTES;
    }
    bytes <= bytes_max
}
