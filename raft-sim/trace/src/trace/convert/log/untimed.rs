//! Lines without a time. Each lies between two lines that have one, and gets a time only to have a place in the order.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Term;

use super::line::{Line, NameId, Timed};
use super::names::Names;
use super::order::by_server;
use super::times::UNTIMED_STEP_US;
use crate::trace::convert::time::SECOND_US;
use crate::trace::statement::Untimed;
use crate::trace::{Clue, Proof, ServerRole, Source, Statement};

/// The lines of one time without a leader are closer together than this.
const ELECTION_GAP_US: u64 = 30 * SECOND_US;

/// A line with a time that shows an election, or that ends one.
#[derive(Clone, Copy)]
struct Election {
    time_us: u64,
    source: Source,
    writer: Option<NameId>,
    is_won: bool,
}

fn has_time(line: &Line) -> bool {
    line.timed != Timed::Not
}

/// Takes lines in order by server. Returns those without a time, in the order of the files.
pub(super) fn place(lines: &mut [Line], names: &mut Names) -> Vec<Untimed> {
    let mut found = Vec::new();
    if lines.iter().all(has_time) {
        return found;
    }
    let elections = elections(lines);
    let effects = effects(lines, names);
    let namings = namings(lines, names);
    let timed_servers = by_server(lines).filter(|own| own.iter().any(has_time)).count();
    for own in by_server(lines) {
        if timed_servers > 1 && own.iter().any(has_time) {
            place_leaders(own, &namings, names);
        }
        let earliest_us: Vec<u64> = own.iter().map(|line| line.time_us).collect();
        enclose(own, &elections, names, &mut found);
        precede_effects(own, &earliest_us, &effects);
        own.sort_by_key(|line| line.time_us);
    }
    order_by_terms(lines);
    found.sort_unstable_by_key(|line| line.source);
    found
}

/// The servers that lines with times name as the leader, with those times.
fn namings(lines: &[Line], names: &mut Names) -> BTreeSet<(NameId, u64)> {
    let naming = |line: &Line| match line.statement()? {
        Statement::LeaderIs(leader, _) => Some((names.server(leader), line.time_us)),
        _ => None,
    };
    lines.iter().filter(|line| has_time(line)).filter_map(naming).collect()
}

/// A line about a leader that has neither a time nor a term could seem to precede the leaders of other logs.
///
/// So a win goes to the next line that names the winner, a step-down after the last, and what a follower has heard is not used.
fn place_leaders(own: &mut [Line], namings: &BTreeSet<(NameId, u64)>, names: &mut Names) {
    let mut next_us = u64::MAX;
    for line in own.iter_mut().rev() {
        let Some(writer) = line.writer.filter(|_| !has_time(line)) else {
            next_us = line.time_us;
            continue;
        };
        match line.statement() {
            _ if next_us <= line.time_us + SECOND_US => {}
            Some(Statement::Clue(Clue::NewLeader, _)) => {
                line.set_statement(Some(Statement::Proves(Proof::Nothing, None)))
            }
            Some(Statement::LeaderIs(leader, None)) if names.server(leader) != writer => {
                line.set_statement(Some(Statement::Became(ServerRole::Follower, None)));
            }
            Some(Statement::Became(ServerRole::Leader, None)) => {
                let named = namings.range((writer, line.time_us + 1)..(writer, next_us)).next();
                line.time_us = named.map_or(line.time_us, |&(_, named_us)| named_us - 1);
                next_us = line.time_us;
            }
            Some(Statement::LeaderLost(None, None)) => {
                let named = namings.range((writer, line.time_us)..(writer, next_us)).next_back();
                line.time_us = named.map_or(line.time_us, |&(_, named_us)| named_us + 1);
            }
            _ => {}
        }
    }
    for at in 1..own.len() {
        if !has_time(&own[at]) {
            own[at].time_us = own[at].time_us.max(own[at - 1].time_us);
        }
    }
}

fn elections(lines: &[Line]) -> Vec<Election> {
    let election = |line: &Line| {
        let is_won = match line.statement()? {
            Statement::Became(ServerRole::Leader, _) => true,
            Statement::Became(ServerRole::Candidate, _)
            | Statement::LeaderLost(..)
            | Statement::Voted(..)
            | Statement::Clue(Clue::Timeout | Clue::Campaign, _) => false,
            _ => return None,
        };
        Some(Election { time_us: line.time_us, source: line.source, writer: line.writer, is_won })
    };
    let mut all: Vec<Election> = lines.iter().filter(|line| has_time(line)).filter_map(election).collect();
    all.sort_by_key(|election| election.time_us);
    all
}

/// Finds the neighbours of one server's lines. A line that ends or starts something gets the latest time that it can have.
fn enclose(own: &mut [Line], elections: &[Election], names: &mut Names, found: &mut Vec<Untimed>) {
    // By file, the next line with a time.
    let mut following = BTreeMap::new();
    let mut nexts = Vec::new();
    for line in own.iter().rev() {
        if has_time(line) {
            following.insert(line.source.file, (line.time_us, line.source));
        } else {
            nexts.push(following.get(&line.source.file).copied());
        }
    }
    // By file, the previous line with a time, and the new place of the lines since one was moved.
    let mut files = BTreeMap::<u32, (Option<Source>, Option<Option<(u64, Source)>>)>::new();
    let (mut may_lead, mut is_candidate) = (true, false);
    for at in 0..own.len() {
        let leads_to_next = own.get(at + 1).is_some_and(|next| leads_to(&own[at], next, names));
        // A candidate's next election follows within its timeout, but the next line with a time may come much later.
        let tries_again = is_candidate
            && matches!(own[at].statement(), Some(Statement::Clue(Clue::Campaign, _)))
            && own.get(at + 1).is_some_and(|next| !has_time(next));
        let line = &mut own[at];
        let (previous, moved) = files.entry(line.source.file).or_default();
        match line.statement() {
            Some(Statement::Became(role, _)) => {
                (may_lead, is_candidate) = (role == ServerRole::Leader, role == ServerRole::Candidate);
            }
            Some(Statement::LeaderIs(leader, _)) => (may_lead, is_candidate) = (Some(leader) == line.writer, false),
            Some(Statement::Started(_)) => is_candidate = false,
            _ => {}
        }
        if has_time(line) {
            (*previous, *moved) = (Some(line.source), None);
            continue;
        }
        let mut next = nexts.pop().flatten();
        if matches!(line.statement(), Some(Statement::Stopping | Statement::Panicked)) && previous.is_some() {
            let missed = || first_miss(line, next.map_or(u64::MAX, |(time_us, _)| time_us), elections);
            if let Some(later) = *moved.get_or_insert_with(|| may_lead.then(missed).flatten().or(next)) {
                next = Some(later);
            }
        } else if (opens_step(line) && !tries_again) || leads_to_next {
            moved.get_or_insert(next);
        }
        line.time_us = moved.flatten().map_or(line.time_us, |(time_us, _)| time_us.max(line.time_us));
        found.push(Untimed { source: line.source, previous: *previous, next: next.map(|(_, source)| source) });
    }
}

/// By server and term, and whether it has won: the first time at which another server votes for it, or follows it.
type Effects = BTreeMap<(NameId, Term, bool), u64>;

fn effects(lines: &[Line], names: &mut Names) -> Effects {
    let mut effects = Effects::new();
    for line in lines.iter().filter(|line| has_time(line)) {
        let key = match line.statement() {
            Some(Statement::Voted(candidate, term)) => (names.server(candidate), term, false),
            Some(Statement::LeaderIs(leader, Some(term))) => (names.server(leader), term, true),
            _ => continue,
        };
        effects.entry(key).and_modify(|time_us| *time_us = line.time_us.min(*time_us)).or_insert(line.time_us);
    }
    effects
}

/// Keeps a server's election before the lines that it causes. Those would wait for it, and lose their times.
fn precede_effects(own: &mut [Line], earliest_us: &[u64], effects: &Effects) {
    let mut until_us = u64::MAX;
    for (line, &earliest_us) in own.iter_mut().zip(earliest_us).rev().filter(|(line, _)| !has_time(line)) {
        if let (Some(writer), Some(Statement::Became(role @ (ServerRole::Candidate | ServerRole::Leader), Some(term)))) =
            (line.writer, line.statement())
            && let Some(effect_us) = effects.get(&(writer, term, role == ServerRole::Leader))
        {
            until_us = until_us.min(effect_us.saturating_sub(1));
        }
        line.time_us = line.time_us.min(until_us.max(earliest_us));
    }
}

/// Whether other lines of its server usually follow this one at once.
fn opens_step(line: &Line) -> bool {
    use Clue::{Campaign, LostQuorum, Timeout, Transfer};
    matches!(
        line.statement(),
        Some(Statement::Started(_) | Statement::Clue(Timeout | Campaign | LostQuorum | Transfer, _))
    )
}

/// Whether a line belongs to the same step as the next one: a leader is named twice, and a candidate wins soon.
fn leads_to(line: &Line, next: &Line, names: &mut Names) -> bool {
    match (line.statement(), next.statement()) {
        (Some(Statement::LeaderIs(one, term)), Some(Statement::LeaderIs(other, same))) if term == same => {
            has_time(next) && names.server(one) == names.server(other)
        }
        (Some(Statement::Became(ServerRole::Candidate, _)), Some(Statement::Became(ServerRole::Leader, _))) => true,
        _ => false,
    }
}

/// The moment before the other servers begin the election that replaces the writer of `end`, with their first line.
fn first_miss(end: &Line, until_us: u64, elections: &[Election]) -> Option<(u64, Source)> {
    let later = &elections[elections.partition_point(|election| election.time_us <= end.time_us)..];
    let others = later.iter().take_while(|one| one.time_us <= until_us).filter(|one| one.writer != end.writer);
    let (mut first, mut latest_us) = (None, 0);
    for election in others {
        if first.is_none() || election.time_us - latest_us > ELECTION_GAP_US {
            first = Some((election.time_us - 1, election.source));
        }
        latest_us = election.time_us;
        if election.is_won {
            return first;
        }
    }
    first.filter(|_| until_us == u64::MAX || until_us - latest_us <= ELECTION_GAP_US)
}

/// How far a term has come, as a server sees it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Election,
    Won,
    Led,
    Over,
}

/// The term and its phase at each line of one server.
fn stages(own: &[Line]) -> Vec<(Term, Phase)> {
    let mut stage = (own.iter().find_map(Line::term).unwrap_or_default(), Phase::Election);
    let next_stage = |line: &Line| {
        let phase = match line.statement() {
            Some(Statement::Became(ServerRole::Leader, _)) => Phase::Won,
            Some(Statement::LeaderIs(..)) => Phase::Led,
            Some(Statement::Clue(Clue::LostQuorum, _)) => Phase::Over,
            Some(_) if stage.1 != Phase::Election && line.term().is_none_or(|term| term == stage.0) => Phase::Over,
            _ => Phase::Election,
        };
        stage = stage.max((line.term().unwrap_or(stage.0), phase));
        stage
    };
    let mut stages: Vec<(Term, Phase)> = own.iter().map(next_stage).collect();
    // A timeout belongs to the election that it starts.
    for at in (1..own.len()).rev() {
        if matches!(own[at - 1].statement(), Some(Statement::Clue(Clue::Timeout | Clue::Campaign, _))) {
            stages[at - 1] = stages[at];
        }
    }
    stages
}

/// Terms are all that orders the files of servers without any time among the other files.
fn order_by_terms(lines: &mut [Line]) {
    let mut timed = BTreeMap::<(Term, Phase), u64>::new();
    let mut untimed = Vec::new();
    let mut first = 0;
    for own in by_server(lines) {
        let stages = stages(own).into_iter().zip(&*own);
        if own.iter().any(has_time) {
            for (stage, line) in stages {
                timed.entry(stage).and_modify(|time_us| *time_us = line.time_us.min(*time_us)).or_insert(line.time_us);
            }
        } else {
            untimed.extend(stages.zip(first..).map(|((stage, _), at)| (stage, at)));
        }
        first += own.len();
    }
    // A server can reach a stage after the others have left it.
    timed.values_mut().rev().fold(u64::MAX, |later_us, time_us| {
        *time_us = later_us.min(*time_us);
        *time_us
    });
    let start_us = timed.values().min().copied();
    if start_us.is_none() && lines.iter().all(|line| line.source.file == lines[0].source.file) {
        return;
    }
    untimed.sort_unstable();
    let mut latest_us = 0;
    for (number, (stage, at)) in (1..).zip(untimed) {
        // A line that is too early waits for its causes. One that is too late would delay lines with times.
        let of_stage = timed.range(..stage).next_back().map(|(_, &time_us)| time_us).or(start_us);
        latest_us = of_stage.unwrap_or(number * UNTIMED_STEP_US).max(latest_us);
        lines[at].time_us = latest_us;
    }
}
