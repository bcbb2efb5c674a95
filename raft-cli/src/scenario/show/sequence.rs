//! Selects the arrows and notes of a sequence diagram, in chronological order. No reply is shown without its request.
//!
//! Each client and server has a lane. An arrow is placed at the time when its message is delivered, lost or blocked.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Event, ServerId, Time};
use raft_sim::{EventKind, Input, MessageInfo, Record, World};

use super::diagram::{changes_something, violation_note};
use super::sentences;

/// A client's or a server's column in the diagram.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Lane {
    /// A client. Client 0 stands for the user's writes and reads that are addressed to a particular server.
    Client(u32),
    Server(ServerId),
}

#[derive(Debug)]
pub(super) enum Shape {
    Arrow {
        from: Lane,
        to: Lane,
        arrives: bool,
    },
    /// A note over one lane, or over all servers if the lane is `None`.
    Note(Option<Lane>),
}

#[derive(Debug)]
pub(super) struct Row {
    pub(super) at: Time,
    pub(super) shape: Shape,
    pub(super) text: String,
    /// The number of the event record that this row shows.
    pub(super) number: u64,
    /// For a reply, the record number of its request, or 0 if the request precedes the drawn interval.
    pub(super) request: Option<u64>,
}

/// Runs `world` until `step` returns false, and returns the diagram's arrows and notes from time `from_us` on.
pub(super) fn rows(world: &mut World, from_us: u64, all: bool, step: impl Fn(&mut World) -> bool) -> Vec<Row> {
    let (mut sequence, mut seen) = (Sequence::default(), 0);
    loop {
        for record in world.events_since(seen).filter(|record| record.at.0 >= from_us) {
            sequence.add(record, all);
        }
        seen = world.event_count();
        if !step(world) {
            break;
        }
    }
    let mut rows = sequence.finish();
    let note = |text| Row { at: world.now(), shape: Shape::Note(None), text, number: seen + 1, request: None };
    rows.extend(violation_note(world, from_us).map(note));
    rows
}

#[derive(Default)]
struct Sequence {
    rows: Vec<Row>,
    /// The record numbers of AppendEntries and their replies that have had no effect so far. Most are heartbeats.
    idle: BTreeSet<u64>,
    /// Maps each event record that a message delivery caused to the record of that delivery, both by number.
    arrivals: BTreeMap<u64, u64>,
    /// The number of the event record that delivered the latest request, by sender, receiver and message name.
    requests: BTreeMap<(Lane, Lane, &'static str), u64>,
    /// Maps each reply in flight to the record number of its request's delivery.
    replies: BTreeMap<u64, u64>,
}

const CLIENT_REQUEST: &str = "request";
const READ_INDEX: &str = "ReadIndex";

impl Sequence {
    /// Adds the arrow or note for an event record. Without `all`, events that change nothing are left out.
    fn add(&mut self, record: &Record, all: bool) {
        let arrival = record.cause.and_then(|cause| self.arrivals.get(&cause)).copied();
        self.arrivals.extend(arrival.map(|arrival| (record.number, arrival)));
        match &record.happening {
            EventKind::Sent { label } | EventKind::Duplicated { label, .. } => {
                // Heartbeat replies cause a ReadIndex reply, so `arrival` is not its request. Look that up by name.
                let asked = (Lane::Server(label.to), Lane::Server(label.from), READ_INDEX);
                let request =
                    if label.name.starts_with(READ_INDEX) { self.requests.get(&asked).copied() } else { arrival };
                self.replies.extend(request.map(|request| (label.message, request)));
            }
            EventKind::Delivered { label } => {
                self.arrivals.insert(record.number, record.number);
                self.idle.extend((!all && label.name.starts_with("AppendEntries")).then_some(record.number));
                self.message(record, label, "");
            }
            EventKind::Lost { label, .. } => self.message(record, label, ", lost"),
            EventKind::Blocked { label, .. } => self.message(record, label, ", blocked"),
            EventKind::Decision { server, event, section } => {
                let learns = matches!(event, Event::FollowerMatches { match_index, .. } if match_index.0 > 0);
                if let Some(arrival) = arrival.filter(|_| learns || changes_something(event)) {
                    self.idle.remove(&arrival);
                }
                if all || changes_something(event) {
                    let text = format!("{} ({section})", sentences::decision(event));
                    self.push(record, Shape::Note(Some(Lane::Server(*server))), text, None);
                }
            }
            other => {
                // The diagram gets a note about the refusal, so it must also keep the arrow of the refused message.
                if let (EventKind::Refused { .. }, Some(arrival)) = (other, arrival) {
                    self.idle.remove(&arrival);
                }
                if !self.client_arrow(record)
                    && let Some((lane, text)) = sentences::happening(other, all)
                {
                    self.push(record, Shape::Note(lane), text, None);
                }
            }
        }
    }

    /// Returns the rows without the messages that had no effect. A request stays if its reply is shown.
    fn finish(mut self) -> Vec<Row> {
        for row in self.rows.iter().rev() {
            if let Some(request) = row.request.filter(|_| !self.idle.contains(&row.number)) {
                self.idle.remove(&request);
            }
        }
        self.rows.retain(|row| !self.idle.contains(&row.number));
        without_lone_replies(self.rows)
    }

    fn push(&mut self, record: &Record, shape: Shape, text: String, request: Option<u64>) {
        self.rows.push(Row { at: record.at, shape, text, number: record.number, request });
    }

    fn message(&mut self, record: &Record, label: &MessageInfo, failure: &str) {
        let (from, to) = (Lane::Server(label.from), Lane::Server(label.to));
        let request = self.replies.remove(&label.message);
        let request = label.name.ends_with(" reply").then(|| request.unwrap_or_default());
        if failure.is_empty() {
            self.requests.insert((from, to, label.name), record.number);
        }
        let text = format!("{} term {}{failure}", label.name, label.term);
        self.push(record, Shape::Arrow { from, to, arrives: failure.is_empty() }, text, request);
    }

    /// Adds an arrow for a client's request or a server's answer. Returns false for any other record.
    fn client_arrow(&mut self, record: &Record) -> bool {
        let (client, server, text, is_answer) = match &record.happening {
            EventKind::ClientRequested { client, server, value, reads, .. } => {
                let text =
                    if *reads { format!("read {}", value.trim_end_matches('?')) } else { format!("write {value}") };
                (*client, *server, text, false)
            }
            EventKind::ClientRetries { client, server, why, .. } => (*client, *server, sentences::retry(*why), false),
            EventKind::ClientAnswered { client, server, value, .. } => {
                (*client, *server, value.as_ref().map_or_else(|| "OK".into(), |value| format!("OK, \"{value}\"")), true)
            }
            EventKind::InputApplied { input: Input::Propose { value, server: Some(server) } } => {
                (0, *server, format!("write {value}"), false)
            }
            EventKind::InputApplied { input: Input::Read { key, server: Some(server) } } => {
                (0, *server, format!("read {key}"), false)
            }
            _ => return false,
        };
        let (client, server) = (Lane::Client(client), Lane::Server(server));
        if is_answer {
            let request = self.requests.get(&(client, server, CLIENT_REQUEST)).copied().unwrap_or_default();
            self.push(record, Shape::Arrow { from: server, to: client, arrives: true }, text, Some(request));
        } else {
            self.requests.insert((client, server, CLIENT_REQUEST), record.number);
            self.push(record, Shape::Arrow { from: client, to: server, arrives: true }, text, None);
        }
        true
    }
}

/// Removes each reply's arrow if the diagram does not show its request.
pub(super) fn without_lone_replies(mut rows: Vec<Row>) -> Vec<Row> {
    let shown: BTreeSet<_> = rows.iter().map(|row| row.number).collect();
    rows.retain(|row| row.request.is_none_or(|request| shown.contains(&request)));
    rows
}
