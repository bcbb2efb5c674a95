//! The programs that run tests, and the choice of parsers for their output.

use super::counts::{self, Counts};
use super::failures::{self, Failure};

#[derive(Debug, Clone, Copy)]
pub(super) enum Runner {
    /// `cargo test` and `wasm-pack test`.
    Cargo,
    /// `node --test` with the reporter `spec`.
    Node,
    /// Playwright with the reporter `list`.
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
