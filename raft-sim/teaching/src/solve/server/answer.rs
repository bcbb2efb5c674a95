//! The answer to a text with steps.

use raft_core::RuleSet;
use serde::Serialize;

use super::read::{TypedCase, read};
use super::{PlayedStep, Repair, Reply, ServerState, StepsError};
use crate::solve::Row;

/// The results of all steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct StepsAnswer {
    /// The reply to each request, or `None` if raft-core dropped it.
    pub replies: Vec<Option<Reply>>,
    /// The final state of the server that acts in the last step.
    pub after: ServerState,
    /// Whether the last step resets the election timer.
    pub timer_reset: bool,
    /// The result of the last `repairs` step, if any.
    pub repair: Option<Repair>,
    /// The parsed rows.
    pub rows: Vec<Row>,
    /// The final state of each server whose log and term are known.
    pub servers: Vec<Option<ServerState>>,
    /// The followers in `repairs` steps whose rows give no term. Their term is assumed to be at most the leader's.
    pub without_term: Vec<u32>,
    /// Each step with its result.
    pub steps: Vec<PlayedStep>,
}

impl StepsAnswer {
    /// Whether a step has a message that no correct server sends.
    #[must_use]
    pub fn has_rejection(&self) -> bool {
        self.steps.iter().any(PlayedStep::is_rejected)
    }
}

/// Parses rows and steps, and runs the steps with all rules enabled.
///
/// # Errors
/// Names the first part of the text that is invalid, ambiguous or missing.
pub fn solve_steps(text: &str) -> Result<StepsAnswer, StepsError> {
    let TypedCase { case, rows, without_term } = read(text)?;
    let mut cluster = case.start(RuleSet::default())?;
    let steps = case.steps.iter().map(|step| cluster.play(step)).collect::<Result<Vec<_>, _>>()?;
    Ok(StepsAnswer {
        replies: steps.iter().filter(|played| played.step.action.is_request()).map(|played| played.reply).collect(),
        after: steps.last().map(|last| last.after.clone()).unwrap_or_default(),
        timer_reset: steps.last().is_some_and(|last| last.timer_reset),
        repair: steps.iter().rev().find_map(|played| played.repair.clone()),
        rows,
        servers: cluster.states(),
        without_term,
        steps,
    })
}
