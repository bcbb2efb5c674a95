//! Checks the guarantees for users of the published crates: the packed crates compile with the minimum supported Rust
//! version, and the public API follows semantic versioning.

use crate::error::Error;
use crate::programs;
use crate::release::PUBLISHED;
use crate::setup::Tools;
use crate::step::step;
use crate::toolchain;
use std::path::PathBuf;
use std::process::{Command, Stdio};

const SEMVER_CHECKS: &str = "cargo-semver-checks";
/// The version is pinned here instead of in a lock file, because the tool does not affect what is shipped.
const SEMVER_CHECKS_VERSION: &str = "0.51.0";

/// The only published crate that is compiled for wasm32.
const WASM_CRATE: &str = "raft-wasm";
/// The published crates that are used as programs.
const PROGRAM_CRATES: [&str; 2] = ["raft-node", "raft-cli"];

/// The packages that cargo-semver-checks compares. raft-sim has a stable API too, but consists of re-exports, which the
/// tool does not follow.
const SEMVER_CHECKED_PACKAGES: [&str; 2] = ["--package", "raft-core"];

/// Cargo's arguments that compile the published crates, except `left_out`, from their packed sources.
fn as_packed(left_out: &[&str]) -> Vec<&'static str> {
    let packages = PUBLISHED.into_iter().filter(|name| !left_out.contains(name)).flat_map(|name| ["--package", name]);
    // Uncommitted changes are allowed, because a dry run uploads nothing.
    ["publish", "--dry-run", "--allow-dirty"].into_iter().chain(packages).collect()
}

/// Compiles the crates from what would be published.
pub(crate) fn compile_as_packed(tools: &Tools) -> Result<(), Error> {
    let oldest = tools.workspace.oldest_rust()?;
    let is_in_use = rustc_in_use().is_some_and(|version| version.starts_with(&format!("{oldest}.")));
    if !is_in_use {
        step(&format!("Install Rust {oldest}, the minimum supported version (rustup toolchain install)"), |step| {
            let mut rustup = Command::new("rustup");
            rustup.args(["toolchain", "install", &oldest, "--profile", "minimal"]);
            step.run(&mut rustup)?.ok().map(drop)
        })?;
    }
    step(&format!("Compile the packaged crates with Rust {oldest} (cargo publish --dry-run)"), |step| {
        let mut cargo = Command::new("cargo");
        cargo.args(as_packed(&[WASM_CRATE]));
        cargo.current_dir(tools.workspace.root());
        if !is_in_use {
            cargo.env("RUSTUP_TOOLCHAIN", &oldest);
        }
        step.run(&mut cargo)?.ok().map(drop)
    })?;
    step("Compile the packaged raft-wasm (cargo publish --dry-run)", |step| {
        let words = [as_packed(&PROGRAM_CRATES), vec!["--target", toolchain::WASM]].concat();
        step.run(&mut tools.wasm_cargo(&words)?)?.ok().map(drop)
    })
}

/// Checks that the public API's changes since a git revision follow semantic versioning.
pub(crate) fn check_semver(tools: &Tools, revision: &str) -> Result<(), Error> {
    let program = semver_checks()?;
    step(&format!("Compare the public API with {revision} ({SEMVER_CHECKS})"), |step| {
        let mut compare = Command::new(program);
        // Cargo passes a subcommand its own name as the first argument, so do the same.
        compare
            .arg("semver-checks")
            .args(SEMVER_CHECKED_PACKAGES)
            .args(["--baseline-rev", revision])
            .current_dir(tools.workspace.root());
        step.run(&mut compare)?.ok().map(drop)
    })
}

/// Finds or installs cargo-semver-checks, from the lock file in its package.
fn semver_checks() -> Result<PathBuf, Error> {
    // Install outside cargo's own directory, where another project may rely on another version.
    let root = programs::cache_directory()?.join(format!("{SEMVER_CHECKS}-{SEMVER_CHECKS_VERSION}"));
    let installed = root.join("bin").join(programs::executable(SEMVER_CHECKS));
    let mut candidates = programs::find_program(&[SEMVER_CHECKS]).into_iter().chain([installed.clone()]);
    if let Some(found) = candidates.find(|path| programs::version_of(path).as_deref() == Some(SEMVER_CHECKS_VERSION)) {
        return Ok(found);
    }
    step(&format!("Install {SEMVER_CHECKS} {SEMVER_CHECKS_VERSION} (cargo install, once)"), |step| {
        let mut cargo = Command::new("cargo");
        // Build without optimisation, which would take longer than the tool runs.
        cargo.args(["install", "--locked", "--force", "--no-default-features", "--config=profile.release.opt-level=0"]);
        cargo.args([SEMVER_CHECKS, "--version", SEMVER_CHECKS_VERSION, "--root"]).arg(&root);
        step.run(&mut cargo)?.ok().map(|_| installed)
    })
}

fn rustc_in_use() -> Option<String> {
    let output = Command::new("rustc").arg("--version").stdin(Stdio::null()).output().ok()?;
    parse_rustc_version(&String::from_utf8_lossy(&output.stdout))
}

/// Extracts the version from a text such as `rustc 1.100.1 (20ddd0171 2026-11-25)`.
fn parse_rustc_version(text: &str) -> Option<String> {
    text.strip_prefix("rustc ")?.split_whitespace().next().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_active_version_is_parsed_from_the_output_of_rustc() {
        assert_eq!(parse_rustc_version("rustc 1.100.1 (20ddd0171 2026-11-25)\n").as_deref(), Some("1.100.1"));
        assert_eq!(parse_rustc_version("").as_deref(), None);
        assert!(rustc_in_use().is_some());
    }
}
