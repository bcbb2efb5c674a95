//! The messages of a run, as arrows between lanes.

use raft_core::{AppendOutcome, Body, CommitReason, Event, Index, ServerId, Term, Time, VoteRefusal};
use raft_sim_world::{EventKind, Fate, InFlight, Input, Node, Record, World};
use serde::Serialize;

use super::commits::text_of;

/// The lane of the client.
pub(super) const CLIENT: ServerId = ServerId(0);
/// The most arrows, notes, phases and elections that are kept, each.
pub(super) const KEPT_MAX: usize = 300;
/// How long a heartbeat is kept after it ends, so that its reply is recognised.
const HEARTBEAT_KEPT_US: u64 = 100_000;

/// What a message says.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ArrowKind {
    /// A request for a vote.
    AskVote,
    /// A granted vote.
    Vote,
    /// Entries.
    Append,
    /// A part of a snapshot.
    Snapshot,
    /// A message without entries that matters: it is refused, or it serves a read or a repair.
    Check,
    /// A leader's request to take over (D§3.10).
    Transfer,
    /// A positive reply.
    Ack,
    /// A negative reply, to a server or to the client.
    Refusal,
    /// A heartbeat.
    Heartbeat,
    /// The reply to one.
    HeartbeatReply,
    /// The client's request.
    Request,
    /// The answer to the client.
    Answer,
    /// The question whether the receiver would vote for the sender (D§9.6).
    AskPreVote,
    /// A yes to that question.
    PreVote,
    /// A follower's request for the index at which it may answer a read (D§6.4).
    AskRead,
    /// The leader's reply with that index.
    MayRead,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Objection {
    /// The candidate's term is too old.
    Term,
    /// It has voted for another.
    Voted,
    /// It leads, or has just heard from a leader.
    Leader,
    /// Its own log is more up-to-date.
    Log,
}

/// A message between two lanes. Lane 0 is the client's.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Arrow {
    #[serde(skip)]
    id: u64,
    /// The record that made the server send it.
    #[serde(skip)]
    cause: Option<u64>,
    /// The first and the last record of what its receiver did with it.
    #[serde(skip)]
    handled_in: (u64, u64),
    /// Whether it is a heartbeat that nobody asked for and that changes nothing, or the reply to one.
    #[serde(skip)]
    pub(super) is_routine: bool,
    /// Whether it belongs to the client that retries, whose messages take time in the run.
    #[serde(skip)]
    pub(super) has_session: bool,
    /// What it says.
    pub kind: ArrowKind,
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's term.
    pub term: Term,
    /// When it leaves.
    pub sent_us: Time,
    /// When it would arrive.
    pub arrives_us: Time,
    /// When it is lost, if it is.
    pub lost_us: Option<Time>,
    /// When it was held on its way, if it was.
    pub held_us: Option<Time>,
    /// When it was released, delivered or dropped after that.
    pub released_us: Option<Time>,
    /// The client's request or answer, or the text of an append's last entry.
    pub text: String,
    /// The number of entries of an append.
    pub entries: usize,
    /// The last index that an acknowledgement covers.
    pub index: Index,
    /// The index and term of the entry before those of an append.
    pub previous: (Index, Term),
    /// Whether it belongs to the search for where two logs agree: a conflict, its append, or the next append.
    pub repairs: bool,
    /// Whether its receiver has learnt of a commit from it.
    pub tells_commit: bool,
    /// Why the vote is refused. A request for a vote has this if its receiver ignores it (D§4.2.3).
    pub objection: Option<Objection>,
    /// The leader that a refusal to the client names.
    pub leader: Option<ServerId>,
}

impl Arrow {
    pub(super) const fn new(kind: ArrowKind, [from, to]: [ServerId; 2], [sent_us, arrives_us]: [Time; 2]) -> Self {
        Self {
            id: 0,
            cause: None,
            handled_in: (0, 0),
            is_routine: false,
            has_session: false,
            kind,
            from,
            to,
            term: Term::ZERO,
            sent_us,
            arrives_us,
            lost_us: None,
            held_us: None,
            released_us: None,
            text: String::new(),
            entries: 0,
            index: Index::ZERO,
            previous: (Index::ZERO, Term::ZERO),
            repairs: false,
            tells_commit: false,
            objection: None,
            leader: None,
        }
    }

    pub(super) fn shown(&self, hides_terms: bool) -> Self {
        let is_told = |&why: &Objection| match self.kind {
            ArrowKind::Refusal => !(hides_terms && why == Objection::Term),
            kind => kind == ArrowKind::AskVote && why == Objection::Leader,
        };
        let term = if hides_terms { Term(1) } else { self.term };
        Self { term, objection: self.objection.filter(is_told), ..self.clone() }
    }

    pub(super) fn ends_us(&self) -> Time {
        self.lost_us.unwrap_or(self.arrives_us)
    }

    fn end_hold(&mut self, now: Time) {
        if self.held_us.is_some() {
            self.released_us.get_or_insert(now);
        }
    }

    /// Makes this the reply to an append. A heartbeat that is refused is no longer routine.
    fn reply_to(&mut self, append: Option<&mut Self>, outcome: AppendOutcome) -> ArrowKind {
        if let AppendOutcome::Success { match_index } = outcome {
            if let Some(heartbeat) = append.filter(|append| append.kind == ArrowKind::Heartbeat) {
                self.is_routine = heartbeat.is_routine;
                return ArrowKind::HeartbeatReply;
            }
            self.index = match_index;
            return ArrowKind::Ack;
        }
        self.repairs = matches!(outcome, AppendOutcome::Conflict { .. });
        if let Some(append) = append {
            append.repairs |= self.repairs;
            append.is_routine = false;
            if append.kind == ArrowKind::Heartbeat {
                append.kind = ArrowKind::Check;
            }
        }
        ArrowKind::Refusal
    }
}

/// The latest arrows of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Arrows {
    pub(super) list: Vec<Arrow>,
    /// Whether earlier ones had to make room.
    pub(super) is_cropped: bool,
}

impl Arrows {
    pub(super) fn push(&mut self, arrow: Arrow) {
        if self.list.len() == KEPT_MAX {
            self.is_cropped |= !self.list.remove(0).is_routine;
        }
        self.list.push(arrow);
    }

    /// Takes in the records after the given one.
    pub(super) fn observe(&mut self, world: &World, records_seen: u64) {
        // `heal` and `restart` let every leader send heartbeats, which the author has not asked to see.
        let mut implied_heartbeats = 0;
        // For a leader of the initial state, `heartbeat` stands for its first ones.
        let mut is_asked_for = world.now() == Time::ZERO;
        for Record { number, cause, happening, .. } in world.events_since(records_seen) {
            match happening {
                EventKind::InputApplied { input } => {
                    is_asked_for = matches!(input, Input::Heartbeat { .. }) && implied_heartbeats == 0;
                    implied_heartbeats = match input {
                        Input::Heal {} | Input::Uncut { .. } | Input::Restart { .. } => leaders(world),
                        _ => implied_heartbeats.max(1) - 1,
                    };
                }
                EventKind::Sent { label } | EventKind::Duplicated { label, .. } => {
                    if let Some(flight) = world.messages().find(|flight| flight.id() == label.message) {
                        let mut arrow = arrow_of(world, flight, self.handled_in(*cause));
                        arrow.cause = *cause;
                        arrow.is_routine &= !is_asked_for;
                        self.push(arrow);
                    }
                }
                EventKind::Delivered { label } => {
                    if let Some(arrow) = self.of_message(label.message) {
                        arrow.handled_in = (*number, *number);
                        // An input can deliver a message at once, even a held one.
                        arrow.arrives_us = world.now();
                        arrow.end_hold(world.now());
                    }
                }
                EventKind::Decision { event, .. } => self.observe_decision(records_seen, *number, *cause, event),
                EventKind::Held { label } => {
                    if let Some(arrow) = self.of_message(label.message) {
                        (arrow.held_us, arrow.released_us, arrow.is_routine) = (Some(world.now()), None, false);
                    }
                }
                EventKind::Released { label } => {
                    if let Some(arrow) = self.of_message(label.message) {
                        arrow.end_hold(world.now());
                    }
                }
                EventKind::Lost { label, .. } | EventKind::Blocked { label, .. } => {
                    if let Some(arrow) = self.of_message(label.message) {
                        arrow.lost_us = Some(world.now());
                        arrow.end_hold(world.now());
                    }
                }
                _ => {}
            }
        }
        self.follow_flights(world);
    }

    fn observe_decision(&mut self, records_seen: u64, number: u64, cause: Option<u64>, event: &Event) {
        // An earlier cause has only set a timer or begun a save.
        let Some(arrow) = self.handled_in(cause.filter(|&cause| cause > records_seen)) else { return };
        arrow.handled_in.1 = number;
        arrow.tells_commit |= matches!(event, Event::Committed { reason: CommitReason::LeaderCommitted { .. }, .. });
        if let Event::VoteRefused { reason, .. } | Event::PreVoteRefused { reason, .. } = event {
            arrow.objection = match reason {
                VoteRefusal::OlderTerm { .. } => Some(Objection::Term),
                VoteRefusal::AlreadyVoted { .. } => Some(Objection::Voted),
                VoteRefusal::LeaderAlive { .. } => Some(Objection::Leader),
                VoteRefusal::OwnLogNewer { .. } => Some(Objection::Log),
                VoteRefusal::LeaseMayRun { .. } | VoteRefusal::NotAVoter => None,
            };
        }
        // Nothing happens on a lane without a visible reason. The reply to a heartbeat can overtake that to an append.
        if let Event::TermAdopted { .. }
        | Event::BecameFollower { .. }
        | Event::Committed { reason: CommitReason::QuorumHolds { .. }, .. } = event
        {
            arrow.is_routine = false;
            let arrival = if arrow.kind == ArrowKind::HeartbeatReply { arrow.cause } else { cause };
            if let Some(&mut Arrow { kind: ArrowKind::Heartbeat, from, sent_us, .. }) = self.handled_in(arrival) {
                self.show_heartbeats(from, sent_us);
            }
        }
    }

    /// Shows a whole round with its replies. One heartbeat alone would seem to be all that the leader sent.
    fn show_heartbeats(&mut self, leader: ServerId, at: Time) {
        let is_of_round = |arrow: &Arrow| arrow.from == leader && arrow.sent_us == at;
        for place in 0..self.list.len() {
            let Arrow { is_routine, cause, .. } = self.list[place];
            if is_routine
                && (is_of_round(&self.list[place]) || self.handled_in(cause).is_some_and(|one| is_of_round(one)))
            {
                self.list[place].is_routine = false;
            }
        }
    }

    fn follow_flights(&mut self, world: &World) {
        let now = world.now();
        for flight in world.messages() {
            if let Some(arrow) = self.of_message(flight.id()) {
                // A held message rests where it is.
                let rested_us = flight.held_at().map_or(0, |held_at| now.since(held_at));
                arrow.arrives_us = flight.arrives_at().plus(rested_us);
                arrow.lost_us = matches!(flight.fate(), Fate::Lost | Fate::Blocked { .. }).then(|| flight.ends_at());
            }
        }
        self.list.retain(|arrow| !arrow.is_routine || now.since(arrow.arrives_us) < HEARTBEAT_KEPT_US);
    }

    fn of_message(&mut self, id: u64) -> Option<&mut Arrow> {
        self.list.iter_mut().rfind(|arrow| arrow.id == id)
    }

    /// The arrow whose arrival a record belongs to.
    fn handled_in(&mut self, record: Option<u64>) -> Option<&mut Arrow> {
        let record = record?;
        self.list.iter_mut().rfind(|arrow| (arrow.handled_in.0..=arrow.handled_in.1).contains(&record))
    }
}

fn leaders(world: &World) -> usize {
    world.servers().iter().filter_map(Node::server).filter(|server| server.is_leader()).count()
}

/// The arrow of a message. `cause` is the one whose arrival made the server send it.
fn arrow_of(world: &World, flight: &InFlight, cause: Option<&mut Arrow>) -> Arrow {
    let message = flight.message();
    let mut arrow = Arrow::new(ArrowKind::Check, [message.from, message.to], [flight.sent_at(), flight.arrives_at()]);
    (arrow.id, arrow.term) = (flight.id(), message.term);
    arrow.kind = match &message.body {
        Body::RequestVote { .. } => ArrowKind::AskVote,
        Body::PreVote { .. } => ArrowKind::AskPreVote,
        Body::RequestVoteReply { vote_granted: true } => ArrowKind::Vote,
        Body::PreVoteReply { vote_granted: true, .. } => ArrowKind::PreVote,
        Body::RequestVoteReply { .. } | Body::PreVoteReply { .. } | Body::ReadIndexReply { read_index: None, .. } => {
            arrow.objection = cause.and_then(|request| request.objection);
            ArrowKind::Refusal
        }
        Body::AppendEntries { prev_log_index, prev_log_term, entries, .. } => {
            arrow.previous = (*prev_log_index, *prev_log_term);
            arrow.repairs = cause.is_some_and(|reply| reply.repairs && reply.from == message.to);
            if let Some(last) = entries.payloads().last() {
                (arrow.text, arrow.entries) = (text_of(last), entries.len());
                ArrowKind::Append
            } else if !world.has_pending_reads() && !arrow.repairs {
                arrow.is_routine = true;
                ArrowKind::Heartbeat
            } else {
                ArrowKind::Check
            }
        }
        Body::AppendEntriesReply { outcome, .. } => arrow.reply_to(cause, *outcome),
        Body::InstallSnapshot { .. } => ArrowKind::Snapshot,
        // Only its term says that the snapshot of a deposed leader is refused.
        Body::InstallSnapshotReply { .. } if cause.is_some_and(|part| part.term < message.term) => ArrowKind::Refusal,
        Body::InstallSnapshotReply { .. } => ArrowKind::Ack,
        Body::ReadIndexReply { .. } => ArrowKind::MayRead,
        Body::ReadIndex { .. } => ArrowKind::AskRead,
        Body::TimeoutNow => ArrowKind::Transfer,
    };
    arrow
}
