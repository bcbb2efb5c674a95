//! Limits on a server's memory and bandwidth, and switches for behaviour that the Raft paper does not describe.

/// Limits on a server's memory and bandwidth, and switches for behaviour that the Raft paper does not describe.
///
/// [`Server::start_service`](crate::Server::start_service) uses [`Limits::RECOMMENDED`]. For other values, change a
/// copy and pass it to [`Server::with_limits`](crate::Server::with_limits).
///
/// Safety does not depend on these values, and servers with different limits work together.
///
/// ```
/// let mut limits = raft_core::Limits::RECOMMENDED;
/// limits.uncommitted_bytes_max = Some(1 << 20);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Limits {
    /// A leader rejects a proposal with [`TooMuchUncommitted`](crate::Rejected::TooMuchUncommitted) if the uncommitted
    /// commands of its term would exceed this size. Each command counts with its length plus
    /// [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES). While no command of its term is uncommitted, a
    /// proposal of any size is accepted.
    pub uncommitted_bytes_max: Option<usize>,
    /// The number of newest compacted entries that stay in memory, so that a slightly lagging follower needs no
    /// snapshot. These entries are called the tail. They are not saved, and are not part of
    /// [`Server::log`](crate::Server::log).
    pub tail_entries: u64,
    /// The maximum bytes of commands in the [tail](Self::tail_entries). Its oldest entries are discarded until it fits.
    pub tail_bytes_max: Option<usize>,
    /// The number of snapshot chunks that a leader sends ahead of the first unacknowledged one. A follower buffers up
    /// to this many chunks that arrive out of order.
    pub snapshot_chunks_ahead: u8,
    /// Whether a leader makes more use of the [tail](Self::tail_entries), the compacted entries that it keeps in
    /// memory. This avoids sending a snapshot in two cases:
    ///
    /// - When a follower refuses an append, the leader searches for the conflicting term in the tail as well as in the
    ///   log.
    /// - After it starts sending a snapshot, the leader keeps all entries after that snapshot until the follower has
    ///   caught up. They may exceed [`tail_entries`](Self::tail_entries), but not
    ///   [`tail_bytes_max`](Self::tail_bytes_max). Each counts with its command's length plus
    ///   [`COMMAND_OVERHEAD_BYTES`](Self::COMMAND_OVERHEAD_BYTES). If `tail_bytes_max` is `None`, no extra entries are
    ///   kept.
    pub adaptive_tail: bool,
    /// Whether a leader that removes itself transfers leadership, so that the cluster need not wait for an election
    /// timeout. It rejects proposals with [`TransferUnderWay`](crate::Rejected::TransferUnderWay) from the moment at
    /// which it appends its removal.
    pub transfer_on_removal: bool,
}

impl Limits {
    /// The limits of [`Server::start`](crate::Server::start), as in the paper: no bound on uncommitted bytes, no
    /// compacted entries kept, and one snapshot chunk at a time.
    pub const PAPER: Self = Self {
        uncommitted_bytes_max: None,
        tail_entries: 0,
        tail_bytes_max: None,
        snapshot_chunks_ahead: 0,
        adaptive_tail: false,
        transfer_on_removal: false,
    };

    /// The limits for production use:
    ///
    /// - [`uncommitted_bytes_max`](Self::uncommitted_bytes_max) is 64 MiB.
    /// - At most 64 snapshot chunks are in flight to a follower, which is 4 MiB at the default chunk size.
    /// - Up to 5,000 compacted entries stay in memory as the [tail](Self::tail_entries), within 16 MiB.
    ///   [`adaptive_tail`](Self::adaptive_tail) is on, so a leader may keep more than 5,000.
    /// - A leader that removes itself transfers leadership.
    pub const RECOMMENDED: Self = Self {
        uncommitted_bytes_max: Some(64 << 20),
        tail_entries: 5_000,
        tail_bytes_max: Some(16 << 20),
        snapshot_chunks_ahead: 63,
        adaptive_tail: true,
        transfer_on_removal: true,
    };

    /// The memory that a command needs besides its own bytes, on a 64-bit target. The log entry takes 24 bytes, and the
    /// reference counts take 16. This is added to each command's length, so that even empty commands count towards a
    /// limit.
    pub const COMMAND_OVERHEAD_BYTES: usize = 40;
}
