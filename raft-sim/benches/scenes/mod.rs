//! The workloads of these benchmarks. tests/bench, a separate workspace, includes this file too.

use raft_sim::{ClientLoop, WorldOptions};

/// Nothing but heartbeats, every 50 ms.
pub(crate) fn idle() -> WorldOptions {
    WorldOptions { heartbeat_us: 50_000, ..WorldOptions::default() }
}

/// Ten open-loop clients that make a thousand writes a second in total. 1% of all messages are lost, and a snapshot is
/// taken every thousand entries.
pub(crate) fn busy() -> WorldOptions {
    WorldOptions {
        clients: 10,
        client_loop: ClientLoop::Open,
        client_pause_us: 10_000,
        loss_ppm: 10_000,
        delay_us_min: 500,
        delay_us_max: 1_500,
        snapshot_every: 1_000,
        ..WorldOptions::default()
    }
}
