//! Divides the slow tests into a fixed part, which every CI run includes, and three shards.
//!
//! tests/browser/tiers.ts names the fixed browser tests, and Playwright divides the others.

use std::collections::BTreeSet;
use std::fmt;

/// Every shard runs the slow Rust tests and test files whose names have one of these prefixes. These tests cover
/// the stored data of releases, and guards against untrusted input.
const FIXED: [&str; 11] = [
    "releases",
    "released_runs",
    "test_releases.py",
    "progress-merge.slow.",
    "trace_fuzz::",
    "figure_fuzz::",
    "fuzz",
    "untrusted::",
    "connections::",
    "output_files::",
    "cluster::the_routes_refuse_other_sites",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shard {
    One,
    Two,
    Three,
}

impl Shard {
    pub(super) const ALL: [Self; 3] = [Self::One, Self::Two, Self::Three];

    /// Reads a name such as `2/3`.
    pub(crate) fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|shard| shard.to_string() == name)
    }

    /// Selects this shard's slow tests: those that match [`FIXED`], and every third of the rest. Tests with adjacent
    /// names often take equally long, so this balances the shards.
    pub(super) fn select<T: Ord>(self, slow_tests: BTreeSet<T>, name: impl Fn(&T) -> &str) -> BTreeSet<T> {
        let is_fixed = |test: &T| FIXED.iter().any(|start| name(test).starts_with(start));
        let (mut selected, others): (BTreeSet<T>, _) = slow_tests.into_iter().partition(is_fixed);
        selected.extend(others.into_iter().skip(self as usize).step_by(Self::ALL.len()));
        selected
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/{}", *self as usize + 1, Self::ALL.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_is_fixed_or_in_exactly_one_shard() {
        let tests = BTreeSet::from(["a", "b", "releases::old", "s", "t"]);
        let shards = Shard::ALL.map(|shard| Vec::from_iter(shard.select(tests.clone(), |name| name)).join(" "));
        assert_eq!(shards, ["a releases::old t", "b releases::old", "releases::old s"]);
    }
}
