//! The risk of a finding as text.

use raft_sim::trace::Risk;

/// Its sentence, and the command that shows the rule's story.
pub(crate) fn risk_text(risk: Risk) -> String {
    match risk.rule.filter(|_| risk.has_story) {
        Some(rule) => format!("{risk} To see how: raft-sim open --story {rule}"),
        None => risk.to_string(),
    }
}
