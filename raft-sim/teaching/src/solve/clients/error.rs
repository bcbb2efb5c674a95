//! Errors in typed histories.

use std::fmt;

use serde::Serialize;

const FOUND_CHARS_MAX: usize = 24;

/// A text that cannot be read as a history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HistoryError {
    /// The line, from 1.
    pub line: u32,
    /// The part of the text or the count that the problem concerns.
    pub found: String,
    /// The problem.
    pub problem: HistoryProblem,
}

/// The kind of error in the text of a history.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // The fields are the limits.
pub enum HistoryProblem {
    /// The text has no operation.
    NoOperations,
    /// The text has too many bytes.
    TooLong { at_most: usize },
    /// There are too many operations.
    TooManyOperations { at_most: usize },
    /// Too many reads have `?`.
    TooManyUnknown { at_most: usize },
    /// A key or a value has too many characters.
    LongWord { at_most: usize },
    /// A time is too high.
    TimeRange { at_most: u32 },
    /// A word or character is not valid at its position.
    Unexpected,
    /// An operation's bar, such as `|--Wx1--|`, is not closed.
    OpenBar,
    /// A tab makes the column of a bar ambiguous.
    Tab,
    /// An operation lacks its value.
    NoValue,
    /// An operation lacks its times.
    NoTimes,
    /// An answer precedes its request.
    EndsBeforeStart,
    /// Two operations of one client overlap.
    ClientOverlap,
    /// A read has a value, but no answer.
    UnansweredRead,
    /// A key has two initial values.
    StartTwice,
    /// A read returns 0, which may be meant as the key's initial value.
    StartUnknown,
    /// An operation's key is missing, or cannot be distinguished from its value.
    UnclearKey,
    /// A key or a value differs from another only in letter case.
    LetterCase,
    /// A read returns a word that nobody wrote, and that may mean "unset", such as `undefined`.
    UnsetWord,
}

impl HistoryProblem {
    pub(super) fn at(self, line: u32, found: &str) -> HistoryError {
        HistoryError { line, found: found.trim().chars().take(FOUND_CHARS_MAX).collect(), problem: self }
    }
}

impl fmt::Display for HistoryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use HistoryProblem as P;
        let Self { line, found, problem } = self;
        if !matches!(problem, P::NoOperations | P::TooLong { .. }) {
            write!(f, "line {line}: ")?;
        }
        match problem {
            P::NoOperations => write!(f, "found no operations; expected one line per client, such as `C1: |--Wx1--|`"),
            P::TooLong { at_most } => write!(f, "found {found} bytes of text; expected at most {at_most}"),
            P::TooManyOperations { at_most } => write!(f, "found {found} operations; expected at most {at_most}"),
            P::TooManyUnknown { at_most } => write!(f, "found {found} reads with `?`; expected at most {at_most}"),
            P::LongWord { at_most } => write!(f, "found `{found}`; expected at most {at_most} characters in a word"),
            P::TimeRange { at_most } => write!(f, "found the time {found}; expected 0 to {at_most}"),
            P::Unexpected => {
                write!(f, "found `{found}`; expected `|--Wx1--|`, `put(x,1) 0..5`, `start x=0`, or a comment after `#`")
            }
            P::OpenBar => write!(f, "the bar of `{found}` has no end; expected `|`, or `...` if no answer came"),
            P::Tab => write!(f, "found a tab, whose width is unknown; expected spaces before and between bars"),
            P::NoValue => write!(f, "found `{found}` without a value; expected one, as in `Wx1`, `Rx1` or `Rx?`"),
            P::NoTimes => write!(f, "found `{found}` without times; expected times such as `0..5` for all, or bars"),
            P::EndsBeforeStart => write!(f, "`{found}` ends before it starts; expected the earlier time first"),
            P::ClientOverlap => {
                write!(f, "`{found}` overlaps another operation of its client; leave a gap, or use another client")
            }
            P::UnansweredRead => write!(f, "`{found}` has a result, but no answer; give it an end, or remove it"),
            P::StartTwice => write!(f, "found a second initial value of {found}; expected one"),
            P::StartUnknown => {
                write!(f, "a read returns 0, which nobody wrote; add `start {found}=0`, or `start {found}=_` for unset")
            }
            P::UnclearKey => write!(f, "the key of `{found}` is unclear; write it as in `W(x)1`, `A(x)1` or `R(x)1`"),
            P::LetterCase => write!(f, "`{found}` is also written in another letter case; use one spelling, or quotes"),
            P::UnsetWord => {
                write!(f, "a read returns `{found}`, which nobody wrote; write `_` for unset, or use quotes")
            }
        }
    }
}

impl std::error::Error for HistoryError {}
