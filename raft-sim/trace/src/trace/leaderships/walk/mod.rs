//! Follows the signs, and finds the leaderships and the episodes between them.
//!
//! A follower without a leader opens an episode. The episode is discarded if the leader is shown to work without that
//! follower: by its own lines, or by another follower that notices nothing for several election timeouts.

mod contacts;
mod ending;
mod proofs;
mod recovery;
mod rows;

use std::collections::BTreeMap;

use raft_core::{ServerId, Term, Time};
use raft_sim_world::internal::index_of;

use super::episode::{
    Campaign, Change, End, Episode, LONG_US, Leader, Next, QUIET_US, SECOND_US, SETTLED_US, Search, Server, Step,
    Transfer, since_us,
};
use super::facts::Facts;
use super::signs::Sign;
use super::{Leadership, Place};
use crate::trace::{Clue, Content, Format, Stated, Statement, Trace};
use contacts::Contacts;

/// Lines of different servers about one election can be this far out of order.
const SKEW_US: u64 = 2 * SECOND_US;
/// A request of Consul waits up to 7 s for a leader, so its error can follow the election.
const LATE_ERROR_US: u64 = 10 * SECOND_US;

#[derive(Default)]
pub(super) struct Walk {
    pub(super) rows: Vec<Leadership>,
    /// By row, the winner's own line of its election.
    pub(super) elections: BTreeMap<usize, Place>,
    pub(super) changes: Vec<Change>,
    pub(super) servers: Vec<Server>,
    leader: Option<Leader>,
    episode: Option<Episode>,
    transfer: Option<Transfer>,
    /// The first start of a server, and whether one has started in a new cluster.
    first_start: Option<(Place, bool)>,
    contacts: Contacts,
    pub(super) facts: Facts,
    /// Whether a follower does not log whom it follows.
    pub(super) names_no_leader: bool,
    pub(super) members: usize,
    /// Whether the lines are a log, in which a server can fail without a line.
    pub(super) is_log: bool,
    /// Whether a follower without a leader logs each election that it starts.
    pub(super) logs_campaigns: bool,
    /// Whether a line states each timeout. hashicorp/raft does so, and logs transfers only at the debug level.
    pub(super) logs_timeouts: bool,
    pub(super) is_hashicorp: bool,
    /// Whether any line has a time. Otherwise no two lines are known to be close together or far apart.
    pub(super) has_times: bool,
}

impl Walk {
    pub(super) fn new(trace: &Trace, facts: Facts) -> Self {
        let is_timeout = |stated: &Stated| matches!(stated.statement, Statement::Clue(Clue::Timeout, _));
        let names_leader = |stated: &Stated| matches!(stated.statement, Statement::LeaderIs(..));
        Self {
            members: super::members::count(trace),
            is_log: !trace.statements.is_empty()
                || (trace.content != Content::Full && trace.header.observed.len() <= 1),
            logs_campaigns: matches!(trace.format, Format::EtcdLog | Format::Hashicorp),
            logs_timeouts: trace.format == Format::Hashicorp && trace.statements.iter().any(is_timeout),
            is_hashicorp: trace.format == Format::Hashicorp,
            has_times: trace.has_times(),
            facts,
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

    /// Whether the logs of some members are missing.
    pub(super) fn is_partial(&self) -> bool {
        self.is_log && self.facts.writers().count() < self.members
    }

    /// The server of a log, if no other has lines.
    pub(super) fn only_writer(&self) -> Option<ServerId> {
        let mut writers = self.facts.writers();
        writers.next().filter(|_| self.is_log && writers.next().is_none())
    }

    /// Whether two lines are so close together that they can be in either order.
    pub(super) fn is_near(&self, now: Place, earlier: Place) -> bool {
        self.has_times && since_us(now.at_us, earlier.at_us) <= SKEW_US
    }

    /// Whether a line may still belong to the election of the leader.
    fn is_of_last_election(&self, line: Place) -> bool {
        let is_new = |leader: Leader| since_us(line.at_us, self.rows[leader.row].start.at_us) < SECOND_US;
        self.has_times && self.episode.is_none() && self.leader.is_some_and(is_new)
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
            // No line shows when it exits, and it may lead for a while.
            Sign::Stopped if self.has_won_while_stopping(server) => self.take(place, server, Sign::Vanished),
            Sign::Stopped => self.down(place, server, End::Stopped),
            Sign::Panicked => self.down(place, server, End::Panicked),
            Sign::Elected(term) => self.elected(place, server, term),
            Sign::Names(leader, term) => self.named(place, Some(server), leader, term),
            Sign::IsNamed(term) => self.named(place, None, server, term),
            Sign::HeardOf(leader) => self.named(place, None, leader, None),
            Sign::Proves(proof, term) => self.proves(place, server, proof, term),
            Sign::Follows(term) => {
                // Before 3.5, only this epoch shows a start of KRaft.
                if term == Some(Term::ZERO) && self.is_log && !self.logs_campaigns {
                    self.first_start.get_or_insert((place, true));
                }
                self.follows(place, server, term, if self.is_hashicorp { QUIET_US } else { SETTLED_US });
            }
            Sign::Returns(term, timeout_us) => self.follows(place, server, term, timeout_us.saturating_add(SKEW_US)),
            Sign::PreCandidate(term) => {
                self.server(server).term = term.or(self.server(server).term);
                self.campaign(place, server, Step::PreCandidate);
            }
            Sign::Candidate(term) => self.candidate(place, server, term),
            Sign::Voted(_, term) => self.voted(place, server, term),
            Sign::Lost(leader) => self.lost(place, server, leader),
            Sign::Led(leader, term) => self.led(place, server, leader, term),
            Sign::Clue(clue, other) => self.clue(place, server, clue, other),
            Sign::Opened(route) => self.contacts.open(place, server, route),
            Sign::Closed(route, other) if route.is_named => self.clue(place, server, Clue::FailedContact, other),
            // The previous leader may be stopping.
            Sign::Closed(..) if self.is_of_last_election(place) => {}
            Sign::Closed(route, _) => self.contacts.close(place, server, route),
            Sign::Error(_) => {}
        }
    }

    fn alive(&mut self, place: Place, server: ServerId) {
        self.server(server).last_line = Some(place);
        if self.leads(server) && self.server(server).vanished.is_none() {
            self.leader.iter_mut().for_each(|leader| leader.last_line = Some(place));
            self.contacts.clear();
            self.discard_if_old(place.at_us);
        }
    }

    fn started(&mut self, place: Place, server: ServerId, fresh: bool) {
        self.first_start.get_or_insert((place, false)).1 |= fresh;
        // Without a line of its old process, all its lines are of the new one.
        if self.is_log && self.leads(server) && self.server(server).vanished.is_none() {
            self.leader.iter_mut().for_each(|leader| leader.last_line = None);
        }
        self.end(place, server, End::Restarted);
        let state = self.server(server);
        state.restarts.extend(state.vanished.take().map(|vanished| (vanished, place)));
        (state.started, state.down, state.stopping, state.campaigns) = (Some(place), false, None, false);
        if let Some(search) = &mut state.search {
            (search.rests, search.timeout_us, search.has_relapsed) = (true, None, false);
        }
    }

    fn stopping(&mut self, place: Place, server: ServerId) {
        self.server(server).stopping.get_or_insert(place);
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
            Clue::Timeout => {
                if let Some(leader) = other {
                    // A campaign makes a server of hashicorp/raft discard its leader, so it has heard from it since.
                    let has_heard = self.leads(leader) && self.is_hashicorp;
                    self.end_settled_searches(place.at_us, has_heard.then_some(server));
                    self.has_led(place, leader, server);
                }
                self.campaign(place, server, Step::Timeout);
            }
            Clue::Campaign => self.campaign(place, server, Step::Campaign),
            Clue::NoLeader => self.no_leader(place, server),
            // A server that joins hears of the known leader.
            Clue::NewLeader
                if self.episode.is_none()
                    && self.servers[index_of(server)].started.is_some_and(|start| self.is_near(place, start)) => {}
            Clue::NewLeader => self.new_unnamed_leader(place),
            Clue::Resigns => {
                self.has_led(place, server, server);
                self.leader.iter_mut().filter(|one| one.server == server).for_each(|one| one.resigning = Some(place));
            }
            Clue::Removed => {
                if self.is_hashicorp {
                    self.has_led(place, server, server);
                }
                let removed = self.leader.iter_mut().filter(|leader| leader.server == other.unwrap_or(server));
                removed.for_each(|leader| leader.removed = leader.removed.or(Some(place)));
            }
            Clue::Transfer => self.transfer = Some(Transfer { place, writer: server, other }),
            Clue::LostQuorum => {
                self.has_led(place, server, server);
                self.end(place, server, End::LostQuorum);
            }
            Clue::FailedContact if other.is_some() && other == self.leader.map(|leader| leader.server) => {
                self.contacts.miss_leader(place, server);
            }
            Clue::LateHeartbeat => self.has_led(place, server, server),
            // Only a leader of hashicorp/raft logs a higher term.
            Clue::HigherTerm if self.is_hashicorp && self.rows.is_empty() => {
                self.has_led(place, server, server);
                self.end(place, server, End::HigherTerm);
            }
            Clue::HigherTerm if !self.is_unconfirmed(place) => self.end(place, server, End::HigherTerm),
            _ => {}
        }
    }

    /// Takes a line which states that its writer has no leader.
    fn no_leader(&mut self, place: Place, server: ServerId) {
        let elected = self.leader.filter(|leader| leader.end.is_none()).map(|leader| &self.rows[leader.row]);
        let is_late = self.is_hashicorp
            && self.episode.is_none()
            && elected.is_some_and(|row| since_us(place.at_us, row.start.at_us) <= LATE_ERROR_US);
        if is_late || self.leads(server) {
            return;
        }
        self.search(place, server, true);
        self.server(server).search.iter_mut().for_each(|search| search.is_stated = true);
        self.episode.iter_mut().for_each(|episode| _ = episode.stated.get_or_insert(place));
        self.prove(place, server);
    }

    /// Records that the episode lasts at least until this line.
    fn prove(&mut self, place: Place, server: ServerId) {
        if self.server(server).search.is_some_and(|search| !search.alone) || self.has_ended() {
            self.episode.iter_mut().for_each(|episode| episode.last_proof = place);
        }
    }

    /// `timeout_us` is the longest time for which the server follows without hearing from a leader.
    fn follows(&mut self, place: Place, server: ServerId, term: Option<Term>, timeout_us: u64) {
        let has_campaigned = std::mem::take(&mut self.server(server).campaigns);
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
            search.timeout_us = search.timeout_us.or(has_campaigned.then_some(timeout_us));
            self.count_majority(place);
        }
    }

    /// Whether another server has just named the leader, so that its own lines may still be from before the election.
    fn is_unconfirmed(&self, now: Place) -> bool {
        let row = self.leader.map(|leader| &self.rows[leader.row]);
        row.is_some_and(|row| row.inferred && self.is_near(now, row.start))
    }

    fn candidate(&mut self, place: Place, server: ServerId, term: Option<Term>) {
        let term = if self.is_log { term } else { self.server(server).term };
        if self.is_higher(term) == Some(false) {
            return;
        }
        self.campaign(place, server, Step::Candidate);
        if let (Some(episode), Some(term)) = (&mut self.episode, term)
            && episode.terms.last().is_none_or(|&last| last < term)
        {
            episode.terms.push(term);
        }
    }

    fn voted(&mut self, place: Place, server: ServerId, term: Term) {
        if self.is_higher(Some(term)) == Some(true) {
            self.end(place, server, End::HigherTerm);
        }
        if self.is_higher(Some(term)) != Some(false) && !self.leads(server) {
            self.search(place, server, false);
            self.prove(place, server);
            self.episode.iter_mut().for_each(|episode| (episode.shows_election, episode.has_vote) = (true, true));
        }
    }

    fn lost(&mut self, place: Place, server: ServerId, leader: Option<ServerId>) {
        leader.into_iter().for_each(|leader| self.has_led(place, leader, server));
        let current = self.leader.map(|leader| leader.server);
        if leader.is_some() && current.is_some() && leader != current {
            return;
        }
        if current != Some(server) {
            let is_elected = self.rows.last().is_some_and(|row| !row.began_earlier);
            if (leader.is_none() || is_elected) && self.is_of_last_election(place) {
                return;
            }
            self.search(place, server, true);
            // A server also loses its leader when it hears from the next one.
            if leader.is_none() {
                self.prove(place, server);
            }
        } else if !self.is_unconfirmed(place) {
            self.end(place, server, End::Unexplained);
        }
    }

    fn campaign(&mut self, place: Place, server: ServerId, step: Step) {
        let stated = step == Step::Timeout;
        if self.leads(server) && self.is_unconfirmed(place) {
            return;
        }
        self.end(place, server, End::Unexplained);
        if self.has_unnamed_leader(place.at_us, server) {
            self.close_unnamed();
        }
        self.end_settled_searches(place.at_us, None);
        let state = self.server(server);
        let follows = state.search.is_none_or(|search| search.rests) && state.last_line.is_some() && !state.campaigns;
        let is_sudden = step == Step::Candidate && follows;
        if is_sudden && self.logs_timeouts {
            // Only a leader's request starts an election without a timeout.
            self.server(server).search = None;
            self.discard(place.at_us);
        }
        self.server(server).campaigns = true;
        self.search(place, server, true);
        self.prove(place, server);
        let Some(search) = &mut self.servers[index_of(server)].search else { return };
        let is_new_round = search.campaign(step);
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
        let before = state.search.filter(|search| search.lasts(now));
        let started = state.started.filter(|_| state.vanished.is_none()).map(|start| start.position);
        let is_first_notice = noticed && before.is_none_or(|search| !search.noticed && search.since == now);
        let has_watched = self.episode.as_ref().is_some_and(|episode| started < Some(episode.start.position));
        if is_first_notice && has_watched && (self.is_log || self.leader.is_some()) {
            self.discard_if_old(now);
        }
        let mut search = before.unwrap_or(Search::new(now));
        search.has_relapsed |= noticed && search.rests && search.timeout_us.is_some();
        (search.latest, search.rests, search.timeout_us) = (now, false, None);
        search.noticed |= noticed;
        self.server(server).search = Some(search);
        if !search.alone || self.has_ended() {
            let episode = self.episode.get_or_insert(Episode::new(place, server));
            episode.latest = place;
            episode.shows_election |= noticed;
        }
        self.count_majority(place);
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
        let is_running = state.vanished.is_none() && state.stopping.is_none() && state.last_line.is_some();
        let was_candidate = state.search.is_some_and(|search| search.is_active(now));
        // hashicorp/raft and raft-rs log no leader but themselves, so one of the missing logs probably has the election.
        let is_partial = self.names_no_leader && self.is_partial();
        let has_voted = episode.campaign.is_none()
            && self.leader.map_or(episode.shows_election, |leader| matches!(leader.end, Some((_, End::HigherTerm))));
        let quiet_us = match (is_partial, has_voted) {
            (true, true) => SKEW_US,
            (true, false) => QUIET_US,
            (false, _) => LONG_US,
        };
        let is_open = self.has_ended() || (is_partial && self.leader.is_none_or(|leader| leader.last_line.is_none()));
        self.has_times
            && self.logs_campaigns
            && is_open
            && is_running
            && !was_candidate
            && since_us(now, quiet_since) > quiet_us
    }

    /// Takes a line which announces a leader that may be any server.
    fn new_unnamed_leader(&mut self, place: Place) {
        self.contacts.clear();
        let has_lines =
            |leader: Leader| leader.last_line.is_some() && self.servers[index_of(leader.server)].vanished.is_none();
        if !self.has_ended() && self.leader.is_some_and(has_lines) {
            return;
        }
        // It may be about the leader in the last row.
        let is_news =
            self.leader.is_some_and(|leader| since_us(place.at_us, self.rows[leader.row].start.at_us) > QUIET_US);
        if self.episode.is_none() && is_news {
            self.episode = self.leader.map(|leader| Episode::new(place, leader.server));
        }
        self.close_unnamed();
    }

    fn close_unnamed(&mut self) {
        if let Some(end) = self.episode.as_ref().map(|episode| episode.latest) {
            self.close(end, Next::Unnamed, None);
        }
    }
}
