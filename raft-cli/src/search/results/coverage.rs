//! The seeds or epochs that stored results cover. Memory grows with the results, never with a range.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};

use super::Stored;
use crate::search::shards::Shard;
use crate::shared::output::counted;

#[derive(Default)]
pub(crate) struct Coverage {
    results: BTreeMap<u64, Summary>,
    /// The seed or epoch ranges that the results were planned to cover.
    planned: BTreeSet<[u64; 2]>,
    /// The span of seeds or epochs in each file from version 0.1.3 or earlier, which stores no planned range. A number
    /// that is missing within a span reveals a missing shard.
    old_spans: BTreeMap<PathBuf, [u64; 2]>,
}

/// The parts of a result that a repeated run must reproduce. See [`Stored`].
struct Summary {
    digest: String,
    fingerprint: Option<(String, String)>,
}

impl Summary {
    /// Describes how `earlier`, a result for the same seed or epoch, differs.
    fn conflict_with(&self, earlier: &Self) -> Option<String> {
        if let (Some((release, own)), Some((earlier_release, other))) = (&self.fingerprint, &earlier.fingerprint)
            && release == earlier_release
            && own != other
        {
            return Some(format!("conflicting fingerprints: {own} and {other}"));
        }
        (self.digest != earlier.digest).then(|| format!("conflicting results: {} and {}", self.digest, earlier.digest))
    }
}

impl Coverage {
    /// Adds a result and returns whether it is new. A duplicate, as from a shard run twice, must match the first.
    pub(crate) fn add<T: Stored>(&mut self, path: &Path, line: &T) -> Result<bool, String> {
        let number = line.number();
        if let Some(range) = line.range() {
            self.planned.insert(range);
        } else {
            let [start, end] = self.old_spans.entry(path.into()).or_insert([number, number]);
            *start = number.min(*start);
            *end = number.saturating_add(1).max(*end);
        }
        let summary = Summary { digest: line.digest(), fingerprint: line.fingerprint() };
        if let Some(conflict) = self.results.get(&number).and_then(|earlier| summary.conflict_with(earlier)) {
            return Err(format!("{} {number} has {conflict}", T::UNIT));
        }
        Ok(self.results.insert(number, summary).is_none())
    }

    /// The shard's seeds or epochs that have no result yet: their count, and an iterator over them.
    pub(crate) fn remaining(&self, range: &Range<u64>, shard: Shard) -> (u64, impl Iterator<Item = u64>) {
        let numbers = shard.within(range);
        let done = self.results.range(range.clone()).filter(|&(&number, _)| shard.holds(number)).count();
        let count = numbers.size_hint().0 - done;
        (count as u64, numbers.filter(|number| !self.results.contains_key(number)))
    }

    /// Describes the results that are missing from `required`, if any. By default, the recorded ranges are required.
    pub(crate) fn missing<T: Stored>(&self, required: Option<&Range<u64>>) -> Option<String> {
        let ranges: BTreeSet<[u64; 2]> = match required {
            Some(range) => [[range.start, range.end]].into(),
            None => self.planned.iter().chain(self.old_spans.values()).copied().collect(),
        };
        let (mut count, mut first, mut counted_until) = (0, None, 0);
        for [start, end] in ranges {
            // The ranges are sorted by their starts, and may overlap.
            let mut range = start.max(counted_until)..end;
            if !range.is_empty() {
                count += end - range.start - self.results.range(range.clone()).count() as u64;
                first = first.or_else(|| range.find(|number| !self.results.contains_key(number)));
                counted_until = end;
            }
        }
        let (units, verb) = (counted(count, T::UNIT), if count == 1 { "is" } else { "are" });
        first.map(|first| format!("{units} {verb} missing, the first is {first}"))
    }
}
