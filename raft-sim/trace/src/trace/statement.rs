//! What a line of an ordinary log states, in terms that all systems share.

use raft_core::{ServerId, Term};
use serde::Serialize;

use super::{ServerRole, Source};

/// A statement by the server that wrote the line. `S` names other servers. A term is `None` if the line has none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Statement<S = ServerId> {
    /// Its Raft starts, in this term from its disk.
    Started(Option<Term>),
    /// Its process begins an orderly shutdown.
    Stopping,
    /// Its process ends with a panic or a fatal error.
    Panicked,
    /// It takes a role.
    Became(ServerRole, Option<Term>),
    /// It votes for a candidate. Pre-Votes do not count.
    Voted(S, Term),
    /// It has received the vote of a server.
    VoteFrom(S, Option<Term>),
    /// It follows a leader.
    LeaderIs(S, Option<Term>),
    /// It no longer follows a leader. The term is its own, which may be higher than the leader's.
    LeaderLost(Option<S>, Option<Term>),
    /// Something that can explain a change of leader, with the other server that it concerns.
    Clue(Clue, Option<S>),
    /// It leaves a term that a server has led, which may be itself.
    Led(S, Term),
    /// Only a server in a certain state writes the line. It can follow a [`Clue`] of the same line.
    Proves(Proof<S>, Option<Term>),
}

/// What a line proves about its writer without being a change of its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Proof<S = ServerId> {
    /// It leads.
    Leads,
    /// It has a leader, which may be itself.
    HasLeader(Option<S>),
    /// It had no leader even before its timer ran out.
    HadNoLeader,
    /// It has won an election. Like the following ones, the line comes from another thread, and may be late.
    HasWon,
    /// It has sent a message as the leader.
    HasLed,
    /// It has led, and has stepped down.
    HasSteppedDown,
    /// It has asked for a vote or a Pre-Vote.
    HasCampaigned,
    /// Nothing: it repeats gossip.
    Nothing,
}

/// Something that can explain a change of leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Clue {
    /// The writer's election timer ran out.
    Timeout,
    /// The writer starts an election or a Pre-Vote. The line does not say why.
    Campaign,
    /// The writer hands the leadership over, or is asked to take it.
    Transfer,
    /// The writer gives up the leadership, because it has not heard from a majority.
    LostQuorum,
    /// The writer has seen a higher term than its own.
    HigherTerm,
    /// A write to the disk was slow.
    SlowDisk,
    /// The writer cannot reach another server.
    FailedContact,
    /// The leader sent a heartbeat late.
    LateHeartbeat,
    /// The process did not run for a while, or applied entries slowly.
    Overload,
    /// A server was removed from the cluster.
    Removed,
    /// The data was restored from a backup, or the members were replaced by force.
    Restored,
    /// The writer has no leader, and the line starts no election.
    NoLeader,
    /// The writer has heard that a leader was elected. The line may come seconds later.
    NewLeader,
    /// The leader announces that it will give up its role.
    Resigns,
    /// The writer has opened a connection to another server.
    Connected,
    /// The writer and another server have different ids of their cluster.
    WrongCluster,
    /// The writer refuses a vote or a Pre-Vote.
    VoteRefused,
    /// A write to the disk failed.
    DiskError,
    /// The writer starts no election, because it is no voter.
    NotVoter,
}

impl<S> Proof<S> {
    fn rename<T>(self, rename: impl FnMut(S) -> Option<T>) -> Proof<T> {
        match self {
            Self::Leads => Proof::Leads,
            Self::HasLeader(leader) => Proof::HasLeader(leader.and_then(rename)),
            Self::HadNoLeader => Proof::HadNoLeader,
            Self::HasWon => Proof::HasWon,
            Self::HasLed => Proof::HasLed,
            Self::HasSteppedDown => Proof::HasSteppedDown,
            Self::HasCampaigned => Proof::HasCampaigned,
            Self::Nothing => Proof::Nothing,
        }
    }
}

impl<S> Statement<S> {
    /// The same statement with other names. It is `None` if it needs a server that `rename` does not know.
    pub(super) fn rename<T>(self, mut rename: impl FnMut(S) -> Option<T>) -> Option<Statement<T>> {
        Some(match self {
            Self::Started(term) => Statement::Started(term),
            Self::Stopping => Statement::Stopping,
            Self::Panicked => Statement::Panicked,
            Self::Became(role, term) => Statement::Became(role, term),
            Self::Voted(candidate, term) => Statement::Voted(rename(candidate)?, term),
            Self::VoteFrom(voter, term) => Statement::VoteFrom(rename(voter)?, term),
            Self::LeaderIs(leader, term) => Statement::LeaderIs(rename(leader)?, term),
            Self::LeaderLost(leader, term) => Statement::LeaderLost(leader.and_then(rename), term),
            Self::Clue(clue, other) => Statement::Clue(clue, other.and_then(rename)),
            Self::Led(leader, term) => Statement::Led(rename(leader)?, term),
            Self::Proves(proof, term) => Statement::Proves(proof.rename(rename), term),
        })
    }
}

/// A statement at its place in a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stated {
    /// The position of the line's first event that belongs to its writer.
    pub position: usize,
    /// The server that wrote the line.
    pub writer: ServerId,
    /// What the line states.
    pub statement: Statement,
}

/// A line of a log without a time. The time of its events only gives them an order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Untimed {
    pub(super) source: Source,
    /// The nearest lines with a time that were written before it and after it.
    pub(super) previous: Option<Source>,
    pub(super) next: Option<Source>,
}

/// A failure that the input itself records: a panic, or the verdict of the tool that wrote it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RecordedFailure {
    /// The line.
    pub source: Source,
    /// The server, if it is known.
    pub server: Option<ServerId>,
    /// The failure in the input's own words.
    pub text: String,
}
