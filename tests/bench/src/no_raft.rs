//! The driver for noraft. That library only orders entries, and leaves their content and storage to the caller.

use std::ops::Range;

use noraft::{Action, LogIndex, Message, Node, NodeId};

use crate::cluster::{Cluster, Network, Tally};

/// A cluster of noraft nodes. It stores nothing and carries no commands, because the library requires neither.
pub(crate) struct NoRaft {
    nodes: Vec<Node>,
    /// The last index that each node has applied.
    applied: Vec<LogIndex>,
    network: Network<Message>,
    tally: Tally,
}

impl NoRaft {
    pub(crate) fn start(servers: usize) -> Self {
        let ids: Vec<NodeId> = (0..).take(servers).map(NodeId::new).collect();
        let mut cluster = Self {
            nodes: ids.iter().map(|&id| Node::start(id)).collect(),
            applied: vec![LogIndex::ZERO; servers],
            network: Network::new(servers),
            tally: Tally::new(servers),
        };
        cluster.nodes[0].create_cluster(&ids);
        cluster.carry_out(0);
        cluster.settle();
        cluster.heartbeat();
        cluster.settle();
        assert!(cluster.nodes[0].role().is_leader());
        // Reset the counters: noraft's initial entries, for the configuration and the term, were counted as commands.
        cluster.tally = Tally::new(servers);
        cluster
    }

    fn carry_out(&mut self, at: usize) {
        while let Some(action) = self.nodes[at].actions_mut().next() {
            match action {
                Action::BroadcastMessage(message) => {
                    for peer in self.nodes[at].peers() {
                        self.network.send(peer.get() as usize, message.clone(), &mut self.tally);
                    }
                }
                Action::SendMessage(to, message) => self.network.send(to.get() as usize, message, &mut self.tally),
                Action::SetElectionTimeout
                | Action::SaveCurrentTerm
                | Action::SaveVotedFor
                | Action::AppendLogEntries(_)
                | Action::InstallSnapshot(_) => {}
            }
        }
        while self.applied[at] < self.nodes[at].commit_index() {
            self.applied[at] = self.applied[at].next();
            self.tally.apply(at, &[]);
        }
    }
}

impl Cluster for NoRaft {
    fn prepare(&mut self, _commands: &[Vec<u8>]) {}

    fn propose(&mut self, which: Range<usize>) {
        for _ in which {
            self.nodes[0].propose_command();
        }
        self.carry_out(0);
    }

    fn turn(&mut self, at: usize) {
        while let Some(message) = self.network.next(at) {
            self.nodes[at].handle_message(&message).expect("no snapshot is about");
        }
        self.carry_out(at);
    }

    fn heartbeat(&mut self) {
        self.nodes[0].heartbeat();
        self.carry_out(0);
    }

    fn waiting(&self, at: usize) -> bool {
        self.network.waiting(at)
    }

    fn tally(&mut self) -> &mut Tally {
        &mut self.tally
    }
}
