//! The integration tests of raft-core and of several crates together.
//!
//! They are one program, so that generic code is compiled once and slow tests run beside each other.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod checks_table;
mod commitment;
mod determinism;
mod elections;
mod features;
mod layout;
mod leadership;
mod limits;
mod lost_entries;
mod membership;
mod membership_joint;
mod membership_learners;
mod membership_random;
mod membership_rules;
mod message_tables;
mod mutations;
mod names_and_texts;
mod paper;
mod reads;
mod reads_during_removal;
mod repeated_data;
mod replication;
mod request_outcomes;
mod rules;
mod rules_caught;
mod rules_explored;
mod rules_harm;
mod rules_played_on;
mod rules_stories;
mod rules_table;
mod saved_at_once;
mod service;
mod snapshots;
mod soak;
mod start_state;
mod story_sentences;
mod typescript;
mod untrusted;
