//! The arguments of `raft-sim explore`.

use std::num::NonZeroUsize;
use std::ops::Range;
use std::path::PathBuf;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use raft_core::Rule;
use raft_sim::explore::{FeatureSet, Shares};

use super::harm::Sought;
use crate::args::values::{rule, seeds};
use crate::search::shards::{self, Shard};

/// Search random event orders for a violation and print the shortest counterexample found.
#[derive(clap::Args, Debug)]
#[command(after_help = help())]
pub(crate) struct Explore {
    /// Names of the rules to disable on all servers.
    #[arg(long, value_name = "RULE,...", value_delimiter = ',', value_parser = rule)]
    pub(super) rules_off: Vec<Rule>,
    /// Search goal: `violation`, `harm` (a client gets hurt), a property name, a goal name, or an expression such as `leaders > 1`.
    #[arg(long, value_name = "GOAL", default_value = "violation")]
    pub(super) goal: Sought,
    /// Seed for all random choices.
    #[arg(long, default_value = "0")]
    pub(super) seed: u64,
    /// Range of epochs; B is excluded. Default: 0..10000, or 0..250 with `--goal harm`, whose epochs are longer.
    /// With --merge, the files must cover it, and the default is the range that they name.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    pub(super) epochs: Option<Range<u64>>,
    /// Feature set to explore.
    #[arg(long, value_name = "FEATURES", value_parser = on())]
    pub(super) on: Option<FeatureSet>,
    /// Initial number of voters.
    #[arg(long)]
    pub(super) servers: Option<u32>,
    /// Number of additional servers that can be added as voters.
    #[arg(long)]
    pub(super) spares: Option<u32>,
    /// Maximum number of steps per run.
    #[arg(long)]
    pub(super) actions: Option<u32>,
    /// Share of the epochs for each strategy: swarm, weighted, macro steps, link priorities, coverage.
    #[arg(long, value_name = "N,N,N,N,N", value_parser = shares)]
    pub(super) shares: Option<[u32; 5]>,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(super) jobs: Option<NonZeroUsize>,
    /// Run only the epochs of shard I of N, counted from 0.
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    pub(super) shard: Shard,
    /// Run all epochs, even after a finding.
    #[arg(long)]
    pub(super) all: bool,
    /// Append one line of JSON per epoch to this file, and skip the epochs that it already contains.
    #[arg(long)]
    pub(super) out: Option<PathBuf>,
    /// Merge these result files instead of searching.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "out")]
    pub(super) merge: Vec<PathBuf>,
    /// Write the shortest counterexample to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    pub(super) story: Option<PathBuf>,
    /// Print one line of JSON per epoch instead of the counterexample.
    #[arg(long)]
    pub(super) json: bool,
}

const HELP: &str = "\
The search runs in epochs of 64 runs. An epoch depends only on the arguments and its number, so the result is the same \
for any number of threads or shards. The search stops after the first epoch with a finding, unless --all is given, and \
prints the shortest counterexample of that epoch. The default for --on is `rule`.

A --goal may be a state instead of a violation: two_leaders, split_vote_thrice, overwritten_entry, leader_without_contact, \
figure_8_c, or an expression such as 'any(L: L.leads and L.term < term) and committed > 1' (docs/goals.md).
The exit code is then 0 if the state was reached, and 1 otherwise.";

fn help() -> String {
    let options = "--on all --all --epochs 0..1000000";
    format!("{HELP}\n\n{}", shards::examples("explore", options, &format!("explore {options} --merge")))
}

/// The parser for `--on`, which takes the name of a feature set.
fn on() -> impl TypedValueParser<Value = FeatureSet> {
    let about = [
        "the features that expose a single disabled rule fastest",
        "elections, writes, crashes, and lost and duplicated messages",
        "`plain` plus Pre-Vote, CheckQuorum, leases, snapshots, membership changes and clock drift",
        "several configurations: with and without optional features, different cluster sizes, slow disks",
    ];
    let values = FeatureSet::ALL.iter().zip(about).map(|((name, _), about)| PossibleValue::new(*name).help(about));
    PossibleValuesParser::new(values)
        .map(|name| FeatureSet::ALL.iter().find(|(known, _)| *known == name).map_or(FeatureSet::Rule, |&(_, on)| on))
}

pub(crate) fn shares(text: &str) -> Result<[u32; 5], String> {
    let numbers: Option<Vec<u32>> = text.split(',').map(|number| number.parse().ok()).collect();
    let shares = numbers.and_then(|numbers| <[u32; 5]>::try_from(numbers).ok());
    let fits =
        |shares: &[u32; 5]| shares.iter().any(|&share| share > 0) && shares.iter().all(|&share| share <= 1_000_000);
    shares
        .filter(fits)
        .ok_or_else(|| "expected five whole numbers up to 1000000, not all 0, such as 20,10,60,5,5".to_owned())
}

/// Builds `Shares` from the five numbers of `--shares`.
pub(crate) const fn shares_of([swarm, weighted, macros, priorities, coverage]: [u32; 5]) -> Shares {
    Shares { swarm, weighted, macros, priorities, coverage }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shares_are_five_numbers() {
        assert_eq!(shares("20,10,60,5,5"), Ok([20, 10, 60, 5, 5]));
        for text in ["", "1,2,3,4", "1,2,3,4,5,6", "0,0,0,0,0", "1,2,3,4,-5", "1,2,3,4,2000000", "a,b,c,d,e"] {
            assert!(shares(text).unwrap_err().contains("such as 20,10,60,5,5"), "{text}");
        }
    }
}
