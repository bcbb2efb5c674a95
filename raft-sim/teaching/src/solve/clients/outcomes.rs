//! Lists the values that reads can return, by testing each candidate value for linearizability.

use std::collections::BTreeMap;

use raft_core::Time;
use raft_sim_world::internal::{OutOfWork, Searcher};
use raft_sim_world::{ClientOperation, OperationKind};

use super::history::TypedHistory;
use super::ticks::{self, BEGINNING, ByKey};

/// The maximum number of outcomes in an answer, and of values for one read or key.
pub const OUTCOMES_MAX: usize = 256;

/// The value of a key, or `None` if the key is unset.
type Value = Option<String>;
/// A linearization for each key, in which each operation is identified by its request time.
pub(super) type Orders<'a> = BTreeMap<&'a str, Vec<Time>>;

/// The sorted values that `read` can return, given the other operations on its key. `None` if there are too many.
pub(super) fn values(
    others: &[ClientOperation],
    read: &ClientOperation,
    searcher: &mut Searcher,
) -> Option<Vec<Value>> {
    let others: Vec<_> = others.iter().collect();
    let (mut candidates, mut values) = (Candidates::new(&others, read), Vec::new());
    while let Some((value, _)) = candidates.next_possible(searcher).ok()? {
        if values.len() == OUTCOMES_MAX {
            return None;
        }
        values.push(value);
    }
    Some(values)
}

/// Enumerates the candidate values of a read: unset or a written value, optionally followed by appended texts.
struct Candidates<'a> {
    others: &'a [&'a ClientOperation],
    read: ClientOperation,
    /// The values still to try, in descending order. A value sorts before its extensions, so none is tried twice.
    untried: Vec<Value>,
    appends: Vec<&'a str>,
    /// The texts of all writes and appends that can precede the read, concatenated.
    material: String,
}

impl<'a> Candidates<'a> {
    fn new(others: &'a [&'a ClientOperation], read: &ClientOperation) -> Self {
        let changes = || others.iter().filter(|other| !other.is_read() && !read.precedes(other));
        let of_kind = |kind| changes().filter(move |change| change.kind == kind);
        let appends = of_kind(OperationKind::Append).map(|append| append.text()).collect();
        let material = changes().map(|change| change.text()).collect();
        let mut candidates = Self { others, read: read.clone(), untried: Vec::new(), appends, material };
        let completed = || of_kind(OperationKind::Write).filter(|write| write.precedes(read));
        if completed().next().is_none() {
            candidates.add(None);
        }
        for write in of_kind(OperationKind::Write) {
            if !completed().any(|later| write.precedes(later)) {
                candidates.add(write.value.clone());
            }
        }
        candidates
    }

    fn add(&mut self, value: Value) {
        if let Err(at) = self.untried.binary_search_by(|other| value.cmp(other)) {
            self.untried.insert(at, value);
        }
    }

    /// The next value that the read can return, and a linearization in which it does.
    fn next_possible(&mut self, searcher: &mut Searcher) -> Result<Option<(Value, Vec<Time>)>, OutOfWork> {
        while let Some(value) = self.untried.pop() {
            self.read.value = value;
            let order = searcher.order(&[self.others, &[&self.read]].concat())?;
            if !self.appends.is_empty() && (order.is_some() || self.is_possible_earlier(searcher)?) {
                self.add_extensions();
            }
            if let Some(order) = order {
                return Ok(Some((self.read.value.take(), order)));
            }
        }
        Ok(None)
    }

    /// Whether the key can have the value in `self.read` at any time before that read is answered. Only then can the
    /// read return that value with more text appended.
    fn is_possible_earlier(&self, searcher: &mut Searcher) -> Result<bool, OutOfWork> {
        let early = ClientOperation { asked_us: BEGINNING, ..self.read.clone() };
        Ok(searcher.order(&[self.others, &[&early]].concat())?.is_some())
    }

    fn add_extensions(&mut self) {
        let count = |text: &str, byte| text.bytes().filter(|&other| other == byte).count();
        for text in self.appends.clone() {
            let longer = [self.read.text(), text].concat();
            // Skip a value that has its last byte more often than all writes and appends together. This cheaply
            // excludes most values that would use an append twice.
            if text.bytes().next_back().is_some_and(|byte| count(&longer, byte) <= count(&self.material, byte)) {
                self.add(Some(longer));
            }
        }
    }
}

/// The combinations of values that the unknown reads can return, in ascending order.
#[derive(Default)]
pub(super) struct Outcomes {
    pub(super) values: Vec<Vec<Value>>,
    /// A linearization for each combination.
    pub(super) orders: Vec<Vec<usize>>,
    /// Whether the list was cut off at a limit.
    pub(super) is_cut: bool,
}

impl Outcomes {
    /// Lists the outcomes. `orders` has a linearization of each key in `keys`, without the unknown reads.
    pub(super) fn of(history: &TypedHistory, keys: &ByKey<'_>, orders: &Orders<'_>, searcher: &mut Searcher) -> Self {
        let mut reads: Vec<_> = history.unknown_reads().into_iter().map(|at| ticks::operation(history, at)).collect();
        let mut outcomes = Self::default();
        outcomes.is_cut = outcomes.list(keys, orders.clone(), &mut reads, 0, searcher).is_err();
        if outcomes.values.is_empty() {
            // The search hit its limit before finding an outcome, so build one without searching. A read changes
            // nothing, so it fits into any linearization at the time of its request.
            let alone: Vec<_> = reads.iter().map(|read| vec![read.asked_us]).collect();
            let order = ticks::join_orders(&mut orders.values().chain(&alone));
            outcomes.values.push(history.unknown_reads().into_iter().map(|at| replay(history, &order, at)).collect());
            outcomes.orders.push(order);
        }
        outcomes
    }

    /// Recursively adds all outcomes in which the first `chosen` reads keep the values already assigned to them.
    fn list(
        &mut self,
        keys: &ByKey<'_>,
        mut orders: Orders<'_>,
        reads: &mut [ClientOperation],
        chosen: usize,
        searcher: &mut Searcher,
    ) -> Result<(), OutOfWork> {
        let Some(read) = reads.get(chosen).cloned() else {
            if self.values.len() == OUTCOMES_MAX {
                return Err(OutOfWork);
            }
            self.values.push(reads.iter().map(|read| read.value.clone()).collect());
            self.orders.push(ticks::join_orders(&mut orders.values()));
            return Ok(());
        };
        let (key, earlier) = (read.key.as_str(), reads[..chosen].to_vec());
        let others: Vec<_> = keys[key].iter().chain(earlier.iter().filter(|other| other.key == key)).collect();
        let mut candidates = Candidates::new(&others, &read);
        while let Some((value, order)) = candidates.next_possible(searcher)? {
            reads[chosen].value = value;
            if let Some(of_key) = orders.get_mut(key) {
                *of_key = order;
            }
            self.list(keys, orders.clone(), reads, chosen + 1, searcher)?;
        }
        Ok(())
    }
}

/// The value that the read with index `read` returns if the operations run in the given order.
pub(super) fn replay(history: &TypedHistory, order: &[usize], read: usize) -> Value {
    let key = &history.operations[read].key;
    let before = order.iter().take_while(|&&at| at != read).map(|&at| &history.operations[at]);
    before.filter(|other| other.key == *key).fold(history.start.get(key).cloned(), |value, other| match other.kind {
        OperationKind::Write => other.value.clone(),
        OperationKind::Append => Some(value.unwrap_or_default() + other.value.as_deref().unwrap_or_default()),
        OperationKind::Read => value,
    })
}
