//! `raft-sim lab`: a Go lab's own tests in virtual time, with one seed after another.

mod program;

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use clap::value_parser;
use raft_sim::trace::LoadOptions;
use signal_hook::consts::{SIGINT, SIGTERM};

use crate::Verdict;
use crate::args::TraceInput;
use crate::error::Error;
use crate::output::{escape, note};
use crate::parallel::in_parallel;
use crate::progress::progress;
use crate::trace_input;
use program::{Program, in_file};

const HELP: &str = "\
Example: raft-sim lab --times 100 --jobs 2 -- go test -run 3B

Needs Go 1.22 and Node.js 20 or later. The same code, command and seed give the same run. With raft_trace.go in the
package (docs/go-lab.md), the trace of every run is checked too. Ctrl+C stops and prints the summary.

Exit codes: 0 all runs passed, 1 a test failed or a property is violated, 2 there is no verdict.";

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
    /// Fail a run that computes for this many real seconds without waiting.
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u32).range(1..=86_400))]
    stall_seconds: u32,
    /// The test command: `go test` with its arguments, optionally after variables such as `DEBUG=1`.
    #[arg(last = true, required = true)]
    command: Vec<String>,
}

#[derive(Debug)]
struct Run {
    seed: u32,
    virtual_us: u64,
    failure: Option<String>,
    /// The violations in the trace or the reason why it is invalid; `None` without a trace.
    trace: Option<Result<Vec<String>, Error>>,
    kept: Vec<PathBuf>,
}

impl Run {
    fn violates(&self) -> bool {
        matches!(&self.trace, Some(Ok(violations)) if !violations.is_empty())
    }

    fn fails(&self) -> bool {
        self.failure.is_some() || self.violates()
    }

    fn has_invalid_trace(&self) -> bool {
        matches!(self.trace, Some(Err(_)))
    }

    fn write(&self, out: &mut impl Write) -> Result<(), Error> {
        match &self.failure {
            Some(reason) => writeln!(out, "seed {}: tests failed: {reason}", self.seed)?,
            None if self.violates() => writeln!(out, "seed {}: tests passed, but a property is violated", self.seed)?,
            None => writeln!(out, "seed {}: tests passed", self.seed)?,
        }
        match &self.trace {
            Some(Ok(violations)) => violations.iter().try_for_each(|text| writeln!(out, "  {}", escape(text)))?,
            Some(Err(error)) => writeln!(out, "  the trace cannot be checked: {}", escape(error))?,
            None => {}
        }
        for path in &self.kept {
            writeln!(out, "  kept {}", escape(path.display()))?;
        }
        Ok(out.flush()?)
    }
}

pub(crate) fn lab(args: &Lab, out: &mut impl Write) -> Result<Verdict, Error> {
    let stop = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        signal_hook::flag::register(signal, Arc::clone(&stop))?;
    }
    let interrupted = || Error::Scenario("interrupted before all runs were done".to_owned());
    note!("Compiling the tests to WebAssembly");
    let program = Program::compile(&args.command)
        .map_err(|error| if stop.load(Ordering::Relaxed) { interrupted() } else { error })?;

    let started = Instant::now();
    let seeds: Vec<u32> = (args.seed..args.seed + args.times).collect();
    let bar = progress(seeds.len(), "{pos} of {len} runs");
    bar.tick();
    let mut runs = Vec::new();
    let mut report = |run: Option<Run>| {
        let Some(run) = run else { return Ok(()) };
        bar.inc(1);
        let written = bar.suspend(|| run.write(out));
        runs.push(run);
        written
    };
    let work = in_parallel(
        args.jobs.and_then(|jobs| usize::from(jobs).try_into().ok()),
        &seeds,
        |&seed| run_and_check(args, &program, seed, &stop),
        |run| run.and_then(&mut report).inspect_err(|_| stop.store(true, Ordering::Relaxed)),
    );
    bar.finish_and_clear();

    if work.is_ok() || !runs.is_empty() {
        write_summary(args, &runs, started, out)?;
    }
    if let Some(first) = runs.iter().find(|run| run.fails()) {
        return Verdict::Fails.after(repeat(args, &program, first.seed, &stop, out).and(work));
    }
    work?;
    out.flush()?;
    if runs.len() < seeds.len() {
        Err(interrupted())
    } else if runs.iter().any(Run::has_invalid_trace) {
        Err(Error::Scenario("a trace is invalid; check traceRead in raft_trace.go".to_owned()))
    } else {
        Ok(Verdict::Holds)
    }
}

fn kept_path(args: &Lab, seed: u32, extension: &str) -> PathBuf {
    args.out.join(format!("seed-{seed}.{extension}"))
}

fn run_and_check(args: &Lab, program: &Program, seed: u32, stop: &AtomicBool) -> Result<Option<Run>, Error> {
    let Some(exit) = program.run(seed, args.stall_seconds, stop)? else { return Ok(None) };
    let reason = failure_in_output(&program.file(seed, "log"))?;
    let trace = program.file(seed, "jsonl");
    let mut run = Run {
        seed,
        virtual_us: exit.virtual_us,
        failure: (!exit.passed).then(|| exit.stopped.unwrap_or(reason)),
        trace: trace.is_file().then(|| violations(&trace)),
        kept: Vec::new(),
    };
    if run.fails() || run.has_invalid_trace() {
        fs::create_dir_all(&args.out).map_err(in_file(&args.out))?;
        for extension in ["log", "jsonl"] {
            let (from, to) = (program.file(seed, extension), kept_path(args, seed, extension));
            if from.is_file() {
                fs::copy(from, &to).map_err(in_file(&to))?;
                run.kept.push(to);
            }
        }
    }
    program.remove_files(seed);
    Ok(Some(run))
}

fn violations(path: &Path) -> Result<Vec<String>, Error> {
    let input = TraceInput { files: vec![path.to_path_buf()], ..TraceInput::default() };
    let trace = trace_input::load(&input, LoadOptions::default())?;
    Ok(trace.findings.iter().map(|finding| format!("{}: {}", trace.header.about, finding.violation)).collect())
}

/// Returns the failed tests and panics, or else the last line. A mistake that affects every seed is an error.
fn failure_in_output(path: &Path) -> Result<String, Error> {
    let (mut reasons, mut last) = (Vec::new(), String::new());
    for line in BufReader::new(File::open(path).map_err(in_file(path))?).split(b'\n') {
        last = String::from_utf8_lossy(&line.map_err(in_file(path))?).chars().take(500).collect();
        let starts_with = |prefixes: &[&str]| prefixes.iter().any(|prefix| last.starts_with(prefix));
        if starts_with(&["raft_trace.go: ", "testing: warning: no tests", "testing: invalid", "flag provided but not"])
        {
            return Err(Error::Scenario(last));
        }
        if starts_with(&["--- FAIL: ", "panic: ", "fatal error: "]) && reasons.len() < 5 {
            reasons.push(last.trim_start_matches("--- FAIL: ").to_owned());
        }
    }
    Ok(if reasons.is_empty() { last } else { reasons.join(", ") })
}

fn write_summary(args: &Lab, runs: &[Run], started: Instant, out: &mut impl Write) -> Result<(), Error> {
    let count = |is: fn(&Run) -> bool| runs.iter().filter(|run| is(run)).count();
    writeln!(
        out,
        "{} of {} runs done: {} failed tests, {} violated a property; {} s of virtual time in {:.1} s",
        runs.len(),
        args.times,
        count(|run| run.failure.is_some()),
        count(Run::violates),
        runs.iter().map(|run| run.virtual_us).sum::<u64>() / 1_000_000,
        started.elapsed().as_secs_f64(),
    )?;
    if !runs.is_empty() && count(|run| run.trace.is_some()) == 0 {
        writeln!(out, "No property was checked: the tests wrote no trace. Add raft_trace.go (docs/go-lab.md).")?;
    }
    Ok(())
}

/// Prints the command for a failed seed, and runs it again to confirm that it is repeatable.
fn repeat(args: &Lab, program: &Program, seed: u32, stop: &AtomicBool, out: &mut impl Write) -> Result<(), Error> {
    let words: Vec<String> = args.command.iter().map(|word| quoted(word)).collect();
    writeln!(out, "To repeat the first failure: raft-sim lab --seed {seed} --times 1 -- {}", words.join(" "))?;
    out.flush()?;
    if args.times > 1 && program.run(seed, args.stall_seconds, stop)?.is_some() {
        let is_same = |extension| {
            let again = fs::read(program.file(seed, extension)).ok();
            again.is_none() || again == fs::read(kept_path(args, seed, extension)).ok()
        };
        if is_same("log") && is_same("jsonl") {
            writeln!(out, "A second run of seed {seed} was identical.")?;
        } else {
            writeln!(out, "A second run of seed {seed} differed. Check whether the tests use files of earlier runs.")?;
        }
    }
    Ok(())
}

/// A word as a POSIX shell reads it.
fn quoted(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_=./,".contains(c));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}
