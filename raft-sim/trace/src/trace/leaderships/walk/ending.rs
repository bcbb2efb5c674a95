//! Decides whether the trace ends without a leader.

use raft_core::ServerId;

use super::Walk;
use crate::trace::Place;
use crate::trace::leaderships::episode::{End, Next, Server};

impl Walk {
    pub(in crate::trace::leaderships) fn finish(&mut self) {
        let Some(end) = self.servers.iter().filter_map(|server| server.last_line).max_by_key(|line| line.position)
        else {
            return;
        };
        if let Some((leader, stopping)) = self.leader.and_then(|leader| Some((leader.server, leader.stopping?))) {
            self.end(stopping, leader, End::Stopped);
        }
        let has_leader = |(server, state): (u32, &Server)| {
            state.last_line.is_some_and(|line| self.has_unnamed_leader(line.at_us, ServerId(server)))
        };
        if (1..).zip(&self.servers).any(has_leader) {
            self.close_unnamed();
        } else if self.has_ended() || self.still_searches(end) {
            self.close(end, Next::End, None);
        } else if self.leader.is_none() && self.episode.as_ref().is_some_and(|episode| episode.shows_election) {
            // The elections are over, and no line names a leader before or after them.
            self.close_unnamed();
        } else {
            self.discard(end.at_us);
        }
    }

    /// Whether servers have no leader at the end, and nothing shows that the others have one.
    fn still_searches(&self, end: Place) -> bool {
        let Some(episode) = &self.episode else { return false };
        let searches = |server: &Server| server.search.is_some_and(|search| search.is_active(end.at_us));
        if !self.servers.iter().any(searches) {
            return false;
        }
        if self.has_lost_majority(end.at_us) || !self.is_log {
            return self.leader.is_none() || self.has_lost_majority(end.at_us);
        }
        // A voter of hashicorp/raft would start an election. A removed server only complains.
        // And without times, a line of the last election can be placed after its result.
        let may_be_stray = self.is_hashicorp || !self.has_times;
        if episode.campaign.is_none() && may_be_stray && self.leader.is_some_and(|leader| leader.last_line.is_some()) {
            return false;
        }
        let is_later = |line: &Place| line.position > episode.start.position;
        let leader_works = self.leader.is_some_and(|leader| leader.last_line.as_ref().is_some_and(is_later));
        let is_content = |server: &Server| {
            let was_running = server.started.is_none_or(|start| !is_later(&start)) && server.stopping.is_none();
            let outlasts = |line: Place| episode.third_round.is_some_and(|round| line.position > round);
            server.search.is_none() && was_running && server.last_line.is_some_and(outlasts)
        };
        !leader_works && !self.servers.iter().any(is_content)
    }

    pub(super) fn has_won_while_stopping(&mut self, server: ServerId) -> bool {
        self.leads(server)
            && self.leader.is_some_and(|leader| leader.stopping.is_none())
            && self.server(server).stopping.is_some()
    }

    /// Whether every server with lines has begun an orderly shutdown.
    pub(in crate::trace::leaderships) fn is_shut_down(&self) -> bool {
        let mut writers = self.servers.iter().filter(|server| server.last_line.is_some()).peekable();
        writers.peek().is_some() && writers.all(|server| server.stopping.is_some())
    }
}
