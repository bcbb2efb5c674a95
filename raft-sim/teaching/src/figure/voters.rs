//! The voters as one server knows them. While members change, the servers differ in this.

use raft_core::{Configuration, Index, Server, ServerId};
use raft_sim_world::internal::index_of;
use raft_sim_world::{Node, World};

use super::commits::{configuration_of, log_of, snapshot_of};

/// The last configuration that a server has before an index, and the index of its entry; 0 if it has no entry.
fn stored_before<'a>(world: &'a World, node: &'a Node, end: Index) -> (Index, Option<&'a Configuration>) {
    // A new server starts without any.
    let first = Some(world.first_configuration()).filter(|first| first.is_member(node.id()));
    let mut last = (Index::ZERO, snapshot_of(node).map(|snapshot| &*snapshot.configuration).or(first));
    for (index, _, payload) in log_of(node).iter_from(Index::ZERO) {
        if let Some(configuration) = configuration_of(payload).filter(|_| index < end) {
            last = (index, Some(configuration));
        }
    }
    last
}

/// The configuration by which a server counts. A crashed server has that of its disk.
fn configuration<'a>(world: &'a World, node: &'a Node) -> Option<&'a Configuration> {
    node.server().map(Server::configuration).or_else(|| stored_before(world, node, Index::LIMIT).1)
}

/// The sets of which a server needs a majority: the old voters, empty outside joint consensus, and the voters.
pub(super) fn counted_by<'a>(world: &'a World, node: &'a Node) -> [&'a [ServerId]; 2] {
    let Some(members) = configuration(world, node) else { return [&[], &[]] };
    let counts_old = members.tally_under(&world.options().rules_off, |_| true).old.is_some();
    [members.old_voters().filter(|_| counts_old).unwrap_or_default(), members.voters()]
}

/// Whether the servers that meet a condition are a quorum for `node`.
pub(super) fn is_quorum_for(world: &World, node: &Node, meets: &dyn Fn(&Node) -> bool) -> bool {
    let disabled = &world.options().rules_off;
    let is_there = |voter| world.servers().get(index_of(voter)).is_some_and(meets);
    configuration(world, node).is_some_and(|members| members.tally_under(disabled, is_there).reached())
}

/// A voter starts elections until it knows that its removal is committed (D§4.2.2).
pub(super) fn may_campaign(world: &World, node: &Node) -> bool {
    let (index, latest) = stored_before(world, node, Index::LIMIT);
    let is_pending = index > node.server().map_or(Index::ZERO, Server::commit_index);
    let votes_in = |members: Option<&Configuration>| members.is_some_and(|members| members.is_voter(node.id()));
    votes_in(latest) || (is_pending && votes_in(stored_before(world, node, index).1))
}
