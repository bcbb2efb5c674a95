//! Small utilities that do not depend on the simulation.

#[doc(hidden)]
pub mod draw_domains;
pub(crate) mod exponential;
pub(crate) mod fingerprint;
pub(crate) mod kv_store;
pub(crate) mod limits;
pub(crate) mod plain_command;
pub(crate) mod rng;
pub(crate) mod sorted_map;

use raft_core::ServerId;

/// The index of a server in per-server lists. Ids start at 1.
#[doc(hidden)]
pub const fn index_of(server: ServerId) -> usize {
    server.0 as usize - 1
}
