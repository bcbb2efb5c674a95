//! The programs that run tests, each with the readers of its output.

use super::counts::{self, Counts};
use super::failures::{self, Failure};

#[derive(Debug, Clone, Copy)]
pub(super) enum Runner {
    /// `cargo test` and `wasm-pack test`.
    Cargo,
    /// `node --test` with the reporter `spec`.
    Node,
    /// With the reporter `list`.
    Playwright,
    Pytest,
}

impl Runner {
    pub(super) fn count(self, output: &str) -> Counts {
        match self {
            Self::Cargo => counts::cargo(output),
            Self::Node => counts::node(output),
            Self::Playwright => counts::playwright(output),
            Self::Pytest => counts::pytest(output),
        }
    }

    pub(super) fn failures(self, output: &str) -> Vec<Failure> {
        match self {
            Self::Cargo => failures::cargo(output),
            Self::Node => failures::node(output),
            Self::Playwright => failures::playwright(output),
            Self::Pytest => failures::pytest(output),
        }
    }
}
