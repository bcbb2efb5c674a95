//! The history of client requests and answers, and its linearizability check (P§8, D§6.3).

mod initial;
pub(crate) mod recent;

use std::collections::VecDeque;
use std::fmt::Write;

use raft_core::{Index, Payload, Term, Time};
use serde::Serialize;

use crate::checkers::linearizability::{ClientOperation, KeyHistory, Limits, OperationKind, Value, Verdict};
use crate::checkers::{Check, Property, Violation};
use crate::util::kv_store::{Operation, Wanted};
use crate::util::sorted_map::SortedMap;

/// Identifies an operation by its client and that client's sequence number.
#[doc(hidden)]
pub type Which = (u32, u64);

/// The status of the linearizability check of the client history.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Linearizability {
    /// Number of operations that clients requested.
    pub asked: u64,
    /// Number of operations that were answered.
    pub answered: u64,
    /// Number of operations that ended without an answer.
    pub unknown: u64,
    /// Number of times that the search for a linearization was too large to finish. Each time, one key's earlier
    /// operations stop constraining its later ones. If this is 0, either all answers so far are linearizable, or
    /// the run's violation reports the first answer that is not.
    pub undecided: u64,
    /// The time at which a search for a linearization was first too large to finish.
    pub undecided_since_us: Option<Time>,
}

/// The recorded operations on one key.
#[derive(Clone, Debug)]
struct Key {
    history: KeyHistory,
    /// The most recently answered writes and appends. The `text` of a violation names one of them.
    latest: VecDeque<ClientOperation>,
}

impl Key {
    const fn new(value: Value, limits: Limits) -> Self {
        Self { history: KeyHistory::new(value, limits), latest: VecDeque::new() }
    }
}

/// The maximum number of operations in [`Key::latest`].
const LATEST: usize = 8;
/// After every this many abandoned operations, `open` drops the operations that their key's history no longer stores.
const ABANDONED_PER_SWEEP: u64 = 32;

/// The client operations that the linearizability check still needs.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct ClientHistory {
    keys: SortedMap<String, Key>,
    /// For each operation that is pending or ended without an answer: its key, and its number in that key's history.
    open: SortedMap<Which, (String, u64)>,
    limits: Limits,
    /// The first violation, worded as in the project's first release. A run's fingerprint hashes this wording.
    released: Option<Box<Violation>>,
    direct: u64,
    /// Whether keys start with unknown values.
    values_unknown: bool,
    answered_at_start: Index,
    /// The initial entries that no server has applied yet.
    uncommitted_at_start: SortedMap<(Index, Term), ()>,
    /// The highest index that any server has applied.
    applied: Index,
    counts: Linearizability,
    pub(crate) recent: recent::RecentRequests,
    /// Disables the Linearizable Reads check, so that a test exercises only the linearizability check.
    #[cfg(test)]
    pub(crate) judges_alone: bool,
}

impl ClientHistory {
    pub fn new(limits: Limits) -> Self {
        Self { limits, ..Self::default() }
    }

    /// The run's first violation in the form that fingerprints hash. For Linearizability, that form names the bad read
    /// and the last write or append completed before it, even if that operation is irrelevant to the violation.
    pub(crate) fn for_fingerprint<'a>(&'a self, first: &'a Violation) -> &'a Violation {
        self.released.as_deref().filter(|_| first.property == Property::Linearizability).unwrap_or(first)
    }

    /// Returns the next sequence number for a request that the user sends directly to a server.
    pub(crate) const fn next_direct(&mut self) -> u64 {
        self.direct += 1;
        self.direct
    }

    /// Whether the Linearizable Reads check, which compares log indexes, is disabled. Only tests disable it.
    #[allow(clippy::unused_self)]
    pub(crate) const fn judges_alone(&self) -> bool {
        #[cfg(test)]
        return self.judges_alone;
        #[cfg(not(test))]
        false
    }

    pub const fn counts(&self) -> Linearizability {
        self.counts
    }

    pub fn asked(&mut self, now: Time, which: Which, wanted: Wanted<'_>) {
        let operation = operation(now, which, wanted);
        let key = operation.key.clone();
        let number = self.key(&key).history.ask(operation);
        self.open.insert(which, (key, number));
        self.counts.asked += 1;
    }

    fn key(&mut self, name: &str) -> &mut Key {
        let new = || Key::new(if self.values_unknown { Value::Unknown } else { Value::Known(None) }, self.limits);
        self.keys.get_or_insert_with(name, new)
    }

    /// Records that a server has applied an entry.
    pub fn applied(&mut self, now: Time, index: Index, term: Term, payload: &Payload) {
        if index <= self.applied {
            return;
        }
        self.applied = index;
        if self.uncommitted_at_start.remove(&(index, term)).is_some() {
            return self.add_initial_write(now, payload, true);
        }
        let Payload::Command(command) = payload else { return };
        if let Some(Operation { client, sequence, .. }) = Operation::decode(command)
            && let Some((name, number)) = self.open.get(&(client, sequence))
            && let Some(key) = self.keys.get_mut(name)
        {
            key.history.apply(*number);
        }
    }

    /// Records and checks the answer to an operation. For a read, `shows` is the returned value.
    pub fn answered(&mut self, now: Time, which: Which, shows: Option<String>) -> Check {
        self.recent.answered(now, which, shows.as_ref());
        let Some((name, number)) = self.open.remove(&which) else { return Ok(()) };
        let Some(key) = self.keys.get_mut(&name) else { return Ok(()) };
        self.counts.answered += 1;
        let change = key.history.get(number).filter(|operation| operation.kind != OperationKind::Read);
        if let Some(change) = change {
            if key.latest.len() == LATEST {
                key.latest.pop_front();
            }
            key.latest.push_back(ClientOperation { answered_us: Some(now), ..change.clone() });
        }
        match key.history.answer(number, now, shows) {
            Verdict::Ok => Ok(()),
            Verdict::Violated(operations) => {
                let Some(read) = operations.last() else { return Ok(()) };
                let before = key.latest.iter().rfind(|change| change.precedes(read));
                let mut check = violation(now, read.clone(), before.cloned());
                if let Err(violation) = &mut check {
                    self.released.get_or_insert_with(|| violation.clone());
                    violation.operations = operations;
                }
                check
            }
            Verdict::Undecided => {
                self.undecided(now);
                Ok(())
            }
        }
    }

    /// Records that an operation ended without an answer, so its outcome is unknown.
    pub fn ended(&mut self, which: Which) {
        self.recent.ended(which);
        let Some((name, number)) = self.open.get(&which) else { return };
        self.counts.unknown += 1;
        let Some(key) = self.keys.get_mut(name) else { return };
        key.history.abandon(*number);
        if key.history.get(*number).is_none() {
            self.open.remove(&which);
        }
        if self.counts.unknown.is_multiple_of(ABANDONED_PER_SWEEP) {
            self.remove_discarded();
        }
    }

    fn remove_discarded(&mut self) {
        let Self { keys, open, .. } = self;
        open.retain(|_, (name, number)| keys.get(name.as_str()).is_some_and(|key| key.history.get(*number).is_some()));
    }

    /// Undoes `asked` for a direct request that the server rejected immediately.
    pub(crate) fn take_back(&mut self, which: Which, before: Linearizability) {
        if let Some((name, number)) = self.open.remove(&which)
            && let Some(key) = self.keys.get_mut(&name)
        {
            key.history.abandon(number);
        }
        self.recent.take_back(which);
        self.direct -= 1;
        self.counts = before;
    }

    const fn undecided(&mut self, now: Time) {
        self.counts.undecided += 1;
        if self.counts.undecided_since_us.is_none() {
            self.counts.undecided_since_us = Some(now);
        }
    }
}

/// Creates the record of an operation requested at `now`.
fn operation(now: Time, (client, sequence): Which, wanted: Wanted<'_>) -> ClientOperation {
    let (kind, key, text) = match wanted {
        Wanted::Write(key, text) => (OperationKind::Write, key, Some(text)),
        Wanted::Append(key, text) => (OperationKind::Append, key, Some(text)),
        Wanted::Read(key) => (OperationKind::Read, key, None),
    };
    let (key, value) = (key.to_owned(), text.map(str::to_owned));
    ClientOperation { client, sequence, kind, key, value, asked_us: now, answered_us: None }
}

/// The violation for a read whose result no order explains. `before` is the last write or append answered before the
/// read began. Fingerprints hash the text, so its wording must not change.
fn violation(now: Time, read: ClientOperation, before: Option<ClientOperation>) -> Check {
    let mut text = format!("{} read {}", who(&read), shown(&read, "="));
    at(&mut text, " (asked at", Some(read.asked_us));
    at(&mut text, ", answered at", read.answered_us);
    text += ")";
    if let Some(change) = &before {
        let (what, sign) = match change.kind {
            OperationKind::Append => ("append", "+="),
            _ => ("write", "="),
        };
        text += &format!(", after {}'s {what} {} had been answered", who(change), shown(change, sign));
        at(&mut text, " (at", change.answered_us);
        text += ")";
    }
    text += &format!(". No order of the operations on {} explains what was read.", read.key);
    let mut violation = Violation::with_text(Property::Linearizability, now, text, &[], &[], &[]);
    if let Err(violation) = &mut violation {
        violation.operations = before.into_iter().chain([read]).collect();
    }
    violation
}

fn who(operation: &ClientOperation) -> String {
    match operation.client {
        0 => "the person".to_owned(),
        1 => "the person's client".to_owned(),
        client => format!("client {client}"),
    }
}

fn shown(operation: &ClientOperation, sign: &str) -> String {
    match &operation.value {
        Some(value) => format!("{}{sign}{value}", operation.key),
        None => format!("{} as never written", operation.key),
    }
}

/// Appends `before` and the time in milliseconds with three decimals, if there is a time.
fn at(text: &mut String, before: &str, moment: Option<Time>) {
    if let Some(Time(us)) = moment {
        // Writing to a string does not fail.
        let _ = write!(text, "{before} {}.{:03} ms", us / 1_000, us % 1_000);
    }
}

#[cfg(test)]
mod tests;
