//! Tests whose libraries take long to compile. They are no default member, so only the slow tier runs them.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod scenario_schema;
mod sequences;
mod serialization;
