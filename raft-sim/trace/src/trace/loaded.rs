//! A trace that has been read, ordered and checked.

use raft_core::ServerId;
use raft_sim_world::internal::ConfigurationFrom;
use raft_sim_world::{Conclusion, Linearizability};

use super::convert::notable::Notable;
use super::events::{EventId, Events};
use super::statement::Untimed;
use super::version_2::{Annotation, FullHeader};
use super::{
    Clock, Content, Event, Finding, Format, Header, PropertyVerdict, RecordedFailure, Skipped, Source, Stated,
    TraceEvent,
};

/// The events of a trace in causal order, with the results of the checks.
#[derive(Debug)]
pub struct Trace {
    /// The format of the files.
    pub format: Format,
    /// The header, as read or as a converter derived it.
    pub header: Header,
    /// The servers' own names, S1 first. There may be fewer names than servers.
    pub names: Vec<String>,
    /// The names that the members of a cluster log at their start, where [`names`](Self::names) has an id or an address.
    /// S1 comes first, and there may be fewer than servers.
    pub member_names: Vec<Option<String>>,
    /// How much of Raft's state the trace records.
    pub content: Content,
    /// Whether a converter inferred log entries.
    pub assumed: bool,
    /// Which run of the file this is, from 1. See [`Loader::select_run`](super::Loader::select_run).
    pub run: u32,
    /// The number of runs in the file.
    pub runs: u32,
    /// The number of lines in all files.
    pub lines: u64,
    /// The number of lines that belong to the format.
    pub lines_used: u64,
    /// The first 1,000 invalid lines. Other output is ignored and not listed.
    pub skipped: Vec<Skipped>,
    /// The number of invalid lines.
    pub skipped_count: u64,
    /// For each server, how far its clock was moved forward, relative to the median server.
    pub clock_corrections_us: Vec<i64>,
    /// The servers without any line.
    pub silent: Vec<ServerId>,
    /// The first violation of each property, in order.
    pub findings: Vec<Finding>,
    /// The numbers of client operations.
    pub linearizability: Linearizability,
    /// The meaning of the times.
    pub clock: Clock,
    /// What the lines of an ordinary log state, in order. Their [`text`](Self::text) is kept, but that of clues only up
    /// to a quarter of the limit of bytes.
    pub statements: Vec<Stated>,
    /// The panics and failures that the input itself records.
    pub failures: Vec<RecordedFailure>,
    /// What each run of the input is, such as the name of its Raft group. Empty unless the input is an ordinary log.
    pub run_names: Vec<String>,
    /// In the order of the files.
    pub(super) untimed: Vec<Untimed>,
    /// The position of the first answer that the check of Linearizability could not decide.
    pub(super) first_undecided: Option<usize>,
    pub(super) full_header: FullHeader,
    pub(super) verdicts: Vec<PropertyVerdict>,
    /// The verdict on the runs before this one, if they were checked.
    pub(super) earlier_runs: Option<Conclusion>,
    pub(super) events: Events,
    pub(super) order: Vec<EventId>,
    pub(super) annotations: Vec<(Source, Annotation)>,
    pub(super) notable: Notable,
}

impl Trace {
    /// The number of events.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.order.len()
    }

    /// Whether there is no event.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// The name that a member logs at its start.
    #[must_use]
    pub fn member_name(&self, server: ServerId) -> Option<&String> {
        self.member_names.get(server.0.checked_sub(1)? as usize)?.as_ref()
    }

    /// The event at a position of the causal order, from 0.
    #[must_use]
    pub fn event(&self, position: usize) -> Option<&Event> {
        self.order.get(position).map(|&id| &self.events[id])
    }

    /// All events in causal order. Their times never decrease.
    pub fn events(&self) -> impl ExactSizeIterator<Item = &Event> {
        self.order.iter().map(|&id| &self.events[id])
    }

    /// The log line of an event, if it has one and [`keep_text`](super::LoadOptions::keep_text) was set.
    #[must_use]
    pub fn text(&self, position: usize) -> Option<&str> {
        self.annotation(self.event(position)?.source)?.text.as_deref()
    }

    pub(super) fn annotation(&self, line: Source) -> Option<&Annotation> {
        let found = self.annotations.binary_search_by_key(&line, |&(source, _)| source);
        found.ok().map(|at| &self.annotations[at].1)
    }

    /// The verdicts, in the order of [`Property::ALL`](raft_sim_world::Property::ALL).
    #[must_use]
    pub fn verdicts(&self) -> Vec<PropertyVerdict> {
        self.verdicts.clone()
    }

    /// The verdict on all checked runs. A failure that the input records counts as a violation.
    #[must_use]
    pub fn conclusion(&self) -> Conclusion {
        if !self.failures.is_empty() {
            return Conclusion::Violated;
        }
        Conclusion::of_all(self.verdicts.iter().map(PropertyVerdict::conclusion).chain(self.earlier_runs))
    }

    /// The line and the key of the first read for which the search for an order reached its limit.
    #[must_use]
    pub fn first_undecided_read(&self) -> Option<(Source, &str)> {
        let answer = self.event(self.first_undecided?)?;
        let Some(TraceEvent::Answer(read, _)) = answer.fact else { return None };
        self.events().find_map(|event| match &event.fact {
            Some(TraceEvent::Ask { which, key, .. }) if *which == read => Some((answer.source, key.as_str())),
            _ => None,
        })
    }

    pub(crate) const fn configuration_from(&self) -> ConfigurationFrom {
        self.full_header.configuration_from
    }

    /// The lines of the equivalent `raft_trace`, without line endings. `files` are the names to write in `source`.
    pub fn to_json_lines<'a>(&'a self, files: &'a [String]) -> impl Iterator<Item = String> + 'a {
        let line = move |event: &Event| {
            let annotation = self.annotation(event.source);
            let source = match self.format {
                Format::RaftTrace => annotation.and_then(|annotation| annotation.source.clone()),
                _ => files.get(event.source.file as usize).map(|file| format!("{file}:{}", event.source.line)),
            };
            event.to_json(source.as_deref(), annotation.and_then(|annotation| annotation.text.as_deref()))
        };
        std::iter::once(self.full_header.to_json()).chain(self.events().map(line))
    }
}
