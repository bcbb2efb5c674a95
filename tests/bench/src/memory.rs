//! Measures the memory that an entry occupies in each server's log.

use crate::heap::Heap;
use crate::measure::Case;
use crate::scenario::BATCH;

/// The bytes per entry and server that stay allocated after a run. The commands are empty, so their content is not
/// counted. The spare capacity of vectors is counted.
#[must_use]
pub fn bytes_per_entry(case: Case, entries: usize) -> f64 {
    let mut cluster = case.contender.start(case.servers);
    cluster.prepare(&vec![Vec::new(); BATCH]);
    let before = Heap::now().live;
    case.scenario.run(cluster.as_mut(), entries);
    cluster.heartbeat();
    cluster.settle();
    let kept = Heap::now().live - before;
    kept as f64 / (entries * case.servers) as f64
}
