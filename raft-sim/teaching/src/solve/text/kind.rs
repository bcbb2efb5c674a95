//! The three kinds of question. Each is solved here from the exact text, without removing prose.

use super::{Doubt, SolvedText};
use crate::solve::clients::{self, is_history, solve_history};
use crate::solve::rows::{parse_rows, readings};
use crate::solve::server::{StepsProblem, has_steps, solve_steps};
use crate::solve::{Meaning, Reading, RowsError, logs_after_each_term, solve};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Steps,
    History,
    Logs,
}

impl Kind {
    /// The kinds of question that a text may be, the likeliest first. Prose that mentions a step can add a wrong kind.
    pub(super) fn candidates(text: &str) -> Vec<Self> {
        let signs = [has_steps(text).then_some(Self::Steps), is_history(text).then_some(Self::History)];
        signs.into_iter().flatten().chain([Self::Logs]).collect()
    }

    pub(super) fn solve(self, text: &str) -> SolvedText {
        match self {
            Self::Steps => match solve_steps(text) {
                Ok(answer) => SolvedText::Steps { answer: answer.into() },
                Err(error) => match &error.problem {
                    StepsProblem::Rows { error } => unclear(error, readings_before_steps(text)),
                    _ => None,
                }
                .unwrap_or(SolvedText::InvalidSteps { error }),
            },
            Self::History => match solve_history(text) {
                Ok(answer) => SolvedText::History { answer: answer.into() },
                Err(error) => match clients::readings(text) {
                    readings if readings.is_empty() => SolvedText::InvalidHistory { error },
                    readings => SolvedText::Unclear { doubt: Doubt::History { error }, readings },
                },
            },
            Self::Logs => match parse_rows(text) {
                Ok(rows) => {
                    let answer = Box::new(solve(&rows));
                    let logs_by_term = logs_after_each_term(rows.len(), answer.history.as_deref().unwrap_or_default());
                    SolvedText::Solved { rows, answer, logs_by_term }
                }
                Err(error) => unclear(&error, readings(text, false)).unwrap_or(SolvedText::Invalid { error }),
            },
        }
    }
}

fn unclear(error: &RowsError, readings: Vec<Reading>) -> Option<SolvedText> {
    (!readings.is_empty()).then(|| SolvedText::Unclear { doubt: Doubt::Rows { error: error.clone() }, readings })
}

/// Whether the line starts with a step, valid or not.
pub(super) fn begins_step(line: &str) -> bool {
    solve_steps(line).is_err_and(|error| error.problem == StepsProblem::NoState)
}

fn readings_before_steps(text: &str) -> Vec<Reading> {
    let lines: Vec<&str> = text.lines().collect();
    let (rows, steps) = lines.split_at(lines.iter().position(|line| begins_step(line)).unwrap_or(0));
    let mut readings = readings(&rows.join("\n"), true);
    // Drop interpretations that renumber the entries, because the steps would keep the old indexes.
    readings.retain(|one| !one.meanings.iter().any(|meaning| matches!(meaning, Meaning::Renumbered { .. })));
    readings.iter_mut().for_each(|one| one.text += &format!("\n{}", steps.join("\n")));
    readings
}
