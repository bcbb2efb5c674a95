//! The files of each release open whole, and give the same results. See tests/releases/README.md.

mod logs;
mod outputs;
mod programs;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::support::cluster::{Cluster, new_folder};
use crate::support::folder::Folder;
use crate::support::raft_sim;

const BINARY: &str = env!("CARGO_BIN_EXE_raft-sim");

fn entries(folder: &Path) -> Vec<PathBuf> {
    let paths: Vec<PathBuf> = folder.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(!paths.is_empty(), "{} is empty", folder.display());
    paths
}

fn releases() -> impl Iterator<Item = PathBuf> {
    entries(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/releases")).into_iter().filter(|path| path.is_dir())
}

/// The files with this ending in `folder` of every release. Early releases may lack the folder.
fn files_in(folder: &str, ending: &str) -> Vec<PathBuf> {
    let folders = releases().map(|release| release.join(folder)).filter(|path| path.is_dir());
    let files = folders.flat_map(|path| entries(&path)).filter(|path| path.to_string_lossy().ends_with(ending));
    let files: Vec<PathBuf> = files.collect();
    assert!(!files.is_empty(), "no release has {folder}/*{ending}");
    files
}

fn json_lines(bytes: &[u8]) -> Vec<Value> {
    serde_json::Deserializer::from_slice(bytes).into_iter().map(Result::unwrap).collect()
}

fn json_output(args: &[&str], file: &Path) -> Value {
    let output = Command::new(BINARY).args(args).arg(file).arg("--json").output().unwrap();
    assert!(!output.stdout.is_empty(), "{}: {}", file.display(), String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

#[test]
fn released_scenarios_keep_their_results() {
    for release in releases() {
        let results: Value = serde_json::from_slice(&fs::read(release.join("results.json")).unwrap()).unwrap();
        for file in entries(&release.join("scenarios")) {
            let expected = &results[file.file_stem().unwrap().to_str().unwrap()];
            let found = raft_sim("run - --until 10s --json", &crate::released_runs::with_version(&file)).out;
            let found: Value = serde_json::from_str(&found).unwrap();
            for field in ["/events", "/time_us", "/committed", "/leader", "/violation/property"] {
                assert_eq!(found.pointer(field), expected.pointer(field), "{field} of {}", file.display());
            }
        }
    }
}

/// The first release wrote this link. The others are in `runs.json`.
#[test]
fn a_released_link_keeps_its_run() {
    let link = "#r=AQUDCAoQ6AQgFA0CEhaAkvQBFQIZK3AaeD0xDYDUYR0CGSNsEA&t=1234500&n=0";
    let found = json_output(&["run", "--until", "2s"], Path::new(link));
    assert_eq!([&found["seed"], &found["events"], &found["committed"]], [77, 174, 3]);
}

#[test]
fn released_traces_keep_their_verdicts() {
    for file in releases().flat_map(|release| entries(&release.join("traces"))) {
        let expected = file.to_str().unwrap().rsplit('.').nth(1).unwrap();
        let found = json_output(&["check"], &file);
        assert_eq!(found["conclusion"], expected, "{}", file.display());
        assert_eq!(found["left_out_count"], 0, "{}", file.display());
    }
}

#[test]
fn released_lesson_files_open_and_pass_the_check_unless_they_fit_only_their_own_raft() {
    let (unfitting, others): (Vec<_>, Vec<_>) =
        files_in("lessons", ".lesson.md").into_iter().partition(|file| file.ends_with("catching-up.lesson.md"));
    succeed(Command::new(BINARY).args(["lesson", "check"]).args(others));

    let output = Command::new(BINARY).args(["lesson", "check"]).args(&unfitting).output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8(output.stdout).unwrap().contains("add `version: 1` below the title"));
    let lesson = raft_sim::lesson::Lesson::open(&crate::lessons::definition(&unfitting[0])).unwrap();
    assert_eq!(lesson.scene(0).unwrap().version, 1);
}

/// `shipped.txt` has codes for the built-in lessons, and `files.txt` has codes for the release's lesson files.
#[test]
fn released_completion_codes_keep_their_grades() {
    for codes in files_in("codes", ".txt") {
        let expected = json_lines(&fs::read(codes.with_extension("grades.jsonl")).unwrap());
        let mut command = Command::new(BINARY);
        command.args(["lesson", "grade", "--json"]).arg(&codes);
        if codes.ends_with("files.txt") {
            for grade in &expected {
                let lesson = format!("../lessons/{}.lesson.md", grade["lesson"].as_str().unwrap());
                command.arg("--lesson").arg(codes.parent().unwrap().join(lesson));
            }
        }
        let output = command.output().unwrap();
        let found = json_lines(&output.stdout);
        assert_eq!(found.len(), expected.len(), "{}: {}", codes.display(), String::from_utf8_lossy(&output.stderr));
        for (found, expected) in found.iter().zip(&expected) {
            // `result` is a sentence, which may be reworded.
            for (field, value) in expected.as_object().unwrap().iter().filter(|(field, _)| *field != "result") {
                assert_eq!(&found[field], value, "{field} of {found} in {}", codes.display());
            }
        }
    }
}

/// Each release's `version.txt` holds the `--version` output of its programs.
#[test]
fn the_version_is_that_of_no_earlier_release() {
    let printed = raft_sim("--version", "").out;
    assert_eq!(printed, concat!("raft-sim ", env!("CARGO_PKG_VERSION"), "\n"));
    for file in files_in(".", "version.txt") {
        assert!(!fs::read_to_string(&file).unwrap().contains(&printed), "{} has {printed}", file.display());
    }
}

#[test]
fn a_released_cluster_folder_opens_with_its_data_and_members() {
    for archive in files_in("node", "cluster.tar.gz") {
        let expected: Value =
            serde_json::from_slice(&fs::read(archive.with_file_name("cluster.json")).unwrap()).unwrap();
        let folder = new_folder("released");
        fs::create_dir_all(&folder).unwrap();
        succeed(Command::new("tar").arg("-xzf").arg(&archive).current_dir(&folder));
        let cluster = Cluster::start(&folder, "--slow 3 --client-port 0 --no-open");
        let voters: Vec<u32> = serde_json::from_value(expected["voters"].clone()).unwrap();
        for &server in &voters {
            for (key, value) in expected["values"].as_object().unwrap() {
                assert_eq!(cluster.get(server, key).as_deref(), value.as_str(), "{key} at S{server}");
            }
            assert_eq!(cluster.server_status(server).unwrap()["voters"], expected["voters"]);
        }
        cluster.put(&voters, "later", "1");
        cluster.assert_properties_hold();
    }
}

#[track_caller]
fn succeed(command: &mut Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
}

#[test]
#[ignore = "slow"]
fn released_rust_adapters_pass_all_stages() {
    let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-adapters");
    fs::create_dir_all(&folder).unwrap();
    for skeleton in files_in("programs", "handlers-rust") {
        let additions = format!("[[bin]]\nname = 'handlers'\npath = {:?}\n", skeleton.join("src/main.rs"));
        let manifest = fs::read_to_string(skeleton.join("Cargo.toml")).unwrap() + &additions;
        fs::write(folder.join("Cargo.toml"), manifest).unwrap();
        // Reuse the workspace's lock file, whose versions are already downloaded.
        fs::copy(workspace.join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
        let build = "build --offline --target-dir target --config profile.dev.opt-level=0";
        let quickly = [("CARGO_INCREMENTAL", "0"), ("CARGO_PROFILE_DEV_DEBUG", "false")];
        succeed(Command::new(env!("CARGO")).args(build.split(' ')).envs(quickly).current_dir(&folder));
        let stages = "test --stage 12 --seed 1 --schedules 1 --";
        succeed(Command::new(BINARY).args(stages.split(' ')).arg(folder.join("target/debug/handlers")));
    }
}

#[test]
fn search_results_that_name_a_released_version_are_resumed_and_merged() {
    for (release, version) in [("3b037032", "0.1.4"), ("70d2bd22", "0.1.5")] {
        let folder = Folder::new(&format!("released-experiments-{release}"));
        for name in ["soak.jsonl", "explore.jsonl"] {
            folder.add_released(name, &format!("{release}/searches/{name}"));
        }
        // The runs are undecided, because 5 s are too short for faults.
        folder.run(2, "soak --duration 5s --jobs 1 --seeds 0..3 --out soak.jsonl");
        assert_eq!(folder.read("soak.jsonl").lines().count(), 3);
        assert!(folder.run(2, "merge soak.jsonl").out.ends_with("3 undecided\n"));
        folder.run(0, "explore --merge explore.jsonl");

        folder.write("unknown.jsonl", folder.read("explore.jsonl").replace(version, "9.9.9"));
        folder.run(2, "explore --merge unknown.jsonl");
    }
}
