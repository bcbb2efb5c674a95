//! Finds the server of lines that name none from where they come: a prefix, or a file with its rotated copies.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raft_sim_world::internal::SERVERS_MAX;

use super::file_names::stem;
use super::line::{Line, NameId, Stream, Timed};
use super::names::Names;
use super::times::Segment;
use crate::trace::{Clue, Format, LoadError, Statement};

/// What the lines of all Raft groups share.
pub(super) struct Places<'a> {
    pub(super) format: Format,
    pub(super) files: Vec<&'a str>,
    pub(super) streams: &'a [Stream],
    pub(super) segments: &'a [Segment],
}

impl<'a> Places<'a> {
    fn full_origin(&self, place: u32) -> &'a str {
        let stream = &self.streams[self.segments[place as usize].stream as usize];
        if stream.origin.is_empty() { self.files[stream.file as usize] } else { &stream.origin }
    }

    pub(super) fn has_prefix(&self, place: u32) -> bool {
        !self.streams[self.segments[place as usize].stream as usize].origin.is_empty()
    }

    /// The origin of a segment. Neither a restart nor a rotation changes it.
    pub(super) fn origin(&self, place: u32) -> &'a str {
        stem(self.full_origin(place))
    }
}

/// The segments of one server by their start.
type Segments = BTreeMap<u64, Segment>;

fn runs_beside(segments: &Segments, segment: &Segment) -> bool {
    let (before, after) = (segments.range(..segment.start_us).next_back(), segments.range(segment.start_us..).next());
    before.into_iter().chain(after).any(|(_, other)| other.is_beside(segment))
}

/// The servers that have written to each origin.
pub(super) struct Origins<'a> {
    places: &'a Places<'a>,
    owners: BTreeMap<&'a str, BTreeMap<NameId, Segments>>,
    nameless: BTreeSet<NameId>,
    /// The names that lines use for servers.
    named: BTreeSet<NameId>,
    /// For each word in the origins, the only origin that has it.
    words: BTreeMap<&'a str, Option<&'a str>>,
}

impl<'a> Origins<'a> {
    pub(super) const fn new(places: &'a Places<'a>) -> Self {
        Self {
            places,
            owners: BTreeMap::new(),
            nameless: BTreeSet::new(),
            named: BTreeSet::new(),
            words: BTreeMap::new(),
        }
    }

    pub(super) fn add(&mut self, place: u32, writer: NameId) {
        let segment = self.places.segments[place as usize];
        let owners = self.owners.entry(self.places.origin(place)).or_default();
        owners.entry(writer).or_default().insert(segment.start_us, segment);
    }

    /// Gives a writer to the `unnamed` segments of lines that are in order by segment. Returns the new servers.
    pub(super) fn name_segments(
        mut self,
        lines: &mut [Line],
        mut unnamed: Vec<u32>,
        names: &mut Names,
    ) -> Result<BTreeSet<NameId>, LoadError> {
        // Segments with roles introduce the servers, so they come first.
        let start_us = |place: u32| self.places.segments[place as usize].start_us;
        unnamed.sort_by_cached_key(|&place| (!has_roles(&lines[range_of(lines, place)]), start_us(place)));
        let overlaps = overlaps(lines, self.places);
        let servers: BTreeSet<NameId> = lines.iter().filter_map(Line::peer).map(|peer| names.server(peer)).collect();
        for segment in lines.chunk_by(|one, other| one.place == other.place).filter(|segment| has_roles(segment)) {
            let origin = self.places.origin(segment[0].place);
            for word in words_of(origin) {
                self.words.entry(word).or_insert(Some(origin)).take_if(|other| *other != origin);
                self.named.extend(names.find(word).filter(|&name| servers.contains(&names.server(name))));
            }
        }
        for place in unnamed {
            let range = range_of(lines, place);
            let mut copies = overlaps.range((place, 0)..(place + 1, 0));
            let writer = match copies.find_map(|&(_, other)| lines[range_of(lines, other).start].writer) {
                Some(writer) => Some(writer),
                None => {
                    // Without any other server, the lines about a slow disk or a lost peer are enough.
                    let is_alone =
                        self.owners.is_empty() && lines[range.clone()].iter().any(|line| line.statement().is_some());
                    let own = &lines[range.clone()];
                    // A client can have a prefix too, but only a server is asked for its vote.
                    let is_new_voter = self.places.has_prefix(place)
                        && !self.owners.contains_key(self.places.origin(place))
                        && own.iter().any(refuses_vote);
                    self.server_of(place, is_alone || is_new_voter || has_roles(own), names)?
                }
            };
            writer.into_iter().for_each(|writer| self.add(place, writer));
            lines[range].iter_mut().for_each(|line| line.writer = writer);
        }
        Ok(self.nameless)
    }

    /// The only server of a segment's origin that was not running elsewhere at the time, or else a new one.
    fn server_of(&mut self, place: u32, has_roles: bool, names: &mut Names) -> Result<Option<NameId>, LoadError> {
        let (origin, segment) = (self.places.origin(place), &self.places.segments[place as usize]);
        let owners = self.owners.get(origin).into_iter().flatten();
        let mut fitting = owners.clone().filter(|(_, segments)| !has_roles || !runs_beside(segments, segment));
        match (fitting.next(), fitting.next()) {
            (Some((&only, _)), None) => return Ok(Some(only)),
            _ if !has_roles => return Ok(None),
            _ if self.nameless.len() == SERVERS_MAX as usize => {
                return Err(LoadError::limit(SERVERS_MAX.into(), "servers"));
            }
            _ => {}
        }
        let name = match owners.count() {
            0 => self.name_of(origin, names),
            others => names.id(&format!("{} ({})", self.places.full_origin(place), others + 1)),
        };
        let name = names.server(name);
        self.nameless.insert(name);
        Ok(Some(name))
    }

    /// The name in an origin by which lines know a server, as `nats-0` in `nats-0 nats`; or else the whole origin.
    fn name_of(&self, origin: &str, names: &mut Names) -> NameId {
        let is_own = |word: &&str| self.words.get(word) == Some(&Some(origin));
        let mut known: Vec<NameId> = words_of(origin).filter(is_own).filter_map(|word| names.find(word)).collect();
        known.retain(|name| self.named.contains(name));
        known.dedup();
        let [name] = known[..] else { return names.id(origin) };
        let server = names.server(name);
        if !self.owners.values().any(|owners| owners.contains_key(&server)) {
            names.show(name);
        }
        name
    }
}

/// The parts of a prefix or a path, such as a pod and its container. A host also counts without its domain.
fn words_of(origin: &str) -> impl Iterator<Item = &str> {
    let parts = origin.split([' ', '/', '\\']);
    parts.flat_map(|part| [Some(part), part.split_once('.').map(|(host, _)| host)]).flatten()
}

fn range_of(lines: &[Line], place: u32) -> Range<usize> {
    lines.partition_point(|line| line.place < place)..lines.partition_point(|line| line.place <= place)
}

pub(super) fn has_roles(segment: &[Line]) -> bool {
    let mut statements = segment.iter().filter_map(Line::statement);
    statements.any(|statement| !matches!(statement, Statement::Clue(..) | Statement::Stopping | Statement::Panicked))
}

fn refuses_vote(line: &Line) -> bool {
    matches!(line.statement(), Some(Statement::Clue(Clue::VoteRefused, _)))
}

/// The pairs of segments that are overlapping exports of one log: the first line of one is a line of the other.
fn overlaps(lines: &[Line], places: &Places<'_>) -> BTreeSet<(u32, u32)> {
    let segments = lines.chunk_by(|one, other| one.place == other.place);
    let firsts = segments.filter_map(|segment| segment.iter().find(|line| line.timed == Timed::Own));
    let firsts: BTreeMap<(u64, u32), u32> = firsts.map(|line| ((line.time_us, line.hash), line.place)).collect();
    let pair = |line: &Line| {
        let other = *firsts.get(&(line.time_us, line.hash)).filter(|&&other| other != line.place)?;
        // Two servers can write the same text in the same millisecond, but hardly in the same microsecond.
        let is_copy = !line.time_us.is_multiple_of(1_000) || places.origin(other) == places.origin(line.place);
        is_copy.then_some([(line.place, other), (other, line.place)])
    };
    lines.iter().filter_map(pair).flatten().collect()
}
