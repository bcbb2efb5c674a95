//! `cargo xtask test`: runs the checks, two at a time, and ends with the slowest tests and one table.

mod changes;
mod counts;
mod list;
mod times;

use crate::error::Error;
use crate::progress::say;
use crate::setup::Tools;
use crate::step::{logged_step, seconds};
use counts::Counts;
use list::{ALONE, CHECKS, Check, Verdict};
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// Most checks spend part of their time on one core. A second check uses the idle ones.
const CHECKS_AT_ONCE: usize = 2;

pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    CHECKS.iter().map(|check| check.name)
}

/// Names with what they stand for.
pub(crate) fn list() -> impl Iterator<Item = (&'static str, &'static str)> {
    CHECKS.iter().map(|check| (check.name, check.about))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Passed,
    Failed,
    /// Skipped by `--changed`.
    Unchanged,
}

/// One row of the table.
struct Row {
    name: &'static str,
    counts: Option<Counts>,
    outcome: Outcome,
    took: Duration,
}

/// Runs the chosen checks, also after one has failed. Returns whether all passed.
pub(crate) fn run(tools: &Tools, chosen: &[&str], changed_only: bool) -> bool {
    let began = Instant::now();
    let checks = CHECKS.iter().filter(|check| chosen.contains(&check.name));
    let (alone, together): (Vec<_>, Vec<_>) = checks.partition(|check| check.name == ALONE);
    let run_one = |check: &&Check| one(tools, check, changed_only);
    let mut rows = map_in_parallel(&together, run_one);
    rows.extend(alone.iter().map(run_one));

    let ran = rows.iter().filter(|row| row.outcome != Outcome::Unchanged).map(|row| row.name);
    match times::record(&logs(tools), ran) {
        Ok(slowest) => print!("{slowest}"),
        Err(error) => println!("The times of the tests were not recorded: {error}"),
    }
    println!("\n{}", table(&rows, began.elapsed()));
    rows.iter().all(|row| row.outcome != Outcome::Failed)
}

/// Starts the items in their order, and returns the results in that order.
fn map_in_parallel<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let work_until_none_is_left = || {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        indexes.map_while(|index| Some((index, work(items.get(index)?)))).collect::<Vec<_>>()
    };
    let mut results = Vec::new();
    std::thread::scope(|scope| {
        for worker in [(); CHECKS_AT_ONCE].map(|()| scope.spawn(work_until_none_is_left)) {
            results.extend(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

fn one(tools: &Tools, check: &Check, changed_only: bool) -> Row {
    let began = Instant::now();
    let (mut counts, mut outcome) = (None, Outcome::Unchanged);
    let work = || {
        outcome = Outcome::Passed;
        let log = new_log(tools, check.name)?;
        (check.prepare)(tools)?;
        logged_step(check.about, Some(log), |step| match (check.run)(tools, step)? {
            Verdict::Holds => Ok(()),
            Verdict::Tested(counted, error) => {
                counts = Some(counted);
                error.map_or(Ok(()), Err)
            }
        })
    };
    let stamp = changes::stamp(&tools.workspace, check);
    if let Err(error) = if changed_only { stamp.make(work) } else { stamp.remake(work) } {
        say(&format!("\n{}: {error}\n", check.name));
        outcome = Outcome::Failed;
    }
    Row { name: check.name, counts, outcome, took: began.elapsed() }
}

fn logs(tools: &Tools) -> PathBuf {
    tools.workspace.scratch().join("logs")
}

/// Everything a check's commands print is kept here, also when it succeeds.
fn new_log(tools: &Tools, name: &str) -> Result<PathBuf, Error> {
    let dir = logs(tools);
    std::fs::create_dir_all(&dir).map_err(|cause| Error::file("create", &dir, cause))?;
    let log = dir.join(format!("{name}.log"));
    std::fs::write(&log, "").map_err(|cause| Error::file("write", &log, cause))?;
    Ok(log)
}

fn table(rows: &[Row], took: Duration) -> String {
    let mut table = format!("{:<12}  {:<6}  {:>6}  {:>6}  {:>9}\n", "check", "result", "passed", "failed", "time");
    for row in rows {
        let result = match row.outcome {
            Outcome::Passed => "ok",
            Outcome::Failed => "FAILED",
            Outcome::Unchanged => "same",
        };
        let number = |pick: fn(Counts) -> u64| row.counts.map_or("-".to_owned(), |counts| pick(counts).to_string());
        let (passed, failed) = (number(|counts| counts.passed), number(|counts| counts.failed));
        let took = seconds(row.took);
        table.push_str(&format!("{:<12}  {result:<6}  {passed:>6}  {failed:>6}  {took:>9}\n", row.name));
    }
    table.push_str(&format!("{:<12}  {:>33}\n", "all", seconds(took)));
    let total = total(rows);
    table + &format!("\n{} passed, {} failed", total.passed, total.failed)
}

/// All tests; a check that failed without counting any is one failure more.
fn total(rows: &[Row]) -> Counts {
    rows.iter()
        .map(|row| match row.counts {
            Some(counts) => counts,
            None => Counts { passed: 0, failed: u64::from(row.outcome == Outcome::Failed) },
        })
        .sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(name: &'static str, counts: Option<(u64, u64)>, outcome: Outcome) -> Row {
        let counts = counts.map(|(passed, failed)| Counts { passed, failed });
        Row { name, counts, outcome, took: Duration::from_millis(1_500) }
    }

    #[test]
    fn the_last_line_counts_tests_and_failed_checks() {
        let rows = [
            row("fmt", None, Outcome::Failed),
            row("clippy", None, Outcome::Passed),
            row("native", Some((40, 2)), Outcome::Failed),
            row("web", None, Outcome::Unchanged),
        ];
        let table = table(&rows, Duration::from_secs(3));
        assert_eq!(table.lines().last().unwrap(), "40 passed, 3 failed");
        assert!(table.contains("fmt           FAILED       -       -      1.5 s\n"), "{table}");
        assert!(table.contains("native        FAILED      40       2      1.5 s\n"), "{table}");
        assert!(table.contains("all                                       3.0 s\n"), "{table}");
    }

    #[test]
    fn two_items_are_worked_on_at_once_and_each_only_once() {
        let meeting = std::sync::Barrier::new(CHECKS_AT_ONCE);
        let work = |item: &u32| {
            meeting.wait();
            item * 10
        };
        assert_eq!(map_in_parallel(&[1, 2, 3, 4], work), [10, 20, 30, 40]);
    }
}
