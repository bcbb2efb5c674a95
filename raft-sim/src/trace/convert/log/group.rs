//! The lines of one Raft group, with their servers, their order and their runs.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{Line, NameId};
use super::names::Names;
use super::origins::Places;
use super::runs::Boundaries;
use super::{order, starts, writers};
use crate::trace::convert::Builder;
use crate::trace::{Clock, Format, LoadError};

/// The lines of one Raft group, in order by server.
pub(super) struct Group {
    pub(super) lines: Vec<Line>,
    /// The lines whose server is not known.
    left_out: Vec<Line>,
    /// The servers that are named after a file or a prefix.
    pub(super) nameless: BTreeSet<NameId>,
    boundaries: Boundaries,
}

impl Group {
    pub(super) fn arrange(
        mut lines: Vec<Line>,
        places: &Places<'_>,
        clock: Clock,
        names: &mut Names,
    ) -> Result<Self, LoadError> {
        let nameless = writers::assign(&mut lines, places, names)?;
        let left_out = lines.extract_if(.., |line| line.writer.is_none()).collect();
        order::within_servers(&mut lines, places.segments);
        if places.format == Format::Hashicorp {
            writers::check_not_merged(&lines, &nameless)?;
        }
        order::by_server(&mut lines).for_each(|own| starts::mark(own, clock.resolution_us));
        Ok(Self { boundaries: Boundaries::find(&lines), lines, left_out, nameless })
    }

    pub(super) const fn runs(&self) -> usize {
        self.boundaries.times_us.len() + 1
    }

    /// Copies of the statements of one run.
    pub(super) fn statements_of(&self, run: usize) -> Vec<Line> {
        let of_run = self.lines.chunk_by(|one, other| one.writer == other.writer).flat_map(|own| {
            let range = self.boundaries.range(own[0].writer, run);
            &own[range.start..range.end.min(own.len())]
        });
        of_run.filter(|line| line.statement().is_some() || line.begins_process).cloned().collect()
    }

    pub(super) fn keep_run(&mut self, run: usize) {
        let mut position = (None, 0);
        self.lines.retain(|line| {
            position = (line.writer, if position.0 == line.writer { position.1 + 1 } else { 0 });
            self.boundaries.range(line.writer, run).contains(&position.1)
        });
    }

    /// Reports the statements that are left out, once per file.
    pub(super) fn report_left_out(&self, out: &mut Builder) {
        let mut counts = BTreeMap::new();
        for line in &self.left_out {
            out.unused_lines.push(line.source.file);
            if line.statement().is_some() {
                let (first, count) = counts.entry(line.source.file).or_insert((line.source, 0_u64));
                (*first, *count) = (line.source.min(*first), *count + 1);
            }
        }
        for (source, count) in counts.into_values() {
            let why = format!(
                "its server is not known (such lines about Raft in this file: {count}); give each server its own file or a prefix"
            );
            out.skipped.push((source, why));
        }
    }
}
