//! One server's state and its accessors. `step.rs` changes it.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::configuration::Configurations;
use crate::pending::{Arriving, Forwarded, Saves};
use crate::progress::LeaderState;
#[cfg(feature = "rule-switches")]
use crate::progress::Progress;
use crate::random::{draw_on, scaled};
use crate::types::Unhashed;
use crate::{Configuration, Index, Limits, Log, Options, Rule, SaveNumber, ServerId, Snapshot, Term, Time};

/// What a server is, with what belongs to that role only.
#[allow(clippy::large_enum_variant)] // There is one in each server, and the largest is the one that works.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// Answers, and waits for a leader.
    Follower {
        /// Who leads the current term, once known.
        leader: Option<ServerId>,
        /// When that leader was last heard from.
        heard_at: Time,
    },
    /// Asks whether it could win the next term, in which it is not yet (D§9.6).
    PreCandidate,
    /// Asks for votes.
    Candidate {
        /// The save that makes the own vote durable; it counts from then on.
        own_vote: SaveNumber,
    },
    /// Appends and replicates.
    Leader(LeaderState),
}

/// The votes that a server was given and refused in its own latest election.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Votes {
    /// Who gave it, each once.
    pub granted: Vec<ServerId>,
    /// Who refused it, each once.
    pub refused: Vec<ServerId>,
}

/// The election timer of a follower or candidate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ElectionTimer {
    /// When it was set.
    pub started: Time,
    /// When it runs out.
    pub deadline: Time,
}

/// One Raft server.
///
/// It is driven from outside: [`step`](Self::step) is handed the time and an [`Input`](crate::Input), and leaves [`Effects`](crate::Effects) to be
/// carried out. It never asks for anything, and two servers that are handed the same inputs do the same.
///
/// Invariants, beyond those of each field's type:
/// - `commit_index` is at most the last index, and nothing at or before it is ever replaced;
/// - `last_applied` equals `commit_index` between steps: what is committed is handed out at once;
/// - every term in the log is at most `current_term`;
/// - the log begins where the snapshot ends, and the snapshot stands only for what is applied;
/// - a promise (a vote, an acknowledgement) leaves only after the save that it rests on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    pub(crate) id: ServerId,
    pub(crate) options: Options,
    /// With `mutations`, this is the last field of `options`. It must follow them directly to give the same fingerprints.
    #[cfg(all(feature = "rule-switches", not(feature = "mutations")))]
    pub(crate) disabled_rules: crate::RuleSet,
    pub(crate) limits: Unhashed<Limits>,

    // Figure 2, persistent.
    pub(crate) current_term: Term,
    pub(crate) voted_for: Option<ServerId>,
    pub(crate) log: Log,
    /// What stands for the log before its first entry (P§7).
    pub(crate) snapshot: Option<Snapshot>,
    /// The last compacted entries ([`Limits::tail_entries`]). It ends where `log` begins, or at index 0.
    pub(crate) tail: Unhashed<Log>,

    // Figure 2, volatile.
    pub(crate) commit_index: Index,
    pub(crate) last_applied: Index,
    pub(crate) role: Role,
    pub(crate) votes: Votes,

    /// The one in force: the latest of the log.
    pub(crate) configuration: Arc<Configuration>,
    pub(crate) configurations: Configurations,

    /// When the election timer was set.
    pub(crate) timer_started: Time,
    /// What all draws of this server's election timeouts have in common.
    pub(crate) timeouts: u64,
    /// How often the timer was set anew: the rest of the address at which its timeout is drawn.
    pub(crate) timer_resets: u64,
    /// When a leader, of whichever term, was last heard from; at first, when this server started.
    pub(crate) last_contact: Time,
    pub(crate) saves: Saves,
    /// The snapshot that is being received.
    pub(crate) arriving: Option<Arriving>,
    /// The reads that were handed on to the leader.
    pub(crate) forwarded: Vec<Forwarded>,
    /// How many numbers were given to such reads in this life.
    pub(crate) contexts_used: u64,
    /// What broken rules remember of other servers' logs.
    #[cfg(feature = "rule-switches")]
    pub(crate) remembered: Vec<Progress>,
}

impl Server {
    /// This server's own id.
    #[must_use]
    pub const fn id(&self) -> ServerId {
        self.id
    }

    /// The options it was started with.
    #[must_use]
    pub const fn options(&self) -> &Options {
        &self.options
    }

    /// Who counts: the configuration in force, which is the latest of the log (P§6).
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// The same, to be kept: as long as it is, nothing else is at its place in memory.
    #[must_use]
    pub const fn shared_configuration(&self) -> &Arc<Configuration> {
        &self.configuration
    }

    /// Where the latest configuration stands in the log; zero when it is the one that the log began with. It is committed
    /// when this is at most the commit index.
    #[must_use]
    pub fn configuration_index(&self) -> Index {
        self.configurations.latest().0
    }

    /// What stands for the log before its first entry (P§7).
    #[must_use]
    pub const fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// The latest term this server has seen (P Fig. 2).
    #[must_use]
    pub const fn current_term(&self) -> Term {
        self.current_term
    }

    /// Whom it voted for in the current term (P Fig. 2).
    #[must_use]
    pub const fn voted_for(&self) -> Option<ServerId> {
        self.voted_for
    }

    /// Its log (P Fig. 2).
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.log
    }

    /// The highest index known to be committed (P Fig. 2).
    #[must_use]
    pub const fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The highest index handed to the state machine (P Fig. 2).
    #[must_use]
    pub const fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// Up to where its log as it stands is durable.
    #[must_use]
    pub const fn durable_index(&self) -> Index {
        self.saves.durable_index()
    }

    /// What it is at the moment.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// Whether it leads the current term.
    #[must_use]
    pub const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Who leads the current term, as far as this server knows.
    #[must_use]
    pub const fn leader(&self) -> Option<ServerId> {
        match self.role {
            Role::Follower { leader, .. } => leader,
            Role::PreCandidate | Role::Candidate { .. } => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The votes of its own latest election.
    #[must_use]
    pub const fn votes(&self) -> &Votes {
        &self.votes
    }

    /// Its election timer; a leader has none.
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
        #[cfg(feature = "mutations")]
        return self.options.broken;
        #[cfg(not(feature = "mutations"))]
        self.disabled_rules
    }

    /// Whether a rule is enabled.
    #[cfg(feature = "rule-switches")]
    pub(crate) const fn follows(&self, rule: Rule) -> bool {
        !self.disabled_rules().contains(rule)
    }

    /// Without the switches, every rule is enabled.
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

    /// The election timer as it was set last. Its timeout is drawn when someone looks: a follower sets its timer anew with
    /// every append, and most of them are never looked at.
    pub(crate) fn timer(&self) -> ElectionTimer {
        let Options { election_timeout_us_min: min, election_timeout_us_max: max, .. } = self.options;
        let timeout = scaled(min, max, draw_on(self.timeouts, self.timer_resets));
        ElectionTimer { started: self.timer_started, deadline: self.timer_started.plus(timeout) }
    }
}
