//! Whether a quorum of voters can communicate, which every election and every commit needs (P§5.2, P§5.3).

use raft_core::{Server, ServerId, Tally};

use crate::net::Link;
use crate::util::index_of;
use crate::world::World;
use crate::world::node::Node;

impl World {
    /// Counts the voters that the best-connected possible leader can exchange messages with, itself included.
    ///
    /// [`Tally::reached`] says whether they are a quorum. Followers need no links to each other. Crashes, pauses, walls, cuts
    /// in either direction and total loss prevent communication; flapping, delays and partial loss do not.
    /// Returns `None` if no server that knows a configuration is up.
    #[must_use]
    pub fn connected_voters(&self) -> Option<Tally> {
        let rank = |tally: Tally| (tally.reached(), tally.voters.have + tally.old.map_or(0, |old| old.have));
        let mut best = None;
        for server in self.nodes.iter().filter_map(Node::server) {
            let tally = self.voters_connected_to(server);
            if tally.map(rank) > best.map(rank) {
                best = tally;
            }
        }
        best
    }

    /// Like [`connected_voters`](Self::connected_voters), for the current [`leader`](Self::leader), if there is one.
    #[must_use]
    pub fn voters_connected_to_leader(&self) -> Option<Tally> {
        self.voters_connected_to(self.leader()?)
    }

    pub(crate) fn voters_connected_to(&self, server: &Server) -> Option<Tally> {
        let is_connected = |peer: ServerId| self.can_send(server.id(), peer) && self.can_send(peer, server.id());
        // A follower's configuration may be outdated. The most up-to-date log in its reach decides an election (P§5.4.1).
        let log_end = |server: &Server| (server.log().last().term, server.log().last_index());
        let mut newest = server;
        for peer in self.nodes.iter().filter_map(Node::server) {
            if !server.is_leader() && is_connected(peer.id()) && log_end(peer) > log_end(newest) {
                newest = peer;
            }
        }
        let configuration = newest.configuration();
        // A leader that is being removed leads until the change is committed (D§4.2.2).
        let can_lead = server.is_leader() || configuration.is_voter(server.id());
        (!configuration.voters().is_empty()).then(|| configuration.tally(|voter| can_lead && is_connected(voter)))
    }

    fn can_send(&self, from: ServerId, to: ServerId) -> bool {
        self.nodes.get(index_of(from)).is_some_and(|node| node.is_up() && !node.is_paused())
            && (from == to || self.link(from, to).is_some_and(Link::delivers))
    }
}
