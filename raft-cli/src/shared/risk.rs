//! Describes the harm that a finding could lead to.

use raft_sim::trace::Risk;

/// The sentence for a risk, followed by the command that shows an example, if the rule has one.
pub(crate) fn risk_text(risk: Risk) -> String {
    match risk.rule.filter(|_| risk.has_story) {
        Some(rule) => format!("{risk} To see how: raft-sim open --story {rule}"),
        None => risk.to_string(),
    }
}
