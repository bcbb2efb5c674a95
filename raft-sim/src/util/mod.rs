//! Small building blocks without knowledge of the simulation.

pub(crate) mod draw_domains;
pub(crate) mod exponential;
pub(crate) mod fingerprint;
pub(crate) mod kv_store;
pub(crate) mod sorted_map;
