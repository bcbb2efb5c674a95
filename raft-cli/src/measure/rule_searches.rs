//! Runs several searches for each disabled rule, for `rules` and `explore-rules`.

use std::mem;
use std::num::NonZeroUsize;
use std::ops::Range;

use raft_core::Rule;

use crate::Verdict;
use crate::shared::error::Error;
use crate::shared::interrupt::{interrupted, until_interrupted};
use crate::shared::parallel::in_parallel;
use crate::shared::progress::Progress;

/// The result of one search.
pub(crate) trait Detection: Send {
    fn has_detected(&self) -> bool;
}

/// Calls `search` for each rule with each of `numbers`, and reports the results by rule. Empty `rules` means all rules.
///
/// The verdict is `Fails` if a search ended without a finding. Searches that Ctrl+C has cut short are left out.
pub(crate) fn search_each<D: Detection>(
    rules: &[Rule],
    numbers: Range<u64>,
    jobs: Option<NonZeroUsize>,
    search: impl Fn(Rule, u64) -> Result<D, Error> + Sync,
    mut report: impl FnMut(Rule, Vec<D>) -> Result<(), Error>,
) -> Result<Verdict, Error> {
    let rules = if rules.is_empty() { Rule::ALL } else { rules };
    let progress = Progress::start((numbers.end - numbers.start).saturating_mul(rules.len() as u64), "searches");
    let wanted = rules.iter().flat_map(|&rule| numbers.clone().map(move |number| (rule, number)));
    let work = |(rule, number)| {
        let result = search(rule, number)?;
        let is_complete = result.has_detected() || !interrupted();
        Ok((rule, number, is_complete.then_some(result)))
    };
    let mut verdict = Verdict::Holds;
    let mut current_rule = rules[0];
    let mut results = Vec::new();
    let mut ended = in_parallel(jobs, until_interrupted(wanted), work, |searched: Result<_, Error>| {
        let (rule, number, result) = searched?;
        progress.advance(1);
        if result.as_ref().is_some_and(|result| !result.has_detected()) {
            verdict = Verdict::Fails;
        }
        current_rule = rule;
        results.extend(result);
        if number + 1 == numbers.end && !results.is_empty() {
            report(rule, mem::take(&mut results))?;
        }
        Ok(())
    });
    // After Ctrl+C, report the completed searches of the unfinished rule.
    if ended.is_ok() && !results.is_empty() {
        ended = report(current_rule, results);
    }
    verdict.after(ended)
}
