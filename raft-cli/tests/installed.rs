//! The command works without a checkout: scenes by name, links of the page, and the examples in its help.

use std::fs;
use std::path::{Path, PathBuf};

use crate::support::{VIOLATING, assert_contains, raft_sim};
use serde_json::Value;

/// Links that a released page wrote, each with a time and the run's fingerprint at that time.
const PAGE_RUNS: &str = include_str!("../../tests/releases/ed57bb5/runs.json");
/// The encoded scenario of the first link in `PAGE_RUNS`.
const RUN: &str = "r=AQUCCBAIFA0CEhaAurcDFQIZK3AaeD0xDYCS9AEVUmNvbG9yPWJsdWU";

fn result(arguments: &str, input: &str) -> Value {
    let finished = raft_sim(&format!("run {arguments} --json"), input);
    assert!(!finished.out.is_empty(), "{arguments}: {finished:?}");
    serde_json::from_str(&finished.out).unwrap()
}

fn temporary(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

#[test]
fn every_subcommand_takes_a_scene_by_name_or_link() {
    for command in ["run", "show", "shrink"] {
        let expected = raft_sim(&format!("{command} - --until 4s"), VIOLATING);
        for source in ["figure-8-without-rule", "dist/embed.html?theme=light&scenario=figure-8-without-rule&seed=9"] {
            let found = raft_sim(&format!("{command} {source} --until 4s"), "");
            assert_eq!((found.code, &found.out), (expected.code, &expected.out), "{command} {source}");
        }
    }
}

#[test]
fn a_file_hides_a_scene_but_a_folder_does_not() {
    fs::write(temporary("figure-6"), r#"{"seed": 4711}"#).unwrap();
    assert_eq!(result("figure-6 --until 1s", "")["seed"], 4711);
    fs::remove_file(temporary("figure-6")).unwrap();
    fs::create_dir_all(temporary("split-vote")).unwrap();
    assert_eq!(result("split-vote --until 1s", "")["seed"], 23);
}

#[test]
fn without_an_argument_a_plain_cluster_runs() {
    assert_eq!(result("--until 1s", ""), result("- --until 1s", r#"{"seed": 1}"#));
    for command in ["run", "show", "shrink"] {
        let finished = raft_sim(command, "");
        assert_eq!(finished.code, Some(0));
        assert_contains(&finished.err, "no scenario given");
    }
}

#[test]
fn every_form_of_a_link_gives_the_run_of_the_saved_file() {
    for run in serde_json::from_str::<Vec<Value>>(PAGE_RUNS).unwrap() {
        let fragment = run["fragment"].as_str().unwrap();
        let saved = result(&format!("- --until {}ms", run["time_ms"]), run["file"].as_str().unwrap());
        for link in [
            fragment.to_owned(),
            fragment[1..].to_owned(),
            format!("file:///notes/raft-playground.html{fragment}"),
            format!("embed.html?scenario=figure-8{}", fragment.replace('&', "&amp;")),
            format!("embed.html?scenario={}", form_urlencoded::byte_serialize(fragment.as_bytes()).collect::<String>()),
        ] {
            let found = result(&format!("{link} --until {}ms", run["time_ms"]), "");
            assert_eq!(found["fingerprint"], saved["fingerprint"], "{link}");
        }
    }
}

#[test]
fn the_parameters_of_a_frame_define_a_cluster() {
    let json = r#"{"servers": 3, "seed": 7,
        "options": {"pre_vote": true, "check_quorum": true, "lease_reads": true, "snapshot_every": 1}}"#;
    let link = "embed.html?servers=3&seed=7&pre-vote&check-quorum&lease-reads&snapshot-every=1&autoplay";
    assert_eq!(result(link, ""), result("-", json));
}

#[test]
fn the_default_interval_includes_the_moment_of_a_link() {
    assert_eq!(result(&format!("#{RUN}&t=0"), "")["time_us"], 60_000_000);
    assert_eq!(result(&format!("#{RUN}&t=61000000"), "")["time_us"], 61_000_000);
    assert_eq!(result("embed.html?servers=1&start-at=61000.5", "")["time_us"], 61_001_000);
    let show = |rest: &str| raft_sim(&format!("show #{RUN}&{rest}"), "").out;
    assert_eq!(show("t=2500000"), show("t=0 --from 500ms --until 2500ms"));
    assert_ne!(show("t=2500000"), show("t=0"));
}

#[test]
fn an_unusable_name_or_link_is_refused_with_advice() {
    for (source, advice) in [
        ("figure-9", "figure-8, figure-8-e"),
        ("embed.html?scenario=figure-9", "unknown scene `figure-9`"),
        ("embed.html?src=run.json&seed=2", "download that file"),
        ("index.html?trace=run.jsonl", "raft-sim check"),
        ("file:///notes/run.json", "found no run"),
        ("embed.html?servers=51", "servers is 51"),
        ("embed.html?seed=1&start-at=soon", "expected milliseconds"),
        ("#r=AQ!&t=0", "not base64url"),
        ("#r=AQUC&t=0", "error: link: "),
        (&format!("#{RUN}"), "put it in quotes"),
        (&format!("#{RUN}&t=1&t=2"), "an extra `t`"),
        (&format!("#{RUN}&t=soon"), "t is `soon`"),
        (&format!("#{RUN}&t=9000000000000"), "pass --until"),
    ] {
        let finished = raft_sim(&format!("run {source}"), "");
        assert_eq!(finished.code, Some(2), "{source}");
        assert_contains(&finished.err, advice);
    }
}

/// Runs a shell script with `raft-sim` on the PATH, and with the variables that a scheduler sets for shard 0.
#[cfg(unix)]
fn shell(script: &str, folder: &Path) -> std::process::Output {
    std::process::Command::new("/bin/sh")
        .args(["-c", script])
        .current_dir(folder)
        .env_clear()
        .env("PATH", Path::new(env!("CARGO_BIN_EXE_raft-sim")).parent().unwrap())
        .envs([("SLURM_ARRAY_TASK_ID", "0"), ("JOB_COMPLETION_INDEX", "0"), ("COLUMNS", "80")])
        .output()
        .unwrap()
}

#[test]
#[cfg(unix)]
fn the_printed_cluster_jobs_fail_only_on_errors_and_the_merge_gives_the_verdict() {
    for command in ["soak", "explore"] {
        let help = String::from_utf8(shell(&format!("raft-sim {command} --help"), &temporary("")).stdout).unwrap();
        assert_contains(&help, "\n#!/bin/sh\n#SBATCH --array=0-99\n#SBATCH --cpus-per-task=4\n");
        let merge = help.lines().last().unwrap();
        for start in ["#!/bin/sh\n", "command: [sh, -c]\n        args:\n        - |\n"] {
            let script = help.split_once(start).unwrap().1.split_once("\n\n").unwrap().0;
            for (options, completes, verdict) in
                [("", true, 0), ("--rules-off vote_persisted", true, 1), ("--rules-off unknown", false, 2)]
            {
                let folder = temporary("cluster-jobs");
                let _ = fs::remove_dir_all(&folder);
                fs::create_dir(&folder).unwrap();
                let shortened = |text: &str, options| text.replace("0..1000000", &format!("0..1 {options}"));
                let shard = shell(&shortened(script, options), &folder);
                assert_eq!(shard.status.success(), completes, "{script} {options}: {shard:?}");
                let merged = shell(&shortened(merge, if command == "explore" { options } else { "" }), &folder);
                assert_eq!(merged.status.code(), Some(verdict), "{merge} {options}: {merged:?}");
            }
        }
    }
}
