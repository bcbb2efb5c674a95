//! The files in samples/ are the output of the real programs on faulty sources. Only their folders' paths are replaced.

use super::*;

fn listed(failures: &[Failure]) -> Vec<(&str, Vec<&str>)> {
    fn name_and_error(failure: &Failure) -> (&str, Vec<&str>) {
        (failure.test.as_deref().unwrap_or_default(), failure.error.iter().map(String::as_str).collect())
    }
    failures.iter().map(name_and_error).collect()
}

fn headlines(failures: &[Failure]) -> Vec<(&str, &str)> {
    listed(failures).into_iter().map(|(name, error)| (name, error[0])).collect()
}

#[test]
fn cargo_names_returned_errors_missing_panics_panics_and_crashes() {
    let failures = cargo(include_str!("samples/cargo.txt"));
    let panic = vec![
        "thread 'tests::counts_votes' (23190) panicked at src/lib.rs:12:53:",
        "assertion `left == right` failed: three voters",
        "  left: 2",
        " right: 3",
    ];
    let expected = [
        ("tests::reads_a_term", vec!["Error: ParseIntError { kind: InvalidDigit }"]),
        ("tests::refuses_no_voters", vec!["note: test did not panic as expected at src/lib.rs:14:32"]),
        ("tests::counts_votes", panic),
        ("recurses", vec!["thread 'recurses' (23198) has overflowed its stack"]),
    ];
    assert_eq!(listed(&failures)[..4], expected);
    assert_eq!(failures.len(), 5);
    assert!(failures[4].error[0].contains("deps/deep-") && failures[4].error[0].contains("SIGABRT"));
}

#[test]
fn documentation_tests_are_named_with_their_compile_error_or_panic() {
    let failures = cargo(include_str!("samples/doc.txt"));
    let expected = [
        ("src/lib.rs - quorum (line 5)", "error[E0425]: cannot find function `majority` in crate `demo`"),
        ("src/lib.rs - quorum (line 1)", "thread 'main' (23234) panicked at src/lib.rs:5:1:"),
    ];
    assert_eq!(headlines(&failures), expected);
    assert_eq!(failures[1].error.last().unwrap(), " right: 2");
}

#[test]
fn wasm_pack_names_exceptions_and_panics_without_their_stacks() {
    let panic = vec![
        "panicked at raft-wasm/src/lib.rs:6:70:",
        "assertion `left == right` failed: three voters",
        "  left: 2",
        " right: 3",
    ];
    let expected = [
        ("tests::throws", vec!["JS exception that was thrown:", "    Error: no such server"]),
        ("tests::counts_votes", panic),
    ];
    assert_eq!(listed(&cargo(include_str!("samples/wasm-pack.txt"))), expected);
}

#[test]
fn node_names_each_failed_test_once_and_a_file_that_does_not_load() {
    let sample = include_str!("samples/node.txt");
    let not_found = "Error [ERR_MODULE_NOT_FOUND]: Cannot find module '/project/missing.mjs' imported from /project/broken.test.mjs";
    let difference = vec![
        "AssertionError [ERR_ASSERTION]: Expected values to be strictly deep-equal:",
        "+ actual - expected",
        "  {",
        "+   votes: 2",
        "-   votes: 3",
        "  }",
    ];
    let expected = [
        ("/project/broken.test.mjs", vec![not_found]),
        ("counts votes (of three)", difference),
        ("throws", vec!["TypeError [Error]: no such server"]),
    ];
    assert_eq!(listed(&node(sample)), expected);
    assert_eq!(node(&sample.repeat(2)).len(), 6);
}

#[test]
fn playwright_names_failed_expectations_and_timeouts() {
    let failures = playwright(include_str!("samples/playwright.txt"));
    let expected = [
        ("[first] › specs/votes.spec.ts:3:1 › counts votes (of three)", "Error: three voters"),
        ("[first] › specs/votes.spec.ts:7:3 › a group › hangs", "Test timeout of 100ms exceeded."),
    ];
    assert_eq!(headlines(&failures), expected);
    assert_eq!(failures[0].error[2..4], ["Expected: 3", "Received: 2"]);
    assert!(!failures[1].error.concat().contains("2 failed"));
}

#[test]
fn pytest_names_failed_tests_imports_and_fixtures() {
    let expected = [
        ("tests/test_votes.py::test_counts_votes", "AssertionError: three voters"),
        ("tests/test_broken.py", "ModuleNotFoundError: No module named 'missing'"),
        ("tests/test_votes.py::test_connects", "OSError: no such server"),
    ];
    assert_eq!(headlines(&pytest(include_str!("samples/pytest.txt"))), expected);
}

#[test]
fn a_check_without_tests_starts_at_its_first_finding_and_ends_with_its_command() {
    for (output, first_line) in [
        (include_str!("samples/rustc.txt"), "error[E0308]: mismatched types"),
        (include_str!("samples/rustfmt.txt"), "Diff in /project/src/lib.rs:1:"),
        (include_str!("samples/eslint.txt"), "/project/votes.mjs"),
        (include_str!("samples/prettier.txt"), "[warn] votes.mjs"),
        (
            include_str!("samples/tsc.txt"),
            "votes.ts(1,14): error TS2322: Type 'string' is not assignable to type 'number'.",
        ),
        (include_str!("samples/ruff.txt"), "I001 [*] Import block is un-sorted or un-formatted"),
        (include_str!("samples/shellcheck.txt"), "In a.sh line 2:"),
    ] {
        let error =
            Error::Command { line: "check".to_owned(), outcome: "failed".to_owned(), output: output.to_owned() };
        let lines = Failure::without_test(&error).error;
        assert_eq!((lines[0].as_str(), lines.last().unwrap().as_str()), (first_line, "`check` failed"));
    }
}
