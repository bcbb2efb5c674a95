//! The results of checking a recorded trace: its violations, and a verdict on each property.

use raft_core::{Section, ServerId, Time};
use raft_sim::recording::{RecordedViolation, Recording};
use raft_sim::trace::{Departure, DepartureKind, Gap, Outcome, PropertyVerdict, Risk, Source};
use raft_sim::{Conclusion, Moment, Property};
use serde::Serialize;

use super::ViolationView;

/// A violation with its place in the trace.
#[derive(Serialize)]
pub(crate) struct RecordedViolationView {
    #[serde(flatten)]
    violation: ViolationView,
    id: Property,
    event: u32,
    /// When the violation occurred. `None` if it is outside the part of a long trace that is kept for playback.
    moment: Option<Moment>,
    source: Source,
    /// Set if the violation may be a false alarm, because the trace lacks some information.
    doubt: Option<Gap>,
    cause: Option<CauseView>,
    risk: Option<Risk>,
}

impl RecordedViolationView {
    pub(crate) fn of(found: &RecordedViolation, recording: &Recording) -> Self {
        Self {
            violation: ViolationView::of(&found.violation),
            id: found.violation.property,
            event: found.event,
            moment: recording.moment_of(found.event),
            source: found.source,
            doubt: found.doubt,
            cause: found.cause.map(|cause| CauseView::of(&cause, recording)),
            risk: Risk::of(&found.violation, found.cause.map(|cause| cause.kind)),
        }
    }
}

/// A server's action that broke a rule of Raft, and probably led to a violation.
#[derive(Serialize)]
pub(crate) struct CauseView {
    #[serde(flatten)]
    kind: DepartureKind,
    server: ServerId,
    time_us: Time,
    /// A description of the server's action, in English.
    text: String,
    /// `moment` and `source` are `None` if the event is outside the part of a long trace that is kept for playback.
    moment: Option<Moment>,
    source: Option<Source>,
}

impl CauseView {
    pub(crate) fn of(departure: &Departure, recording: &Recording) -> Self {
        let event = departure.position as u32;
        Self {
            kind: departure.kind,
            server: departure.server,
            time_us: departure.at,
            text: departure.to_string(),
            moment: recording.moment_of(event),
            source: recording.source(event),
        }
    }
}

/// The verdict on one property in a trace.
#[derive(Serialize)]
pub(crate) struct VerdictView<'a> {
    verdict: &'a Outcome,
    gaps: &'a [Gap],
    id: Property,
    conclusion: Conclusion,
    /// The property's name, in English.
    property: &'static str,
    section: Section,
}

impl<'a> VerdictView<'a> {
    pub(crate) fn of(found: &'a PropertyVerdict) -> Self {
        let PropertyVerdict { property, verdict, gaps } = found;
        let (conclusion, section) = (found.conclusion(), property.section());
        Self { verdict, gaps, id: *property, conclusion, property: property.name(), section }
    }
}
