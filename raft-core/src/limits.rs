//! The memory and bandwidth that a server may spend, and its behaviour beyond the paper.
//!
//! These values are separate from `Options`, because callers may list all fields of that type.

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
    /// [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES). While there are none, a proposal of any size is accepted.
    pub uncommitted_bytes_max: Option<usize>,
    /// The number of compacted entries that stay in memory, so that a follower that is slightly behind needs no snapshot.
    /// They are not saved, and are not part of [`Server::log`](crate::Server::log).
    pub tail_entries: u64,
    /// The total length of the commands in that tail. The oldest entries are discarded until the rest fit.
    pub tail_bytes_max: Option<usize>,
    /// The number of snapshot chunks that a leader sends ahead of the first unacknowledged one. A follower keeps as many
    /// when they arrive out of order.
    pub snapshot_chunks_ahead: u8,
    /// Whether every round of heartbeats repeats a follower's unacknowledged probe or snapshot chunk. Otherwise a
    /// heartbeat is empty, and such data is sent again only if it is still missing after two timeouts of the heartbeat timer.
    ///
    /// **Warning:** reads start rounds too, so they can saturate the link to a follower that lags. Enable this only to
    /// replay scenarios of version 1.
    pub heartbeats_repeat_data: bool,
    /// Whether a leader uses the tail to avoid two more kinds of snapshot:
    ///
    /// - After a conflict, it searches the tail too for the follower's term.
    /// - It keeps the entries after a snapshot that it sends until the follower has caught up, even beyond
    ///   [`tail_entries`](Self::tail_entries). They must fit into [`tail_bytes_max`](Self::tail_bytes_max), each with
    ///   [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES). If that limit is `None`, the tail does not grow.
    pub adaptive_tail: bool,
    /// Whether a leader that removes itself transfers leadership, so that the cluster need not wait for an election
    /// timeout. It rejects proposals with [`TransferUnderWay`](crate::Rejected::TransferUnderWay) from the moment at which it
    /// appends its removal.
    pub transfer_on_removal: bool,
    /// Whether the server keeps these faults, on which stored runs depend:
    ///
    /// - A crashed learner can count as caught up, and one that makes slow progress is abandoned.
    /// - CheckQuorum can count a new voter before it could reply.
    /// - A learner names its leader however long that is silent.
    /// - An abandoned snapshot stays in memory, and a follower searches all its open reads for each reply.
    /// - After a probe, a follower waits for a heartbeat despite [`eager_commit`](crate::Options::eager_commit).
    ///
    /// **Warning:** enable this only to replay scenarios of versions 1 to 3.
    pub legacy: bool,
}

impl Limits {
    /// The limits that a server starts with, as in the paper: no bound, no tail, and one chunk at a time.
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

    /// 64 MiB of uncommitted commands, an adaptive tail of 5,000 entries and at most 16 MiB, and 64 chunks in flight (4 MiB
    /// at the default chunk size). A removed leader transfers leadership.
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

    /// The memory of a log entry (24 bytes) and of its command's reference counts (16), on a 64-bit target.
    /// It makes the bound hold for empty commands too.
    pub const COMMAND_OVERHEAD_BYTES: usize = 40;
}
