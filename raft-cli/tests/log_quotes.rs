//! Text that only quotes a log is not parsed as a log, and unrecognised lines are quoted in the report.

use std::path::Path;

use serde_json::{Value, json};

use crate::support::assert_contains;
use crate::support::logs::{Folder, etcd_election, hashicorp, hashicorp_election, leaders, left_out};

const SYSTEMS: [&str; 5] = ["etcd", "consul", "nomad", "nats", "kraft-4"];

fn fixture(system: &str, file: &str) -> String {
    let logs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../raft-sim/tests/fixtures/logs");
    std::fs::read_to_string(logs.join(system).join(file)).unwrap()
}

#[test]
#[ignore = "slow"]
fn a_saved_report_is_named_and_changes_no_row() {
    for system in SYSTEMS {
        let folder = Folder::new("saved-report");
        for file in ["n1.log", "n2.log", "n3.log"] {
            folder.write(&format!("sent/{file}"), fixture(system, file));
        }
        let (expected, report) = (folder.check("sent"), folder.run("sent --why").out);
        for (saved, why) in [
            (format!("$ raft-sim check .\n{report}").replace('\n', "\r\n"), "a report of"),
            (report.split_once("\nWhy\n").unwrap().1.to_owned(), "a report of"),
            (folder.run("sent --json").out, "a report of"),
            (folder.run("sent --json").out.replacen('{', r#"{"verdict":"holds","#, 1), "a report of"),
            (format!("{expected:#}"), "a JSON document"),
        ] {
            folder.write("sent/report.txt", saved);
            let result = folder.check("sent");
            assert_eq!(result["leaderships"], expected["leaderships"], "{system}");
            assert_contains(&left_out(&result).concat(), why);
        }
    }
}

#[test]
#[ignore = "slow"]
fn an_unknown_document_is_refused_alone_and_named_beside_a_log() {
    let folder = Folder::new("documents");
    folder.write("n1.log", etcd_election("00:03", "a1", 2));
    for log in SYSTEMS.map(|system| fixture(system, "n2.log")) {
        let list = |record: fn(&str) -> Value| log.lines().map(record).collect::<Value>();
        for (document, form) in [
            (json!({"hits": {"hits": list(|line| json!({"_source": {"message": line}}))}}), "Elasticsearch"),
            (json!({"resultType": "streams", "values": list(|line| json!(["1", line]))}), "Loki"),
            (json!({"message": "ok", "rows": list(|line| line.parse().unwrap_or(json!(line)))}), "unknown form"),
            (json!({"output": log}), "unknown form"),
        ] {
            for text in [format!("{document}"), format!("The answer:\n{document:#}\n")] {
                folder.write("answer.json", &text);
                let (alone, beside) = (folder.run("answer.json"), folder.check("answer.json n1.log"));
                assert_eq!((alone.code, leaders(&beside)), (Some(2), vec!["a1@2".to_owned()]), "{text}");
                assert_contains(&alone.err, form);
                assert_contains(&left_out(&beside).concat(), form);
            }
        }
    }
}

#[test]
fn lines_as_strings_and_a_viewers_own_times_change_no_event() {
    let (folder, log) = (Folder::new("viewer"), fixture("nats", "n1.log"));
    let account = |text: &str| {
        let result = folder.check_text(text);
        (leaders(&result), result["facts"].clone(), result["names"].clone(), left_out(&result))
    };
    let expected = account(&log);
    assert_eq!(account(&log.lines().map(|line| format!("{}\n", json!(line))).collect::<String>()), expected);
    for above in ["2026-12-26 20:00:01.250", "Dec 26 08:00:01 PM EST", "20:00:01\tinfo", "{\n  \"port\": 1\n}"] {
        assert_eq!(account(&log.lines().map(|line| format!("{above}\n{line}\n")).collect::<String>()), expected);
    }
}

fn error(time: &str, message: &str) -> String {
    hashicorp(time, message).replace("INFO", "ERROR")
}

#[test]
fn errors_and_lines_about_leaders_that_were_not_understood_are_quoted_once() {
    let folder = Folder::new("not-recognised");
    let result = folder.check_text(
        hashicorp_election("00:03", "a:1", 2)
            + &error("05:00.000", "vault 17 is flooded")
            + &error("05:01.000", "vault 18 is flooded")
            + &hashicorp("05:02.000", "the leader abdicates")
            + &hashicorp("05:03.000", "selected a header: leader=a")
            + "[ERROR] pump: out of fuel\nI think that the leader is gone\n"
            + &error("05:04.000", "failed to heartbeat to: peer=b:1 error=EOF")
            + "I0811 07:05:05.000000 7 pods.go:1] Error budget is full\n",
    );
    let quotes = |field: &str| -> Value {
        result[field]["quotes"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| json!([one["source"]["line"], one["count"]]))
            .collect()
    };
    assert_eq!([quotes("not_recognised"), quotes("other_errors")], [json!([[3, 2], [5, 1], [7, 1]]), json!([[9, 1]])]);
    let text = folder.run("input").out;
    assert_contains(&text, "  2 errors of S1: 2026-08-11 07:05:00.000 to 2026-08-11 07:05:01.000, for example\n");
    assert_contains(&text, "Not recognised (1 line)");
    assert_eq!(text.matches("is flooded").count(), 1);
    assert_contains(&text, "input:5: raft: the leader abdicates");
}

#[test]
fn the_quotes_are_limited_and_the_rest_is_counted() {
    let folder = Folder::new("many-errors");
    let errors: String = (1..=80).map(|length| error("05:00.000", &"x".repeat(length))).collect();
    folder.write("n1.log", hashicorp_election("00:03", "a:1", 2) + &hashicorp("04:00.000", "a leader yawns") + &errors);
    let text = folder.run("n1.log").out;
    for expected in ["a leader yawns", "n1.log:83:", "and 69 other lines; --why shows more"] {
        assert_contains(&text, expected);
    }
    assert_eq!(folder.run("n1.log --why").out.matches("1 error of S1").count(), 80);
}

fn warning(time: &str, message: &str) -> String {
    hashicorp(time, message).replace("INFO", "WARN")
}

#[test]
fn frequent_warnings_stand_before_the_table_and_a_rare_one_below_it() {
    let folder = Folder::new("warnings");
    let mismatch = |time, term: u32| warning(time, &format!("previous log term mis-match: ours={term}"));
    let noise: String = (1..=20).map(|length| error("06:00.000", &"x".repeat(length)).repeat(2)).collect();
    let rare = warning("05:09.000", "clearing log suffix: from=889 to=900");
    let log = hashicorp_election("00:03", "a:1", 2) + &mismatch("05:01.000", 3).repeat(2) + &rare + &noise;
    folder.write("a.log", &log);
    folder.write("copy.log", &log);
    let overtaken = hashicorp("05:00.200", "another thread") + &mismatch("05:00.000", 14);
    folder.write("b.log", hashicorp_election("01:03", "b:1", 3) + &overtaken);
    let text = folder.run("a.log copy.log b.log").out;
    let (above, below) = text.split_once("  without a leader\n").unwrap();
    assert_contains(above, "(44 lines, the most frequent first)\n  3 lines of S1, S2: ");
    assert_contains(above, "07:05:00.000 to 2026-08-11 07:05:01.000, for example\n");
    assert_contains(above, "b.log:4: raft: previous log term");
    assert_contains(below, "clearing log suffix: from=889 to=900");
    let first = &folder.check("a.log b.log")["warnings"]["quotes"][0];
    assert_eq!(json!([first["servers"], first["last_time"]]), json!([[1, 2], "2026-08-11 07:05:01.000"]));
}

#[test]
fn warnings_are_one_group_only_if_they_differ_in_numbers_and_ids() {
    let folder = Folder::new("wordings");
    for (system, line) in [
        ("etcd", r#"{"level":"warn","ts":"2026-12-26T17:00:00Z","msg":"pump","to":"NAME #","error":"h#:1: WHY"}"#),
        ("etcd-text", "2026-12-26 17:00:00.000000 W | pump: a b c d e f g h i j k /keys/NAME took #µs (WHY)"),
        ("consul", r#"2026-12-26T17:00:00.000Z [WARN]  pump: peer="{Voter NAME h:#}" error="dial h:#: WHY""#),
        ("nomad", r#"{"@level":"warn","@message":"pump # WHY","@timestamp":"2026-12-26T17:00:00Z"}"#),
        ("nats", "[1] 2026/12/26 17:00:00.000000 [WRN] pump can't fill 'APP > NAME': 'WHY #'"),
        ("kraft-4", "[2026-12-26 17:00:00,000] WARN pump NAME-# quotes [ERROR] state=WHY (kafka.Pump)"),
    ] {
        let lines = [("1", "ann", "refused"), ("22", "bob", "refused"), ("1", "ann", "denied")]
            .map(|(number, name, why)| line.replace('#', number).replace("NAME", name).replace("WHY", why) + "\n");
        let result = folder.check_text(fixture(system, "n1.log") + &lines.concat());
        let quotes = result["warnings"]["quotes"].as_array().unwrap().iter();
        let added = quotes.filter(|quote| quote["text"].as_str().unwrap().contains("pump"));
        let found: Value = added.map(|quote| json!([quote["count"], quote["is_error"]])).collect();
        assert_eq!(found, json!([[2, false], [1, false]]), "{system}");
    }
}

#[test]
fn a_long_quote_loses_its_middle_unless_it_is_asked_for() {
    let (folder, message) = (Folder::new("long-quote"), format!("pump: {}: connection refused", "é".repeat(3_000)));
    folder.write("n1.log", hashicorp_election("00:03", "a:1", 2) + &error("05:00.000", &message));
    assert_contains(&folder.run("n1.log").out, &format!("é ... {}: connection refused\n", "é".repeat(55)));
    assert_contains(&folder.run("n1.log --why").out, &message);
}

#[test]
fn the_properties_of_a_log_appear_after_a_violation_or_on_request() {
    let folder = Folder::new("properties");
    folder.write("a.log", etcd_election("00:03", "a1", 2));
    folder.write("b.log", etcd_election("00:04", "b2", 2));
    let runs = ["a.log", "a.log --properties", "a.log b.log"].map(|arguments| folder.run(arguments));
    let seen = runs.map(|run| (run.code, run.out.contains("Election Safety")));
    assert_eq!(seen, [(Some(0), false), (Some(0), true), (Some(1), true)]);
}
