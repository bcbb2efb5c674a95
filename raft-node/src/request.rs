//! Clients' requests to the event loop, and its answers.

use bytes::Bytes;
use raft_core::{Index, Rejected, ServerId, Term};
use serde::Serialize;
use tokio::sync::oneshot;

use crate::identity::Mismatch;
use crate::settings::Peer;
use crate::store::{Operation, Refusal};

pub(crate) enum Request {
    Propose(Operation),
    Read(Query),
    AddMember(Peer),
    RemoveMember(ServerId),
    Status,
}

/// The subject of a linearizable read.
pub(crate) enum Query {
    Key(String),
    Backup,
}

pub(crate) enum Answer {
    /// The request took effect with the entry at this index.
    Applied(Index),
    Value(Option<Bytes>),
    Status(Status),
}

pub(crate) enum Failure {
    /// Another server leads, and listens for clients at this address.
    Redirect(ServerId, String),
    /// raft-core did not accept the request, so it has no effect.
    Rejected(Rejected),
    /// The write was committed, but changed nothing.
    Refused(Refusal),
    /// The leader stepped down before it could answer. The request may or may not take effect.
    OutcomeUnknown,
    ReadFailed,
    NotAMember(ServerId),
    Unknown(ServerId),
    DidNotCatchUp(ServerId),
    /// Another change began while this new member had not caught up.
    Superseded(ServerId),
    /// The new member's identity conflicts with this cluster's.
    Mismatched(Mismatch),
    /// These voters did not answer, so the voters that would remain after a removal have no majority.
    NoMajority(Vec<ServerId>),
    BackupInProgress,
}

pub(crate) type Reply = oneshot::Sender<Result<Answer, Failure>>;

/// A server's own view of the cluster. It can be outdated.
#[derive(Serialize)]
pub(crate) struct Status {
    pub(crate) id: ServerId,
    pub(crate) role: &'static str,
    pub(crate) term: Term,
    pub(crate) leader: Option<ServerId>,
    pub(crate) snapshot: Index,
    pub(crate) applied: Index,
    pub(crate) commit: Index,
    pub(crate) last: Index,
    pub(crate) voters: Vec<ServerId>,
    pub(crate) learners: Vec<ServerId>,
    pub(crate) keys: usize,
}
