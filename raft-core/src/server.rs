//! One server's state and its accessors. `step.rs` changes it.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::configuration::Configurations;
use crate::pending::{IncomingSnapshot, Saves};
use crate::progress::LeaderState;
#[cfg(feature = "rule-switches")]
use crate::progress::Progress;
use crate::random::{draw_on, scaled};
use crate::read_queues::ForwardedReads;
use crate::{Configuration, Index, Limits, Log, Options, Rule, SaveNumber, ServerId, Snapshot, Term, Time};

/// A server's role, with the state of that role.
#[allow(clippy::large_enum_variant)] // A server has one `Role`, and boxing would slow down the leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// Replies to leaders and candidates.
    Follower {
        /// The leader of the current term, if known.
        leader: Option<ServerId>,
        /// The time of the last contact with that leader.
        heard_at: Time,
    },
    /// Checks whether it could win an election, before it increments its term (D§9.6).
    PreCandidate,
    /// Requests votes.
    Candidate {
        /// The save that contains the candidate's own vote. The vote counts once that save is durable.
        own_vote: SaveNumber,
    },
    /// Appends and replicates entries.
    Leader(LeaderState),
}

/// The results of a server's latest election or Pre-Vote.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Votes {
    /// The servers that granted their vote, each listed once.
    pub granted: Vec<ServerId>,
    /// The servers that refused their vote, each listed once.
    pub refused: Vec<ServerId>,
}

/// The election timer of a follower or candidate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ElectionTimer {
    /// The time of the timer's last reset.
    pub started: Time,
    /// The time at which the timer expires.
    pub deadline: Time,
}

/// One Raft server.
///
/// The caller drives it: pass the time and an [`Input`](crate::Input) to [`step`](Self::step), then execute the
/// [`Effects`](crate::Effects). The server does no I/O and is deterministic: the same inputs give the same effects.
///
/// Invariants with all rules enabled, beyond those of each field's type:
/// - `commit_index` is at most the last index, and no entry at or before it is ever replaced;
/// - `last_applied` equals `commit_index` between steps: the step that commits an entry also emits its `Effect::Apply`;
/// - every term in the log is at most `current_term`;
/// - the log begins where the snapshot ends, and the snapshot covers only applied entries;
/// - a vote or an acknowledgement is sent only after the save that it depends on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    pub(crate) id: ServerId,
    pub(crate) options: Options,
    /// The seed of this start. It determines the election timeouts and the ids of forwarded reads.
    pub(crate) seed: u64,
    #[cfg(feature = "rule-switches")]
    pub(crate) disabled_rules: crate::RuleSet,
    #[cfg(feature = "old-runs")]
    pub(crate) old_behavior: crate::OldBehavior,
    pub(crate) limits: Limits,

    // The persistent state of the paper's Figure 2.
    pub(crate) current_term: Term,
    pub(crate) voted_for: Option<ServerId>,
    pub(crate) log: Log,
    /// The latest snapshot. It covers all entries before the first entry in `log` (P§7).
    pub(crate) snapshot: Option<Snapshot>,
    /// The newest compacted entries ([`Limits::tail_entries`]), which end where `log` begins. Empty if none are kept.
    pub(crate) tail: Log,

    // The volatile state of the paper's Figure 2.
    pub(crate) commit_index: Index,
    pub(crate) last_applied: Index,
    pub(crate) role: Role,
    pub(crate) votes: Votes,

    /// The current configuration: the latest one in the log. If the log has none, it is the snapshot's configuration
    /// or, without a snapshot, the initial configuration.
    pub(crate) configuration: Arc<Configuration>,
    pub(crate) configurations: Configurations,

    /// The time of the election timer's last reset.
    pub(crate) timer_started: Time,
    /// The seed of this server's election timeouts.
    pub(crate) timeout_seed: u64,
    /// The number of timer resets. With `timeout_seed`, it determines the current timeout.
    pub(crate) timer_resets: u64,
    /// The time of the last contact with a leader of any term. Before the first contact, the time of this server's
    /// start.
    pub(crate) last_contact: Time,
    pub(crate) saves: Saves,
    pub(crate) incoming_snapshot: Option<IncomingSnapshot>,
    pub(crate) forwarded: ForwardedReads,
    /// Outdated follower progress, reused only if `MatchStartsAtZero` or `ProgressFreshOnReAdding` is disabled.
    #[cfg(feature = "rule-switches")]
    pub(crate) stale_progress: Vec<Progress>,
    /// Fixed quorum sizes, `[commit, election]`, which replace majorities if set.
    #[cfg(feature = "quorum-sizes")]
    pub(crate) quorum_sizes: Option<[core::num::NonZeroU8; 2]>,
}

impl Server {
    /// This server's own id.
    #[must_use]
    pub const fn id(&self) -> ServerId {
        self.id
    }

    /// The options that this server was started with.
    #[must_use]
    pub const fn options(&self) -> &Options {
        &self.options
    }

    /// The current configuration: the latest one in the log, committed or not (P§6). If the log has none, it is the
    /// snapshot's configuration or, without a snapshot, the initial configuration.
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// The current configuration as a shared pointer. Keep a clone and compare it with [`Arc::ptr_eq`] to check cheaply
    /// that the configuration is unchanged.
    #[must_use]
    pub const fn shared_configuration(&self) -> &Arc<Configuration> {
        &self.configuration
    }

    /// The index of the latest configuration, or zero if it is the initial one or comes from the snapshot. The
    /// configuration is committed if this is at most the commit index.
    #[must_use]
    pub fn configuration_index(&self) -> Index {
        self.configurations.latest().0
    }

    /// The latest snapshot, which covers all entries before the first one in the log (P§7).
    #[must_use]
    pub const fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// The latest term this server has seen (P Fig. 2).
    #[must_use]
    pub const fn current_term(&self) -> Term {
        self.current_term
    }

    /// The candidate that this server voted for in the current term, if any (P Fig. 2).
    #[must_use]
    pub const fn voted_for(&self) -> Option<ServerId> {
        self.voted_for
    }

    /// The log (P Fig. 2).
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.log
    }

    /// The highest index known to be committed (P Fig. 2).
    #[must_use]
    pub const fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The highest index passed to the caller for its state machine (P Fig. 2).
    #[must_use]
    pub const fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The index up to which the current log is durable.
    #[must_use]
    pub const fn durable_index(&self) -> Index {
        self.saves.durable_index()
    }

    /// The current role.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// Whether this server is the leader of its current term.
    #[must_use]
    pub const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The leader of the current term, if known.
    #[must_use]
    pub const fn leader(&self) -> Option<ServerId> {
        match self.role {
            Role::Follower { leader, .. } => leader,
            Role::PreCandidate | Role::Candidate { .. } => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The results of this server's latest election or Pre-Vote.
    #[must_use]
    pub const fn votes(&self) -> &Votes {
        &self.votes
    }

    /// The election timer, or `None` on a leader.
    #[must_use]
    pub fn election_timer(&self) -> Option<ElectionTimer> {
        match self.role {
            Role::Leader(_) => None,
            Role::Follower { .. } | Role::PreCandidate | Role::Candidate { .. } => Some(self.timer()),
        }
    }

    /// The rules that [`with_disabled_rules`](Self::with_disabled_rules) has disabled.
    #[cfg(feature = "rule-switches")]
    #[must_use]
    pub const fn disabled_rules(&self) -> crate::RuleSet {
        self.disabled_rules
    }

    /// Whether a rule is enabled.
    #[cfg(feature = "rule-switches")]
    pub(crate) const fn follows(&self, rule: Rule) -> bool {
        !self.disabled_rules().contains(rule)
    }

    /// Without the feature `rule-switches`, every rule is enabled.
    #[cfg(not(feature = "rule-switches"))]
    pub(crate) const fn follows(&self, _rule: Rule) -> bool {
        true
    }

    pub(crate) const fn leading(&self) -> Option<&LeaderState> {
        match &self.role {
            Role::Leader(leading) => Some(leading),
            _ => None,
        }
    }

    pub(crate) const fn leading_mut(&mut self) -> Option<&mut LeaderState> {
        match &mut self.role {
            Role::Leader(leading) => Some(leading),
            _ => None,
        }
    }

    /// The election timer. The random timeout is computed here, not at each reset, because every append causes a reset.
    pub(crate) fn timer(&self) -> ElectionTimer {
        let Options { election_timeout_us_min: min, election_timeout_us_max: max, .. } = self.options;
        let timeout = scaled(min, max, draw_on(self.timeout_seed, self.timer_resets));
        ElectionTimer { started: self.timer_started, deadline: self.timer_started.plus(timeout) }
    }
}
