//! Turns a run into the rows of the text diagram, in chronological order.

use std::collections::BTreeMap;

use raft_core::{Event, RoleName, ServerId, Time};
use raft_sim::{EventKind, MessageInfo, Record, World};
use serde::Serialize;
use serde_json::Value;

use crate::scenario::run::milliseconds;

/// The rows to draw, and the state of the servers before the first row.
#[derive(Debug)]
pub(super) struct Diagram {
    /// The number of servers at the end of the run. Their ids start at 1.
    pub(super) servers: u32,
    /// The state of each server before the first row.
    pub(super) statuses: Vec<Status>,
    pub(super) rows: Vec<Row>,
}

/// The state of a server, as the diagram shows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Status {
    NotThere,
    Crashed,
    Is(RoleName),
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Row {
    pub(super) at: Time,
    pub(super) what: Item,
}

impl Row {
    /// Whether this row is a delivered AppendEntries or its reply. Most are heartbeats that change nothing.
    fn is_append_or_reply(&self) -> bool {
        matches!(&self.what, Item::Message { label, end: End::Arrived, .. } if label.name.starts_with("AppendEntries"))
    }
}

#[derive(PartialEq, Eq, Debug)]
pub(super) enum Item {
    /// A message was delivered, lost or blocked.
    Message { label: MessageInfo, sent_at: Option<Time>, end: End },
    /// An event at a server. `now` is the server's new state, if the event changed it.
    At { server: ServerId, now: Option<Status>, text: String },
    /// An input was applied or refused. `heading` says which.
    Input { heading: &'static str, text: String },
    /// An event that belongs to no single server.
    Global { text: String },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum End {
    Arrived,
    /// Dropped, for example at random or because the receiver was down.
    Lost,
    /// Stopped by a network partition or a cut link.
    Blocked,
}

impl Diagram {
    /// Runs `world` until `step` returns false, and collects the rows from `from_us` on. Without `all`, decisions that
    /// change nothing are left out.
    pub(super) fn of(world: &mut World, from_us: u64, all: bool, step: impl Fn(&mut World) -> bool) -> Self {
        let mut sent_at = BTreeMap::new();
        let mut statuses = vec![Status::Is(RoleName::Follower); world.servers().len()];
        let mut first_statuses = None;
        let (mut rows, mut seen) = (Vec::new(), 0);
        loop {
            // A delivered AppendEntries or reply. It is drawn only if a later record shows that it had an effect.
            let mut waits = None;
            for record in world.events_since(seen) {
                if record.at.0 >= from_us {
                    first_statuses.get_or_insert_with(|| statuses.clone());
                }
                let drawn = what(record, all, &mut sent_at, &mut statuses).map(|what| Row { at: record.at, what });
                let is_drawn = drawn.is_some();
                if drawn.as_ref().is_some_and(|row| !all && row.is_append_or_reply()) {
                    waits = drawn;
                    continue;
                }
                if is_drawn || matches!(&record.happening, EventKind::Decision { event, .. } if shows_an_effect(event))
                {
                    rows.extend(waits.take());
                }
                rows.extend(drawn);
            }
            rows.drain(..rows.partition_point(|row: &Row| row.at.0 < from_us));
            seen = world.event_count();
            if !step(world) {
                break;
            }
        }
        rows.extend(violation_note(world, from_us).map(|text| Row { at: world.now(), what: Item::Global { text } }));
        let servers = world.servers().len();
        let mut first_statuses = first_statuses.unwrap_or(statuses);
        first_statuses.resize(servers, Status::NotThere);
        Self { servers: servers as u32, statuses: first_statuses, rows }
    }
}

/// The closing note for a run that continued after a violation, or that a violation stopped before `from_us`.
pub(super) fn violation_note(world: &World, from_us: u64) -> Option<String> {
    let violation = world.violation()?;
    let cause = format!("{} was violated at {} ms", violation.property, milliseconds(violation.at.0));
    if !world.is_stopped() {
        return Some(format!("the run continued without checks after {cause}"));
    }
    (violation.at.0 < from_us).then(|| format!("the run stopped before this interval, because {cause}"))
}

/// Converts an event record into the content of a row, or `None` if the record is not drawn.
fn what(record: &Record, all: bool, sent_at: &mut BTreeMap<u64, Time>, statuses: &mut Vec<Status>) -> Option<Item> {
    let mut ends =
        |label: MessageInfo, end| Some(Item::Message { label, sent_at: sent_at.remove(&label.message), end });
    match &record.happening {
        EventKind::Sent { label } | EventKind::Duplicated { label, .. } => {
            sent_at.insert(label.message, record.at);
            None
        }
        &EventKind::Delivered { label } => ends(label, End::Arrived),
        &EventKind::Lost { label, .. } => ends(label, End::Lost),
        &EventKind::Blocked { label, .. } => ends(label, End::Blocked),
        EventKind::Decision { server, event, section } => {
            let now = role_after(event).map(Status::Is);
            set_status(statuses, *server, now);
            let is_drawn = all || now.is_some() || changes_something(event);
            is_drawn.then(|| at(*server, now, format!("{} ({section})", words(event))))
        }
        &EventKind::Crashed { server, .. } => {
            set_status(statuses, server, Some(Status::Crashed));
            Some(at(server, Some(Status::Crashed), "crashed".into()))
        }
        &EventKind::Restarted { server } => {
            let now = Some(Status::Is(RoleName::Follower));
            set_status(statuses, server, now);
            Some(at(server, now, "restarted".into()))
        }
        &EventKind::ServerAppeared { server } => {
            let now = Status::Is(RoleName::Follower);
            statuses.resize(server.0 as usize, now);
            Some(at(server, Some(now), "appeared".into()))
        }
        EventKind::Refused { server, from, why } => Some(at(*server, None, format!("refuses {from}'s message: {why}"))),
        EventKind::InputApplied { input } => Some(Item::Input { heading: "input", text: words(input) }),
        EventKind::InputRefused { input, why } => {
            Some(Item::Input { heading: "input refused", text: format!("{} ({why})", words(input)) })
        }
        EventKind::Violated { property } => Some(Item::Global { text: format!("{property} is violated") }),
        other if all => Some(Item::Global { text: words(other) }),
        _ => None,
    }
}

fn at(server: ServerId, now: Option<Status>, text: String) -> Item {
    Item::At { server, now, text }
}

fn set_status(statuses: &mut [Status], server: ServerId, now: Option<Status>) {
    if let (Some(now), Some(place)) = (now, statuses.get_mut(server.0 as usize - 1)) {
        *place = now;
    }
}

/// The server's new role, if the event changes the role.
const fn role_after(event: &Event) -> Option<RoleName> {
    match event {
        Event::BecameLeader { .. } => Some(RoleName::Leader),
        Event::BecameCandidate { .. } => Some(RoleName::Candidate),
        Event::BecamePreCandidate { .. } => Some(RoleName::PreCandidate),
        Event::BecameFollower { .. } => Some(RoleName::Follower),
        _ => None,
    }
}

/// Whether a server's event gets a row in the diagram. Timer resets, empty appends and routine bookkeeping do not.
pub(super) const fn changes_something(event: &Event) -> bool {
    !matches!(
        event,
        Event::TimerReset { .. }
            | Event::QuorumHeard { .. }
            | Event::ReplyIgnored { .. }
            | Event::AppendAccepted { appended: 0, .. }
            | Event::FollowerMatches { .. }
            | Event::ReadConfirmed { .. }
            | Event::ReadWaits { .. }
            | Event::SnapshotPartTaken { .. }
    )
}

/// Whether a server's event makes the message that caused it worth drawing, even if the event itself is not drawn.
const fn shows_an_effect(event: &Event) -> bool {
    changes_something(event) || matches!(event, Event::FollowerMatches { .. })
}

/// Formats a value as its kind and its fields: `vote_granted again=false candidate=1`.
fn words(value: &impl Serialize) -> String {
    let Ok(Value::Object(fields)) = serde_json::to_value(value) else { return String::new() };
    let mut text = fields.get("kind").and_then(Value::as_str).unwrap_or_default().to_owned();
    for (name, value) in fields.iter().filter(|(name, _)| *name != "kind") {
        text += &format!(" {name}={}", short(value));
    }
    text
}

/// Formats a value compactly: an entry as `index/term`, a vote count as `have/needed`.
fn short(value: &Value) -> String {
    let fields = match value {
        Value::Object(fields) => fields,
        // Print the text without JSON's backslash escapes.
        Value::String(text) => return format!("\"{text}\""),
        _ => return value.to_string(),
    };
    let pair = |first: &str, second: &str| Some(format!("{}/{}", fields.get(first)?, fields.get(second)?));
    let two = pair("index", "term").or_else(|| pair("have", "needed")).filter(|_| fields.len() == 2);
    two.unwrap_or_else(|| {
        let each = fields.iter().map(|(name, value)| format!("{name}:{}", short(value)));
        format!("{{{}}}", each.collect::<Vec<_>>().join(" "))
    })
}
