//! Describes one message for the page: its fields, named as in the Raft paper and dissertation, and how it was handled.

use std::borrow::Cow;

use raft_core::{AppendOutcome, Body, Index, Message, Rule, ServerId, SnapshotOutcome, Time};
use raft_sim::format::value::ValueTree;
use raft_sim::reading::{Content, Reading, Reception, Status, Step};
use raft_sim::{Node, Record, World};
use serde::Serialize;

use super::{EntryView, MembersView, ServerView, entries};
use crate::frame::log;

/// The excerpt of the receiver's log starts this many entries before the message's `prevLogIndex`.
/// If the message has no `prevLogIndex`, or the log is too short, the excerpt starts this far before the last entry.
const ENTRIES_BEFORE: u64 = 3;
const ENTRIES_SHOWN: u64 = 12;
/// The number that represents the client as a sender or receiver.
const CLIENT: ServerId = ServerId(0);

/// A message's sender, receiver and fields. Server 0 is the client.
#[derive(Serialize)]
struct ContentView {
    name: &'static str,
    from: ServerId,
    to: ServerId,
    fields: ValueTree,
}

/// A message, its delivery status, and how its receiver handled it. In a recorded trace, the status can be unknown.
#[derive(Serialize)]
pub(crate) struct ReadingView<'a> {
    name: &'static str,
    from: ServerId,
    to: ServerId,
    fields: ValueTree,
    status: Option<Status>,
    sent: Option<u64>,
    end: &'a Option<Record>,
    reception: Option<ReceptionView<'a>>,
}

/// How the receiver handled a message. `before` and `after` are the receiver's states, with only part of its log.
#[derive(Serialize)]
struct ReceptionView<'a> {
    at_us: Time,
    before: Option<ServerView<'a>>,
    after: Option<ServerView<'a>>,
    steps: &'a [Step],
    sends: Vec<ContentView>,
    saves_first: bool,
    disabled: &'a [Rule],
    with_all_rules: &'a [Step],
}

impl<'a> ReadingView<'a> {
    pub(crate) fn of(reading: &'a Reading, world: &World) -> Self {
        let ContentView { name, from, to, fields } = ContentView::of(&reading.content);
        let reception = reading.reception.as_ref().map(|it| ReceptionView::of(it, &reading.content, world));
        Self { name, from, to, fields, status: Some(reading.status), sent: reading.sent, end: &reading.end, reception }
    }
}

impl<'a> ReceptionView<'a> {
    fn of(reception: &'a Reception, content: &Content, world: &World) -> Self {
        let named = match *content {
            Content::Server(Message { body: Body::AppendEntries { prev_log_index, .. }, .. }) => prev_log_index,
            _ => Index::LIMIT,
        };
        let view = |node: &'a Node| {
            let first = named.min(log(node).last_index()).0.saturating_sub(ENTRIES_BEFORE).max(1);
            ServerView { log: entries(node, Index(first), ENTRIES_SHOWN), ..ServerView::of(node, world, false) }
        };
        Self {
            at_us: reception.at,
            before: reception.receiver.as_ref().map(|(before, _)| view(before)),
            after: reception.receiver.as_ref().map(|(_, after)| view(after)),
            steps: &reception.steps,
            sends: reception.sends.iter().map(ContentView::of).collect(),
            saves_first: reception.saves_first,
            disabled: &reception.disabled,
            with_all_rules: &reception.with_all_rules,
        }
    }
}

impl ContentView {
    /// Client messages are named as in Figure 6.1 of Ongaro's dissertation.
    fn of(content: &Content) -> Self {
        match *content {
            Content::Server(ref message) => {
                Self { name: message.name(), from: message.from, to: message.to, fields: fields(message) }
            }
            Content::Request { session, server, ref text, reads } => {
                let (name, field) = if reads { ("ClientQuery", "query") } else { ("ClientRequest", "command") };
                Self { name, from: CLIENT, to: server, fields: Fields::of_session(session).with(field, text).tree() }
            }
            Content::Answer { session, server, status, ref value, leader } => {
                let mut fields = Fields::of_session(Some(session));
                fields.with("status", &status).with("response", value).with("leaderHint", &leader);
                Self { name: "Client reply", from: server, to: CLIENT, fields: fields.tree() }
            }
        }
    }
}

#[derive(Default)]
struct Fields(Vec<(Cow<'static, str>, ValueTree)>);

impl Fields {
    fn of_session(session: Option<(u32, u64)>) -> Self {
        let mut fields = Self::default();
        if let Some((client, sequence)) = session {
            fields.number("clientId", client.into()).number("sequenceNum", sequence);
        }
        fields
    }

    fn with(&mut self, name: &'static str, value: &impl Serialize) -> &mut Self {
        self.0.push((name.into(), ValueTree::of(value).unwrap_or(ValueTree::Nothing)));
        self
    }

    fn number(&mut self, name: &'static str, number: u64) -> &mut Self {
        self.with(name, &number)
    }

    fn tree(&mut self) -> ValueTree {
        ValueTree::Fields(std::mem::take(&mut self.0))
    }
}

/// The fields of a message between servers, in the paper's order.
pub(super) fn fields(message: &Message) -> ValueTree {
    let (mut fields, sender) = (Fields::default(), u64::from(message.from.0));
    fields.number("term", message.term.0);
    match message.body {
        Body::RequestVote { leadership_transfer, last_log_index, last_log_term } => {
            fields.number("candidateId", sender);
            fields.number("lastLogIndex", last_log_index.0).number("lastLogTerm", last_log_term.0);
            fields.with("leadershipTransfer", &leadership_transfer)
        }
        Body::RequestVoteReply { vote_granted } => fields.with("voteGranted", &vote_granted),
        Body::PreVote { next_term, last_log_index, last_log_term } => {
            fields.number("nextTerm", next_term.0).number("candidateId", sender);
            fields.number("lastLogIndex", last_log_index.0).number("lastLogTerm", last_log_term.0)
        }
        Body::PreVoteReply { next_term, vote_granted } => {
            fields.number("nextTerm", next_term.0).with("voteGranted", &vote_granted)
        }
        Body::TimeoutNow => &mut fields,
        Body::AppendEntries { prev_log_index, prev_log_term, ref entries, leader_commit, round } => {
            let indexes = (prev_log_index.0 + 1..).map(Index);
            let carried = indexes.zip(entries.payloads()).map(|(index, it)| EntryView::of(index, entries.term(), it));
            fields.number("leaderId", sender);
            fields.number("prevLogIndex", prev_log_index.0).number("prevLogTerm", prev_log_term.0);
            fields.with("entries", &carried.collect::<Vec<_>>());
            fields.number("leaderCommit", leader_commit.0).number("round", round.0)
        }
        Body::AppendEntriesReply { outcome, round } => of_append(outcome, &mut fields).number("round", round.0),
        Body::InstallSnapshot {
            last_included_index,
            last_included_term,
            ref configuration,
            offset,
            ref data,
            done,
            round,
        } => {
            fields.number("leaderId", sender);
            fields.number("lastIncludedIndex", last_included_index.0).number("lastIncludedTerm", last_included_term.0);
            fields.with("lastConfig", &MembersView::of(configuration));
            fields.number("offset", offset).number("dataLength", data.len() as u64);
            fields.with("done", &done).number("round", round.0)
        }
        Body::InstallSnapshotReply { last_included_index, outcome, round } => {
            fields.number("lastIncludedIndex", last_included_index.0);
            if let SnapshotOutcome::Wants { offset } = outcome {
                fields.number("offset", offset);
            }
            fields.with("done", &(outcome == SnapshotOutcome::Installed)).number("round", round.0)
        }
        // `context` is sent as a string, because a JavaScript number cannot hold all its 64 bits.
        Body::ReadIndex { context } => fields.with("context", &context.to_string()),
        Body::ReadIndexReply { context, read_index } => {
            fields.with("context", &context.to_string()).with("readIndex", &read_index)
        }
    }
    .tree()
}

fn of_append(outcome: AppendOutcome, fields: &mut Fields) -> &mut Fields {
    fields.with("success", &matches!(outcome, AppendOutcome::Success { .. }));
    match outcome {
        AppendOutcome::Success { match_index } => fields.number("matchIndex", match_index.0),
        AppendOutcome::Conflict { prev_log_index, conflict_term, conflict_index } => {
            fields.number("prevLogIndex", prev_log_index.0);
            fields.with("conflictTerm", &conflict_term).number("conflictIndex", conflict_index.0)
        }
        AppendOutcome::StaleTerm => fields,
    }
}
