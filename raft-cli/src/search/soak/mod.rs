//! `raft-sim soak`: generates one random run per seed, and reports the verdict of each.

pub(crate) mod outcome;

use std::collections::BTreeMap;
use std::io::Write;
use std::num::NonZeroUsize;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use raft_core::Rule;
use raft_sim::Property;
use raft_sim::soak::profiles::{Plan, Planned};

use crate::args::values::{duration_us, rule, seeds};
use crate::search::results::{self, Coverage, Experiment, Stored};
use crate::search::shards::{self, Shard};
use crate::shared::error::Error;
use crate::shared::interrupt::until_interrupted;
use crate::shared::output::{escape, stderr};
use crate::shared::output_file::{Kind, OutputFile};
use crate::shared::parallel::in_parallel;
use crate::shared::progress::Progress;
use crate::{Verdict, write_line};
use outcome::{Ended, Outcome, Sum};

/// Run many randomly generated scenarios and report the result of each.
#[derive(clap::Args, Debug)]
#[command(after_help = help())]
pub(crate) struct Soak {
    /// Range of seeds; B is excluded.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Range<u64>,
    /// Fault profile.
    #[arg(long, value_name = "PROFILE", default_value = "swarm", value_parser = plan())]
    faults: Plan,
    /// Duration of each run in virtual time, such as `60s`.
    #[arg(long, default_value = "60s", value_parser = duration_us)]
    duration: u64,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    jobs: Option<NonZeroUsize>,
    /// Run only the seeds of shard I of N, counted from 0.
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    shard: Shard,
    /// Names of the rules to disable on all servers.
    #[arg(long, value_name = "RULE,...", value_delimiter = ',', value_parser = rule)]
    rules_off: Vec<Rule>,
    /// Repeat the runs of an earlier release, whose results state this version. Default: the current Raft, or that of
    /// the results in --out.
    #[arg(long, value_name = "N")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(raft_sim::Scenario::VERSION)))]
    scenario_version: Option<u32>,
    /// Append the results to this file, and skip the seeds that it already contains.
    #[arg(long)]
    out: Option<PathBuf>,
}

const HELP: &str = "\
Prints one line of JSON per run, with its verdict. With --out, an interrupted soak resumes where it stopped. \
A file of other settings or of another version is refused. If no run fails but one is undecided, the exit code is 2.";

fn help() -> String {
    let examples = shards::examples("soak", "--seeds 0..1000000", "merge --seeds 0..1000000");
    format!("{HELP}\n\n{examples}")
}

/// Merge the result files of several soak runs.
#[derive(clap::Args, Debug)]
pub(crate) struct Merge {
    /// Result files of `soak`. Each must contain at least one result.
    #[arg(required = true)]
    results: Vec<PathBuf>,
    /// Range of seeds that the files must cover with each setting; B is excluded. Default: the range that they name.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
}

/// The parser for `--faults`, which takes the name of a fault profile.
pub(crate) fn plan() -> impl TypedValueParser<Value = Plan> {
    let values = Plan::ALL.iter().map(|plan| PossibleValue::new(plan.name()).help(plan.about()));
    PossibleValuesParser::new(values)
        .map(|name| Plan::ALL.iter().copied().find(|plan| plan.name() == name).unwrap_or(Plan::Calm))
}

/// Before a soak resumes, at most this many results of version 0.1.3 or earlier are run again to verify their settings.
const REPEATED_MAX: usize = 8;
const RESUME_REMEDY: &str = "Use the same settings and version, or another file for --out";

pub(crate) fn soak(args: &Soak) -> Result<Verdict, Error> {
    let version = args.scenario_version.unwrap_or_else(|| results::scenario_version::<Outcome>(args.out.as_deref()));
    let experiment = with_faults(Experiment::new(&args.rules_off), args.faults.name(), args.duration, version);
    let path = args.out.as_deref().unwrap_or(Path::new("-"));
    let (mut sum, stored) = resume(path, args, &experiment)?;
    let mut file = OutputFile::open(path, Kind::Results, &[])?;

    let (count, seeds) = stored.remaining(&args.seeds, args.shard);
    let progress = Progress::start(count, "runs");
    let work = |seed| run_seed(args, seed, version);
    let ended = in_parallel(args.jobs, until_interrupted(seeds), work, |mut outcome| {
        sum.add(&outcome);
        progress.advance(1);
        progress.set_status(&format!("{} failed", sum.failures()));
        outcome.experiment = Some(experiment.clone());
        outcome.range = Some([args.seeds.start, args.seeds.end]);
        write_line(&mut file, &outcome)?;
        // Flush each line, so that no finished run is lost if the command is killed.
        file.flush().map_err(Error::from)
    });
    drop(progress);
    let verdict = Verdict::from(sum.conclusion()).after(ended)?;
    write!(stderr(), "{sum}")?;
    Ok(verdict)
}

fn run_seed(args: &Soak, seed: u64, scenario_version: u32) -> Outcome {
    let mut planned = args.faults.run(seed, args.duration, &args.rules_off);
    planned.scenario.version = scenario_version;
    run_catching_panics(args.faults, &planned)
}

/// Executes one run and returns its outcome, even if the run panics.
pub(crate) fn run_catching_panics(plan: Plan, planned: &Planned) -> Outcome {
    // A panic is a bug in this program. Catch it, so that the other runs continue.
    catch_unwind(AssertUnwindSafe(|| run_planned(plan, planned)))
        .unwrap_or_else(|_| Outcome::of(plan, planned, Ended::Panicked))
}

fn run_planned(plan: Plan, planned: &Planned) -> Outcome {
    match planned.run() {
        Ok(completed) => Outcome::of_completed(plan, planned, &completed),
        Err(why) => Outcome::of(plan, planned, Ended::Unlivable { why: why.to_string() }),
    }
}

/// Adds to `experiment` the settings that, together with a seed, determine the generated scenario.
fn with_faults(experiment: Experiment, plan: &str, duration_us: u64, scenario_version: u32) -> Experiment {
    let duration = if duration_us.is_multiple_of(1_000_000) {
        format!("{}s", duration_us / 1_000_000)
    } else {
        format!("{duration_us}us")
    };
    experiment.with("faults", plan).with("duration", duration).with(results::SCENARIO_VERSION, scenario_version)
}

/// The fault settings of a result, which every version records.
fn faults_of(outcome: &Outcome) -> Experiment {
    with_faults(Experiment::default(), &outcome.plan, outcome.duration_us, outcome.scenario_version)
}

/// Reads the stored results of the requested seeds.
fn resume(path: &Path, args: &Soak, experiment: &Experiment) -> Result<(Sum, Coverage), Error> {
    let (mut sum, mut stored) = (Sum::default(), Coverage::default());
    let mut repeated = 0;
    results::resume(path, |outcome: Outcome| {
        outcome.experiment.as_ref().unwrap_or(&faults_of(&outcome)).require(experiment, RESUME_REMEDY)?;
        if outcome.experiment.is_none() && repeated < REPEATED_MAX {
            repeated += 1;
            require_same_run(args, &outcome)?;
        }
        if args.seeds.contains(&outcome.seed) && stored.add(path, &outcome)? {
            sum.add(&outcome);
        }
        Ok(())
    })?;
    Ok((sum, stored))
}

/// Runs the seed of a result from version 0.1.3 or earlier again, because such results do not record their disabled
/// rules. Fails if the run differs. A rule that does not affect the run goes unnoticed. `merge` makes no such check.
fn require_same_run(args: &Soak, old: &Outcome) -> Result<(), String> {
    // This version decides Linearizability for more histories than 0.1.3 did, so it may end the same run elsewhere.
    let may_end_elsewhere = old.undecided > 0 || old.property.as_deref() == Some(Property::Linearizability.name());
    if may_end_elsewhere || run_seed(args, old.seed, old.scenario_version).digest() == old.digest() {
        return Ok(());
    }
    let cause = "so --rules-off or the version differs";
    Err(format!(
        "the result is of another experiment: seed {} now gives another run, {cause}. {RESUME_REMEDY}",
        old.seed
    ))
}

/// `raft-sim merge`: prints the totals of several soaks, such as the shards of one soak.
///
/// All results must come from one version with one set of rules. Their fault settings may differ, and missing seeds are
/// counted separately for each setting.
pub(crate) fn merge(args: &Merge, out: &mut impl Write) -> Result<Verdict, Error> {
    let mut sum = Sum::default();
    let mut settings = BTreeMap::<Experiment, Coverage>::new();
    let mut first_raft = None;
    for path in &args.results {
        results::merge(path, |outcome: Outcome| {
            let faults = faults_of(&outcome);
            if let Some(raft) = outcome.experiment.clone().map(|experiment| experiment.without(&faults)) {
                let remedy = || format!("Merge it apart from the results at the start of {}", path.display());
                let (expected, remedy) = first_raft.get_or_insert_with(|| (raft.clone(), remedy()));
                raft.require(expected, remedy)?;
            }
            if settings.entry(faults).or_default().add(path, &outcome)? {
                sum.add(&outcome);
            }
            Ok(())
        })?;
    }
    write!(out, "{sum}")?;
    let mut verdict = Verdict::from(sum.conclusion());
    for (faults, coverage) in &settings {
        let missing = coverage.missing::<Outcome>(args.seeds.as_ref());
        if missing.is_some() && verdict == Verdict::Holds {
            verdict = Verdict::Undecided;
        }
        if settings.len() > 1 {
            writeln!(out, "{}: {}", escape(faults), missing.as_deref().unwrap_or("no seed is missing"))?;
        } else if let Some(missing) = missing {
            writeln!(out, "{missing}")?;
        }
    }
    Ok(verdict)
}
