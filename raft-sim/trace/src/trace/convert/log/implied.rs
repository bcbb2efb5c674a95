//! Adds the roles that lines prove, where an excerpt or a filter has left out the lines that state them.
//!
//! The lines are in order by server.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Term;

use super::line::{Line, NameId};
use super::names::Names;
use super::order::by_server;
use crate::trace::convert::details;
use crate::trace::convert::time::SECOND_US;
use crate::trace::{Clue, Format, Proof, ServerRole, Statement};

/// The transport of Consul and Nomad gives up a request after this time.
const REQUEST_US: u64 = 10 * SECOND_US;

/// Statements to add, each before the line at a position, in order.
type Added = Vec<(usize, Statement<NameId>)>;

/// A transition of KRaft also prints the state that it leaves. That shows the leaders that are not in `led_terms`.
pub(super) fn add_old_leaders(lines: &mut Vec<Line>, led_terms: &BTreeSet<Term>, names: &mut Names) {
    let mut seen = BTreeSet::new();
    let led_before = |(at, line): (usize, &Line)| {
        let (leader, term) = details::old_leader(line.content.as_ref()?.text.as_deref()?)?;
        let is_news = !led_terms.contains(&term) && seen.insert((line.writer, term));
        is_news.then(|| (at, Statement::Led(names.id(leader), term)))
    };
    let added = lines.iter().enumerate().filter_map(led_before).collect();
    insert(lines, added);
}

/// The lines of hashicorp's other threads can be late, so they count only where Raft's own lines are missing.
pub(super) fn add_roles(lines: &mut Vec<Line>) {
    let (mut added, mut first) = (Added::new(), 0);
    for own in by_server(lines) {
        state_leaderships(own);
        added.extend(candidacies(own).into_iter().map(|(at, statement)| (first + at, statement)));
        first += own.len();
    }
    insert(lines, added);
}

/// Turns the notices of Consul and Nomad into changes of role, until Raft's first line about an election.
fn state_leaderships(own: &mut [Line]) {
    for line in own {
        match (line.statement(), line.writer) {
            (Some(Statement::Became(ServerRole::Leader | ServerRole::Candidate, _) | Statement::LeaderIs(..)), _) => {
                return;
            }
            (Some(Statement::Proves(Proof::HasWon, _)), Some(writer)) => {
                line.set_statement(Some(Statement::LeaderIs(writer, None)));
            }
            (Some(Statement::Proves(Proof::HasSteppedDown, _)), writer) => {
                line.set_statement(Some(Statement::LeaderLost(writer, None)));
            }
            _ => {}
        }
    }
}

/// The elections of a server whose only lines about its role are failed requests for votes.
///
/// A winner's request can fail too. So the server must miss several peers, for longer than a request can take.
fn candidacies(own: &[Line]) -> Added {
    let (mut rounds, mut requests, mut latest) = (Added::new(), BTreeMap::new(), None);
    for (at, line) in own.iter().enumerate() {
        match (line.statement(), line.proof(Format::Hashicorp)) {
            (_, Some(Statement::Proves(Proof::HasCampaigned, term))) => {
                let count: &mut usize = requests.entry(line.peer()).or_default();
                *count += 1;
                if term > latest || (term == latest && *count > rounds.len()) {
                    rounds.push((at, Statement::Became(ServerRole::Candidate, term)));
                    latest = term;
                }
            }
            (Some(Statement::Clue(Clue::Timeout | Clue::Campaign | Clue::NewLeader, _)), _) => return Added::new(),
            (None | Some(Statement::Clue(..)), None) => {}
            _ => return Added::new(),
        }
    }
    let ends = rounds.first().zip(rounds.last());
    let lasts = ends.is_some_and(|(&(first, _), &(last, _))| own[last].time_us > own[first].time_us + REQUEST_US);
    if lasts && requests.values().filter(|&&count| count > 1).count() > 1 { rounds } else { Added::new() }
}

fn insert(lines: &mut Vec<Line>, added: Added) {
    if added.is_empty() {
        return;
    }
    let mut added = added.into_iter().peekable();
    let with_added = |(at, line): (usize, Line)| {
        let implied = added.next_if(|&(before, _)| before == at).map(|(_, statement)| {
            let mut implied = Line { content: None, wording: None, begins_process: false, ..line.clone() };
            implied.set_statement(Some(statement));
            implied
        });
        implied.into_iter().chain([line])
    };
    *lines = std::mem::take(lines).into_iter().enumerate().flat_map(with_added).collect();
}
