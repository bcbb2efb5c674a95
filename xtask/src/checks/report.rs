//! The last lines of a run: a table of the checks, each failure with its error, and the total.

use super::counts::Counts;
use super::failures::Failure;
use super::list::{LEFT_TO_SLOW_TIER, LEFT_TO_STATIC_CHECKS};
use super::selection::{Scope, Selection, Tier};
use crate::processor_time;
use crate::step::seconds;
use std::path::Path;
use std::time::Duration;

/// The number of output lines to divide among all failures, so that the end of a CI log names as many as possible.
const ERROR_LINES: usize = 60;
const LINES_PER_ERROR_MIN: usize = 2;
const LINES_PER_ERROR_MAX: usize = 15;
const LINE_CHARS_MAX: usize = 300;

const ALL: &str = "`cargo xtask test --all` runs everything.";

pub(super) struct Row {
    pub(super) name: &'static str,
    /// `None` if the check has no tests, or failed before it ran them.
    pub(super) counts: Option<Counts>,
    pub(super) failures: Vec<Failure>,
    pub(super) took: Duration,
    /// The processor time, including the check's installations and builds.
    pub(super) processor: Duration,
}

impl Row {
    pub(super) fn has_passed(&self) -> bool {
        self.failures.is_empty()
    }
}

pub(super) fn table(rows: &[Row], took: Duration) -> String {
    let line = |[name, result, passed, failed, time, processor]: [&str; 6]| {
        format!("{name:<12}  {result:<6}  {passed:>6}  {failed:>6}  {time:>9}  {processor:>9}\n")
    };
    let processor = |time| if processor_time::IS_MEASURED { seconds(time) } else { "-".to_owned() };
    let mut table = line(["check", "result", "passed", "failed", "time", "processor"]);
    for row in rows {
        let result = if row.has_passed() { "ok" } else { "FAILED" };
        let number = |pick: fn(Counts) -> u64| row.counts.map_or("-".to_owned(), |counts| pick(counts).to_string());
        let (passed, failed) = (number(|counts| counts.passed), number(|counts| counts.failed));
        table += &line([row.name, result, &passed, &failed, &seconds(row.took), &processor(row.processor)]);
    }
    table + &line(["all", "", "", "", &seconds(took), &processor(rows.iter().map(|row| row.processor).sum())])
}

/// The lines after the table. The last is `N passed, N failed`.
pub(super) fn ending(rows: &[Row], selection: &Selection, logs: &Path) -> String {
    let mut paragraphs = Vec::new();
    if !rows.iter().all(Row::has_passed) {
        paragraphs.push(format!("Failures (more output is above, and in {}):{}", logs.display(), failures(rows)));
    } else if selection.tier == Tier::First {
        paragraphs.push(left_to_other_tiers(selection));
    }
    if let Scope::Shard(shard) = selection.scope {
        paragraphs.push(format!("This was shard {shard}. `cargo xtask test{}` repeats it.", selection.options()));
    }
    let Counts { passed, failed } = total(rows);
    paragraphs.push(format!("{passed} passed, {failed} failed"));
    paragraphs.join("\n\n")
}

fn failures(rows: &[Row]) -> String {
    let all: Vec<_> = rows.iter().flat_map(|row| row.failures.iter().map(|failure| (row.name, failure))).collect();
    let lines_each = (ERROR_LINES / all.len().max(1)).clamp(LINES_PER_ERROR_MIN, LINES_PER_ERROR_MAX);
    let mut text = String::new();
    for (check, Failure { test, error }) in all {
        text += &format!("\nFAILED {check}{}", test.as_ref().map_or(String::new(), |test| format!(": {test}")));
        for line in error.iter().take(lines_each) {
            text += "\n    ";
            text.extend(line.chars().take(LINE_CHARS_MAX));
        }
    }
    text
}

fn left_to_other_tiers(selection: &Selection) -> String {
    let left_to = |tier| format!("Left to `cargo xtask test{}`", Selection { tier, ..selection.clone() }.options());
    let (of_static, of_slow) = (left_to(Tier::Static), left_to(Tier::Slow));
    match selection.scope {
        Scope::All => format!("{of_static}: {LEFT_TO_STATIC_CHECKS}.\n{of_slow}: {LEFT_TO_SLOW_TIER}.\n{ALL}"),
        _ => format!("{of_slow}: its slow tests, if it has any."),
    }
}

/// Sums the tests of all checks. A check without tests, such as a linter, counts as one failed test if it failed. If it
/// passed, it counts only when no check has tests.
pub(super) fn total(rows: &[Row]) -> Counts {
    let has_tests = rows.iter().any(|row| row.counts.is_some());
    let as_one_test =
        |row: &Row| Counts { passed: u64::from(row.has_passed() && !has_tests), failed: u64::from(!row.has_passed()) };
    rows.iter().map(|row| row.counts.unwrap_or_else(|| as_one_test(row))).sum()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub(crate) fn row(name: &'static str, counts: Option<(u64, u64)>, has_passed: bool) -> Row {
        let failure = Failure { test: counts.map(|_| "a::b".to_owned()), error: vec![format!("error of {name}")] };
        Row {
            name,
            counts: counts.map(|(passed, failed)| Counts { passed, failed }),
            failures: if has_passed { Vec::new() } else { vec![failure] },
            took: Duration::from_millis(1_500),
            processor: Duration::from_millis(2_500),
        }
    }

    fn first_tier_ending(rows: &[Row], scope: Scope) -> String {
        ending(rows, &Selection { tier: Tier::First, scope }, Path::new("logs"))
    }

    #[test]
    fn the_line_after_the_table_counts_tests_and_failed_checks() {
        let rows = [row("fmt", None, false), row("clippy", None, true), row("native", Some((40, 2)), false)];
        let expected = "Failures (more output is above, and in logs):
FAILED fmt
    error of fmt
FAILED native: a::b
    error of native

40 passed, 3 failed";
        assert_eq!(first_tier_ending(&rows, Scope::All), expected);
    }

    #[cfg(unix)]
    #[test]
    fn the_table_has_the_processor_time_of_each_check_and_their_sum() {
        let expected = "\
check         result  passed  failed       time  processor
fmt           FAILED       -       -      1.5 s      2.5 s
native        ok          40       0      1.5 s      2.5 s
all                                       3.0 s      5.0 s
";
        let rows = [row("fmt", None, false), row("native", Some((40, 0)), true)];
        assert_eq!(table(&rows, Duration::from_secs(3)), expected);
    }

    #[test]
    fn a_run_without_tests_counts_its_checks() {
        assert_eq!(total(&[row("fmt", None, false), row("types", None, true)]), Counts { passed: 1, failed: 1 });
    }

    #[test]
    fn many_failures_are_all_named_with_the_start_of_their_errors() {
        let error: Vec<String> = ["first", "second", "third"].map(str::to_owned).into();
        let failure = |number| Failure { test: Some(format!("test {number}")), error: error.clone() };
        let text = failures(&[Row { failures: (0..100).map(failure).collect(), ..row("web", None, true) }]);
        assert!((0..100).all(|number| text.contains(&format!("FAILED web: test {number}\n    first\n    second"))));
        assert!(!text.contains("third"));
    }

    #[test]
    fn a_shard_is_named_whether_it_passes_or_fails() {
        let selection = Selection { tier: Tier::Slow, scope: Scope::Shard(crate::checks::Shard::Two) };
        for has_passed in [true, false] {
            let lines = ending(&[row("site", None, has_passed)], &selection, Path::new("logs"));
            assert!(lines.contains("`cargo xtask test --shard 2/3` repeats it"), "{lines}");
        }
    }

    #[test]
    fn the_first_tier_names_the_command_for_the_rest() {
        let lines = |scope| first_tier_ending(&[row("native", Some((1, 0)), true)], scope);
        assert!(lines(Scope::All).starts_with("Left to `cargo xtask test --static`: formatting"));
        assert!(lines(Scope::All).contains("\nLeft to `cargo xtask test --slow`: the native tests"));
        assert!(lines(Scope::All).ends_with("--all` runs everything.\n\n1 passed, 0 failed"));
        assert!(lines(Scope::Crate("xtask")).starts_with("Left to `cargo xtask test --slow --crate xtask`: "));
    }
}
