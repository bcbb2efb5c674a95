//! Recognises files that raft-sim wrote earlier, in any released version, so that no other file is overwritten.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use encoding_rs::UTF_8;
use serde_json::Value;

use crate::own_raft::test;
use crate::teach::figure::mark;

/// The number of bytes read to recognise a scenario or a picture. A trace is recognised by its first line.
const READ_BYTES_MAX: u64 = 32_000_000;
const TRACE_HEAD_BYTES: u64 = 100_000;

/// Options that mark a scenario as generated: raft-sim writes all options, but people write only those they change.
const RARE_OPTIONS: [&str; 3] = ["entries_in_flight_max", "snapshot_chunk_bytes", "clock_drift_ppm_max"];

/// The kind of an output, which decides which existing files it may replace. An empty file may always be replaced.
pub(crate) enum Kind {
    /// A trace of `run` or `test`.
    Trace,
    Scenario,
    /// The picture of a figure in the file `notes`.
    Picture {
        notes: PathBuf,
    },
    /// A trace of a Go test.
    LabTrace,
    /// The output of a Go test, or a file that the test created. Its content is arbitrary, so it replaces any file.
    LabFile,
    /// A file that `raft-sim new` creates. It replaces no file that has content.
    Skeleton,
    /// The notes that `figure --embed` was asked to change.
    Notes,
    /// A result file to append to. The caller has already read it and refused any other content.
    Results,
}

impl Kind {
    /// Whether missing parent folders are created. This holds for outputs whose file names the command chooses itself.
    pub(super) const fn creates_folders(&self) -> bool {
        matches!(self, Self::Picture { .. } | Self::LabTrace | Self::LabFile | Self::Skeleton)
    }

    /// Fails if `path` has a file that this kind must not replace.
    pub(super) fn check(&self, path: &Path) -> io::Result<()> {
        let limit = match self {
            Self::LabFile | Self::Notes | Self::Results => return Ok(()),
            Self::Trace | Self::LabTrace => TRACE_HEAD_BYTES,
            Self::Scenario | Self::Picture { .. } | Self::Skeleton => READ_BYTES_MAX,
        };
        if !path.is_file() {
            return Ok(());
        }
        let text = read_start(path, limit)?;
        if text.trim().is_empty() {
            return Ok(());
        }
        let Some(objection) = self.objection(path, &text) else { return Ok(()) };
        let other = if self.creates_folders() { "folder for the output" } else { "name for the output" };
        Err(io::Error::other(format!("{objection}. The file is unchanged; remove it, or choose another {other}")))
    }

    fn objection(&self, path: &Path, text: &str) -> Option<String> {
        let (is_own, expected) = match self {
            Self::Picture { notes } if mark::is_marked(text) => return mark::objection(path, text, notes),
            Self::Picture { .. } => (false, "a picture of this command"),
            Self::Trace => (trace_header(text).is_some_and(|header| is_simulated(&header)), "a trace of raft-sim"),
            Self::LabTrace => (trace_header(text).is_some(), "a trace"),
            Self::Scenario => (is_generated_scenario(text), "a scenario that raft-sim wrote"),
            Self::Skeleton => (false, "an empty one"),
            Self::LabFile | Self::Notes | Self::Results => return None,
        };
        let start: String = text.trim().chars().take(40).collect();
        (!is_own).then(|| format!("expected a new file or {expected}, found one that starts with {start:?}"))
    }
}

fn read_start(path: &Path, limit: u64) -> io::Result<String> {
    let mut bytes = Vec::new();
    File::open(path)?.take(limit).read_to_end(&mut bytes)?;
    Ok(UTF_8.decode(&bytes).0.into_owned())
}

fn trace_header(text: &str) -> Option<Value> {
    serde_json::from_str(text.lines().next()?).ok().filter(|header: &Value| header["raft_trace"].is_u64())
}

/// Whether raft-sim generated this trace. Another program's trace may be the only copy, so it is never replaced.
fn is_simulated(header: &Value) -> bool {
    header["about"].as_str().is_some_and(|about| about.starts_with("raft-sim ")) || test::is_own_header(header)
}

/// Whether raft-sim generated this scenario. One with an `expect` field counts as edited, as raft-sim never adds it.
fn is_generated_scenario(text: &str) -> bool {
    serde_json::from_str(text).is_ok_and(|scenario: Value| {
        RARE_OPTIONS.iter().all(|name| scenario["options"].get(name).is_some()) && scenario.get("expect").is_none()
    })
}
