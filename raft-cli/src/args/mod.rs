//! The command line.

mod help;
mod shards;
mod traces;

use std::num::NonZeroUsize;
use std::ops::Range;
use std::path::PathBuf;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use raft_core::Rule;
use raft_sim::explore::{FeatureSet, Shares, SmallWorld};
use raft_sim::soak::profiles::Plan;

pub(crate) use shards::Shard;
pub(crate) use traces::{Check, Open, TraceInput};

use crate::search::explore::harm::Sought;
use crate::shared::load::Source;
use crate::shared::output::escape;

/// The exit code when a property is violated, or progress that was owed was not made.
pub(crate) const EXIT_FAILS: u8 = 1;
/// The exit code when there is no verdict.
pub(crate) const EXIT_ERROR: u8 = 2;

/// Simulate Raft clusters and check their safety properties.
#[derive(Parser, Debug)]
#[command(name = "raft-sim", version, after_help = HELP)]
pub(crate) struct Args {
    #[command(subcommand)]
    pub(crate) task: Task,
}

impl Args {
    /// Parses the command line. Error messages quote arguments, so they are produced from an escaped copy.
    pub(crate) fn parse_or_exit() -> Self {
        let program = || help::with_groups(Self::command());
        let parsed = program().try_get_matches().and_then(|matches| Self::from_arg_matches(&matches));
        parsed.unwrap_or_else(|error| {
            let escaped = std::env::args_os().map(|argument| escape(argument.display()));
            program().try_get_matches_from(escaped).err().unwrap_or_else(|| clap::Error::new(error.kind())).exit()
        })
    }
}

const HELP: &str = "\
`raft-sim COMMAND --help` has the command's options and an example. The built page is the folder `dist` of a release, \
or of `cargo xtask build` (docs/install.md). Later versions of Go and Node.js work too.

Exit codes, unless a command's help names others: 0 all properties hold, 1 one does not or an expectation is not met, \
2 there is no verdict (an undecided check, nothing to check, wrong arguments, unreadable files, output closed before a \
violation was found).";

#[derive(Subcommand, Debug)]
pub(crate) enum Task {
    /// Run a scenario and print the result.
    Run(Run),
    /// Check a cluster's logs, or a trace from any Raft implementation.
    Check(Check),
    /// Print traces or logs of any known format as one `raft_trace`, ordered by causes.
    Convert(TraceInput),
    /// Show logs or a trace in the playground, served on 127.0.0.1.
    Open(Open),
    /// Start a cluster of real processes, with TCP and disks, and control it from the playground.
    Cluster(crate::cluster::Args),
    /// Run one server for `cluster`.
    #[command(hide = true)]
    ClusterServer(crate::cluster::ServerArgs),
    /// Run the tests of a Go lab in virtual time, with repeatable seeds.
    Lab(crate::own_raft::lab::Lab),
    /// Search for bugs in a Raft of any language, or run the stages of "Build your own Raft" on it.
    Test(crate::own_raft::test::Test),
    /// Search for the harm that a change of Raft does, and print its story.
    Whatif(crate::own_raft::whatif::WhatIfArgs),
    /// Write the skeleton of a Raft in Rust, Python or Go, for `test --stage`.
    New(crate::own_raft::new::New),
    /// Check lesson files, or grade completion codes.
    #[command(subcommand)]
    Lesson(crate::teach::lesson::Task),
    /// Decide whether Raft can produce typed logs, who can win, and which entries survive.
    Solve(crate::teach::solve::Solve),
    /// Run many randomly generated scenarios and report the result of each.
    #[command(after_help = soak_help())]
    Soak(Soak),
    /// Merge the result files of several soak runs.
    Merge(Merge),
    /// Measure how quickly random runs detect each disabled rule.
    #[command(after_help = RULES_HELP)]
    Rules(Rules),
    /// Search random event orders for a violation and print the shortest counterexample found.
    #[command(after_help = explore_help())]
    Explore(Explore),
    /// Measure how quickly `explore` detects each disabled rule.
    #[command(after_help = EXPLORE_RULES_HELP)]
    ExploreRules(ExploreRules),
    /// Check every event order of a small cluster, up to a number of steps.
    #[command(after_help = EXHAUST_HELP)]
    Exhaust(Exhaust),
    /// Remove inputs from a scenario while it still violates the same property.
    Shrink(Shrink),
    /// Draw the messages and decisions of a run as a sequence diagram.
    Show(Show),
    /// Draw the `raft` blocks and `<raft-figure>` tags of notes as SVG pictures.
    Figure(crate::teach::figure::Args),
    /// Print the JSON Schema of scenarios.
    Schema,
    /// Print the script with which a shell completes commands and options.
    Completions {
        /// The shell that loads the script (docs/install.md).
        shell: clap_complete::Shell,
    },
}

fn soak_help() -> String {
    let examples = shards::examples("soak", "--seeds 0..1000000 --faults swarm", "merge --seeds 0..1000000");
    format!("{SOAK_HELP}\n\n{examples}")
}

fn explore_help() -> String {
    let options = "--on all --all --epochs 0..1000000";
    format!("{EXPLORE_HELP}\n\n{}", shards::examples("explore", options, &format!("explore {options} --merge")))
}

const EXPLORE_HELP: &str = "\
The search runs in epochs of 64 runs. An epoch depends only on the arguments and its number, so the result is the same \
for any number of threads or shards. The search stops after the first epoch with a finding, unless --all is given, and \
prints the shortest counterexample of that epoch. The default for --on is `rule`.

A --goal may be a state instead of a violation: two_leaders, split_vote_thrice, overwritten_entry, leader_without_contact, \
figure_8_c, or an expression such as 'any(L: L.leads and L.term < term) and committed > 1' (docs/goals.md).
The exit code is then 0 if the state was reached, and 1 otherwise.";

const EXHAUST_HELP: &str = "\
The search is breadth-first, so a counterexample has the fewest possible steps. The summary states the bounds reached \
and the features not covered. A lost message is one that is never delivered, so a loss takes no step.
The exit code is 0 if no violation was found, even if the time or memory limit stopped the search. The result then \
reads \"undecided\".";

const RULES_HELP: &str = "\
Prints one line of JSON per rule. For each search it has the first seed, the number of runs, the CPU time, and the check \
that failed in the last run. The exit code is 1 if a search reached its limit.";

const EXPLORE_RULES_HELP: &str = "\
Prints one line of JSON per rule. For each search it has the seed, the numbers of runs and steps, the CPU time, the \
violated property, the number of steps after shrinking, and the time spent shrinking. The field `story` is the shortest \
counterexample, encoded as in a page link after #r=. The exit code is 1 if a search reached its limit.";

const SOAK_HELP: &str = "\
Prints one line of JSON per run, with its verdict. With --out, an interrupted soak resumes where it stopped. \
A file of other settings or of another version is refused. If no run fails but one is undecided, the exit code is 2.";

/// Run many randomly generated scenarios and report the result of each.
#[derive(clap::Args, Debug)]
pub(crate) struct Soak {
    /// Range of seeds; B is excluded.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    pub(crate) seeds: Range<u64>,
    /// Fault profile.
    #[arg(long, value_name = "PROFILE", default_value = "swarm", value_parser = plan())]
    pub(crate) faults: Plan,
    /// Duration of each run in virtual time, such as `60s`.
    #[arg(long, default_value = "60s", value_parser = duration_us)]
    pub(crate) duration: u64,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(crate) jobs: Option<NonZeroUsize>,
    /// Run only the seeds of shard I of N, counted from 0.
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    pub(crate) shard: Shard,
    /// Names of the rules to disable on all servers.
    #[arg(long, value_name = "RULE,...", value_delimiter = ',', value_parser = rule)]
    pub(crate) rules_off: Vec<Rule>,
    /// Version of the scenarios. With 3, servers replicate as those of raft-node do. From 2, repeated data fails a run.
    #[arg(long, value_name = "N", default_value = "1")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(raft_sim::Scenario::VERSION_MAX)))]
    pub(crate) scenario_version: u32,
    /// Append the results to this file, and skip the seeds that it already contains.
    #[arg(long)]
    pub(crate) out: Option<PathBuf>,
}

/// Measure how quickly random runs detect each disabled rule.
#[derive(clap::Args, Debug)]
pub(crate) struct Rules {
    /// Names of the rules to measure. Default: all.
    #[arg(value_name = "RULE", value_parser = rule)]
    pub(crate) rules: Vec<Rule>,
    /// Fault profile.
    #[arg(long, value_name = "PROFILE", default_value = "hunt", value_parser = plan())]
    pub(crate) faults: Plan,
    /// Duration of each run in virtual time, such as `60s`.
    #[arg(long, default_value = "10s", value_parser = duration_us)]
    pub(crate) duration: u64,
    /// Number of searches per rule. Their first seeds are a million apart.
    #[arg(long, default_value = "5")]
    pub(crate) searches: NonZeroUsize,
    /// Maximum number of runs per search.
    #[arg(long, default_value = "1000000", value_parser = clap::value_parser!(u64).range(1..=1_000_000))]
    pub(crate) runs_max: u64,
    /// Maximum CPU time per search.
    #[arg(long, default_value = "60s", value_parser = duration_us)]
    pub(crate) cpu_max: u64,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(crate) jobs: Option<NonZeroUsize>,
}

/// Search random event orders for a violation and print the shortest counterexample found.
#[derive(clap::Args, Debug)]
pub(crate) struct Explore {
    /// Names of the rules to disable on all servers.
    #[arg(long, value_name = "RULE,...", value_delimiter = ',', value_parser = rule)]
    pub(crate) rules_off: Vec<Rule>,
    /// Search goal: `violation`, `harm` (a client gets hurt), a property name, a goal name, or an expression such as `leaders > 1`.
    #[arg(long, value_name = "GOAL", default_value = "violation")]
    pub(crate) goal: Sought,
    /// Seed for all random choices.
    #[arg(long, default_value = "0")]
    pub(crate) seed: u64,
    /// Range of epochs; B is excluded. Default: 0..10000, or 0..250 with `--goal harm`, whose epochs are longer.
    /// With --merge, the files must cover it, and the default is the range that they name.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    pub(crate) epochs: Option<Range<u64>>,
    /// Feature set to explore.
    #[arg(long, value_name = "FEATURES", value_parser = on())]
    pub(crate) on: Option<FeatureSet>,
    /// Initial number of voters.
    #[arg(long)]
    pub(crate) servers: Option<u32>,
    /// Number of additional servers that can be added as voters.
    #[arg(long)]
    pub(crate) spares: Option<u32>,
    /// Maximum number of steps per run.
    #[arg(long)]
    pub(crate) actions: Option<u32>,
    /// Share of the epochs for each strategy: swarm, weighted, macro steps, link priorities, coverage.
    #[arg(long, value_name = "N,N,N,N,N", value_parser = shares)]
    pub(crate) shares: Option<[u32; 5]>,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(crate) jobs: Option<NonZeroUsize>,
    /// Run only the epochs of shard I of N, counted from 0.
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    pub(crate) shard: Shard,
    /// Run all epochs, even after a finding.
    #[arg(long)]
    pub(crate) all: bool,
    /// Append one line of JSON per epoch to this file, and skip the epochs that it already contains.
    #[arg(long)]
    pub(crate) out: Option<PathBuf>,
    /// Merge these result files instead of searching.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "out")]
    pub(crate) merge: Vec<PathBuf>,
    /// Write the shortest counterexample to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    pub(crate) story: Option<PathBuf>,
    /// Print one line of JSON per epoch instead of the counterexample.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Check every event order of a small cluster, up to a number of steps.
#[derive(clap::Args, Debug)]
pub(crate) struct Exhaust {
    /// Number of servers, 1 to 4.
    #[arg(long, default_value = "3")]
    pub(crate) servers: u32,
    /// Maximum number of steps.
    #[arg(long, default_value = "10", value_parser = clap::value_parser!(u32).range(1..=i64::from(SmallWorld::DEPTH_MAX)))]
    pub(crate) depth: u32,
    /// Names of the rules to disable on all servers.
    #[arg(long, value_name = "RULE,...", value_delimiter = ',', value_parser = rule)]
    pub(crate) rules_off: Vec<Rule>,
    /// Highest term in which a server can start an election, 1 to 7.
    #[arg(long, default_value = "3")]
    pub(crate) terms: u32,
    /// Maximum number of client writes.
    #[arg(long, default_value = "1")]
    pub(crate) writes: u32,
    /// Maximum number of crashes.
    #[arg(long, default_value = "0")]
    pub(crate) crashes: u32,
    /// Maximum number of duplicated messages.
    #[arg(long, default_value = "0")]
    pub(crate) duplicates: u32,
    /// Make each new leader append a no-op entry.
    #[arg(long)]
    pub(crate) noop: bool,
    /// Disable symmetry reduction: count states that differ only in server ids separately.
    #[arg(long)]
    pub(crate) no_symmetry: bool,
    /// Memory limit for the states, such as `512MB` or `8GB`.
    #[arg(long, value_name = "SIZE", default_value = "2GB", value_parser = size)]
    pub(crate) memory: u64,
    /// Time limit, such as `10min`.
    #[arg(long, value_name = "TIME", default_value = "10min", value_parser = duration_us)]
    pub(crate) time: u64,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(crate) jobs: Option<NonZeroUsize>,
    /// Write the shortest counterexample to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    pub(crate) story: Option<PathBuf>,
    /// Print JSON instead of text: one line per completed depth, and one for the result.
    #[arg(long)]
    pub(crate) json: bool,
}

/// A number of bytes.
fn size(text: &str) -> Result<u64, String> {
    const UNITS: [(&str, u64); 3] = [("kB", 1_000), ("MB", 1_000_000), ("GB", 1_000_000_000)];
    let found = UNITS.iter().find_map(|&(unit, bytes)| Some((text.strip_suffix(unit)?, bytes)));
    let parsed = found.and_then(|(number, bytes)| number.trim_end().parse::<u64>().ok()?.checked_mul(bytes));
    let expected = || "expected a whole number and a unit: kB, MB or GB, such as 8GB; at most 1000000GB".to_owned();
    parsed.filter(|&bytes| bytes <= 1_000_000_000_000_000).ok_or_else(expected)
}

/// What there is in a search, by its name.
fn on() -> impl TypedValueParser<Value = FeatureSet> {
    let about = [
        "the features that expose a single disabled rule fastest",
        "elections, writes, crashes, and lost and duplicated messages",
        "`plain` plus Pre-Vote, CheckQuorum, leases, snapshots, membership changes and clock drift",
        "several configurations: with and without optional features, different cluster sizes, slow disks",
    ];
    let values = FeatureSet::ALL.iter().zip(about).map(|((name, _), about)| PossibleValue::new(*name).help(about));
    // Whatever else is not let through.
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

/// Measure how quickly `explore` detects each disabled rule.
#[derive(clap::Args, Debug)]
pub(crate) struct ExploreRules {
    /// Names of the rules to measure. Default: all.
    #[arg(value_name = "RULE", value_parser = rule)]
    pub(crate) rules: Vec<Rule>,
    /// Range of seeds, with one search per rule and seed; B is excluded.
    #[arg(long, value_name = "A..B", default_value = "0..20", value_parser = seeds)]
    pub(crate) seeds: Range<u64>,
    /// Maximum CPU time per search.
    #[arg(long, default_value = "10s", value_parser = duration_us)]
    pub(crate) cpu_max: u64,
    /// Search for harm instead of a violation.
    #[arg(long, conflicts_with = "shares")]
    pub(crate) harm: bool,
    /// With --harm, search scenarios of version 2, whose heartbeats are empty.
    #[arg(long, requires = "harm")]
    pub(crate) empty_heartbeats: bool,
    /// Share of the epochs for each strategy: swarm, weighted, macro steps, link priorities, coverage.
    #[arg(long, value_name = "N,N,N,N,N", value_parser = shares)]
    shares: Option<[u32; 5]>,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    pub(crate) jobs: Option<NonZeroUsize>,
}

impl ExploreRules {
    pub(crate) fn shares(&self) -> Shares {
        self.shares.map_or_else(Shares::default, shares_of)
    }
}

/// The shares as they stand on the command line.
pub(crate) const fn shares_of([swarm, weighted, macros, priorities, coverage]: [u32; 5]) -> Shares {
    Shares { swarm, weighted, macros, priorities, coverage }
}

/// Remove inputs from a scenario while it still violates the same property.
#[derive(clap::Args, Debug)]
pub(crate) struct Shrink {
    #[command(flatten)]
    pub(crate) source: Source,
    /// Virtual time within which the violation must occur. Default: 60s, or a link's moment if that is later.
    #[arg(long, value_parser = duration_us)]
    pub(crate) until: Option<u64>,
    /// Write the reduced scenario to this file instead of standard output.
    #[arg(long)]
    pub(crate) out: Option<PathBuf>,
}

/// Merge the result files of several soak runs.
#[derive(clap::Args, Debug)]
pub(crate) struct Merge {
    /// Result files of `soak`. Each must contain at least one result.
    #[arg(required = true)]
    pub(crate) results: Vec<PathBuf>,
    /// Range of seeds that the files must cover with each setting; B is excluded. Default: the range that they name.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    pub(crate) seeds: Option<Range<u64>>,
}

/// A plan by its name.
fn plan() -> impl TypedValueParser<Value = Plan> {
    let values = Plan::ALL.iter().map(|plan| PossibleValue::new(plan.name()).help(plan.about()));
    // Whatever else is not let through.
    PossibleValuesParser::new(values)
        .map(|name| Plan::ALL.iter().copied().find(|plan| plan.name() == name).unwrap_or(Plan::Calm))
}

/// The largest range of seeds.
const SEEDS_MAX: u64 = 1_000_000_000;

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let parse = || {
        let (first, end) = text.split_once("..")?;
        Some(first.parse().ok()?..end.parse().ok()?)
    };
    let fits =
        |seeds: &Range<u64>| seeds.start < seeds.end && seeds.end <= 1 << 53 && seeds.end - seeds.start <= SEEDS_MAX;
    let expected = "expected A..B with A below B, at most 2^53, and at most a billion seeds, such as 0..1000";
    parse().filter(fits).ok_or_else(|| expected.to_owned())
}

pub(crate) fn rule(name: &str) -> Result<Rule, String> {
    let found = Rule::ALL.iter().find(|rule| rule.name() == name);
    let names = || Rule::ALL.iter().map(|rule| rule.name()).collect::<Vec<_>>().join(", ");
    found.copied().ok_or_else(|| format!("expected one of {}", names()))
}

/// Run a scenario and print the result.
#[derive(clap::Args, Debug)]
pub(crate) struct Run {
    #[command(flatten)]
    pub(crate) source: Source,
    /// Override the seed of the scenario.
    #[arg(long, value_parser = clap::value_parser!(u64).range(..1 << 53))]
    pub(crate) seed: Option<u64>,
    /// Duration in virtual time, such as `90s`, `250ms` or `10min`. Default: 60s, or a link's moment if that is later.
    #[arg(long, value_parser = duration_us)]
    pub(crate) until: Option<u64>,
    /// Write a trace (docs/trace.md) to this file. With `-`, the trace goes to standard output and the result to
    /// standard error.
    #[arg(long, value_name = "FILE")]
    pub(crate) trace: Option<PathBuf>,
    /// Continue after a violation, and report the harm that follows. No later violation is reported.
    #[arg(long)]
    pub(crate) continue_after_violation: bool,
    /// Print the result as one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Draw the messages and decisions of a run as a sequence diagram.
#[derive(clap::Args, Debug)]
pub(crate) struct Show {
    #[command(flatten)]
    pub(crate) source: Source,
    /// Override the seed of the scenario.
    #[arg(long, value_parser = clap::value_parser!(u64).range(..1 << 53))]
    pub(crate) seed: Option<u64>,
    /// Start of the interval to draw. Default: 0s, or without --until, 2s before a link's moment.
    #[arg(long, value_parser = duration_us)]
    pub(crate) from: Option<u64>,
    /// End of the interval to draw. Default: 2s, or a link's moment if that is later.
    #[arg(long, value_parser = duration_us)]
    pub(crate) until: Option<u64>,
    /// Output format.
    #[arg(long, value_enum, default_value_t = As::Text)]
    pub(crate) r#as: As,
    /// Continue after a violation to show its consequences. Later events are not checked.
    #[arg(long)]
    pub(crate) continue_after_violation: bool,
    /// Include timers and decisions that change nothing.
    #[arg(long)]
    pub(crate) all: bool,
}

#[derive(ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum As {
    /// Text with one column per server and one event per line.
    Text,
    /// A Mermaid sequence diagram, trimmed to the latest 50,000 characters.
    Mermaid,
}

/// A span of time, in microseconds.
pub(crate) fn duration_us(text: &str) -> Result<u64, String> {
    const UNITS: [(&str, u64); 5] =
        [("us", 1), ("ms", 1_000), ("min", 60_000_000), ("h", 3_600_000_000), ("s", 1_000_000)];
    let found = UNITS.iter().find_map(|&(unit, us)| Some((text.strip_suffix(unit)?, us)));
    let parsed = found.and_then(|(number, us)| multiply(number.trim_end(), us));
    let expected =
        "expected a number and a unit: us, ms, s, min or h, such as 90s or 1.5s; whole microseconds, at most 285 years";
    parsed.filter(|&us| us < 1 << 53).ok_or_else(|| expected.to_owned())
}

/// The product of a decimal number and a factor, if it is a whole number.
fn multiply(number: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let divisor = 10_u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let part = fraction.parse::<u64>().ok().filter(|_| !fraction.starts_with('+'))?.checked_mul(factor)?;
    whole.parse::<u64>().ok()?.checked_mul(factor)?.checked_add(part / divisor).filter(|_| part.is_multiple_of(divisor))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        Args::command().debug_assert();
    }

    #[test]
    fn seeds_and_shards_are_read_strictly() {
        assert_eq!(seeds("5..9"), Ok(5..9));
        for text in ["", "5", "9..5", "5..5", "0..9007199254740993", "0..2000000000", "a..b", "0..=4"] {
            assert!(seeds(text).is_err(), "{text}");
        }
        let shards: Vec<Shard> = ["0/3", "1/3", "2/3"].iter().map(|text| text.parse().unwrap()).collect();
        for seed in 0..20 {
            assert_eq!(shards.iter().filter(|shard| shard.holds(seed)).count(), 1, "{seed}");
        }
        for shard in shards.into_iter().chain([format!("1/{}", u64::MAX).parse().unwrap()]) {
            for range in [0..9, 1..2, 5..20] {
                assert!(shard.within(&range).eq(range.filter(|&seed| shard.holds(seed))), "{shard:?}");
            }
        }
        for text in ["", "3/3", "0/0", "1", "-1/3", "1/3/5"] {
            assert!(text.parse::<Shard>().is_err(), "{text}");
        }
    }

    #[test]
    fn shares_are_five_numbers() {
        assert_eq!(shares("20,10,60,5,5"), Ok([20, 10, 60, 5, 5]));
        for text in ["", "1,2,3,4", "1,2,3,4,5,6", "0,0,0,0,0", "1,2,3,4,-5", "1,2,3,4,2000000", "a,b,c,d,e"] {
            assert!(shares(text).unwrap_err().contains("such as 20,10,60,5,5"), "{text}");
        }
    }

    #[test]
    fn sizes_have_units() {
        for (text, bytes) in [("1kB", 1_000), ("512MB", 512_000_000), ("8 GB", 8_000_000_000)] {
            assert_eq!(size(text), Ok(bytes));
        }
        for text in ["", "5", "GB", "-1GB", "1.5GB", "8TB", "99999999999999999999kB", "1000001GB"] {
            assert!(size(text).unwrap_err().contains("a unit: kB, MB or GB"), "{text}");
        }
    }

    #[test]
    fn spans_may_have_a_fraction() {
        for (text, us) in [("1.5s", 1_500_000), ("0.001ms", 1), ("1.05 min", 63_000_000)] {
            assert_eq!(duration_us(text), Ok(us));
        }
        for text in ["1.5us", "1.s", ".s", "1.+5s", "1.2.3s", "1.00000000000000000000001s"] {
            assert!(duration_us(text).unwrap_err().contains("such as 90s or 1.5s"), "{text}");
        }
    }

    #[test]
    fn spans_have_units() {
        for (text, us) in
            [("7us", 7), ("250ms", 250_000), ("90s", 90_000_000), ("10 min", 600_000_000), ("2h", 7_200_000_000)]
        {
            assert_eq!(duration_us(text), Ok(us));
        }
        for text in ["", "s", "5", "-1s", "5 days", "9007199254740992us", "99999999999999999999s"] {
            assert!(duration_us(text).unwrap_err().contains("a unit: us, ms, s"), "{text}");
        }
    }
}
