//! The memory and bandwidth that a server may spend, and its behaviour beyond the paper.
//!
//! These values are not in `Options`, because new fields there would break callers' struct literals.

/// The memory and bandwidth that a server may spend, and its behaviour beyond the paper. A
/// [service](crate::Server::start_service) starts with [`Limits::RECOMMENDED`]. Pass a changed copy to
/// [`Server::with_limits`](crate::Server::with_limits).
///
/// Safety does not depend on these values, and servers with different limits work together.
///
/// ```
/// let mut limits = raft_core::Limits::RECOMMENDED;
/// limits.uncommitted_bytes_max = Some(1 << 20);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Limits {
    /// A leader rejects a proposal with [`TooMuchUncommitted`](crate::Rejected::TooMuchUncommitted) if the uncommitted
    /// commands of its term would exceed this size. Each command counts with its length plus
    /// [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES). While no command of its term is uncommitted, a
    /// proposal of any size is accepted.
    pub uncommitted_bytes_max: Option<usize>,
    /// The length of the tail: the newest compacted entries, which stay in memory so that a slightly lagging follower
    /// needs no snapshot. The tail is not saved, and is not part of [`Server::log`](crate::Server::log).
    pub tail_entries: u64,
    /// The maximum bytes of commands in the [tail](Self::tail_entries). Its oldest entries are discarded until it fits.
    pub tail_bytes_max: Option<usize>,
    /// The number of snapshot chunks that a leader sends ahead of the first unacknowledged one. A follower buffers up
    /// to this many chunks that arrive out of order.
    pub snapshot_chunks_ahead: u8,
    /// Whether every heartbeat repeats a follower's unacknowledged [probe](crate::Flow::Probe) or snapshot chunk.
    /// Otherwise heartbeats are empty, and that data is resent only if still missing after two heartbeat intervals.
    ///
    /// **Warning:** reads trigger heartbeats too, so the repeated data can saturate the link to a lagging follower.
    /// Enable this only to replay simulator scenarios of format version 1.
    pub heartbeats_repeat_data: bool,
    /// Whether a leader uses the [tail](Self::tail_entries) to avoid sending a snapshot in two more cases:
    ///
    /// - When a follower refuses an append, the leader also searches the tail for the conflicting term.
    /// - When the leader sends a snapshot, it keeps all later entries until the follower has caught up, even beyond
    ///   [`tail_entries`](Self::tail_entries). Those entries must fit into [`tail_bytes_max`](Self::tail_bytes_max),
    ///   counting [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES) extra for each. If `tail_bytes_max` is
    ///   `None`, the tail does not grow.
    pub adaptive_tail: bool,
    /// Whether a leader that removes itself transfers leadership, so that the cluster need not wait for an election
    /// timeout. It rejects proposals with [`TransferUnderWay`](crate::Rejected::TransferUnderWay) from the moment at
    /// which it appends its removal.
    pub transfer_on_removal: bool,
    /// Whether the server keeps these bugs of earlier releases, so that recorded simulations replay unchanged:
    ///
    /// - A crashed learner can count as caught up, and a slow learner's promotion is abandoned despite progress.
    /// - CheckQuorum can count a new voter as silent before that voter has had time to reply.
    /// - A learner keeps reporting its last leader, however long that leader is silent.
    /// - A partly received, obsolete snapshot stays in memory. A follower scans all its pending reads for each reply.
    /// - After a probe, a follower learns the commit index only from the next heartbeat, despite
    ///   [`eager_commit`](crate::Options::eager_commit).
    ///
    /// **Warning:** enable this only to replay simulator scenarios of format versions 1 to 3.
    pub legacy: bool,
}

impl Limits {
    /// The limits of [`Server::start`](crate::Server::start), as in the paper: no bound on uncommitted bytes, no
    /// compacted entries kept, and one snapshot chunk at a time.
    pub const PAPER: Self = Self {
        uncommitted_bytes_max: None,
        tail_entries: 0,
        tail_bytes_max: None,
        snapshot_chunks_ahead: 0,
        heartbeats_repeat_data: false,
        adaptive_tail: false,
        transfer_on_removal: false,
        legacy: false,
    };

    /// 64 MiB of uncommitted commands, and 64 snapshot chunks in flight (4 MiB by default). The adaptive
    /// [tail](Self::tail_entries) holds 5,000 entries, at most 16 MiB. A removed leader transfers leadership.
    pub const RECOMMENDED: Self = Self {
        uncommitted_bytes_max: Some(64 << 20),
        tail_entries: 5_000,
        tail_bytes_max: Some(16 << 20),
        snapshot_chunks_ahead: 63,
        heartbeats_repeat_data: false,
        adaptive_tail: true,
        transfer_on_removal: true,
        legacy: false,
    };

    /// The memory of a log entry (24 bytes) and of its command's reference counts (16), on a 64-bit target. Adding it
    /// to each command's length makes a limit in bytes apply to empty commands too.
    pub const COMMAND_OVERHEAD_BYTES: usize = 40;
}
