//! Shorthands for entries, members and options in tests.

use crate::Setup;
use raft_core::{Change, Command, Entries, Entry, Payload, Rule, RuleSet, ServerId, Term};

/// Entries with the given terms, as the paper draws a log. Each entry's command is the text `index.term`.
#[must_use]
pub fn entries(terms: &[u64]) -> Vec<Entry> {
    let numbered = terms.iter().enumerate();
    numbered.map(|(at, &term)| Entry::command(Term(term), format!("{}.{term}", at + 1).as_str())).collect()
}

/// Entries of one term at the given indexes, with the same commands as [`entries`].
#[must_use]
pub fn entries_of(term: u64, indexes: std::ops::RangeInclusive<u64>) -> Entries {
    let payload = |index: u64| Payload::Command(Command::from(format!("{index}.{term}").as_str()));
    Entries::new(Term(term), indexes.map(payload))
}

/// The number of random runs: `count`, or 1 under Miri, which is hundreds of times slower.
#[must_use]
pub const fn worlds(count: u64) -> u64 {
    if cfg!(miri) { 1 } else { count }
}

/// Converts numbers to server ids.
#[must_use]
pub fn ids(ids: &[u32]) -> Vec<ServerId> {
    ids.iter().copied().map(ServerId).collect()
}

/// A membership change to these voters and learners, without a catch-up phase.
#[must_use]
pub fn to(voters: &[u32], learners: &[u32]) -> Change {
    Change { voters: ids(voters), learners: ids(learners), catch_up: false, stays_joint: false }
}

/// A membership change to these voters that stays in joint consensus.
#[must_use]
pub fn staying_joint(voters: &[u32]) -> Change {
    Change { stays_joint: true, ..to(voters, &[]) }
}

/// Options that reproduce the paper's figures: no no-op entries, one entry per append, and one entry in flight.
#[must_use]
pub fn as_in_the_figures() -> Setup {
    Setup { noop_on_election: false, entries_per_append_max: 1, entries_in_flight_max: 1, ..Setup::default() }
}

/// Returns `options` with `rule` disabled.
#[must_use]
pub fn without(rule: Rule, options: Setup) -> Setup {
    Setup { disabled: RuleSet::from_iter([rule]), ..options }
}
