//! Runs four servers of raft-rs in one process and prints their trace. docs/trace.md has the command.

mod trace;

use protobuf::Message as _;
use raft::prelude::*;
use raft::storage::MemStorage;
use rand::random_range;
use serde_json::json;
use trace::Tracer;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

struct Server {
    node: RawNode<MemStorage>,
    snapshot: SnapshotMetadata,
    trace: Tracer,
}

#[derive(Clone, Copy)]
enum Action {
    Campaign,
    Tick,
    Propose,
    Change(ConfChangeType, u64),
    Compact,
    Restart,
}

impl Server {
    /// Handles the node's `Ready` states. Call it after every `step`, `tick` or `propose`.
    fn handle_ready(&mut self, network: &mut Vec<Message>) -> Result {
        let store = self.node.store().clone();
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            if !ready.snapshot().is_empty() {
                store.wl().apply_snapshot(ready.snapshot().clone())?;
                self.snapshot = ready.snapshot().get_metadata().clone();
            }
            store.wl().append(ready.entries())?;
            if let Some(hard) = ready.hs() {
                store.wl().set_hardstate(hard.clone());
            }
            self.trace.saved(&ready);
            self.send(ready.take_messages(), network);
            self.send(ready.take_persisted_messages(), network);
            self.apply(ready.take_committed_entries())?;
            let mut light = self.node.advance(ready);
            if let Some(index) = light.commit_index() {
                store.wl().mut_hard_state().commit = index;
                self.trace.committed(index);
            }
            self.send(light.take_messages(), network);
            self.apply(light.take_committed_entries())?;
            self.node.advance_apply();
        }
        Ok(())
    }

    fn send(&self, messages: Vec<Message>, network: &mut Vec<Message>) {
        for message in messages {
            self.trace.sent(&message, network.len() + 1);
            network.push(message);
        }
    }

    fn apply(&mut self, entries: Vec<Entry>) -> Result {
        for entry in entries {
            self.trace.applied(&entry);
            if entry.entry_type == EntryType::EntryConfChange {
                let members = self.node.apply_conf_change(&ConfChange::parse_from_bytes(&entry.data)?)?;
                self.node.store().wl().set_conf_state(members);
            }
        }
        Ok(())
    }

    fn new(id: u64) -> Result<Self> {
        let (store, mut snapshot) = (MemStorage::new(), Snapshot::default());
        let mut trace = Tracer { id, ..Tracer::default() };
        if id <= 3 {
            let first = snapshot.mut_metadata();
            (first.index, first.term, first.mut_conf_state().voters) = (1, 1, vec![1, 2, 3]);
            trace.configurations.insert(1, first.get_conf_state().clone());
            store.wl().apply_snapshot(snapshot.clone())?;
            trace.hard = store.rl().hard_state().clone();
            trace.write("begin", json!({"term": 1, "snapshot": [1, 1], "commit": 1}));
        }
        Ok(Self { node: start(id, store)?, snapshot: snapshot.take_metadata(), trace })
    }

    /// Performs an action. Errors of proposals are ignored: a server may refuse one, such as while it knows no leader.
    fn act(&mut self, action: Action) -> Result {
        let store = self.node.store().clone();
        match action {
            Action::Campaign => self.node.campaign()?,
            Action::Tick => _ = self.node.tick(),
            Action::Propose => _ = self.node.propose(vec![], format!("x={}", self.trace.now_us / 1000).into()),
            Action::Change(change_type, node_id) => {
                _ = self.node.propose_conf_change(vec![], ConfChange { change_type, node_id, ..ConfChange::default() });
            }
            Action::Compact => {
                // MemStorage keeps the term of the last covered entry only if a snapshot replaces the whole log.
                let snapshot = store.snapshot(0, 0)?;
                let last = snapshot.get_metadata().clone();
                if last.index > self.snapshot.index && last.index == store.last_index()? {
                    store.wl().apply_snapshot(snapshot)?;
                    self.trace.snapshot(&last);
                    self.snapshot = last;
                }
            }
            Action::Restart => {
                store.wl().set_conf_state(self.snapshot.get_conf_state().clone());
                self.node = start(self.trace.id, store)?;
                self.trace.restarted(self.node.raft.hard_state(), &self.snapshot);
            }
        }
        Ok(())
    }
}

fn start(id: u64, store: MemStorage) -> Result<RawNode<MemStorage>> {
    let config =
        Config { pre_vote: true, election_tick: 5, heartbeat_tick: 1, max_size_per_msg: 1 << 20, ..Config::new(id) };
    Ok(RawNode::new(&config, store, &slog::Logger::root(slog::Discard, slog::o!()))?)
}

#[derive(Default)]
struct Cluster {
    servers: Vec<Server>,
    messages: Vec<Message>,
    delivered: usize,
    isolated: u64,
    now_us: u64,
}

impl Cluster {
    fn call(&mut self, id: u64, work: impl FnOnce(&mut Server) -> Result) -> Result {
        let server = &mut self.servers[id as usize - 1];
        self.now_us += 1000;
        server.trace.now_us = self.now_us;
        work(server)?;
        server.handle_ready(&mut self.messages)
    }

    /// Runs each action and then delivers at most `limit` messages.
    fn act(&mut self, id: u64, limit: usize, actions: &[Action]) -> Result {
        for &action in actions {
            self.call(id, |server| server.act(action))?;
            for number in (self.delivered + 1..).take(limit) {
                let Some(message) = self.messages.get(number - 1).cloned() else { break };
                self.delivered = number;
                if message.msg_type == MessageType::MsgSnapshot {
                    self.servers[message.from as usize - 1].node.report_snapshot(message.to, SnapshotStatus::Finish);
                }
                if message.from != self.isolated && message.to != self.isolated {
                    self.call(message.to, |server| {
                        server.trace.write("receive", json!({"message": number}));
                        // Replies from removed servers are refused.
                        _ = server.node.step(message);
                        Ok(())
                    })?;
                }
            }
        }
        Ok(())
    }
}

fn main() -> Result {
    use Action::{Campaign, Change, Compact, Propose, Restart, Tick};
    use ConfChangeType::{AddLearnerNode, AddNode, RemoveNode};
    const ALL: usize = 100;

    let steps: u32 = std::env::args().nth(1).map_or(Ok(0), |text| {
        text.parse().map_err(|_| format!("expected the number of random actions, found {text}"))
    })?;
    let header = r#"{"raft_trace":1,"about":"raft-rs","servers":4,"configuration":{"voters":[1,2,3]},"#;
    println!(r#"{header}"configuration_from":"apply","observed":["save","send","apply"]}}"#);
    let mut cluster = Cluster { servers: (1..=4).map(Server::new).collect::<Result<_>>()?, ..Cluster::default() };
    cluster.act(1, ALL, &[Campaign])?;
    cluster.isolated = 1;
    // S1 is isolated, so a later leader replaces this entry.
    cluster.act(1, ALL, &[Propose])?;
    cluster.act(2, ALL, &[Campaign])?;
    cluster.act(3, ALL, &[Campaign])?;
    cluster.isolated = 0;
    // S1 is behind: its Pre-Vote is refused, and it refuses the next append.
    cluster.act(1, ALL, &[Restart, Campaign])?;
    cluster.act(3, ALL, &[Tick])?;
    cluster.isolated = 4;
    cluster.act(3, ALL, &[Change(AddLearnerNode, 4), Compact])?;
    cluster.isolated = 0;
    cluster.act(3, ALL, &[Tick, Change(AddNode, 4), Change(RemoveNode, 1), Propose])?;

    // No removals: raft-rs 0.7 panics if a leader commits after it has removed itself.
    let others = [Propose, Propose, Propose, Compact, Restart, Change(AddNode, 1)];
    for step in 0..steps {
        if step % 40 == 0 {
            cluster.isolated = random_range(0..=4);
        }
        let action = others.get(random_range(0..30)).copied().unwrap_or(Tick);
        cluster.act(random_range(1..=4), random_range(0..8), &[action])?;
    }
    Ok(())
}
