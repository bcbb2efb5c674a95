//! The diagnostics that `run` and `show` print besides the verdict.

use crate::support::{VIOLATING, assert_contains, raft_sim};
use serde_json::{Value, json};

/// Runs a scenario for 5 s. Returns the result as text and as JSON.
fn run(scenario: &str) -> (String, Value) {
    run_with_code(scenario, 0)
}

fn run_with_code(scenario: &str, code: i32) -> (String, Value) {
    let text = raft_sim("run - --until 5s", scenario);
    assert_eq!(text.code, Some(code), "{}{}", text.out, text.err);
    (text.out, serde_json::from_str(&raft_sim("run - --until 5s --json", scenario).out).unwrap())
}

/// A scenario in which S1 starts an election at time 0, followed by `inputs` with their times in milliseconds.
fn scenario(servers: u32, inputs: &[(u64, Value)]) -> String {
    let elect = (0, to("time_out", 1));
    let inputs = [&elect].into_iter().chain(inputs).map(|(ms, input)| json!({"at_us": ms * 1_000, "input": input}));
    json!({"servers": servers, "inputs": inputs.collect::<Value>()}).to_string()
}

fn to(kind: &str, server: u32) -> Value {
    json!({"kind": kind, "server": server})
}

#[test]
fn a_healthy_run_has_no_findings() {
    let write = json!({"kind": "propose", "value": "x=1", "server": 1});
    let (text, result) = run(&scenario(3, &[(500, write), (600, json!({"kind": "read"}))]));
    assert_eq!(text.lines().count(), 8, "{text}");
    assert_eq!(result["unanswered_requests"], json!({"waiting": 0, "since_us": null, "abandoned": 0}));
    assert_eq!(result["majority_can_communicate"], true);
}

#[test]
fn refused_and_unreached_inputs_are_reported_and_refusals_are_drawn() {
    let change = json!({"kind": "set_members", "voters": [1, 2]});
    let scenario = scenario(3, &[(1, change), (2, to("restart", 2)), (9_000, to("crash", 2))]);
    let (text, result) = run_with_code(&scenario, 2);
    assert_contains(&text, "2 inputs refused; first: set_members at 1.000 ms: there is no leader");
    assert_contains(&text, "1 input not reached");
    assert_eq!((&result["inputs_refused"], &result["inputs_not_reached"]), (&json!(2), &json!(1)));
    assert_eq!(result["first_refused_input"]["at_us"], 1_000);
    assert_contains(result["first_refused_input"]["reason"].as_str().unwrap(), "there is no leader");
    for (format, change) in [("text", "set_members"), ("mermaid", "change the voters")] {
        let shown = raft_sim(&format!("show - --until 2ms --as {format}"), &scenario).out;
        for part in [&format!("input refused: {change}"), "there is no leader", "input refused: restart"] {
            assert_contains(&shown, part);
        }
    }
}

#[test]
fn an_unanswered_request_is_reported_with_its_time_and_the_missing_majority() {
    let write = json!({"kind": "propose", "value": "x=1"});
    let (text, result) = run(&scenario(3, &[(1_000, to("crash", 2)), (1_000, to("crash", 3)), (2_000, write)]));
    assert_contains(&text, "1 request unanswered since 2000.000 ms (longest wait: 3000.000 ms)");
    assert_contains(&text, "no majority of the voters can communicate (1 connected, 2 needed)");
    assert_eq!(result["unanswered_requests"], json!({"waiting": 1, "since_us": 2_000_000, "abandoned": 0}));
    assert_eq!(result["connected_voters"], json!({"voters": {"have": 1, "needed": 2}}));
}

#[test]
fn direct_queued_and_abandoned_requests_are_counted() {
    let direct = || json!({"kind": "propose", "value": "x=1", "server": 1});
    let queued = || json!({"kind": "read"});
    let answered_or_refused = [(500, direct()), (1_000, to("crash", 2)), (1_100, to("read", 2))];
    let timed_out = [(1_200, to("read", 1))];
    let waiting = [(2_000, direct()), (3_000, queued()), (3_001, queued()), (4_999, to("read", 1))];
    let (text, result) = run(&scenario(2, &[&answered_or_refused[..], &timed_out, &waiting].concat()));
    assert_eq!(result["unanswered_requests"], json!({"waiting": 4, "since_us": 2_000_000, "abandoned": 1}));
    assert_contains(&text, "1 request ended without an answer");
}

#[test]
fn a_majority_needs_running_voters_with_links_in_both_directions() {
    let cut = |from: u32, to: u32| json!({"kind": "cut", "from": from, "to": to});
    let lossy = |ppm: u32| json!({"kind": "set_link", "from": 1, "to": 2, "delay_us_min": 1_000, "delay_us_max": 2_000, "duplicate_ppm": 0, "loss_ppm": ppm});
    let wall = || json!({"kind": "wall", "wall": 1, "ax": 0, "ay": 5_000, "bx": 10_000, "by": 5_000});
    let set_wall = |stops: &str, ppm: u32| json!({"kind": "set_wall", "wall": 1, "stops": stops, "loss_ppm": ppm});
    let star = [(2, 3), (2, 4), (3, 4)].map(|(from, to)| cut(from, to));
    for (servers, faults, expected) in [
        (1, vec![], true),
        (1, vec![to("crash", 1)], false),
        (1, vec![to("pause", 1)], false),
        (3, vec![to("pause", 1)], true),
        (3, vec![to("pause", 1), to("crash", 2)], false),
        (3, vec![cut(1, 2), cut(2, 3), cut(3, 1)], false),
        (4, star.to_vec(), true),
        (4, vec![json!({"kind": "partition", "groups": [[1, 2], [3, 4]]})], false),
        (2, vec![wall()], false),
        (2, vec![wall(), set_wall("leftward", 1_000_000)], false),
        (2, vec![wall(), set_wall("both", 100_000)], true),
        (2, vec![lossy(1_000_000)], false),
        (2, vec![lossy(100_000)], true),
        (2, vec![json!({"kind": "flap", "from": 1, "to": 2, "up_us": 500_000, "down_us": 2_000_000})], true),
    ] {
        let scenario = scenario(servers, &faults.into_iter().map(|fault| (1_000, fault)).collect::<Vec<_>>());
        let (text, result) = run(&scenario);
        assert_eq!(result["majority_can_communicate"], expected, "{scenario}");
        assert_eq!(text.contains("no majority"), !expected, "{scenario}");
        assert_eq!(result["inputs_refused"], 0, "{text}");
    }
}

#[test]
fn a_joint_configuration_needs_both_majorities() {
    let joint = json!({"kind": "set_members", "voters": [1, 2, 3], "stays_joint": true});
    for (group, detail) in [
        (json!([1, 2]), "new voters: 2 connected, 2 needed; old voters: 2 connected, 3 needed"),
        (json!([1, 4, 5]), "new voters: 1 connected, 2 needed; old voters: 3 connected, 3 needed"),
    ] {
        let (text, _) =
            run(&scenario(5, &[(500, joint.clone()), (1_000, json!({"kind": "partition", "groups": [group]}))]));
        assert_contains(&text, &format!("no majority of the voters can communicate ({detail})"));
    }
}

#[test]
fn learners_and_removed_servers_do_not_form_a_majority() {
    // S5 misses the change and keeps the configuration in which S3, S4 and S5 are a majority.
    let change = json!({"kind": "set_members", "voters": [1, 2], "learners": [3]});
    let before = [(400, to("crash", 5)), (500, change)];
    let after = [(2_000, to("crash", 1)), (2_000, to("crash", 2)), (2_500, to("restart", 5))];
    let (text, result) = run(&scenario(5, &[&before[..], &after].concat()));
    assert_eq!(result["majority_can_communicate"], false, "{text}");
}

#[test]
fn pre_vote_without_check_quorum_gets_a_warning() {
    let alone = include_str!("fixtures/pre-vote-alone.json");
    let (text, result) = run(alone);
    assert_contains(&text, "warning      pre_vote is on without check_quorum");
    assert_contains(&text, "the leader cannot reach a majority of the voters (2 connected, 3 needed)");
    assert_eq!(result["warnings"][0]["kind"], "pre_vote_without_check_quorum");
    let (text, _) = run(&alone.replace(r#""pre_vote""#, r#""check_quorum": true, "pre_vote""#));
    assert_eq!(text.lines().count(), 8, "{text}");
}

#[test]
fn a_run_can_continue_after_a_violation_and_says_so() {
    let [stopped, continued] = ["", " --continue-after-violation"].map(|option| {
        let finished = raft_sim(&format!("run - --until 5s --json{option}"), VIOLATING);
        assert_eq!(finished.code, Some(1), "{}", finished.err);
        serde_json::from_str::<Value>(&finished.out).unwrap()
    });
    assert!(stopped["continued_after_violation"].is_null());
    assert_eq!((&continued["violation"], &continued["time_us"]), (&stopped["violation"], &json!(5_000_000)));
    assert_eq!(continued["continued_after_violation"]["since_us"], stopped["time_us"]);
    assert_eq!(continued["continued_after_violation"]["servers"][4]["values"]["x"], "5");
    let traced = raft_sim("run - --until 5s --continue-after-violation --trace -", VIOLATING);
    assert_contains(&traced.err, "continued    after the violation at ");
    assert_eq!(raft_sim("check -", &traced.out).code, Some(1));
}

#[test]
fn a_diagram_that_starts_late_lasts_two_seconds_and_cannot_end_before_its_start() {
    let show = |interval: &str| raft_sim(&format!("show - --continue-after-violation {interval}"), VIOLATING);
    assert_contains(&show("--from 4s").out, "x=5");
    assert_eq!(show("--from 4s").out, show("--from 4s --until 6s").out);
    assert_contains(&show("--from 4s --until 3s").err, "--from is 4000000us; expected at most --until");
}

#[test]
fn a_diagram_that_starts_after_a_violation_names_it() {
    for format in ["text", "mermaid"] {
        let show = format!("show - --from 4s --until 5s --as {format}");
        assert_contains(&raft_sim(&show, VIOLATING).out, "stopped before this interval, because Leader Completeness");
        let continued = raft_sim(&format!("{show} --continue-after-violation"), VIOLATING).out;
        assert_contains(&continued, "x=5");
        assert_contains(&continued, "continued without checks after Leader Completeness was violated");
    }
}

#[test]
fn elections_that_nobody_can_win_are_explained() {
    let options = json!({
        "election_timeout_us_min": 100_000, "election_timeout_us_max": 110_000, "heartbeat_us": 50_000,
        "delay_us_min": 55_000, "delay_us_max": 60_000
    });
    let (text, result) = run_with_code(&json!({"servers": 3, "options": options}).to_string(), 2);
    assert_contains(&text, " terms have had no winner. By the options, a round trip takes about 115");
    assert_eq!(result["warnings"][0]["kind"], "no_progress");
}

#[test]
fn a_connected_cluster_without_a_leader_reports_the_time_and_the_slow_saves() {
    let options = json!({
        "election_timeout_us_min": 100_000, "election_timeout_us_max": 110_000, "heartbeat_us": 50_000,
        "delay_us_min": 10_000, "delay_us_max": 10_000, "disk_us_min": 120_000, "disk_us_max": 120_000
    });
    let (text, result) = run_with_code(&json!({"servers": 3, "options": options}).to_string(), 2);
    assert_contains(
        &text,
        "By the options, a round trip and a save take about 140.000 ms, but a server may time out after 100.000",
    );
    assert_contains(&text, "no leader for 5000.000 ms, since 0.000 ms");
    assert_eq!(result["warnings"][1]["kind"], "no_leader");
}

#[test]
fn an_aborted_transfer_is_reported_and_a_completed_one_is_not() {
    let transfer = (1_000, json!({"kind": "transfer", "server": 1, "to": 2}));
    let (text, result) = run(&scenario(3, &[(500, to("crash", 2)), transfer.clone()]));
    assert_contains(&text, "1 leadership transfer timed out; last: to S2, at 1");
    assert_eq!(result["warnings"][0]["kind"], "transfer_aborted");
    assert_eq!(run(&scenario(3, &[transfer])).1["warnings"], json!([]));
}

#[test]
fn an_endless_snapshot_loop_is_reported_and_a_single_snapshot_is_not() {
    let with_chunks_of = |bytes: u32, every: u32| {
        let mut scenario: Value =
            serde_json::from_str(&scenario(3, &[(100, to("crash", 3)), (1_500, to("restart", 3))])).unwrap();
        // The current Raft keeps the entries after a snapshot, so only stored runs have such a loop.
        scenario["version"] = json!(1);
        scenario["options"] =
            json!({"clients": 3, "client_pause_us": 1_000, "snapshot_every": every, "snapshot_chunk_bytes": bytes});
        run(&scenario.to_string())
    };
    let (text, result) = with_chunks_of(2, 5);
    assert_contains(&text, "snapshots in a row: the leader compacts its log again before each one arrives");
    assert_eq!(result["warnings"][0]["kind"], "lagging_follower");
    assert_eq!(with_chunks_of(4_096, 50).1["warnings"], json!([]));
}

#[test]
fn an_entry_that_a_follower_never_had_is_not_blamed_on_saving_alone() {
    let scenario = r#"{"servers": 3, "options": {"rules_off": ["previous_entry_checked"]}, "initial": {"servers": [
        {"server": 1, "role": "leader", "term": 3, "log": [[1, "x=1"], [3, "x=3"]]},
        {"server": 2, "log": [[1, "x=1"], [3, "x=3"]]}, {"server": 3, "log": [[1, "x=1"]]}]}}"#;
    assert_contains(
        &raft_sim("run -", scenario).out,
        "S3 acknowledged entry 2, which it never appended or has not saved",
    );
}
