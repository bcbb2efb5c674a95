//! Follows the signs, and finds the leaderships and the episodes between them.
//!
//! A follower without a leader opens an episode. The episode is discarded if the leader is shown to work without that
//! follower: by its own lines, or by another follower that notices nothing for several election timeouts.

mod ending;
mod rows;

use raft_core::{ServerId, Term, Time};

use super::episode::{
    Campaign, Change, End, Episode, LONG_US, Leader, Next, SECOND_US, Search, Server, Transfer, since_us,
};
use super::signs::Sign;
use super::{Leadership, Place};
use crate::trace::{Clue, Content, Format, Stated, Statement, Trace};
use crate::util::index_of;

/// Lines of different servers about one election can be this far out of order.
const SKEW_US: u64 = 2 * SECOND_US;
/// Longer than the longest default timeout of hashicorp/raft's users, which is 10 s.
const QUIET_US: u64 = 12 * SECOND_US;

#[derive(Default)]
pub(super) struct Walk {
    pub(super) rows: Vec<Leadership>,
    pub(super) changes: Vec<Change>,
    pub(super) servers: Vec<Server>,
    leader: Option<Leader>,
    episode: Option<Episode>,
    transfer: Option<Transfer>,
    /// The first start of a server, and whether one has started in a new cluster.
    first_start: Option<(Place, bool)>,
    /// The first of the failed contacts that may concern the leader since its last line, with its writer, and the latest.
    misses: Option<(Place, ServerId, Time)>,
    /// The position of each server's last line in the trace.
    last_positions: Vec<Option<usize>>,
    /// Whether a follower does not log whom it follows.
    names_no_leader: bool,
    members: usize,
    /// Whether the lines are a log, in which a server can fail without a line.
    pub(super) is_log: bool,
    /// Whether a follower without a leader logs each election that it starts.
    pub(super) logs_campaigns: bool,
    /// Whether a line states each timeout. hashicorp/raft does so, and logs transfers only at the debug level.
    pub(super) logs_timeouts: bool,
    only_leaders_log_higher_terms: bool,
}

fn last_positions(trace: &Trace) -> Vec<Option<usize>> {
    let mut positions = vec![None; trace.header.servers as usize];
    for (position, event) in trace.events().enumerate().filter(|(_, event)| !event.assumed) {
        if let Some(last) = event.server.and_then(|server| positions.get_mut(index_of(server))) {
            *last = Some(position);
        }
    }
    positions
}

impl Walk {
    pub(super) fn new(trace: &Trace) -> Self {
        let is_timeout = |stated: &Stated| matches!(stated.statement, Statement::Clue(Clue::Timeout, _));
        let names_leader = |stated: &Stated| matches!(stated.statement, Statement::LeaderIs(..));
        Self {
            // A log may name only some of the members.
            members: (trace.header.servers as usize).max(3),
            is_log: !trace.statements.is_empty()
                || (trace.content != Content::Full && trace.header.observed.len() <= 1),
            logs_campaigns: matches!(trace.format, Format::EtcdLog | Format::Hashicorp),
            logs_timeouts: trace.format == Format::Hashicorp && trace.statements.iter().any(is_timeout),
            only_leaders_log_higher_terms: trace.format == Format::Hashicorp,
            last_positions: last_positions(trace),
            names_no_leader: trace.format == Format::Hashicorp || !trace.statements.iter().any(names_leader),
            ..Self::default()
        }
    }

    fn server(&mut self, server: ServerId) -> &mut Server {
        if self.servers.len() <= index_of(server) {
            self.servers.resize_with(index_of(server) + 1, Server::default);
        }
        &mut self.servers[index_of(server)]
    }

    fn leads(&self, server: ServerId) -> bool {
        self.leader.is_some_and(|leader| leader.server == server && leader.end.is_none())
    }

    fn has_ended(&self) -> bool {
        self.leader.is_some_and(|leader| leader.end.is_some())
    }

    /// Whether a term is above the leader's, if both are known.
    fn is_higher(&self, term: Option<Term>) -> Option<bool> {
        Some(term? > self.leader?.term?)
    }

    pub(super) fn take(&mut self, place: Place, server: ServerId, sign: Sign) {
        self.server(server);
        match sign {
            Sign::Alive => self.alive(place, server),
            Sign::Started { fresh } => self.started(place, server, fresh),
            Sign::Vanished => self.server(server).vanished = Some(place.position),
            Sign::Stopping => self.stopping(place, server),
            Sign::Stopped => self.down(place, server, End::Stopped),
            Sign::Panicked => self.down(place, server, End::Panicked),
            Sign::Elected(term) => self.elected(place, server, term),
            Sign::Names(leader, term) => self.named(place, Some(server), leader, term),
            Sign::IsNamed(term) => self.named(place, None, server, term),
            Sign::Follows(term) => self.follows(place, server, term),
            Sign::Candidate(term) => self.candidate(place, server, term),
            Sign::Voted(term) => self.voted(place, server, term),
            Sign::Lost(leader) => self.lost(place, server, leader),
            Sign::Clue(clue, other) => self.clue(place, server, clue, other),
        }
    }

    fn alive(&mut self, place: Place, server: ServerId) {
        self.server(server).last_line = Some(place);
        if self.leads(server) && self.server(server).vanished.is_none() {
            self.leader.iter_mut().for_each(|leader| leader.last_line = Some(place));
            self.misses = None;
            self.discard_if_old(place.at_us);
        }
    }

    fn started(&mut self, place: Place, server: ServerId, fresh: bool) {
        self.first_start.get_or_insert((place, false)).1 |= fresh;
        self.end(place, server, End::Restarted);
        let state = self.server(server);
        state.restarts.extend(state.vanished.take().map(|vanished| (vanished, place)));
        (state.started, state.down, state.stopping) = (Some(place), false, false);
        state.search.iter_mut().for_each(|search| search.rests = true);
    }

    fn stopping(&mut self, place: Place, server: ServerId) {
        self.server(server).stopping = true;
        if self.leads(server) {
            self.leader.iter_mut().for_each(|leader| leader.stopping = leader.stopping.or(Some(place)));
        }
    }

    fn down(&mut self, place: Place, server: ServerId, end: End) {
        self.end(place, server, end);
        let state = self.server(server);
        (state.down, state.vanished) = (true, state.vanished.or(Some(place.position)));
    }

    fn clue(&mut self, place: Place, server: ServerId, clue: Clue, other: Option<ServerId>) {
        match clue {
            Clue::Timeout | Clue::Campaign => {
                if let (Clue::Timeout, Some(leader)) = (clue, other) {
                    self.has_led(place, leader, server);
                }
                self.campaign(place, server, clue == Clue::Timeout, false);
            }
            Clue::Transfer => self.transfer = Some(Transfer { place, writer: server, other }),
            Clue::LostQuorum => {
                self.has_led(place, server, server);
                self.end(place, server, End::LostQuorum);
            }
            Clue::FailedContact if other.is_none() || other == self.leader.map(|leader| leader.server) => {
                let earlier = self.misses.filter(|&(.., latest)| since_us(place.at_us, latest) <= LONG_US);
                let (first, writer, _) = earlier.unwrap_or((place, server, place.at_us));
                self.misses = Some((first, writer, place.at_us));
            }
            Clue::LateHeartbeat => self.has_led(place, server, server),
            Clue::HigherTerm if self.only_leaders_log_higher_terms && self.rows.is_empty() => {
                self.has_led(place, server, server);
                self.end(place, server, End::HigherTerm);
            }
            Clue::HigherTerm if !self.is_unconfirmed(place) => self.end(place, server, End::HigherTerm),
            _ => {}
        }
    }

    fn follows(&mut self, place: Place, server: ServerId, term: Option<Term>) {
        self.server(server).campaigns = false;
        let before = self.server(server).term;
        self.server(server).term = term.or(before);
        let is_higher = self.is_higher(term);
        if self.leads(server) {
            let end = match is_higher {
                Some(true) => End::HigherTerm,
                Some(false) => End::SameTerm,
                None if term.is_none() && !self.is_log => End::SameTerm,
                None => End::Unexplained,
            };
            if is_higher == Some(true) || !self.is_unconfirmed(place) {
                self.end(place, server, end);
            }
        } else if is_higher == Some(true) && term > before {
            self.search(place, server, false);
        } else if let Some(search) = &mut self.server(server).search {
            (search.rests, search.latest) = (true, place.at_us);
        }
    }

    /// Whether another server has just named the leader, so that its own lines may still be from before the election.
    fn is_unconfirmed(&self, now: Place) -> bool {
        let row = self.leader.map(|leader| &self.rows[leader.row]);
        row.is_some_and(|row| row.inferred && since_us(now.at_us, row.start.at_us) <= SKEW_US)
    }

    fn candidate(&mut self, place: Place, server: ServerId, term: Option<Term>) {
        let term = if self.is_log { term } else { self.server(server).term };
        if self.is_higher(term) == Some(false) {
            return;
        }
        self.campaign(place, server, false, true);
        if let (Some(episode), Some(term)) = (&mut self.episode, term)
            && episode.terms.last().is_none_or(|&last| last < term)
        {
            episode.terms.push(term);
        }
    }

    fn voted(&mut self, place: Place, server: ServerId, term: Term) {
        if self.is_higher(Some(term)) != Some(false) && !self.leads(server) {
            self.search(place, server, false);
            self.episode.iter_mut().for_each(|episode| episode.shows_election = true);
        }
    }

    fn lost(&mut self, place: Place, server: ServerId, leader: Option<ServerId>) {
        leader.into_iter().for_each(|leader| self.has_led(place, leader, server));
        let current = self.leader.map(|leader| leader.server);
        if leader.is_some() && current.is_some() && leader != current {
            return;
        }
        if current != Some(server) {
            self.search(place, server, true);
        } else if !self.is_unconfirmed(place) {
            self.end(place, server, End::Unexplained);
        }
    }

    fn campaign(&mut self, place: Place, server: ServerId, stated: bool, as_candidate: bool) {
        if self.leads(server) && self.is_unconfirmed(place) {
            return;
        }
        self.end(place, server, End::Unexplained);
        if self.has_unnamed_leader(place.at_us, server) {
            self.close_unnamed();
        }
        let state = self.server(server);
        let is_sudden = as_candidate && state.search.is_none() && state.last_line.is_some() && !state.campaigns;
        state.campaigns = true;
        self.search(place, server, true);
        let Some(search) = &mut self.servers[index_of(server)].search else { return };
        let is_new_round = search.campaign(place.at_us, as_candidate);
        let Some(episode) = self.episode.as_mut().filter(|_| !search.alone) else { return };
        if is_new_round {
            episode.count_round(place, server);
        }
        let says_less = |first: Campaign| stated && !first.stated && first.place.at_us == place.at_us;
        if episode.campaign.is_none_or(says_less) {
            episode.campaign = Some(Campaign { place, server, stated, is_sudden });
        }
    }

    /// Records that a server has no leader.
    fn search(&mut self, place: Place, server: ServerId, noticed: bool) {
        let now = place.at_us;
        let state = self.server(server);
        let before = state.search.filter(|search| since_us(now, search.latest) <= LONG_US);
        let started = state.started.filter(|_| state.vanished.is_none()).map(|start| start.position);
        let is_first_notice = noticed && before.is_none_or(|search| !search.noticed && search.since == now);
        let has_watched = self.episode.as_ref().is_some_and(|episode| started < Some(episode.start.position));
        if is_first_notice && has_watched && (self.is_log || self.leader.is_some()) {
            self.discard_if_old(now);
        }
        let mut search = before.unwrap_or(Search::new(now));
        (search.latest, search.rests) = (now, false);
        search.noticed |= noticed;
        self.server(server).search = Some(search);
        if !search.alone || self.has_ended() {
            let episode = self.episode.get_or_insert(Episode::new(place, server));
            episode.latest = place;
            episode.shows_election |= noticed;
        }
    }

    /// Whether so many servers have lost the leader or are down that it has no majority.
    fn has_lost_majority(&self, now: Time) -> bool {
        let searches = |search: Search| search.noticed && !search.rests && since_us(now, search.latest) <= LONG_US;
        let against = self.servers.iter().filter(|server| server.down || server.search.is_some_and(searches));
        2 * against.count() >= self.members
    }

    /// Discards the episode, because the leader still works `now`, unless the episode has only just begun.
    fn discard_if_old(&mut self, now: Time) {
        let Some(episode) = &self.episode else { return };
        if self.servers[index_of(episode.opener)].search.is_none_or(|search| search.is_old(now)) {
            self.discard(now);
        }
    }

    fn discard(&mut self, now: Time) {
        if self.episode.is_some() && !self.has_ended() && !self.has_lost_majority(now) {
            self.episode = None;
            self.servers.iter_mut().flat_map(|server| &mut server.search).for_each(|search| search.alone = true);
        }
    }

    /// Ends the leadership if `server` leads.
    fn end(&mut self, place: Place, server: ServerId, end: End) {
        if !self.leads(server) {
            return;
        }
        let end = if self.is_log && self.server(server).vanished.is_some() { End::Restarted } else { end };
        match end {
            End::Restarted => {}
            End::Stopped | End::Panicked => self.discard(place.at_us),
            _ => self.discard_if_old(place.at_us),
        }
        self.episode.get_or_insert(Episode::new(place, server)).latest = place;
        self.leader.iter_mut().for_each(|leader| leader.end = Some((place, end)));
    }

    /// Whether a running server has not campaigned for so long that it must have had a leader.
    fn has_unnamed_leader(&self, now: Time, server: ServerId) -> bool {
        let (state, Some(episode)) = (&self.servers[index_of(server)], &self.episode) else { return false };
        let quiet_since = state.started.map_or(Time::ZERO, |start| start.at_us).max(episode.latest.at_us);
        let is_running = state.vanished.is_none() && !state.stopping && state.last_line.is_some();
        let was_candidate = state.search.is_some_and(|search| search.noticed && !search.rests);
        // hashicorp/raft and raft-rs log no leader but themselves, so one of the missing logs probably has the election.
        let is_partial = self.names_no_leader && self.last_positions.iter().flatten().count() < self.members;
        let has_voted = episode.campaign.is_none()
            && self.leader.map_or(episode.shows_election, |leader| matches!(leader.end, Some((_, End::HigherTerm))));
        let quiet_us = match (is_partial, has_voted) {
            (true, true) => SKEW_US,
            (true, false) => QUIET_US,
            (false, _) => LONG_US,
        };
        let is_open = self.has_ended() || (is_partial && self.leader.is_none_or(|leader| leader.last_line.is_none()));
        self.logs_campaigns && is_open && is_running && !was_candidate && since_us(now, quiet_since) > quiet_us
    }

    fn close_unnamed(&mut self) {
        if let Some(end) = self.episode.as_ref().map(|episode| episode.latest) {
            self.close(end, Next::Unnamed, None);
        }
    }
}
