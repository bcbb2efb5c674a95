//! State of unfinished work: saves, and a partly received snapshot.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::types::Unhashed;
use crate::{EntryId, Index, LogWrite, SaveNumber, Term};

/// Saves that were asked for and are not known to be done.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Saves {
    pub(crate) issued: SaveNumber,
    pub(crate) done: SaveNumber,
    /// For each save under way that has to do with the log, the last index that it makes durable. Entries that have been
    /// overwritten since no longer count: the completion of an overwritten write must mark nothing.
    pub(crate) under_way: VecDeque<(SaveNumber, Index)>,
    /// Up to where the log as it stands is durable.
    pub(crate) durable_index: Index,
    /// The term of the latest save.
    pub(crate) term_saved: Term,
    /// What has changed since the latest save was issued.
    pub(crate) state_changed: bool,
    pub(crate) snapshot_changed: bool,
    pub(crate) log_changed: Option<LogWrite>,
}

impl Saves {
    /// What a server starts with: all that it read is durable.
    pub(crate) fn all_done(term_saved: Term, durable_index: Index) -> Self {
        Self { term_saved, durable_index, ..Self::default() }
    }

    /// The term or the vote has changed.
    pub(crate) const fn state_changed(&mut self) {
        self.state_changed = true;
    }

    /// Up to where the log as it stands is durable.
    pub(crate) const fn durable_index(&self) -> Index {
        self.durable_index
    }

    /// The log no longer holds what it held after this index, and writes under way make nothing of it durable.
    pub(crate) fn overwritten_after(&mut self, keep: Index, writes_mark_nothing: bool) {
        self.durable_index = self.durable_index.min(keep);
        if writes_mark_nothing {
            for (_, durable_then) in &mut self.under_way {
                *durable_then = (*durable_then).min(keep);
            }
        }
    }
}

/// A snapshot of which some parts have arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Arriving {
    /// In which term it is sent: another leader's bytes may be others.
    pub(crate) term: Term,
    pub(crate) last_included: EntryId,
    pub(crate) data: Vec<u8>,
    /// Chunks that arrived before their predecessors.
    pub(crate) early: Unhashed<Vec<Chunk>>,
}

/// A piece of a snapshot's data.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Chunk {
    pub(crate) offset: u64,
    pub(crate) data: Box<[u8]>,
    pub(crate) done: bool,
}

impl Arriving {
    /// Appends a chunk, or keeps it if it is at most `ahead` chunks early. Returns whether the snapshot is complete.
    pub(crate) fn add(&mut self, mut chunk: Chunk, ahead: u8, chunk_bytes: usize) -> bool {
        let early = &mut self.early.0;
        while chunk.offset == self.data.len() as u64 {
            self.data.extend_from_slice(&chunk.data);
            match early.iter().position(|next| next.offset == self.data.len() as u64) {
                Some(at) if !chunk.done => chunk = early.swap_remove(at),
                _ => return chunk.done,
            }
        }
        let reach = u64::from(ahead) * chunk_bytes.max(chunk.data.len()) as u64;
        let is_near = chunk.offset.checked_sub(self.data.len() as u64).is_some_and(|gap| gap <= reach);
        if is_near && early.len() < ahead.into() && early.iter().all(|kept| kept.offset != chunk.offset) {
            early.push(chunk);
        }
        false
    }
}
