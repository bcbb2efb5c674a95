//! The client of a figure: its latest request, and its arrows.

use raft_core::{Event, Rejected, ServerId, Time};
use raft_sim_world::internal::{DIRECT, PERSON, Which, index_of};
use raft_sim_world::{EventKind, Input, InputError, RequestMessage, RequestStatus, UserRequest, World};
use serde::Serialize;

use super::arrows::{Arrow, ArrowKind, Arrows, CLIENT};

/// The client's latest request.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Request {
    /// A write such as `x=1`, or a read such as `x?`.
    pub text: String,
    /// The server that was asked last.
    pub server: ServerId,
    /// `OK`, or the result of the read. Set as soon as the server sends the answer.
    pub answer: Option<String>,
    /// Whether the server refused the request. The client then tries no other server.
    pub refused: bool,
    /// The leader that the refusal names.
    pub leader: Option<ServerId>,
    /// Whether the leader allowed this read because it holds a lease.
    pub by_lease: bool,
}

/// Tracks the client's requests during a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Client {
    pub(super) request: Option<Request>,
    /// The client id and sequence number of `request`. `None` if the request was refused.
    latest: Option<Which>,
    /// For each of [`World::user_requests`], the last message that was drawn and the time it was sent.
    drawn: Vec<(RequestMessage, Time)>,
}

/// Whether an error is a server's answer to a client, which a figure draws.
pub(super) const fn is_refusal(error: &InputError) -> bool {
    matches!(error, InputError::Refused { why: Rejected::NotLeader { .. } | Rejected::TransferUnderWay { .. }, .. })
}

impl Client {
    /// Processes the event records after number `records_seen`, and removes finished requests from the world.
    pub(super) fn observe(&mut self, world: &mut World, records_seen: u64, arrows: &mut Arrows) {
        for record in world.events_since(records_seen) {
            match &record.happening {
                EventKind::ClientRequested { client: PERSON, .. }
                | EventKind::InputApplied {
                    input: Input::Propose { server: Some(_), .. } | Input::Read { server: Some(_), .. },
                } => self.begin_request(world, arrows),
                EventKind::ClientAnswered { client: PERSON, server, .. } => {
                    answer_arrives(world.now(), *server, arrows)
                }
                EventKind::Decision { event: Event::ReadByLease { asked_by, .. }, .. } => {
                    if let Some(request) = self.request.as_mut().filter(|request| request.answer.is_none()) {
                        request.by_lease |= request.server == *asked_by && request.text.ends_with('?');
                    }
                }
                EventKind::InputRefused { input, .. } => self.refuse(world, input, record.number, arrows),
                _ => {}
            }
        }
        let mut at = 0;
        while let Some((request, drawn)) = world.user_requests().get(at).zip(self.drawn.get_mut(at)) {
            let message = (request.message, request.sent_us);
            if std::mem::replace(drawn, message) != message {
                self.draw(world, request, request.message, arrows);
            }
            if request.status == RequestStatus::Waiting {
                at += 1;
            } else {
                self.drawn.remove(at);
                world.remove_user_request(at);
            }
        }
        // A request is lost if its server is down when it arrives.
        for arrow in arrows.list.iter_mut().filter(|arrow| arrow.from == CLIENT && arrow.arrives_us > world.now()) {
            arrow.lost_us = (!world.servers()[index_of(arrow.to)].is_up()).then_some(arrow.arrives_us);
        }
    }

    /// Clears the latest request if it has been answered or refused.
    pub(super) fn hide_result(&mut self) {
        self.request.take_if(|request| request.answer.is_some() || request.refused);
    }

    fn begin_request(&mut self, world: &World, arrows: &mut Arrows) {
        let Some(request) = world.user_requests().get(self.drawn.len()) else { return };
        let text = question(&request.text, request.reads);
        self.request =
            Some(Request { text, server: request.server, answer: None, refused: false, leader: None, by_lease: false });
        self.latest = Some((request.client, request.sequence));
        self.drawn.push((RequestMessage::Request, world.now()));
        self.draw(world, request, RequestMessage::Request, arrows);
    }

    fn draw(&mut self, world: &World, request: &UserRequest, message: RequestMessage, arrows: &mut Arrows) {
        let (kind, text) = match message {
            RequestMessage::Request => (ArrowKind::Request, question(&request.text, request.reads)),
            RequestMessage::Refusal => (ArrowKind::Refusal, String::new()),
            RequestMessage::Answer => (ArrowKind::Answer, answer(world, request)),
            _ => return,
        };
        if let Some(latest) = self.request.as_mut().filter(|latest| latest.answer.is_none())
            && self.latest == Some((request.client, request.sequence))
        {
            latest.server = request.server;
            latest.answer = (kind == ArrowKind::Answer).then(|| text.clone());
        }
        let mut arrow = direct_arrow(world, kind, request.server, text);
        arrow.leader = request.leader;
        if request.client != DIRECT {
            (arrow.sent_us, arrow.arrives_us) = (request.sent_us, request.arrives_us);
            arrow.has_session = true;
        }
        arrows.push(arrow);
    }

    fn refuse(&mut self, world: &World, input: &Input, record: u64, arrows: &mut Arrows) {
        let (Input::Propose { value: text, .. } | Input::Read { key: text, .. }) = input else { return };
        let error = world.input_error(record).filter(|error| is_refusal(error));
        let Some(&InputError::Refused { server, why }) = error else { return };
        let text = question(text, matches!(input, Input::Read { .. }));
        arrows.push(direct_arrow(world, ArrowKind::Request, server, text.clone()));
        let leader = if let Rejected::NotLeader { leader } = why { leader } else { None };
        let mut refusal = direct_arrow(world, ArrowKind::Refusal, server, String::new());
        refusal.leader = leader;
        arrows.push(refusal);
        self.request = Some(Request { text, server, answer: None, refused: true, leader, by_lease: false });
        self.latest = None;
    }
}

/// Ends an answer's arrow now. Two simultaneous answers share one arrow, which ends when the first arrives.
fn answer_arrives(now: Time, server: ServerId, arrows: &mut Arrows) {
    let is_in_flight = |arrow: &Arrow| {
        arrow.has_session && (arrow.kind, arrow.from) == (ArrowKind::Answer, server) && arrow.arrives_us >= now
    };
    if let Some(arrow) = arrows.list.iter_mut().filter(|arrow| is_in_flight(arrow)).min_by_key(|arrow| arrow.arrives_us)
    {
        arrow.arrives_us = now;
    }
}

fn question(text: &str, reads: bool) -> String {
    [text, if reads { "?" } else { "" }].concat()
}

/// The text of the answer that a server sends now. Until it arrives, a read's value is only in the event records.
fn answer(world: &World, request: &UserRequest) -> String {
    if !request.reads {
        return "OK".to_owned();
    }
    let values = world.events_since(0).filter_map(|record| match &record.happening {
        EventKind::ReadAnswered { server, key, value, .. } if *server == request.server && *key == request.text => {
            Some(value)
        }
        _ => None,
    });
    let value = if request.status == RequestStatus::Answered { Some(&request.value) } else { values.last() };
    [&request.text, "=", value.and_then(Option::as_deref).unwrap_or("∅")].concat()
}

/// Builds a client arrow that starts or ends at the server now. Such a message takes no simulated time, but is drawn
/// with the minimum network delay.
fn direct_arrow(world: &World, kind: ArrowKind, server: ServerId, text: String) -> Arrow {
    let (now, delay_us) = (world.now(), world.options().delay_us_min);
    let mut arrow = if kind == ArrowKind::Request {
        Arrow::new(kind, [CLIENT, server], [Time(now.since(Time(delay_us))), now])
    } else {
        Arrow::new(kind, [server, CLIENT], [now, now.plus(delay_us)])
    };
    arrow.text = text;
    arrow
}
