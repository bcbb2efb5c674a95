//! The rule for the sizes of downloads: each stays within its limit, and growth over 2 % needs a recorded reason.

mod downloads;
mod recorded;
#[cfg(test)]
mod tests;

use crate::error::Error;
use downloads::{Download, Weight};
use recorded::Recorded;
use std::fmt;
use std::path::Path;

/// The largest growth over the recorded size that needs no reason.
const GROWTH_PERCENT_MAX: u64 = 2;

const RECORD_WITH_REASON: &str = "record it with `cargo xtask build --record-sizes --reason TEXT`";

/// The table of sizes; its `Display` is what `cargo xtask build` prints.
#[derive(Debug)]
pub(crate) struct Report {
    files: Vec<Weight>,
    downloads: Vec<Download>,
    recorded: Recorded,
}

/// Measures the sizes of the site in `dist`.
pub(crate) fn weigh(dist: &Path) -> Result<Report, Error> {
    let files = downloads::weigh_files(dist)?;
    Ok(Report { downloads: downloads::downloads(dist, &files)?, files, recorded: Recorded::default() })
}

impl Report {
    /// Sets the file of recorded sizes with which each download is compared.
    pub(crate) fn compared_with(self, file: &Path) -> Self {
        Self { recorded: Recorded::read(file), ..self }
    }

    /// Writes the sizes that later builds are compared with. A download that grew too much requires `reason`.
    pub(crate) fn record(&self, file: &Path, reason: Option<&str>) -> Result<(), Error> {
        let grown: Vec<_> = self.downloads.iter().filter_map(|download| self.excess_growth(download)).collect();
        if reason.is_none() && !grown.is_empty() {
            return Err(Error::unfit(grown.join("; "), RECORD_WITH_REASON));
        }
        let rows = self.downloads.iter().map(|download| {
            let has_grown = self.excess_growth(download).is_some();
            let reason = if has_grown { reason } else { self.recorded.reason(download.name) };
            (download.name, download.bytes, reason)
        });
        Recorded::write(file, rows)
    }

    /// Describes each download that exceeds its limit, has no recorded size, or has grown too much.
    pub(crate) fn misses(&self) -> Vec<String> {
        self.downloads.iter().filter_map(|download| self.miss(download)).collect()
    }

    fn miss(&self, download: &Download) -> Option<String> {
        let &Download { name, gzipped, bytes, bytes_max } = download;
        if bytes > bytes_max {
            let (size, excess, limit) = (kilobytes(bytes), kilobytes(bytes - bytes_max), kilobytes(bytes_max));
            let unit = if gzipped { " gzipped" } else { "" };
            return Some(format!("{name}: {size}{unit}, {excess} over the limit of {limit}"));
        }
        if self.recorded.bytes(name).is_none() {
            return Some(format!("{name}: no size is recorded; run `cargo xtask build --record-sizes`"));
        }
        self.excess_growth(download).map(|growth| format!("{growth}; undo that, or {RECORD_WITH_REASON}"))
    }

    /// Describes a download's growth if it exceeds [`GROWTH_PERCENT_MAX`] of the recorded size.
    fn excess_growth(&self, &Download { name, bytes, .. }: &Download) -> Option<String> {
        let before = self.recorded.bytes(name)?;
        let is_excessive = bytes > before.saturating_mul(100 + GROWTH_PERCENT_MAX) / 100;
        is_excessive.then(|| {
            format!("{name}: grew by over {GROWTH_PERCENT_MAX} %, from {} to {}", kilobytes(before), kilobytes(bytes))
        })
    }

    /// The difference between a download and its recorded size, in words.
    fn change(&self, download: &Download) -> String {
        match self.recorded.bytes(download.name) {
            None => "unrecorded".to_owned(),
            Some(before) if before == download.bytes => "unchanged".to_owned(),
            Some(before) => format!("{:+} B", i128::from(download.bytes) - i128::from(before)),
        }
    }

    /// A one-line summary of all downloads.
    pub(crate) fn summary(&self) -> String {
        let describe = |download: &Download| {
            format!("{} {} ({})", download.name, kilobytes(download.bytes), self.change(download))
        };
        self.downloads.iter().map(describe).collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.files.iter().map(|file| file.name.as_str()).chain(self.downloads.iter().map(|each| each.name));
        let width = names.map(|name| name.chars().count()).max().unwrap_or(0);
        writeln!(f, "{:<width$}  {:>10}  {:>10}  {:>10}  {:>10}", "file", "raw", "gzipped", "change", "limit")?;
        for file in &self.files {
            let (raw, gzip) = (kilobytes(file.raw_bytes), kilobytes(file.gzip_bytes));
            writeln!(f, "{:<width$}  {raw:>10}  {gzip:>10}", file.name)?;
        }
        for download in &self.downloads {
            let (bytes, max) = (kilobytes(download.bytes), kilobytes(download.bytes_max));
            let (raw, gzip) = if download.gzipped { ("", bytes.as_str()) } else { (bytes.as_str(), "") };
            let change = self.change(download);
            let verdict = if self.miss(download).is_none() { "kept" } else { "MISSED" };
            writeln!(f, "{:<width$}  {raw:>10}  {gzip:>10}  {change:>10}  {max:>10}  {verdict}", download.name)?;
        }
        for miss in self.misses() {
            writeln!(f, "\n!!! OVER BUDGET: {miss}")?;
        }
        Ok(())
    }
}

/// Formats bytes as kB (1,000 bytes) with one decimal.
pub(crate) fn kilobytes(bytes: u64) -> String {
    let tenths = (bytes + 50) / 100;
    format!("{}.{} kB", tenths / 10, tenths % 10)
}
