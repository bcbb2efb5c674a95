//! Scenario files with expectations, on the command line.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

/// Runs the command with a scenario on its standard input. Returns the exit code, the output and the error output.
fn raft_sim(arguments: &str, scenario: &Value) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-sim"));
    command.args(arguments.split(' ')).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(scenario.to_string().as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

fn without_majority(expect: &Value) -> Value {
    json!({"servers": 3, "expect": expect, "inputs": [
        {"at_us": 1_000_000, "input": {"kind": "crash", "server": 1}},
        {"at_us": 1_000_000, "input": {"kind": "crash", "server": 2}},
        {"at_us": 2_000_000, "input": {"kind": "propose", "value": "x=1"}},
    ]})
}

#[test]
fn a_scenario_can_demand_progress() {
    let scenario = without_majority(&json!([{"at_us": 900_000, "holds": "leaders = 1"}, {"holds": "unanswered = 0"}]));
    let report = "expectations 1 of 2 met\n\
        failed       expect[1] at the end: unanswered = 0\n             unanswered is 1\n\
        verdict      1 expectation is not met; no property is violated\n";
    let (code, out, _) = raft_sim("run -", &scenario);
    assert!(code == 1 && out.ends_with(report), "{code}: {out}");
    let (code, _, errors) = raft_sim("run - --trace -", &scenario);
    assert!(code == 1 && errors.ends_with(report), "{code}: {errors}");

    let (code, out, _) = raft_sim("run - --json", &scenario);
    let results = json!([
        {"at_us": 900_000, "holds": "leaders = 1", "status": "met", "found": [{"name": "leaders", "value": "1"}]},
        {"holds": "unanswered = 0", "status": "failed", "found": [{"name": "unanswered", "value": "1"}]},
    ]);
    assert_eq!((code, &serde_json::from_str::<Value>(&out).unwrap()["expectations"]), (1, &results));
}

#[test]
fn met_expectations_change_nothing_else_in_any_subcommand() {
    for command in ["run -", "run - --seed 9", "show -", "shrink -"] {
        let (code, out, errors) = raft_sim(command, &without_majority(&json!([{"holds": "crashed = 2"}])));
        assert_eq!(code, 0, "{command}: {errors}");
        assert_eq!(out.replace("expectations 1 of 1 met\n", ""), raft_sim(command, &without_majority(&json!([]))).1);
    }
}

#[test]
fn an_expectation_after_the_end_of_the_run_leaves_it_undecided() {
    let (code, out, _) = raft_sim("run - --until 1s", &json!({"expect": [{"at_us": 2_000_000, "holds": "S1.up"}]}));
    assert_eq!(code, 2);
    assert!(out.contains("not reached  expect[0] at 2000.000 ms: S1.up") && out.contains("increase --until"), "{out}");
}

#[test]
fn expectations_after_a_violation_are_judged_if_the_run_continues() {
    let mut scenario: Value = serde_json::from_str(include_str!("../../scenarios/figure-8-without-rule.json")).unwrap();
    scenario["inputs"].as_array_mut().unwrap().push(json!({"at_us": 49_000_000, "input": {"kind": "new_server"}}));
    scenario["expect"] =
        json!([{"holds": "violated"}, {"at_us": 50_000_000, "holds": "S6.up and committed >= max(S: S.commit)"}]);
    let (code, out, _) = raft_sim("run -", &scenario);
    assert!(code == 1 && out.contains("1 of 2 met") && out.contains("the violation stopped the run"), "{out}");
    let (code, out, _) = raft_sim("run - --continue-after-violation", &scenario);
    assert!(code == 1 && out.contains("2 of 2 met") && out.contains("is violated"), "{out}");
}

#[test]
fn an_invalid_expectation_is_refused_before_the_run() {
    for (expect, error) in [
        (json!([{"holds": "S1.up"}, {"holds": "leaders >"}]), "expect[1].holds is cut off at character 10"),
        (json!([{"at": 5, "holds": "S1.up"}]), "expect[0].at is no known field; expected one of at_us, holds"),
        (json!([{"at_us": 5}]), "expect[0].holds is missing"),
        (json!("leaders = 1"), "expected a list"),
        (json!(vec![json!({"holds": "S1.up"}); 101]), "expect is a list of 101; expected at most 100"),
    ] {
        let (code, out, errors) = raft_sim("run - --trace -", &json!({"expect": expect}));
        assert!(code == 2 && out.is_empty() && errors.contains(error), "{error}: {errors}");
    }
}
