//! Closed pipes, and texts that a terminal or Mermaid could interpret.

use std::path::Path;
use std::process::Stdio;
use std::{fs, io};

use crate::support::{VIOLATING, assert_contains, raft_sim, raft_sim_into};
use serde_json::Value;

fn closed_pipe() -> Stdio {
    io::pipe().unwrap().1.into()
}

fn save(name: &str, text: &str) {
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), text).unwrap();
}

/// Asserts the exit code of each command when its output pipe is closed, as in `| head` and `2>&1 | head`.
fn assert_exit_code_with_closed_pipe(code: i32, commands: &[(&str, &str)]) {
    for (arguments, input) in commands {
        for err in [Stdio::piped(), closed_pipe()] {
            let finished = raft_sim_into(arguments, input, closed_pipe(), err);
            assert_eq!(finished.code, Some(code), "{arguments}: {finished:?}");
            assert!(!finished.err.contains("error"), "{arguments}: {finished:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_closed_pipe_exits_with_1_after_a_failure_was_found() {
    let soak = "soak --seeds 0..3 --faults hunt --duration 10s --rules-off quorum_is_more_than_half";
    save("pipe-violated.jsonl", &raft_sim(soak, "").out);
    let trace = raft_sim("run - --trace -", VIOLATING).out;
    let commands = [
        (soak, ""),
        ("merge pipe-violated.jsonl", ""),
        ("run -", VIOLATING),
        ("run - --trace -", VIOLATING),
        ("run - --trace - --continue-after-violation --until 1000h", VIOLATING),
        ("check -", &trace),
        ("shrink -", VIOLATING),
        ("explore --rules-off one_vote_per_term", ""),
        ("explore --rules-off one_vote_per_term --json --all", ""),
        ("exhaust --depth 8 --rules-off one_vote_per_term", ""),
        ("rules ack_bounded_by_log --searches 1 --runs-max 1 --duration 1s", ""),
        ("explore-rules pre_vote_is_no_contact --seeds 0..1 --cpu-max 0s", ""),
    ];
    assert_exit_code_with_closed_pipe(1, &commands);
}

#[test]
#[ignore = "slow"]
fn a_closed_pipe_stops_the_work_and_exits_with_2_if_nothing_failed() {
    save("pipe-holds.jsonl", &raft_sim("soak --seeds 0..1 --faults calm --duration 3s", "").out);
    let trace = raft_sim("run - --until 1s --trace -", "{}").out;
    let commands = [
        ("soak --seeds 0..1000000 --faults calm --duration 3s", ""),
        ("merge pipe-holds.jsonl", ""),
        ("run - --until 1s", "{}"),
        ("run - --trace - --until 1000h", "{}"),
        ("check -", &trace),
        ("show -", "{}"),
        ("schema", ""),
        ("explore --json", ""),
        ("explore --json --goal leaders>5", ""),
        ("exhaust --depth 20 --json", ""),
        ("rules one_vote_per_term --searches 1", ""),
        ("explore-rules one_vote_per_term --seeds 0..1", ""),
    ];
    assert_exit_code_with_closed_pipe(2, &commands);
}

const CONTROLS: &str = "a\u{1b}[2J\u{9b}\r\n\u{202e}é";
const ESCAPED: &str = r"a\u001b[2J\u009b\u000d\u000a\u202eé";

#[test]
fn control_characters_in_error_messages_are_escaped() {
    for (arguments, input) in [
        (format!("run {CONTROLS}"), String::new()),
        (format!("run - --until {CONTROLS}"), String::new()),
        (format!("run - --{CONTROLS}"), String::new()),
        ("run -".to_owned(), format!(r#"{{"{ESCAPED}": 1}}"#)),
    ] {
        let finished = raft_sim(&arguments, &input);
        assert_eq!(finished.code, Some(2));
        assert_contains(&finished.err, ESCAPED);
        assert!(!finished.err.contains("\u{1b}[2J"), "{finished:?}");
    }
}

#[test]
fn control_characters_in_result_files_are_escaped() {
    let mut line: Value = serde_json::from_str(&raft_sim("soak --seeds 0..1 --duration 1s", "").out).unwrap();
    line["verdict"] = "violated".into();
    line["why"] = CONTROLS.into();
    line["inputs"][CONTROLS] = 1.into();
    save("controls.jsonl", &format!("{line}\n"));
    let merged = raft_sim("merge controls.jsonl", "");
    let resumed = raft_sim("soak --seeds 0..1 --duration 1s --out controls.jsonl", "");
    for text in [merged.out, resumed.err] {
        assert_eq!(text.matches(ESCAPED).count(), 2, "{text:?}");
    }
}

#[test]
fn mermaid_shows_values_as_typed() {
    let shown =
        raft_sim("show - --as mermaid --all --from 800ms --until 1s", include_str!("fixtures/mermaid-values.json"));
    for value in [
        "x=#37;#37;{init: {'theme'#58;'dark'}}#37;#37; tail",
        "style#58;b#59;c",
        "#36;#36;x^2#36;#36;",
        r##"#38;amp#59; #38;lt#59;b#38;gt#59; "q""##,
    ] {
        assert_contains(&shown.out, &format!("input: write {value} ("));
    }
    assert!(!shown.out.contains(['%', '$', '&']) && !shown.out.contains("omitted"), "{}", shown.out);
}

#[test]
fn a_long_mermaid_diagram_keeps_its_latest_rows_and_counts_the_others() {
    let busy = r#"{"options": {"clients": 5}}"#;
    let shown = raft_sim("show - --as mermaid", busy);
    assert!((49_000..=50_000).contains(&shown.out.encode_utf16().count()), "{}", shown.out.encode_utf16().count());
    let note = shown.out.split_once("participant S5\n    Note over S1,S5: ").unwrap().1.lines().next().unwrap();
    let omitted = format!("{} earlier rows omitted", note.split(' ').next().unwrap().parse::<u32>().unwrap());
    assert_sequence_is_in_order(&shown.out);
    assert_contains(&shown.err, &omitted);
    let end = raft_sim("show - --as mermaid --from 1800ms", busy);
    assert_eq!((end.out.lines().last(), end.err.as_str()), (shown.out.lines().last(), ""));
}

/// Asserts that times never decrease, and that each reply follows its own request. No message may be duplicated.
fn assert_sequence_is_in_order(diagram: &str) {
    let (mut latest_us, mut open) = (0, Vec::new());
    for line in diagram.lines().filter_map(|line| line.trim().strip_suffix(" ms)")) {
        let (statement, time) = line.rsplit_once(" (").unwrap();
        let time_us: u64 = time.replace('.', "").parse().unwrap();
        assert!(time_us >= latest_us, "{line}");
        latest_us = time_us;
        let (lanes, text) = statement.split_once(": ").unwrap();
        let Some((from, to)) = lanes.split_once("->>").or_else(|| lanes.split_once("-x")) else { continue };
        let name = if lanes.contains("Client") { "" } else { text.split(' ').next().unwrap() };
        if text.contains(" reply ") || to.starts_with("Client") {
            let request = open.iter().position(|request| *request == (to, from, name));
            open.remove(request.unwrap_or_else(|| panic!("no request for {line}")));
        } else {
            open.push((from, to, name));
        }
    }
}

#[test]
fn a_mermaid_diagram_follows_a_write_from_the_client_and_back() {
    let write = r#"{"servers": 3, "initial": {"servers": [{"server": 1, "role": "leader", "term": 1}]},
        "inputs": [{"at_us": 60000, "input": {"kind": "propose", "value": "x=1"}}]}"#;
    let shown = raft_sim("show - --as mermaid --until 200ms", write).out;
    for part in ["participant Client\n", "Client->>S1: write x=1 (", "S1: committed entry 1 (", "S1->>Client: OK ("] {
        assert_contains(&shown, part);
    }
    assert!(!shown.contains(['_', '{']), "{shown}");
    assert_sequence_is_in_order(&shown);
    for interval in ["--until 2s", "--from 110ms --until 1s", "--until 300ms --all"] {
        assert_sequence_is_in_order(&raft_sim(&format!("show - --as mermaid {interval}"), write).out);
    }
    assert_sequence_is_in_order(&raft_sim("show figure-8 --as mermaid --until 5s", "").out);
}
