//! Finds the server that wrote each line. Many lines do not name it, and in some logs none does.

use std::collections::{BTreeMap, BTreeSet};

use super::file_names::stem;
use super::line::{Line, NameId, Stream, Timed};
use super::names::Names;
use super::times::Segment;
use crate::trace::convert::time::SECOND_US;
use crate::trace::{Clue, Format, LoadError, ServerRole, Statement};
use crate::util::limits::SERVERS_MAX;

/// A line without a name directly precedes the change of role that it explains by at most this long.
const SAME_STEP_US: u64 = 50_000;
/// Servers of one cluster start within this time of each other more often than one server gets a new address.
const NEW_ADDRESS_US: u64 = 2 * SECOND_US;

/// What the lines of all Raft groups share.
pub(super) struct Places<'a> {
    pub(super) format: Format,
    pub(super) files: Vec<&'a str>,
    pub(super) streams: &'a [Stream],
    pub(super) segments: &'a [Segment],
}

/// Sets `writer` to the server's name to show, or to `None`. Returns the servers that are named after their origin.
pub(super) fn assign(
    lines: &mut [Line],
    places: &Places<'_>,
    names: &mut Names,
) -> Result<BTreeSet<NameId>, LoadError> {
    lines.sort_unstable_by_key(|line| (line.place, line.rank));
    drop_unknown_names(lines, places.format, names);
    if places.format == Format::Hashicorp {
        segments_of(lines).for_each(|segment| unite_renamed(segment, names));
        lines.iter_mut().for_each(|line| line.writer = line.writer.map(|name| names.server(name)));
    }
    let mut origins = Origins { places, owners: BTreeMap::new(), nameless: BTreeSet::new() };
    let mut unnamed = Vec::new();
    for segment in segments_of(lines) {
        let writers: BTreeSet<NameId> = segment.iter().filter_map(|line| line.writer).collect();
        writers.iter().for_each(|&writer| origins.add(segment[0].place, writer));
        match writers.first() {
            None => unnamed.push(segment[0].place),
            Some(&only) if writers.len() == 1 => segment.iter_mut().for_each(|line| line.writer = Some(only)),
            Some(_) => share_out(segment, writers.len()),
        }
    }
    // Segments with Raft's own lines come first, since only they can introduce a server.
    let has_roles = |line: &Line| {
        line.statement().is_some_and(|statement| {
            !matches!(statement, Statement::Clue(..) | Statement::Stopping | Statement::Panicked)
        })
    };
    unnamed.sort_by_cached_key(|&place| {
        (!lines[range_of(lines, place)].iter().any(has_roles), places.segments[place as usize].start_us)
    });
    let mut copies = Copies::new(lines, &unnamed);
    for place in unnamed {
        let range = range_of(lines, place);
        let writer = match copies.original(place).and_then(|other| lines[range_of(lines, other).start].writer) {
            Some(writer) => Some(writer),
            None => origins.server_of(place, lines[range.clone()].iter().any(has_roles), names)?,
        };
        writer.into_iter().for_each(|writer| origins.add(place, writer));
        lines[range].iter_mut().for_each(|line| line.writer = writer);
    }
    Ok(origins.nameless)
}

fn segments_of(lines: &mut [Line]) -> impl Iterator<Item = &mut [Line]> {
    lines.chunk_by_mut(|one, other| one.place == other.place)
}

fn range_of(lines: &[Line], place: u32) -> std::ops::Range<usize> {
    lines.partition_point(|line| line.place < place)..lines.partition_point(|line| line.place <= place)
}

/// A word in a line without a statement may only look like an id, so it cannot introduce a server beside others.
fn drop_unknown_names(lines: &mut [Line], format: Format, names: &mut Names) {
    lines.iter_mut().for_each(|line| line.writer = line.writer.map(|name| names.server(name)));
    // NATS names its server once, at the start.
    if format != Format::Nats {
        let known: BTreeSet<NameId> = lines.iter().filter_map(|line| line.statement().and(line.writer)).collect();
        lines.iter_mut().for_each(|line| line.writer = line.writer.filter(|name| known.contains(name)));
    }
}

/// A server that starts again under another address, such as a pod or Vault after `init`, stays one server.
fn unite_renamed(segment: &[Line], names: &mut Names) {
    let mut seen = BTreeSet::new();
    let mut renames = Vec::new();
    let (mut latest, mut has_led, mut has_started) = (None::<(NameId, u64)>, false, false);
    for line in segment {
        has_started |= line.is_start();
        let Some(writer) = line.writer else { continue };
        if let Some((before, before_us)) = latest.filter(|&(before, _)| before != writer) {
            let is_later = has_led || line.time_us >= before_us + NEW_ADDRESS_US;
            if seen.contains(&writer) || !has_started || !is_later {
                return;
            }
            renames.push((writer, before));
        }
        seen.insert(writer);
        has_led = matches!(line.statement(), Some(Statement::Became(ServerRole::Leader, _)));
        (latest, has_started) = (Some((writer, line.time_us)), false);
    }
    renames.into_iter().for_each(|(shown, other)| names.unite(shown, other));
}

/// The role that a server takes directly after such a line.
fn role_after(statement: Statement<NameId>) -> Option<ServerRole> {
    match statement {
        Statement::Became(role, _) => Some(role),
        Statement::Clue(Clue::Timeout | Clue::Campaign, _) => Some(ServerRole::Candidate),
        Statement::Started(_) | Statement::Clue(Clue::LostQuorum | Clue::HigherTerm, _) => Some(ServerRole::Follower),
        _ => None,
    }
}

/// Gives lines without a name to one of the segment's servers, where that is certain enough.
fn share_out(segment: &mut [Line], writers: usize) {
    let mut order: Vec<NameId> = segment.iter().filter_map(|line| line.writer).collect();
    order.dedup();
    // A member that was replaced in place is followed by its successor, which begins with a start.
    let starts = segment.iter().filter(|line| line.is_start() && line.writer.is_some());
    let successors: BTreeSet<_> = starts.filter_map(|line| line.writer).filter(|&name| name != order[0]).collect();
    if order.len() == writers && successors.len() == writers - 1 {
        let mut writer = order[0];
        return segment.iter_mut().for_each(|line| writer = *line.writer.get_or_insert(writer));
    }
    // For each role, the server that takes it next, and when.
    let mut next: Vec<(ServerRole, NameId, u64)> = Vec::new();
    for line in segment.iter_mut().rev() {
        match (line.writer, line.statement()) {
            (Some(writer), Some(statement @ (Statement::Became(..) | Statement::LeaderIs(_, None)))) => {
                let role = role_after(statement).unwrap_or(ServerRole::Follower);
                next.retain(|&(_, _, at_us)| at_us <= line.time_us + SAME_STEP_US);
                next.retain(|&(known, name, _)| (known, name) != (role, writer));
                next.push((role, writer, line.time_us));
            }
            (None, Some(statement)) => {
                let follows = |&(role, _, at_us): &(ServerRole, NameId, u64)| {
                    Some(role) == role_after(statement) && at_us <= line.time_us + SAME_STEP_US
                };
                line.writer = next.iter().rposition(follows).map(|at| next.remove(at).1);
            }
            _ => {}
        }
    }
}

/// Finds overlapping exports of a log without names: the first line of one is a line of the other.
struct Copies(BTreeMap<u32, u32>);

impl Copies {
    fn new(lines: &[Line], unnamed: &[u32]) -> Self {
        // Two servers can write the same text in the same millisecond, but hardly in the same microsecond.
        let is_unique = |line: &&Line| line.timed == Timed::Own && line.time_us % 1_000 != 0;
        let mut firsts: BTreeMap<(u64, u32), Vec<u32>> = BTreeMap::new();
        for first in unnamed.iter().filter_map(|&place| lines[range_of(lines, place)].iter().find(is_unique)) {
            firsts.entry((first.time_us, first.hash)).or_default().push(first.place);
        }
        let mut originals = BTreeMap::new();
        for line in lines {
            let Some(copies) = firsts.get(&(line.time_us, line.hash)) else { continue };
            for &copy in copies.iter().filter(|&&copy| copy != line.place) {
                originals.entry(copy).or_insert(line.place);
            }
        }
        Self(originals)
    }

    fn original(&mut self, place: u32) -> Option<u32> {
        self.0.remove(&place)
    }
}

/// The servers that have written to each origin: a prefix, or a file with its rotated copies.
struct Origins<'a> {
    places: &'a Places<'a>,
    /// With the time from each server's first to its last line there.
    owners: BTreeMap<&'a str, BTreeMap<NameId, Segment>>,
    nameless: BTreeSet<NameId>,
}

impl<'a> Origins<'a> {
    /// The full name of a segment's origin, and the part that its rotated files share.
    fn origin(&self, place: u32) -> (&'a str, &'a str) {
        let stream = &self.places.streams[self.places.segments[place as usize].stream as usize];
        let full = if stream.origin.is_empty() { self.places.files[stream.file as usize] } else { &stream.origin };
        (full, stem(full))
    }

    fn add(&mut self, place: u32, writer: NameId) {
        let segment = self.places.segments[place as usize];
        let span = self.owners.entry(self.origin(place).1).or_default().entry(writer).or_insert(segment);
        (span.start_us, span.end_us) = (span.start_us.min(segment.start_us), span.end_us.max(segment.end_us));
    }

    /// The server of a segment without names. If it `has_roles`, it can be a new one.
    fn server_of(&mut self, place: u32, has_roles: bool, names: &mut Names) -> Result<Option<NameId>, LoadError> {
        let ((full, short), segment) = (self.origin(place), &self.places.segments[place as usize]);
        let owners = self.owners.get(short).into_iter().flatten();
        let fitting: Vec<NameId> = owners
            .clone()
            .filter(|(_, span)| !has_roles || !span.is_beside(segment))
            .map(|(&name, _)| name)
            .take(2)
            .collect();
        match fitting[..] {
            [only] => return Ok(Some(only)),
            _ if !has_roles => return Ok(None),
            _ if self.nameless.len() == SERVERS_MAX as usize => {
                return Err(LoadError::limit(SERVERS_MAX.into(), "servers"));
            }
            _ => {}
        }
        let name = match owners.count() {
            0 => short.to_owned(),
            others => format!("{full} ({})", others + 1),
        };
        let name = names.id(&name);
        let name = names.server(name);
        self.nameless.insert(name);
        Ok(Some(name))
    }
}

/// Refuses lines without names that one server of hashicorp/raft cannot have written. They are in order by server.
pub(super) fn check_not_merged(lines: &[Line], nameless: &BTreeSet<NameId>) -> Result<(), LoadError> {
    use ServerRole::{Candidate, Follower, Leader};
    let mut before = None;
    for line in lines.iter().filter(|line| line.writer.is_some_and(|writer| nameless.contains(&writer))) {
        let Some(Statement::Became(role, _)) = line.statement() else { continue };
        let is_impossible = match (before.replace((line.writer, role, line.time_us)), role) {
            (Some((writer, ..)), _) if writer != line.writer => false,
            (Some((_, Leader, _)), Candidate) => true,
            (Some((_, Follower, at_us)), Follower) => line.has_fraction && line.time_us < at_us + SECOND_US / 4,
            _ => false,
        };
        if is_impossible {
            let found =
                "lines of several servers that name none; give each server its own file, or a prefix such as `n1 | `";
            let error = LoadError::new(crate::trace::LoadErrorKind::MixedFiles, "lines that show their server", found);
            return Err(error.at(line.source));
        }
    }
    Ok(())
}
