//! Server states and steps, as data and as text that can be parsed again. Servers and indexes count from 1.

use std::fmt;

use serde::Serialize;

/// A role of Figure 2.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum ServerRole {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// The state of one server.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct ServerState {
    /// The server's role.
    pub role: ServerRole,
    /// The server's current term.
    pub term: u32,
    /// The server's vote in its current term. An initial candidate or leader may omit its vote for itself.
    pub voted: Option<u32>,
    /// The terms of the log's entries.
    pub log: Vec<u32>,
    /// The server's commit index.
    pub commit: u32,
    /// The servers that voted for a candidate, ascending. Ignored in an initial state.
    pub votes: Vec<u32>,
    /// A leader's matchIndex for each server, and its last index for itself. Ignored in an initial state.
    pub match_index: Vec<u32>,
}

/// An input to a server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[allow(missing_docs)] // The fields are those of Figure 2.
pub enum Action {
    /// A leader's request arrives. `entries` are terms.
    AppendEntries {
        from: u32,
        term: u32,
        prev_log_index: u32,
        prev_log_term: u32,
        entries: Vec<u32>,
        leader_commit: u32,
    },
    /// A candidate's request arrives.
    RequestVote { from: u32, term: u32, last_log_index: u32, last_log_term: u32 },
    /// A reply to RequestVote arrives.
    Vote { from: u32, term: u32, granted: bool },
    /// A follower has accepted an AppendEntries that ended at `match_index`.
    Success { from: u32, term: u32, match_index: u32 },
    /// A follower has refused an AppendEntries.
    Failure { from: u32, term: u32 },
    /// The election timer fires.
    TimesOut,
    /// The server crashes, and starts from its disk.
    Restarts,
    /// The leader and one follower exchange messages until none is left.
    Repairs { follower: u32 },
}

impl Action {
    /// The other server involved: the message's sender, or the follower to repair.
    pub(super) const fn peer(&self) -> Option<u32> {
        match *self {
            Self::AppendEntries { from, .. }
            | Self::RequestVote { from, .. }
            | Self::Vote { from, .. }
            | Self::Success { from, .. }
            | Self::Failure { from, .. } => Some(from),
            Self::Repairs { follower } => Some(follower),
            Self::TimesOut | Self::Restarts => None,
        }
    }

    pub(super) const fn is_request(&self) -> bool {
        matches!(self, Self::AppendEntries { .. } | Self::RequestVote { .. })
    }
}

/// An action at a server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Step {
    /// The server that acts.
    pub server: u32,
    /// The action.
    pub action: Action,
}

/// The reply to a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Reply {
    /// The receiver's current term.
    pub term: u32,
    /// `success` or `voteGranted`.
    pub ok: bool,
}

/// The servers' initial states, and the steps to run on them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Case {
    /// The state of each server in the cluster. It may be `None` for a server that never acts.
    pub servers: Vec<Option<ServerState>>,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

impl Case {
    /// A case in which only S1 is known and acts.
    #[must_use]
    pub fn of_one(state: ServerState, cluster_size: usize, actions: Vec<Action>) -> Self {
        let mut servers = vec![Some(state)];
        servers.resize(cluster_size.max(1), None);
        Self { servers, steps: actions.into_iter().map(|action| Step { server: 1, action }).collect() }
    }
}

pub(super) fn joined(numbers: &[u32], separator: &str) -> String {
    numbers.iter().map(u32::to_string).collect::<Vec<_>>().join(separator)
}

impl fmt::Display for ServerState {
    /// Writes a row, such as `1 1 term 2 voted S3 commit 1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let log = if self.log.is_empty() { "-".into() } else { joined(&self.log, " ") };
        let term = self.term;
        match (self.role, self.voted) {
            (ServerRole::Follower, None) => write!(f, "{log} term {term}")?,
            (ServerRole::Follower, Some(voted)) => write!(f, "{log} term {term} voted S{voted}")?,
            (ServerRole::Candidate, _) => write!(f, "{log} candidate term {term}")?,
            (ServerRole::Leader, _) => write!(f, "{log} leader term {term}")?,
        }
        write!(f, " commit {}", self.commit)
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{} ", self.server)?;
        match &self.action {
            Action::AppendEntries { from, term, prev_log_index, prev_log_term, entries, leader_commit } => write!(
                f,
                "gets AppendEntries from S{from}: term {term}, prevLogIndex {prev_log_index}, \
                 prevLogTerm {prev_log_term}, entries [{}], leaderCommit {leader_commit}",
                joined(entries, " ")
            ),
            Action::RequestVote { from, term, last_log_index, last_log_term } => write!(
                f,
                "gets RequestVote from S{from}: term {term}, lastLogIndex {last_log_index}, lastLogTerm {last_log_term}"
            ),
            Action::Vote { from, term, granted: true } => write!(f, "gets vote from S{from}: term {term}"),
            Action::Vote { from, term, granted: false } => {
                write!(f, "gets RequestVote reply from S{from}: term {term}, voteGranted false")
            }
            Action::Success { from, term, match_index } => {
                write!(f, "gets success from S{from}: term {term}, matchIndex {match_index}")
            }
            Action::Failure { from, term } => write!(f, "gets failure from S{from}: term {term}"),
            Action::TimesOut => f.write_str("times out"),
            Action::Restarts => f.write_str("restarts"),
            Action::Repairs { follower } => write!(f, "repairs S{follower}"),
        }
    }
}

impl fmt::Display for Case {
    /// Writes the rows on one line, and then one line per step.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let row = |state: &Option<ServerState>| state.as_ref().map_or_else(|| "?".into(), ServerState::to_string);
        f.write_str(&self.servers.iter().map(row).collect::<Vec<_>>().join(" / "))?;
        self.steps.iter().try_for_each(|step| write!(f, "\n{step}"))
    }
}
