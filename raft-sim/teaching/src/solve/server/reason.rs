//! The reasons for a typed step's result.

use raft_core::{Event, Index, Rejected, Server, ServerId};
use raft_sim_world::internal::{of_accepted_entries, of_event, of_idle_success};

use super::{Action, Flaw, Reason};

pub(super) fn of_rejection(rejected: Rejected) -> Reason {
    let flaw = match rejected {
        Rejected::LeaderHasNoElectionTimer => return Reason::NoTimer,
        Rejected::NoSuchEntry { entry } => Flaw::NoSuchEntry { index: entry.index.0 as u32, term: entry.term.0 as u32 },
        Rejected::TermFalls { index, found, after } => {
            Flaw::TermFalls { index: index.0 as u32, term: found.0 as u32, after: after.0 as u32 }
        }
        Rejected::EntryFromTheFuture { found, sender } => {
            Flaw::EntryFromTheFuture { term: found.0 as u32, sender_term: sender.0 as u32 }
        }
        Rejected::SecondLeader { known, .. } => Flaw::SecondLeader { known: known.0 },
        Rejected::WouldEraseCommitted { index, .. } => Flaw::WouldEraseCommitted { index: index.0 as u32 },
        Rejected::AckPastTheEnd { claimed, last } => {
            Flaw::AckPastTheEnd { index: claimed.0 as u32, last: last.0 as u32 }
        }
        other => Flaw::Other { text: other.to_string() },
    };
    Reason::Rejected { flaw }
}

/// The reasons of one step, in the order of Figure 2.
pub(super) fn reasons(action: &Action, events: &[Event], before: &Server, after: &Server) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = events.iter().flat_map(|event| of_event(event, before.log().last())).collect();
    // An AppendEntries may be split into several messages, which each reset the timer. Report the reset once.
    reasons.dedup();
    let own_term = before.current_term().0 as u32;
    match *action {
        Action::AppendEntries { leader_commit, .. } => {
            reasons.extend(of_accepted_entries(events, leader_commit, before, after));
        }
        Action::Success { from, match_index, .. } => {
            reasons.extend(of_idle_success(ServerId(from), Index(match_index.into()), events, after));
        }
        Action::Failure { term, .. } if term < own_term => reasons.push(Reason::OldReply { term, own_term }),
        Action::Failure { from, .. } if after.is_leader() => reasons.push(Reason::Retries { follower: from }),
        Action::Failure { .. } => reasons.push(Reason::NotLeader),
        Action::Restarts => reasons.push(Reason::Restarted),
        Action::Repairs { .. } => keep_last_match(&mut reasons),
        Action::RequestVote { .. } | Action::Vote { .. } | Action::TimesOut => {}
    }
    reasons
}

/// A repair has several acknowledgements. Keeps only the reasons from the last one on, and any earlier commits.
fn keep_last_match(reasons: &mut Vec<Reason>) {
    let last = reasons.iter().rposition(|reason| matches!(reason, Reason::Matched { .. })).unwrap_or(0);
    let result = reasons.split_off(last);
    reasons.retain(|reason| matches!(reason, Reason::LeaderCommits { .. }));
    reasons.extend(result);
}
