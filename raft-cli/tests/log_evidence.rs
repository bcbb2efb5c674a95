//! `check` claims only what the log lines prove. Each kind of evidence is tested with the log wording of two systems.

use regex::Regex;
use serde_json::{Value, json};

use crate::support::{assert_contains, raft_sim};

/// Builds one log of several servers. Each line of `script` has a time in seconds (`-` for none), a server and a
/// shorthand. `word` expands the shorthand to a message, and `frame` formats that message as a log line.
fn log(script: &str, word: fn(&str, &[&str]) -> Option<String>, frame: fn(&str, &str, &str) -> String) -> String {
    let lines = script.split(['\n', ';']).map(|line| line.split_whitespace().collect::<Vec<_>>());
    let write = |words: Vec<&str>| {
        let time = words[0].split_once('.').or(Some((words[0], ""))).and_then(|(whole, fraction)| {
            let s: u64 = whole.parse().ok()?;
            Some(format!("2026-05-04T{:02}:{:02}:{:02}.{fraction:0<3}Z ", 10 + s / 3_600, s / 60 % 60, s % 60))
        });
        let message = word(words[1], &words[2..]).unwrap_or_else(|| words[2..].join(" "));
        let line =
            |message| format!("node-{} | {}\n", words[1], frame(time.as_deref().unwrap_or(""), words[1], message));
        message.lines().map(line).collect::<String>()
    };
    lines.filter(|words| !words.is_empty()).map(write).collect()
}

fn plain(time: &str, _: &str, message: &str) -> String {
    format!("{time}{message}")
}

fn etcd(script: &str) -> String {
    let word = |me: &str, words: &[&str]| {
        Some(match *words {
            ["starts", term] => format!("newRaft {me} [peers: [], term: {term}, commit: 0, lastterm: 0]"),
            [role @ ("follower" | "pre-candidate" | "candidate" | "leader"), term] => {
                format!("{me} became {role} at term {term}")
            }
            ["follows", other, term] => format!("raft.node: {me} elected leader {other} at term {term}"),
            ["alone"] => format!("{me} stepped down to follower since quorum is not active"),
            _ => return None,
        })
    };
    log(script, word, plain)
}

fn hashicorp(script: &str) -> String {
    let word = |me: &str, words: &[&str]| {
        let message = match *words {
            ["starts"] => "initial configuration: index=1 servers=[]".to_owned(),
            ["candidate", term] => format!("entering candidate state: node=\"Node at {me}:1 [Candidate]\" term={term}"),
            ["leader"] => format!("entering leader state: leader=\"Node at {me}:1 [Leader]\""),
            ["follower"] => format!("entering follower state: follower=\"Node at {me}:1 [Follower]\" leader-address="),
            ["timeout"] => "heartbeat timeout reached, starting election: last-leader-addr=".to_owned(),
            ["timeout", old] => format!("heartbeat timeout reached, starting election: last-leader-addr={old}:1"),
            ["raft:", ..] => words[1..].join(" "),
            _ => return None,
        };
        Some(format!("[INFO]  raft: {message}"))
    };
    log(script, word, plain)
}

fn nats(script: &str) -> String {
    let word = |me: &str, words: &[&str]| {
        Some(match *words {
            ["starts"] => format!("Starting nats-server\n  Name:     {me}"),
            ["leads"] => "Self is new JetStream cluster metadata leader".to_owned(),
            ["none"] => "JetStream cluster no metadata leader".to_owned(),
            ["follows", leader] => format!("JetStream cluster new metadata leader: {leader}/c"),
            _ => return None,
        })
    };
    log(script, word, |time, _, message| format!("{time}[INF] {message}"))
}

/// Builds a Kafka KRaft log. In `script`, the state `Follower:5:1` means a follower in epoch 5 with leader 1.
fn kraft(script: &str) -> String {
    fn state(me: &str, short: &str) -> String {
        match short.split(':').collect::<Vec<_>>()[..] {
            ["Follower", epoch, leader] => {
                format!("FollowerState(fetchTimeoutMs=2000, epoch={epoch}, leader={leader})")
            }
            ["Prospective", epoch, leader] => {
                format!("ProspectiveState(epoch={epoch}, leaderId=OptionalInt[{leader}])")
            }
            ["Leader", epoch] => format!("Leader(localId={me}, epoch={epoch})"),
            [name, epoch] => format!("{name}State(epoch={epoch}, leaderId=OptionalInt.empty)"),
            _ => short.to_owned(),
        }
    }
    let word = |me: &str, words: &[&str]| match *words {
        [old, ">", new] => Some(format!("Completed transition to {} from {}", state(me, new), state(me, old))),
        ["timeout"] => Some("Transitioning to Prospective state due to fetch timeout".to_owned()),
        _ => None,
    };
    log(script, word, |time, me, message| format!("{time}INFO [RaftManager id={me}] {message}"))
}

#[track_caller]
fn check(log: &str) -> String {
    let checked = raft_sim("check - --one-clock", log);
    assert_eq!(checked.err, "", "{log}");
    checked.out
}

/// The rows of the table of leaderships that `check` prints for `log`, with `|` between the cells, and without
/// times and the script's names.
#[track_caller]
fn rows(log: &str) -> Vec<String> {
    let out = check(log);
    let out = Regex::new(r"(S\d) (node-\w+|[a-c]:?\d)").unwrap().replace_all(&out, "$1");
    let table = out.lines().skip_while(|line| !line.ends_with("  without a leader")).skip(1);
    let cells = |line: &str| {
        line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).skip(1).collect::<Vec<_>>().join("|")
    };
    table.take_while(|line| line.contains("  ")).map(cells).collect()
}

#[track_caller]
fn last_row(log: &str) -> String {
    rows(log).pop().unwrap_or_default()
}

fn json(log: &str) -> Value {
    serde_json::from_str(&raft_sim("check - --json", log).out).unwrap()
}

/// Concatenates the script lines that `round` returns for each of `seconds`.
fn each(seconds: impl IntoIterator<Item = u32>, round: impl Fn(u32) -> String) -> String {
    seconds.into_iter().map(|second| round(second) + ";").collect()
}

const A1_LEADS: &str = "1 a1 candidate 2; 1 a1 a1 received MsgVoteResp from b2 at term 2
    1.01 a1 leader 2; 1.02 b2 follows a1 2; 1.02 c3 follows a1 2";
const A_LEADS: &str =
    "0 b follower; 0 c follower; 1 a timeout; 1 a candidate 2; 1.01 a raft: election won: tally=2; 1.01 a leader";

/// Shorthand for [`kraft`]: `server` starts a Pre-Vote at second `at`, and follows its old leader again 2 s later.
fn returns(server: u32, at: u32) -> String {
    let back = at + 2;
    format!(
        "{at} {server} timeout; {at}.004 {server} Follower:6:1 > Prospective:6:1
        {back} {server} Prospective:6:1 > Follower:6:1"
    )
}

#[test]
fn a_server_that_keeps_returning_to_a_dead_leader_has_none() {
    let ends = |starts: [u32; 2]| kraft(&format!("{} 108 3 timeout", each(starts, |at| returns(3, at))));
    assert_eq!(rows(&ends([100, 104])), ["6|S1 *", "-|none|unknown|at least 8.0 s, 2 failed elections"]);
    // Between these Pre-Votes, S3 stayed a follower for longer than its timeout, so it must have heard from the leader.
    assert_eq!(last_row(&ends([99, 104])), "-|none|unknown|at least 4.0 s, 1 failed election");
}

#[test]
fn a_pre_vote_after_which_the_server_follows_is_over() {
    let wins = "b timeout a; 122 b candidate 3; 122.06 b raft: pre-vote successful, starting election; 122.1 b leader";
    let consul = hashicorp(&format!("{A_LEADS}; 100 b timeout a; 100 b candidate 3; 100.2 b follower; 122 {wins}"));
    assert_eq!(last_row(&consul), "3|S2|timeout|at least 100 ms, seen by S2");
    let wins = "115 3 timeout; 115.01 3 Prospective:6:1 > Candidate:7; 115.05 3 Candidate:7 > Leader:7";
    assert_eq!(last_row(&kraft(&format!("{}; {wins}", returns(3, 100)))), "7|S2|unknown|at least 50 ms");
}

#[test]
fn each_entry_into_prospective_is_a_pre_vote() {
    let round = |at| format!("{at} 2 Unattached:11 > Prospective:11; {at}.9 2 Prospective:11 > Unattached:11");
    let log = kraft(&format!("0 2 null > Unattached:11; 0.1 2 Node 1 disconnected.; {}", each([1, 3, 5, 7], round)));
    assert_eq!(last_row(&log), "-|none|unknown|at least 6.9 s, 3 failed elections");
    assert_contains(&check(&log), "-:2: INFO [RaftManager id=2] Node 1 disconnected.");
}

#[test]
fn an_undated_process_exit_gives_the_cause_of_an_outage_but_not_its_start() {
    let next = "9006 b timeout a; 9006 b candidate 3; 9006.2 b leader";
    let vault =
        hashicorp(&format!("{A_LEADS}; - a ==> Vault shutdown triggered; 9000 a core: marked as sealed; {next}"));
    assert_eq!(rows(&vault)[1..], ["3|S2|stop or restart|200 ms to 2 h 31 min, seen by S2"]);
    let panic =
        etcd(&format!("{A1_LEADS}; - a1 panic: no space; 9000 b2 candidate 3; 9000.3 b2 leader 3; 9900 a1 starts 2"));
    assert_eq!(rows(&panic)[1..], ["3|S2|stop or restart|300 ms to 2 h 30 min, seen by S2"]);
    let last = etcd(&format!("{A1_LEADS}; - a1 panic: no space"));
    assert_eq!(last_row(&last), "?|?|stop or restart|?, seen by S1");
    assert!(check(&last).starts_with("No leader is known after line 6."));
    assert_eq!(json(&last)["before_unnamed_leaders"][0]["start_unknown"], true);
}

#[test]
fn a_timeout_with_a_quick_election_may_be_longer_than_a_short_measured_outage() {
    let short = "50 a1 alone; 50 a1 follower 2; 50.09 a1 candidate 3; 50.1 a1 leader 3; 50.11 b2 follows a1 3";
    let timeout = "60 b2 pre-candidate 3; 60 b2 candidate 4; 60 c3 follower 4; 60.02 b2 leader 4";
    assert_contains(&check(&etcd(&format!("{A1_LEADS}; {short}; {timeout}"))), "Possibly the longest: 20 ms to ");
}

#[test]
fn an_outage_that_nobody_watched_is_a_range_and_may_be_the_longest() {
    let short = "50 a1 alone; 50 a1 follower 2; 53 a1 candidate 3; 53.01 a1 leader 3; 60 a1 compacted";
    let restart = "7260 a1 starts 3; 7260 b2 starts 3; 7260 c3 starts 3; 7261 b2 candidate 4; 7261.5 b2 leader 4";
    let log = etcd(&format!("{A1_LEADS}; {short}; {restart}"));
    assert_eq!(last_row(&log), "4|S2|stop or restart|1.5 s to 2 h 1 min");
    assert_contains(&check(&log), "Possibly the longest: 1.5 s to 2 h 1 min, before 2026-05-04 12:01:01.500.");
    let outage = &json(&log)["leaderships"][2]["before"];
    let lines = |bound: &str| ["from", "to"].map(|end| outage[bound][end]["source"]["line"].clone());
    assert_eq!([lines("lower_bound"), lines("upper_bound")], [[11, 15], [9, 15]]);
    assert_eq!(outage["cause_line"]["source"]["line"], 11);

    let log = nats("0 n1 starts; 0 n2 starts; 1 n1 leads; 7201 n1 starts; 7201 n2 starts; 7204 n1 leads");
    assert_eq!(last_row(&log), "?|S1|stop or restart|at most 2 h 1 min");
}

#[test]
fn the_longest_outages_are_explained_by_their_upper_bound_if_nobody_watched() {
    let restart = "7200 a1 starts 2; 7200 b2 starts 2; 7200 c3 starts 2; 7200.1 a1 candidate 3; 7200.2 a1 leader 3";
    let lost = |term| {
        let (at, next) = (7_300 + 10 * term, term + 1);
        format!("{at} a1 alone; {at} a1 follower {term}; {at}.8 a1 candidate {next}; {at}.9 a1 leader {next}")
    };
    let out = check(&etcd(&format!("{A1_LEADS}; {restart}; {}", each(3..15, lost))));
    assert_contains(&out, "term 3, S1 node-a1: stop or restart\n");
}

#[test]
fn a_line_that_announces_the_end_decides_the_cause() {
    let announcement = "core: stepping down from active operation to standby";
    let vault = hashicorp(&format!("100 a {announcement}; 140 b candidate 3; 140.02 b leader; 140.03 a follower"));
    assert_eq!(rows(&vault), ["?|S1", "3|S2|transfer|at least 20 ms, seen by S2"]);
    assert_contains(&check(&vault), &format!("-:1: {announcement}"));
    let next = "103 b timeout a; 103 b candidate 3; 103.5 b leader";
    let leaves = hashicorp(&format!("100 a raft: removed ourself, transitioning to follower; 100 a follower; {next}"));
    assert_eq!(last_row(&leaves), "3|S2|left the cluster|at least 500 ms, seen by S2");
    let stops = hashicorp(&format!("{A_LEADS}; 100 a consul: server starting leave; {next}"));
    assert_eq!(last_row(&stops), "3|S2|stop or restart|500 ms to 3.5 s, seen by S2");
    let removed = "100 a1 removed member a1 from cluster 9; 101 b2 candidate 3; 101.01 b2 leader 3";
    assert_eq!(last_row(&etcd(&format!("{A1_LEADS}; {removed}"))), "3|S2|left the cluster|10 ms to 1.1 s, seen by S2");
}

#[test]
fn lines_without_times_have_numbers_and_no_lengths() {
    let consul = hashicorp(
        "- a timeout; - a candidate 5; - a leader; - a follower; - a candidate 6; - a candidate 7; - a leader",
    );
    let etcd = etcd(
        "- a1 leader 2; - a1 alone; - a1 follower 2; - a1 pre-candidate 2; - a1 pre-candidate 2; - a1 candidate 3; - a1 leader 3",
    );
    for log in [consul, etcd] {
        let out = check(&log);
        assert_contains(&out, "The lines have no times, so no length is known.");
        assert_contains(&out, "\nline 7 ");
        assert!(!out.contains(" ms") && last_row(&log).ends_with("|?, 1 failed election"), "{out}");
        let (clock, outage) = (&json(&log)["clock"], &json(&log)["leaderships"][1]["before"]);
        assert_eq!([&clock["has_times"], &outage["start_unknown"]], [false, true]);
        assert_eq!([&outage["duration_us"], &outage["lower_bound"]], [&json!(0), &Value::Null]);
    }
}

#[test]
fn no_leader_errors_a_minute_apart_do_not_prove_one_long_outage() {
    let errors = each([0, 60, 120, 180], |at| {
        format!("{at} a [ERROR] agent: Coordinate update error: error=\"No cluster leader\"")
    });
    let elected = hashicorp(&format!("{errors} 200 a timeout; 200 a candidate 9; 200.04 a leader"));
    assert_eq!(last_row(&elected), "9|S1|unknown|at least 20.0 s");
    assert_eq!(rows(&hashicorp(&errors)), ["-|none|unknown|?"]);
    assert_eq!(rows(&hashicorp(&format!("{errors} 5000 a agent: Synced node info"))), ["?|?|unknown|?"]);
    // KRaft logs every new leader, and none is logged here. So both timeouts belong to one period without a leader.
    let backs_off = each([0, 180], |at| format!("{at} 2 Election has timed out, backing off for 100ms"));
    assert_eq!(rows(&kraft(&backs_off)), ["-|none|unknown|at least 3 min 0 s"]);
}

#[test]
fn a_majority_without_a_leader_is_an_outage_even_if_the_same_leader_goes_on() {
    let pre_votes = each(100..105, |at| format!("{at} b2 pre-candidate 2; {at}.3 c3 pre-candidate 2"));
    let log =
        etcd(&format!("{A1_LEADS}; {pre_votes} 105 a1 slow fdatasync; 105.1 b2 follows a1 2; 105.2 c3 follows a1 2"));
    assert_eq!(rows(&log)[1..], ["2|again S1|timeout *|at least 4.8 s, 4 failed elections"]);
    assert_contains(&check(&log), "S1 has a slow disk");
    assert_eq!(json(&log)["interruptions"][0]["before"]["duration_us"], 4_800_000);
    assert_eq!(json(&log)["leaderships"].as_array().unwrap().len(), 1);

    let lost = "100 b timeout a; 100 b candidate 3; 101 c timeout a; 101 c candidate 3; 104 b raft: Election timeout reached, restarting election";
    let log = hashicorp(&format!(
        "{A_LEADS}; {lost}; 104 b candidate 3; 106 b follower; 106 c follower
        107 b raft: rejecting vote request since we have a leader: from=c:1 leader=a:1"
    ));
    assert_eq!(rows(&log)[1..], ["?|again S1|timeout|at least 5.0 s"]);
}

#[test]
fn the_line_that_stops_an_election_or_ends_a_leadership_is_quoted() {
    let pre_votes =
        |line: &str| etcd(&format!("0 a1 starts 0; 1 a1 pre-candidate 1; 1.1 {line}; 3 a1 pre-candidate 1"));
    let fails = |line: &str| {
        hashicorp(&format!(
            "{A_LEADS}; 100 a {line}; 100 a follower; 102 b timeout a; 102 b candidate 3; 102.1 b leader"
        ))
    };
    let foreign = "Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response";
    let kafka = kraft(&format!("1 2 Unattached:1 > Candidate:2; 1.1 2 {foreign}; 3 2 Candidate:2 > Candidate:3"));
    let stall = "100 b2 candidate 3; 100.01 b2 leader 3; 104 a1 a1 A tick missed to fire. Node blocks too long!";
    for (log, reason) in [
        (pre_votes("a1 request cluster ID mismatch (got 1 want 2)"), "S1 and another server are in different clusters"),
        (
            pre_votes("b2 b2 [logterm: 2, index: 9, vote: 0] rejected MsgPreVote from a1 at term 1"),
            "S2 refuses its vote to S1",
        ),
        (kafka, "S1 and another server are in different clusters"),
        (fails("raft: failed to commit logs: error=\"no space left on device\""), "S1 cannot write to its disk"),
        (etcd(&format!("{A1_LEADS}; {stall}")), "S1 is running slowly"),
    ] {
        assert_contains(&check(&log), reason);
    }
}

#[test]
fn consul_names_each_leader_on_every_server() {
    for words in ["[INFO] agent.server: New leader elected: payload=", "[INFO] consul: New leader elected: "] {
        let log = hashicorp(&format!("0 c follower; 2 c {words}east; 900 c {words}west; 2000 c {words}east"));
        assert_eq!(rows(&log), ["?|S2 east *", "?|S3 west *", "?|S2 east *"]);
        // Consul's node names must not add servers that Raft's own lines already identify by address.
        let log = hashicorp(&format!(
            "0 c follower; 2 c {words}east; 900 c timeout a; 900 c candidate 3; 900.1 c leader; 900.2 c {words}west"
        ));
        assert_eq!(json(&log)["names"], json!(["a:1", "c:1"]));
    }
}

#[test]
fn the_old_state_of_a_transition_shows_the_first_leader() {
    for new in ["Unattached:13", "Follower:13:2"] {
        let table = rows(&kraft(&format!("5 1 Leader:12 > {new}")));
        assert!(table[0] == "12|S1" && table[1].contains("|higher term|"), "{table:?}");
    }
    assert_eq!(rows(&kraft("5 1 Leader:12 > Resigned:12"))[0], "12|S1");
    assert_eq!(rows(&kraft("5 1 Follower:12:3 > Candidate:13; 5.1 1 Candidate:13 > Leader:13"))[0], "12|S2 (id 3) *");
}

#[test]
fn elections_without_any_named_leader_are_an_outage() {
    let consul = hashicorp("9 a candidate 7; 16 a candidate 8; 22 a follower");
    let of_etcd = etcd("9 a1 candidate 7; 16 a1 candidate 8; 22 a1 follower 8");
    for log in [consul, of_etcd] {
        assert_contains(&check(&log), "No leader is known after 2026-05-04 10:00:09.000.");
        assert_contains(&last_row(&log), "at least 13.0 s, 1 failed election");
    }
}

#[test]
fn a_server_that_stays_a_candidate_has_no_leader_between_its_elections() {
    let stays = etcd("5 a1 pre-candidate 4; 22 a1 pre-candidate 4; 39 a1 pre-candidate 4");
    assert_contains(&last_row(&stays), "at least 34.0 s");
    assert_contains(&last_row(&hashicorp("5 a candidate 4; 22 a candidate 5")), "at least 17.0 s");
    let rests = etcd("5 a1 pre-candidate 4; 6 a1 follower 4; 22 a1 pre-candidate 4; 23 a1 pre-candidate 4");
    assert_contains(&last_row(&rests), "at least 1.0 s");
}

#[test]
fn a_word_of_a_wrapped_line_is_no_server() {
    let log = "May 04 10:00:01.000 INFO received a message with higher term from 5, term: 8,\n from: 5, raft_id: 6\n\
        May 04 10:00:01.010 INFO became follower at term 9, raft_id: 6\n";
    let names = &json(log)["names"];
    assert!(names.as_array().unwrap().iter().all(|name| name == "5" || name == "6"), "{names}");
}

#[test]
fn an_outage_in_the_log_of_one_server_is_called_its_view() {
    let alone = "1 a1 leader 2; 9 a1 alone; 9 a1 follower 2";
    assert_contains(&check(&etcd(alone)), "This is only the view of S1. If it was cut off");
    for script in ["1 a1 leader 2".to_owned(), format!("{alone}; 10 b2 candidate 3")] {
        assert_eq!(json(&etcd(&script))["only_witness"], Value::Null, "{script}");
    }
}

/// The log reader recognises a saved report of `check` by its headings. It cannot depend on raft-cli, so it has its own
/// copy of them, which this test checks.
#[test]
fn each_headline_and_heading_marks_a_saved_report() {
    let after_election = |script: &str| etcd(&format!("{A1_LEADS}; {script}"));
    let stop = |server| format!("9 {server} received signal; shutting down");
    let cases = [
        (etcd(A1_LEADS), "last known leader"),
        (
            after_election(&each(9..12, |at| format!("{at} b2 pre-candidate 2; {at} c3 pre-candidate 2"))),
            "ends without a leader, since",
        ),
        (after_election("- a1 panic: no space"), "records a failure"),
        (after_election("- a1 panic: no space; - b2 panic: no space"), "records 2 failures"),
        (after_election("") + &["a1", "b2", "c3"].map(|it| format!("node-{it} | {}\n", stop(it))).concat(), "shutdown"),
        (after_election("9 b2 candidate 3; 12 b2 candidate 4; 15 b2 candidate 5"), "has no leader"),
        (etcd("9 a1 candidate 7; 16 a1 candidate 8; 22 a1 follower 8"), "No leader is known"),
        (etcd("1 a1 starts 2"), "No leader"),
        (etcd("1 b2 follows a1 2"), "inferred:"),
        (after_election("5 b2 raft: the leader has a new hat"), "Not recognised"),
        (hashicorp(&format!("{A_LEADS}; 900 a raft: failed to commit logs")), "Warnings and errors"),
    ];
    let mut faults = Vec::new();
    for (log, words) in cases {
        let report = raft_sim("check -", &log).out;
        let Some(heading) = report.lines().find(|line| line.contains(words)) else {
            faults.push(format!("no line has {words:?}:\n{report}"));
            continue;
        };
        let quoted = etcd("50 b2 candidate 9; 50.01 b2 leader 9");
        let read = json(&format!("{}{heading}\n{quoted}", etcd(A1_LEADS)));
        if read["leaderships"].as_array().unwrap().len() != 1 {
            faults.push(format!("the lines below {heading:?} are read as a log"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
