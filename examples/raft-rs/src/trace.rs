//! Writes the events of one raft-rs server (docs/trace.md). Server ids must count from 1.

use std::collections::BTreeMap;

use protobuf::Message as _;
use raft::StateRole;
use raft::prelude::*;
use serde_json::{Value, json};

#[derive(Default)]
pub struct Tracer {
    pub id: u64,
    pub now_us: u64,
    pub hard: HardState,
    pub leads: bool,
    /// The configuration at each index of the log. A `ConfChange` entry names only the server that changes.
    pub configurations: BTreeMap<u64, ConfState>,
}

impl Tracer {
    pub fn write(&self, event: &str, mut fields: Value) {
        fields["time_us"] = json!(self.now_us);
        fields["server"] = json!(self.id);
        fields["event"] = json!(event);
        println!("{fields}");
    }

    /// Call this once the snapshot, entries and hard state of a `Ready` are durable, before its messages are sent.
    pub fn saved(&mut self, ready: &Ready) {
        let before = self.hard.clone();
        self.hard = ready.hs().unwrap_or(&before).clone();
        if self.hard.term != before.term {
            self.leads = false;
            self.write("term", json!({"term": self.hard.term}));
            if self.hard.vote == self.id {
                self.write("candidate", json!({}));
            }
        }
        let leads = ready.ss().map_or(self.leads, |soft| soft.raft_state == StateRole::Leader);
        match (std::mem::replace(&mut self.leads, leads), leads) {
            (false, true) => self.write("leader", json!({"term": self.hard.term})),
            (true, false) => self.write("step_down", json!({})),
            _ => {}
        }
        let mut save = self.term_and_vote();
        let snapshot = ready.snapshot().get_metadata();
        if snapshot.index != 0 {
            self.snapshot(snapshot);
            save["last"] = json!([snapshot.index, snapshot.term]);
        }
        if let Some(last) = ready.entries().last() {
            let entries: Vec<_> = ready.entries().iter().map(|entry| (entry.term, self.value(entry))).collect();
            self.write("append", json!({"from": ready.entries()[0].index, "entries": entries}));
            save["last"] = json!([last.index, last.term]);
        }
        if ready.must_sync() {
            self.write("save", save);
        }
        if self.hard.commit != before.commit {
            self.committed(self.hard.commit);
        }
        if snapshot.index != 0 {
            self.write("restore", json!({"index": snapshot.index}));
        }
    }

    /// Records a new commit index. `saved` does that for a `Ready`; call this for a `LightReady`.
    pub fn committed(&mut self, index: u64) {
        self.hard.commit = index;
        self.write("commit", json!({"index": index}));
    }

    /// Records a message under a number that its receiver writes in a `receive` event.
    pub fn sent(&self, message: &Message, number: usize) {
        let kind = format!("{:?}", message.msg_type);
        let mut fields = json!({"to": message.to, "term": self.hard.term, "kind": kind, "message": number});
        match message.msg_type {
            MessageType::MsgRequestVote => fields["vote"] = json!(self.id),
            MessageType::MsgRequestVoteResponse if !message.reject => fields["vote"] = json!(message.to),
            MessageType::MsgAppendResponse if !message.reject => fields["match"] = json!(message.index),
            _ => {}
        }
        self.write("send", fields);
    }

    pub fn applied(&self, entry: &Entry) {
        self.write("apply", json!({"index": entry.index, "term": entry.term}));
    }

    /// Records a snapshot. `saved` does that for a received one; call this when the application takes its own.
    pub fn snapshot(&mut self, snapshot: &SnapshotMetadata) {
        self.configurations.insert(snapshot.index, snapshot.get_conf_state().clone());
        self.write("snapshot", json!({"last": [snapshot.index, snapshot.term]}));
    }

    /// Records a crash and a start from this stored state.
    pub fn restarted(&mut self, hard: HardState, snapshot: &SnapshotMetadata) {
        (self.hard, self.leads) = (hard, false);
        let mut fields = self.term_and_vote();
        fields["snapshot"] = json!([snapshot.index, snapshot.term]);
        self.write("crash", json!({}));
        self.write("restart", fields);
        self.committed(self.hard.commit);
    }

    fn term_and_vote(&self) -> Value {
        match self.hard.vote {
            raft::INVALID_ID => json!({"term": self.hard.term}),
            vote => json!({"term": self.hard.term, "vote": vote}),
        }
    }

    fn value(&mut self, entry: &Entry) -> Value {
        let mut members = self.configurations[&(entry.index - 1)].clone();
        let value = match entry.entry_type {
            EntryType::EntryNormal if entry.data.is_empty() => Value::Null,
            // An application with long or binary commands should write a hash here instead.
            EntryType::EntryNormal => json!(String::from_utf8_lossy(&entry.data)),
            EntryType::EntryConfChange => {
                let change = ConfChange::parse_from_bytes(&entry.data).expect("the entry holds a ConfChange");
                let kinds = [ConfChangeType::AddNode, ConfChangeType::AddLearnerNode];
                for (ids, kind) in [&mut members.voters, &mut members.learners].into_iter().zip(kinds) {
                    ids.retain(|&id| id != change.node_id);
                    ids.extend((change.change_type == kind).then_some(change.node_id));
                    ids.sort_unstable();
                }
                json!({"voters": members.voters, "learners": members.learners})
            }
            EntryType::EntryConfChangeV2 => {
                panic!("this tracer supports ConfChange; for ConfChangeV2, also write the voters in `old`")
            }
        };
        self.configurations.insert(entry.index, members);
        value
    }
}
