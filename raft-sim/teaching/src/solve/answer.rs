//! The solver's complete answer for a set of typed logs.

use raft_core::ServerId;
use serde::Serialize;

use super::decide::{STEPS_MAX, Verdict, decide, explain_search, is_due_to_terms, without_later_terms};
use super::fates::fates;
use super::logs::{Log, all_logs, highest_term, id, ids, majority, rank};
use super::{Cell, Impossibility, Row, TermStep};

/// Whether Raft can produce the given logs (one row per server), and what follows from them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Answer {
    /// Whether Raft can produce the logs. `None` if that is undecided, as when the search reaches its limit.
    pub possible: Option<bool>,
    /// The servers that can win the next election, ascending. `None` unless the logs are possible and all known.
    pub winners: Option<Vec<ServerId>>,
    /// For each log, a letter per entry: `c` if it is certain to survive, `d` if it is certain to be lost, and `o` if
    /// both are possible. `None` unless the logs are possible and all known.
    pub fates: Option<Vec<String>>,
    /// The votes that each running server would get as a candidate in the next election.
    pub ballots: Vec<Ballot>,
    /// The servers whose present log can win the next election or a later one.
    pub future_leaders: Vec<ServerId>,
    /// One history that leads to the rows, if they are possible.
    pub history: Option<Vec<TermStep>>,
    /// Whether the logs can only arise with a leader whose term is higher than every term in the input.
    pub needs_later_term: bool,
    /// The proof that Raft cannot produce the logs, if it cannot.
    pub reason: Option<Impossibility>,
    /// The entries and servers that `reason` refers to.
    pub cells: Vec<Cell>,
    /// Whether the rows would be possible with other current terms.
    pub due_to_terms: bool,
}

/// The answers to one server's vote requests. Servers that are down give none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Ballot {
    /// The candidate.
    pub server: ServerId,
    /// The servers that vote for the candidate, including the candidate itself.
    pub granted: Vec<ServerId>,
    /// The servers that refuse their vote, because their last entry has a higher term than the candidate's.
    pub later_term: Vec<ServerId>,
    /// The servers that refuse their vote, because they have the candidate's last term and a longer log.
    pub longer_log: Vec<ServerId>,
}

/// Answers every question about the rows. The result depends on nothing else, and the work is bounded.
#[must_use]
pub fn solve(rows: &[Row]) -> Answer {
    let (reason, cells) = match decide(rows, &mut { STEPS_MAX }) {
        Verdict::Possible(history) => return possible(rows, history),
        Verdict::Refuted(proof) => proof,
        Verdict::Exhausted => explain_search(rows),
        Verdict::Undecided => return Answer::default(),
    };
    let due_to_terms = is_due_to_terms(rows);
    Answer { possible: Some(false), reason: Some(reason), cells, due_to_terms, ..Answer::default() }
}

fn possible(rows: &[Row], mut history: Vec<TermStep>) -> Answer {
    let mut answer = Answer { possible: Some(true), ..Answer::default() };
    if history.last().is_some_and(|last| last.term > highest_term(rows)) {
        match without_later_terms(rows) {
            Verdict::Possible(earlier) => history = earlier,
            other => answer.needs_later_term = other.possible() == Some(false),
        }
    }
    answer.history = Some(history);
    if let Some(logs) = all_logs(rows) {
        answer.ballots = ballots(rows, &logs);
        let winning = answer.ballots.iter().filter(|ballot| ballot.granted.len() >= majority(rows.len()));
        answer.winners = Some(winning.map(|ballot| ballot.server).collect());
        let (letters, future_leaders) = fates(rows, &logs);
        (answer.fates, answer.future_leaders) = (Some(letters), future_leaders);
    }
    answer
}

fn ballots(rows: &[Row], logs: &[Log]) -> Vec<Ballot> {
    let running = || (0..rows.len()).filter(|&server| !rows[server].down);
    let ballot = |candidate: usize| {
        let own = rank(&logs[candidate]);
        let those = |test: &dyn Fn((u32, usize)) -> bool| ids(running().filter(|&voter| test(rank(&logs[voter]))));
        Ballot {
            server: id(candidate),
            granted: those(&|voter| voter <= own),
            later_term: those(&|voter| voter.0 > own.0),
            longer_log: those(&|voter| voter.0 == own.0 && voter.1 > own.1),
        }
    };
    running().map(ballot).collect()
}
