//! The bounds of an outage. Only this module subtracts the times of lines to get a length.
//!
//! A moment is an interval between two lines that have times, and either end can be unknown.

use std::collections::BTreeMap;

use serde::Serialize;

use super::Place;
use super::episode::since_us;
use crate::trace::statement::Untimed;
use crate::trace::{Source, Trace};

/// A bound of a duration, with the lines that give it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Bound {
    /// The time between the lines, less the time by which the second may be late.
    pub us: u64,
    /// The earlier line.
    pub from: Place,
    /// The later line.
    pub to: Place,
}

/// What the lines show about the length of an outage.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Bounds {
    /// There was no leader between these lines.
    pub at_least: Option<Bound>,
    /// There was a leader at each of these lines.
    pub at_most: Option<Bound>,
}

/// Something has happened at or after one line, and at or before another.
#[derive(Clone, Copy, Debug)]
pub(super) struct Moment {
    pub(super) earliest: Option<Place>,
    pub(super) latest: Option<Place>,
}

impl Moment {
    pub(super) const fn at(line: Place) -> Self {
        Self { earliest: Some(line), latest: Some(line) }
    }
}

impl Bounds {
    /// Whether both bounds are the same, so that the length is measured.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        self.at_least.is_some() && self.at_least == self.at_most
    }
}

impl Trace {
    /// Whether any line has a time. Otherwise the times of the events only give their order.
    #[must_use]
    pub fn has_times(&self) -> bool {
        self.untimed.is_empty() || self.events().any(|event| self.has_time(event.source))
    }

    /// Whether a line has a time. Otherwise the time of its events only gives them a place in the order.
    #[must_use]
    pub fn has_time(&self, line: Source) -> bool {
        self.untimed(line).is_none()
    }

    fn untimed(&self, line: Source) -> Option<&Untimed> {
        self.untimed.binary_search_by_key(&line, |untimed| untimed.source).ok().map(|at| &self.untimed[at])
    }
}

/// The times of a trace's lines.
pub(super) struct Times<'a> {
    trace: &'a Trace,
    /// The neighbours of the lines without a time.
    neighbours: BTreeMap<Source, Option<Place>>,
}

impl<'a> Times<'a> {
    pub(super) fn new(trace: &'a Trace) -> Self {
        let sources = trace.untimed.iter().flat_map(|line| [line.previous, line.next]).flatten();
        let mut neighbours: BTreeMap<Source, Option<Place>> = sources.map(|source| (source, None)).collect();
        // An assumed event can have another time than its line.
        for (position, event) in trace.events().enumerate().filter(|(_, event)| !event.assumed) {
            if let Some(place) = neighbours.get_mut(&event.source) {
                place.get_or_insert(Place { position, at_us: event.at, source: event.source });
            }
        }
        Self { trace, neighbours }
    }

    /// The same moment between lines that have times.
    pub(super) fn dated(&self, moment: Moment) -> Moment {
        let date = |line: Place, side: fn(&Untimed) -> Option<Source>| match self.trace.untimed(line.source) {
            None => Some(line),
            Some(untimed) => *self.neighbours.get(&side(untimed)?)?,
        };
        Moment {
            earliest: moment.earliest.and_then(|line| date(line, |untimed| untimed.previous)),
            latest: moment.latest.and_then(|line| date(line, |untimed| untimed.next)),
        }
    }

    pub(super) fn between(&self, start: Moment, end: Moment) -> Bounds {
        let (start, end) = (self.dated(start), self.dated(end));
        let bound = |(from, to): (Place, Place)| Bound { us: since_us(to.at_us, from.at_us), from, to };
        Bounds {
            at_least: start.latest.zip(end.earliest).filter(|(from, to)| from.position < to.position).map(bound),
            at_most: start.earliest.zip(end.latest).map(bound),
        }
    }
}
