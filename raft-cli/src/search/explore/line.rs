//! The result of one epoch (a batch of runs) as a line of JSON, and the totals over all epochs.

use std::collections::BTreeMap;

use raft_core::Rule;
use raft_sim::explore::Search;
use raft_sim::{Conclusion, Property, Scenario, ScenarioError};
use serde::{Deserialize, Serialize};

use crate::search::results::{Experiment, SCENARIO_VERSION, Stored};
use crate::shared::output::{counted, note};

const HARM_STRATEGY: &str = "sentences";

#[derive(Clone, Default, Serialize, Deserialize, Debug)]
pub(super) struct Line {
    /// The search's command-line flags, as the user gave them.
    pub(super) search: String,
    epoch: u64,
    strategy: String,
    runs: u64,
    actions: u64,
    /// The number of distinct states, if the strategy counts them.
    states: u64,
    /// How many runs violated each property, or reached the goal.
    found: BTreeMap<String, u64>,
    /// The number of runs in which a check's limit may hide a finding.
    #[serde(default)]
    undecided: u64,
    /// The number of runs in which the check of the goal had nothing to examine.
    #[serde(default)]
    unchecked: u64,
    pub(super) experiment: Option<Experiment>,
    pub(super) range: Option<[u64; 2]>,
}

impl Line {
    pub(super) fn of_epoch(search: &Search, number: u64) -> Result<Self, ScenarioError> {
        let (epoch, undecided) = search.epoch_with_undecided(number)?;
        let mut found = BTreeMap::new();
        for one in &epoch.found {
            *found.entry(one.property.map_or("reached", Property::name).to_owned()).or_default() += 1;
        }
        let strategy = epoch.strategy.name().to_owned();
        Ok(Self {
            epoch: number,
            strategy,
            runs: epoch.runs,
            actions: epoch.actions,
            states: epoch.states,
            unchecked: epoch.unchecked,
            found,
            undecided,
            ..Self::default()
        })
    }

    pub(super) fn of_harm_epoch(search: &Search, number: u64) -> Result<Self, ScenarioError> {
        let (epoch, undecided) = search.harm_epoch_with_undecided(number)?;
        let found =
            (!epoch.found.is_empty()).then(|| ("harm".to_owned(), epoch.found.len() as u64)).into_iter().collect();
        let strategy = HARM_STRATEGY.to_owned();
        Ok(Self {
            epoch: number,
            strategy,
            runs: epoch.runs,
            actions: epoch.moves,
            found,
            undecided,
            ..Self::default()
        })
    }
}

impl Stored for Line {
    const UNIT: &str = "epoch";
    const MERGE: &str = "explore --merge";
    const UNRECORDED: &str = "its version, --epochs or undecided runs";

    fn number(&self) -> u64 {
        self.epoch
    }

    fn scenario_version(&self) -> u32 {
        let setting = |flag| self.experiment.as_ref()?.get(flag);
        if let Some(version) = setting(SCENARIO_VERSION).and_then(|version| version.parse().ok()) {
            return version;
        }
        // Before 0.2.0, only the search for the harm of this rule ran on version 2.
        let is_on_version_2 =
            self.strategy == HARM_STRATEGY && self.search.contains(Rule::CommitOnlyWhatWasVerified.name());
        if is_on_version_2 { 2 } else { Scenario::FIRST_VERSION }
    }

    fn digest(&self) -> String {
        format!("{} findings in {} steps", self.found.values().sum::<u64>(), self.actions)
    }

    fn range(&self) -> Option<[u64; 2]> {
        self.range
    }
}

#[derive(Default)]
pub(super) struct Sum {
    epochs: u64,
    runs: u64,
    actions: u64,
    undecided: u64,
    unchecked: u64,
    found: BTreeMap<String, u64>,
    strategies: BTreeMap<String, StrategySum>,
    /// The lowest epoch with a finding.
    pub(super) first_find: Option<u64>,
}

#[derive(Default)]
struct StrategySum {
    epochs: u64,
    findings: u64,
}

impl Sum {
    pub(super) fn add(&mut self, line: &Line) {
        self.epochs += 1;
        self.runs += line.runs;
        self.actions += line.actions;
        self.undecided += line.undecided;
        self.unchecked += line.unchecked;
        let strategy = self.strategies.entry(line.strategy.clone()).or_default();
        strategy.epochs += 1;
        for (property, count) in &line.found {
            strategy.findings += count;
            *self.found.entry(property.clone()).or_default() += count;
        }
        if !line.found.is_empty() && self.first_find.is_none_or(|first| line.epoch < first) {
            self.first_find = Some(line.epoch);
        }
    }

    pub(super) fn findings(&self) -> u64 {
        self.found.values().sum()
    }

    /// The verdict on "no run reaches the goal".
    pub(super) const fn conclusion(&self) -> Conclusion {
        if self.first_find.is_some() {
            Conclusion::Violated
        } else if self.undecided > 0 {
            Conclusion::Undecided
        } else if self.runs == self.unchecked {
            Conclusion::NotChecked
        } else {
            Conclusion::Holds
        }
    }

    pub(super) fn report(&self) {
        note!("{}, {}, {}", counted(self.epochs, "epoch"), counted(self.runs, "run"), counted(self.actions, "step"));
        for (strategy, StrategySum { epochs, findings }) in &self.strategies {
            note!("  {strategy}: {}, {}", counted(*epochs, "epoch"), counted(*findings, "finding"));
        }
        for (property, count) in &self.found {
            note!("{} {property}", counted(*count, "time"));
        }
        if self.undecided > 0 {
            let runs_are = if self.undecided == 1 { "run is" } else { "runs are" };
            note!("{} {runs_are} undecided: the check of Linearizability reached its limit", self.undecided);
        }
        if self.runs == 0 {
            note!("not checked: there was no run. Choose --epochs and --shard so that an epoch is left");
        } else if self.conclusion() == Conclusion::NotChecked {
            note!("not checked: no run had the events that the goal needs. Try `--on all`, more --actions or --epochs");
        }
    }
}
