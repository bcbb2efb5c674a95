//! xtask/sizes.tsv: the sizes of an earlier build, so that growth shows long before it reaches a limit.

use crate::error::Error;
use std::collections::BTreeMap;
use std::path::Path;

const HEAD: &str = "# Each download, its bytes, and the reason for its latest growth over 2 %.
# Written by `cargo xtask build --record-sizes [--reason TEXT]`.
";

#[derive(Debug)]
struct Row {
    bytes: u64,
    reason: Option<String>,
}

/// The rows, keyed by the name of their download.
#[derive(Debug, Default)]
pub(super) struct Recorded(BTreeMap<String, Row>);

impl Recorded {
    /// Reads the file. A missing file or a damaged line is ignored, so that it cannot stop the build that rewrites it.
    pub(super) fn read(file: &Path) -> Self {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        let rows = text.lines().filter_map(|line| {
            let mut columns = line.split('\t');
            let (name, bytes) = (columns.next()?, columns.next()?.parse().ok()?);
            Some((name.to_owned(), Row { bytes, reason: columns.next().map(str::to_owned) }))
        });
        Self(rows.collect())
    }

    /// Writes the file. Each row has a download's name, its bytes and the reason for its growth.
    pub(super) fn write<'a>(
        file: &Path,
        rows: impl Iterator<Item = (&'a str, u64, Option<&'a str>)>,
    ) -> Result<(), Error> {
        let mut text = HEAD.to_owned();
        for (name, bytes, reason) in rows {
            text += &format!("{name}\t{bytes}");
            if let Some(reason) = reason {
                // A tab or a line break would end the column.
                text += &format!("\t{}", reason.split_whitespace().collect::<Vec<_>>().join(" "));
            }
            text.push('\n');
        }
        std::fs::write(file, text).map_err(|cause| Error::file("write", file, cause))
    }

    pub(super) fn bytes(&self, name: &str) -> Option<u64> {
        Some(self.0.get(name)?.bytes)
    }

    pub(super) fn reason(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.reason.as_deref()
    }
}
