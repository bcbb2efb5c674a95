//! The messages of a run, as arrows between lanes.

use raft_core::{AppendOutcome, Body, CommitReason, Event, Index, ServerId, Term, Time, VoteRefusal};
use raft_sim_world::{EventKind, Fate, InFlight, Input, Node, Record, World};
use serde::Serialize;

use super::commits::text_of;

/// The pseudo server id of the client's lane.
pub(super) const CLIENT: ServerId = ServerId(0);
/// The maximum length of each list of arrows, notes, phases or elections. The oldest items are dropped.
pub(super) const KEPT_MAX: usize = 300;
/// How long a heartbeat's arrow is kept after it arrives, so that the heartbeat's reply can be matched to it.
const HEARTBEAT_KEPT_US: u64 = 100_000;

/// The kind of message that an arrow shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ArrowKind {
    /// A request for a vote.
    AskVote,
    /// A granted vote.
    Vote,
    /// An AppendEntries request with entries.
    Append,
    /// A chunk of a snapshot.
    Snapshot,
    /// An empty AppendEntries request that is worth drawing: it is refused, or it serves a read or a log repair.
    Check,
    /// TimeoutNow, which transfers leadership (D§3.10).
    Transfer,
    /// A positive reply.
    Ack,
    /// A negative reply, to a server or to the client.
    Refusal,
    /// A heartbeat.
    Heartbeat,
    /// The reply to a heartbeat.
    HeartbeatReply,
    /// The client's request.
    Request,
    /// The answer to the client.
    Answer,
    /// A Pre-Vote request (D§9.6).
    AskPreVote,
    /// A granted Pre-Vote.
    PreVote,
    /// A follower's request for the index at which it may answer a read (D§6.4).
    AskRead,
    /// The leader's reply to `AskRead`, with the read index.
    MayRead,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Objection {
    /// The candidate's term is too old.
    Term,
    /// The voter has already voted for another candidate.
    Voted,
    /// The voter is the leader, or has just heard from a leader.
    Leader,
    /// The voter's log is more up-to-date than the candidate's.
    Log,
}

/// A message, drawn between two lanes. Each server has a lane, and lane 0 is the client's.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Arrow {
    #[serde(skip)]
    id: u64,
    /// The number of the event record that caused this message.
    #[serde(skip)]
    cause: Option<u64>,
    /// The numbers of the first and last event record of the receiver's handling of this message.
    #[serde(skip)]
    handled_in: (u64, u64),
    /// Whether this is a heartbeat that the script did not request and that changes nothing, or the reply to one.
    #[serde(skip)]
    pub(super) is_routine: bool,
    /// Whether the message is to or from a client with a session. Only that client's messages take simulated time.
    #[serde(skip)]
    pub(super) has_session: bool,
    /// The kind of message.
    pub kind: ArrowKind,
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's term.
    pub term: Term,
    /// The time of sending.
    pub sent_us: Time,
    /// The time of arrival, or the planned one if the message is lost.
    pub arrives_us: Time,
    /// The time at which the message is lost, if it is.
    pub lost_us: Option<Time>,
    /// The time at which the message was held in flight, if it was.
    pub held_us: Option<Time>,
    /// The time at which the held message was released, delivered or dropped.
    pub released_us: Option<Time>,
    /// The client's request or answer, or the text of an append's last entry.
    pub text: String,
    /// The number of entries of an append.
    pub entries: usize,
    /// The last index that an acknowledgement covers.
    pub index: Index,
    /// The prevLogIndex and prevLogTerm of an append.
    pub previous: (Index, Term),
    /// Whether the message is part of a log repair: a rejected append, the conflict reply, or the next append.
    pub repairs: bool,
    /// Whether the message advanced the receiver's commit index.
    pub tells_commit: bool,
    /// Why the vote is refused. Also set on the vote request, which the receiver may ignore (D§4.2.3).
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
        let is_shown = |&why: &Objection| match self.kind {
            ArrowKind::Refusal => !(hides_terms && why == Objection::Term),
            kind => kind == ArrowKind::AskVote && why == Objection::Leader,
        };
        let term = if hides_terms { Term(1) } else { self.term };
        Self { term, objection: self.objection.filter(is_shown), ..self.clone() }
    }

    pub(super) fn ends_us(&self) -> Time {
        self.lost_us.unwrap_or(self.arrives_us)
    }

    fn end_hold(&mut self, now: Time) {
        if self.held_us.is_some() {
            self.released_us.get_or_insert(now);
        }
    }

    /// Returns the kind of this reply to `append`, and updates both arrows. A refused heartbeat is no longer routine,
    /// so it is drawn.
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
    /// Whether older arrows, other than routine heartbeats, were dropped because the list was full.
    pub(super) is_cropped: bool,
}

impl Arrows {
    pub(super) fn push(&mut self, arrow: Arrow) {
        if self.list.len() == KEPT_MAX {
            self.is_cropped |= !self.list.remove(0).is_routine;
        }
        self.list.push(arrow);
    }

    /// Updates the arrows from the event records after number `records_seen`.
    pub(super) fn observe(&mut self, world: &World, records_seen: u64) {
        // `heal` and `restart` make every leader send heartbeats. They stay hidden: the author did not ask for them.
        let mut implied_heartbeats = 0;
        // A leader in the initial state sends heartbeats at time 0. Draw them as if the script had asked for them.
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
        // Find the message that caused this event. Ignore one that arrived in an earlier call: it caused the event only
        // indirectly, through a timer or a disk write.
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
        // Draw even a heartbeat if it changes a term, a role or the commit index, so that the change has a visible
        // cause. A heartbeat reply can commit an entry when it overtakes the reply to an append.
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

    /// Shows all heartbeats that `leader` sent at `at`, with their replies. Drawing just one would suggest that the
    /// other followers got none.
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
                // A held message does not move, so its arrival is delayed by the time it has been held.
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

    /// Finds the arrow whose delivery produced the given event record.
    fn handled_in(&mut self, record: Option<u64>) -> Option<&mut Arrow> {
        let record = record?;
        self.list.iter_mut().rfind(|arrow| (arrow.handled_in.0..=arrow.handled_in.1).contains(&record))
    }
}

fn leaders(world: &World) -> usize {
    world.servers().iter().filter_map(Node::server).filter(|server| server.is_leader()).count()
}

/// Builds the arrow of a message. `cause` is the arrow whose delivery made the server send this message.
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
        // The reply has no success flag. Only its higher term shows that a deposed leader's snapshot was refused.
        Body::InstallSnapshotReply { .. } if cause.is_some_and(|part| part.term < message.term) => ArrowKind::Refusal,
        Body::InstallSnapshotReply { .. } => ArrowKind::Ack,
        Body::ReadIndexReply { .. } => ArrowKind::MayRead,
        Body::ReadIndex { .. } => ArrowKind::AskRead,
        Body::TimeoutNow => ArrowKind::Transfer,
    };
    arrow
}
