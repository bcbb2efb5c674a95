//! An experiment: the effective settings and the program version that produced a result.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use raft_core::Rule;
use serde::{Deserialize, Serialize};

/// The versions in which a seed and a scenario version give the same run as in this version. Their results can be
/// resumed and merged.
const VERSIONS_WITH_SAME_RUNS: [&str; 4] = ["0.1.4", "0.1.5", "0.1.6", env!("CARGO_PKG_VERSION")];

/// Maps flag names to values. Settings with the same effect have the same text.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) struct Experiment(BTreeMap<String, String>);

impl Experiment {
    /// An experiment with this program's version and the given disabled rules.
    pub(crate) fn new(rules_off: &[Rule]) -> Self {
        let names: BTreeSet<&str> = rules_off.iter().map(|rule| rule.name()).collect();
        let rules = if names.is_empty() { "none".to_owned() } else { Vec::from_iter(names).join(",") };
        Self::default().with("version", env!("CARGO_PKG_VERSION")).with("rules-off", rules)
    }

    pub(crate) fn with(mut self, flag: &str, value: impl ToString) -> Self {
        self.0.insert(flag.to_owned(), value.to_string());
        self
    }

    pub(crate) fn get(&self, flag: &str) -> Option<&str> {
        self.0.get(flag).map(String::as_str)
    }

    /// Removes the settings that `part` contains.
    pub(crate) fn without(mut self, part: &Self) -> Self {
        self.0.retain(|flag, _| !part.0.contains_key(flag));
        self
    }

    /// Returns an error that lists every difference from `expected`. Settings that `self` does not record are ignored.
    pub(crate) fn require(&self, expected: &Self, remedy: &str) -> Result<(), String> {
        let difference = |(flag, found): (&String, &String)| {
            let expected = expected.0.get(flag).map_or("no such setting", String::as_str);
            let has_same_runs = flag == "version"
                && [found.as_str(), expected].iter().all(|version| VERSIONS_WITH_SAME_RUNS.contains(version));
            (found != expected && !has_same_runs).then(|| format!("--{flag} is {found}, expected {expected}"))
        };
        let differences: Vec<String> = self.0.iter().filter_map(difference).collect();
        if differences.is_empty() {
            return Ok(());
        }
        Err(format!("the result is of another experiment: {}. {remedy}", differences.join("; ")))
    }
}

impl fmt::Display for Experiment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flags: Vec<String> = self.0.iter().map(|(flag, value)| format!("--{flag} {value}")).collect();
        f.write_str(&flags.join(" "))
    }
}
