//! Ordinary logs, in the forms in which people have them.
//!
//! Files can come in any order, and a line's writer may show only later. So all lines are collected first (`collect`,
//! `envelope`). Then they get one time scale (`times`), their servers (`writers`) and their order (`order`). They are split
//! by Raft group and by run (`starts`, `runs`), and those of one run become events (`events`, `hearsay`).

mod collect;
mod envelope;
mod events;
mod file_names;
mod hearsay;
mod line;
mod names;
mod order;
mod runs;
mod starts;
mod times;
mod writers;

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Time;

pub(super) use collect::Log;
pub(super) use envelope::open;
use line::{Line, NameId};
use names::Names;
use runs::Boundaries;
use writers::Places;

use super::{Builder, Converter, dialect};
use crate::trace::version_2::FullHeader;
use crate::trace::{Clock, Format, Gap, LoadError, LoadErrorKind, OrderedCheck, RecordedFailure, Statement};

/// The group of NATS that elects the cluster's own leader.
const MAIN_GROUP: &str = "_meta_";

/// The lines of one Raft group, in order by server.
struct Group {
    lines: Vec<Line>,
    /// The lines whose server is not known.
    left_out: Vec<Line>,
    /// The servers that are named after a file or a prefix.
    nameless: BTreeSet<NameId>,
    boundaries: Boundaries,
}

impl Group {
    fn arrange(mut lines: Vec<Line>, places: &Places<'_>, clock: Clock, names: &mut Names) -> Result<Self, LoadError> {
        let nameless = writers::assign(&mut lines, places, names)?;
        let left_out = lines.extract_if(.., |line| line.writer.is_none()).collect();
        order::within_servers(&mut lines, places.segments);
        if places.format == Format::Hashicorp {
            writers::check_not_merged(&lines, &nameless)?;
        }
        order::by_server(&mut lines).for_each(|own| starts::mark(own, clock.resolution_us));
        Ok(Self { boundaries: Boundaries::find(&lines), lines, left_out, nameless })
    }

    const fn runs(&self) -> usize {
        self.boundaries.times_us.len() + 1
    }

    /// Copies of the statements of one run.
    fn statements_of(&self, run: usize) -> Vec<Line> {
        let of_run = self.lines.chunk_by(|one, other| one.writer == other.writer).flat_map(|own| {
            let range = self.boundaries.range(own[0].writer, run);
            &own[range.start..range.end.min(own.len())]
        });
        of_run.filter(|line| line.statement().is_some() || line.begins_process).cloned().collect()
    }

    fn keep_run(&mut self, run: usize) {
        let mut position = (None, 0);
        self.lines.retain(|line| {
            position = (line.writer, if position.0 == line.writer { position.1 + 1 } else { 0 });
            self.boundaries.range(line.writer, run).contains(&position.1)
        });
    }

    /// Reports the statements that are left out, once per file.
    fn report_left_out(&self, out: &mut Builder) {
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

/// One run of one group.
struct Run {
    group: Option<NameId>,
    number: usize,
    name: String,
    is_violated: bool,
}

/// Whether the events in `out` violate a property. Those of elections do not depend on the order among servers.
fn is_violated(out: &mut Builder, header: FullHeader) -> bool {
    let Ok(mut check) = OrderedCheck::with_header(header) else { return false };
    check.excluded = out.except.iter().map(|&property| (property, Gap::Excepted)).collect();
    (0..out.events.len()).any(|id| check.take(&mut out.events[id]).is_ok() && !check.findings().is_empty())
}

/// The runs of all groups. Only the statements are converted, and only if there is a choice.
fn list_runs(lines: &[Line], places: &Places<'_>, names: &mut Names, out: &Builder) -> Vec<Run> {
    let (mut of_groups, mut shared) = (BTreeMap::<NameId, Vec<&Line>>::new(), Vec::new());
    for line in lines.iter().filter(|line| !matches!(line.statement(), Some(Statement::Clue(..)))) {
        match line.group() {
            Some(group) if line.statement().is_some() => of_groups.entry(group).or_default().push(line),
            None if line.statement().is_some() || (places.format == Format::Nats && line.writer.is_some()) => {
                shared.push(line)
            }
            _ => {}
        }
    }
    let mut groups: Vec<Option<NameId>> = of_groups.keys().copied().map(Some).collect();
    groups.sort_by_key(|group| {
        group.map(|id| (names.text(id) != MAIN_GROUP, names.text(id).len(), names.text(id).to_owned()))
    });
    let (has_several, mut runs) = (groups.len() > 1, Vec::new());
    for group in if has_several { groups } else { vec![None] } {
        let own: Vec<&Line> = match group {
            Some(id) => of_groups.remove(&id).unwrap_or_default(),
            None => of_groups.values().flatten().copied().collect(),
        };
        let streams = streams_of(own.iter().copied(), places);
        let shared = shared.iter().filter(|line| group.is_none() || streams.contains(&stream_of(line, places)));
        let arranged =
            Group::arrange(own.iter().chain(shared).map(|&line| line.clone()).collect(), places, out.clock, names).ok();
        let count = arranged.as_ref().map_or(1, Group::runs);
        for number in 0..count {
            let mut parts: Vec<String> =
                group.iter().map(|&id| dialect::group_name(places.format, names.text(id))).collect();
            let mut is_violated = false;
            if let Some(arranged) = arranged.as_ref().filter(|_| has_several || count > 1) {
                let lines = arranged.statements_of(number);
                let start = lines.iter().map(|line| Time(line.time_us)).min().filter(|_| count > 1);
                let verb = if number == 0 { "from" } else { "started anew at" };
                parts.extend(start.map(|start| format!("{verb} {}", out.clock.text(start))));
                let mut trial = out.empty_copy();
                is_violated = events::convert(lines, &arranged.nameless, places.format, names, &mut trial)
                    .is_ok_and(|header| self::is_violated(&mut trial, header));
            }
            runs.push(Run { group, number, name: parts.join(", "), is_violated });
        }
    }
    runs
}

/// The file and the origin of a line. A restart changes its stream, but not this.
fn stream_of<'a>(line: &Line, places: &Places<'a>) -> &'a str {
    let stream = &places.streams[places.segments[line.place as usize].stream as usize];
    file_names::stem(if stream.origin.is_empty() { places.files[stream.file as usize] } else { &stream.origin })
}

fn streams_of<'a, 'b>(lines: impl Iterator<Item = &'b Line>, places: &Places<'a>) -> BTreeSet<&'a str> {
    let by_place: BTreeMap<u32, &Line> = lines.map(|line| (line.place, line)).collect();
    by_place.into_values().map(|line| stream_of(line, places)).collect()
}

/// The selected run; or the first with a violation; or else the last run of the first group.
fn choose(runs: &[Run], selected: Option<u32>) -> Result<usize, LoadError> {
    let of_first_group = runs.iter().take_while(|run| run.group == runs[0].group).count();
    match selected {
        None => Ok(runs.iter().position(|run| run.is_violated).unwrap_or(of_first_group - 1)),
        Some(run) if (1..=runs.len()).contains(&(run as usize)) => Ok(run as usize - 1),
        Some(run) => {
            Err(LoadError::new(LoadErrorKind::Empty, &format!("run {run}"), &format!("runs 1 to {}", runs.len())))
        }
    }
}

/// The panics of all runs and of unknown servers too. A program often writes one twice, in its log and on its own.
fn panics(lines: &[Line]) -> Vec<RecordedFailure> {
    let mut panics: Vec<&Line> = lines.iter().filter(|line| line.statement() == Some(Statement::Panicked)).collect();
    panics.sort_by_key(|line| (line.place, line.rank));
    panics.dedup_by(|line, first| line.place == first.place && line.time_us <= first.time_us + times::DISORDER_US);
    panics.sort_by_key(|line| (line.time_us, line.hash));
    panics.dedup_by_key(|line| (line.time_us, line.hash));
    let text =
        |line: &Line| line.content.as_ref().and_then(|content| content.text.as_deref()).unwrap_or_default().to_owned();
    panics.into_iter().map(|line| RecordedFailure { source: line.source, server: None, text: text(line) }).collect()
}

impl Converter for Log {
    fn line(&mut self, line: &[u8], out: &mut Builder) -> Result<bool, LoadError> {
        Ok(self.collect(line, out))
    }

    fn finish(mut self: Box<Self>, out: &mut Builder) -> Result<FullHeader, LoadError> {
        let segments;
        (out.clock, segments) = times::normalize(&mut self);
        let Self { format, mut lines, streams, mut names, other_systems, .. } = *self;
        for (other, source) in other_systems {
            out.skipped.push((
                source,
                format!("lines in the format {} are not read together with {}", other.name(), format.name()),
            ));
        }
        names.add_derived(|name| dialect::derived_name(format, name));
        names.apply_aliases();
        out.failures = panics(&lines);
        let paths = out.file_names.clone();
        let places = Places {
            format,
            files: file_names::without_shared_folders(&paths),
            streams: &streams,
            segments: &segments,
        };

        let runs = list_runs(&lines, &places, &mut names, out);
        let chosen = choose(&runs, out.selected_run)?;
        if let Some(group) = runs[chosen].group {
            let streams = streams_of(lines.iter().filter(|line| line.group() == Some(group)), &places);
            lines.retain(|line| {
                line.group().map_or_else(|| streams.contains(stream_of(line, &places)), |other| other == group)
            });
        }
        let mut group = Group::arrange(lines, &places, out.clock, &mut names)?;
        group.report_left_out(out);
        group.keep_run(runs[chosen].number.min(group.runs() - 1));
        let mut header = events::convert(group.lines, &group.nameless, format, &mut names, out)?;
        header.base.about.clone_from(&runs[chosen].name);
        out.runs = Some((chosen as u32 + 1, runs.into_iter().map(|run| run.name).collect()));
        Ok(header)
    }
}
