//! `raft-sim test`: searches for bugs in a Raft of any language (docs/any-language.md).

mod process;
mod report;

use std::ffi::OsString;
use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use clap::value_parser;
use raft_sim::hosted::{Coverage, Failure, Outcome, Profile, ProgramError, SERVERS_MAX, Search};

use crate::args::Open;
use crate::error::Error;
use crate::parallel::in_parallel;
use crate::progress::progress;
use crate::{Verdict, open, write_line};
use process::Process;
use report::{Finding, Summary};

const SCHEDULES_MAX: u64 = 10_000_000;

#[derive(clap::Args, Debug)]
pub(crate) struct Test {
    /// Number of servers.
    #[arg(long, default_value_t = 5, value_parser = value_parser!(u32).range(1..=i64::from(SERVERS_MAX)))]
    servers: u32,
    /// Number of random schedules.
    #[arg(long, default_value_t = 500, value_parser = value_parser!(u64).range(1..=SCHEDULES_MAX))]
    schedules: u64,
    /// Seed of the first schedule.
    #[arg(long, default_value_t = 0)]
    seed: u32,
    /// Make the time with faults this many times as long.
    #[arg(long, default_value_t = 1, value_name = "TIMES", value_parser = value_parser!(u64).range(1..=20))]
    stretch: u64,
    /// After a finding, search on for other kinds.
    #[arg(long)]
    keep_going: bool,
    /// Number of copies of the program that run at once. The default is the number of processors.
    #[arg(long)]
    jobs: Option<NonZeroUsize>,
    /// Real time that the program may take for one step. It gets twelve times as much for its first.
    #[arg(long, default_value_t = 10_000, value_name = "MS", value_parser = value_parser!(u64).range(1..=3_600_000))]
    step_timeout: u64,
    /// Write the trace of the first finding to this file.
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Show the first finding in the playground, like `raft-sim open`.
    #[arg(long)]
    open: bool,
    /// Print the result as one line of JSON.
    #[arg(long)]
    json: bool,
    /// The program and its arguments, after `--`.
    #[arg(required = true, last = true, value_name = "PROGRAM")]
    program: Vec<OsString>,
}

/// Running copies of the program that no thread is using.
struct Pool<'a> {
    args: &'a Test,
    idle: Mutex<Vec<Process>>,
}

impl Pool<'_> {
    fn with<T>(&self, work: impl FnOnce(&mut Process) -> Result<T, ProgramError>) -> Result<T, Error> {
        let idle = || self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        let start = || Process::start(&self.args.program, Duration::from_millis(self.args.step_timeout));
        let waiting = idle().pop();
        let done = waiting.map_or_else(start, Ok).and_then(|mut process| Ok((work(&mut process)?, process)));
        let (result, process) = done.map_err(|error| Error::Program(error.to_string()))?;
        idle().push(process);
        Ok(result)
    }
}

/// Why the schedules end early.
enum Stop {
    Found(Box<Failure>),
    Error(Error),
}

pub(crate) fn test(args: &Test, out: &mut impl Write) -> Result<Verdict, Error> {
    let pool = Pool { args, idle: Mutex::default() };
    let mut search = pool.with(|program| Search::measure(program, args.servers, Profile::General))?;
    search.stretch = args.stretch;
    let mut summary = Summary::new(&search);
    let seeds: Vec<u64> = (u64::from(args.seed)..).take(args.schedules as usize).collect();
    // After a finding, its schedule runs again, because it may hide another one.
    while let Some(failure) = first_failure(&pool, &search, &seeds[summary.passed as usize..], &mut summary)? {
        let shorter = pool.with(|program| search.shorten(program, &failure, &mut |_| {}))?;
        let finding = Finding { repeats: shorter.is_some(), failure: shorter.unwrap_or(*failure) };
        let goes_on = args.keep_going && search.pass_over(&finding.failure);
        if !args.json {
            finding.write(out)?;
            out.flush()?;
        }
        summary.findings.push(finding);
        if !goes_on {
            break;
        }
    }
    drop(pool);
    if args.json { write_line(out, &summary) } else { summary.write(out) }?;
    let Some(first) = summary.findings.first() else { return Ok(Verdict::Holds) };
    keep_trace(args, &first.failure, out).map(|()| Verdict::Fails)
}

/// Runs the seeds on all threads, and returns the failure of the first one that has one.
fn first_failure(
    pool: &Pool<'_>,
    search: &Search,
    seeds: &[u64],
    summary: &mut Summary,
) -> Result<Option<Box<Failure>>, Error> {
    let bar = progress(seeds.len(), "{pos} of {len} schedules");
    let mut count = |coverage: Coverage| {
        bar.inc(1);
        summary.passed += 1;
        summary.coverage += coverage;
    };
    let run = |&seed: &u64| pool.with(|program| search.run(program, seed));
    let ended = in_parallel(pool.args.jobs, seeds, run, |outcome| {
        let Outcome { coverage, failure, .. } = outcome.map_err(Stop::Error)?;
        failure.map(Stop::Found).map_or(Ok(()), Err).map(|()| count(coverage))
    });
    bar.finish_and_clear();
    match ended {
        Ok(()) => Ok(None),
        Err(Stop::Found(failure)) => Ok(Some(failure)),
        Err(Stop::Error(error)) => Err(error),
    }
}

fn keep_trace(args: &Test, failure: &Failure, out: &mut impl Write) -> Result<(), Error> {
    let temporary = || std::env::temp_dir().join(format!("raft-sim-test-{}.jsonl", std::process::id()));
    let Some(path) = args.trace.clone().or_else(|| args.open.then(temporary)) else { return Ok(()) };
    std::fs::write(&path, failure.trace.join("\n") + "\n")
        .map_err(|error| Error::File { path: path.clone(), error })?;
    if args.open {
        open::open(&Open { files: vec![path], page: None, port: None, no_open: false }, out)
    } else {
        Ok(())
    }
}
