//! The state of a recorded trace, in the same format as the state of a simulated run.

use raft_core::{EntryId, Index, Payload, ServerId};
use raft_sim::format::value::{Unwritable, ValueTree};
use raft_sim::recording::{MessageState, RecordedServer, Recording, command_text};
use raft_sim::{Linearizability, SortedMap};
use serde::Serialize;

use super::{
    ByServer, ClientsView, ClockView, DiskView, EntryView, LogFactsView, MembersView, MessageView, ServerView,
    SnapshotView, StateView, ViolationView, VotesView, milliseconds,
};

/// Adds a field to an object, or replaces it.
fn set(object: &mut ValueTree, name: &'static str, value: ValueTree) {
    if let ValueTree::Fields(fields) = object {
        fields.retain(|field| field.0 != name);
        fields.push((name.into(), value));
    }
}

/// The fields that recordings add to a server's state.
#[derive(Serialize)]
struct RecordedFields {
    /// One bit for each part of the state that the trace does not show.
    unknown: u32,
    silent_since_ms: Option<f64>,
}

pub(crate) fn cluster(
    recording: &Recording,
    linearizability: Linearizability,
    logs: bool,
) -> Result<ValueTree, Unwritable> {
    let messages = recording.messages().into_iter();
    let in_flight =
        messages.filter(|one| !one.inferred && matches!(one.state, MessageState::Travels | MessageState::Held));
    let mut state = ValueTree::of(&StateView {
        time_ms: milliseconds(recording.now()),
        fingerprint: String::new(),
        servers: Vec::new(),
        messages_in_flight: in_flight
            .map(|message| MessageView {
                id: message.number.into(),
                from: message.from,
                to: message.to,
                name: message.kind.name(),
                term: message.term,
                sent_ms: milliseconds(message.sent_at),
                arrives_ms: milliseconds(message.arrives_at),
                held: message.state == MessageState::Held,
                fields: logs.then(|| recording.message_fields(message.number)).flatten().unwrap_or(ValueTree::Nothing),
            })
            .collect(),
        links_cut: Vec::new(),
        walls: Vec::new(),
        clients: ClientsView { waiting: Vec::new(), linearizability },
        violation: recording.violation().map(ViolationView::of),
    })?;
    let servers = recording.ids().map(|id| server(recording, id, logs)).collect::<Result<_, _>>()?;
    set(&mut state, "servers", ValueTree::List(servers));
    Ok(state)
}

pub(crate) fn server(recording: &Recording, id: ServerId, log: bool) -> Result<ValueTree, Unwritable> {
    let Some(server) = recording.server(id) else { return Ok(ValueTree::Nothing) };
    let RecordedServer { up, role, voted_for, leader, commit_index, last_applied, durable_index, snapshot, .. } =
        server;
    let progress = |of: fn(&(ServerId, Index, Index)) -> (ServerId, Index)| {
        server.followers.as_ref().map(|followers| ByServer(followers.iter().map(of).collect()))
    };
    let needed = server.configuration.map_or(0, |members| members.tally(|_| false).voters.needed);
    let mut view = ValueTree::of(&ServerView {
        id,
        up,
        paused: false,
        step_ms: 0.0,
        backlog: 0,
        clock: ClockView { rate_ppm: 1_000_000, shows_ms: milliseconds(recording.now()) },
        disk: DiskView { ms_min: 0.0, ms_max: 0.0, lies: false },
        role,
        current_term: server.term,
        voted_for,
        leader,
        commit_index,
        last_applied,
        durable_index,
        election_timer: None,
        votes: VotesView { granted: server.granted, refused: server.refused.to_vec(), needed },
        log: entries(recording, id, Index(1), if log { u64::MAX } else { 0 }),
        next_index: progress(|&(follower, _, next)| (follower, next)),
        match_index: progress(|&(follower, matched, _)| (follower, matched)),
        flow: None,
        configuration: server.configuration.map(MembersView::of),
        awaited_learners: Vec::new(),
        snapshot: (snapshot.index > Index::ZERO).then_some(SnapshotView {
            index: snapshot.index,
            term: snapshot.term,
            bytes: 0,
        }),
        store: &SortedMap::default(),
        x: server.position.x,
        y: server.position.y,
    })?;
    // The fields are merged by hand, because `#[serde(flatten)]` would copy every field name.
    // That is costly, as this code runs for each server in each animation frame.
    let added = RecordedFields { unknown: server.unknown, silent_since_ms: server.silent_since.map(milliseconds) };
    if let (ValueTree::Fields(fields), ValueTree::Fields(added)) = (&mut view, ValueTree::of(&added)?) {
        fields.extend(added);
    }
    Ok(view)
}

pub(crate) fn entries(recording: &Recording, id: ServerId, first: Index, count: u64) -> Vec<EntryView> {
    entry_views(recording.entries(id, first, count))
}

pub(crate) fn log_facts(recording: &Recording, id: ServerId) -> Option<LogFactsView> {
    let committed_up_to = recording.server(id)?.committed_up_to;
    Some(LogFactsView { committed_up_to, lost: entry_views(recording.lost_entries(id)) })
}

fn entry_views(entries: Vec<(EntryId, &Payload)>) -> Vec<EntryView> {
    let entries = entries.into_iter().map(|(entry, payload)| EntryView {
        index: entry.index,
        term: entry.term,
        command: command_text(payload),
        configuration: if let Payload::Configuration(members) = payload {
            Some(MembersView::of(members))
        } else {
            None
        },
    });
    entries.collect()
}
