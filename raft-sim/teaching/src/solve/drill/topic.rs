//! Selects the requests that make good rounds: those in which a single rule decides the outcome.

use raft_sim_world::internal::Rng;
use serde::{Deserialize, Serialize};

use super::cluster::log_end;
use crate::solve::server::{Action, ServerState};

/// The situation that a round of the game "Be the server" tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Topic {
    /// An AppendEntries would match the log, but comes from an older term.
    OldLeader,
    /// The log ends before prevLogIndex.
    Gap,
    /// The entry at prevLogIndex has another term.
    Mismatch,
    /// A new entry conflicts with a stored entry, and the log has further entries after the request's last one.
    Conflict,
    /// The log already has the request's entries, and more after them.
    LateAppend,
    /// The log and the commit index grow.
    Append,
    /// leaderCommit covers stored entries that the request does not verify.
    CommitLimit,
    /// A candidate with an up-to-date log asks for a vote in an older term.
    OldCandidate,
    /// A candidate with an up-to-date log asks after the server has voted for another.
    SecondCandidate,
    /// The candidate that the server voted for asks again.
    SameCandidate,
    /// The candidate's log is at least as long, and ends in an older term.
    OlderLog,
    /// The candidate's log ends in the same term, and is shorter.
    ShorterLog,
    /// The candidate's log is shorter, and ends in a later term.
    NewerLog,
    /// The candidate's log is up-to-date, and at least as long.
    Vote,
}

pub(super) const ROUNDS: usize = 10;

/// A game has one topic from each of these lists. A rarely possible topic has a high weight, so that it gets chosen.
const GAME: [&[(Topic, u32)]; ROUNDS] = [
    &[(Topic::OldLeader, 8)],
    &[(Topic::Gap, 2), (Topic::Mismatch, 4)],
    &[(Topic::Conflict, 3)],
    &[(Topic::LateAppend, 1)],
    &[(Topic::CommitLimit, 6)],
    &[(Topic::OldCandidate, 8)],
    &[(Topic::SecondCandidate, 4)],
    &[(Topic::OlderLog, 8), (Topic::ShorterLog, 8)],
    &[(Topic::NewerLog, 4), (Topic::Vote, 1)],
    &[(Topic::Append, 2), (Topic::SameCandidate, 1)],
];

/// The lists in `GAME` from which no topic has been chosen yet.
pub(super) struct Topics(Vec<&'static [(Topic, u32)]>);

impl Default for Topics {
    fn default() -> Self {
        Self(GAME.to_vec())
    }
}

impl Topics {
    /// Picks one of the offered topics at random by weight, and removes the list that contains it.
    pub(super) fn take(&mut self, is_offered: impl Fn(Topic) -> bool, rng: &mut Rng) -> Option<Topic> {
        let (topics, weights): (Vec<_>, Vec<_>) = self.0.concat().into_iter().filter(|&(it, _)| is_offered(it)).unzip();
        let topic = topics[rng.weighted(&weights)?];
        self.0.retain(|line| line.iter().all(|&(other, _)| other != topic));
        Some(topic)
    }
}

impl Topic {
    pub(super) fn of(state: &ServerState, action: &Action) -> Option<Self> {
        match *action {
            _ if state.log.is_empty() => None,
            Action::RequestVote { from, term, last_log_index, last_log_term } => {
                Self::of_vote(state, from, term, (last_log_term, last_log_index))
            }
            Action::AppendEntries { term, prev_log_index, prev_log_term, ref entries, leader_commit, .. } => {
                let prev = prev_log_index as usize;
                let fits = state.log.get(..prev).map(|start| log_end(start).0 == prev_log_term);
                match fits {
                    Some(true) if term < state.term => {
                        let is_news = prev_log_index >= state.commit && !state.log[prev..].starts_with(entries);
                        is_news.then_some(Self::OldLeader)
                    }
                    _ if term < state.term => None,
                    Some(true) => Self::of_accepted(state, prev, entries, leader_commit as usize),
                    Some(false) => Some(Self::Mismatch),
                    None => (!entries.is_empty()).then_some(Self::Gap),
                }
            }
            _ => None,
        }
    }

    fn of_accepted(state: &ServerState, prev: usize, entries: &[u32], leader_commit: usize) -> Option<Self> {
        let (last, verified, commit) = (state.log.len(), prev + entries.len(), state.commit as usize);
        if state.log[prev..].iter().zip(entries).any(|(own, new)| own != new) {
            // Require entries after the request's last one, so that overwriting without truncating gives a wrong log.
            (last > verified).then_some(Self::Conflict)
        } else if verified >= last {
            (verified > last && leader_commit > commit).then_some(Self::Append)
        } else if leader_commit > verified && verified > commit {
            (leader_commit <= last).then_some(Self::CommitLimit)
        } else {
            (verified >= commit && !entries.is_empty()).then_some(Self::LateAppend)
        }
    }

    fn of_vote(state: &ServerState, from: u32, term: u32, end: (u32, u32)) -> Option<Self> {
        let own = log_end(&state.log);
        let (is_suitable, is_shorter) = (end >= own, end.1 < own.1);
        match state.voted.filter(|_| term <= state.term) {
            voted if term < state.term && voted.is_none_or(|voted| voted == from) => {
                is_suitable.then_some(Self::OldCandidate)
            }
            Some(_) if term < state.term || !is_suitable => None,
            Some(voted) => Some(if voted == from { Self::SameCandidate } else { Self::SecondCandidate }),
            None if is_suitable => Some(if is_shorter { Self::NewerLog } else { Self::Vote }),
            None if end.0 == own.0 => Some(Self::ShorterLog),
            None => (!is_shorter).then_some(Self::OlderLog),
        }
    }
}
