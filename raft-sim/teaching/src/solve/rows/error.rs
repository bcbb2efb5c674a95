//! Errors in typed rows.

use std::fmt;

use serde::Serialize;

const FOUND_CHARS_MAX: usize = 24;

/// A text that cannot be read as rows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RowsError {
    /// The line, from 1.
    pub line: u32,
    /// The part of the text or the count that the problem concerns.
    pub found: String,
    /// The problem.
    pub problem: RowsProblem,
}

/// The kind of error in a text of rows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // The fields are the limits.
pub enum RowsProblem {
    /// The text has no row.
    NoRows,
    /// The text has too many bytes.
    TooLong { at_most: usize },
    /// There are too many rows.
    TooManyServers { at_most: usize },
    /// A row has too many entries.
    TooManyEntries { at_most: usize },
    /// A term is 0 or too high.
    TermRange { at_most: u32 },
    /// A word or character is not valid at its position.
    Unexpected,
    /// An entry follows an empty cell.
    Gap,
    /// A row has `?` together with entries, `leader` or `commit`.
    PartlyUnknown,
    /// `term` or `commit` is not followed by exactly one number, or occurs twice.
    OneNumber,
    /// A leader has no current term.
    LeaderWithoutTerm,
    /// A server's number is 0 or exceeds the number of rows.
    ServerNumber { servers: usize },
    /// Two rows are for the same server.
    ServerTwice,
    /// A header does not count from 1.
    HeaderStart,
    /// The first row could be a header or a log.
    HeaderOrLog,
    /// A blank line could be an empty log.
    BlankLine,
    /// A number could be one term or several.
    JoinedDigits,
    /// A separator could be between entries or between rows.
    CellsOrRows,
    /// A part of the text is ambiguous in some other way.
    Ambiguous,
    /// A row has more entries than the header has indexes.
    PastHeader,
}

impl RowsProblem {
    pub(super) fn at(self, line: u32, found: impl fmt::Display) -> RowsError {
        RowsError { line, found: found.to_string().chars().take(FOUND_CHARS_MAX).collect(), problem: self }
    }
}

impl fmt::Display for RowsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use RowsProblem as P;
        let Self { line, found, problem } = self;
        if !matches!(problem, P::NoRows | P::TooLong { .. } | P::TooManyServers { .. }) {
            write!(f, "line {line}: ")?;
        }
        match problem {
            P::NoRows => write!(f, "found no rows; expected one row of terms per server, such as `1 1 2 / 1 / -`"),
            P::TooLong { at_most } => write!(f, "found {found} bytes of text; expected at most {at_most}"),
            P::TooManyServers { at_most } => write!(f, "found {found} rows; expected at most {at_most} servers"),
            P::TooManyEntries { at_most } => write!(f, "found {found} entries; expected at most {at_most} in a row"),
            P::TermRange { at_most } => {
                write!(f, "found term {found}; expected 1 to {at_most}, with spaces between the terms")
            }
            P::Unexpected => write!(f, "found `{found}`; expected terms, `-`, `?`, term N, commit N, leader or down"),
            P::Gap => write!(f, "found an empty cell or `-` before {found}; expected a log without gaps"),
            P::PartlyUnknown => write!(f, "found `?` beside {found}; `?` stands for a whole unknown log"),
            P::OneNumber => write!(f, "expected `{found}` once, with one number, as in `1 1 2 {found} 2`"),
            P::LeaderWithoutTerm => write!(f, "found a leader without a term; expected one, as in `leader term 3`"),
            P::ServerNumber { servers } => write!(f, "found {found}; expected S1 to S{servers}, one for each row"),
            P::ServerTwice => write!(f, "found a second row for {found}; expected one row per server"),
            P::HeaderStart => write!(f, "found index {found} in the header; expected 1 2 3 and so on"),
            P::HeaderOrLog => write!(f, "`{found}` could be a header or a log; write `index:` or `S1:` before it"),
            P::BlankLine => write!(f, "a blank line could be an empty log; write `-` for one, or remove the line"),
            P::JoinedDigits => {
                write!(f, "{found} could be one term or several; put spaces between terms, or write [{found}]")
            }
            P::Ambiguous => write!(f, "`{found}` is ambiguous; expected one row of terms per server"),
            P::PastHeader => write!(f, "found {found} entries; expected an index in the header for each"),
            P::CellsOrRows => {
                write!(f, "`{found}` could separate entries or rows; use spaces between entries and `/` between rows")
            }
        }
    }
}

impl std::error::Error for RowsError {}
