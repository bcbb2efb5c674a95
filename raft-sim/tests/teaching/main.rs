//! The integration tests of raft-sim-teaching.
//!
//! They form one binary, so that generic code is compiled once and slow tests run in parallel.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[cfg(feature = "figure")]
mod essay;
#[cfg(feature = "figure")]
mod essay_rules;
#[cfg(feature = "figure")]
mod figure;
#[cfg(feature = "figure")]
mod figure_block;
#[cfg(feature = "figure")]
mod figure_by_hand;
#[cfg(feature = "figure")]
mod figure_fuzz;
#[cfg(feature = "figure")]
mod figure_spelling;
#[cfg(feature = "figure")]
mod figure_truth;
#[cfg(feature = "lesson")]
mod lesson;
#[cfg(feature = "figure")]
#[path = "../common/mutation.rs"]
mod mutation;
mod solve;
