//! The voters according to one server's configuration. During a membership change, servers disagree about them.
//!
//! The answers come from raft-core. For a crashed server, they are based on the state that a restart would load.
//!
//! The view `logs` shows the voters in the column "its voters". They also decide whether a server is marked as one that
//! "could still win" an election.

use raft_sim_world::internal::index_of;
use raft_sim_world::{Node, World};

use super::commits::members_text;

/// Formats the sets in which a server needs a majority: the voters, and in joint consensus also the old voters.
pub(super) fn voters_text(world: &World, node: &Node) -> String {
    let Some(server) = world.running_or_restarted(node) else { return members_text([&[], &[]], &[]) };
    let members = server.configuration();
    let counts_old = members.tally_under(&world.options().rules_off, |_| true).old.is_some();
    members_text([members.old_voters().filter(|_| counts_old).unwrap_or_default(), members.voters()], &[])
}

/// Whether the servers that meet a condition are a quorum for `node`.
pub(super) fn is_quorum_for(world: &World, node: &Node, meets: &dyn Fn(&Node) -> bool) -> bool {
    let Some(server) = world.running_or_restarted(node) else { return false };
    let is_there = |voter| world.servers().get(index_of(voter)).is_some_and(meets);
    server.configuration().tally_under(&world.options().rules_off, is_there).reached()
}

pub(super) fn may_campaign(world: &World, node: &Node) -> bool {
    world.running_or_restarted(node).is_some_and(|server| server.can_start_election())
}
