//! Reads logs as people type or paste them. This module depends on nothing else in the solver.

mod error;
mod line;
mod meaning;
mod pasted;
#[cfg(feature = "figure")]
mod plain;
mod row;
mod token;
#[cfg(feature = "figure")]
mod values;
mod votes;

use std::fmt;

pub use error::{RowsError, RowsProblem};
pub use meaning::{Meaning, Reading};
pub(super) use pasted::{readings, title_lines};
#[cfg(feature = "figure")]
pub(crate) use plain::parse_plain_rows;
pub(crate) use row::Typed;
use serde::Serialize;
pub(super) use votes::has_unknown_word;
pub(crate) use votes::{Vote, parse_rows_with_votes};

/// The maximum number of rows.
pub const SERVERS_MAX: usize = 9;
/// The maximum number of entries in a row.
pub const ENTRIES_MAX: usize = 100;
/// The highest term.
pub const TERM_MAX: u32 = 999;
pub(super) const TEXT_BYTES_MAX: usize = 20_000;
/// The characters that end a line. Slides and word processors use the unusual ones.
pub(super) const LINE_ENDS: [char; 7] = ['\n', '\r', '\u{2028}', '\u{2029}', '\u{b}', '\u{c}', '\u{85}'];
/// From this length on, a first row `1 2 3 …` may be a header of indexes. A shorter one is usually a log.
const SUSPECTED_HEADER_MIN: usize = 4;

/// The typed state of one server. The first row is S1.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Row {
    /// A name other than the server's number, such as `a`.
    pub label: Option<String>,
    /// The terms of the server's entries, or `None` if the log is unknown.
    pub log: Option<Vec<u32>>,
    /// The server's current term, or `None` if it is not given.
    pub term: Option<u32>,
    /// Whether the server is the leader of its current term.
    pub leader: bool,
    /// The server's commit index.
    pub commit: u32,
    /// Whether the row states `commit`, which may be 0. Otherwise the commit index can also be higher.
    pub is_commit_exact: bool,
    /// Whether the server is down.
    pub down: bool,
}

impl Row {
    /// A row with only a log.
    #[must_use]
    pub fn of_log(log: Vec<u32>) -> Self {
        Self { log: Some(log), ..Self::default() }
    }
}

impl fmt::Display for Row {
    /// Writes the row without its label.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut words: Vec<String> = match self.log.as_deref() {
            None => vec!["?".into()],
            Some([]) => vec!["-".into()],
            Some(log) => log.iter().map(u32::to_string).collect(),
        };
        words.extend(self.leader.then(|| "leader".into()));
        words.extend(self.term.map(|term| format!("term {term}")));
        words.extend((self.is_commit_exact || self.commit > 0).then(|| format!("commit {}", self.commit)));
        words.extend(self.down.then(|| "down".into()));
        f.write_str(&words.join(" "))
    }
}

/// Writes rows on one line, such as `1 1 2 / 1 / -`.
#[must_use]
pub fn format_rows(rows: &[Row]) -> String {
    rows.iter().map(Row::to_string).collect::<Vec<_>>().join(" / ")
}

/// Parses one row per server. Checks the notation and the limits, but not whether Raft can produce the logs.
///
/// ```
/// # use raft_sim_teaching as raft_sim;
/// let rows = raft_sim::solve::parse_rows("1 1 2 leader term 2 / [1] / -")?;
/// assert_eq!(rows[0].log, Some(vec![1, 1, 2]));
/// assert_eq!((rows[0].leader, rows[0].term, rows.len()), (true, Some(2), 3));
/// # Ok::<(), raft_sim::solve::RowsError>(())
/// ```
///
/// # Errors
/// Names the first part of the text that is invalid or ambiguous.
pub fn parse_rows(text: &str) -> Result<Vec<Row>, RowsError> {
    Ok(pasted::read(text, token::tokens)?.into_iter().map(|typed| typed.row).collect())
}

fn check_length(text: &str) -> Result<(), RowsError> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(RowsProblem::TooLong { at_most: TEXT_BYTES_MAX }.at(1, text.len()));
    }
    Ok(())
}

fn check_count(typed: &[Typed]) -> Result<(), RowsError> {
    match typed.get(SERVERS_MAX) {
        Some(extra) => Err(RowsProblem::TooManyServers { at_most: SERVERS_MAX }.at(extra.line, typed.len())),
        None if typed.is_empty() => Err(RowsProblem::NoRows.at(1, "")),
        None => Ok(()),
    }
}

/// Rejects a number such as `112` as ambiguous if no row has several entries, because it could mean `1 1 2`.
fn check_joined_digits(typed: &[Typed]) -> Result<(), RowsError> {
    if typed.iter().any(|one| one.has_brackets || one.row.log.as_ref().is_some_and(|log| log.len() > 1)) {
        return Ok(());
    }
    for one in typed.iter().filter(|one| one.row.term.is_none()) {
        let digits = one.row.log.iter().flatten().next().map(u32::to_string).unwrap_or_default();
        if digits.len() > 2 && digits.as_bytes().is_sorted() {
            return Err(RowsProblem::JoinedDigits.at(one.line, digits));
        }
    }
    Ok(())
}

/// Sorts the rows by server number. A row without a number belongs to the server of its position.
fn in_order_of_numbers(typed: Vec<Typed>) -> Result<Vec<Option<Typed>>, RowsError> {
    let servers = typed.len();
    let mut rows = vec![None; servers];
    for (position, one) in (1..).zip(typed) {
        let number = one.number.unwrap_or(position);
        let name = format!("S{number}");
        match number.checked_sub(1).and_then(|at| rows.get_mut(at as usize)) {
            None => return Err(RowsProblem::ServerNumber { servers }.at(one.line, name)),
            Some(Some(_)) => return Err(RowsProblem::ServerTwice.at(one.line, name)),
            Some(place) => *place = Some(one),
        }
    }
    Ok(rows)
}
