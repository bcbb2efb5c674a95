//! A command exits with 0 only if it has evidence. Otherwise it exits with 2, and says what would give a verdict.

use std::process::Command;

use serde_json::{Value, json};

use crate::support::assert_contains;
use crate::support::folder::{Folder, PROGRAM};

/// A lying disk loses a committed entry at 72 s.
const LATE_VIOLATION: &str = r#"{"servers": 1, "inputs": [
    {"at_us": 70000000, "input": {"kind": "set_disk", "server": 1, "us_min": 500, "us_max": 1500, "lies": true}},
    {"at_us": 71000000, "input": {"kind": "propose", "value": "x=1"}},
    {"at_us": 72000000, "input": {"kind": "crash", "server": 1}}
]}"#;

const ELECTION: &str = r#"{"raft_trace":1,"servers":3,"observed":["save"]}
{"time_us":1,"server":1,"event":"term","term":1}
{"time_us":2,"server":2,"event":"term","term":1}
{"time_us":3,"server":1,"event":"leader","term":1}
"#;

/// Asserts that the command exits with 2 and prints `advice`, and that `conclusion` is the only verdict in its JSON.
#[track_caller]
fn assert_no_verdict(folder: &Folder, command: &str, conclusion: &str, advice: &str) {
    let finished = folder.run(2, command);
    assert_contains(&(finished.out + &finished.err), advice);
    let lines = folder.run(2, &format!("{command} --json")).out;
    let json: Value = serde_json::from_str(lines.lines().last().unwrap()).unwrap();
    assert_eq!(json["conclusion"], conclusion);
    assert!(!lines.contains(r#""verdict""#), "{lines}");
}

#[test]
fn a_run_lasts_past_its_last_input_and_to_its_last_expectation() {
    let folder = Folder::new("late-input");
    folder.write("late.json", LATE_VIOLATION);
    assert_contains(&folder.run(1, "run late.json").out, "is violated: S1 lost");
    folder.run(1, "shrink late.json");
    folder.write("expect.json", r#"{"servers": 1, "expect": [{"at_us": 90000000, "holds": "leaders = 1"}]}"#);
    assert_contains(&folder.run(0, "run expect.json").out, "expectations 1 of 1 met");
}

#[test]
fn a_run_that_leaves_inputs_is_undecided() {
    let folder = Folder::new("inputs-left");
    folder.write("late.json", LATE_VIOLATION);
    let advice = "3 inputs left. For the whole scenario, pass --until 82s";
    assert_no_verdict(&folder, "run late.json --until 60s", "undecided", advice);
    assert_contains(&folder.run(2, "shrink late.json --until 60s").err, advice);

    let in_two_hours = json!({"at_us": 7_200_000_000_u64, "input": {"kind": "crash", "server": 1}});
    folder.write("later.json", json!({"servers": 1, "inputs": [in_two_hours]}).to_string());
    assert_contains(&folder.run(2, "run later.json").out, "pass --until 7210s");
}

#[test]
fn a_run_that_ends_before_its_first_leader_has_no_verdict() {
    let folder = Folder::new("no-leader-yet");
    assert_no_verdict(&folder, "run --until 100ms", "not_checked", "increase --until");
    let apart = json!({"at_us": 0, "input": {"kind": "partition", "groups": [[1], [2], [3]]}});
    folder.write("apart.json", json!({"servers": 3, "inputs": [apart]}).to_string());
    assert_no_verdict(&folder, "run apart.json --until 1s", "undecided", "before a leader was elected");
    folder.run(2, "shrink apart.json --until 1s");
    folder.run(0, "run apart.json");
}

#[test]
fn a_trace_that_is_cut_off_has_no_verdict() {
    let folder = Folder::new("cut-trace");
    folder.write("whole", ELECTION);
    folder.run(0, "check whole");
    folder.write("cut", format!(r#"{ELECTION}{{"time_us":4,"server":2,"event":"leader","term":1"#));
    assert_no_verdict(&folder, "check cut", "undecided", "Repair or remove the skipped lines");
    folder.write("start", ELECTION.split_inclusive('\n').take(3).collect::<String>());
    assert_no_verdict(&folder, "check start", "undecided", "Record a longer run");
    let header = ELECTION.lines().next().unwrap();
    folder.write("idle", format!("{header}\n{}\n", r#"{"time_us":1,"server":1,"event":"crash"}"#));
    assert_no_verdict(&folder, "check idle", "not_checked", "it needs a server that becomes leader in a known term");
}

#[test]
fn a_commit_before_its_saves_is_undecided_while_clocks_may_differ() {
    let folder = Folder::new("early-commit");
    let events = r#"{"time_us":4,"server":1,"event":"append","from":1,"entries":[[1]]}
{"time_us":5,"server":1,"event":"save","term":1,"last":[1,1]}
{"time_us":6,"server":1,"event":"commit","index":1}
{"time_us":7,"server":2,"event":"append","from":1,"entries":[[1]]}
{"time_us":8,"server":2,"event":"save","term":1,"last":[1,1]}
"#;
    folder.write("early", format!("{ELECTION}{events}"));
    assert_no_verdict(&folder, "check early", "undecided", "check again with --one-clock");
    folder.run(1, "check early --one-clock");
    folder.run(0, "check early --except committed_is_durable");
}

#[test]
fn a_log_passes_only_with_a_table() {
    let folder = Folder::new("empty-table");
    let start = "2026-01-02 10:00:00.000000 I | raft: a1 became follower at term 5\n";
    folder.write("start.log", start);
    assert_no_verdict(&folder, "check start.log", "undecided", "Add lines that include an election");
    folder.write("outage.log", format!("{start}2026-01-02 10:00:01.000000 I | raft: a1 became candidate at term 6\n"));
    folder.run(0, "check outage.log");
}

#[test]
fn an_exhaustive_search_that_reaches_a_limit_is_undecided() {
    let folder = Folder::new("limited-search");
    assert_no_verdict(&folder, "exhaust --rules-off one_vote_per_term --time 0ms", "undecided", "Raise --time");
    assert_no_verdict(&folder, "exhaust --memory 1kB", "undecided", "Raise --memory");
}

#[test]
fn a_random_search_needs_the_events_of_its_goal() {
    let folder = Folder::new("idle-search");
    assert_contains(&folder.run(2, "explore --epochs 0..1 --actions 1").err, "Try `--on all`");
    for (goal, code) in [("Membership Safety", 2), ("Election Safety", 0)] {
        folder.finish(code, Command::new(PROGRAM).args(["explore", "--epochs=0..1", "--on=plain", "--goal", goal]));
    }
}

#[test]
fn a_soak_that_is_too_short_for_faults_is_undecided() {
    let folder = Folder::new("soak-without-faults");
    let soak = "soak --seeds 0..1 --faults hunt --duration";
    assert_contains(&folder.run(2, &format!("{soak} 6s")).err, "no fault was injected");
    folder.run(0, &format!("{soak} 7s"));
    folder.run(0, "soak --seeds 0..1 --faults calm --duration 2s");
}
