//! The fields of `raft-sim check --json` about leaderships. docs/logs.md describes them.

use raft_core::{ServerId, Term};
use raft_sim::trace::{ChangeCause, Clock, Leadership, Leaderships, Outage, Place, ReasonKind, Trace};
use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct Fields<'a> {
    leaderships: Vec<Row<'a>>,
    ends_without_leader: Option<Gap<'a>>,
    ends_with_shutdown: bool,
    before_unnamed_leaders: Vec<Gap<'a>>,
    clock: ZonedClock,
}

#[derive(Serialize)]
struct ZonedClock {
    #[serde(flatten)]
    clock: Clock,
    zone: Option<String>,
}

/// A [`Place`] with its time as a text.
#[derive(Serialize)]
struct Moment {
    #[serde(flatten)]
    place: Place,
    time: String,
}

#[derive(Serialize)]
struct Row<'a> {
    start: Moment,
    began_earlier: bool,
    leader: ServerId,
    name: Option<&'a String>,
    term: Option<Term>,
    inferred: bool,
    before: Option<Gap<'a>>,
}

#[derive(Serialize)]
struct Gap<'a> {
    start: Moment,
    start_unknown: bool,
    duration_us: u64,
    at_most_us: Option<u64>,
    failed_elections: u32,
    cause: ChangeCause,
    cause_inferred: bool,
    reasons: Vec<Why<'a>>,
}

#[derive(Serialize)]
struct Why<'a> {
    place: Moment,
    server: ServerId,
    kind: ReasonKind,
    other: Option<ServerId>,
    count: u32,
    text: &'a str,
}

impl<'a> Fields<'a> {
    pub(crate) fn new(trace: &'a Trace, table: &'a Leaderships) -> Self {
        let clock = trace.clock;
        Self {
            leaderships: table.rows.iter().map(|row| Row::new(trace, row)).collect(),
            ends_without_leader: table.ends_without_leader.as_ref().map(|outage| Gap::new(clock, outage)),
            ends_with_shutdown: table.ends_with_shutdown,
            before_unnamed_leaders: table.before_unnamed_leaders.iter().map(|outage| Gap::new(clock, outage)).collect(),
            clock: ZonedClock { clock, zone: clock.zone() },
        }
    }
}

impl Moment {
    fn new(clock: Clock, place: Place) -> Self {
        Self { place, time: clock.text(place.at_us) }
    }
}

impl<'a> Row<'a> {
    fn new(trace: &'a Trace, row: &'a Leadership) -> Self {
        Self {
            start: Moment::new(trace.clock, row.start),
            began_earlier: row.began_earlier,
            leader: row.leader,
            name: trace.names.get(row.leader.0 as usize - 1),
            term: row.term,
            inferred: row.inferred,
            before: row.before.as_ref().map(|outage| Gap::new(trace.clock, outage)),
        }
    }
}

impl<'a> Gap<'a> {
    fn new(clock: Clock, outage: &'a Outage) -> Self {
        let reasons = outage.reasons.iter().map(|reason| Why {
            place: Moment::new(clock, reason.place),
            server: reason.server,
            kind: reason.kind,
            other: reason.other,
            count: reason.count,
            text: &reason.text,
        });
        Self {
            start: Moment::new(clock, outage.start),
            start_unknown: outage.start_unknown,
            duration_us: outage.duration_us,
            at_most_us: outage.at_most_us,
            failed_elections: outage.failed_elections,
            cause: outage.cause,
            cause_inferred: outage.cause_inferred,
            reasons: reasons.collect(),
        }
    }
}
