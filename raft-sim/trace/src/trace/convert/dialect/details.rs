//! What the text of a line shows beyond its [`Statement`](crate::trace::Statement).

use raft_core::Term;

use super::kraft;
use super::phrases::{between, leading_digits};

/// Whether a server that the line makes a follower starts a Pre-Vote.
pub(in crate::trace) fn starts_pre_vote(text: &str) -> bool {
    text.contains("became pre-candidate") || text.contains("transition to Prospective")
}

/// Whether a line about a campaign only continues an election whose Pre-Vote has succeeded.
pub(in crate::trace) fn wins_pre_vote(text: &str) -> bool {
    text.contains("pre-vote successful")
}

/// Whether the writer has the name of the leader from gossip, which proves nothing about the writer.
pub(in crate::trace) fn is_gossip(text: &str) -> bool {
    text.contains("New leader elected")
}

/// The election timeout of a server that the line makes a follower.
pub(in crate::trace) fn timeout_us(text: &str) -> Option<u64> {
    let (_, rest) = text.split_once("transition to FollowerState(fetchTimeoutMs=")?;
    leading_digits(rest)?.parse::<u64>().ok()?.checked_mul(1_000)
}

/// The leader and the term of the state that the line leaves.
pub(in crate::trace) fn old_leader(text: &str) -> Option<(&str, Term)> {
    kraft::old_leader(text)
}

pub(in crate::trace) fn is_only_voter(text: &str) -> bool {
    between(text, "voters=[", "]").is_some_and(|voters| Some(voters) == kraft::writer(text))
}

/// Whether another line about the same win can precede this one.
pub(in crate::trace) fn may_repeat_win(text: &str) -> bool {
    text.contains("entering ") || text.contains("Self is new")
}
