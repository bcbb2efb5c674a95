//! raft-rs as a program for `raft-sim test`. With the argument `pre-vote`, it uses Pre-Vote and CheckQuorum.

#[path = "../../../../raft-cli/examples/program/adapter.rs"]
mod adapter;

use std::sync::{Arc, Mutex, MutexGuard};

use adapter::{Command, Node};
use raft::eraftpb::{ConfState, Entry, HardState, Message, MessageType, Snapshot};
use raft::{Config, GetEntriesContext, RaftState, RawNode, SnapshotStatus, StateRole, Storage, StorageError};
use raft_core::random::draw_between;
use serde_json::{Value, json};

const TICK_US: u64 = 25_000;
const HEARTBEAT_TICKS: usize = 2;
const ELECTION_TICKS: usize = 6;

/// A server's stable storage. raft-rs's `MemStorage` is unsuitable: it discards the term of a compacted entry, and
/// makes up its snapshots.
#[derive(Default)]
struct Saved {
    hard_state: HardState,
    snapshot: Snapshot,
    entries: Vec<Entry>,
}

#[derive(Clone)]
struct Disk(Arc<Mutex<Saved>>);

struct RaftRs {
    node: RawNode<Disk>,
    seed: u64,
    timer_us: u64,
    sent: Vec<Message>,
    applied: Vec<Entry>,
    restored: Option<u64>,
}

impl Saved {
    fn base(&self) -> (u64, u64) {
        (self.snapshot.get_metadata().index, self.snapshot.get_metadata().term)
    }

    fn last(&self) -> (u64, u64) {
        self.entries.last().map_or(self.base(), |entry| (entry.index, entry.term))
    }
}

impl Disk {
    fn saved(&self) -> MutexGuard<'_, Saved> {
        self.0.lock().expect("there is one thread")
    }
}

impl Storage for Disk {
    fn initial_state(&self) -> raft::Result<RaftState> {
        let saved = self.saved();
        Ok(RaftState::new(saved.hard_state.clone(), saved.snapshot.get_metadata().get_conf_state().clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        let saved = self.saved();
        let start = low.checked_sub(saved.base().0 + 1).ok_or(StorageError::Compacted)? as usize;
        let mut entries = saved.entries[start..start + (high - low) as usize].to_vec();
        raft::util::limit_size(&mut entries, max.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        let saved = self.saved();
        match index.checked_sub(saved.base().0).ok_or(StorageError::Compacted)? as usize {
            0 => Ok(saved.base().1),
            at => Ok(saved.entries.get(at - 1).ok_or(StorageError::Unavailable)?.term),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.saved().base().0 + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.saved().last().0)
    }

    fn snapshot(&self, _: u64, _: u64) -> raft::Result<Snapshot> {
        Ok(self.saved().snapshot.clone())
    }
}

impl RaftRs {
    /// The steps of raft-rs's documentation, "Processing the Ready state".
    fn handle_ready(&mut self) {
        let disk = self.node.store().clone();
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            self.sent.extend(ready.take_messages());
            if !ready.snapshot().is_empty() {
                let mut saved = disk.saved();
                (saved.snapshot, saved.entries) = (ready.snapshot().clone(), Vec::new());
                self.restored = Some(saved.base().0);
            }
            self.applied.extend(ready.take_committed_entries());
            if let Some(first) = ready.entries().first() {
                let mut saved = disk.saved();
                saved.entries.retain(|entry| entry.index < first.index);
                saved.entries.extend_from_slice(ready.entries());
            }
            if let Some(state) = ready.hs() {
                disk.saved().hard_state = state.clone();
            }
            self.sent.extend(ready.take_persisted_messages());
            let mut light = self.node.advance(ready);
            if let Some(commit) = light.commit_index() {
                disk.saved().hard_state.commit = commit;
            }
            self.sent.extend(light.take_messages());
            self.applied.extend(light.take_committed_entries());
            self.node.advance_apply();
        }
        // Report each snapshot as sent, as a transport would. Until then, raft-rs sends that follower nothing.
        for message in self.sent.iter().filter(|message| message.msg_type == MessageType::MsgSnapshot) {
            self.node.report_snapshot(message.to, SnapshotStatus::Finish);
        }
        // Replace raft-rs's random election timeout by one drawn from the seed, the term and the time. Without the
        // time, repeated Pre-Votes would all get the same timeout, because they keep the term.
        let address = [self.seed, self.node.raft.term, self.timer_us / 1_000_000];
        let ticks = ELECTION_TICKS + draw_between(0, ELECTION_TICKS as u64 - 1, &address) as usize;
        self.node.raft.set_randomized_election_timeout(ticks);
    }

    fn compact(&mut self, index: u64) {
        let term = self.node.store().term(index).expect("an applied entry is saved");
        let mut saved = self.node.store().saved();
        saved.entries.retain(|entry| entry.index > index);
        let metadata = saved.snapshot.mut_metadata();
        (metadata.index, metadata.term) = (index, term);
    }
}

fn command_of(entry: &Entry) -> Option<String> {
    (!entry.data.is_empty()).then(|| String::from_utf8_lossy(&entry.data).into_owned())
}

fn describe(message: &Message) -> Value {
    let mut description = json!({"to": message.to, "kind": format!("{:?}", message.msg_type), "term": message.term});
    match (message.msg_type, message.reject) {
        (MessageType::MsgRequestVote, _) => description["vote"] = json!(message.from),
        (MessageType::MsgRequestVoteResponse, false) => description["vote"] = json!(message.to),
        (MessageType::MsgAppendResponse, false) => description["match"] = json!(message.index),
        (MessageType::MsgAppendResponse, true) => description["refuses"] = json!(message.index),
        _ => {}
    }
    description
}

impl Node for RaftRs {
    type Message = Message;

    fn start(id: u64, servers: u64, seed: u64, now_us: u64, crashed: Option<Self>) -> Self {
        let disk = crashed.map_or_else(|| Disk(Arc::default()), |crashed| crashed.node.store().clone());
        disk.saved().snapshot.mut_metadata().set_conf_state(ConfState::from((1..=servers, [])));
        let pre_vote = std::env::args().any(|argument| argument == "pre-vote");
        let config = Config {
            election_tick: ELECTION_TICKS,
            heartbeat_tick: HEARTBEAT_TICKS,
            applied: disk.saved().base().0,
            pre_vote,
            check_quorum: pre_vote,
            ..Config::new(id)
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, disk, &logger).expect("the settings are valid");
        let timer_us = now_us + 1 + seed % TICK_US;
        let mut server = Self { node, seed, timer_us, sent: Vec::new(), applied: Vec::new(), restored: None };
        server.handle_ready();
        server
    }

    fn step(&mut self, now_us: u64, command: Command<'_, Message>) {
        match command {
            Command::Timer => {
                self.timer_us = now_us + TICK_US;
                self.node.tick();
            }
            // `step` and `propose` fail only for requests that a server may ignore.
            Command::Receive(message) => drop(self.node.step(message)),
            Command::Propose(text) => drop(self.node.propose(Vec::new(), text.into())),
            Command::Compact(index) => self.compact(index),
        }
        self.handle_ready();
    }

    fn report(&mut self) -> Value {
        let (raft, saved) = (&self.node.raft, self.node.store().saved());
        let role = match raft.state {
            StateRole::Leader => "leader",
            StateRole::Candidate => "candidate",
            _ => "follower",
        };
        let vote = |id: u64| (id > 0).then_some(id);
        let applied: Vec<_> = self.applied.drain(..).map(|entry| (entry.index, command_of(&entry))).collect();
        json!({
            "term": raft.term, "vote": vote(raft.vote), "role": role, "commit": raft.raft_log.committed,
            "snapshot": saved.base(), "timer_us": self.timer_us, "restore": self.restored.take(), "apply": applied,
            "saved": {"term": saved.hard_state.term, "vote": vote(saved.hard_state.vote), "last": saved.last()},
        })
    }

    fn log(&self) -> Vec<(u64, Option<String>)> {
        self.node.store().saved().entries.iter().map(|entry| (entry.term, command_of(entry))).collect()
    }

    fn take_messages(&mut self) -> Vec<(Message, Value)> {
        self.sent.drain(..).map(|message| (message.clone(), describe(&message))).collect()
    }
}

fn main() -> std::io::Result<()> {
    adapter::serve::<RaftRs>()
}
