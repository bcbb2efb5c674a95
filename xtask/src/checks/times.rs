//! The time of each test, read from the checks' logs.

use crate::error::Error;
use crate::step::seconds;
use std::path::Path;
use std::time::Duration;

const SLOWEST_SHOWN: usize = 15;

/// Writes all times into `times.tsv` among the logs, and returns the slowest tests as text.
pub(super) fn record<'a>(logs: &Path, checks: impl Iterator<Item = &'a str>) -> Result<String, Error> {
    let mut tests = Vec::new();
    for check in checks {
        let path = logs.join(format!("{check}.log"));
        let log = std::fs::read_to_string(&path).map_err(|cause| Error::file("read", &path, cause))?;
        tests.extend(log.lines().filter_map(timed_test).map(|(name, took)| (took, check, name.to_owned())));
    }
    if tests.is_empty() {
        return Ok(String::new());
    }
    tests.sort_by(|a, b| b.cmp(a));
    let path = logs.join("times.tsv");
    let rows: String =
        tests.iter().map(|(took, check, name)| format!("{}\t{check}\t{name}\n", took.as_millis())).collect();
    std::fs::write(&path, format!("ms\tcheck\ttest\n{rows}")).map_err(|cause| Error::file("write", &path, cause))?;
    let slowest = tests.iter().take(SLOWEST_SHOWN);
    let lines: String =
        slowest.map(|(took, check, name)| format!("{:>9}  {check:<8} {name}\n", seconds(*took))).collect();
    Ok(format!("\nThe slowest tests ({} has all):\n{lines}", path.display()))
}

/// Parses a test's name and time from a line of cargo test, pytest, Node (`spec`) or Playwright (`list`).
fn timed_test(line: &str) -> Option<(&str, Duration)> {
    let line = line.trim();
    if let Some(result) = line.strip_prefix("test ") {
        let (name, verdict) = result.split_once(" ... ")?;
        return Some((name, duration(verdict.split_once('<')?.1.strip_suffix('>')?)?));
    }
    if let Some(timed) = line.split_once(" call ").and_then(|(time, name)| Some((name.trim(), duration(time)?))) {
        return Some(timed);
    }
    let (name, time) = line.strip_suffix(')')?.rsplit_once(" (")?;
    let numbered = name.strip_prefix(['✓', '✘']).and_then(|rest| rest.trim_start().split_once(' '));
    let name = numbered.map(|(_, name)| name).or_else(|| name.strip_prefix(['✔', '✖']))?;
    Some((name.trim(), duration(time)?))
}

fn duration(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
    let of_seconds = Duration::try_from_secs_f64(number.parse().ok()?).ok()?;
    match unit {
        "ms" => Some(of_seconds / 1_000),
        "s" => Some(of_seconds),
        "m" => Some(of_seconds * 60),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_runner_gives_a_name_and_a_time() {
        for (line, name, ms) in [
            ("test reads::stale ... ok <1.250s>", "reads::stale", 1_250),
            ("test reads::stale ... FAILED <0.500s>", "reads::stale", 500),
            ("1.25s call     tests/test_png.py::test_size", "tests/test_png.py::test_size", 1_250),
            ("  ✔ adds (a, b) (125.5ms)", "adds (a, b)", 125),
            ("  ✓   12 specs/time.spec.ts:3:1 › seeks (2.5s)", "specs/time.spec.ts:3:1 › seeks", 2_500),
            ("  ✘  112 specs/time.spec.ts:9:1 › hangs (1.5m)", "specs/time.spec.ts:9:1 › hangs", 90_000),
        ] {
            assert_eq!(timed_test(line).map(|(name, took)| (name, took.as_millis())), Some((name, ms)), "{line}");
        }
    }

    #[test]
    fn totals_and_untimed_tests_are_left_out() {
        for line in
            ["  38 passed (1.2m)", "test result: ok. 2 passed; finished in 0.10s", "test a ... ok", "▶ group (3ms)"]
        {
            assert_eq!(timed_test(line), None, "{line}");
        }
    }
}
