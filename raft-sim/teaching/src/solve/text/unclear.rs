//! An ambiguous text, which gets no verdict until its author has chosen an interpretation.

use std::fmt;

use serde::Serialize;

use crate::solve::RowsError;
use crate::solve::clients::HistoryError;

/// Why a text gets no verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // Each variant describes its field.
pub enum Doubt {
    /// The rows are ambiguous at the place of this error.
    Rows { error: RowsError },
    /// These words were not understood.
    Prose { lines: Vec<ProseLine> },
    /// The history is ambiguous at the place of this error.
    History { error: HistoryError },
}

/// A line, or a part of one, that is in none of the notations.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ProseLine {
    /// The line, from 1.
    pub line: u32,
    /// The text that was not understood.
    pub text: String,
}

impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rows { error } => error.fmt(f),
            Self::History { error } => error.fmt(f),
            Self::Prose { lines } => {
                f.write_str("found words that the solver does not read, and that may change the answer:")?;
                lines.iter().try_for_each(|ProseLine { line, text }| write!(f, "\n  line {line}: {text}"))
            }
        }
    }
}
