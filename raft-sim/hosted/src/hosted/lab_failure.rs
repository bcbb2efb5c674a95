//! The failures that the host of a Go lab reports. The host takes their names from the type that is generated from here.

use raft_sim_trace::trace::Damage;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The `kind` in the detail of a Go server's error.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum LabFailure {
    Panic,
    Stuck,
    LostSnapshot,
    WrongSnapshot,
    ResumedElsewhere,
    Diverged,
    Skipped,
    Doubt,
    Loop,
    Flood,
    Memory,
    Limit,
}

impl LabFailure {
    pub(super) fn of(detail: &Value) -> Option<Self> {
        Self::deserialize(&detail["kind"]).ok()
    }

    /// Whether the host names the line of the user's code that caused it.
    pub(super) const fn has_own_line(self) -> bool {
        match self {
            Self::Panic | Self::Stuck | Self::LostSnapshot | Self::WrongSnapshot | Self::ResumedElsewhere => true,
            Self::Diverged | Self::Skipped | Self::Doubt | Self::Loop | Self::Flood | Self::Memory | Self::Limit => {
                false
            }
        }
    }

    pub(super) const fn damage(self) -> Option<Damage> {
        match self {
            // The snapshot was that server's only copy of the entries that it had acknowledged.
            Self::LostSnapshot => Some(Damage::LostWrite),
            Self::WrongSnapshot | Self::ResumedElsewhere | Self::Diverged | Self::Skipped => Some(Damage::WrongState),
            Self::Panic | Self::Stuck | Self::Doubt | Self::Loop | Self::Flood | Self::Memory | Self::Limit => None,
        }
    }
}
