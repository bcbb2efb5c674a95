//! Everything that a test chooses about its servers.

use raft_core::{Limits, OldBehavior, Options, RuleSet};

use crate::Cluster;

/// Declares [`Setup`] with these fields of [`Options`], so that one struct literal can change any of them.
macro_rules! setup {
    ($($name:ident: $type:ty,)*) => {
        /// The [`Options`] of a test's servers, with their seed and their disabled rules.
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub struct Setup {
            $(
                #[doc = concat!("See [`Options::", stringify!($name), "`].")]
                pub $name: $type,
            )*
            /// The seed of each server's first start.
            pub seed: u64,
            /// The disabled rules.
            pub disabled: RuleSet,
        }

        impl Default for Setup {
            fn default() -> Self {
                let Options { $($name,)* } = Options::default();
                Self { $($name,)* seed: 0, disabled: RuleSet::default() }
            }
        }

        impl Setup {
            /// The options alone.
            #[must_use]
            pub const fn options(&self) -> Options {
                Options { $($name: self.$name,)* }
            }
        }
    };
}

setup! {
    election_timeout_us_min: u64,
    election_timeout_us_max: u64,
    heartbeat_us: u64,
    entries_per_append_max: usize,
    bytes_per_append_max: usize,
    entries_in_flight_max: usize,
    bytes_in_flight_max: usize,
    eager_commit: bool,
    snapshot_chunk_bytes: usize,
    noop_on_election: bool,
    pre_vote: bool,
    check_quorum: bool,
    lease_reads: bool,
    clock_drift_ppm_max: u64,
}

impl Cluster {
    /// Sets the limits of all servers, also for later restarts.
    pub fn set_limits(&mut self, limits: Limits) {
        self.limits = limits;
        for node in self.nodes.values_mut() {
            node.server = node.server.take().map(|server| server.with_limits(limits));
        }
    }

    /// Gives all servers the behaviour of earlier releases, also after restarts.
    pub fn set_old_behavior(&mut self, old_behavior: OldBehavior) {
        self.old_behavior = old_behavior;
        for node in self.nodes.values_mut() {
            node.server = node.server.take().map(|server| server.with_old_behavior(old_behavior));
        }
    }
}
