//! The sizes of an earlier build, so that growth shows long before it reaches a budget.

use crate::error::Error;
use std::collections::BTreeMap;
use std::path::Path;

const HEAD: &str = "# Bytes that count towards each size budget. Written by `cargo xtask build --record-sizes`.\n";

/// Bytes by the name of their budget.
#[derive(Debug, Default)]
pub(super) struct Recorded(BTreeMap<String, u64>);

impl Recorded {
    /// A missing file or a damaged line only leaves sizes unrecorded. It must not stop the build that renews the file.
    pub(super) fn read(file: &Path) -> Self {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        let sizes = text.lines().filter_map(|line| {
            let (name, bytes) = line.split_once('\t')?;
            Some((name.to_owned(), bytes.parse().ok()?))
        });
        Self(sizes.collect())
    }

    pub(super) fn write<'a>(file: &Path, sizes: impl Iterator<Item = (&'a str, u64)>) -> Result<(), Error> {
        let lines: Vec<_> = sizes.map(|(name, bytes)| format!("{name}\t{bytes}\n")).collect();
        std::fs::write(file, HEAD.to_owned() + &lines.concat()).map_err(|cause| Error::file("write", file, cause))
    }

    /// The difference between `bytes` and the recorded size, in words.
    pub(super) fn change(&self, name: &str, bytes: u64) -> String {
        match self.0.get(name) {
            None => "unrecorded".to_owned(),
            Some(&before) if before == bytes => "unchanged".to_owned(),
            Some(&before) => format!("{:+} B", i128::from(bytes) - i128::from(before)),
        }
    }
}
