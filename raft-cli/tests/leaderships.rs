//! The table of leaderships and the recorded failures in the output of `check`.

use serde_json::{Value, json};

use crate::support::{assert_contains, raft_sim};

const FAILOVER: &str = "\
2026-05-04T10:00:00.000Z INFO: a1 became leader at term 2
2026-05-04T10:00:05.000Z INFO: a1 stepped down to follower since quorum is not active \u{7}
2026-05-04T10:00:05.000Z INFO: a1 became follower at term 2
2026-05-04T10:00:06.500Z INFO: b2 became candidate at term 3
2026-05-04T10:00:06.600Z INFO: b2 became leader at term 3
";

fn json(input: &str) -> Value {
    serde_json::from_str(&raft_sim("check - --json --one-clock", input).out).unwrap()
}

#[test]
fn the_headline_comes_first_then_the_table_the_reasons_and_the_verdicts() {
    let checked = raft_sim("check - --properties --one-clock", FAILOVER);
    let expected = "\
The last known leader is S2 b2.
One outage took 1.6 s, before 2026-05-04 10:00:06.600.

time (UTC)               term  leader  cause        without a leader
2026-05-04 10:00:00.000     2  S1 a1
2026-05-04 10:00:06.600     3  S2 b2   lost quorum  1.6 s

Why
2026-05-04 10:00:06.600, term 3, S2 b2: lost quorum
  2026-05-04 10:00:05.000 S1 has not heard from a majority
      -:2: a1 stepped down to follower since quorum is not active \\u0007
";
    assert!(checked.out.starts_with(expected), "{}", checked.out);
    assert_contains(&checked.out, "5 lines used");
    assert_eq!((checked.code, checked.out.matches(" not checked").count()), (Some(0), 1), "{}", checked.out);
}

#[test]
fn no_length_spans_two_unrelated_clocks() {
    let out = raft_sim("check -", FAILOVER).out;
    assert_contains(&out, "some lengths are left out. If the clocks agree, pass --one-clock.");
    assert_contains(&out, "lost quorum *  at least 100 ms, seen by S2");
}

#[test]
fn clocks_that_the_terms_contradict_keep_their_times_and_are_not_one() {
    let log = "\
2026-05-04T10:00:06.000Z INFO: b2 became candidate at term 3
2026-05-04T10:00:06.100Z INFO: b2 became leader at term 3
2026-05-04T10:00:30.000Z INFO: a1 became candidate at term 2
2026-05-04T10:00:30.100Z INFO: a1 became leader at term 2
";
    let out = raft_sim("check - --one-clock", log).out;
    for expected in ["--one-clock is ignored", "the clocks differ.", "10:00:30.100     2", "10:00:06.100     3"] {
        assert_contains(&out, expected);
    }
    assert!(!out.contains("clocks corrected"), "{out}");
}

#[test]
fn a_log_that_is_left_out_for_its_clock_is_read_with_one_clock() {
    let win = |server, second| {
        format!(
            "{server}  | [1] 2026/03/04 00:00:{second}.000000 [INF] Self is new JetStream cluster metadata leader\n"
        )
    };
    let log = win("nats-1", 10) + &win("nats-2", 30);
    assert_contains(&raft_sim("check -", &log).out, "is left out, because no lines show how its clock compares.");
    assert_eq!(json(&log)["leaderships"].as_array().unwrap().len(), 2);
}

#[test]
fn a_numeric_id_is_marked_and_a_quote_starts_after_the_zone() {
    let log = FAILOVER.replace('T', " ").replace("Z INFO:", " UTC").replace("a1", "4");
    let out = raft_sim("check - --one-clock", &log).out;
    assert_contains(&out, " S1 (id 4)\n");
    assert_contains(&out, "-:2: 4 stepped down");
}

#[test]
fn json_has_the_leaderships_with_clock_times() {
    let result = json(FAILOVER);
    let (row, outage) = (&result["leaderships"][1], &result["leaderships"][1]["before"]);
    assert_eq!(
        [&row["name"], &row["term"], &row["start"]["time"]],
        [&json!("b2"), &json!(3), &json!("2026-05-04 10:00:06.600")]
    );
    assert_eq!([&outage["cause"], &outage["duration_us"]], [&json!("lost_quorum"), &json!(1_600_000)]);
    assert_eq!(outage["reasons"][0]["place"]["source"], json!({"file": 0, "line": 2}));
    assert_eq!([&result["clock"]["zone"], &result["failures"]], [&json!("UTC"), &json!([])]);
}

#[test]
fn a_log_that_ends_without_a_leader_says_so() {
    let cut: String = FAILOVER.split_inclusive('\n').take(3).collect();
    let cut = cut + "2026-05-04T10:00:06.500Z INFO: a1 became candidate at term 3\n";
    assert_contains(&raft_sim("check -", &cut).out, "S1 has no leader, since 2026-05-04 10:00:05.000 or earlier.");
    assert_eq!(json(&cut)["ends_without_leader"]["duration_us"], 1_500_000);
}

#[test]
fn many_elections_are_all_listed_and_the_longest_are_explained() {
    let election = |term: u32| {
        let line =
            |ms: u32, role: &str| format!("10:{term}:00.{ms:03} INFO: a{} became {role} at term {term}\n", term % 2);
        line(0, "pre-candidate").replace(&format!("term {term}"), &format!("term {}", term - 1))
            + &line(0, "candidate")
            + &line(term, "leader")
    };
    let log: String = (10..40).map(election).collect();
    let [short, all] = ["", " --why"].map(|why| raft_sim(&format!("check - --one-clock{why}"), &log).out);
    assert_contains(&short, "Why (the 10 longest of 30 changes; --why shows all)\n10:30:00.030, term 30");
    assert_eq!([short.matches("  timeout *").count(), all.matches(": timeout *").count()], [30, 30]);
}

#[test]
fn a_log_without_terms_gets_a_table() {
    let log = "2017/02/09 08:00:02 [INFO] raft: Node at 192.0.2.7:8300 [Leader] entering Leader state\n";
    let checked = raft_sim("check -", log);
    assert_eq!(checked.code, Some(0), "{}", checked.err);
    assert_contains(&checked.out, "2017-02-09 08:00:02     ?  S1 192.0.2.7:8300");
}

#[test]
fn a_trace_gets_the_table_only_on_request() {
    let transfer = json!({"at_us": 500_000, "input": {"kind": "transfer", "server": 1, "to": 2}});
    let inputs = json!([{"at_us": 0, "input": {"kind": "time_out", "server": 1}}, transfer]);
    let trace = raft_sim("run - --until 0.8s --trace -", &json!({"servers": 3, "inputs": inputs}).to_string()).out;
    assert!(!raft_sim("check -", &trace).out.contains("without a leader"));
    assert_contains(&raft_sim("check - --why", &trace).out, "2  S2      transfer");
}

#[test]
fn the_failure_records_of_moirae_and_faultline_fail_the_check() {
    let moirae = r#"{"kind":"header","v":2,"seed":1,"nodes":1,"unit":"ms"}
{"t":1,"seq":0,"kind":"init","node":1}
{"t":2,"seq":1,"kind":"violation","invariant":"logMatching","detail":"index 1 differs"}
"#;
    let faultline = r#"{"faultline_trace":1,"nodes":[{"id":1,"name":"n1"}]}
{"seq":1,"at":0,"node":1,"kind":"etcdraft.role","attrs":[["term","2"],["state","StateLeader"]]}
{"seq":2,"at":9,"kind":"check.violation","text":"final check failed","attrs":[["error","a write is lost"]]}
"#;
    for (trace, text) in
        [(moirae, "violation of logMatching: index 1 differs"), (faultline, "final check failed: a write is lost")]
    {
        let checked = raft_sim("check -", trace);
        assert_eq!(checked.code, Some(1), "{}", checked.err);
        assert_contains(&checked.out, &format!("the input itself records a failure:\n  -:3: {text}\n"));
        assert!(!checked.out.contains("no checked property is violated"));
        assert_eq!(json(trace)["conclusion"], "violated");
        assert_eq!(json(trace)["failures"], json!([{"file": 0, "line": 3, "server": null, "text": text}]));
    }
}

#[test]
fn a_message_of_moirae_has_its_own_term() {
    let trace = r#"{"kind":"header","v":2,"seed":1,"nodes":2,"unit":"ms"}
{"t":5,"seq":0,"kind":"send","from":1,"to":2,"msgId":0,"msg":{"type":"RequestVote","term":1}}
{"t":5,"seq":1,"kind":"state","node":1,"patch":{"role":"candidate","currentTerm":1,"votedFor":1}}
"#;
    let converted = raft_sim("convert -", trace).out;
    let send: Value = serde_json::from_str(converted.lines().nth(2).unwrap()).unwrap();
    assert_eq!([&send["event"], &send["term"]], [&json!("send"), &json!(1)]);
    assert_contains(&raft_sim("check -", &converted).out, "Terms Never Fall             holds");
}

#[test]
fn a_line_of_json_is_quoted_by_its_message_and_values() {
    let log = r#"{"level":"info","ts":"2026-04-20T10:00:00Z","msg":"a1 became leader at term 2"}
{"level":"panic","ts":"2026-04-20T10:00:01Z","msg":"cannot \"save\"","path":"wal","stacktrace":"main.go:1"}
"#;
    assert_contains(&raft_sim("check -", log).out, "  S1, -:2: cannot \"save\" path=wal\n");
}

#[test]
fn two_rows_without_a_leader_between_them_may_be_one_outage() {
    let steps_down = "2016/05/02 10:00:01 [WARN] raft: Failed to contact quorum of nodes, stepping down\n";
    let times_out = "2016/05/02 10:00:03 [WARN] raft: Heartbeat timeout reached, starting election\n";
    let says_so = |log: &str| raft_sim("check -", log).out.contains("both rows may be one outage");
    assert_eq!([says_so(&format!("{steps_down}{times_out}")), says_so(steps_down)], [true, false]);
}

#[test]
fn the_total_says_that_it_leaves_out_an_outage_at_the_end() {
    let says_so = |log: &str| raft_sim("check - --one-clock", log).out.contains("leave out the outage at the end");
    let ends_without = format!("{FAILOVER}2026-05-04T10:05:00.000Z INFO: b2 became candidate at term 4\n");
    assert_eq!([says_so(&ends_without), says_so(FAILOVER)], [true, false]);
}
