//! Result files of `soak` and `explore`: JSON Lines that are resumed and merged (docs/searching.md).

mod coverage;
mod experiment;
mod lines;

use std::path::Path;

use raft_sim::Scenario;
use serde::de::DeserializeOwned;

use crate::shared::error::Error;
use crate::shared::output::note;
use crate::shared::progress::Progress;
pub(crate) use coverage::Coverage;
pub(crate) use experiment::Experiment;
pub(crate) use lines::{LINE_BYTES_MAX, is_cut_off};

/// The name of the scenario version in an [`Experiment`].
pub(crate) const SCENARIO_VERSION: &str = "scenario-version";

/// A line of a result file.
pub(crate) trait Stored: DeserializeOwned {
    /// "seed" or "epoch".
    const UNIT: &str;
    /// The command that merges lines of this type.
    const MERGE: &str;
    /// What version 0.1.3 and earlier did not store in a result. It completes a notice: "… which did not record".
    const UNRECORDED: &str;

    /// The seed or epoch of this result.
    fn number(&self) -> u64;
    /// The version of the scenarios that were run.
    fn scenario_version(&self) -> u32;
    /// A digest of the result. The same seed or epoch with the same settings gives the same digest in every release.
    fn digest(&self) -> String;
    /// The release that wrote the result, and the fingerprint of the run. Only one release's fingerprints are comparable.
    fn fingerprint(&self) -> Option<(String, String)> {
        None
    }
    /// The start and end of the range that all shards were planned to cover together. `None` up to version 0.1.3.
    fn range(&self) -> Option<[u64; 2]>;
}

/// Reads the earlier results in the file of `--out`. A device or a pipe has none.
pub(crate) fn resume<T: Stored>(path: &Path, take: impl FnMut(T) -> Result<(), String>) -> Result<(), Error> {
    if path.is_file() && path != Path::new("-") {
        read(path, take)?;
    }
    Ok(())
}

/// The scenario version of the results that a search continues, or the current one if there are none.
pub(crate) fn scenario_version<T: Stored>(path: Option<&Path>) -> u32 {
    let mut first = None;
    if let Some(path) = path.filter(|path| path.is_file() && *path != Path::new("-")) {
        // The error stops at the first result. A damaged file is reported when it is read in full.
        let _ = lines::for_each(path, |line: T| {
            first = Some(line.scenario_version());
            Err(String::new())
        });
    }
    let version = first.unwrap_or(Scenario::VERSION);
    if let Some(path) = path.filter(|_| version != Scenario::VERSION) {
        note!(
            "notice: {} has runs of an earlier Raft (scenario version {version}), and this search continues them. \
             To test the current Raft, use a new file",
            path.display()
        );
    }
    version
}

/// Reads a file to merge. A file without results is an error, because it means that a shard failed at its start.
pub(crate) fn merge<T: Stored>(path: &Path, take: impl FnMut(T) -> Result<(), String>) -> Result<(), Error> {
    if read(path, take)? == 0 {
        return Err(Error::unreadable(path, "expected at least one result to merge, found none"));
    }
    Ok(())
}

/// Passes each result of a file to `take`, and returns the number of results.
fn read<T: Stored>(path: &Path, mut take: impl FnMut(T) -> Result<(), String>) -> Result<u64, Error> {
    let progress = Progress::waiting("Reading results");
    progress.set_status(&path.to_string_lossy());
    let (mut all, mut old) = (0, 0_u64);
    lines::for_each(path, |line: T| {
        all += 1;
        old += u64::from(line.range().is_none());
        take(line)
    })?;
    if old > 0 {
        let (path, lacking) = (path.display(), T::UNRECORDED);
        note!("notice: {path}: {old} results are from raft-sim 0.1.3 or earlier, which did not record {lacking}");
    }
    Ok(all)
}
