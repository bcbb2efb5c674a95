//! Tests whose dependencies take long to compile. Only slow test runs build this crate, as it is no default member.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod scenario_schema;
mod sequences;
mod serialization;
