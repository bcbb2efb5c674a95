//! Finds the cut links, and the servers that they separate.

use raft_core::{Server, ServerId, Time};
use raft_sim_world::{Node, World};
use serde::Serialize;

/// The network after a cut.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Split {
    /// The time of the cut.
    pub at_us: Time,
    /// The servers that a description of the cut names: one list of those outside the largest connected group, then the
    /// two ends of each cut link inside that group.
    pub parts: Vec<Vec<ServerId>>,
}

impl Split {
    pub(super) fn of(world: &World) -> Self {
        let ids = || world.servers().iter().map(Node::id);
        let leader = world.leader().map(Server::id);
        // Among groups of equal size, prefer the leader's.
        let rank = |group: &[ServerId]| 2 * group.len() + usize::from(group.first().copied() == leader);
        let mut main = Vec::new();
        for group in ids().map(|id| group_of(world, id)) {
            if rank(&group) >= rank(&main) {
                main = group;
            }
        }
        let mut parts = Vec::new();
        for outside in ids().filter(|id| !main.contains(id)) {
            parts.push(vec![outside]);
        }
        for link in cuts(world).iter().filter(|[one, other]| main.contains(one) && main.contains(other)) {
            parts.push(link.to_vec());
        }
        Self { at_us: world.now(), parts }
    }
}

/// The given server, followed by all servers that are connected to it directly or indirectly.
fn group_of(world: &World, server: ServerId) -> Vec<ServerId> {
    let joins = |group: &[ServerId], id| {
        !group.contains(&id) && group.iter().any(|&one| !is_cut(world, one, id) || !is_cut(world, id, one))
    };
    let mut group = vec![server];
    while let Some(next) = world.servers().iter().map(Node::id).find(|&id| joins(&group, id)) {
        group.push(next);
    }
    group
}

pub(super) fn cuts(world: &World) -> Vec<[ServerId; 2]> {
    pairs(world, &|one, other| one < other && (is_cut(world, one, other) || is_cut(world, other, one)))
}

pub(super) fn is_cut(world: &World, from: ServerId, to: ServerId) -> bool {
    world.link(from, to).is_some_and(|link| link.cut || !link.delivers())
}

pub(super) fn is_cut_off(world: &World, server: ServerId) -> bool {
    let mut others = world.servers().iter().map(Node::id).filter(|&other| other != server);
    world.servers().len() > 1 && others.all(|other| is_cut(world, server, other) && is_cut(world, other, server))
}

pub(super) fn pairs(world: &World, holds: &dyn Fn(ServerId, ServerId) -> bool) -> Vec<[ServerId; 2]> {
    let mut pairs = Vec::new();
    for one in world.servers() {
        for other in world.servers().iter().filter(|other| holds(one.id(), other.id())) {
            pairs.push([one.id(), other.id()]);
        }
    }
    pairs
}
