//! Decides whether a line shows a new leadership or a known one.

use raft_core::{ServerId, Term};
use raft_sim_world::internal::index_of;

use super::{SKEW_US, Walk};
use crate::trace::leaderships::episode::{Change, End, Episode, LONG_US, Leader, Next, Server, since_us};
use crate::trace::leaderships::facts::Standing;
use crate::trace::leaderships::{Leadership, Place};

/// The number of rows in which a late line's leadership is looked up.
const RECENT_ROWS: usize = 8;
/// One step of a server writes no more lines about its state.
const FACTS_PER_STEP: usize = 4;
/// No leader is elected and replaced within this time.
const BACKLOG_US: u64 = 2_000;

impl Walk {
    /// The row of a leadership that is known already.
    fn find(&self, place: Place, leader: ServerId, term: Option<Term>) -> Option<usize> {
        let is_it = |&number: &usize| {
            let row = &self.rows[number];
            let is_current = self.leader.is_some_and(|current| current.row == number && current.end.is_none());
            let is_recent = since_us(place.at_us, row.start.at_us) <= SKEW_US;
            row.leader == leader
                && match (row.term, term) {
                    (Some(known), Some(term)) => known == term,
                    (None, Some(_)) if row.began_earlier && !self.has_only_pre_votes(place, term) => false,
                    _ => is_current || (row.inferred && is_recent && number + 1 == self.rows.len()),
                }
        };
        (self.rows.len().saturating_sub(RECENT_ROWS)..self.rows.len()).rev().find(is_it)
    }

    /// Whether the episode, if there is one, has stayed in this term.
    fn has_only_pre_votes(&self, now: Place, term: Option<Term>) -> bool {
        self.episode.as_ref().is_none_or(|episode| {
            let begins_in_term = |server| {
                let first = self.facts.between(server, episode.start, now).iter().find(|fact| fact.term.is_some());
                first.is_some_and(|fact| (fact.standing, fact.term) == (Standing::Campaigns, term))
            };
            episode.terms.is_empty() && self.facts.writers().any(begins_in_term)
        })
    }

    pub(super) fn elected(&mut self, place: Place, server: ServerId, term: Option<Term>) {
        let row =
            Leadership { start: place, began_earlier: false, leader: server, term, inferred: false, before: None };
        let is_superseded = !self.has_ended() && term.is_some() && term < self.leader.and_then(|leader| leader.term);
        // A leader that others have named long before is elected again.
        let is_same = |known: &Leadership| {
            !known.inferred || known.term.is_some() || since_us(place.at_us, known.start.at_us) <= LONG_US
        };
        match self.find(place, server, term).filter(|&known| is_same(&self.rows[known])) {
            Some(known) => {
                if term.is_some() && !self.elections.contains_key(&known) {
                    self.discard_early_end(known);
                }
                self.confirm(known, term, true);
                self.rows[known].began_earlier = false;
                self.elections.entry(known).or_insert(place);
            }
            None if is_superseded => self.rows.push(row),
            None => {
                self.elections.insert(self.rows.len(), place);
                self.add(row);
            }
        }
    }

    /// Another server's line was placed before the election in this row. What seemed to end it has led up to it.
    fn discard_early_end(&mut self, row: usize) {
        if self.leader.as_mut().filter(|leader| leader.row == row).and_then(|leader| leader.end.take()).is_some() {
            self.episode = None;
            self.servers.iter_mut().for_each(|server| server.search = None);
        }
    }

    fn confirm(&mut self, number: usize, term: Option<Term>, by_itself: bool) {
        let row = &mut self.rows[number];
        row.term = row.term.or(term);
        row.inferred &= !by_itself;
        self.leader.iter_mut().filter(|leader| leader.row == number).for_each(|leader| leader.term = row.term);
    }

    /// Takes a line in which `writer` names a leader.
    pub(super) fn named(&mut self, place: Place, writer: Option<ServerId>, leader: ServerId, term: Option<Term>) {
        let by_itself = writer == Some(leader);
        let is_backlog = writer.is_some_and(|writer| self.is_backlog(place, writer, leader, term));
        if is_backlog && term.is_none() {
            return;
        }
        // Without terms or the leader's own lines, it may have been elected again.
        let may_be_new = term.is_none()
            && self.leader.is_some_and(|current| current.term.is_none() && current.last_line.is_none())
            && self.episode.as_ref().is_some_and(|episode| {
                // Nobody has won a term for which the writer campaigns later.
                let is_unwon = writer
                    .and_then(|writer| self.next_term(place, writer))
                    .is_some_and(|next| episode.terms.first() == Some(&next));
                episode.lost_majority && !is_unwon
            });
        if let Some(known) = self.find(place, leader, term).filter(|_| !may_be_new) {
            self.confirm(known, term, by_itself);
            if let Some(writer) = writer.filter(|_| self.leads(leader)) {
                self.found_leader(place, writer);
            }
        } else if !self.is_outdated(place, writer, leader, term) {
            if let Some(writer) = writer.filter(|_| !by_itself && self.is_higher(term) == Some(true)) {
                self.end(place, writer, End::HigherTerm);
            }
            let is_awaited = writer.is_some_and(|writer| self.awaits_leader(place, writer));
            let changes = self.changes.len();
            let transfers =
                self.transfer.is_some_and(|transfer| since_us(place.at_us, transfer.place.at_us) <= SKEW_US);
            let may_be_late = is_backlog || (!self.has_times && !by_itself);
            let began_earlier =
                may_be_late || !self.episode.as_ref().is_some_and(|episode| episode.shows_election || transfers);
            self.add(Leadership { start: place, began_earlier, leader, term, inferred: !by_itself, before: None });
            self.changes[changes..].iter_mut().for_each(|change| change.is_awaited = is_awaited);
        }
    }

    /// Whether a server has run without a leader until now, in a system that logs the next one at once.
    fn awaits_leader(&self, now: Place, server: ServerId) -> bool {
        let (state, Some(episode)) = (&self.servers[index_of(server)], &self.episode) else { return false };
        let has_run = state.started.is_none_or(|start| start.position <= episode.start.position);
        let has_left = self.leader.is_some_and(|leader| leader.server == server && leader.end.is_some());
        let searches = state.search.is_some_and(|search| search.is_active(now.at_us));
        !self.is_hashicorp && has_run && (has_left || searches)
    }

    /// Takes a line in which `writer` leaves a term that `leader` has led.
    pub(super) fn led(&mut self, place: Place, writer: ServerId, leader: ServerId, term: Term) {
        match self.leader {
            Some(current) if current.term >= Some(term) => return,
            Some(current) if current.term.is_some() || current.server != leader => {
                let (term, inferred) = (Some(term), leader != writer);
                return self.add(Leadership {
                    start: place,
                    began_earlier: true,
                    leader,
                    term,
                    inferred,
                    before: None,
                });
            }
            Some(_) => {}
            None if self.rows.last().is_some_and(|row| row.term >= Some(term)) => return,
            None => self.has_led(place, leader, writer),
        }
        self.confirm(self.rows.len() - 1, Some(term), leader == writer);
    }

    /// Whether the terms or the leader's own lines contradict a line that names it.
    fn is_outdated(&self, place: Place, writer: Option<ServerId>, leader: ServerId, term: Option<Term>) -> bool {
        if term.is_some() {
            return term < self.leader.and_then(|current| current.term);
        }
        // Its message can arrive after its last line.
        let last_line = self.servers.get(index_of(leader)).and_then(|state| state.last_line);
        let is_in_flight = self.leader.is_some() && last_line.is_some_and(|line| self.is_near(place, line));
        // A follower's log ends when it has nothing to say, so its last state holds for a while.
        let has_just_followed = self.has_times
            && self.facts.around(leader, place).0.last().is_some_and(|fact| {
                matches!(fact.standing, Standing::Follower | Standing::HasLeader(Some(_)))
                    && since_us(place.at_us, fact.place.at_us) <= LONG_US
            });
        writer != Some(leader)
            && (is_in_flight
                || writer.is_some_and(|writer| self.wakes_up(place, writer))
                || has_just_followed
                || self.facts.denies(leader, place))
    }

    /// Whether a replaced leader has kept its role until now. It then reads old messages, whose senders may not lead.
    fn wakes_up(&self, now: Place, writer: ServerId) -> bool {
        let facts = self.facts.around(writer, now).0;
        let older = facts.partition_point(|fact| fact.place != now && !self.is_near(now, fact.place));
        let mut latest = facts[older.saturating_sub(1)..].iter().take(FACTS_PER_STEP);
        self.rows.last().is_some_and(|row| row.leader != writer) && latest.any(|fact| fact.standing == Standing::Leads)
    }

    /// Takes a line of `writer` which shows that `leader` has led until now, since an unknown time.
    pub(super) fn has_led(&mut self, place: Place, leader: ServerId, writer: ServerId) {
        let row = |start| Leadership {
            start,
            began_earlier: true,
            leader,
            term: None,
            inferred: leader != writer,
            before: None,
        };
        if self.may_repeat_row(place, leader, writer) {
            return;
        }
        let Some(current) = self.leader else {
            // The episode so far is about the end of this leadership, unless the writer has found this leader in it.
            let is_earlier = |episode: &Episode| {
                let may_precede =
                    episode.campaign.is_none() && self.servers[index_of(episode.opener)].started.is_some();
                may_precede
                    || self.facts.is_idle_timeout(episode.start)
                    || (episode.opener != writer && !self.changes.is_empty())
                    || self.facts.was_leaderless(writer, episode.start, place)
            };
            if self.is_hashicorp && self.episode.as_ref().is_some_and(is_earlier) {
                self.close_unnamed();
            }
            let episode = self.episode.take().filter(|episode| since_us(place.at_us, episode.latest.at_us) <= LONG_US);
            let start = episode.as_ref().map_or(place, |episode| episode.start);
            // Its shutdown may be all that its own log shows.
            let stopping = self.server(leader).stopping.filter(|line| since_us(start.at_us, line.at_us) <= LONG_US);
            self.rows.push(row(stopping.filter(|line| line.position < start.position).unwrap_or(start)));
            self.install();
            self.leader.iter_mut().for_each(|leader| leader.stopping = stopping);
            self.episode = episode;
            return;
        };
        // A server with lines of its own would have logged its election. A deposed one can believe that it still leads.
        let is_silent = self.server(leader).last_line.is_none() && leader != writer;
        let latest = self.episode.as_ref().map_or(self.rows[current.row].start, |episode| episode.latest);
        // A writer that has restarted since remembers no earlier leader, except in KRaft.
        let remembers = !self.logs_campaigns
            || self.server(writer).started.is_none_or(|start| start.position < self.rows[current.row].start.position);
        let is_late_line = remembers
            && self.rows.iter().rev().take(RECENT_ROWS).any(|row| row.leader == leader)
            && (since_us(place.at_us, latest.at_us) <= LONG_US || self.is_behind(writer));
        // etcd logs the loss of the old leader after the election.
        let is_of_last_change = self.leads(writer) || self.is_near(place, self.rows[current.row].start);
        if current.server != leader && is_silent && !is_late_line && !is_of_last_change {
            self.close(latest, Next::Row(self.rows.len()), None);
            self.rows.push(row(place));
            self.install();
        }
    }

    /// Whether a server that was frozen or cut off may mean a leadership up to that of the last row.
    fn may_repeat_row(&self, place: Place, leader: ServerId, writer: ServerId) -> bool {
        let Some(last) = self.rows.last().filter(|_| self.is_hashicorp && leader != writer) else { return false };
        // Its next candidacy leaves no term for a later leader.
        let next_term = self.next_term(place, writer);
        let has_no_room = next_term.zip(last.term).is_some_and(|(next, last)| next.0 <= last.0.saturating_add(1));
        let has_no_end = self.changes.last().and_then(|change| change.old).is_some_and(|old| old.end.is_none());
        has_no_room
            || self.wakes_up(place, writer)
            || (last.leader == leader && has_no_end && self.only_writer().is_none())
    }

    /// Whether the writer goes on to a later leader or term at once. It reads old messages after a pause.
    fn is_backlog(&self, place: Place, writer: ServerId, leader: ServerId, term: Option<Term>) -> bool {
        let next = self.facts.around(writer, place).1.iter().take(FACTS_PER_STEP);
        let mut at_once = next.take_while(|fact| since_us(fact.place.at_us, place.at_us) < BACKLOG_US);
        let names_other = |standing| matches!(standing, Standing::HasLeader(Some(other)) if other != leader);
        self.has_times
            && writer != leader
            && at_once.any(|fact| names_other(fact.standing) || (term.is_some() && fact.term > term))
    }

    fn next_term(&self, now: Place, server: ServerId) -> Option<Term> {
        self.facts.around(server, now).1.iter().take(FACTS_PER_STEP).find_map(|fact| fact.term)
    }

    fn is_behind(&self, server: ServerId) -> bool {
        self.servers[index_of(server)].term.is_some() || self.servers.iter().flat_map(|one| one.last_line).count() > 1
    }

    fn add(&mut self, row: Leadership) {
        self.close(row.start, Next::Row(self.rows.len()), Some(&row));
        self.rows.push(row);
        self.install();
    }

    /// Makes the last row's server the leader.
    fn install(&mut self) {
        let Some(&Leadership { leader: server, term, .. }) = self.rows.last() else { return };
        let state = self.server(server);
        // Another server's line may show it while its own log has a gap.
        let last_line = state.last_line.filter(|_| state.vanished.is_none());
        state.down = false;
        let (stopping, resigning, removed, end) = (None, None, None, None);
        self.leader =
            Some(Leader { server, term, row: self.rows.len() - 1, last_line, stopping, resigning, removed, end });
    }

    /// Ends the episode, if there is one, and discards what is known about the leader.
    pub(super) fn close(&mut self, end: Place, next: Next, winner: Option<&Leadership>) {
        let cluster_start = self.cluster_start(winner);
        let (old, transfer) = (self.leader, self.transfer);
        // Some logs show a stop or a transfer, and then only the next leader.
        let stated = old.and_then(|old| Some(Episode::new(old.stopping?, old.server)));
        let transferred = transfer.filter(|transfer| since_us(end.at_us, transfer.place.at_us) <= SKEW_US);
        let transferred = transferred.map(|transfer| Episode::new(transfer.place, transfer.writer));
        let started = cluster_start.zip(winner).map(|((start, _), winner)| Episode::new(start, winner.leader));
        let shown = self.episode.take().or(transferred).or(stated).or(started);
        // Some logs show only the result of an election.
        let elected = winner.filter(|row| old.is_some() && !row.began_earlier);
        let elected = elected.map(|row| Episode::new(row.start, row.leader));
        if let Some(episode) = self.since_failed_contact(shown, end).or(elected) {
            self.record(episode, end, next, cluster_start, false);
        }
        (self.leader, self.transfer) = (None, None);
        self.contacts.clear();
        self.servers.iter_mut().for_each(|server| server.search = None);
    }

    pub(super) fn record(
        &mut self,
        episode: Episode,
        end: Place,
        next: Next,
        cluster_start: Option<(Place, bool)>,
        is_awaited: bool,
    ) {
        let (old, transfer) = (self.leader, self.transfer);
        let last_seen = old.map(|old| old.last_line.unwrap_or(self.rows[old.row].start).position);
        let has_watched = |(id, server): (u32, &Server)| {
            old.is_none_or(|old| old.server.0 != id)
                && server.started.is_none_or(|start| Some(start.position) < last_seen)
                && server.vanished.is_none()
                && self.facts.lines(ServerId(id)).is_some_and(|(_, last)| last.position >= episode.start.position)
        };
        let unwatched = !(1..).zip(&self.servers).any(has_watched);
        self.changes.push(Change { episode, old, transfer, cluster_start, unwatched, end, is_awaited, next });
    }

    /// Lets the episode start at a failed contact with the leader, if that is the first line to show it.
    fn since_failed_contact(&self, shown: Option<Episode>, end: Place) -> Option<Episode> {
        let is_silent = |old: Leader| old.stopping.is_none() && matches!(old.end, None | Some((_, End::Restarted)));
        let has_campaign = shown.as_ref().is_some_and(|episode| episode.campaign.is_some());
        if self.logs_campaigns || !self.has_times || has_campaign || !self.leader.is_some_and(is_silent) {
            return shown;
        }
        let election = shown.as_ref().map_or(end, |episode| episode.start);
        let Some((start, opener)) = self.contacts.failure(election, self.members) else { return shown };
        Some(Episode {
            start,
            opener,
            shows_election: true,
            last_proof: election,
            is_lost_contact: true,
            ..shown.unwrap_or(Episode::new(start, opener))
        })
    }

    /// The line that starts the cluster, if the first election follows from it, and whether the terms prove that.
    fn cluster_start(&self, winner: Option<&Leadership>) -> Option<(Place, bool)> {
        let (first, fresh) = self.first_start.filter(|_| self.rows.is_empty() && self.changes.is_empty())?;
        if winner.is_some_and(|row| row.began_earlier) {
            return None;
        }
        let first_term = self.episode.as_ref().and_then(|episode| episode.terms.first().copied());
        let first_term = first_term.or(winner.and_then(|row| row.term));
        // etcd and hashicorp/raft use term 1 for their first configuration.
        let first_election = if self.logs_campaigns || !self.is_log { 2 } else { 1 };
        if first_term.map_or(fresh, |term| term.0 <= first_election) {
            return Some((first, true));
        }
        let (opener, at) = match &self.episode {
            Some(episode) => (episode.opener, episode.start.at_us),
            None => winner.map(|row| (row.leader, row.start.at_us))?,
        };
        let start = self.servers.get(index_of(opener))?.started.filter(|start| start.at_us <= at)?;
        let is_recent = |start: &Place| since_us(at, start.at_us) <= LONG_US;
        [first, start].into_iter().find(is_recent).filter(|_| is_recent(&start)).map(|start| (start, false))
    }
}
