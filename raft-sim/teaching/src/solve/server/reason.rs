//! The reasons for a step's result: raft-core's events, with the values that Figure 2 compares.

use raft_core::{AppendRefusal, CommitReason, Event, Ignored, Rejected, StepDown, TimerReset, VoteRefusal};
use serde::Serialize;

use super::{Action, ServerRole, ServerState};

/// One decision of a server. `first` and `last` are indexes, and `own` marks the server's own values.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // sentences.rs states each in words.
pub enum Reason {
    TermAdopted { term: u32, own_term: u32 },
    SteppedDown,
    Yielded { leader: u32 },
    OldRequest { term: u32, own_term: u32 },
    HeardLeader { leader: u32 },
    LogTooShort { index: u32, last: u32 },
    OtherTerm { index: u32, term: u32, own_term: u32 },
    PrevMatches { index: u32, term: u32 },
    AlreadyStored { first: u32, last: u32 },
    Removed { first: u32, last: u32, term: u32, own_term: u32 },
    Appended { first: u32, last: u32 },
    SurplusKept { first: u32, last: u32 },
    FollowerCommits { commit: u32, leader_commit: u32, verified: u32 },
    CommitStays { commit: u32, leader_commit: u32, verified: u32 },
    LogUpToDate { index: u32, term: u32, own_index: u32, own_term: u32 },
    VoteGranted { candidate: u32, again: bool },
    AlreadyVoted { voted: u32 },
    LogNewer { index: u32, term: u32, own_index: u32, own_term: u32 },
    ElectionStarted { term: u32, last_index: u32, last_term: u32 },
    NoTimer,
    VoteCounted { have: usize, needed: usize },
    VoteDenied { from: u32 },
    CountedAlready { from: u32 },
    Elected { term: u32, next_index: u32 },
    OldReply { term: u32, own_term: u32 },
    NotCandidate,
    NotLeader,
    Matched { follower: u32, index: u32 },
    MatchStays { follower: u32, index: u32 },
    Retries { follower: u32 },
    LeaderCommits { commit: u32, copies: usize },
    CommitWithheld { index: u32, term: u32, own_term: u32 },
    NoMajority { index: u32, copies: usize, needed: usize },
    Restarted,
    Rejected { flaw: Flaw },
}

/// Why no correct server sends a message to this receiver.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // They are those of `Rejected`.
pub enum Flaw {
    NoSuchEntry { index: u32, term: u32 },
    TermFalls { index: u32, term: u32, after: u32 },
    EntryFromTheFuture { term: u32, sender_term: u32 },
    SecondLeader { known: u32 },
    WouldEraseCommitted { index: u32 },
    AckPastTheEnd { index: u32, last: u32 },
    Other { text: String },
}

impl Reason {
    pub(super) fn of_rejection(rejected: Rejected) -> Self {
        let flaw = match rejected {
            Rejected::LeaderHasNoElectionTimer => return Self::NoTimer,
            Rejected::NoSuchEntry { entry } => {
                Flaw::NoSuchEntry { index: entry.index.0 as u32, term: entry.term.0 as u32 }
            }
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
        Self::Rejected { flaw }
    }
}

/// The reasons of one step, in the order of Figure 2.
pub(super) fn reasons(action: &Action, events: &[Event], before: &ServerState, after: &ServerState) -> Vec<Reason> {
    let mut reasons = Vec::new();
    for event in events {
        reasons.extend(of_term(event).or_else(|| of_election(event, after)).or_else(|| of_replication(event)));
        if let Event::VoteGranted { candidate, again, .. } = *event {
            reasons.push(Reason::VoteGranted { candidate: candidate.0, again });
        }
    }
    // Each part of a split AppendEntries resets the timer.
    reasons.dedup();
    match *action {
        Action::AppendEntries { leader_commit, .. } => {
            if let Some(verified) = add_accepted_entries(events, after, &mut reasons) {
                let commit = after.commit;
                if commit > before.commit {
                    reasons.push(Reason::FollowerCommits { commit, leader_commit, verified });
                } else if leader_commit != commit {
                    reasons.push(Reason::CommitStays { commit, leader_commit, verified });
                }
            }
        }
        Action::Success { from, match_index, .. } => {
            reasons.extend(of_idle_success(from, match_index, &reasons, after))
        }
        Action::Failure { term, .. } if term < before.term => {
            reasons.push(Reason::OldReply { term, own_term: before.term })
        }
        Action::Failure { from, .. } if after.role == ServerRole::Leader => {
            reasons.push(Reason::Retries { follower: from })
        }
        Action::Failure { .. } => reasons.push(Reason::NotLeader),
        Action::Restarts => reasons.push(Reason::Restarted),
        Action::Repairs { .. } => keep_last_match(&mut reasons),
        Action::RequestVote { .. } | Action::Vote { .. } | Action::TimesOut => {}
    }
    reasons
}

fn of_term(event: &Event) -> Option<Reason> {
    Some(match *event {
        Event::TermAdopted { from, to, .. } => Reason::TermAdopted { term: to.0 as u32, own_term: from.0 as u32 },
        Event::BecameFollower { reason: StepDown::LeaderElected { leader }, .. } => {
            Reason::Yielded { leader: leader.0 }
        }
        Event::BecameFollower { .. } => Reason::SteppedDown,
        Event::AppendRefused { reason: AppendRefusal::OlderTerm { leader_term: term, current_term }, .. }
        | Event::VoteRefused { reason: VoteRefusal::OlderTerm { candidate_term: term, current_term }, .. } => {
            Reason::OldRequest { term: term.0 as u32, own_term: current_term.0 as u32 }
        }
        Event::ReplyIgnored { reason: Ignored::OlderTerm { reply_term, current_term }, .. } => {
            Reason::OldReply { term: reply_term.0 as u32, own_term: current_term.0 as u32 }
        }
        _ => return None,
    })
}

fn of_election(event: &Event, after: &ServerState) -> Option<Reason> {
    let (own_index, own_term) = (after.log.len() as u32, after.log.last().copied().unwrap_or(0));
    Some(match *event {
        Event::VoteGranted { candidate_last: last, .. } => {
            Reason::LogUpToDate { index: last.index.0 as u32, term: last.term.0 as u32, own_index, own_term }
        }
        Event::VoteRefused { reason: VoteRefusal::OwnLogNewer { candidate_last: last, .. }, .. } => {
            Reason::LogNewer { index: last.index.0 as u32, term: last.term.0 as u32, own_index, own_term }
        }
        Event::VoteRefused { reason: VoteRefusal::AlreadyVoted { voted_for }, .. } => {
            Reason::AlreadyVoted { voted: voted_for.0 }
        }
        Event::BecameCandidate { .. } => {
            Reason::ElectionStarted { term: after.term, last_index: own_index, last_term: own_term }
        }
        Event::VoteCounted { votes, .. } => {
            Reason::VoteCounted { have: votes.voters.have, needed: votes.voters.needed }
        }
        Event::VoteDenied { from } => Reason::VoteDenied { from: from.0 },
        Event::BecameLeader { .. } => Reason::Elected { term: after.term, next_index: own_index + 1 },
        Event::ReplyIgnored { from, reason: Ignored::CountedAlready } => Reason::CountedAlready { from: from.0 },
        Event::ReplyIgnored { reason: Ignored::NotCandidate, .. } => Reason::NotCandidate,
        _ => return None,
    })
}

fn of_replication(event: &Event) -> Option<Reason> {
    Some(match *event {
        Event::TimerReset { reason: TimerReset::HeardFromLeader { leader }, .. } => {
            Reason::HeardLeader { leader: leader.0 }
        }
        Event::AppendRefused { reason: AppendRefusal::LogTooShort { prev, last_index }, .. } => {
            Reason::LogTooShort { index: prev.index.0 as u32, last: last_index.0 as u32 }
        }
        Event::AppendRefused { reason: AppendRefusal::OtherTerm { prev, own_term }, .. } => {
            Reason::OtherTerm { index: prev.index.0 as u32, term: prev.term.0 as u32, own_term: own_term.0 as u32 }
        }
        Event::ReplyIgnored { reason: Ignored::NotLeader, .. } => Reason::NotLeader,
        Event::FollowerMatches { follower, match_index } => {
            Reason::Matched { follower: follower.0, index: match_index.0 as u32 }
        }
        Event::Committed { to, reason: CommitReason::QuorumHolds { holders }, .. } => {
            Reason::LeaderCommits { commit: to.0 as u32, copies: holders.voters.have }
        }
        Event::CommitWithheld { entry, current_term } => Reason::CommitWithheld {
            index: entry.index.0 as u32,
            term: entry.term.0 as u32,
            own_term: current_term.0 as u32,
        },
        _ => return None,
    })
}

/// Describes the parts of a split AppendEntries as one message. Returns its last index, or `None` if it was refused.
fn add_accepted_entries(events: &[Event], after: &ServerState, reasons: &mut Vec<Reason>) -> Option<u32> {
    let (mut first_prev, mut removed, mut new, mut verified) = (None, None, 0, 0);
    for event in events {
        match *event {
            Event::AppendAccepted { prev, appended, match_index, .. } => {
                first_prev = first_prev.or(Some(prev));
                new += appended as u32;
                verified = match_index.0 as u32;
            }
            Event::EntriesRemoved { first, last, leaders_term } => {
                let (term, own_term) = (leaders_term.0 as u32, first.term.0 as u32);
                removed = Some(Reason::Removed { first: first.index.0 as u32, last: last.0 as u32, term, own_term });
            }
            _ => {}
        }
    }
    let prev = first_prev?;
    let (index, stored, last) = (prev.index.0 as u32, verified - new, after.log.len() as u32);
    reasons.push(Reason::PrevMatches { index, term: prev.term.0 as u32 });
    reasons.extend((stored > index).then_some(Reason::AlreadyStored { first: index + 1, last: stored }));
    reasons.extend(removed);
    reasons.extend((new > 0).then_some(Reason::Appended { first: stored + 1, last: verified }));
    reasons.extend((last > verified).then_some(Reason::SurplusKept { first: verified + 1, last }));
    Some(verified)
}

/// raft-core has no event for a matchIndex or a commit index that stays.
fn of_idle_success(follower: u32, acknowledged: u32, reasons: &[Reason], after: &ServerState) -> Option<Reason> {
    match reasons {
        [] => Some(Reason::MatchStays { follower, index: *after.match_index.get(follower as usize - 1)? }),
        [Reason::Matched { .. }] if acknowledged > after.commit => {
            let index = after.commit + 1;
            let copies = after.match_index.iter().filter(|&&reached| reached >= index).count();
            Some(Reason::NoMajority { index, copies, needed: after.match_index.len() / 2 + 1 })
        }
        _ => None,
    }
}

/// A repair is acknowledged in parts, of which the last states the result. Commits on the way stay.
fn keep_last_match(reasons: &mut Vec<Reason>) {
    let last = reasons.iter().rposition(|reason| matches!(reason, Reason::Matched { .. })).unwrap_or(0);
    let result = reasons.split_off(last);
    reasons.retain(|reason| matches!(reason, Reason::LeaderCommits { .. }));
    reasons.extend(result);
}
