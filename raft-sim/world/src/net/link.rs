//! The settings and state of one direction of a network link.

use raft_core::Time;

use crate::scenario::MILLION;
use crate::scenario::geometry::Crossing;

/// One direction of the link between two servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Link {
    /// Minimum message delay, in microseconds.
    pub delay_us_min: u64,
    /// Maximum message delay, in microseconds, excluding the tail.
    pub delay_us_max: u64,
    /// Lost messages per million.
    pub loss_ppm: u32,
    /// Duplicated messages per million.
    pub duplicate_ppm: u32,
    /// Mean of an additional, exponentially distributed delay, in microseconds; 0 for none.
    pub delay_tail_us: u64,
    /// Whether messages arrive in the order in which they were sent.
    pub in_order: bool,
    /// Whether it is cut manually.
    pub cut: bool,
    /// The durations of its up and down phases, if it flaps.
    pub flap: Option<Flap>,
    /// The first wall on its path that blocks all messages.
    pub wall: Option<Crossing>,
    /// Whether a wall on its path blocks only some of the messages.
    pub sifted: bool,
    /// How many messages were sent: the address of the next one's draws.
    pub(super) sent: u64,
    /// The draws at the addresses of delays and of losses without that number: most messages need no others.
    pub(super) delays: u64,
    pub(super) losses: u64,
    /// When the last of them arrives that is not lost.
    pub(super) last_arrives_at: Time,
    /// Tells the turns of one flapping from those of another.
    pub(super) flapping: u32,
}

impl Link {
    /// Whether neither a lasting cut nor a wall blocks it. A flapping link opens again.
    pub(crate) const fn is_open(&self) -> bool {
        (!self.cut || self.flap.is_some()) && self.wall.is_none()
    }

    /// Whether any message can arrive.
    #[doc(hidden)]
    pub const fn delivers(&self) -> bool {
        self.is_open() && self.loss_ppm < MILLION
    }
}

/// The phase durations of a flapping link, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Flap {
    /// The time between cuts.
    pub up_us: u64,
    /// The duration of each cut.
    pub down_us: u64,
}
