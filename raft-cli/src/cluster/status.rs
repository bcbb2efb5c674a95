//! The answer to `GET /cluster/status`.

use raft_core::{ServerId, Time};
use raft_sim::hosted::LinkSetting;
use raft_sim::{ClientOperation, Property, ViolationKind};
use serde::Serialize;

/// The cluster's settings, processes and findings.
#[derive(Serialize)]
pub(super) struct Status {
    pub(super) slowdown: u32,
    pub(super) dir: String,
    /// The kinds of inputs that the cluster accepts.
    pub(super) inputs: Vec<&'static str>,
    /// The initial setting of all links.
    pub(super) link: LinkSetting,
    pub(super) violations: Vec<ReportedViolation>,
    pub(super) contradictions: Vec<String>,
    pub(super) servers: Vec<ServerStatus>,
}

/// A violation that `raft-sim cluster` has found. The command checks every event, while the page may skip some.
#[derive(Serialize)]
pub(super) struct ReportedViolation {
    pub(super) property: Property,
    pub(super) text: String,
    pub(super) us: Time,
    /// With `servers` and `operations`, this lets the page describe the violation in the user's language.
    pub(super) details: Option<ViolationKind>,
    pub(super) servers: Vec<ServerId>,
    pub(super) operations: Vec<ClientOperation>,
}

/// The process of one server.
#[derive(Serialize)]
pub(super) struct ServerStatus {
    pub(super) id: u32,
    /// `None` while the server is crashed.
    pub(super) pid: Option<u32>,
    pub(super) http: String,
    pub(super) dir: String,
}
