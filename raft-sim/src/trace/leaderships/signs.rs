//! Reduces the lines of any format to what they show about the leadership.

use raft_core::{ServerId, Term};

use super::Place;
use crate::trace::{Clue, Content, Event, ServerRole, Stated, Statement, Trace, TraceEvent};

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
    Follows(Option<Term>),
    Candidate(Option<Term>),
    Voted(Term),
    Lost(Option<ServerId>),
    Clue(Clue, Option<ServerId>),
}

/// Passes all signs of a trace to `take`, in order.
pub(super) fn for_each(trace: &Trace, mut take: impl FnMut(Place, ServerId, Sign)) {
    let is_log = !trace.statements.is_empty();
    let mut statements = trace.statements.iter().peekable();
    for (position, event) in trace.events().enumerate() {
        let place = Place { position, at_us: event.at, source: event.source };
        let Some(server) = event.server else { continue };
        if position == 0 && !is_log && starts_empty(trace) {
            take(place, server, Sign::Started { fresh: true });
        }
        while let Some(stated) = statements.next_if(|stated| stated.position <= position) {
            of_statement(trace, stated, event).into_iter().for_each(|sign| take(place, stated.writer, sign));
        }
        // Statements have the roles and terms, and also those that change no state.
        let sign = of_event(event).filter(|sign| !is_log || matches!(sign, Sign::Vanished | Sign::Stopped));
        let is_about_others = is_log && matches!(event.fact, Some(TraceEvent::StepDown(_)));
        sign.filter(|_| !is_about_others).into_iter().for_each(|sign| take(place, server, sign));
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
    let is_pre_candidate = || trace.text(stated.position).is_some_and(|text| text.contains("became pre-candidate"));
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
        Statement::Became(ServerRole::Follower, _) if is_pre_candidate() => Sign::Clue(Clue::Campaign, None),
        Statement::Became(ServerRole::Follower, term) => Sign::Follows(term),
        Statement::Became(ServerRole::Down, _) => Sign::Stopped,
        Statement::Voted(_, term) => Sign::Voted(term),
        Statement::VoteFrom(..) => return None,
        Statement::LeaderIs(leader, term) => Sign::Names(leader, term.and_then(known)),
        Statement::LeaderLost(leader, _) => Sign::Lost(leader),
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
