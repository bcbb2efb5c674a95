//! Narrates a failed test of a stage: its inputs, and the elections between them.

use std::collections::BTreeMap;

use raft_core::ServerId;
use raft_sim::Input;
use raft_sim::hosted::{Action, Failure, TimedAction};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::report::describe;
use crate::own_raft::new::TASKS;
use crate::shared::output::escape;

const FULL_RATE_PPM: u32 = 1_000_000;
const SERVERS: u32 = 5;

/// One sentence, which can cover several inputs with the same `template`.
struct Sentence {
    at_us: u64,
    /// The sentence's text, with `{}` where the list of `subjects` goes.
    template: String,
    subjects: Vec<String>,
    /// The number of messages that the sentence covers, or 0 if its inputs do not act on messages.
    messages: usize,
}

/// A `send` event of the trace.
#[derive(Deserialize)]
struct Sent {
    message: u64,
    kind: String,
    server: ServerId,
    to: ServerId,
}

/// An event of the trace that has a term.
#[derive(Deserialize)]
struct InTerm {
    time_us: u64,
    event: String,
    server: ServerId,
    term: u64,
}

/// The title and purpose of a scripted test, from the page's task list.
pub(super) fn purpose(situation: &str) -> Option<&'static str> {
    let start = format!("- `{situation}`: ");
    TASKS.lines().find_map(|line| line.strip_prefix(&start))
}

/// Returns the sentences that narrate a failure, each with its time in microseconds.
pub(super) fn story(failure: &Failure) -> Vec<(u64, String)> {
    let inputs = input_sentences(failure);
    let end_us = inputs.last().map_or(0, |last| last.at_us);
    let elections = events::<InTerm>(failure).filter(|it| it.event == "leader" && it.time_us <= end_us);
    let elections = elections.map(|it| (it.time_us, format!("{} wins term {}.", it.server, it.term)));
    let mut lines = Vec::from_iter(elections.chain(inputs.iter().map(|input| (input.at_us, input.text()))));
    // The stable sort keeps an election before an input with the same time, which is the order in which they ran.
    lines.sort_by_key(|&(at_us, _)| at_us);
    lines
}

/// The events of the trace that have the fields of `T`.
fn events<T: DeserializeOwned>(failure: &Failure) -> impl Iterator<Item = T> {
    failure.trace.iter().filter_map(|line| serde_json::from_str(line).ok())
}

fn input_sentences(failure: &Failure) -> Vec<Sentence> {
    let sent = events::<Sent>(failure).map(|it| (it.message, it)).collect();
    let mut sentences: Vec<Sentence> = Vec::new();
    for new in failure.schedule.inputs.iter().map(|timed| sentence(timed, &sent)) {
        // Inputs that hold, drop or release heartbeats are too many to list. So within a series of inputs on messages,
        // one that an earlier sentence already describes only raises that sentence's count.
        let mut about_messages = sentences.iter_mut().rev().take_while(|old| old.messages > 0);
        if let Some(old) = about_messages.find(|old| old.includes(&new)) {
            old.messages += new.messages;
        } else if let Some(last) = sentences.last_mut().filter(|last| last.is_simultaneous(&new)) {
            last.subjects.extend(new.subjects);
            last.messages += new.messages;
        } else {
            sentences.push(new);
        }
    }
    sentences
}

impl Sentence {
    fn includes(&self, other: &Self) -> bool {
        self.template == other.template && other.subjects.iter().all(|subject| self.subjects.contains(subject))
    }

    fn is_simultaneous(&self, other: &Self) -> bool {
        self.template == other.template && self.at_us == other.at_us
    }

    fn text(&self) -> String {
        let text = self.template.replace("{}", &self.subjects.join(", "));
        if self.messages > self.subjects.len() { format!("{text} ({} messages).", self.messages) } else { text + "." }
    }
}

fn sentence(timed: &TimedAction, sent: &BTreeMap<u64, Sent>) -> Sentence {
    let at_us = timed.at_us;
    if let Some((verb, Sent { kind, server, to, .. })) = message_of(&timed.input, sent) {
        let template = format!("The network {verb} {} from {server} to {{}}", escape(kind));
        return Sentence { at_us, template, subjects: vec![to.to_string()], messages: 1 };
    }
    let (template, subject) = words(&timed.input).unwrap_or_else(|| (describe(timed), None));
    Sentence { at_us, template, subjects: Vec::from_iter(subject), messages: 0 }
}

/// If the input holds, drops or releases a message, returns the verb and that message.
fn message_of<'a>(action: &Action, sent: &'a BTreeMap<u64, Sent>) -> Option<(&'static str, &'a Sent)> {
    let (verb, message) = match action {
        Action::Input(Input::Hold { message }) => ("holds", message),
        Action::Input(Input::Drop { message }) => ("loses", message),
        Action::Input(Input::Release { message }) => ("releases", message),
        _ => return None,
    };
    Some((verb, sent.get(message)?))
}

/// A sentence that narrates an input, and the server for its `{}`, if any. `None` for inputs that no stage uses.
fn words(action: &Action) -> Option<(String, Option<String>)> {
    let of = |template: &str, server: &ServerId| (template.to_owned(), Some(server.to_string()));
    let plain = |sentence: &str| (sentence.to_owned(), None);
    let input = match action {
        Action::Input(input) => input,
        Action::EndFaults { among, leaves_minority_down, .. } => {
            return Some(match (among.is_empty(), leaves_minority_down) {
                (false, _) => plain(&format!("The test waits for progress among {}", names(among))),
                (_, true) => plain("The faults end, but a minority may stay down. The test waits for progress"),
                _ => plain("All faults end, and the test waits for progress"),
            });
        }
        _ => return None,
    };
    Some(match input {
        Input::SetClock { server, rate_ppm: 0, .. } => of("The test stops the timers of {}", server),
        Input::SetClock { server, rate_ppm: FULL_RATE_PPM, ahead_us: 0 } => of("The timers of {} run normally", server),
        Input::SetClock { server, rate_ppm, .. } if *rate_ppm < FULL_RATE_PPM => of("The clock of {} is slow", server),
        Input::SetClock { server, .. } => of("The clock of {} runs ahead", server),
        Input::TimeOut { server } => of("The test lets {} time out", server),
        Input::Crash { server, .. } => of("The test crashes {}", server),
        Input::Restart { server } => of("The test restarts {}", server),
        Input::Pause { server } => of("The test pauses {}", server),
        Input::Resume { server } => of("The test resumes {}", server),
        Input::Compact { server } => of("The test asks {} for a snapshot", server),
        Input::Propose { value, server: Some(server) } => {
            (format!("A client sends {{}} to {server}"), Some(value.clone()))
        }
        Input::Partition { groups } => plain(&format!("The network splits: {}", partition(groups))),
        Input::Heal {} => plain("All servers are connected"),
        Input::Cut { from, to } => of(&format!("{from} can no longer reach {{}}"), to),
        Input::Uncut { from, to } => of(&format!("{from} can reach {{}} again"), to),
        Input::SetLink { from, to, .. } => of(&format!("The delays and losses from {from} to {{}} change"), to),
        Input::Wall { wall, .. } => plain(&format!("Wall {wall} cuts some links")),
        Input::RemoveWall { wall } => plain(&format!("Wall {wall} is removed")),
        Input::HoldLatest { from, to } => of(&format!("The network holds the latest message from {from} to {{}}"), to),
        Input::ReleaseAll {} => plain("The network releases all held messages"),
        _ => return None,
    })
}

/// Formats a partition, such as "S1, S2 | S3, S4, S5". Unlisted servers form the last group.
fn partition(groups: &[Vec<ServerId>]) -> String {
    let listed = groups.concat();
    let rest = Vec::from_iter((1..=SERVERS).map(ServerId).filter(|server| !listed.contains(server)));
    let groups = groups.iter().chain([&rest]).filter(|group| !group.is_empty());
    Vec::from_iter(groups.map(|group| names(group))).join(" | ")
}

fn names(servers: &[ServerId]) -> String {
    Vec::from_iter(servers.iter().map(ServerId::to_string)).join(", ")
}
