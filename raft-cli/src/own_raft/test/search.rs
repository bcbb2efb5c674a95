//! Searches random schedules for bugs.

use std::io::Write;
use std::ops::Range;

use raft_sim::hosted::{Coverage, Failure, Outcome, Profile, Search};

use super::Test;
use super::harm::with_harm;
use super::pool::Pool;
use super::report::{Finding, Summary};
use crate::shared::error::Error;
use crate::shared::interrupt::{interrupted, until_interrupted};
use crate::shared::parallel::in_parallel;
use crate::shared::progress::Progress;
use crate::{Verdict, write_line};

const SCHEDULES: u64 = 500;

/// The reason to stop before the last schedule.
enum Stop {
    Found(Box<Failure>),
    Error(Error),
}

/// Runs the search and prints its result. Returns the verdict and the first failure.
pub(super) fn run(args: &Test, pool: &Pool<'_>, out: &mut impl Write) -> Result<(Verdict, Option<Failure>), Error> {
    let starting = Progress::waiting("Starting the program");
    let mut search = pool.with(|program| Search::measure(program, args.servers, Profile::General))?;
    drop(starting);
    search.stretch = args.stretch;
    let mut summary = Summary::new(&search);
    let first_seed = u64::from(args.seed.unwrap_or(0));
    let end_seed = first_seed + args.schedules.unwrap_or(SCHEDULES);
    // With `--keep-going`, a failed seed runs again with that kind of failure ignored, as it may hide another kind.
    while let Some(failure) = first_failure(pool, &search, first_seed + summary.passed..end_seed, &mut summary)? {
        let _progress = Progress::waiting("Shortening a failed schedule");
        let shorter = pool.with(|program| search.shorten(program, &failure, &mut |_| {}))?;
        let (repeats, failure) = (shorter.is_some(), shorter.unwrap_or(*failure));
        let stderr = pool.stderr_at(&search, &failure);
        let finding = Finding { repeats, stderr, failure: with_harm(pool, &search, failure) };
        let continues = args.keep_going && search.pass_over(&finding.failure);
        if !args.json {
            finding.write(out)?;
            out.flush()?;
        }
        summary.findings.push(finding);
        if !continues {
            break;
        }
    }
    summary.conclude(interrupted());
    if args.json { write_line(out, &summary) } else { summary.write(out) }?;
    let first = summary.findings.into_iter().next().map(|finding| finding.failure);
    Ok((summary.conclusion.into(), first))
}

/// Runs the seeds on all threads, and returns the failure with the lowest seed.
fn first_failure(
    pool: &Pool<'_>,
    search: &Search,
    seeds: Range<u64>,
    summary: &mut Summary,
) -> Result<Option<Box<Failure>>, Error> {
    let progress = Progress::start(seeds.end - seeds.start, "schedules");
    let mut count = |coverage: Coverage| {
        progress.advance(1);
        summary.passed += 1;
        summary.coverage += coverage;
    };
    let run = |seed| pool.with(|program| search.run(program, seed));
    let ended = in_parallel(pool.args.jobs, until_interrupted(seeds), run, |outcome| {
        let Outcome { coverage, failure, .. } = outcome.map_err(|error| Stop::Error(error.into()))?;
        failure.map(Stop::Found).map_or(Ok(()), Err).map(|()| count(coverage))
    });
    match ended {
        Ok(()) => Ok(None),
        Err(Stop::Found(failure)) => Ok(Some(failure)),
        // On Windows, Ctrl+C also ends the program.
        Err(Stop::Error(_)) if interrupted() => Ok(None),
        Err(Stop::Error(error)) => Err(error),
    }
}
