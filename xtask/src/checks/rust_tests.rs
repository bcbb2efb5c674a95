//! The checks that run Rust tests.
//!
//! Native tests have one configuration, that of a typed `cargo test`. Another profile, environment or selection of
//! packages would compile the same crates again.

use super::one_crate::OneCrate;
use super::runner::Runner;
use super::selection::{Scope, Selection, Tier, WASM_CRATE};
use super::verdict::{Verdict, tested};
use crate::error::Error;
use crate::programs;
use crate::setup::Tools;
use crate::step::{Step, step};
use std::path::PathBuf;
use std::process::Command;

/// The only Rust tests that read the page's sources.
const LAYOUT_TESTS: [&str; 2] = ["layout::", "typescript::"];

/// The slow tier's tests are ignored. So are manual runs, whose names start with `manual_`.
const SLOW_TESTS: [&str; 3] = ["--ignored", "--skip", "manual_"];

/// The tests whose libraries take long to compile. Their package is no default member. Selected alone, it would get
/// other features than the default members, and compile the simulator again.
const WITH_HEAVY_LIBRARIES: [&str; 5] = ["test", "--workspace", "--exclude", WASM_CRATE, "--test=libraries"];

/// A test program's options that print each test's time. They are unstable, so it needs `RUSTC_BOOTSTRAP`.
const REPORT_TIME: [&str; 2] = ["-Zunstable-options", "--report-time"];

/// Sets that variable for test programs, but not for the compiler.
const TIMED_RUNNER: &str = r#"target."cfg(unix)".runner=["env","RUSTC_BOOTSTRAP=1"]"#;

fn cargo(tools: &Tools, words: &[&str]) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(words).current_dir(tools.workspace.root());
    cargo
}

/// Also compiles the command and the examples, which tests run.
pub(super) fn compile(tools: &Tools, selection: &Selection) -> Result<(), Error> {
    step("Compile the Rust tests (cargo test --no-run)", |step| match selection.scope {
        Scope::Crate(name) => OneCrate::find(&tools.workspace, name)?.compile(step),
        _ => step.run(&mut cargo(tools, &["test", "--no-run"]))?.ok().map(drop),
    })
}

/// Compiles the command `raft-sim` at [`command_path`].
pub(super) fn compile_command(tools: &Tools) -> Result<(), Error> {
    step("Bring the command raft-sim up to date (cargo test --no-run)", |step| {
        step.run(&mut cargo(tools, &["test", "--no-run", "--test", "commands"]))?.ok().map(drop)
    })
}

pub(super) fn command_path(tools: &Tools) -> PathBuf {
    tools.workspace.target().join("debug").join(programs::executable("raft-sim"))
}

pub(super) fn native(tools: &Tools, selection: &Selection, step: &Step) -> Result<Verdict, Error> {
    let (mut commands, documentation) = match selection.scope {
        Scope::Crate(name) => {
            let one = OneCrate::find(&tools.workspace, name)?;
            let mut programs = one.test_programs()?;
            for program in &mut programs {
                program.env("RUSTC_BOOTSTRAP", "1");
            }
            (programs, one.documentation_tests())
        }
        _ => (
            vec![cargo(tools, &["test", "--no-fail-fast", "--tests", "--config", TIMED_RUNNER, "--"])],
            Some(cargo(tools, &["test", "--no-fail-fast", "--doc"])),
        ),
    };
    for command in &mut commands {
        command.args(test_options(selection));
    }
    commands.extend(documentation.filter(|_| selection.tier != Tier::Slow));
    if selection.tier == Tier::Slow && selection.scope == Scope::All {
        commands.push(cargo(tools, &WITH_HEAVY_LIBRARIES));
    }
    tested(step, commands, Runner::Cargo)
}

/// The options of each test program.
fn test_options(selection: &Selection) -> Vec<&'static str> {
    let mut options = if cfg!(unix) { REPORT_TIME.to_vec() } else { Vec::new() };
    if selection.tier == Tier::Slow {
        options.extend(SLOW_TESTS);
    } else if selection.scope == Scope::All {
        options.extend(LAYOUT_TESTS.into_iter().flat_map(|name| ["--skip", name]));
    }
    options
}

pub(super) fn layout(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    let mut tests = cargo(tools, &["test", "--test", "main", "--"]);
    tests.args(LAYOUT_TESTS);
    tested(step, [tests], Runner::Cargo)
}

pub(super) fn wasm(tools: &Tools, _: &Selection, step: &Step) -> Result<Verdict, Error> {
    let wasm_pack = tools.wasm_pack()?;
    let mut command = Command::new(&wasm_pack.program);
    // The README's command, with the profile of the quick site, so that raft-sim is compiled once for both.
    command.args(["test", "--headless", "--chrome", WASM_CRATE, "--profile", "preview"]);
    command.current_dir(tools.workspace.root());
    tools.wasm()?.prepare(&mut command);
    command.env("PATH", programs::path_with(wasm_pack.wasm_bindgen.parent())?);
    tested(step, [command], Runner::Cargo)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cargo_tree::libraries;

    #[test]
    #[ignore = "slow"]
    fn the_tests_with_heavy_libraries_reuse_the_compiled_simulator() {
        let (usual, heavy) = (libraries(&[]), libraries(&["--workspace", "--exclude", WASM_CRATE]));
        assert!(usual.iter().any(|(library, _)| library.starts_with("serde_json ")));
        // Only the command uses regex, and these tests do not compile the command.
        let changed: Vec<_> = usual.difference(&heavy).filter(|(library, _)| !library.starts_with("regex")).collect();
        assert!(changed.is_empty(), "add the features that differ to tests/Cargo.toml: {changed:?}");
    }
}
