//! In a log without campaigns, a failed contact with a silent leader is the first line that shows the outage.

use raft_core::{ServerId, Time};

use crate::trace::Place;
use crate::trace::convert::details::Route;
use crate::trace::leaderships::episode::{SECOND_US, since_us};

/// A follower starts an election within this time of losing its leader. NATS waits up to 9 s.
const NOTICED_US: u64 = 10 * SECOND_US;
/// A connection that closes this soon has not come from a server.
const PROBE_US: u64 = 5 * SECOND_US;
/// The number of routes that are remembered.
const ROUTES_MAX: usize = 64;

#[derive(Clone, Copy)]
struct Contact {
    place: Place,
    writer: ServerId,
    route: Route,
}

/// The failed contacts that may concern the leader since its last line.
#[derive(Default)]
pub(super) struct Contacts {
    /// The first of the latest failures that name the leader, with its writer, and the time of the last.
    named: Option<(Place, ServerId, Time)>,
    /// The routes to unnamed servers that are still closed, one for each writer and server.
    closed: Vec<Contact>,
    opened: Vec<Contact>,
}

fn remember(list: &mut Vec<Contact>, contact: Contact) {
    if list.len() == ROUTES_MAX {
        list.remove(0);
    }
    list.push(contact);
}

impl Contacts {
    pub(super) fn clear(&mut self) {
        self.named = None;
        self.closed.clear();
    }

    pub(super) fn miss_leader(&mut self, place: Place, writer: ServerId) {
        let earlier = self.named.filter(|&(.., latest)| since_us(place.at_us, latest) <= NOTICED_US);
        let (first, writer, _) = earlier.unwrap_or((place, writer, place.at_us));
        self.named = Some((first, writer, place.at_us));
    }

    pub(super) fn open(&mut self, place: Place, writer: ServerId, route: Route) {
        self.closed.retain(|closed| (closed.writer, closed.route.host) != (writer, route.host));
        self.named.take_if(|&mut (_, named_by, _)| named_by == writer);
        remember(&mut self.opened, Contact { place, writer, route });
    }

    pub(super) fn close(&mut self, place: Place, writer: ServerId, route: Route) {
        let is_probe = self.opened.iter().any(|opened| {
            (opened.writer, opened.route.address) == (writer, route.address)
                && since_us(place.at_us, opened.place.at_us) <= PROBE_US
        });
        // Two servers have several routes between them.
        let is_known = self.closed.iter().any(|closed| {
            (closed.writer, closed.route.host) == (writer, route.host)
                && !route.is_local
                && since_us(place.at_us, closed.place.at_us) <= SECOND_US
        });
        if !is_probe && !is_known {
            remember(&mut self.closed, Contact { place, writer, route });
        }
    }

    /// The line, with its writer, by which the leader had failed if an election shows at `election`.
    pub(super) fn failure(&self, election: Place, members: usize) -> Option<(Place, ServerId)> {
        let is_before = |place: Place| place.position < election.position;
        let is_noticed = |at: Time| since_us(election.at_us, at) <= NOTICED_US;
        if let Some((first, writer, _)) = self.named.filter(|&(first, _, last)| is_before(first) && is_noticed(last)) {
            return Some((first, writer));
        }
        // Any of the routes can be the leader's, so only the last one counts.
        let closed = || self.closed.iter().filter(|closed| is_before(closed.place));
        let last = closed().next_back()?;
        let is_isolated = 2 * closed().filter(|closed| closed.writer == last.writer).count() >= members;
        (is_noticed(last.place.at_us) || is_isolated).then_some((last.place, last.writer))
    }
}
