//! The data of an error in the user's code, from which the page words it.

use raft_core::Index;
use serde::Serialize;
use serde_json::{Value, json};

/// The `detail` of an error. `subject` is the field or the effect whose line should be shown.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(super) enum ErrorDetail<'a> {
    /// A field or an argument has a value that the interface does not allow.
    Interface { subject: &'a str },
    /// The run has reached its limit of work.
    Limit,
    /// `commitIndex` rose beyond the last entry.
    Commit { subject: &'a str, index: Index, last: Index },
    /// An entry was applied, although the state machine was at `applied`.
    Apply { subject: &'a str, index: u64, applied: u64 },
    /// The state machine went back from `applied` to a snapshot.
    RestoreBack { subject: &'a str, index: Index, applied: Index },
    /// The data is not that of the snapshot up to `index`.
    RestoreData { subject: &'a str, index: Index, applied: Index },
    /// The code was stopped. The interpreter does not always know the line.
    #[serde(untagged)]
    Stopped {
        kind: StopKind,
        #[serde(skip_serializing_if = "Option::is_none")]
        line: Option<u32>,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum StopKind {
    Syntax,
    Exception,
    Loop,
    Recursion,
    Memory,
    Flood,
    Interface,
}

impl StopKind {
    /// The user's code can send any name. An unknown one counts as an exception.
    pub(super) fn named(name: &str) -> Self {
        match name {
            "syntax" => Self::Syntax,
            "loop" => Self::Loop,
            "recursion" => Self::Recursion,
            "memory" => Self::Memory,
            "flood" => Self::Flood,
            "interface" => Self::Interface,
            _ => Self::Exception,
        }
    }
}

impl From<ErrorDetail<'_>> for Value {
    fn from(detail: ErrorDetail<'_>) -> Self {
        json!(detail)
    }
}
