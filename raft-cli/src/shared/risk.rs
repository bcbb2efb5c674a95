//! Describes the harm that a finding could lead to.

use raft_sim::trace::Risk;

/// Describes the possible harm of a finding. If the broken rule has an example story, adds the command that shows it.
pub(crate) fn risk_text(risk: Risk) -> String {
    match risk.rule.filter(|_| risk.has_story) {
        Some(rule) => format!("{risk} To see how: raft-sim open --story {rule}"),
        None => risk.to_string(),
    }
}
