//! Why a cluster makes no progress, as data (P§5.6).
//!
//! A [`Stall`] is what servers did not achieve, and a [`Pattern`] is what they did instead. Hosted runs report both.
//! [`World::obstacles`](crate::World::obstacles) examines a run of raft-core, whose options can also explain a pattern.

mod obstacles;
mod stall;

pub use obstacles::{Obstacle, Timing};
pub use stall::{Pattern, Stall};

/// From this many repetitions on, something is a pattern. Fewer can be chance.
#[doc(hidden)]
pub const REPEATS_MIN: u64 = 8;
