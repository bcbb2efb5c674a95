//! Every stored run of every release gives the events that `tests/releases/events.tsv` records, and a run that names no
//! version gets the current Raft.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::support::folder::Folder;
use crate::support::{assert_contains, raft_sim};

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/releases")
}

/// The text of a released scenario. A typed one that names no version ran on version 1.
pub(crate) fn with_version(file: &Path) -> String {
    let mut scenario: Value = serde_json::from_slice(&fs::read(file).unwrap()).unwrap();
    scenario.as_object_mut().unwrap().entry("version").or_insert(json!(1));
    scenario.to_string()
}

/// The row of `events.tsv` for a file or a link: the CRC-32 of its trace without the header, and its number of events.
fn row_of(run: &str) -> String {
    let flags = "--until 20s --json --trace -";
    let finished = if run.starts_with('#') {
        raft_sim(&format!("run {run}&t=0&n=0 {flags}"), "")
    } else {
        raft_sim(&format!("run - {flags}"), &with_version(&releases().join(run)))
    };
    let (_, trace) = finished.out.split_once('\n').unwrap_or_else(|| panic!("{run}: {}", finished.err));
    let result = finished.err.lines().find(|line| line.starts_with('{')).unwrap();
    let result: Value = serde_json::from_str(result).unwrap();
    format!("{:08x}\t{}\t{run}", crc32fast::hash(trace.as_bytes()), result["events"])
}

fn files_below(folder: &Path) -> Vec<PathBuf> {
    let paths = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}

/// The scenario files of all releases, and the links in their other JSON files.
fn stored_runs() -> Vec<String> {
    let link = regex::Regex::new(r#"(?:#r=|\\"run\\":\\")([\w-]+)"#).unwrap();
    let mut runs = Vec::new();
    for file in files_below(&releases()).iter().filter(|file| file.extension().is_some_and(|ending| ending == "json")) {
        if file.parent().unwrap().ends_with("scenarios") || file.ends_with("solved.json") {
            runs.push(file.strip_prefix(releases()).unwrap().to_str().unwrap().replace('\\', "/"));
        }
        runs.extend(link.captures_iter(&fs::read_to_string(file).unwrap()).map(|found| format!("#r={}", &found[1])));
    }
    runs.sort();
    runs.dedup();
    runs
}

#[test]
fn every_stored_run_gives_its_recorded_events() {
    let recorded = fs::read_to_string(releases().join("events.tsv")).unwrap();
    let found: Vec<String> = stored_runs().iter().map(|run| row_of(run)).collect();
    let unknown: Vec<&String> = found.iter().filter(|row| !recorded.lines().any(|line| line == *row)).collect();
    assert!(unknown.is_empty(), "these runs have changed, or are new: {unknown:#?}");
    assert_eq!(found.len(), recorded.lines().skip(1).count(), "a recorded run is no longer stored");
}

#[test]
#[ignore = "slow"]
fn a_search_of_an_earlier_release_repeats_its_runs_and_continues_on_its_raft() {
    let harm = "explore --goal harm --rules-off commit_only_what_was_verified";
    for (name, command, range, version) in [
        ("soak.jsonl", "soak --duration 20s", "--seeds", 1),
        ("explore.jsonl", "explore", "--epochs", 1),
        ("harm.jsonl", harm, "--all --epochs", 2),
    ] {
        let folder = Folder::new("released-searches");
        let stored = fs::read_to_string(releases().join("150debfa/searches").join(name)).unwrap();
        // A file that has only a result with another number makes the search repeat the first one.
        let first = stored.lines().next().unwrap();
        folder.write(name, first.replace(r#""seed":0"#, r#""seed":9"#).replace(r#""epoch":0"#, r#""epoch":9"#) + "\n");
        let code = i32::from(command == harm);
        let finished = folder.run(code, &format!("{command} {range} 0..1 --out {name}"));
        assert_contains(&finished.err, &format!("scenario version {version}"));

        let [old, new] =
            [first, folder.read(name).lines().last().unwrap()].map(str::parse::<Value>).map(Result::unwrap);
        for field in ["seed", "epoch", "verdict", "events", "committed", "inputs", "runs", "actions", "found"] {
            assert_eq!(new[field], old[field], "{field} in {name}");
        }
        folder.write("stored", stored);
        if command.starts_with("soak") {
            folder.run(0, &format!("merge --seeds 0..1 stored {name}"));
        }
    }
}

/// With S3 and the learner S4 down, the leader can commit only if S4 does not become a voter.
#[test]
fn a_scenario_without_a_version_does_not_promote_a_crashed_learner() {
    let stored = fs::read_to_string(releases().join("150debfa/scenarios/crashed-learner-3.json")).unwrap();
    let committed = |scenario: &str| {
        let result: Value = serde_json::from_str(&raft_sim("run - --until 10s --json", scenario).out).unwrap();
        result["committed"].as_u64().unwrap()
    };
    // The no-op and the learner's entry; then also the write.
    assert_eq!([committed(&stored), committed(&stored.replace(r#""version": 3, "#, ""))], [2, 3]);
}
