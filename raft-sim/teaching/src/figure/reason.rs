//! The reasons why a figure rejects logs or a command, as data for translation and as English text.

use std::fmt;

use raft_core::ServerId;
use raft_sim_world::{InputError, Property};
use serde::Serialize;

use super::hand::Content;
use crate::solve::server::ServerRole;
use crate::solve::{Impossibility, RowsError};

/// The reason for a mistake.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(super) enum Reason {
    Unreadable { error: RowsError },
    Impossible { proof: Impossibility },
    TwoValues { index: usize, term: u32, a: ServerId, in_a: String, b: ServerId, in_b: String },
    TooFewCopies { server: ServerId, index: usize, copies: usize, servers: usize },
    LeaderLacksCommit { server: ServerId, index: usize, leader: ServerId },
    WinnerLacksCommit { server: ServerId, index: usize, winner: ServerId },
    MatchWithoutLeader,
    MatchTooHigh { server: ServerId, index: usize, leader: ServerId, common: usize },
    MatchInOlderTerm { server: ServerId, index: usize, term: u32 },
    VotedForAnother { server: ServerId, term: u32 },
    ElectionOver { server: ServerId, term: u32 },
    VoteForOlderLog { server: ServerId, candidate: ServerId },
    TooFewVotes { server: ServerId, term: u32, need: usize, votes: usize },
    Broken { property: Property },
    WrongRole { server: ServerId, role: ServerRole, term: u32 },
    Reply { server: ServerId, reply: Content },
    NoReply { server: ServerId },
    CannotStart { server: ServerId },
    Refused { error: InputError },
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unreadable { error } => {
                // Strip the line number, because a block numbers the rows' lines differently.
                let text = error.to_string();
                f.write_str(text.strip_prefix(&format!("line {}: ", error.line)).unwrap_or(&text))
            }
            Self::Impossible { proof } => proof.fmt(f),
            Self::TwoValues { index, term, a, in_a, b, in_b } => {
                write!(
                    f,
                    "Entry {index} of term {term} is {in_a} in {a} and {in_b} in {b}. It can have only one value."
                )
            }
            Self::TooFewCopies { server, index, copies, servers } => {
                write!(f, "Entry {index} of {server} cannot be committed: it is on {copies} of {servers} servers.")
            }
            Self::LeaderLacksCommit { server, index, leader } => {
                write!(f, "Entry {index} of {server} cannot be committed: the leader {leader} lacks it.")
            }
            Self::WinnerLacksCommit { server, index, winner } => {
                write!(f, "Entry {index} of {server} cannot be committed: {winner} lacks it, and could still win.")
            }
            Self::MatchWithoutLeader => f.write_str("Only a leader has a matchIndex, and no row leads."),
            Self::MatchTooHigh { server, index, leader, common } => write!(
                f,
                "The matchIndex of {server} cannot be {index}: it agrees with {leader} only up to index {common}."
            ),
            Self::MatchInOlderTerm { server, index, term } => {
                write!(f, "The matchIndex of {server} cannot be {index}: it has not reached term {term}.")
            }
            Self::VotedForAnother { server, term } => {
                write!(f, "{server} has run for election in term {term}, so it has voted for itself.")
            }
            Self::ElectionOver { server, term } => {
                write!(f, "{server} cannot be a candidate in term {term}, whose election it knows to be over.")
            }
            Self::VoteForOlderLog { server, candidate } => {
                write!(f, "{server} cannot have voted for {candidate}, whose log is less up to date.")
            }
            Self::TooFewVotes { server, term, need, votes } => {
                write!(f, "{server} needed {need} votes in term {term}, and has at most {votes}.")
            }
            Self::Broken { property } => write!(f, "From these logs, correct servers break {property}."),
            Self::WrongRole { server, role, term } => {
                write!(f, "{server} is a {} in term {term}.", ["follower", "candidate", "leader"][*role as usize])
            }
            Self::Reply { server, reply } => write!(f, "{server} {}.", reply_text(reply)),
            Self::NoReply { server } => write!(f, "{server} does not reply."),
            Self::CannotStart { server } => write!(f, "{server} cannot start from its disk"),
            Self::Refused { error } => error.fmt(f),
        }
    }
}

fn reply_text(reply: &Content) -> String {
    match reply {
        Content::OldTerm { term } => format!("rejects: it is already in term {term}"),
        Content::Mismatch { index, term: None, .. } => format!("rejects: it has no entry {index}"),
        Content::Mismatch { index, term: Some(term), .. } => format!("rejects: its entry {index} has term {term}"),
        Content::AlreadyVoted => "refuses: it has already voted in this term".into(),
        Content::LogNewer => "refuses: its own log is more up to date".into(),
        Content::Granted => "grants its vote".into(),
        _ => "accepts".into(),
    }
}
