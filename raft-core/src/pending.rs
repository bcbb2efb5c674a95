//! State of unfinished work: saves and a partly received snapshot.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::{EntryId, Index, LogWrite, SaveNumber, Term};

/// The saves that this server has requested, and the changes that still need one.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Saves {
    pub(crate) issued: SaveNumber,
    pub(crate) done: SaveNumber,
    /// For each unfinished save that changes the log: its number, and the log's last index when it was requested. A
    /// truncation lowers these indexes, so that an old save cannot mark the replacing entries as durable.
    pub(crate) unfinished: VecDeque<(SaveNumber, Index)>,
    /// The index up to which the current log is durable.
    pub(crate) durable_index: Index,
    /// The `current_term` that the latest save contains.
    pub(crate) term_saved: Term,
    /// Whether the term or the vote has changed since the latest save.
    pub(crate) state_changed: bool,
    pub(crate) snapshot_changed: bool,
    /// The change to the log that the next save will contain.
    pub(crate) log_changed: Option<LogWrite>,
}

impl Saves {
    /// The state at a start, when everything that was read from disk is durable.
    pub(crate) fn all_done(last_save: SaveNumber, term_saved: Term, durable_index: Index) -> Self {
        Self { issued: last_save, done: last_save, term_saved, durable_index, ..Self::default() }
    }

    /// Marks the term and the vote as changed, so that a save will follow.
    pub(crate) const fn state_changed(&mut self) {
        self.state_changed = true;
    }

    pub(crate) const fn durable_index(&self) -> Index {
        self.durable_index
    }

    /// Records that the entries after index `keep` were removed: `durable_index` drops to `keep` if it was higher. If
    /// `limits_unfinished` is true, the saves in progress cannot raise `durable_index` above `keep` when they finish.
    pub(crate) fn overwritten_after(&mut self, keep: Index, limits_unfinished: bool) {
        self.durable_index = self.durable_index.min(keep);
        if limits_unfinished {
            for (_, last_index) in &mut self.unfinished {
                *last_index = (*last_index).min(keep);
            }
        }
    }
}

/// A snapshot whose chunks are still arriving.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct IncomingSnapshot {
    /// The sender's term. Two leaders can serialize the same state differently, so their chunks must not be mixed.
    pub(crate) term: Term,
    pub(crate) last_included: EntryId,
    pub(crate) data: Vec<u8>,
    /// Chunks that arrived before their predecessors.
    pub(crate) early: Vec<Chunk>,
}

/// A piece of a snapshot's data.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Chunk {
    pub(crate) offset: u64,
    pub(crate) data: Box<[u8]>,
    pub(crate) done: bool,
}

impl IncomingSnapshot {
    /// Appends `chunk` to `data` if it starts where `data` ends. Otherwise buffers the chunk if it starts at most
    /// `ahead` chunks after that end. Returns whether the snapshot is complete.
    pub(crate) fn add(&mut self, mut chunk: Chunk, ahead: u8, chunk_bytes: usize) -> bool {
        let early = &mut self.early;
        while chunk.offset == self.data.len() as u64 {
            self.data.extend_from_slice(&chunk.data);
            match early.iter().position(|next| next.offset == self.data.len() as u64) {
                Some(at) if !chunk.done => chunk = early.swap_remove(at),
                _ => return chunk.done,
            }
        }
        let distance_max = u64::from(ahead) * chunk_bytes.max(chunk.data.len()) as u64;
        let is_near = chunk.offset.checked_sub(self.data.len() as u64).is_some_and(|gap| gap <= distance_max);
        if is_near && early.len() < ahead.into() && early.iter().all(|kept| kept.offset != chunk.offset) {
            early.push(chunk);
        }
        false
    }
}
