//! The measured workload: entries are proposed, replicated, committed and applied.

use crate::cluster::Cluster;

/// How commands are proposed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scenario {
    /// One command is proposed, and all messages are delivered before the next proposal.
    One,
    /// 64 commands are proposed at once, and all messages are delivered before the next batch.
    Batch,
}

/// The number of commands per batch in [`Scenario::Batch`].
pub const BATCH: usize = 64;

impl Scenario {
    /// All scenarios.
    pub const ALL: [Self; 2] = [Self::One, Self::Batch];

    /// The scenario's name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::One => "one",
            Self::Batch => "batch",
        }
    }

    /// The scenario's name in a heading.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::One => "One at a time",
            Self::Batch => "64 at once",
        }
    }

    const fn at_once(self) -> usize {
        match self {
            Self::One => 1,
            Self::Batch => BATCH,
        }
    }

    /// One batch of distinct commands, each 16 bytes long.
    #[must_use]
    pub fn commands() -> Vec<Vec<u8>> {
        (0..BATCH).map(|number| format!("command {number:08}").into_bytes()).collect()
    }

    /// Commits `entries` entries in a cluster whose commands are prepared. This is the measured code.
    #[inline(never)]
    pub fn run(self, cluster: &mut dyn Cluster, entries: usize) {
        let mut done = 0;
        while done < entries {
            let first = done % BATCH;
            let count = self.at_once().min(entries - done);
            cluster.propose(first..first + count);
            cluster.settle();
            done += count;
        }
    }
}
