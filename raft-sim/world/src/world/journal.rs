//! The journal: numbers the event records and keeps the most recent ones.

use std::collections::VecDeque;

use raft_core::Time;

use crate::scenario::input_error::InputError;
use crate::world::causes::PendingCauses;
use crate::world::record::{EventKind, Record};

/// Number of most recent event records that a world keeps.
pub const RECORDS_KEPT: usize = 20_000;

/// The latest records. Nothing in the world depends on it.
#[derive(Debug)]
pub(crate) struct Journal {
    records: VecDeque<Record>,
    /// The errors behind the `InputRefused` records, by record number: at most one per input of the scenario.
    input_errors: Vec<(u64, InputError)>,
    /// Only what is observed is counted: two runs of one scenario number alike when both are observed from the beginning.
    count: u64,
    observed: bool,
    links: PendingCauses,
}

impl Clone for Journal {
    /// The records themselves stay: a clone goes on counting where this one is.
    fn clone(&self) -> Self {
        Self {
            records: VecDeque::new(),
            input_errors: Vec::new(),
            count: self.count,
            observed: self.observed,
            links: self.links.clone(),
        }
    }
}

impl Journal {
    pub(crate) fn new() -> Self {
        Self {
            records: VecDeque::new(),
            input_errors: Vec::new(),
            count: 0,
            observed: true,
            links: PendingCauses::default(),
        }
    }

    pub(crate) fn observe(&mut self, observed: bool) {
        if observed != self.observed {
            // What was sent and set while nobody observed has no number.
            self.links = PendingCauses::default();
        }
        self.observed = observed;
    }

    /// Notes what may still bring something about.
    pub(crate) fn link(&mut self, note: impl FnOnce(&mut PendingCauses)) {
        if self.observed {
            note(&mut self.links);
        }
    }

    pub(crate) const fn observed(&self) -> bool {
        self.observed
    }

    /// The number of the latest record.
    pub(crate) const fn count(&self) -> u64 {
        self.count
    }

    /// Notes what happened; it is not even made when nobody observes.
    pub(crate) fn note(&mut self, at: Time, happening: impl FnOnce() -> EventKind) {
        if self.observed {
            self.push(at, happening());
        }
    }

    /// Stores the error behind the latest record.
    pub(crate) fn attach_input_error(&mut self, error: InputError) {
        if self.observed {
            self.input_errors.push((self.count, error));
        }
    }

    pub(crate) fn input_error(&self, record: u64) -> Option<&InputError> {
        let position = self.input_errors.binary_search_by_key(&record, |&(number, _)| number).ok()?;
        Some(&self.input_errors[position].1)
    }

    /// Not inlined: `note` is compiled for each of its callers.
    #[inline(never)]
    fn push(&mut self, at: Time, happening: EventKind) {
        self.count += 1;
        if self.records.len() == RECORDS_KEPT {
            self.records.pop_front();
        }
        let cause = self.links.link(self.count, &happening);
        self.records.push_back(Record { number: self.count, at, cause, happening });
    }

    /// Discards the records so far. Later ones go on counting.
    pub(crate) fn discard_records(&mut self) {
        self.records.clear();
    }

    /// The number of the latest record that is not kept any more.
    pub(crate) fn forgotten(&self) -> u64 {
        self.records.front().map_or(self.count, |record| record.number - 1)
    }

    /// How many bytes a clone of it takes, nearly.
    pub(crate) fn own_bytes(&self) -> usize {
        self.links.own_bytes()
    }

    /// The records with numbers above `number`, oldest first.
    pub(crate) fn since(&self, number: u64) -> impl Iterator<Item = &Record> {
        // The numbers have no gaps, so a record's number says where it stands.
        let skipped = number.saturating_sub(self.forgotten());
        self.records.iter().skip(usize::try_from(skipped).unwrap_or(usize::MAX))
    }
}
