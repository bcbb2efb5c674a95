//! The checks that compile Rust without running it.

use super::selection::{Selection, WASM_CRATE};
use super::verdict::{Verdict, holds};
use crate::error::Error;
use crate::setup::Tools;
use crate::step::Step;
use crate::{cargo_tools, toolchain};
use std::process::Command;

const NATIVE_CRATES: [&str; 3] = ["--workspace", "--exclude", WASM_CRATE];

/// Turns off incremental compilation, to avoid the cost of saving its state. Compiled macros and build scripts of
/// dependencies are still shared with the tests.
const NOT_INCREMENTAL: [(&str, &str); 1] = [("CARGO_INCREMENTAL", "0")];

/// Workspaces with their own lock files, which keep other Raft libraries out of the main lock file.
const OUTSIDE_MANIFESTS: [&str; 2] = ["tests/bench/Cargo.toml", "examples/raft-rs/Cargo.toml"];

/// The features of each library. Each is checked alone, because `cargo test` covers only all of them together.
const FEATURES: [(&str, &[&str]); 2] = [
    ("raft-core", &["", "serde", "rule-switches", "quorum-sizes"]),
    ("raft-sim", &["", "solve", "lesson", "figure", "trace", "hosted", "cluster", "schema"]),
];

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];

pub(super) fn cargo(tools: &Tools, words: &[&str]) -> Command {
    let mut cargo = tools.workspace.cargo(words);
    cargo.envs(NOT_INCREMENTAL);
    cargo
}

pub(super) fn clippy(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    let mut all = cargo(tools, &["clippy", "--all-targets", "--all-features"]);
    holds(step, all.args(NATIVE_CRATES).args(DENY_WARNINGS))?;
    holds(step, cargo(tools, &["clippy", "--package", "raft-core", "--no-default-features"]).args(DENY_WARNINGS))?;
    holds(step, cargo_tools::cargo(&tools.workspace, "clippy")?.arg("--package=raft-bindgen").args(DENY_WARNINGS))
}

pub(super) fn clippy_wasm(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    let words = ["clippy", "--package", WASM_CRATE, "--target", toolchain::WASM, "--all-targets", "--all-features"];
    holds(step, tools.wasm_cargo(&words)?.envs(NOT_INCREMENTAL).args(DENY_WARNINGS))
}

pub(super) fn no_std(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    let check = ["check", "--package", "raft-core", "--no-default-features"];
    for features in [[].as_slice(), &["--features", "serde"]] {
        let mut command = toolchain::bare_metal_cargo(&tools.workspace, &[&check, features].concat());
        holds(step, command.envs(NOT_INCREMENTAL))?;
    }
    let words = ["tree", "--package", "raft-core", "--edges", "normal", "--no-default-features"];
    let output = cargo(tools, &words).output();
    let output =
        output.map_err(|cause| Error::unfit(format!("`cargo tree` could not be run: {cause}"), "see cargo"))?;
    let tree = String::from_utf8_lossy(&output.stdout);
    match tree.lines().count() {
        1 => Ok(Verdict::Holds),
        _ => Err(Error::unfit(format!("raft-core has dependencies:\n{tree}"), "without features it must have none")),
    }
}

pub(super) fn features(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    for (package, features) in FEATURES {
        for feature in features {
            let words = ["check", "--package", package, "--no-default-features", "--features", feature];
            holds(step, &mut cargo(tools, &words))?;
        }
    }
    Ok(Verdict::Holds)
}

pub(super) fn outside(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    // With one target folder, both workspaces share raft-rs and reuse what Clippy and the tests have compiled.
    let target = tools.workspace.target();
    for manifest in OUTSIDE_MANIFESTS {
        let mut check = cargo(tools, &["check", "--locked", "--workspace", "--all-targets", "--manifest-path"]);
        check.arg(manifest).arg("--target-dir").arg(target);
        // Match the main workspace's `debug = false`, or cargo would compile the shared dependencies again.
        holds(step, check.env("CARGO_PROFILE_DEV_DEBUG", "false"))?;
    }
    Ok(Verdict::Holds)
}
