//! The recorded history of a run: its notable events, its elections, and each server's terms and roles.

use raft_core::{CommitReason, ElectionTimer, Event, Index, Role, RoleName, Server, ServerId, StepDown, Term, Time};
use raft_sim_world::internal::{PERSON, index_of};
use raft_sim_world::{EventKind, Input, Node, World};
use serde::Serialize;

use super::arrows::{Arrows, CLIENT, KEPT_MAX};
use super::client::Client;
use super::commits::{Commits, log_of};
use super::network::Split;
use super::ticks::Ticks;
use super::timeline::TimelineRecorder;

/// The kind of event that a [`Note`] reports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum NoteKind {
    /// The server crashed.
    Crashed,
    /// The server restarted.
    Restarted,
    /// The server started an election for the term `number`.
    Candidate,
    /// The server won the term `number`.
    Elected,
    /// The leader committed the index `number`, with `copies` copies.
    Committed,
    /// The client sent a write.
    Write,
    /// Links were cut.
    Cut,
    /// The network was healed.
    Healed,
}

/// A notable event.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Note {
    /// The kind of event.
    pub kind: NoteKind,
    /// The time of the event.
    pub at_us: Time,
    /// The server, or 0 for an event of the network.
    pub server: ServerId,
    /// A term or an index, depending on `kind`.
    pub number: u64,
    /// The number of copies of a committed entry.
    pub copies: usize,
    /// The number of voters among which the copies were counted.
    pub voters: usize,
    /// In joint consensus: the number of copies on old voters, and the number of old voters.
    pub old: Option<(usize, usize)>,
}

/// An event that a sequence diagram marks on a server's lane, other than a message or a crash.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LaneMark {
    /// The server's election timer runs out, and it starts an election.
    Timeout,
    /// The leader steps down, because of a higher term or its own removal.
    Deposed,
    /// The server's removal is committed.
    Removed,
    /// The leader steps down, because it has not heard from a quorum (D§6.2).
    NoQuorum,
    /// The server's disk is erased.
    Erased,
    /// The leader gets a lease, or has one at the figure's start.
    Lease,
    /// The leader's lease ends.
    LeaseEnded,
    /// The leader allows a read under its lease, without a round of heartbeats.
    LeaseRead,
}

/// An election timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Timer {
    /// The server.
    pub server: ServerId,
    /// The time at which the timer was set.
    pub started_us: Time,
    /// The timer's deadline.
    pub deadline_us: Time,
    /// The time at which the timer ran out or was reset. For a running timer, the current time.
    pub ended_us: Time,
    /// Whether the timer ran out.
    pub fired: bool,
}

/// The election of one term.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Election {
    /// The term.
    pub term: Term,
    /// The timer of each server when it entered the term.
    pub timers: Vec<Timer>,
    /// The first winner.
    pub winner: Option<ServerId>,
    /// The number of candidates that were connected to a quorum when they became candidates.
    pub contenders: usize,
    /// The servers that were down when the election began.
    pub down: Vec<ServerId>,
}

/// A period in which a server's term and role stay the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Phase {
    /// The server.
    pub server: ServerId,
    /// The start of the phase, or the figure's start if that is later.
    pub at_us: Time,
    /// The term.
    pub term: Term,
    /// The role; `None` while the server is crashed.
    pub role: Option<RoleName>,
}

/// A server's state before the latest event, used to detect changes.
#[derive(Clone, Copy, Debug)]
struct Before {
    phase: Phase,
    timer: Option<ElectionTimer>,
    /// The timer whose expiry started the server's election. It is stored because with Pre-Vote the new term begins
    /// only a round trip later.
    ran_out: Option<Timer>,
    /// The numbers of voters and old voters in the server's configuration.
    voters: (usize, usize),
    /// The end of the server's lease, in simulation time and not by the server's clock.
    lease_end: Option<Time>,
    is_erased: bool,
}

/// The recorded history of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Past {
    pub(super) arrows: Arrows,
    pub(super) client: Client,
    pub(super) commits: Commits,
    pub(super) notes: Vec<Note>,
    pub(super) splits: Vec<Split>,
    pub(super) marks: Vec<(Time, ServerId, LaneMark)>,
    pub(super) phases: Vec<Phase>,
    pub(super) elections: Vec<Election>,
    /// `timeline` and `ticks` are recorded only for a figure that draws them.
    pub(super) timeline: Option<TimelineRecorder>,
    pub(super) ticks: Option<Ticks>,
    /// Whether any server has ever had a configuration other than "all servers are voters".
    pub(super) has_non_voters: bool,
    before: Vec<Before>,
    records_seen: u64,
}

fn push_bounded<T>(list: &mut Vec<T>, item: T) {
    if list.len() == KEPT_MAX {
        list.remove(0);
    }
    list.push(item);
}

impl Timer {
    pub(super) fn new(server: ServerId, timer: ElectionTimer, now: Time, fired: bool) -> Self {
        let deadline_us = if fired { now } else { timer.deadline };
        Self { server, started_us: timer.started, deadline_us, ended_us: now, fired }
    }
}

impl Phase {
    pub(super) fn of(node: &Node, at_us: Time) -> Self {
        let term = node.server().map_or(node.durable().current_term, Server::current_term);
        Self { server: node.id(), at_us, term, role: node.server().map(role_name) }
    }
}

impl Before {
    fn of(node: &Node, now: Time) -> Self {
        let clock = node.clock();
        let lease_end = node.server().and_then(|up| up.lease_until(clock.shows(now))).map(|end| clock.shows_at(end));
        Self {
            phase: Phase::of(node, now),
            timer: node.election_timer(),
            ran_out: None,
            voters: voters_of(node),
            lease_end,
            is_erased: false,
        }
    }
}

impl Past {
    /// Records the changes since the previous call. Call it after every event and input.
    pub(super) fn observe(&mut self, world: &mut World) {
        for node in &world.servers()[self.before.len()..] {
            self.before.push(Before::of(node, world.now()));
            self.phases.push(Phase::of(node, world.now()));
        }
        for record in world.events_since(self.records_seen) {
            self.observe_record(world, &record.happening);
        }
        for node in world.servers() {
            self.observe_server(node, world.now());
            self.has_non_voters |= node.is_up() && voters_of(node) != (world.servers().len(), 0);
        }
        if let Some(timeline) = &mut self.timeline {
            timeline.observe(world);
        }
        if let Some(ticks) = &mut self.ticks {
            ticks.observe(world);
        }
        self.commits.observe(world);
        self.arrows.observe(world, self.records_seen);
        self.client.observe(world, self.records_seen, &mut self.arrows);
        self.records_seen = world.event_count();
    }

    /// Discards the history before the figure's start.
    pub(super) fn hide_before(&mut self, start: Time) {
        if start == Time::ZERO {
            return;
        }
        self.arrows.list.retain(|arrow| arrow.ends_us() >= start && arrow.to != CLIENT);
        self.arrows.is_cropped = false;
        self.client.hide_result();
        self.notes.retain(|note| note.at_us >= start);
        self.phases.clear();
        self.elections.clear();
        self.marks.retain(|mark| mark.0 >= start);
        for before in &self.before {
            self.phases.push(Phase { at_us: start, ..before.phase });
            if before.lease_end.is_some() {
                push_bounded(&mut self.marks, (start, before.phase.server, LaneMark::Lease));
            }
        }
        self.commits.hide_undone_removals();
    }

    pub(super) fn is_erased(&self, server: ServerId) -> bool {
        self.before[index_of(server)].is_erased
    }

    fn observe_server(&mut self, node: &Node, now: Time) {
        let present = &mut self.before[index_of(node.id())];
        let before = std::mem::replace(present, Before::of(node, now));
        let phase = present.phase;
        present.ran_out = before.ran_out.filter(|_| phase.role == Some(RoleName::PreCandidate));
        present.is_erased = before.is_erased && log_of(node).last_index() == Index::ZERO;
        // No event reports that a lease has expired. It may have expired just before the reply that renews it.
        let lease_continues = before.lease_end > Some(now) && present.lease_end.is_some();
        if let Some(end) = before.lease_end.filter(|_| !lease_continues) {
            push_bounded(&mut self.marks, (end.min(now), node.id(), LaneMark::LeaseEnded));
        }
        if present.lease_end.is_some() && !lease_continues {
            push_bounded(&mut self.marks, (now, node.id(), LaneMark::Lease));
        }
        if (phase.term, phase.role) != (before.phase.term, before.phase.role) {
            self.begin_phase(phase);
        }
        if phase.term > before.phase.term
            && let Some(timer) = before.timer
            && let Some(election) = self.election(phase.term)
        {
            let ran_out = before.ran_out.filter(|_| phase.role != Some(RoleName::Follower));
            election.timers.push(ran_out.unwrap_or_else(|| Timer::new(node.id(), timer, now, false)));
        }
    }

    fn begin_phase(&mut self, phase: Phase) {
        self.phases.push(phase);
        let is_over = |&at: &usize| self.phases[at + 1..].iter().any(|later| later.server == self.phases[at].server);
        if self.phases.len() > KEPT_MAX
            && let Some(oldest) = (0..KEPT_MAX).find(is_over)
        {
            self.phases.remove(oldest);
        }
    }

    fn election(&mut self, term: Term) -> Option<&mut Election> {
        self.elections.iter_mut().rfind(|election| election.term == term)
    }

    fn observe_record(&mut self, world: &World, event: &EventKind) {
        let (kind, server) = match *event {
            EventKind::Decision { server, ref event, .. } => return self.observe_decision(world, server, event),
            EventKind::Crashed { server, .. } => (NoteKind::Crashed, server),
            EventKind::Restarted { server } => (NoteKind::Restarted, server),
            EventKind::ClientRequested { client: PERSON, server, reads: false, .. } => (NoteKind::Write, server),
            EventKind::InputApplied { ref input } => match *input {
                Input::Cut { .. } | Input::Partition { .. } | Input::Wall { .. } => (NoteKind::Cut, CLIENT),
                Input::Heal {} | Input::Uncut { .. } => (NoteKind::Healed, CLIENT),
                Input::Propose { server: Some(server), .. } => (NoteKind::Write, server),
                Input::EditDisk { server, keep: Some(0), ref log, .. } if log.is_empty() => {
                    self.before[index_of(server)].is_erased = true;
                    return push_bounded(&mut self.marks, (world.now(), server, LaneMark::Erased));
                }
                _ => return,
            },
            _ => return,
        };
        if kind == NoteKind::Cut {
            self.splits.pop_if(|split| split.at_us == world.now());
            push_bounded(&mut self.splits, Split::of(world));
        }
        push_bounded(&mut self.notes, note(world, kind, server, 0));
    }

    fn observe_decision(&mut self, world: &World, server: ServerId, event: &Event) {
        let before = &mut self.before[index_of(server)];
        match *event {
            Event::ElectionTimedOut { .. } => {
                push_bounded(&mut self.marks, (world.now(), server, LaneMark::Timeout));
                before.ran_out = before.timer.map(|timer| Timer::new(server, timer, world.now(), true));
            }
            Event::ElectionNotStarted { .. } => {
                self.marks.pop_if(|mark| *mark == (world.now(), server, LaneMark::Timeout));
            }
            Event::BecameFollower { from: RoleName::Leader, reason, .. } => {
                let mark = if let StepDown::NoQuorum { .. } = reason { LaneMark::NoQuorum } else { LaneMark::Deposed };
                push_bounded(&mut self.marks, (world.now(), server, mark));
            }
            Event::ReadByLease { .. } => push_bounded(&mut self.marks, (world.now(), server, LaneMark::LeaseRead)),
            Event::ToldToTimeOut { .. } => before.ran_out = None,
            Event::ConfigurationInForce { .. } => before.voters = voters_of(&world.servers()[index_of(server)]),
            Event::BecameCandidate { term, .. } => {
                push_bounded(&mut self.notes, note(world, NoteKind::Candidate, server, term.0));
                if self.elections.last().is_none_or(|latest| latest.term < term) {
                    let mut down = Vec::new();
                    for node in world.servers().iter().filter(|node| !node.is_up()) {
                        down.push(node.id());
                    }
                    let election = Election { term, timers: Vec::new(), winner: None, contenders: 0, down };
                    push_bounded(&mut self.elections, election);
                }
                if let Some(election) = self.election(term)
                    && let Some(candidate) = world.servers()[index_of(server)].server()
                    && world.voters_connected_to(candidate).is_some_and(|tally| tally.reached())
                {
                    election.contenders += 1;
                }
            }
            Event::BecameLeader { term, .. } => {
                push_bounded(&mut self.notes, note(world, NoteKind::Elected, server, term.0));
                if let Some(election) = self.election(term) {
                    election.winner.get_or_insert(server);
                }
            }
            Event::Committed { to, reason: CommitReason::QuorumHolds { holders }, .. } => {
                let (voters, old_voters) = before.voters;
                let (copies, old) = (holders.voters.have, holders.old.map(|old| (old.have, old_voters)));
                let committed = note(world, NoteKind::Committed, server, to.0);
                push_bounded(&mut self.notes, Note { copies, voters, old, ..committed });
            }
            _ => {}
        }
    }
}

const fn note(world: &World, kind: NoteKind, server: ServerId, number: u64) -> Note {
    Note { kind, at_us: world.now(), server, number, copies: 0, voters: 0, old: None }
}

fn voters_of(node: &Node) -> (usize, usize) {
    let members = node.server().map(Server::configuration);
    members.map_or((0, 0), |members| (members.voters().len(), members.old_voters().map_or(0, <[_]>::len)))
}

const fn role_name(server: &Server) -> RoleName {
    match server.role() {
        Role::Follower { .. } => RoleName::Follower,
        Role::PreCandidate => RoleName::PreCandidate,
        Role::Candidate { .. } => RoleName::Candidate,
        Role::Leader(_) => RoleName::Leader,
    }
}
