//! The checks: what each reads, needs and runs.

use super::counts::{self, Counts};
use crate::error::Error;
use crate::setup::Tools;
use crate::step::{Step, step};
use crate::{bindgen, go, npm, programs, release, sizes, toolchain};
use std::path::PathBuf;
use std::process::Command;

/// The runner's own 20 s are short for a browser that starts on a busy machine.
const WASM_TEST_TIMEOUT_SECONDS: &str = "300";

/// Any other selection of packages resolves other features, and would compile the same crates again.
const NATIVE_TESTS: [&str; 4] = ["test", "--workspace", "--exclude", "raft-wasm"];

/// The only Rust tests that read the page's sources. As a check of their own, they let `--changed` skip the others.
const LAYOUT_TESTS: [&str; 2] = ["layout::", "typescript::"];

/// Lets a test program, but not the compiler, accept the unstable option that prints each test's time.
const TIMED_RUNNER: &str = r#"target."cfg(unix)".runner=["env","RUSTC_BOOTSTRAP=1"]"#;

/// Paths that a check does not read. Any other change, also in a new folder, makes `--changed` run it.
type Unread = &'static [&'static [&'static str]];
const PAGE: &[&str] = &["web"];
const PAGE_TESTS: &[&str] = &["tests/browser", "tests/lint"];
const RUST_TESTS: &[&str] =
    &["raft-core/tests", "raft-node/tests", "raft-sim/tests", "raft-cli/tests", "tests/src", "tests/tests"];
const DOCUMENTS: &[&str] = &["docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"];

pub(super) struct Check {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) unread: Unread,
    /// Installs and builds what the check needs; has lines of its own.
    pub(super) prepare: fn(&Tools) -> Result<(), Error>,
    pub(super) run: fn(&Tools, &Step) -> Result<Verdict, Error>,
}

/// The result of a check that ran to its end.
pub(super) enum Verdict {
    /// The check has no tests to count. A failure is an error instead.
    Holds,
    /// Tests ran; the error says which failed.
    Tested(Counts, Option<Error>),
}

/// The check that runs last and alone: it fills both cores, and its tests have time limits.
pub(super) const ALONE: &str = "browser";

/// In the order in which they start. The long ones come early, so that the short ones fill the gaps.
pub(super) static CHECKS: [Check; 14] = [
    Check {
        name: "fmt",
        about: "Rust and TypeScript are formatted (cargo fmt, Prettier)",
        unread: &[DOCUMENTS],
        prepare: Tools::lint_packages,
        run: |tools, step| {
            cargo_succeeds(tools, step, &["fmt", "--all", "--check"])?;
            cargo_succeeds(tools, step, &["fmt", "--check", "--manifest-path", bindgen::MANIFEST])?;
            holds(step, &mut npm::npm(&tools.workspace.lint(), &["run", "format:check"]))
        },
    },
    Check {
        name: "site",
        about: "The site builds and is within its size budgets",
        unread: &[PAGE_TESTS, RUST_TESTS, DOCUMENTS],
        prepare: Tools::site,
        run: |tools, step| {
            let report = sizes::weigh(&tools.workspace.dist())?;
            step.note(report.summary());
            let misses = report.misses();
            if misses.is_empty() {
                Ok(Verdict::Holds)
            } else {
                Err(Error::unfit(format!("OVER BUDGET: {}", misses.join("; ")), "`cargo xtask build` shows all sizes"))
            }
        },
    },
    Check {
        name: "native",
        about: "Tests of all crates and of their documentation (cargo test)",
        unread: &[PAGE, PAGE_TESTS],
        prepare: compile_native_tests,
        run: native,
    },
    Check {
        name: "clippy",
        about: "No warning in native Rust, with all features and with none (clippy)",
        unread: &[PAGE, PAGE_TESTS],
        prepare: |_| Ok(()),
        run: |tools, step| {
            let all = ["--workspace", "--exclude", "raft-wasm", "--all-targets", "--all-features"];
            cargo_succeeds(tools, step, &[&["clippy"], all.as_slice(), &DENY_WARNINGS].concat())?;
            let bare = ["clippy", "--package", "raft-core", "--no-default-features"];
            cargo_succeeds(tools, step, &[bare.as_slice(), &DENY_WARNINGS].concat())?;
            holds(step, bindgen::cargo(&tools.workspace, "clippy")?.args(DENY_WARNINGS))
        },
    },
    Check {
        name: "wasm",
        about: "Tests of raft-wasm in a browser (wasm-pack test)",
        unread: &[PAGE_TESTS, DOCUMENTS],
        prepare: |tools| {
            tools.wasm()?;
            tools.wasm_bindgen()?;
            tools.wasm_pack()?;
            tools.browser().map(drop)
        },
        run: wasm,
    },
    Check {
        name: "go",
        about: "Users' code: Go labs, and the stages of \"Build your own Raft\" (node --test)",
        unread: &[PAGE_TESTS, RUST_TESTS],
        prepare: command_and_site,
        run: |tools, step| {
            let mut node = tools.go()?.node(&tools.workspace)?;
            node.args(["--test", "--test-reporter=spec"]).args(go::test_files(&tools.workspace)?);
            tested(step, node.env("RAFT_SIM", command_path(tools)), counts::node)
        },
    },
    Check {
        name: "clippy-wasm",
        about: "No warning in raft-wasm, compiled for wasm32 (clippy)",
        unread: &[PAGE, PAGE_TESTS, DOCUMENTS],
        prepare: |tools| tools.wasm().map(drop),
        run: |tools, step| {
            let what =
                ["clippy", "--package", "raft-wasm", "--target", toolchain::WASM, "--all-targets", "--all-features"];
            holds(step, tools.wasm()?.cargo(&tools.workspace, &what).args(DENY_WARNINGS))
        },
    },
    Check {
        name: "types",
        about: "Strict type check of the page and its tests (npm run check)",
        unread: &[RUST_TESTS, DOCUMENTS],
        prepare: |tools| {
            tools.browser_test_packages()?;
            tools.web_packages()?;
            tools.site()
        },
        run: |tools, step| {
            holds(step, &mut npm::npm(&tools.workspace.web(), &["run", "check"]))?;
            holds(step, &mut npm::npm(&tools.workspace.browser_tests(), &["run", "check"]))
        },
    },
    Check {
        name: "lint",
        about: "Scripts and workflows follow the usual rules (ESLint, Ruff, mypy, action-validator, ShellCheck)",
        unread: &[RUST_TESTS, DOCUMENTS],
        prepare: |tools| {
            tools.lint_packages()?;
            crate::python::checks(&tools.workspace)?;
            tools.shellcheck().map(drop)
        },
        run: |tools, step| {
            holds(step, &mut npm::npm(&tools.workspace.lint(), &["run", "lint"]))?;
            holds(step, &mut npm::npm(&tools.workspace.lint(), &["run", "workflows"]))?;
            for mut command in crate::python::checks(&tools.workspace)? {
                holds(step, &mut command)?;
            }
            let Some(shellcheck) = tools.shellcheck()? else {
                step.note("without ShellCheck, which is not installed");
                return Ok(Verdict::Holds);
            };
            holds(step, Command::new(shellcheck).args(SHELL_SCRIPTS).current_dir(tools.workspace.root()))
        },
    },
    Check {
        name: "web",
        about: "Unit tests of the page (npm test)",
        unread: &[RUST_TESTS],
        prepare: |tools| tools.web_packages().and_then(|()| tools.site()),
        run: |tools, step| tested(step, &mut npm::npm(&tools.workspace.web(), &["test"]), counts::node),
    },
    Check {
        name: "no-std",
        about: "raft-core compiles without std and has no dependencies",
        unread: &[PAGE, PAGE_TESTS, RUST_TESTS, DOCUMENTS],
        prepare: |tools| tools.bare_metal().map(drop),
        run: no_std,
    },
    Check {
        name: "crates",
        about: "The crates can be packaged with their licenses (cargo package)",
        unread: &[PAGE, PAGE_TESTS, DOCUMENTS],
        prepare: |_| Ok(()),
        run: |tools, step| release::pack(tools, step).map(|_| Verdict::Holds),
    },
    Check {
        name: "layout",
        about: "Imports point downwards, files are short, and generated types are current (cargo test)",
        unread: &[DOCUMENTS],
        prepare: |_| Ok(()),
        run: |tools, step| {
            tested(step, cargo(tools, &NATIVE_TESTS).args(["--test", "main", "--"]).args(LAYOUT_TESTS), counts::cargo)
        },
    },
    Check {
        name: ALONE,
        about: "The page in Chromium, and a tour in Firefox and WebKit (Playwright)",
        unread: &[RUST_TESTS],
        prepare: |tools| {
            tools.browser()?;
            tools.other_browsers()?;
            tools.browser_test_packages()?;
            // What the page writes is compared with what the command writes.
            command_and_site(tools)
        },
        run: |tools, step| {
            let mut playwright = npm::program(&tools.workspace.browser_tests(), "playwright");
            playwright.arg("test").env("CHROMIUM", tools.browser()?.program).env("RAFT_SIM", command_path(tools));
            playwright.envs(tools.other_browsers()?.map(|driver| ("GECKODRIVER", driver)));
            tested(step, &mut playwright, counts::playwright)
        },
    },
];

const SHELL_SCRIPTS: [&str; 2] = [".ci/run", ".github/pack-downloads.sh"];
const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];

fn cargo(tools: &Tools, words: &[&str]) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(words).current_dir(tools.workspace.root());
    cargo
}

fn cargo_succeeds(tools: &Tools, step: &Step, words: &[&str]) -> Result<String, Error> {
    step.run(&mut cargo(tools, words))?.ok()
}

fn holds(step: &Step, command: &mut Command) -> Result<Verdict, Error> {
    step.run(command)?.ok().map(|_| Verdict::Holds)
}

/// Also compiles the command and the examples, which tests run.
fn compile_native_tests(tools: &Tools) -> Result<(), Error> {
    step("Compile the Rust tests (cargo test --no-run)", |step| {
        step.run(cargo(tools, &NATIVE_TESTS).arg("--no-run"))?.ok().map(drop)
    })
}

fn command_and_site(tools: &Tools) -> Result<(), Error> {
    step("Compile the command raft-sim (cargo test --no-run)", |step| {
        step.run(cargo(tools, &NATIVE_TESTS).args(["--no-run", "--test", "commands"]))?.ok()
    })?;
    tools.site_with_go()
}

fn command_path(tools: &Tools) -> PathBuf {
    tools.workspace.target().join("debug").join(programs::executable("raft-sim"))
}

fn native(tools: &Tools, step: &Step) -> Result<Verdict, Error> {
    let mut tests = cargo(tools, &NATIVE_TESTS);
    tests.args(["--no-fail-fast", "--tests", "--config", TIMED_RUNNER, "--"]);
    tests.args(LAYOUT_TESTS.iter().flat_map(|name| ["--skip", name]));
    if cfg!(unix) {
        tests.args(["-Zunstable-options", "--report-time"]);
    }
    let mut documentation = cargo(tools, &NATIVE_TESTS);
    documentation.args(["--no-fail-fast", "--doc"]);
    all_tested(step, [&mut tests, &mut documentation], counts::cargo)
}

fn no_std(tools: &Tools, step: &Step) -> Result<Verdict, Error> {
    let (toolchain, options) = tools.bare_metal()?;
    let build = ["build", "--package", "raft-core", "--target", toolchain::BARE, "--no-default-features"];
    for features in [[].as_slice(), &["--features", "serde"]] {
        let mut command = toolchain.cargo(&tools.workspace, &[&build, features, options].concat());
        if !options.is_empty() {
            // The options that build `core` are nightly's; the compiler that understands them is not.
            command.env("RUSTC_BOOTSTRAP", "1");
        }
        step.run(&mut command)?.ok()?;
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

fn wasm(tools: &Tools, step: &Step) -> Result<Verdict, Error> {
    let (wasm_pack, wasm_bindgen) = (tools.wasm_pack()?, tools.wasm_bindgen()?);
    let mut command = Command::new(wasm_pack.join("wasm-pack"));
    // wasm-pack takes a driver only from its own options; left alone it would download one.
    command.args(["test", "--headless", "--chrome", "--chromedriver"]).arg(tools.browser()?.driver).arg("raft-wasm");
    // These few tests do not repay the optimisation that the native ones get.
    command.args(["--features", "explore,trace", "--config=profile.dev.package.raft-sim.opt-level=1"]);
    command.current_dir(tools.workspace.root());
    tools.wasm()?.prepare(&mut command);
    command.env("PATH", programs::path_with([wasm_pack.as_path(), wasm_bindgen.as_path()])?);
    command.env("WASM_BINDGEN_TEST_TIMEOUT", WASM_TEST_TIMEOUT_SECONDS);
    tested(step, &mut command, counts::cargo)
}

fn tested(step: &Step, command: &mut Command, count: fn(&str) -> Counts) -> Result<Verdict, Error> {
    all_tested(step, [command], count)
}

fn all_tested<const N: usize>(
    step: &Step,
    commands: [&mut Command; N],
    count: fn(&str) -> Counts,
) -> Result<Verdict, Error> {
    let (mut total, mut first_error) = (Counts::default(), None);
    for command in commands {
        let finished = step.run(command)?;
        let counted = judged(count(&finished.text), finished.succeeded())?;
        total = total + counted;
        first_error = first_error.or((counted.failed > 0).then(|| finished.into_error()));
    }
    step.note(format!("{} passed, {} failed", total.passed, total.failed));
    Ok(Verdict::Tested(total, first_error))
}

/// A run that ended badly has at least one failure, even when none was counted; one that tested nothing has not passed.
fn judged(counted: Counts, succeeded: bool) -> Result<Counts, Error> {
    match (succeeded, counted) {
        (true, Counts { passed: 0, failed: 0 }) => Err(Error::unfit("no test was run", "expected at least one test")),
        (false, Counts { passed, failed: 0 }) => Ok(Counts { passed, failed: 1 }),
        _ => Ok(counted),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_that_ends_badly_has_failed_even_when_no_failure_was_counted() {
        assert_eq!(judged(Counts { passed: 3, failed: 0 }, false).unwrap(), Counts { passed: 3, failed: 1 });
        assert_eq!(judged(Counts { passed: 3, failed: 2 }, false).unwrap(), Counts { passed: 3, failed: 2 });
        assert_eq!(judged(Counts { passed: 3, failed: 0 }, true).unwrap(), Counts { passed: 3, failed: 0 });
    }

    #[test]
    fn a_run_without_tests_has_not_passed() {
        assert!(judged(Counts::default(), true).is_err());
    }

    #[test]
    fn every_check_has_a_name_of_its_own() {
        let distinct: std::collections::BTreeSet<_> = CHECKS.iter().map(|check| check.name).collect();
        assert_eq!(distinct.len(), CHECKS.len());
    }
}
