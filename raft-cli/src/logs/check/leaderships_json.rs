//! The fields of `raft-sim check --json` about leaderships. docs/logs.md describes them.

use raft_core::{ServerId, Term};
use raft_sim::trace::{
    Bound, ChangeCause, Clock, Ending, LeadershipTable, Place, Quote, ReasonKind, RowKind, TableRow, Trace,
};
use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct Fields<'a> {
    warnings: Warnings<'a>,
    leaderships: Vec<Row<'a>>,
    ends_without_leader: Option<Gap<'a>>,
    ends_with_shutdown: bool,
    before_unnamed_leaders: Vec<Gap<'a>>,
    interruptions: Vec<Row<'a>>,
    ending: Ending,
    unordered_servers: &'a [ServerId],
    only_witness: Option<ServerId>,
    has_unrelated_clocks: bool,
    clock: ZonedClock,
}

#[derive(Serialize)]
struct Warnings<'a> {
    count: u64,
    quotes: Vec<TimedQuote<'a>>,
}

#[derive(Serialize)]
struct TimedQuote<'a> {
    #[serde(flatten)]
    quote: &'a Quote,
    first_time: Option<String>,
    last_time: Option<String>,
}

#[derive(Serialize)]
struct ZonedClock {
    #[serde(flatten)]
    clock: Clock,
    zone: Option<String>,
    has_times: bool,
}

/// An event's position in the trace and in the input files, with its time formatted as text.
#[derive(Serialize)]
struct Moment {
    #[serde(flatten)]
    place: Place,
    time: String,
    has_time: bool,
}

/// A lower or upper bound on a duration: the time between two log lines.
#[derive(Serialize)]
struct Between {
    us: u64,
    from: Moment,
    to: Moment,
}

#[derive(Serialize)]
struct Row<'a> {
    start: Moment,
    began_earlier: bool,
    leader: ServerId,
    name: Option<&'a String>,
    member_name: Option<&'a String>,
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
    lower_bound: Option<Between>,
    upper_bound: Option<Between>,
    failed_elections: u32,
    seen_by: Option<ServerId>,
    cause: ChangeCause,
    cause_inferred: bool,
    cause_line: Option<Moment>,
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
    pub(crate) fn new(trace: &'a Trace, table: &'a LeadershipTable) -> Self {
        let of = |kinds: &'static [RowKind]| table.rows.iter().filter(|row| kinds.contains(&row.kind));
        let (row, gap) = (|row| Row::new(trace, row), |row| Gap::new(trace, row));
        let time = |place: Option<Place>| Some(Moment::new(trace, place?).time);
        let timed = |quote: &'a Quote| TimedQuote { quote, first_time: time(quote.place), last_time: time(quote.last) };
        Self {
            warnings: Warnings {
                count: table.warnings.count,
                quotes: table.warnings.quotes.iter().map(timed).collect(),
            },
            leaderships: of(&[RowKind::Elected, RowKind::ElectedEarlier]).filter_map(row).collect(),
            ends_without_leader: of(&[RowKind::End]).find_map(gap),
            ends_with_shutdown: table.ends_with_shutdown,
            before_unnamed_leaders: of(&[RowKind::UnnamedLeader]).filter_map(gap).collect(),
            interruptions: of(&[RowKind::Resumed]).filter_map(row).collect(),
            ending: table.ending,
            unordered_servers: &table.unordered,
            only_witness: table.only_witness,
            has_unrelated_clocks: table.has_unrelated_clocks,
            clock: ZonedClock { clock: trace.clock, zone: trace.clock.zone(), has_times: table.has_times },
        }
    }
}

impl Moment {
    fn new(trace: &Trace, place: Place) -> Self {
        let has_time = trace.has_time(place.source);
        let time = if has_time { trace.clock.text(place.line_time()) } else { format!("line {}", place.source.line) };
        Self { place, time, has_time }
    }
}

impl<'a> Row<'a> {
    fn new(trace: &'a Trace, row: &'a TableRow) -> Option<Self> {
        let leader = row.leader?;
        Some(Self {
            start: Moment::new(trace, row.place),
            began_earlier: row.kind != RowKind::Elected,
            leader,
            name: trace.names.get(leader.0 as usize - 1),
            member_name: trace.member_name(leader),
            term: row.term,
            inferred: row.inferred,
            before: Gap::new(trace, row),
        })
    }
}

impl<'a> Gap<'a> {
    fn new(trace: &Trace, row: &'a TableRow) -> Option<Self> {
        let (outage, moment) = (row.outage.as_ref()?, |place| Moment::new(trace, place));
        let between = |bound: Bound| Between { us: bound.us, from: moment(bound.from), to: moment(bound.to) };
        let reasons = outage.reasons.iter().map(|reason| Why {
            place: moment(reason.place),
            server: reason.server,
            kind: reason.kind,
            other: reason.other,
            count: reason.count,
            text: &reason.text,
        });
        Some(Self {
            start: moment(outage.start),
            start_unknown: outage.start_unknown,
            duration_us: outage.duration_us,
            at_most_us: outage.at_most_us,
            lower_bound: row.bounds.at_least.map(between),
            upper_bound: row.bounds.at_most.map(between),
            failed_elections: outage.failed_elections,
            seen_by: row.seen_by,
            cause: outage.cause,
            cause_inferred: outage.cause_inferred,
            cause_line: row.cause_line.map(moment),
            reasons: reasons.collect(),
        })
    }
}
