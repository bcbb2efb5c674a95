//! raft-core as a program for `raft-sim test`.
//!
//!     cargo build --example program
//!     raft-sim test -- target/debug/examples/program [pre-vote] [slow] [NAME_OF_A_RULE_TO_DISABLE]
#![allow(clippy::unwrap_used)] // A panic ends the program, which `raft-sim test` reports.

mod adapter;

use adapter::{Command, Node};
use raft_core::{
    AppendOutcome, Body, Configuration, Durable, Effect, Effects, Index, Input, Message, Options, Payload, Role, Rule,
    Server, ServerId, Time,
};
use serde_json::{Value, json};

struct Core {
    server: Server,
    disk: Durable,
    /// The effects that have not been reported.
    effects: Vec<Effect>,
}

fn has_argument(name: &str) -> bool {
    std::env::args().any(|argument| argument == name)
}

fn text_of(payload: &Payload) -> Option<String> {
    let Payload::Command(command) = payload else { return None };
    Some(String::from_utf8_lossy(command.bytes()).into_owned())
}

fn describe(message: &Message) -> Value {
    let mut description = json!({"to": message.to, "kind": message.name(), "term": message.term});
    match message.body {
        Body::RequestVote { .. } => description["vote"] = json!(message.from),
        Body::RequestVoteReply { vote_granted: true } => description["vote"] = json!(message.to),
        Body::AppendEntriesReply { outcome: AppendOutcome::Success { match_index }, .. } => {
            description["match"] = json!(match_index);
        }
        Body::AppendEntriesReply { outcome: AppendOutcome::Conflict { prev_log_index, .. }, .. } => {
            description["refuses"] = json!(prev_log_index);
        }
        _ => {}
    }
    description
}

impl Node for Core {
    type Message = Message;

    fn start(id: u64, servers: u64, seed: u64, now_us: u64, crashed: Option<Self>) -> Self {
        let (usual, pre_vote) = (Options::default(), has_argument("pre-vote"));
        let times = if has_argument("slow") { 7 } else { 1 };
        let options = Options {
            election_timeout_us_min: usual.election_timeout_us_min * times,
            election_timeout_us_max: usual.election_timeout_us_max * times,
            heartbeat_us: usual.heartbeat_us * times,
            pre_vote,
            check_quorum: pre_vote,
            ..usual
        };
        let voters = Configuration::of_voters((1..=servers as u32).map(ServerId)).unwrap();
        let disk = crashed.map(|crashed| crashed.disk).unwrap_or_default();
        let server = Server::start(ServerId(id as u32), voters, options, disk.clone(), Time(now_us), seed).unwrap();
        let disabled = Rule::ALL.iter().copied().filter(|rule| has_argument(rule.name())).collect();
        Self { server: server.with_disabled_rules(disabled), disk, effects: Vec::new() }
    }

    fn step(&mut self, now_us: u64, command: Command<'_, Message>) {
        let input = match command {
            Command::Timer => Input::WakeUp,
            Command::Receive(message) => Input::Receive(message),
            Command::Propose(text) => Input::Propose(text.into()),
            Command::Compact(index) => Input::Compact { upto: Index(index), data: [].into() },
        };
        let mut effects = Effects::new().saved_at_once();
        // A rejected input changes nothing.
        let _ = self.server.step(Time(now_us), input, &mut effects);
        self.effects = effects.drain().collect();
    }

    fn report(&mut self) -> Value {
        let (server, base) = (&self.server, self.server.log().base());
        let role = match server.role() {
            Role::Leader(_) => "leader",
            Role::Candidate { .. } => "candidate",
            _ => "follower",
        };
        let mut report = json!({
            "term": server.current_term(), "vote": server.voted_for(), "role": role, "commit": server.commit_index(),
            "snapshot": [base.index, base.term], "timer_us": server.next_wake_up(),
        });
        let mut applied = Vec::new();
        for effect in &self.effects {
            match effect {
                Effect::Save(save) => {
                    self.disk.write(save);
                    let (disk, last) = (&self.disk, self.disk.log.last());
                    report["saved"] =
                        json!({"term": disk.current_term, "vote": disk.voted_for, "last": [last.index, last.term]});
                }
                Effect::Restore(snapshot) => report["restore"] = json!(snapshot.last_included.index),
                Effect::Apply { first, entries } => {
                    applied.extend((first.0..).zip(entries.payloads().iter().map(text_of)))
                }
                _ => {}
            }
        }
        report["apply"] = json!(applied);
        report
    }

    fn log(&self) -> Vec<(u64, Option<String>)> {
        let log = self.server.log();
        log.iter_from(log.first_index()).map(|(_, term, payload)| (term.0, text_of(payload))).collect()
    }

    fn take_messages(&mut self) -> Vec<(Message, Value)> {
        let sent = |effect| if let Effect::Send { message, .. } = effect { Some(message) } else { None };
        self.effects.drain(..).filter_map(sent).map(|message| (message.clone(), describe(&message))).collect()
    }
}

fn main() -> std::io::Result<()> {
    adapter::serve::<Core>()
}
