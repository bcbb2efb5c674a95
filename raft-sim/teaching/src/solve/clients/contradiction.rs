//! Explains why a history is not linearizable, using as few reads as possible.
//!
//! If the search budget runs out, the contradiction may name more reads than necessary.

use raft_sim_world::ClientOperation;
use raft_sim_world::internal::Searcher;
use serde::Serialize;

use super::ticks::{self, BEGINNING};

/// The budget of each search phase. If it runs out, the contradiction is longer than needed, or lacks its `cause`.
const WORK: usize = 2_000_000;

/// Operations on one key that cannot be linearized, whether or not the other writes and appends take effect.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HistoryContradiction {
    /// The operations' indexes in the history. The last is the read that the others contradict.
    pub operations: Vec<usize>,
    /// The same operations, in the format of a violation. Their times are meaningful only relative to each other.
    pub facts: Vec<ClientOperation>,
    /// The key's initial value, if it has one.
    pub start: Option<String>,
    /// A bug in the store that would explain these reads.
    pub cause: Option<ContradictionCause>,
}

/// A bug in a key-value store that can make a history non-linearizable.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ContradictionCause {
    /// A read returns a value that was already overwritten when the read was requested.
    StaleRead,
    /// A write or append takes effect twice.
    AppliedTwice,
}

impl HistoryContradiction {
    /// Finds a small contradiction among the operations on one key. The caller ensures that they are not linearizable.
    pub(super) fn find(of_key: &[ClientOperation]) -> Option<Self> {
        let (reads, mut changes): (Vec<_>, Vec<_>) = of_key.iter().partition(|operation| operation.is_read());
        let reads = fewest_reads(&reads, &changes).unwrap_or(reads);
        let last = *reads.iter().max_by_key(|read| read.answered_us)?;
        changes.retain(|change| !last.precedes(change));
        let mut facts = Searcher::new(WORK).explain(&[&changes[..], &reads].concat(), last);
        facts.retain(|fact| fact.asked_us > BEGINNING);
        Some(Self {
            operations: facts.iter().filter_map(|fact| ticks::position(fact.asked_us)).collect(),
            facts,
            start: changes.iter().find(|change| change.asked_us < BEGINNING).and_then(|start| start.value.clone()),
            cause: cause(&reads, &changes, last),
        })
    }

    /// The number of reads and the total number of operations, for choosing the smallest contradiction.
    pub(super) fn size(&self) -> (usize, usize) {
        (self.facts.iter().filter(|fact| fact.is_read()).count(), self.facts.len())
    }
}

/// Finds a smallest contradictory set of reads, by trying the sets in order of size. Dropping reads one by one could
/// leave three where two others suffice.
fn fewest_reads<'a>(reads: &[&'a ClientOperation], changes: &[&ClientOperation]) -> Option<Vec<&'a ClientOperation>> {
    let mut searcher = Searcher::new(WORK);
    for size in 1..reads.len() as u32 {
        for set in (1..1_u32 << reads.len()).filter(|set| set.count_ones() == size) {
            let chosen: Vec<_> = (0..reads.len()).filter(|at| set >> at & 1 == 1).map(|at| reads[at]).collect();
            if searcher.order(&[changes, &chosen].concat()).ok()?.is_none() {
                return Some(chosen);
            }
        }
    }
    None
}

fn cause(
    reads: &[&ClientOperation],
    changes: &[&ClientOperation],
    last: &ClientOperation,
) -> Option<ContradictionCause> {
    let mut searcher = Searcher::new(WORK);
    let mut has_order = |reads: &[&ClientOperation], extra: ClientOperation| {
        matches!(searcher.order(&[changes, reads, &[&extra]].concat()), Ok(Some(_)))
    };
    if changes.iter().any(|change| change.asked_us > BEGINNING && has_order(reads, ticks::copy(change))) {
        return Some(ContradictionCause::AppliedTwice);
    }
    let others: Vec<_> = reads.iter().copied().filter(|&read| read != last).collect();
    has_order(&others, ClientOperation { asked_us: BEGINNING, ..last.clone() }).then_some(ContradictionCause::StaleRead)
}
