//! Ends the episodes that lead to no other leader. One in which a majority had no leader is an outage all the same.

use raft_core::{ServerId, Time};
use raft_sim_world::internal::index_of;

use super::Walk;
use crate::trace::Place;
use crate::trace::leaderships::episode::{Next, Search, Server};

impl Walk {
    /// Whether so many servers have lost the leader or are down that it has no majority.
    pub(super) fn has_lost_majority(&self, now: Time) -> bool {
        let searches = |search: Search| search.is_active(now) && search.lasts(now);
        let against = self.servers.iter().filter(|server| server.down || server.search.is_some_and(searches));
        2 * against.count() >= self.members
    }

    /// Records whether the leader has a majority after a line.
    pub(super) fn count_majority(&mut self, place: Place) {
        let is_lost = self.has_lost_majority(place.at_us);
        if let Some(episode) = &mut self.episode {
            episode.lost_majority |= is_lost;
            episode.regained = episode.regained.or(Some(place)).filter(|_| episode.lost_majority && !is_lost);
        }
    }

    /// Discards the episode, because the leader still works `now`, unless the episode has only just begun.
    pub(super) fn discard_if_old(&mut self, now: Time) {
        let Some(episode) = &self.episode else { return };
        if self.servers[index_of(episode.opener)].search.is_none_or(|search| search.is_old(now)) {
            self.discard(now);
        }
    }

    pub(super) fn discard(&mut self, now: Time) {
        let Some(episode) = &self.episode else { return };
        if self.has_ended() || self.has_lost_majority(now) {
            return;
        }
        if self.leader.is_none() && episode.stated.is_some() && episode.last_proof != episode.start {
            return self.close_unnamed();
        }
        self.end_episode(false);
        self.servers.iter_mut().flat_map(|server| &mut server.search).for_each(|search| search.alone = true);
    }

    /// Ends the episode under the same leader. `is_named` if a follower has just named that leader.
    pub(super) fn end_episode(&mut self, is_named: bool) {
        let (Some(episode), Some(leader)) = (self.episode.take(), self.leader) else { return };
        let goes_on = is_named || leader.last_line.is_some_and(|line| line.position > episode.start.position);
        if let Some(end) = episode.regained.filter(|_| goes_on) {
            self.record(episode, end, Next::Same(leader.row), None, is_named);
        }
    }

    /// Takes a line in which `writer` follows the current leader.
    pub(super) fn found_leader(&mut self, place: Place, writer: ServerId) {
        self.server(writer).search = None;
        self.count_majority(place);
        let Some(episode) = &self.episode else { return };
        let is_settled = |server: &Server| server.search.is_none_or(|search| search.alone);
        if episode.regained.is_some() {
            self.end_episode(true);
            self.servers.iter_mut().flat_map(|server| &mut server.search).for_each(|search| search.alone = true);
        } else if self.servers.iter().all(is_settled) {
            self.episode = None;
        } else if episode.opener == writer {
            self.discard(place.at_us);
        }
    }

    /// Ends the searches of the servers that have heard from the leader since their last election.
    ///
    /// `heard` is a server whose line shows that. For the others, their quiet shows it.
    pub(super) fn end_settled_searches(&mut self, now: Time, heard: Option<ServerId>) {
        if self.leader.is_none() || self.has_ended() {
            return;
        }
        let mut opener_rests = false;
        for (id, server) in (1..).map(ServerId).zip(&mut self.servers) {
            let has_heard = |search: &Search| heard == Some(id) && search.rests && search.timeout_us.is_some();
            let is_over = server.search.take_if(|search| search.is_over(now) || has_heard(search)).is_some();
            opener_rests |= is_over && self.episode.as_ref().is_some_and(|episode| episode.opener == id);
        }
        let searches = |server: &Server| server.search.is_some_and(|search| !search.alone && search.is_active(now));
        if opener_rests && !self.servers.iter().any(searches) {
            self.end_episode(false);
        }
    }
}
