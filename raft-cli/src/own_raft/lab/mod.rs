//! `raft-sim lab`: runs a Go lab's own tests in virtual time, once per seed.
//!
//! `compile.rs` adapts the lab with the Go program in `overlay/` and the packages in `added/`, and compiles its tests.
//! `run.mjs` runs one seed in Node.js with the page's virtual clock, and `run.rs` judges the output and the trace. List
//! each new script or Go file in `embedded.rs`.
//!
//! The tests run as WebAssembly because a native run is not repeatable, even inside `testing/synctest`. That package's
//! clock also stops while a goroutine waits for a mutex that a sleeping goroutine holds.
//!
//! This command and the page both read a Raft's state with `added/raftstate/`, but find its fields differently:
//!
//! - The command matches field names, because the lab's tests control the run, and each server must be read from `Make`
//!   on. It records no messages, so without the fields it checks no property.
//! - The page watches how fields change, in a run that it controls. That needs code which already appends commands.
//!
//! Both methods are needed. Only names work for code that implements nothing but elections. Only watching finds an
//! unusual log, such as a slice of `ApplyMsg`.

mod compile;
mod embedded;
mod program;
mod run;

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use clap::value_parser;

use crate::Verdict;
use crate::shared::error::Error;
use crate::shared::interrupt::{self, interrupted, until_interrupted};
use crate::shared::output::note;
use crate::shared::parallel::in_parallel;
use crate::shared::progress::Progress;
use program::Program;
use run::{Run, Tests, check_outputs, kept_path, run_and_check};

const HELP: &str = "\
The same code, command and seed give the same run. Every run is traced and checked too (docs/go-lab.md). \
No file of the lab is changed. Ctrl+C stops and prints the summary.

Exit codes: 0 all runs passed, 1 a test failed or a property is violated, 2 there is no verdict, \
for example because no test could be traced.";

#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub(crate) struct Lab {
    /// Number of runs.
    #[arg(long, default_value_t = 10, value_parser = value_parser!(u32).range(1..=1_000_000))]
    times: u32,
    /// Seed of the first run.
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u32).range(..=4_000_000_000))]
    seed: u32,
    /// Number of parallel runs; by default, the number of processors.
    #[arg(long, value_parser = value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Folder for the output and traces of failed runs.
    #[arg(long, default_value = "raft-lab")]
    out: PathBuf,
    /// Keep the output and traces of passed runs too.
    #[arg(long)]
    keep: bool,
    /// Record no trace; only the tests decide.
    #[arg(long)]
    no_trace: bool,
    /// Stop a run that computes for this many seconds without waiting.
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u32).range(1..=86_400))]
    stall_seconds: u32,
    /// The test command: `go test` with its arguments, optionally after variables such as `DEBUG=1`.
    #[arg(last = true, required = true)]
    command: Vec<String>,
}

pub(crate) fn lab(args: &Lab, out: &mut impl Write) -> Result<Verdict, Error> {
    check_outputs(args)?;
    interrupt::catch_termination();
    note!("Compiling the tests to WebAssembly");
    let compiling = Progress::waiting("Compiling");
    let program = Program::compile(&args.command, !args.no_trace)
        .map_err(|error| if interrupted() { Error::Interrupted } else { error })?;
    drop(compiling);

    let started = Instant::now();
    // An error in one run stops the others.
    let stop = AtomicBool::new(false);
    let progress = Progress::start(args.times.into(), "runs");
    let mut runs = Vec::new();
    let mut report = |run: Option<Run>| {
        let Some(run) = run else { return Ok(()) };
        progress.advance(1);
        let written = run.write(out);
        runs.push(run);
        written
    };
    let work = in_parallel(
        args.jobs.and_then(|jobs| usize::from(jobs).try_into().ok()),
        until_interrupted(args.seed..args.seed + args.times),
        |seed| run_and_check(args, &program, seed, &stop),
        |run| run.and_then(&mut report).inspect_err(|_| stop.store(true, Ordering::Relaxed)),
    );
    drop(progress);

    if work.is_ok() || !runs.is_empty() {
        write_summary(args, &runs, started, out)?;
    }
    if let Some(first) = runs.iter().find(|run| run.fails()) {
        return Verdict::Fails.after(repeat(args, &program, first.seed, &stop, out).and(work));
    }
    work?;
    out.flush()?;
    if runs.len() < args.times as usize {
        Ok(Verdict::Undecided)
    } else if runs.iter().any(|run| matches!(run.tests, Tests::Limited(_))) {
        Err(Error::Scenario("a run reached a limit of this command; run its tests with `go test`".to_owned()))
    } else if runs.iter().any(Run::has_invalid_trace) {
        Err(Error::Scenario("a trace is invalid or incomplete; check traceRead in raft_trace.go".to_owned()))
    } else if !args.no_trace && runs.iter().all(|run| run.trace.is_none()) {
        let why = "no property was checked; add raft_trace.go, or pass --no-trace to let the tests alone decide";
        Err(Error::Scenario(why.to_owned()))
    } else {
        Ok(Verdict::Holds)
    }
}

fn write_summary(args: &Lab, runs: &[Run], started: Instant, out: &mut impl Write) -> Result<(), Error> {
    let count = |is: fn(&Run) -> bool| runs.iter().filter(|run| is(run)).count();
    writeln!(
        out,
        "{} of {} runs done: {} failed tests, {} violated a property; {} s of virtual time in {:.1} s",
        runs.len(),
        args.times,
        count(|run| matches!(run.tests, Tests::Failed(_))),
        count(Run::violates),
        runs.iter().map(|run| run.virtual_us).sum::<u64>() / 1_000_000,
        started.elapsed().as_secs_f64(),
    )?;
    let limited = count(|run| matches!(run.tests, Tests::Limited(_)));
    if limited > 0 {
        writeln!(out, "{limited} of them reached a limit of this command, which is no failure of the tests.")?;
    }
    if !runs.is_empty() && count(|run| run.trace.is_some()) == 0 {
        let reason = if args.no_trace {
            "tracing is off"
        } else {
            "no test was traced, or its trace had nothing to check. See docs/go-lab.md"
        };
        writeln!(out, "No property was checked: {reason}.")?;
    }
    Ok(())
}

/// Prints the command that repeats a failed seed, and runs the seed again to confirm that the run is repeatable.
fn repeat(args: &Lab, program: &Program, seed: u32, stop: &AtomicBool, out: &mut impl Write) -> Result<(), Error> {
    let words: Vec<String> = args.command.iter().map(|word| quoted(word)).collect();
    let tracing = if args.no_trace { " --no-trace" } else { "" };
    writeln!(out, "To repeat the first failure: raft-sim lab --seed {seed} --times 1{tracing} -- {}", words.join(" "))?;
    out.flush()?;
    let _progress = Progress::waiting("Repeating the first failure");
    if args.times > 1 && program.run(seed, args.stall_seconds, stop)?.is_some() {
        let is_same = |extension| {
            let again = fs::read(program.file(seed, extension)).ok();
            again.is_none() || again == fs::read(kept_path(args, seed, extension)).ok()
        };
        if is_same("log") && is_same("jsonl") {
            writeln!(out, "A second run of seed {seed} was identical.")?;
        } else {
            writeln!(
                out,
                "A second run of seed {seed} differed. Check whether the tests use files outside their folder."
            )?;
        }
    }
    Ok(())
}

/// Quotes a word for a POSIX shell, if necessary.
fn quoted(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_=./,".contains(c));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}
