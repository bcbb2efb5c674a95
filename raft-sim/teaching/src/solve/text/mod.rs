//! Decides which kind of question a text is, and solves it.

mod in_sentences;
mod kind;
mod mention;
mod prose;
mod unclear;

use kind::Kind;
use serde::Serialize;
pub use unclear::{Doubt, ProseLine};

use super::clients::{HistoryAnswer, HistoryError};
use super::rows::TEXT_BYTES_MAX;
use super::server::{StepsAnswer, StepsError};
use super::{Answer, Reading, Row, RowsError};

/// The solver's answer to a text, or the reason why there is none.
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // Each variant describes its fields.
pub enum SolvedText {
    /// The parsed logs, the solver's answer, and the logs after each term of the answer's history.
    Solved { rows: Vec<Row>, answer: Box<Answer>, logs_by_term: Vec<Vec<Vec<u32>>> },
    /// The answer for a history of client operations.
    History { answer: Box<HistoryAnswer> },
    /// The answer for server states and the steps that follow them.
    Steps { answer: Box<StepsAnswer> },
    /// Logs with an error.
    Invalid { error: RowsError },
    /// A history with an error.
    InvalidHistory { error: HistoryError },
    /// Steps with an error.
    InvalidSteps { error: StepsError },
    /// An ambiguous text, with at least one possible interpretation.
    Unclear { doubt: Doubt, readings: Vec<Reading> },
}

/// Solves a text of any kind. Gives a verdict only if the whole text was understood.
///
/// ```
/// # use raft_sim_teaching as raft_sim;
/// use raft_sim::solve::{SolvedText, solve_text};
/// let SolvedText::Unclear { readings, .. } = solve_text("Who can win?\n1 1 / 1 / 1") else { panic!() };
/// assert!(matches!(solve_text(&readings[0].text), SolvedText::Solved { .. }));
/// ```
#[must_use]
pub fn solve_text(text: &str) -> SolvedText {
    let kinds = Kind::candidates(text);
    let as_written = kinds[0].solve(text);
    let is_invalid = matches!(
        as_written,
        SolvedText::Invalid { .. } | SolvedText::InvalidHistory { .. } | SolvedText::InvalidSteps { .. }
    );
    if !is_invalid || text.len() > TEXT_BYTES_MAX {
        return as_written;
    }
    // Ignore an error from a less likely kind, because it would be about a notation that the author did not mean.
    let without_prose = |&kind: &Kind| {
        prose::without_prose(kind, text)
            .filter(|solved| kind == kinds[0] || !matches!(solved, SolvedText::Invalid { .. }))
    };
    let found = kinds.iter().find_map(|kind| Some((*kind, without_prose(kind)?)));
    match (found, mention::find(text)) {
        (None, Some(mention)) if kinds[0] == Kind::Logs => SolvedText::InvalidSteps { error: mention.error },
        (Some((Kind::Logs, _)), Some(mention)) if mention.has_values => {
            SolvedText::InvalidSteps { error: mention.error }
        }
        (found, _) => found.map_or(as_written, |(_, solved)| solved),
    }
}
