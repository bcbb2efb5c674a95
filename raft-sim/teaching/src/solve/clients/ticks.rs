//! Converts typed operations for the search, which needs a different time for each request and answer.
//!
//! Each typed time becomes a block of ticks: first one per request, then one per answer. An answer and a request with
//! the same typed time therefore overlap.

use std::collections::BTreeMap;

use raft_core::Time;
use raft_sim_world::{ClientOperation, OperationKind};

use super::history::{OPERATIONS_MAX, TypedHistory};

/// The distance between the ticks of two operations. The tick in between is for a duplicate made by [`copy`].
const SPACING: u64 = 2;
const BLOCK: u64 = 2 * SPACING * OPERATIONS_MAX as u64;
/// A tick after the initial values are written, and before the first request.
pub(super) const BEGINNING: Time = Time(3);
const END: u64 = u64::MAX / 2;

/// The operations of a history by key, except reads without a known result. Each key can be checked alone (Herlihy and
/// Wing, Theorem 1).
pub(super) type ByKey<'a> = BTreeMap<&'a str, Vec<ClientOperation>>;

pub(super) fn by_key(history: &TypedHistory) -> ByKey<'_> {
    let mut keys = ByKey::new();
    for (key, value) in &history.start {
        keys.insert(key, vec![untyped(OperationKind::Write, key, Some(value.clone()), 1)]);
    }
    for (at, typed) in history.operations.iter().enumerate() {
        let has_no_result = typed.kind == OperationKind::Read && (typed.unknown || typed.to.is_none());
        keys.entry(&typed.key).or_default().extend((!has_no_result).then(|| operation(history, at)));
    }
    keys
}

pub(super) fn operation(history: &TypedHistory, at: usize) -> ClientOperation {
    let typed = &history.operations[at];
    let tick = |time: u32| (u64::from(time) + 1) * BLOCK + at as u64 * SPACING;
    ClientOperation {
        client: typed.client as u32,
        sequence: history.operations[..=at].iter().filter(|other| other.client == typed.client).count() as u64,
        answered_us: typed.to.map(|to| Time(tick(to) + BLOCK / 2)),
        ..untyped(typed.kind, &typed.key, typed.value.clone(), tick(typed.from))
    }
}

/// The index of the operation that was requested at this tick. `None` for the write of an initial value.
pub(super) fn position(asked: Time) -> Option<usize> {
    (asked.0 >= BLOCK).then_some((asked.0 % BLOCK / SPACING) as usize)
}

/// A duplicate of an operation, one tick later.
pub(super) fn copy(operation: &ClientOperation) -> ClientOperation {
    let next = |Time(tick)| Time(tick + 1);
    let (asked_us, answered_us) = (next(operation.asked_us), operation.answered_us.map(next));
    ClientOperation { asked_us, answered_us, ..operation.clone() }
}

/// A read that comes after all operations of the history.
pub(super) fn final_read(key: &str) -> ClientOperation {
    untyped(OperationKind::Read, key, None, END)
}

fn untyped(kind: OperationKind, key: &str, value: Option<String>, asked: u64) -> ClientOperation {
    let (asked_us, answered_us) = (Time(asked), Some(Time(asked + 1)));
    ClientOperation { client: 0, sequence: 0, kind, key: key.to_owned(), value, asked_us, answered_us }
}

/// Merges the keys' linearizations into one list of operation indexes. Each operation takes effect as early as it can.
pub(super) fn join_orders(orders: &mut dyn Iterator<Item = &Vec<Time>>) -> Vec<usize> {
    let mut effects: Vec<(Time, Time)> = Vec::new();
    for order in orders {
        let mut now = Time(0);
        for &asked in order {
            now = now.max(asked);
            effects.insert(effects.partition_point(|&(effect, _)| effect <= now), (now, asked));
        }
    }
    effects.into_iter().filter_map(|(_, asked)| position(asked)).collect()
}
