//! The result that a literal reading of the paper's Figure 2 gives, for steps at which raft-core differs from it.
//!
//! Where Figure 2 says nothing, this follows raft-core: replies of older terms are ignored, and the "last new entry" of
//! a heartbeat is `prevLogIndex`.
//!
//! raft-core drops a message that comes from a second leader of a term, replaces a committed entry, or acknowledges
//! more than the leader has. It also drops one that contradicts itself: its terms fall, an entry's term exceeds the
//! sender's, or only one of an index and its term is 0.

use serde::{Deserialize, Serialize};

use super::{Action, Reply, ServerRole, ServerState};

/// Why raft-core and Figure 2 differ at a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Difference {
    /// raft-core drops a message that no correct server sends. Figure 2 has no such check.
    Unchecked,
    /// `min(leaderCommit, index of last new entry)` is below commitIndex. raft-core never lowers it.
    CommitFalls,
    /// raft-core starts the election timer of a deposed leader. Figure 2 names no reset.
    DeposedTimer,
}

/// The result of one step according to Figure 2. The next step still continues from raft-core's state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Figure2 {
    /// The cause of the difference.
    pub difference: Difference,
    /// The reply, if the step is a request.
    pub reply: Option<Reply>,
    /// The new state.
    pub after: ServerState,
    /// Whether the election timer is reset.
    pub timer_reset: bool,
}

impl Figure2 {
    /// Applies a request, or a successful reply in the leader's own term, as Figure 2 describes.
    pub(super) fn apply(difference: Difference, before: &ServerState, action: &Action) -> Option<Self> {
        let mut after = before.clone();
        let (ok, timer_reset) = match *action {
            Action::AppendEntries { term, prev_log_index, prev_log_term, ref entries, leader_commit, .. } => {
                let is_current = observe_term(&mut after, term);
                if is_current && after.role == ServerRole::Candidate {
                    become_follower(&mut after);
                }
                let ok =
                    is_current && append(&mut after, prev_log_index as usize, prev_log_term, entries, leader_commit);
                (Some(ok), is_current && after.role == ServerRole::Follower)
            }
            Action::RequestVote { from, term, last_log_index, last_log_term } => {
                let own_last = (before.log.last().copied().unwrap_or(0), before.log.len() as u32);
                let ok = observe_term(&mut after, term)
                    && after.voted.is_none_or(|voted| voted == from)
                    && (last_log_term, last_log_index) >= own_last;
                if ok {
                    after.voted = Some(from);
                }
                (Some(ok), ok)
            }
            Action::Success { from, match_index, .. } => {
                *after.match_index.get_mut(from as usize - 1)? = match_index;
                advance_commit(&mut after);
                (None, false)
            }
            _ => return None,
        };
        Some(Self { difference, reply: ok.map(|ok| Reply { term: after.term, ok }), after, timer_reset })
    }
}

fn become_follower(state: &mut ServerState) {
    state.role = ServerRole::Follower;
    state.votes.clear();
    state.match_index.clear();
}

/// Adopts a higher term. Returns whether the message's term equals the current term afterwards.
fn observe_term(state: &mut ServerState, term: u32) -> bool {
    if term > state.term {
        (state.term, state.voted) = (term, None);
        become_follower(state);
    }
    term == state.term
}

/// Rules 2 to 5 for the receiver of AppendEntries in Figure 2. Index 0 has term 0.
fn append(state: &mut ServerState, prev_index: usize, prev_term: u32, entries: &[u32], leader_commit: u32) -> bool {
    if prev_index.checked_sub(1).map_or(Some(&0), |at| state.log.get(at)) != Some(&prev_term) {
        return false;
    }
    for (at, term) in (prev_index..).zip(entries) {
        if state.log.get(at) != Some(term) {
            state.log.truncate(at);
            state.log.push(*term);
        }
    }
    if leader_commit > state.commit {
        state.commit = leader_commit.min((prev_index + entries.len()) as u32);
    }
    true
}

fn advance_commit(state: &mut ServerState) {
    for (index, &term) in (1..).zip(&state.log) {
        let copies = state.match_index.iter().filter(|&&reached| reached >= index).count();
        if term == state.term && copies * 2 > state.match_index.len() {
            state.commit = state.commit.max(index);
        }
    }
}
