//! A parsed history of client operations.

use std::collections::BTreeMap;
use std::fmt;

use raft_sim_world::OperationKind;
use serde::Serialize;

/// The maximum number of operations in a history.
pub const OPERATIONS_MAX: usize = 16;
/// The maximum number of reads with `?`, whose possible values the solver lists.
pub const UNKNOWN_READS_MAX: usize = 4;

/// How a text gives the times of its operations.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HistoryNotation {
    /// Operations are drawn as bars, and a time is a column, counted from 0.
    #[default]
    Bars,
    /// Times are written as numbers.
    Times,
}

/// The operations of some clients on a key-value store.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct TypedHistory {
    /// The names of the clients.
    pub clients: Vec<String>,
    /// The initial values. Other keys are unset.
    pub start: BTreeMap<String, String>,
    /// The operations, in the order of the text.
    pub operations: Vec<TypedOperation>,
    /// How the text gives times.
    pub notation: HistoryNotation,
    /// Whether copying seems to have shifted the bars out of their columns. Such a history gets no verdict.
    pub columns_lost: bool,
}

/// An operation of a typed history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct TypedOperation {
    /// The index of the operation's client in the history's `clients`.
    pub client: usize,
    /// The kind.
    pub kind: OperationKind,
    /// The key.
    pub key: String,
    /// The text to write or append, or the value that was read, if any.
    pub value: Option<String>,
    /// Whether this is a read with `?`, whose possible values the solver lists.
    pub unknown: bool,
    /// The time of the request.
    pub from: u32,
    /// The time of the answer, if there is one. An answer and a request at the same time overlap.
    pub to: Option<u32>,
    /// The operation as it was typed, without its bar or times.
    pub label: String,
}

impl TypedHistory {
    /// The indexes of the reads with `?`.
    pub(super) fn unknown_reads(&self) -> Vec<usize> {
        (0..self.operations.len()).filter(|&at| self.operations[at].unknown).collect()
    }
}

/// Writes the operation in the notation with numeric times, such as `put(x,1) 0..5`.
impl fmt::Display for TypedOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { key, from, to, .. } = self;
        let value = self.value.as_deref().unwrap_or(if self.unknown { "?" } else { "_" });
        match self.kind {
            OperationKind::Write => write!(f, "put({key},{value})"),
            OperationKind::Append => write!(f, "append({key},{value})"),
            OperationKind::Read if to.is_none() => write!(f, "get({key})"),
            OperationKind::Read => write!(f, "get({key})={value}"),
        }?;
        write!(f, " {from}..")?;
        to.map_or(Ok(()), |to| write!(f, "{to}"))
    }
}
