//! Reduces the lines of any format to what they show about the leadership.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{ServerId, Term};

use super::Place;
use crate::trace::convert::details::{self, Route};
use crate::trace::{Clue, Content, Event, Format, Proof, ServerRole, Stated, Statement, Trace, TraceEvent};

/// What a server's line shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sign {
    /// Its process runs. This follows the other signs of each line.
    Alive,
    /// It starts. `fresh` is true if its term shows a new cluster.
    Started {
        fresh: bool,
    },
    /// Nothing is known about it until it starts again.
    Vanished,
    Stopping,
    Stopped,
    Panicked,
    /// It wins an election.
    Elected(Option<Term>),
    /// It names a leader, which may be itself.
    Names(ServerId, Option<Term>),
    /// The event is assumed from a line of another server, which names it as the leader.
    IsNamed(Option<Term>),
    /// It has heard by gossip that this server was elected.
    HeardOf(ServerId),
    Proves(Proof, Option<Term>),
    Follows(Option<Term>),
    /// It follows again after a Pre-Vote, with this election timeout in microseconds.
    Returns(Option<Term>, u64),
    /// It starts a Pre-Vote.
    PreCandidate(Option<Term>),
    Candidate(Option<Term>),
    Voted(ServerId, Term),
    Lost(Option<ServerId>),
    /// It leaves a term that this server has led.
    Led(ServerId, Term),
    Clue(Clue, Option<ServerId>),
    /// It opens a route of NATS, or loses one to a server that the line may name.
    Opened(Route),
    Closed(Route, Option<ServerId>),
    /// It logs an error without a known meaning. The number identifies the message.
    Error(u64),
}

/// The servers whose lines nothing orders among those of the others, because they have no times.
pub(super) fn unordered(trace: &Trace) -> Vec<ServerId> {
    if trace.untimed.is_empty() {
        return Vec::new();
    }
    // For each server: whether a line has a time, and the number of its lines.
    let (mut servers, mut files) = (BTreeMap::<ServerId, (bool, usize)>::new(), BTreeSet::new());
    for (server, event) in
        trace.events().filter(|event| !event.assumed).filter_map(|event| Some((event.server?, event)))
    {
        let (has_time, lines) = servers.entry(server).or_default();
        (*has_time, *lines) = (*has_time || trace.has_time(event.source), *lines + 1);
        files.insert(event.source.file);
    }
    let Some((&longest, &(any_time, _))) = servers.iter().max_by_key(|&(_, &rank)| rank) else { return Vec::new() };
    let has_all_terms = matches!(trace.format, Format::EtcdLog | Format::Kraft);
    let is_ordered = |server: ServerId, has_time: bool| {
        has_time || (!any_time && (files.len() == 1 || has_all_terms || server == longest))
    };
    servers
        .into_iter()
        .filter(|&(server, (has_time, _))| !is_ordered(server, has_time))
        .map(|(server, _)| server)
        .collect()
}

/// Passes the signs of all servers but those `left_out` to `take`, in order.
pub(super) fn for_each(trace: &Trace, left_out: &[ServerId], mut take: impl FnMut(Place, ServerId, Sign)) {
    let mut take = |place, server, sign| {
        if !left_out.contains(&server) {
            take(place, server, sign);
        }
    };
    let is_log = !trace.statements.is_empty();
    let mut statements = trace.statements.iter().peekable();
    for (position, event) in trace.events().enumerate() {
        let place = Place { position, at_us: event.at, source: event.source };
        let Some(server) = event.server else { continue };
        if position == 0 && !is_log && starts_empty(trace) {
            take(place, server, Sign::Started { fresh: true });
        }
        let is_stated = statements.peek().is_some_and(|stated| stated.position <= position);
        if is_log && !is_stated && event.fact.is_none() {
            trace
                .text(position)
                .and_then(details::error)
                .into_iter()
                .for_each(|key| take(place, server, Sign::Error(key)));
        }
        let mut has_started = false;
        while let Some(stated) = statements.next_if(|stated| stated.position <= position) {
            has_started |= matches!(stated.statement, Statement::Started(_));
            of_statement(trace, stated, event).into_iter().for_each(|sign| take(place, stated.writer, sign));
        }
        // Statements have the roles and terms, and also those that change no state.
        let sign = of_event(event).filter(|sign| !is_log || matches!(sign, Sign::Vanished | Sign::Stopped));
        let is_about_others = is_log && matches!(event.fact, Some(TraceEvent::StepDown(_)));
        // The assumed crash that a start implies has preceded it.
        sign.filter(|_| !is_about_others && !has_started).into_iter().for_each(|sign| take(place, server, sign));
        if !event.assumed {
            take(place, server, Sign::Alive);
        }
    }
}

/// Whether the trace begins with the start of its cluster.
fn starts_empty(trace: &Trace) -> bool {
    let first = trace.events().find_map(|event| match &event.fact {
        Some(TraceEvent::Begin(_, begin)) => Some(begin.term.0 <= 1 && !begin.leads),
        Some(TraceEvent::Term(_, term)) => Some(term.0 <= 1),
        _ => None,
    });
    first.unwrap_or(trace.content == Content::Full)
}

fn known(term: Term) -> Option<Term> {
    (term != Term::ZERO).then_some(term)
}

fn of_statement(trace: &Trace, stated: &Stated, event: &Event) -> Option<Sign> {
    let text = trace.text(stated.position).unwrap_or_default();
    Some(match stated.statement {
        Statement::Started(term) => Sign::Started { fresh: term.is_some_and(|term| term.0 <= 1) },
        Statement::Stopping => Sign::Stopping,
        Statement::Panicked => Sign::Panicked,
        Statement::Became(ServerRole::Leader, term) => match event.fact {
            // The converter may know the term from an earlier line.
            Some(TraceEvent::Leader(_, of_event)) => Sign::Elected(term.or(known(of_event))),
            _ => Sign::Elected(term),
        },
        Statement::Became(ServerRole::Candidate, term) => Sign::Candidate(term),
        // A pre-candidate counts as a follower elsewhere.
        Statement::Became(ServerRole::Follower, term) if details::starts_pre_vote(text) => Sign::PreCandidate(term),
        Statement::Became(ServerRole::Follower, term) => {
            details::timeout_us(text).map_or(Sign::Follows(term), |timeout_us| Sign::Returns(term, timeout_us))
        }
        Statement::Became(ServerRole::Down, _) => Sign::Stopped,
        Statement::Voted(candidate, term) => Sign::Voted(candidate, term),
        Statement::VoteFrom(..) => return None,
        Statement::Proves(proof, term) => Sign::Proves(proof, term),
        Statement::LeaderIs(leader, _) if details::is_gossip(text) => Sign::HeardOf(leader),
        Statement::LeaderIs(leader, term) => Sign::Names(leader, term.and_then(known)),
        Statement::LeaderLost(leader, _) => Sign::Lost(leader),
        Statement::Led(leader, term) => Sign::Led(leader, term),
        Statement::Clue(Clue::Campaign, _) if details::wins_pre_vote(text) => return None,
        Statement::Clue(Clue::Connected, _) => Sign::Opened(details::route(text)?),
        Statement::Clue(Clue::FailedContact, other) => {
            details::route(text).map_or(Sign::Clue(Clue::FailedContact, other), |route| Sign::Closed(route, other))
        }
        Statement::Clue(clue, other) => Sign::Clue(clue, other),
    })
}

fn of_event(event: &Event) -> Option<Sign> {
    Some(match *event.fact.as_ref()? {
        TraceEvent::Begin(server, ref begin) if begin.leads => Sign::Names(server, known(begin.term)),
        TraceEvent::Leader(_, term) if event.assumed => Sign::IsNamed(known(term)),
        TraceEvent::Leader(_, term) => Sign::Elected(known(term)),
        TraceEvent::Crash(..) | TraceEvent::StepDown(_) if event.assumed => Sign::Vanished,
        TraceEvent::Crash(..) => Sign::Stopped,
        TraceEvent::Restart(..) => Sign::Started { fresh: false },
        TraceEvent::Term(_, term) if !event.assumed => Sign::Follows(known(term)),
        TraceEvent::StepDown(_) => Sign::Follows(None),
        TraceEvent::Candidate(_) => Sign::Candidate(None),
        TraceEvent::Send { to, kind: Some(ref kind), .. } if is_timeout_now(kind) => {
            Sign::Clue(Clue::Transfer, Some(to))
        }
        _ => return None,
    })
}

fn is_timeout_now(kind: &str) -> bool {
    ["TimeoutNow", "timeout_now", "MsgTimeoutNow", "TimeoutNowRequest"]
        .iter()
        .any(|name| kind.eq_ignore_ascii_case(name))
}
