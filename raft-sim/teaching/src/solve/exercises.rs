//! Generates random questions from a seed: one for practice, or many of equal difficulty for a class.
//!
//! The command line prints these exercises without `--kinds`, and those of `sheets/` with it. Here no proof requires
//! counting votes. In a few exercises, an entry's fate takes several elections, which the answer key lists.

use std::collections::BTreeSet;

use raft_core::ServerId;
use raft_sim_world::internal::{Rng, index_of};
use serde::Serialize;

use super::decide::{DETAIL_STEPS_MAX, Verdict, decide};
use super::fates::fates;
use super::logs::{Log, elections, id, last_term, majority, rank};
use super::{Impossibility, Row};

/// The maximum number of exercises for one seed.
pub const EXERCISES_MAX: usize = 2_000;
pub(super) const SERVERS: usize = 5;
const LENGTH_MAX: usize = 7;
const VARIATIONS_TRIED: usize = 200;
const TERM_MAX: u32 = 9;
const CHANGES_TRIED: usize = 40;
/// The effects of replacing a log. `Possible` is listed twice, so that half of the changed logs are possible.
pub(super) const CHANGES: [Change; 4] = [Change::Possible, Change::Possible, Change::Conflicts, Change::LacksVotes];

/// The kind of question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Ask {
    /// Whether Raft can produce the logs.
    Possible,
    /// Who can win the next election.
    Winners,
    /// Which entries are certain to survive.
    Certain,
    /// Which entries are certain to be lost.
    Doomed,
}

/// A question for practice. [`solve`](super::solve) answers it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Question {
    /// The kind of question.
    pub ask: Ask,
    /// The logs.
    pub rows: Vec<Row>,
}

impl Question {
    /// Generates a question that a plausible shortcut gets wrong. Consecutive seeds give different kinds of question.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let ask = [Ask::Winners, Ask::Certain, Ask::Possible, Ask::Doomed][(seed % 4) as usize];
        let mut rng = Rng::of_run(seed, 0, 0);
        let wanted = CHANGES[rng.below(CHANGES.len())];
        loop {
            let case = Case::of(random_logs(&mut rng));
            let rows = match ask {
                _ if !case.has_every_fate() => None,
                Ask::Winners => has_longest_loser(&case.logs).then(|| case.with_one_down(&mut rng)),
                Ask::Certain => case.has_open_majority().then_some(case.rows),
                Ask::Doomed => case.has_lone_survivor().then_some(case.rows),
                Ask::Possible => case.exercise(wanted, &mut rng).map(|exercise| exercise.changed_rows()),
            };
            if let Some(rows) = rows {
                return Self { ask, rows };
            }
        }
    }
}

/// Logs that Raft can produce, and a replacement for one server's log that may make them impossible.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Exercise {
    /// The original logs, one row per server.
    pub rows: Vec<Row>,
    /// The server whose log is replaced.
    pub server: ServerId,
    /// The replacement log.
    pub other_log: Vec<u32>,
}

impl Exercise {
    /// The rows after the replacement.
    #[must_use]
    pub fn changed_rows(&self) -> Vec<Row> {
        let mut rows = self.rows.clone();
        rows[index_of(self.server)] = Row::of_log(self.other_log.clone());
        rows
    }
}

/// Up to [`EXERCISES_MAX`] exercises that differ in more than the order of their rows.
///
/// Each has five different logs, with 18 to 22 entries of four terms in total, and certain, open and doomed entries.
/// Three servers can win, a longest log cannot, and an entry on a majority can still be lost.
pub fn exercises(seed: u64) -> impl Iterator<Item = Exercise> {
    let mut rng = Rng::of_run(seed, 1, 0);
    let mut seen = BTreeSet::new();
    let next = move || {
        let wanted = [Change::Possible, Change::Conflicts][rng.below(2)];
        loop {
            let case = Case::draw_for_class(SERVERS, &mut rng);
            if seen.insert(case.logs.iter().cloned().collect::<BTreeSet<Log>>())
                && let Some(exercise) = case.exercise(wanted, &mut rng)
            {
                return exercise;
            }
        }
    };
    std::iter::repeat_with(next).take(EXERCISES_MAX)
}

/// The effect of replacing one log.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    Possible,
    /// Two logs contradict each other.
    Conflicts,
    /// An election cannot have been won.
    LacksVotes,
}

/// Logs that Raft can produce, with the fate of each entry: certain to survive, open or doomed.
pub(super) struct Case {
    pub(super) logs: Vec<Log>,
    rows: Vec<Row>,
    pub(super) fates: Vec<String>,
}

impl Case {
    fn of(logs: Vec<Log>) -> Self {
        let rows: Vec<Row> = logs.iter().cloned().map(Row::of_log).collect();
        Self { fates: fates(&rows, &logs).0, logs, rows }
    }

    pub(super) fn draw_for_class(different_logs: usize, rng: &mut Rng) -> Self {
        let is_possible = |case: &Self| decide(&case.rows, &mut { DETAIL_STEPS_MAX }).possible() == Some(true);
        loop {
            let Some(mut case) = Self::for_class(random_logs(rng), different_logs) else { continue };
            // Also vary the logs, because random runs alone give only a few hundred different cases in reasonable time.
            for _ in 0..VARIATIONS_TRIED {
                case = Self::for_class(varied(&case.logs, rng), different_logs).filter(is_possible).unwrap_or(case);
            }
            return case;
        }
    }

    /// Builds a case from the logs, if they have the size and the pitfalls that an exercise needs.
    fn for_class(logs: Vec<Log>, different_logs: usize) -> Option<Self> {
        let fits = (18..=22).contains(&logs.iter().map(Vec::len).sum::<usize>())
            && logs.iter().all(|log| log.len() <= LENGTH_MAX && log.is_sorted())
            && logs.iter().all(|log| log.first() == Some(&1) && last_term(log) <= TERM_MAX)
            && has_longest_loser(&logs)
            && logs.iter().collect::<BTreeSet<_>>().len() == different_logs;
        let has_traps = |case: &Self| case.has_every_fate() && case.has_open_majority();
        fits.then(|| Self::of(logs)).filter(|case| has_traps(case) && elections(&case.rows).len() == 4)
    }

    fn has_every_fate(&self) -> bool {
        ['c', 'o', 'd'].iter().all(|&letter| self.fates.iter().any(|row| row.contains(letter)))
    }

    /// For each row, the number of servers that store its first open entry: one that may survive or be lost.
    fn copies_of_open_entries(&self) -> impl Iterator<Item = usize> {
        let entries = self.logs.iter().zip(&self.fates).filter_map(|(log, fates)| Some(&log[..=fates.find('o')?]));
        entries.map(|entry| self.logs.iter().filter(|log| log.starts_with(entry)).count())
    }

    /// Whether the case refutes the misconception "an entry on a majority is safe" (P Fig. 8).
    fn has_open_majority(&self) -> bool {
        self.copies_of_open_entries().any(|copies| copies >= majority(SERVERS))
    }

    /// Whether the case refutes the misconception "an entry on only one server is lost".
    fn has_lone_survivor(&self) -> bool {
        self.copies_of_open_entries().any(|copies| copies == 1)
    }

    /// Returns the logs as rows, half of the time with one server down, so that the number of election winners varies.
    fn with_one_down(&self, rng: &mut Rng) -> Vec<Row> {
        let down = rng.below(2 * SERVERS);
        self.rows.iter().enumerate().map(|(server, row)| Row { down: server == down, ..row.clone() }).collect()
    }

    /// Tries to replace one log with a log whose last entries are new, such that the change has the `wanted` effect.
    pub(super) fn exercise(&self, wanted: Change, rng: &mut Rng) -> Option<Exercise> {
        let highest = self.logs.iter().map(|log| last_term(log)).max()?;
        (0..CHANGES_TRIED).find_map(|_| {
            let source = &self.logs[rng.below(SERVERS)];
            let mut other_log = source[..1 + rng.below(source.len().min(LENGTH_MAX - 2))].to_vec();
            let term = last_term(&other_log) + rng.below((highest + 2 - last_term(&other_log)) as usize) as u32;
            other_log.extend(vec![term; 1 + rng.below(2)]);
            let is_new = !self.logs.iter().any(|log| log.starts_with(&other_log));
            let exercise = Exercise { rows: self.rows.clone(), server: id(rng.below(SERVERS)), other_log };
            let change = match decide(&exercise.changed_rows(), &mut { DETAIL_STEPS_MAX }) {
                Verdict::Possible(_) => Change::Possible,
                Verdict::Refuted((Impossibility::Branches { .. } | Impossibility::Votes { .. }, _)) => {
                    Change::LacksVotes
                }
                Verdict::Refuted(_) => Change::Conflicts,
                Verdict::Exhausted | Verdict::Undecided => return None,
            };
            (is_new && change == wanted).then_some(exercise)
        })
    }
}

/// The logs after a random run of four or five terms.
fn random_logs(rng: &mut Rng) -> Vec<Log> {
    let mut logs = vec![vec![1; 1 + rng.below(2)]; SERVERS];
    let mut term = 1;
    logs[rng.below(SERVERS)].extend(vec![1; rng.below(2) * rng.below(5)]);
    let elections = 3 + rng.below(2);
    for election in 1..=elections {
        term += 1 + rng.below(3) as u32 / 2;
        let able: Vec<usize> = (0..SERVERS).filter(|&server| can_win(&logs, server)).collect();
        // As in P Fig. 8 (c), the last leader often replicates only old entries. Otherwise few runs are instructive.
        let spreads_old = election == elections && rng.permille(700);
        let oldest = able.iter().copied().min_by_key(|&server| rank(&logs[server]));
        let leader = oldest.filter(|_| rng.permille(500)).unwrap_or_else(|| able[rng.below(able.len())]);
        let old = logs[leader].len();
        let length = LENGTH_MAX.min(old + 1 + rng.below(3));
        logs[leader].resize(length, term);
        for follower in 0..SERVERS {
            let up_to = if spreads_old { old - rng.below(old.min(2)) } else { length - rng.below(length.min(3)) };
            if rng.permille(if spreads_old { 500 } else { 200 }) && !logs[follower].starts_with(&logs[leader][..up_to])
            {
                logs[follower] = logs[leader][..up_to].to_vec();
            }
        }
    }
    logs
}

/// The logs with one small change, which can make them impossible.
fn varied(logs: &[Log], rng: &mut Rng) -> Vec<Log> {
    let mut logs = logs.to_vec();
    let (server, column, term) = (rng.below(SERVERS), rng.below(LENGTH_MAX), 2 + rng.below(7) as u32);
    let last = last_term(&logs[server]);
    match rng.below(7) {
        0 => logs[server].push(last),
        1 => logs[server].truncate(column + 1),
        2 => logs[server] = logs[rng.below(SERVERS)].iter().copied().take(column + 1).collect(),
        3 => logs.iter_mut().filter(|log| log.len() > column).for_each(|log| log.insert(column, log[column])),
        4 => logs.iter_mut().filter(|log| log.len() > column).for_each(|log| _ = log.remove(column)),
        5 => logs.iter_mut().flatten().filter(|entry| **entry >= term).for_each(|entry| *entry += 1),
        _ => logs.iter_mut().flatten().filter(|entry| **entry >= term).for_each(|entry| *entry -= 1),
    }
    logs
}

/// Whether the logs refute the misconception "the longest log wins".
fn has_longest_loser(logs: &[Log]) -> bool {
    let longest = logs.iter().map(Vec::len).max();
    (0..SERVERS).any(|server| Some(logs[server].len()) == longest && !can_win(logs, server))
}

pub(super) fn can_win(logs: &[Log], server: usize) -> bool {
    logs.iter().filter(|voter| rank(voter) <= rank(&logs[server])).count() >= majority(logs.len())
}
