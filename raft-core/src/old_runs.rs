//! Behaviour of earlier releases, which the simulator needs to replay the runs that those releases stored.
//!
//! One more message shifts all later delays of a simulated run, so no migration can move a stored run to the current
//! behaviour. Only the simulator enables the feature `old-runs`. Without it, both switches are the constant `false`.

use crate::Server;

/// The switches. All are off by default.
#[cfg(feature = "old-runs")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct OldBehavior {
    /// As in scenario version 1, every heartbeat resends a follower's unacknowledged snapshot chunk or probe. Reads
    /// trigger heartbeats too, so the repeated data can saturate the link to a lagging follower.
    pub heartbeats_repeat_data: bool,
    /// The server has the bugs of scenario versions 1 to 3:
    ///
    /// - A crashed learner can count as caught up.
    /// - The promotion of a slow learner can be abandoned although the learner makes progress.
    /// - CheckQuorum can count a new voter as silent before that voter has had time to reply.
    /// - A leadership transfer continues until its deadline, although its target is no longer a voter.
    /// - A learner keeps naming its last leader as the current leader, however long that leader is silent.
    /// - A follower that accepts a probe may not learn the commit index until the next heartbeat, even with
    ///   `Options::eager_commit`.
    pub has_old_bugs: bool,
}

#[cfg(feature = "old-runs")]
impl Server {
    /// Sets the switches. Call it directly after [`start`](Self::start).
    #[doc(hidden)]
    #[must_use]
    pub const fn with_old_behavior(mut self, old_behavior: OldBehavior) -> Self {
        self.old_behavior = old_behavior;
        self
    }

    pub(crate) const fn heartbeats_repeat_data(&self) -> bool {
        self.old_behavior.heartbeats_repeat_data
    }

    pub(crate) const fn has_old_bugs(&self) -> bool {
        self.old_behavior.has_old_bugs
    }
}

#[cfg(not(feature = "old-runs"))]
impl Server {
    pub(crate) const fn heartbeats_repeat_data(&self) -> bool {
        false
    }

    pub(crate) const fn has_old_bugs(&self) -> bool {
        false
    }
}
