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

/// Which operation: the client and its number for it.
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
    /// operations stop constraining its later ones. With 0, either all answers so far are linearizable or
    /// the run's violation reports the one that is not.
    pub undecided: u64,
    /// The time of the first such unfinished search.
    pub undecided_since_us: Option<Time>,
}

/// What is remembered of a key.
#[derive(Clone, Debug)]
struct Key {
    history: KeyHistory,
    /// The writes and appends that were answered last, for the released text of a violation.
    latest: VecDeque<ClientOperation>,
}

impl Key {
    const fn new(value: Value, limits: Limits) -> Self {
        Self { history: KeyHistory::new(value, limits), latest: VecDeque::new() }
    }
}

/// The most operations in [`Key::latest`].
const LATEST: usize = 8;
/// Requests that the checker has discarded are removed after this number of abandoned ones.
const ABANDONED_PER_SWEEP: u64 = 32;

/// The history of all clients, as far as it is not decided.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct ClientHistory {
    keys: SortedMap<String, Key>,
    /// The key of each operation that is open or ended without an answer, and its number there.
    open: SortedMap<Which, (String, u64)>,
    limits: Limits,
    /// The first violation in its released form, which fingerprints include.
    released: Option<Box<Violation>>,
    direct: u64,
    /// Whether keys start with unknown values.
    values_unknown: bool,
    answered_at_start: Index,
    /// The initial entries that no server has applied yet.
    uncommitted_at_start: SortedMap<(Index, Term), ()>,
    /// Up to where it was noted what servers applied.
    applied: Index,
    counts: Linearizability,
    pub(crate) recent: recent::RecentRequests,
    /// Whether nothing else judges reads.
    #[cfg(test)]
    pub(crate) judges_alone: bool,
}

impl ClientHistory {
    pub fn new(limits: Limits) -> Self {
        Self { limits, ..Self::default() }
    }

    /// The run's first violation as fingerprints include it. They name the latest completed change, whatever its part.
    pub(crate) fn for_fingerprint<'a>(&'a self, first: &'a Violation) -> &'a Violation {
        self.released.as_deref().filter(|_| first.property == Property::Linearizability).unwrap_or(first)
    }

    /// The number of the next operation that a person asks of a server directly.
    pub(crate) const fn next_direct(&mut self) -> u64 {
        self.direct += 1;
        self.direct
    }

    /// Whether reads are not judged by the index of the state that they show as well: never, but in this module's tests.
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

    /// A server has applied an entry.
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

    /// An operation is answered; a read with the value that it shows.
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

    /// Nobody will learn what became of an operation.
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

    /// A person's operation was refused at once: it is as though it had never been asked for.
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

/// An operation that is requested now.
fn operation(now: Time, (client, sequence): Which, wanted: Wanted<'_>) -> ClientOperation {
    let (kind, key, text) = match wanted {
        Wanted::Write(key, text) => (OperationKind::Write, key, Some(text)),
        Wanted::Append(key, text) => (OperationKind::Append, key, Some(text)),
        Wanted::Read(key) => (OperationKind::Read, key, None),
    };
    let (key, value) = (key.to_owned(), text.map(str::to_owned));
    ClientOperation { client, sequence, kind, key, value, asked_us: now, answered_us: None }
}

/// What a read was answered that nothing explains. `before` is the latest change that was answered before it was asked
/// for. The text keeps its released wording, which fingerprints include.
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

/// Milliseconds, to the microsecond.
fn at(text: &mut String, before: &str, moment: Option<Time>) {
    if let Some(Time(us)) = moment {
        // Writing to a text does not fail.
        let _ = write!(text, "{before} {}.{:03} ms", us / 1_000, us % 1_000);
    }
}

#[cfg(test)]
mod tests;
