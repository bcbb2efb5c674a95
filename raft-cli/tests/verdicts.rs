//! "Holds" requires a complete check, and a Linearizability violation names its operations (docs/checks.md).

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::support::assert_contains;
use crate::support::folder::Folder;

/// A trace of clients only. `operations` is written as in `contradictions.tsv`.
fn client_trace(about: &str, operations: &str) -> String {
    let mut lines = Vec::new();
    for operation in operations.split("; ") {
        let [client, kind, value, asked, answered] = operation.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{operation}")
        };
        let line = |event: &str, time: &str, has_value: bool| {
            let (time, client): (u64, u32) = (time.parse().ok()?, client.parse().unwrap());
            let mut line = json!({"time_us": time, "event": event, "client": client, "sequence": 1});
            if has_value && value != "-" {
                line["value"] = json!(value);
            }
            Some(line)
        };
        let mut ask = line("ask", asked, kind != "read").unwrap();
        (ask["kind"], ask["key"]) = (json!(kind), json!("x"));
        lines.push(ask);
        lines.extend(line("answer", answered, kind == "read"));
    }
    lines.sort_by_key(|line| line["time_us"].as_u64());
    let header = format!(r#"{{"raft_trace":2,"servers":1,"observed":["client"],"about":"{about}"}}"#);
    lines.iter().fold(header + "\n", |text, line| text + &line.to_string() + "\n")
}

/// The text and the JSON of `check`, which must exit with `code`.
fn check(folder: &Folder, code: i32, trace: &str) -> (String, Value) {
    folder.write("trace.jsonl", trace);
    let json = serde_json::from_str(&folder.run(code, "check trace.jsonl --json").out).unwrap();
    (folder.run(code, "check trace.jsonl").out, json)
}

fn conclusions(json: &Value) -> Vec<&str> {
    json["properties"].as_array().unwrap().iter().map(|row| row["conclusion"].as_str().unwrap()).collect()
}

#[test]
fn an_explanation_names_only_the_operations_that_contradict_each_other() {
    let folder = Folder::new("contradictions");
    for row in include_str!("../../tests/fixtures/contradictions.tsv").lines().filter(|row| !row.starts_with('#')) {
        let [operations, clients, explanation] = row.split('\t').collect::<Vec<_>>()[..] else { panic!("{row}") };
        let (text, json) = check(&folder, 1, &client_trace("", operations));
        assert_contains(&text, &format!("is violated: {explanation} No order"));
        // The evidence has the request line of each named operation, and the line of the last answer.
        assert_eq!(json["evidence"]["lines"].as_array().unwrap().len(), clients.split(' ').count() + 1, "{row}");
    }
}

#[test]
fn the_harm_names_a_write_only_if_the_read_missed_it() {
    let folder = Folder::new("missed-write");
    for (operations, harm) in [
        ("2 write 1 0 1; 3 write 2 2 3; 4 read 1 4 5", "The client was told that x=2 is stored."),
        ("2 write 1 0 1; 3 write 2 2 7; 4 read 2 3 4; 5 read 1 5 6", "A read returned x=1, which contradicts"),
        ("2 append a 0 1; 3 read aa 2 3", "A read returned x=aa, which contradicts"),
    ] {
        assert_contains(&check(&folder, 1, &client_trace("", operations)).0, &format!("harm: {harm}"));
    }
}

#[test]
fn only_in_the_simulators_traces_does_an_append_replace_a_long_value() {
    let (folder, long) = (Folder::new("long-values"), "a".repeat(256));
    let both = format!("{long}b");
    for (about, shown, code) in [("", &*both, 0), ("", "b", 1), ("raft-sim 0", &both, 1), ("raft-sim 0", "b", 0)] {
        check(&folder, code, &client_trace(about, &format!("2 write {long} 0 1; 3 append b 2 3; 4 read {shown} 4 5")));
    }
}

#[test]
fn a_stale_read_among_ten_clients_is_found() {
    let folder = Folder::new("ten-clients");
    let scenario = json!({
        "seed": 8,
        "servers": 3,
        "initial": {"servers": [{"server": 1, "term": 1, "role": "leader"}]},
        "options": {
            "clients": 10, "client_keys": 1, "client_reads_by": "local",
            "client_reads_ppm": 500_000, "client_appends_ppm": 500_000,
        },
        "inputs": [{"at_us": 1_000_000, "input": {"kind": "partition", "groups": [[1]]}}],
    });
    folder.write("stale.json", scenario.to_string());
    assert_contains(&folder.run(1, "run stale.json --until 3s").out, "Linearizability (D§6.3) is violated");
}

#[test]
fn a_property_without_events_is_not_checked() {
    let folder = Folder::new("no-events");
    let (_, json) = check(&folder, 0, &client_trace("", "2 write 1 0 1; 3 read 1 2 3"));
    assert_eq!(conclusions(&json), [vec!["not_checked"; 15], vec!["holds"]].concat());

    let (text, json) = check(&folder, 2, &client_trace("", "2 write 1 0 -"));
    assert_eq!((conclusions(&json), &json["conclusion"]), (vec!["not_checked"; 16], &json!("not_checked")));
    assert_contains(&text, "not checked: no leader, entry or answer was examined");
}

#[test]
fn a_read_beyond_the_limits_is_undecided_also_in_an_earlier_run() {
    let folder = Folder::new("undecided-trace");
    // "a" and "b" are written concurrently. Only the final read shows that "a" came last, and the linearizability
    // checker has had to settle on the other order long before.
    let appends: Vec<String> = (4..2_500).map(|at| format!("{at} append <{at}> {} {}", 2 * at, 2 * at + 1)).collect();
    let shown = (4..2_500).fold("a".to_owned(), |value, at| format!("{value}<{at}>"));
    let operations = format!("2 write a 0 2; 3 write b 1 3; {}; 9000 read {shown} 9000 9001", appends.join("; "));
    let undecided = client_trace("", &operations);
    let (text, json) = check(&folder, 2, &undecided);
    assert_contains(&text, "Linearizability              undecided");
    assert_eq!(json["conclusion"], "undecided");
    let last_line = undecided.lines().count();
    assert_contains(&text, &format!("line {last_line}: the search for an order that explains this read of x reached"));

    let (text, _) = check(&folder, 2, &(undecided + &client_trace("", "2 write 1 0 1")));
    assert_contains(&text, "run 1 of this file is undecided; --run 1 shows it");
}

#[test]
fn a_duplicate_is_received_under_the_number_of_its_send() {
    let folder = Folder::new("duplicates");
    folder.write("copies.json", r#"{"servers": 3, "options": {"duplicate_ppm": 500000}}"#);
    folder.run(0, "run copies.json --until 2s --trace trace.jsonl");
    let lines: Vec<Value> =
        folder.read("trace.jsonl").lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let numbers = |event: &str| -> Vec<u64> {
        lines.iter().filter(|line| line["event"] == event).map(|line| line["message"].as_u64().unwrap()).collect()
    };
    let (sent, received) = (BTreeSet::from_iter(numbers("send")), numbers("receive"));
    assert!(received.len() > sent.len());
    assert!(received.iter().all(|number| sent.contains(number)));
    folder.run(0, "check trace.jsonl");
}

#[test]
fn a_property_whose_required_events_are_missing_is_not_checked() {
    let folder = Folder::new("few-events");
    let mut trace = "{\"raft_trace\":1,\"servers\":1,\"observed\":[]}\n".to_owned();
    for (event, holding) in [
        (r#""term","term":1"#, 1),
        (r#""leader","term":1"#, 2),
        (r#""append","from":1,"entries":[[1]]"#, 5),
        (r#""commit","index":1"#, 8),
    ] {
        trace += &format!("{{\"time_us\":1,\"server\":1,\"event\":{event}}}\n");
        let (text, json) = check(&folder, if holding == 1 { 2 } else { 0 }, &trace);
        assert_eq!(conclusions(&json).iter().filter(|&&one| one == "holds").count(), holding, "{text}");
    }
}

#[test]
fn a_header_after_the_events_of_clients_starts_a_run_unless_a_server_follows() {
    let folder = Folder::new("client-runs");
    let correct = client_trace("", "2 write 1 0 1; 3 write 2 2 3; 4 read 2 4 5");
    let stale = client_trace("", "2 write 1 0 1; 3 write 2 2 3; 4 read 1 4 5");
    assert_contains(&check(&folder, 1, &format!("{correct}{stale}{correct}")).0, "run 2 of 3 (");
    folder.run(1, "check trace.jsonl --keep-going");
    // The second run starts with an empty store.
    assert_contains(&check(&folder, 0, &(correct.clone() + &client_trace("", "9 read - 8 9"))).0, "run 2 of 2\n");

    let header = correct.lines().next().unwrap();
    let server = r#"{"time_us":1,"server":1,"event":"term","term":1}"#;
    let (_, json) = check(&folder, 0, &format!("{correct}{header}\n{server}\n"));
    assert_eq!((&json["runs"], &json["facts"]), (&json!(1), &json!(7)));
}

#[test]
fn a_skipped_event_makes_the_verdict_undecided_but_other_output_does_not() {
    let folder = Folder::new("skipped");
    let correct = client_trace("", "2 write 1 0 1; 3 read 1 2 3");
    let unrequested = "{\"time_us\":4,\"event\":\"answer\",\"client\":9,\"sequence\":1,\"value\":\"0\"}\n";
    for (end, conclusion, code) in
        [(unrequested, "undecided", 2), ("PASS\n", "holds", 0), (&unrequested[..20], "undecided", 2)]
    {
        folder.write("trace.jsonl", format!("{correct}{end}"));
        let json: Value = serde_json::from_str(&folder.run(code, "check trace.jsonl --keep-going --json").out).unwrap();
        assert_eq!((&json["conclusion"], &json["left_out_count"]), (&json!(conclusion), &json!(1)), "{end}");
    }
}

#[test]
fn a_soak_that_is_too_short_is_undecided() {
    let folder = Folder::new("short-soak");
    for (arguments, state) in [("0s --seeds 0..1", "nothing has happened"), ("1s --seeds 8..9", "there is no leader")] {
        let soak = folder.run(2, &format!("soak --duration {arguments}"));
        assert_contains(&soak.out, r#""verdict":"undecided""#);
        assert_contains(&soak.err, &format!("{state}. The run is too short to judge; use a --duration above 12s"));
    }
}

#[test]
fn a_long_write_is_shortened_in_the_harm() {
    let (folder, long) = (Folder::new("long-harm"), "a".repeat(1_000));
    let (text, _) = check(&folder, 1, &client_trace("", &format!("2 write {long} 0 1; 3 read - 2 3")));
    assert_contains(&text, &format!("harm: The client was told that x=…{} is stored.", &long[..60]));

    let operations = format!("2 write {long}1{long} 0 1; 3 write {long}2{long} 2 3; 4 read {long}1{long} 4 5");
    let [stored, read] = [2, 1].map(|digit| format!("x=…{}{digit}{}…", &long[..20], &long[..39]));
    let (text, _) = check(&folder, 1, &client_trace("", &operations));
    assert_contains(&text, &format!("told that {stored} is stored. A later read returned {read}."));
}

#[test]
fn an_append_is_not_blamed_for_a_text_that_two_others_can_form() {
    let folder = Folder::new("formed-text");
    // "ab" is not duplicated in "abxaby": the second "ab" spans "xa" and "by". The fault is that "xa" precedes "by".
    let trace = client_trace("", "2 append ab 0 1; 3 append by 2 3; 4 append xa 4 5; 5 read abxaby 6 7");
    let (text, _) = check(&folder, 1, &trace);
    assert_contains(&text, "the append x+=by. Client 4 then completed the append x+=xa.");
}
