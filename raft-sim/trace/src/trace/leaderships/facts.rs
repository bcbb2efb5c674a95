//! What each line proves about its writer. The facts are collected before any row.

use raft_core::{ServerId, Term};
use raft_sim_world::internal::index_of;

use super::Place;
use super::episode::{LONG_US, QUIET_US, REPEATED_US, SECOND_US, since_us};
use super::signs::{self, Sign};
use crate::trace::{Clue, Format, Proof, Stated, Trace};

/// The state of a line's writer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Standing {
    Leads,
    /// It has a leader. One without a name may be itself.
    HasLeader(Option<ServerId>),
    /// It does not lead, and may have a leader.
    Follower,
    /// It has no leader, and may find one without a line.
    Leaderless,
    /// The same, and it votes for this server.
    Votes(ServerId),
    /// It has no leader, and will log its next role.
    Campaigns,
    /// It has had no leader during a request, or at a regular check.
    Complains,
}

impl Standing {
    pub(super) const fn has_no_leader(self) -> bool {
        matches!(self, Self::Leaderless | Self::Votes(_) | Self::Campaigns | Self::Complains)
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Fact {
    pub(super) place: Place,
    pub(super) standing: Standing,
    pub(super) term: Option<Term>,
    /// The line from which its writer has had no leader until this one.
    pub(super) leaderless_since: Option<Place>,
}

/// A leader has won, or has reached a server, between these lines.
#[derive(Clone, Copy, Debug)]
pub(super) struct Contact {
    pub(super) after: Place,
    pub(super) by: Place,
}

#[derive(Clone, Default)]
struct Writer {
    facts: Vec<Fact>,
    /// Its first and its last line.
    lines: Option<(Place, Place)>,
    /// Whether its first fact is a start.
    is_whole: bool,
    /// Its latest line without a leader, unless it has had one since.
    leaderless: Option<Place>,
    /// The first line since which it may have had no leader.
    since: Option<Place>,
    /// The time by which it will start an election, unless it hears from a leader.
    deadline_us: Option<u64>,
}

/// All lists are in the order of the trace.
#[derive(Default)]
pub(super) struct Facts {
    /// Whether a follower finds a leader without a line, and names it at its next timeout.
    is_hashicorp: bool,
    /// Whether this is the metadata group of NATS, which logs each leader, and the lack of one every 20 to 30 s.
    is_nats_meta: bool,
    writers: Vec<Writer>,
    contacts: Vec<Contact>,
    /// The positions of the timeouts of servers that had no leader to lose.
    idle_timeouts: Vec<usize>,
    /// The lines that suggest a working leader, and do not prove which: announcements, and elections on request.
    rumours: Vec<Place>,
    /// The lines that show an answer to a request, or its failure.
    answers: Vec<Place>,
}

/// What a sign of `writer` proves at the time of its line.
fn proved(writer: ServerId, sign: Sign) -> Option<(Standing, Option<Term>)> {
    let with = |leader| if leader == Some(writer) { Standing::Leads } else { Standing::HasLeader(leader) };
    Some(match sign {
        Sign::Elected(term) | Sign::Proves(Proof::Leads, term) => (Standing::Leads, term),
        Sign::Names(leader, term) => (with(Some(leader)), term),
        Sign::Led(leader, term) => (with(Some(leader)), Some(term)),
        Sign::Proves(Proof::HasLeader(leader), term) => (with(leader), term),
        Sign::Follows(term) | Sign::Returns(term, _) => (Standing::Follower, term),
        Sign::Lost(Some(_)) | Sign::Started { .. } => (Standing::Follower, None),
        Sign::PreCandidate(term) | Sign::Candidate(term) => (Standing::Campaigns, term),
        Sign::Clue(Clue::Timeout | Clue::Campaign, _) => (Standing::Campaigns, None),
        Sign::Clue(Clue::NoLeader, _) => (Standing::Complains, None),
        Sign::Voted(candidate, term) => (Standing::Votes(candidate), Some(term)),
        Sign::Lost(None) | Sign::Clue(Clue::LostQuorum, _) => (Standing::Leaderless, None),
        // Gossip, lines of other threads, and lines that a server writes in any state.
        Sign::HeardOf(_) | Sign::IsNamed(_) | Sign::Proves(..) | Sign::Clue(..) | Sign::Error(_) => return None,
        Sign::Alive | Sign::Vanished | Sign::Stopping | Sign::Stopped | Sign::Panicked => return None,
        Sign::Opened(_) | Sign::Closed(..) => return None,
    })
}

impl Writer {
    fn standing(&self) -> Option<Standing> {
        self.facts.last().map(|fact| fact.standing)
    }

    fn add(&mut self, place: Place, standing: Standing, term: Option<Term>, repeats_loss: bool) {
        let standing = match (self.standing(), standing) {
            (Some(Standing::Leads), Standing::Complains) => return,
            (Some(Standing::Campaigns), Standing::Complains) => Standing::Campaigns,
            _ => standing,
        };
        // A server without a leader keeps writing. After a longer pause it has had one, or lines are missing.
        let goes_on = self.facts.last().is_some_and(|last| {
            let pause_max_us = match last.standing {
                Standing::Complains => REPEATED_US,
                Standing::Campaigns => LONG_US,
                Standing::Leaderless if repeats_loss => LONG_US,
                _ => QUIET_US,
            };
            since_us(place.at_us, last.place.at_us) <= pause_max_us
        });
        let leaderless_since = self.since.filter(|_| goes_on);
        self.facts.push(Fact { place, standing, term, leaderless_since });
        self.since =
            (standing.has_no_leader() || standing == Standing::Follower).then(|| leaderless_since.unwrap_or(place));
        if standing.has_no_leader() {
            self.leaderless = Some(place);
        }
    }
}

impl Facts {
    pub(super) fn of(trace: &Trace, left_out: &[ServerId]) -> Self {
        let is_of_meta =
            |stated: &Stated| trace.text(stated.position).is_some_and(|text| text.contains("metadata leader"));
        let is_nats_meta = trace.format == Format::Nats && trace.statements.iter().any(is_of_meta);
        let mut facts = Self { is_nats_meta, is_hashicorp: trace.format == Format::Hashicorp, ..Self::default() };
        signs::for_each(trace, left_out, |place, server, sign| facts.take(place, server, sign));
        facts
    }

    fn take(&mut self, place: Place, server: ServerId, sign: Sign) {
        self.writers.resize(self.writers.len().max(index_of(server) + 1), Writer::default());
        let writer = &mut self.writers[index_of(server)];
        writer.is_whole |= writer.facts.is_empty() && matches!(sign, Sign::Started { .. });
        // Only a leader's request makes a follower a candidate without a timeout.
        let is_asked =
            matches!(sign, Sign::Candidate(_)) && self.is_hashicorp && writer.standing() != Some(Standing::Campaigns);
        if is_asked || matches!(sign, Sign::HeardOf(_) | Sign::Clue(Clue::NewLeader, _)) {
            writer.since = None;
            self.rumours.push(place);
        }
        match sign {
            Sign::Alive => writer.lines.get_or_insert((place, place)).1 = place,
            // The state that it leaves has ended with its timeout.
            Sign::Led(..) if writer.standing() == Some(Standing::Campaigns) => return,
            // A candidate of etcd logs that it follows before it has a leader. Until then, its lease is an old one.
            Sign::Proves(Proof::HasLeader(None), _)
                if !self.is_hashicorp && writer.standing() == Some(Standing::Campaigns) =>
            {
                return;
            }
            Sign::Proves(Proof::HadNoLeader, _) => self.idle_timeouts.push(place.position),
            Sign::Elected(_) => {
                writer.leaderless = None;
                self.contacts.push(Contact { after: place, by: place });
            }
            Sign::Names(..) | Sign::Proves(Proof::HasLeader(_), _) | Sign::Clue(Clue::Timeout, Some(_)) => {
                // Only the other systems log a leader as soon as they have it.
                writer.since.take_if(|_| self.is_hashicorp || !matches!(sign, Sign::Names(..)));
                self.contacts.extend(writer.leaderless.take().map(|after| Contact { after, by: place }));
            }
            Sign::Clue(Clue::NewLeader, _) if !self.is_hashicorp => {
                self.contacts.extend(writer.leaderless.take().map(|after| Contact { after, by: place }));
            }
            Sign::Started { .. } => (writer.since, writer.leaderless) = (None, Some(place)),
            Sign::Clue(Clue::Transfer, _) => writer.since = None,
            Sign::Clue(Clue::FailedContact | Clue::VoteRefused, _) | Sign::Closed(..) => self.answers.push(place),
            _ => {}
        }
        let Some((standing, term)) = proved(server, sign) else { return };
        if writer.deadline_us.take().is_some_and(|deadline_us| place.at_us.0 > deadline_us) {
            writer.since = None;
            self.contacts.extend(writer.leaderless.take().map(|after| Contact { after, by: place }));
        }
        if let Sign::Returns(_, timeout_us) = sign {
            writer.deadline_us = Some(place.at_us.0.saturating_add(timeout_us).saturating_add(SECOND_US));
        }
        writer.add(place, standing, term, self.is_nats_meta && standing.has_no_leader());
    }

    /// The servers that have lines.
    pub(super) fn writers(&self) -> impl Iterator<Item = ServerId> {
        (1..).zip(&self.writers).filter_map(|(id, writer)| writer.lines.map(|_| ServerId(id)))
    }

    /// The first and the last line of a server.
    pub(super) fn lines(&self, server: ServerId) -> Option<(Place, Place)> {
        self.writers.get(index_of(server))?.lines
    }

    /// The number of servers whose logs would have their election from `line` on, if they start by `started_by`.
    pub(super) fn logs_at(&self, line: Place, started_by: Place) -> usize {
        let has_begun = |writer: &&Writer| {
            let by = if writer.is_whole { started_by } else { line };
            writer.facts.first().is_some_and(|first| first.place.position <= by.position)
        };
        self.writers.iter().filter(has_begun).count()
    }

    /// The facts of a server up to a line, and after it.
    pub(super) fn around(&self, server: ServerId, line: Place) -> (&[Fact], &[Fact]) {
        let facts = self.writers.get(index_of(server)).map_or(&[][..], |writer| &writer.facts);
        facts.split_at(facts.partition_point(|fact| fact.place.position <= line.position))
    }

    /// The facts of a server from one line to another, with both.
    pub(super) fn between(&self, server: ServerId, from: Place, to: Place) -> &[Fact] {
        let (facts, _) = self.around(server, to);
        &facts[facts.partition_point(|fact| fact.place.position < from.position)..]
    }

    /// Whether a server's own lines show that it does not lead at a line. It would have logged its election.
    pub(super) fn denies(&self, leader: ServerId, line: Place) -> bool {
        let goes_on = self.lines(leader).is_some_and(|(_, last)| last.position > line.position);
        let may_lead = |fact: &Fact| matches!(fact.standing, Standing::Leads | Standing::HasLeader(None));
        goes_on && !self.around(leader, line).0.last().is_none_or(may_lead)
    }

    /// The last contact of a leader that has taken place between two lines.
    pub(super) fn last_contact(&self, from: Place, to: Place) -> Option<Contact> {
        let earlier = &self.contacts[..self.contacts.partition_point(|contact| contact.by.position < to.position)];
        let mut between = earlier.iter().rev().take_while(|contact| contact.by.position > from.position);
        between.find(|contact| contact.after.position >= from.position).copied()
    }

    /// Whether a server has had no leader at a line from `from` on, and before `to`.
    pub(super) fn was_leaderless(&self, server: ServerId, from: Place, to: Place) -> bool {
        self.between(server, from, to)
            .iter()
            .any(|fact| fact.standing.has_no_leader() && fact.place.source != to.source)
    }

    /// The last line up to this one that suggests a working leader.
    pub(super) fn last_rumour(&self, to: Place) -> Option<Place> {
        self.rumours[..self.rumours.partition_point(|line| line.position <= to.position)].last().copied()
    }

    /// The first line from this position on that shows a refused or failed request.
    pub(super) fn next_answer(&self, position: usize) -> Option<Place> {
        self.answers.get(self.answers.partition_point(|line| line.position < position)).copied()
    }

    /// Whether a request is refused just after a campaign. Those of a server that is cut off time out instead.
    pub(super) fn is_answered(&self, campaign: Place) -> bool {
        self.next_answer(campaign.position).is_some_and(|line| since_us(line.at_us, campaign.at_us) < SECOND_US)
    }

    pub(super) fn is_idle_timeout(&self, line: Place) -> bool {
        self.idle_timeouts.binary_search(&line.position).is_ok()
    }
}
