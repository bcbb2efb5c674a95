//! The cluster-wide view of committed entries and membership. A single server may lag behind it.

use raft_core::{Configuration, EntryId, Index, Log, Payload, Server, ServerId, Snapshot, Term, Time};
use raft_sim_world::internal::{command_text, index_of};
use raft_sim_world::{Node, SortedMap, World};
use serde::Serialize;

/// A server's membership. A server joins once a log has the change, and leaves once its removal is committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Membership {
    /// The server counts towards a quorum. In joint consensus, it is an old or a new voter.
    Voter,
    /// The server receives entries, but counts towards no quorum.
    Learner,
    /// The server is a former member.
    Removed,
    /// The server has never been a member.
    Outside,
}

impl Membership {
    fn after(self, configuration: &Configuration, server: ServerId) -> Self {
        match self {
            _ if configuration.is_voter(server) => Self::Voter,
            _ if configuration.is_member(server) => Self::Learner,
            Self::Outside => Self::Outside,
            _ => Self::Removed,
        }
    }
}

/// The entries that any server has committed. Tracked here because the checkers stop recording at a violation.
#[derive(Clone, Debug, Default)]
pub(super) struct Commits {
    /// The index, term and text of each entry. Two faulty leaders of one term can write different texts at an index.
    entries: SortedMap<(Index, Term, String), ()>,
    last: EntryId,
    /// For each server: the last index processed from its log, and its membership in the committed configuration.
    servers: Vec<(Index, Membership)>,
    /// The servers that have crashed at some time, and so lost their commit index.
    crashed: SortedMap<ServerId, ()>,
    /// The servers whose removal was committed, and when.
    pub(super) removals: Vec<(ServerId, Time)>,
}

impl Commits {
    pub(super) fn observe(&mut self, world: &World) {
        for node in &world.servers()[self.servers.len()..] {
            self.servers.push((Index::ZERO, Membership::Outside.after(world.first_configuration(), node.id())));
        }
        for (at, node) in world.servers().iter().enumerate() {
            if !node.is_up() {
                self.crashed.insert(node.id(), ());
            }
            // Also use the safety checkers' commit index: they record a commit even if the leader crashes or compacts
            // its log in the same event.
            let checked = if world.violation().is_none() { world.committed_up_to(node) } else { Index::ZERO };
            let commit = node.server().map_or(Index::ZERO, Server::commit_index).max(checked);
            let seen = std::mem::replace(&mut self.servers[at].0, commit);
            if let Some(snapshot) = snapshot_of(node) {
                self.advance(snapshot.last_included, Some(&snapshot.configuration), world.now());
            }
            for (index, term, payload) in log_of(node).iter_from(seen.next()).take_while(|entry| entry.0 <= commit) {
                self.entries.insert((index, term, text_of(payload)), ());
                self.advance(EntryId { index, term }, configuration_of(payload), world.now());
            }
        }
    }

    fn advance(&mut self, entry: EntryId, configuration: Option<&Configuration>, now: Time) {
        if entry.index <= self.last.index {
            return;
        }
        self.last = entry;
        let Some(configuration) = configuration else { return };
        for (id, (_, membership)) in (1..).zip(&mut self.servers) {
            let next = membership.after(configuration, ServerId(id));
            if next == Membership::Removed && *membership != next {
                self.removals.push((ServerId(id), now));
            }
            *membership = next;
        }
    }

    /// Discards the recorded removals of servers that have rejoined.
    pub(super) fn hide_undone_removals(&mut self) {
        self.removals.retain(|&(server, _)| self.servers[index_of(server)].1 == Membership::Removed);
    }

    pub(super) fn has(&self, index: Index, term: Term, text: &str) -> bool {
        self.entries.get(&(index, term, text.to_owned())).is_some()
    }

    pub(super) fn has_crashed(&self, server: ServerId) -> bool {
        self.crashed.get(&server).is_some()
    }

    pub(super) fn membership(&self, world: &World, server: ServerId) -> Membership {
        let mut membership = self.servers[index_of(server)].1;
        // An uncommitted membership change counts only in a log that has the cluster's last committed entry. From any
        // other log, it can never be committed.
        for log in world.servers().iter().map(log_of).filter(|log| log.has(self.last)) {
            for pending in log.iter_from(self.last.index.next()).filter_map(|entry| configuration_of(entry.2)) {
                if membership != Membership::Voter && pending.is_member(server) {
                    membership = membership.after(pending, server);
                }
            }
        }
        membership
    }
}

fn configuration_of(payload: &Payload) -> Option<&Configuration> {
    if let Payload::Configuration(configuration) = payload { Some(configuration) } else { None }
}

pub(super) fn snapshot_of(node: &Node) -> Option<&Snapshot> {
    node.server().map_or(node.durable().snapshot.as_ref(), Server::snapshot)
}

pub(super) fn log_of(node: &Node) -> &Log {
    node.server().map_or(&node.durable().log, Server::log)
}

pub(super) fn text_of(payload: &Payload) -> String {
    match payload {
        Payload::Noop => String::new(),
        Payload::Command(command) => command_text(command),
        Payload::Configuration(members) => {
            members_text([members.old_voters().unwrap_or_default(), members.voters()], members.learners())
        }
    }
}

/// Formats a configuration: `{123}`, or `{123+345}` with old voters, or `{123(4)}` with a learner.
pub(super) fn members_text([old, voters]: [&[ServerId]; 2], learners: &[ServerId]) -> String {
    let mut text = "{".to_owned();
    for &(before, servers, after) in &[("", old, "+"), ("", voters, ""), ("(", learners, ")")] {
        if !servers.is_empty() {
            text += before;
            servers.iter().for_each(|server| text += &server.0.to_string());
            text += after;
        }
    }
    text + "}"
}
