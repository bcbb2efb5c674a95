//! Runs the commands of a check, and judges their results.

use super::counts::Counts;
use super::failures::Failure;
use super::runner::Runner;
use crate::error::Error;
use crate::step::Step;
use std::process::Command;

/// The result of a check that ran to its end.
pub(super) enum Verdict {
    /// The check passed, and has no tests to count. Such a check reports a failure as an `Error`.
    Holds,
    Tested(Results),
}

#[derive(Default)]
pub(super) struct Results {
    pub(super) counts: Counts,
    pub(super) failures: Vec<Failure>,
    /// The first command that failed, with its output.
    pub(super) error: Option<Error>,
}

pub(super) fn holds(step: &Step, command: &mut Command) -> Result<Verdict, Error> {
    step.run(command)?.ok().map(|_| Verdict::Holds)
}

/// Runs all test commands, even after one has failed, and collects their results.
pub(super) fn tested(
    step: &Step,
    commands: impl IntoIterator<Item = Command>,
    runner: Runner,
) -> Result<Verdict, Error> {
    let mut results = Results::default();
    for mut command in commands {
        let finished = step.run_with_orphans(&mut command)?;
        let counted = judged(runner.count(&finished.text), finished.succeeded());
        results.counts = results.counts + counted;
        if counted.failed > 0 {
            let named = runner.failures(&finished.text);
            let error = finished.into_error();
            results.failures.extend(if named.is_empty() { vec![Failure::without_test(&error)] } else { named });
            results.error.get_or_insert(error);
        }
    }
    step.note(format!("{} passed, {} failed", results.counts.passed, results.counts.failed));
    Ok(Verdict::Tested(results))
}

/// Counts at least one failure for a command that failed, even if its output lists none.
fn judged(counted: Counts, succeeded: bool) -> Counts {
    Counts { failed: counted.failed.max(u64::from(!succeeded)), ..counted }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_that_ends_badly_has_failed_even_when_no_failure_was_counted() {
        assert_eq!(judged(Counts { passed: 3, failed: 0 }, false), Counts { passed: 3, failed: 1 });
        assert_eq!(judged(Counts { passed: 3, failed: 2 }, false), Counts { passed: 3, failed: 2 });
        assert_eq!(judged(Counts { passed: 3, failed: 0 }, true), Counts { passed: 3, failed: 0 });
    }
}
