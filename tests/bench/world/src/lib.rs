//! The simulated clusters that are benchmarked, both natively and in a browser.

#[path = "../../../../raft-sim/benches/scenes/mod.rs"]
mod scenes;

use std::cell::RefCell;

use raft_sim::{Scenario, World};

/// The workload of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scene {
    /// Nothing but heartbeats, every 50 ms.
    Idle,
    /// Ten independent clients make a thousand writes per second. 1 % of all messages are lost, and a snapshot is taken
    /// every thousand entries.
    Busy,
}

impl Scene {
    /// All workloads.
    pub const ALL: [Self; 2] = [Self::Idle, Self::Busy];

    /// The workload's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Busy => "busy",
        }
    }

    /// A world that has run this workload for two seconds, so that it has a leader and its buffers have grown. All
    /// checks are on, and event records are off.
    ///
    /// # Panics
    /// If the options are invalid, which they never are.
    #[must_use]
    #[allow(clippy::expect_used)]
    pub fn world(self, servers: u32) -> World {
        let options = match self {
            Self::Idle => scenes::idle(),
            Self::Busy => scenes::busy(),
        };
        let scenario = Scenario { servers, seed: 1, options, ..Scenario::default() };
        let mut world = World::new(scenario).expect("a world that can be");
        world.observe(false);
        world.advance(2_000_000, u64::MAX);
        world
    }
}

thread_local! {
    static WORLD: RefCell<Option<World>> = const { RefCell::new(None) };
}

/// For the browser: creates the world for the workload with index `scene`.
#[unsafe(no_mangle)]
pub extern "C" fn begin(scene: u32, servers: u32) {
    WORLD.set(Some(Scene::ALL[scene as usize % Scene::ALL.len()].world(servers)));
}

/// For the browser: simulates `seconds` seconds, and returns the number of events.
#[unsafe(no_mangle)]
pub extern "C" fn live(seconds: u32) -> u32 {
    WORLD.with_borrow_mut(|world| {
        let Some(world) = world else { return 0 };
        let before = world.events();
        world.advance(u64::from(seconds) * 1_000_000, u64::MAX);
        (world.events() - before) as u32
    })
}
