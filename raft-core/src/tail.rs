//! The tail: compacted entries that stay in memory, so that a follower that lags needs no snapshot.
//!
//! Only a leader reads the tail. With `Limits::adaptive_tail`, a leader that sends a follower a snapshot keeps all
//! entries after that snapshot until the follower catches up. If these entries exceed `Limits::tail_bytes_max`, they
//! are discarded, and the follower needs another snapshot. They are kept however long the follower is silent, because
//! even a healthy follower is silent while it saves a large snapshot.

use crate::progress::Flow;
use crate::{EntryId, Index, Limits, Log, Role, Server, Term};

impl Server {
    /// Before the log is compacted up to `upto`, copies those entries to `tail`, the compacted entries kept in memory.
    /// Then trims `tail` to its limits.
    pub(crate) fn keep_tail(&mut self, upto: Index) {
        let (limits, tail) = (&self.limits, &mut self.tail);
        if limits.tail_entries == 0 && !limits.adaptive_tail {
            return;
        }
        if tail.last() != self.log.base() {
            *tail = Log::after(self.log.base());
        }
        for (_, entries) in self.log.between(Index::ZERO, upto) {
            tail.push(entries);
        }
        // Count back from `upto` to find the newest entries that fit `tail_entries` and `tail_bytes_max`. They follow
        // index `usual_base`. Older ones are discarded unless `extend_tail` keeps them for a follower.
        let (mut usual_base, mut room) = (upto, limits.tail_bytes_max.unwrap_or(usize::MAX));
        while upto.since(usual_base) < limits.tail_entries
            && let Some(left) = tail.get(usual_base).and_then(|entry| room.checked_sub(entry.payload.bytes()))
        {
            (usual_base, room) = (usual_base.previous(), left);
        }
        let index = self.extend_tail(usual_base);
        if let Some(term) = self.tail.term_at(index) {
            self.tail.compact(EntryId { index, term });
        }
    }

    /// Returns the index up to which compacted entries may be discarded from memory. This is `usual_base`, or lower if
    /// a follower that is catching up from a snapshot still needs earlier entries.
    ///
    /// Sending a snapshot can take longer than the time between two compactions. Without the extra entries, the
    /// follower would then need one snapshot after another.
    fn extend_tail(&mut self, usual_base: Index) -> Index {
        let (Role::Leader(leading), Limits { adaptive_tail: true, tail_bytes_max: Some(bytes_max), .. }) =
            (&mut self.role, self.limits)
        else {
            return usual_base;
        };
        let mut base = usual_base;
        for follower in &mut leading.followers {
            // After installing the snapshot, the follower still needs the entries up to `usual_base`. Keep them until
            // it has acknowledged them.
            if follower.match_index >= usual_base {
                follower.extends_tail = false;
            }
            let resumes_after = match follower.flow {
                Flow::Snapshot { last_included_index, .. } => last_included_index,
                Flow::Probe { .. } | Flow::Replicate => follower.match_index,
            };
            // The follower needs every entry after `resumes_after`. Keeping only some is useless: it would need a
            // snapshot anyway.
            if follower.extends_tail && can_keep_all_after(&self.tail, resumes_after, bytes_max) {
                base = base.min(resumes_after);
            }
        }
        base
    }

    /// The index of the last entry from `term`, if any. With `Limits::adaptive_tail`, compacted entries in `tail` are
    /// searched too.
    pub(crate) fn last_index_of_term(&self, term: Term) -> Option<Index> {
        let is_compacted = term < self.log.base().term;
        let log = if is_compacted && self.limits.adaptive_tail { &self.tail } else { &self.log };
        let last = log.last_index_of_term_up_to(term);
        (log.term_at(last) == Some(term)).then_some(last)
    }
}

/// Whether the tail still has all entries after `base`, and they take at most `bytes_max` bytes of memory.
fn can_keep_all_after(tail: &Log, base: Index, bytes_max: usize) -> bool {
    if base < tail.base().index {
        return false;
    }
    let mut bytes = 0;
    for (_, entries) in tail.between(base.next(), tail.last_index()) {
        // Only the byte limit applies here, so add an overhead per entry. Otherwise any number of empty commands fit.
        bytes += entries.bytes() + entries.len() * Limits::COMMAND_OVERHEAD_BYTES;
    }
    bytes <= bytes_max
}
