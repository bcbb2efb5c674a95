//! The tests that run `raft-sim`. They form one program, so that it is linked once and slow tests run in parallel.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod cluster;
mod cluster_load;
mod command;
mod diagnosis;
mod evidence;
mod expect;
mod grading;
mod harm;
mod installed;
mod interruption;
mod launchers;
mod leaderships;
mod lesson_variants;
mod lessons;
mod log_evidence;
mod log_identity;
mod log_packing;
mod log_quotes;
mod log_writers;
mod output;
mod output_files;
mod programs;
mod reference;
mod released_runs;
mod releases;
mod risk;
mod saved_files;
mod sheets;
mod solve;
mod solve_steps;
mod stages;
mod stored_results;
mod support;
mod traces;
mod verdicts;
