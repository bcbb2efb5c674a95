//! The results of steps in English.

use std::fmt;

use raft_sim_world::internal::sentence;

use super::case::joined;
use super::{Action, Difference, PlayedStep, Reply};

impl PlayedStep {
    /// Describes the step in English: the attempts of a repair, if any, and then one text per reason.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        let me = format!("S{}", self.step.server);
        let tries = self.repair.iter().flat_map(|repair| {
            [
                format!("Figure 2, one by one: {me} tries prevLogIndex {}.", joined(&repair.one_by_one, ", ")),
                format!("raft-core, skipping by term: {me} tries prevLogIndex {}.", joined(&repair.by_term, ", ")),
            ]
        });
        tries.chain(self.reasons.iter().map(|reason| sentence(&me, reason))).collect()
    }
}

impl Reply {
    /// Formats this reply to `request` with the field names of Figure 2, such as `term 2, success true`.
    #[must_use]
    pub fn text(self, request: &Action) -> String {
        let field = if matches!(request, Action::RequestVote { .. }) { "voteGranted" } else { "success" };
        format!("term {}, {field} {}", self.term, self.ok)
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unchecked => "Figure 2 trusts every sender, and applies its rules to this message too.",
            Self::CommitFalls => {
                "Read literally, min(leaderCommit, index of last new entry) lowers commitIndex here. \
                 Figure 2 also says that commitIndex only increases, and raft-core follows that."
            }
            Self::DeposedTimer => {
                "Figure 2 names no timer reset here. In raft-core, a leader's election timer starts when it steps down."
            }
        })
    }
}
