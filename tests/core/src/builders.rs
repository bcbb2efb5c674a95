//! Short ways to write entries, members and options in tests.

use raft_core::{Change, Command, Entries, Entry, Options, Payload, Rule, RuleSet, ServerId, Term};

/// Entries as the paper draws them: by their terms. Each carries its term and index as its command.
#[must_use]
pub fn entries(terms: &[u64]) -> Vec<Entry> {
    let numbered = terms.iter().enumerate();
    numbered.map(|(at, &term)| Entry::command(Term(term), format!("{}.{term}", at + 1).as_str())).collect()
}

/// The entries of a term that stand at these indexes, as [`entries`] has them.
#[must_use]
pub fn entries_of(term: u64, indexes: std::ops::RangeInclusive<u64>) -> Entries {
    let payload = |index: u64| Payload::Command(Command::from(format!("{index}.{term}").as_str()));
    Entries::new(Term(term), indexes.map(payload))
}

/// So many worlds that are moved at random; under Miri, which takes hundreds of times as long, one.
#[must_use]
pub const fn worlds(count: u64) -> u64 {
    if cfg!(miri) { 1 } else { count }
}

/// Servers by their numbers.
#[must_use]
pub fn ids(ids: &[u32]) -> Vec<ServerId> {
    ids.iter().copied().map(ServerId).collect()
}

/// A change to these members that waits for nobody.
#[must_use]
pub fn to(voters: &[u32], learners: &[u32]) -> Change {
    Change { voters: ids(voters), learners: ids(learners), catch_up: false, stays_joint: false }
}

/// Options for the paper's figures: no entry appears that the figure does not show, and entries travel one by one, each
/// after the answer to the one before.
#[must_use]
pub fn as_in_the_figures() -> Options {
    Options { noop_on_election: false, entries_per_append_max: 1, entries_in_flight_max: 1, ..Options::default() }
}

/// The same options without a rule.
#[must_use]
pub fn without(rule: Rule, options: Options) -> Options {
    Options { broken: RuleSet::from_iter([rule]), ..options }
}
