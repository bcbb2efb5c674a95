//! The ticks of each server's own clock, for the attribute `clocks`.

use raft_core::{ServerId, Time};
use raft_sim_world::{Clock, World};

/// The time between two ticks, on the server's clock.
const TICK_US: u64 = 25_000;
/// The maximum number of ticks to keep. The earliest are discarded.
const TICKS_MAX: usize = 2_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Ticks {
    /// The simulation time and the server of each tick.
    pub(super) list: Vec<(Time, ServerId)>,
    /// Each server's clock as of `observed_at`.
    clocks: Vec<(ServerId, Clock)>,
    observed_at: Time,
}

impl Ticks {
    pub(super) fn observe(&mut self, world: &World) {
        for &(server, clock) in &self.clocks {
            let ticks_by = |time| clock.shows(time).0 / TICK_US;
            for tick in ticks_by(self.observed_at) + 1..=ticks_by(world.now()) {
                self.list.push((clock.shows_at(Time(tick * TICK_US)), server));
            }
        }
        self.list.drain(..self.list.len().saturating_sub(TICKS_MAX));
        self.clocks = world.servers().iter().map(|node| (node.id(), node.clock())).collect();
        self.observed_at = world.now();
    }
}
