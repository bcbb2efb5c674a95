//! Why rows are impossible, as data and as an English sentence.

use std::fmt;

use raft_core::ServerId;
use serde::{Deserialize, Serialize};

use super::logs::{Log, id};

/// A server, or an entry of its log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Cell {
    /// The server.
    pub server: ServerId,
    /// The index of an entry, or 0 for the server itself.
    pub index: usize,
}

pub(super) const fn cell(server: usize, index: usize) -> Cell {
    Cell { server: id(server), index }
}

/// A proof that Raft cannot produce the rows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // Each variant describes its fields.
pub enum Impossibility {
    /// A log has `term` after the higher term `after`.
    Order { server: ServerId, term: u32, after: u32 },
    /// A server has an entry of `term`, which is above its `current` term.
    Term { server: ServerId, term: u32, current: u32 },
    /// A commit index is beyond the log.
    CommitBeyondLog { server: ServerId, index: usize },
    /// Two logs have `term` at `index`, but differ at the earlier index `differs`.
    Matching { a: ServerId, b: ServerId, term: u32, index: usize, differs: usize },
    /// A term begins at different indexes in two logs.
    OneStart { a: ServerId, b: ServerId, term: u32, in_a: usize, in_b: usize },
    /// Two servers have committed different entries.
    CommitConflict { a: ServerId, b: ServerId, index: usize },
    /// Two servers lead one term.
    TwoLeaders { a: ServerId, b: ServerId, term: u32 },
    /// A leader lacks an entry of its own term.
    LeaderLacksEntry { leader: ServerId, holder: ServerId, term: u32 },
    /// The leader of `term` needed `need` votes, but the `absent` servers never reached that term.
    TooFew { term: u32, need: usize, absent: Vec<ServerId> },
    /// The leader of `term` was elected with the log `base`, and needed `need` votes. Each of the more up-to-date
    /// `branches` was on a different server by then, which leaves at most `left` votes.
    Branches { term: u32, base: Vec<u32>, need: usize, branches: Vec<Vec<u32>>, left: usize },
    /// The leader of `term` had the log `base`, and could get only `left` votes instead of `need`. The `absent` servers
    /// never reached `term`. Those `ahead` had a more up-to-date log, as did one more server for each of `branches`.
    Votes {
        term: u32,
        base: Vec<u32>,
        need: usize,
        absent: Vec<ServerId>,
        ahead: Vec<ServerId>,
        branches: Vec<Vec<u32>>,
        left: usize,
    },
    /// The logs are possible, but no history commits this entry.
    Uncommitted { server: ServerId, index: usize },
    /// The entries can be committed, but only if `server` gets a commit index above `index`, and cannot return to that.
    /// The commit indexes of `others` require this, or else the commit of its own entry does.
    CommitTooLow { server: ServerId, index: usize, leads: bool, others: Vec<ServerId> },
    /// The search found no history, even when it treated all rows except those of `servers` as unknown.
    Search { servers: Vec<ServerId> },
}

/// Joins items as in `S1, S2 and S3`.
pub(super) fn listed<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.split_last() {
        Some((last, before)) if !before.is_empty() => format!("{} and {last}", before.join(", ")),
        _ => items.concat(),
    }
}

pub(super) fn quoted(log: &Log) -> String {
    let terms: Vec<String> = log.iter().map(u32::to_string).collect();
    if log.is_empty() { "an empty log".into() } else { format!("[{}]", terms.join(" ")) }
}

fn election(term: u32, base: &Log, need: usize) -> String {
    format!("The leader of term {term} was elected with {} and needed {need} votes.", quoted(base))
}

/// A sentence that lists the more up-to-date logs held at an election, with a leading space. Empty if there are none.
fn held(branches: &[Log]) -> String {
    let logs = listed(branches.iter().map(quoted));
    match branches.len() {
        0 => String::new(),
        1 => format!(" By then 1 other server held a more up-to-date log: {logs}."),
        count => format!(" By then {count} other servers held a more up-to-date log: {logs}."),
    }
}

impl fmt::Display for Impossibility {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Order { server, term, after } => {
                write!(f, "{server} has term {term} after term {after}. Terms never decrease along a log.")
            }
            Self::Term { server, term, current } => {
                write!(f, "{server} has an entry of term {term}, so it cannot be in term {current}.")
            }
            Self::CommitBeyondLog { server, index } => write!(f, "{server} has no entry {index} to commit."),
            Self::Matching { a, b, term, index, differs } => write!(
                f,
                "{a} and {b} both have term {term} at index {index}, so they must agree before it. \
                 They differ at index {differs}."
            ),
            Self::OneStart { a, b, term, in_a, in_b } => write!(
                f,
                "Term {term} had one leader, which began writing at one index. \
                 It begins at {in_a} in {a} and at {in_b} in {b}."
            ),
            Self::CommitConflict { a, b, index } => {
                write!(f, "{a} and {b} have committed different entries at index {index}.")
            }
            Self::TwoLeaders { a, b, term } => {
                write!(f, "{a} and {b} cannot both lead term {term}: each server votes once in a term.")
            }
            Self::LeaderLacksEntry { leader, holder, term } => {
                write!(f, "{holder} has an entry of term {term} that {leader}, the leader of that term, lacks.")
            }
            Self::TooFew { term, need, absent } => {
                write!(f, "The leader of term {term} needed {need} votes. {} never reached that term.", listed(absent))
            }
            Self::Branches { term, base, need, branches, left } => {
                write!(f, "{}{} So it could get at most {left}.", election(*term, base, *need), held(branches))
            }
            Self::Votes { term, base, need, absent, ahead, branches, left } => {
                f.write_str(&election(*term, base, *need))?;
                if !absent.is_empty() {
                    write!(f, " {} never reached that term.", listed(absent))?;
                }
                if !ahead.is_empty() {
                    let ahead = listed(ahead);
                    write!(f, " {ahead} already had a more up-to-date log, which no later leader can have sent.")?;
                }
                write!(f, "{} So it could get at most {left}.", held(branches))
            }
            Self::Uncommitted { server, index } => write!(
                f,
                "These logs can arise, but not with entry {index} of {server} committed. In no history does a \
                 majority store it together with an entry of the leader's own term."
            ),
            Self::CommitTooLow { server, index, leads, others } => {
                if others.is_empty() {
                    write!(
                        f,
                        "Entry {index} is committed only with a later entry, and here only {server} can do that."
                    )?;
                } else {
                    let others = listed(others);
                    write!(f, "{others} can have learned of the commit only through {server}.")?;
                }
                write!(f, " So {server} had a commit index above {index}.")?;
                if *leads {
                    f.write_str(" A leader's commit index never falls.")
                } else {
                    write!(f, " A restart resets it to 0, and no later leader can have told it {index}.")
                }
            }
            Self::Search { servers } => {
                write!(f, "No order of elections produces the rows of {} together.", listed(servers))
            }
        }
    }
}
