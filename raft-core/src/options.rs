//! A server's options and their valid ranges.

use core::fmt;

/// A server's options. All times are in microseconds.
///
/// The defaults follow the paper. In production, pass the options to
/// [`Server::start_service`](crate::Server::start_service). It enables [`pre_vote`](Self::pre_vote) and
/// [`check_quorum`](Self::check_quorum).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Options {
    /// The shortest election timeout. Timeouts are drawn uniformly between this and the longest (P§5.2), by default
    /// from 150 to 300 ms.
    pub election_timeout_us_min: u64,
    /// The longest election timeout, inclusive.
    pub election_timeout_us_max: u64,
    /// The interval between a leader's heartbeats. The default is 75 ms, half of the default shortest timeout (P§9.3).
    pub heartbeat_us: u64,
    /// The maximum number of entries in one append.
    pub entries_per_append_max: usize,
    /// The maximum size of the commands in one append. A single larger command is still sent.
    pub bytes_per_append_max: usize,
    /// The maximum number of unacknowledged entries in flight to one follower (D§10.2.2). With 1, each entry waits for
    /// the reply to the previous one.
    pub entries_in_flight_max: usize,
    /// The maximum size of the unacknowledged commands in flight to one follower. A single command may exceed it.
    pub bytes_in_flight_max: usize,
    /// Whether the leader sends a new commit index at once, instead of with the next append or heartbeat.
    pub eager_commit: bool,
    /// The maximum number of snapshot bytes in one message.
    pub snapshot_chunk_bytes: usize,
    /// Whether a new leader appends a no-op, so that it can commit entries of earlier terms without waiting for a
    /// client (P§8, D§6.4). Without it, reads and membership changes fail until a proposal has committed.
    pub noop_on_election: bool,
    /// Whether a server checks that it could win an election before it increments its term (D§9.6). An isolated server
    /// then rejoins without deposing the leader.
    ///
    /// **Warning:** enable [`check_quorum`](Self::check_quorum) too. Otherwise a leader that reaches only a minority
    /// never steps down, and its followers refuse every Pre-Vote. A partial partition can then block all commits until
    /// it heals.
    pub pre_vote: bool,
    /// Whether a leader steps down if it has not heard from a quorum for the longest election timeout (D§6.2). Servers
    /// in contact with a leader then also ignore vote requests (D§4.2.3). One option controls both: if a leader without
    /// a quorum stayed in office, its followers would keep blocking elections.
    pub check_quorum: bool,
    /// Whether a leader answers reads without a round of heartbeats while no other leader can have been elected
    /// (D§6.4.1). Requires [`check_quorum`](Self::check_quorum), which makes servers ignore vote requests for the
    /// shortest election timeout after contact with a leader.
    ///
    /// **Warning:** all servers need the same value here and the same [shortest
    /// timeout](Self::election_timeout_us_min), or a read can be stale. Disable lease reads on all servers before
    /// changing that timeout.
    ///
    /// Enable [`eager_commit`](Self::eager_commit) too if followers answer reads. Otherwise a read after a write waits
    /// for the next heartbeat.
    pub lease_reads: bool,
    /// How much faster one server's clock may run than another's, in parts per million. Lease reads are safe only
    /// within this bound.
    pub clock_drift_ppm_max: u64,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            election_timeout_us_min: 150_000,
            election_timeout_us_max: 300_000,
            heartbeat_us: 75_000,
            entries_per_append_max: 64,
            bytes_per_append_max: 1 << 20,
            entries_in_flight_max: 256,
            bytes_in_flight_max: 4 << 20,
            eager_commit: false,
            snapshot_chunk_bytes: 64 << 10,
            noop_on_election: true,
            pre_vote: false,
            check_quorum: false,
            lease_reads: false,
            clock_drift_ppm_max: 100_000,
        }
    }
}

/// An option that is out of range.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvalidOptions {
    /// The name of the option.
    pub option: &'static str,
    /// The value found.
    pub found: u64,
    /// The smallest valid value.
    pub at_least: u64,
    /// The largest valid value.
    pub at_most: u64,
}

impl fmt::Display for InvalidOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { option, found, at_least, at_most } = self;
        write!(f, "{option} is {found}; expected {at_least} to {at_most}")
    }
}

impl core::error::Error for InvalidOptions {}

impl Options {
    /// The maximum for the timeouts and the heartbeat interval: one hour.
    pub const TIME_US_MAX: u64 = 3_600_000_000;

    /// Checks that every option is in its range.
    ///
    /// # Errors
    /// Returns the first option that is out of range.
    pub fn check(&self) -> Result<(), InvalidOptions> {
        within("election_timeout_us_min", self.election_timeout_us_min, 1, Self::TIME_US_MAX)?;
        let longest = self.election_timeout_us_max;
        within("election_timeout_us_max", longest, self.election_timeout_us_min, Self::TIME_US_MAX)?;
        within("heartbeat_us", self.heartbeat_us, 1, Self::TIME_US_MAX)?;
        within("entries_per_append_max", self.entries_per_append_max as u64, 1, 1 << 20)?;
        within("bytes_per_append_max", self.bytes_per_append_max as u64, 1, 1 << 30)?;
        within("entries_in_flight_max", self.entries_in_flight_max as u64, 1, 1 << 30)?;
        within("bytes_in_flight_max", self.bytes_in_flight_max as u64, 1, 1 << 30)?;
        within("snapshot_chunk_bytes", self.snapshot_chunk_bytes as u64, 1, 1 << 30)?;
        within("clock_drift_ppm_max", self.clock_drift_ppm_max, 0, 1_000_000)?;
        // `lease_reads` requires `check_quorum`, which makes followers refuse votes while they hear from their leader.
        within("lease_reads", self.lease_reads.into(), 0, self.check_quorum.into())
    }

    /// Checks that the options for [`start_service`](crate::Server::start_service) are in range. Also rejects the
    /// following values, which are in range but make a cluster unreliable. Call it on options that come from a user.
    ///
    /// - The heartbeat interval must be below the shortest election timeout, or followers depose an idle leader.
    /// - The longest timeout must exceed the shortest by at least 10%, or split votes can repeat (P§9.3).
    /// - [`noop_on_election`](Self::noop_on_election) must be enabled, or reads fail on an idle cluster.
    ///
    /// # Errors
    /// Returns the first option that is out of range.
    pub fn check_for_service(&self) -> Result<(), InvalidOptions> {
        Self { check_quorum: true, ..self.clone() }.check()?;
        let (shortest, longest) = (self.election_timeout_us_min, self.election_timeout_us_max);
        within("heartbeat_us", self.heartbeat_us, 1, shortest - 1)?;
        within("election_timeout_us_max", longest, shortest + shortest.div_ceil(10), Self::TIME_US_MAX)?;
        within("noop_on_election", self.noop_on_election.into(), 1, 1)
    }

    /// Rejects a heartbeat interval above the longest election timeout: an idle leader would get no replies between two
    /// quorum checks, and would step down.
    pub(crate) fn check_keeps_leader(&self) -> Result<(), InvalidOptions> {
        within("heartbeat_us", self.heartbeat_us, 1, self.election_timeout_us_max)
    }
}

fn within(option: &'static str, found: u64, at_least: u64, at_most: u64) -> Result<(), InvalidOptions> {
    if (at_least..=at_most).contains(&found) {
        Ok(())
    } else {
        Err(InvalidOptions { option, found, at_least, at_most })
    }
}
