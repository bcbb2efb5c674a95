//! `raft-sim rules`: measures how fast random runs detect each disabled rule.

use std::io::Write;
use std::num::NonZeroUsize;

use raft_core::Rule;
use raft_sim::soak::profiles::Plan;
use serde::Serialize;

use crate::args::values::{duration_us, rule};
use crate::measure::cpu_time::CpuTime;
use crate::measure::rule_searches::{Detection, search_each};
use crate::search::soak::outcome::{Kind, Outcome};
use crate::search::soak::{plan, run_catching_panics};
use crate::shared::error::Error;
use crate::shared::interrupt::interrupted;
use crate::{Verdict, write_line};

/// Measure how quickly random runs detect each disabled rule.
#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub(crate) struct Rules {
    /// Names of the rules to measure. Default: all.
    #[arg(value_name = "RULE", value_parser = rule)]
    rules: Vec<Rule>,
    /// Fault profile.
    #[arg(long, value_name = "PROFILE", default_value = "hunt", value_parser = plan())]
    faults: Plan,
    /// Duration of each run in virtual time, such as `60s`.
    #[arg(long, default_value = "10s", value_parser = duration_us)]
    duration: u64,
    /// Number of searches per rule. Their first seeds are a million apart.
    #[arg(long, default_value = "5")]
    searches: NonZeroUsize,
    /// Maximum number of runs per search.
    #[arg(long, default_value = "1000000", value_parser = clap::value_parser!(u64).range(1..=1_000_000))]
    runs_max: u64,
    /// Maximum CPU time per search.
    #[arg(long, default_value = "60s", value_parser = duration_us)]
    cpu_max: u64,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    jobs: Option<NonZeroUsize>,
}

const HELP: &str = "\
Prints one line of JSON per rule. For each search it has the first seed, the number of runs, the CPU time, and the check \
that failed in the last run. The exit code is 1 if a search reached its limit.";

/// The results of all searches for one disabled rule.
#[derive(Serialize, Debug)]
struct Searched {
    rule: Rule,
    plan: &'static str,
    /// The planned duration of each run, in microseconds of virtual time.
    duration_us: u64,
    searches: Vec<Search>,
}

/// One search, which runs consecutive seeds until a run fails or a limit is reached.
#[derive(Clone, Serialize, Debug)]
struct Search {
    first_seed: u64,
    /// The number of runs, including the last.
    runs: u64,
    /// The number of runs without a verdict. They may hide a violation.
    undecided: u64,
    /// The total CPU time of the runs, in milliseconds.
    cpu_ms: u64,
    /// Why the last run failed: a property's name, `Progress`, or a sentence. `None` if no run failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    caught_by: Option<String>,
}

impl Detection for Search {
    fn has_detected(&self) -> bool {
        self.caught_by.is_some()
    }
}

/// The distance between the first seeds of consecutive searches.
const BETWEEN_SEARCHES: u64 = 1_000_000;

pub(crate) fn rules(args: &Rules, out: &mut impl Write) -> Result<Verdict, Error> {
    let search = |rule, number| Ok(search(args, rule, number * BETWEEN_SEARCHES));
    search_each(&args.rules, 0..args.searches.get() as u64, args.jobs, search, |rule, searches| {
        write_line(out, &Searched { rule, plan: args.faults.name(), duration_us: args.duration, searches })?;
        Ok(out.flush()?)
    })
}

fn search(args: &Rules, rule: Rule, first_seed: u64) -> Search {
    let begun = CpuTime::now();
    let given_up = |runs: u64| runs >= args.runs_max || begun.passed().as_micros() >= args.cpu_max.into();
    let mut runs = 0;
    let mut undecided = 0;
    let mut caught_by = None;
    while caught_by.is_none() && !given_up(runs) && !interrupted() {
        let outcome = run_catching_panics(args.faults, &args.faults.run(first_seed + runs, args.duration, &[rule]));
        caught_by = failure_reason(&outcome);
        undecided += u64::from(matches!(outcome.kind(), Kind::Undecided | Kind::Unlivable));
        runs += 1;
    }
    Search { first_seed, runs, undecided, cpu_ms: begun.passed().as_millis() as u64, caught_by }
}

/// Why a run failed, or `None` if it did not fail.
fn failure_reason(outcome: &Outcome) -> Option<String> {
    match outcome.kind() {
        Kind::Holds | Kind::Undecided | Kind::Unlivable => None,
        Kind::Violated => outcome.property.clone(),
        Kind::Stalled => Some("Progress".to_owned()),
        Kind::ExcessTraffic | Kind::Panicked => outcome.why.clone(),
    }
}
