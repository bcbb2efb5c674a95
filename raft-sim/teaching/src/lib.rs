//! The solver of exam questions, lessons and figures.
//!
//! Depend on `raft-sim`, which re-exports this crate with its features `solve`, `lesson` and `figure`.
#![forbid(unsafe_code)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

#[cfg(feature = "figure")]
pub mod figure;
#[cfg(feature = "lesson")]
pub mod lesson;
pub mod solve;
