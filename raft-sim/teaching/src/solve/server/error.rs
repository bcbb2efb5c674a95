//! Errors in typed steps, and in the server states that they start from.

use std::fmt;

use serde::Serialize;

use crate::solve::RowsError;

const FOUND_CHARS_MAX: usize = 32;

/// An error that prevents solving a text or a case.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct StepsError {
    /// The line, from 1, if the problem has one.
    pub line: Option<u32>,
    /// The part of the text, the count or the server that the problem concerns.
    pub found: String,
    /// The problem.
    pub problem: StepsProblem,
}

/// The kind of error in the rows or the steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // The fields are the values of the message.
pub enum StepsProblem {
    /// The rows cannot be read.
    Rows { error: Box<RowsError> },
    /// The text has too many bytes.
    TooLong { at_most: usize },
    /// No row precedes the steps.
    NoState,
    /// A row has a vote, but no step follows.
    NoSteps,
    /// There are too many steps.
    TooManySteps { at_most: usize },
    /// A word or character is not valid at its position.
    Unexpected,
    /// A step names no message.
    NoMessage,
    /// A message lacks fields.
    Missing,
    /// A field occurs twice, or contradicts the rest of its step.
    Twice,
    /// A field belongs to another kind of message.
    OtherField,
    /// A field has no number within its range.
    Number { at_most: u32 },
    /// A field is neither true nor false.
    TrueOrFalse,
    /// The entries are not a list of terms.
    Entries { at_most: usize },
    /// An entry's index does not follow prevLogIndex.
    EntryIndex { expected: u32 },
    /// A step lacks one of its two servers, such as a message's sender, or names the same server for both.
    TwoServers,
    /// A server has no row.
    NoSuchServer { servers: usize },
    /// The rows do not number their servers or entries from 1, as steps do.
    Numbering,
    /// A server acts, but its log or its term is unknown.
    UnknownState,
    /// A server acts while it is down.
    Down,
    /// The terms of a log fall, or exceed the current term.
    LogTerms { index: u32 },
    /// The commit index exceeds the log.
    CommitPastLog { last: u32 },
    /// A role contradicts the rest of its row.
    Role,
    /// A server that is not a leader is asked to repair another.
    NotLeader,
    /// A follower's row lacks entries that the follower has acknowledged in a step.
    FalseMatch { match_index: u32 },
}

impl StepsProblem {
    pub(super) fn about(self, found: impl fmt::Display) -> StepsError {
        StepsError { line: None, found: found.to_string(), problem: self }
    }

    pub(super) fn of_server(self, server: u32) -> StepsError {
        self.about(format_args!("S{server}"))
    }

    pub(super) fn at(self, line: u32, found: &str) -> StepsError {
        let found = if self == Self::Missing { found.into() } else { found.chars().take(FOUND_CHARS_MAX).collect() };
        StepsError { line: Some(line), found, problem: self }
    }
}

impl fmt::Display for StepsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use StepsProblem as P;
        let Self { line, found, problem } = self;
        if let Some(line) = line {
            write!(f, "line {line}: ")?;
        }
        match problem {
            P::Rows { error } => error.fmt(f),
            P::TooLong { at_most } => write!(f, "found {found} bytes of text; expected at most {at_most}"),
            P::NoState => write!(f, "found no rows; expected them before the steps, as in `1 1 term 2 / ? / ?`"),
            P::NoSteps => write!(f, "`voted` and `candidate` need a step after the rows, such as `S1 times out`"),
            P::TooManySteps { at_most } => write!(f, "found {found} steps; expected at most {at_most}"),
            P::Unexpected => {
                write!(f, "found `{found}`; expected a field such as `term 2`, or a step such as `S1 times out`")
            }
            P::NoMessage => {
                write!(f, "found no message; expected AppendEntries, RequestVote, vote, success or failure")
            }
            P::Missing => write!(f, "the message lacks {found}; the solver assumes no value"),
            P::Twice => write!(f, "`{found}` repeats or contradicts another part of the step; expected it once"),
            P::OtherField => write!(f, "found `{found}`, which is no field of this message"),
            P::Number { at_most } => write!(f, "found `{found}`; expected a number from 0 to {at_most}"),
            P::TrueOrFalse => write!(f, "found `{found}`; expected true or false"),
            P::Entries { at_most } => write!(
                f,
                "found `{found}` in the entries; expected up to {at_most} terms, as in [], [2 4] or [{{term: 2}}]"
            ),
            P::EntryIndex { expected } => {
                write!(f, "found an entry with index {found}; expected {expected}, counting on from prevLogIndex")
            }
            P::TwoServers => {
                write!(f, "expected two different servers, as in `S1 gets vote from S2` or `S1 repairs S2`")
            }
            P::NoSuchServer { servers } => write!(
                f,
                "found {found}, but the rows are S1 to S{servers}; write `?` for each other server of the cluster"
            ),
            P::Numbering => write!(f, "found `{found}` in the rows; before steps, number servers and entries from 1"),
            P::UnknownState => write!(f, "the step needs the log and the current term of {found}, as in `1 1 term 2`"),
            P::Down => write!(f, "{found} has crashed; expected `{found} restarts` first"),
            P::LogTerms { index } => write!(
                f,
                "entry {index} of {found} is impossible: terms in a log never fall or exceed the current term"
            ),
            P::CommitPastLog { last } => {
                write!(f, "the commit index of {found} exceeds its log; expected at most {last}")
            }
            P::Role => write!(
                f,
                "{found} cannot have this role: a leader or candidate has voted for itself in a term above 0, \
                 and a candidate still needs votes"
            ),
            P::NotLeader => write!(f, "{found} is no leader at this step; only a leader repairs logs"),
            P::FalseMatch { match_index } => {
                write!(f, "{found} has acknowledged entry {match_index}, but its row lacks that entry of the leader")
            }
        }
    }
}

impl std::error::Error for StepsError {}
