//! Stored results are resumed and merged only with the settings that produced them (docs/searching.md).

use crate::support::assert_contains;
use crate::support::folder::Folder;

const SOAK: &str = "soak --faults calm --duration 1s";
const EXPLORE: &str = "explore --actions 5";
const BROKEN: &str = "--rules-off one_vote_per_term";

#[test]
fn other_rules_are_refused_in_both_orders_and_in_both_merges() {
    for (command, merge) in [
        (format!("{SOAK} --seeds 0..2"), "merge".to_owned()),
        (format!("{EXPLORE} --on plain --epochs 0..2"), format!("{EXPLORE} --merge")),
    ] {
        let folder = Folder::new("other-rules");
        let off = "--rules-off ack_bounded_by_log";
        folder.run(0, &format!("{command} --shard 0/2 --out on"));
        folder.run(0, &format!("{command} --shard 1/2 --out off {off}"));
        let err = folder.refuses(&format!("{command} --out on {off}"), "on");
        assert_contains(&err, "--rules-off is none, expected ack_bounded_by_log.");
        for arguments in [format!("{command} --out off"), format!("{merge} on off")] {
            assert_contains(&folder.refuses(&arguments, "off"), "--rules-off is ack_bounded_by_log, expected none.");
        }
        folder.write("later", folder.read("on").replace(env!("CARGO_PKG_VERSION"), "9.9.9"));
        for arguments in [format!("{command} --out later"), format!("{merge} on later")] {
            assert_contains(&folder.refuses(&arguments, "later"), "--version is 9.9.9, expected 0.");
        }
    }
}

#[test]
fn every_setting_of_a_search_is_compared() {
    let folder = Folder::new("settings");
    folder.run(0, "explore --epochs 0..1 --out new");
    folder.add_released("old", "257bca80/searches/explore.jsonl");
    for file in ["new", "old"] {
        let resume = format!("explore --epochs 0..1 --out {file}");
        for other in ["seed 1", "on full", "servers 4", "spares 1", "actions 9", "shares 1,0,0,0,0", "goal harm"] {
            let (flag, value) = other.split_once(' ').unwrap();
            let err = folder.refuses(&format!("{resume} --{other}"), file);
            assert_contains(&err, &format!("--{flag} is "));
            assert_contains(&err, &format!(", expected {value}"));
        }
        let before = folder.read(file);
        for same in ["--on rule", "--on plain --servers 3 --spares 0 --actions 200 --shares 20,10,60,5,5"] {
            folder.run(0, &format!("{resume} {same}"));
        }
        assert_eq!(folder.read(file), before);
    }
    for rules in ["ack_bounded_by_log,pre_vote_is_no_contact", "pre_vote_is_no_contact,ack_bounded_by_log"] {
        folder.run(0, &format!("{EXPLORE} --epochs 0..1 --out two --rules-off {rules}"));
    }
}

#[test]
fn an_old_soak_resumes_with_a_notice_unless_its_runs_differ() {
    let folder = Folder::new("old-soak");
    folder.add_released("old", "257bca80/searches/soak-violated.jsonl");
    let resume = "soak --seeds 0..3 --faults hunt --duration 10s --out old";
    assert_contains(&folder.refuses(resume, "old"), "seed 0 now gives another run");
    assert_contains(
        &folder.run(1, &format!("{resume} {BROKEN}")).err,
        "notice: old: 3 results are from raft-sim 0.1.3",
    );
}

#[test]
fn a_resumed_search_counts_only_its_range() {
    let folder = Folder::new("range");
    folder.run(0, &format!("{EXPLORE} --epochs 0..1 --out f"));
    folder.write("f", folder.read("f").replace(r#""found":{}"#, r#""found":{"Election Safety":1}"#));
    assert_contains(&folder.run(0, &format!("{EXPLORE} --epochs 500..501 --out f")).err, "1 epoch, 64 runs");
    assert_contains(&folder.read("f"), "\"epoch\":500");
    folder.run(1, &format!("{EXPLORE} --epochs 500..501 --merge f"));
}

#[test]
fn a_missing_shard_leaves_a_merge_undecided_even_without_a_range() {
    for (command, merge, unit) in [(SOAK, "merge", "seeds"), (EXPLORE, "explore --actions 5 --merge", "epochs")] {
        let folder = Folder::new("missing-shard");
        folder.run(0, &format!("{command} --{unit} 0..4 --shard 0/2 --out even"));
        folder.run(0, &format!("{command} --{unit} 1..4 --shard 1/2 --out odd"));
        let as_released = |line: &str| line.split(",\"experiment\"").next().unwrap().to_owned() + "}\n";
        folder.write("old", folder.read("even").lines().map(as_released).collect::<String>());
        for (arguments, count) in [("even", 2), ("old", 1), (&format!("even --{unit} 0..1000"), 998)] {
            let finished = folder.run(2, &format!("{merge} {arguments}"));
            let missing = if count == 1 { format!("{} is", unit.trim_end_matches('s')) } else { format!("{unit} are") };
            assert_contains(&(finished.out + &finished.err), &format!("{count} {missing} missing, the first is 1\n"));
        }
        // An old line of `explore` has no field for its scenario version, so it is of version 1.
        folder.run(if command == SOAK { 0 } else { 2 }, &format!("{merge} even odd old"));
        assert_contains(&folder.run(2, &format!("{command} --{unit} 0..4 --shard 5/6")).err, "not checked");
    }
}

#[test]
fn the_wrong_merge_names_the_right_one() {
    let folder = Folder::new("wrong-merge");
    folder.run(0, &format!("{SOAK} --seeds 0..1 --out soaked"));
    folder.run(0, &format!("{EXPLORE} --epochs 0..1 --out explored"));
    assert_contains(&folder.run(2, "merge explored").err, "`raft-sim explore --merge` reads");
    assert_contains(&folder.run(2, &format!("{EXPLORE} --merge soaked")).err, "`raft-sim merge` reads");
}

#[test]
fn each_setting_of_a_merge_must_cover_the_seeds() {
    let folder = Folder::new("two-profiles");
    folder.run(0, "soak --faults hunt --duration 7s --seeds 0..2 --out a");
    folder.run(0, &format!("{SOAK} --seeds 2..4 --out b"));
    let merged = folder.run(2, "merge --seeds 0..4 a b").out;
    assert_contains(&merged, "--faults hunt --scenario-version 4: 2 seeds are missing, the first is 2\n");
    assert_contains(&merged, "--faults calm --scenario-version 4: 2 seeds are missing, the first is 0\n");
}

#[test]
fn an_undecided_run_does_not_hold() {
    let folder = Folder::new("undecided");
    let give_up = |file| folder.write(file, folder.read(file).replacen("\"undecided\":0", "\"undecided\":3", 1));
    folder.add_released("old", "150debfa/searches/soak.jsonl");
    give_up("old");
    let resumed = folder.run(2, "soak --seeds 0..2 --duration 20s --out old").err;
    for totals in [folder.run(2, "merge --seeds 0..2 old").out, resumed] {
        assert!(totals.contains("seed 0: undecided") && totals.ends_with("1 holds\n1 undecided\n"), "{totals}");
    }
    folder.add_released("violated", "257bca80/searches/soak-violated.jsonl");
    folder.run(1, "merge old violated");
    folder.run(0, &format!("{EXPLORE} --epochs 0..1 --out e"));
    give_up("e");
    assert_contains(&folder.run(2, &format!("{EXPLORE} --merge e")).err, "3 runs are undecided");
}

#[test]
#[cfg(target_os = "linux")]
fn a_billion_seeds_take_no_memory() {
    let folder = Folder::new("billion");
    let (limited, all) = ("ulimit -v 1500000; sim", "0..1000000000");
    folder.shell(0, &format!("{limited} {SOAK} --jobs 1 --seeds {all} | head -n 1 > first"));
    assert_contains(&folder.shell(2, &format!("{limited} merge first --seeds {all}")).out, "999999999 seeds are");
    folder.shell(1, &format!("{limited} explore --jobs 1 {BROKEN} --epochs {all}"));
}
