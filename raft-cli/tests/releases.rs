//! Commands, scenarios, traces, lessons and completion codes of each release still give the same results.
//! See tests/releases/README.md.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

const BINARY: &str = env!("CARGO_BIN_EXE_raft-sim");

fn entries(folder: &Path) -> Vec<PathBuf> {
    let paths: Vec<PathBuf> = folder.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(!paths.is_empty(), "{} is empty", folder.display());
    paths
}

fn releases() -> impl Iterator<Item = PathBuf> {
    entries(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/releases")).into_iter().filter(|path| path.is_dir())
}

/// The files in a folder that only later releases have.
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
#[cfg(unix)]
fn released_subcommands_and_flags_still_work() {
    for release in releases() {
        let output = Command::new("sh").arg(release.join("commands.sh")).arg(BINARY).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    }
}

#[test]
fn released_scenarios_keep_their_results() {
    for release in releases() {
        let results: Value = serde_json::from_slice(&std::fs::read(release.join("results.json")).unwrap()).unwrap();
        for file in entries(&release.join("scenarios")) {
            let expected = &results[file.file_stem().unwrap().to_str().unwrap()];
            let found = json_output(&["run", "--until", "10s"], &file);
            for field in ["/fingerprint", "/time_us", "/committed", "/leader", "/violation/property"] {
                assert_eq!(found.pointer(field), expected.pointer(field), "{field} of {}", file.display());
            }
        }
    }
}

#[test]
fn released_traces_keep_their_verdicts() {
    for file in releases().flat_map(|release| entries(&release.join("traces"))) {
        let expected = file.to_str().unwrap().rsplit('.').nth(1).unwrap();
        let found = json_output(&["check"], &file);
        assert_eq!(found["verdict"], expected, "{}", file.display());
        assert_eq!(found["left_out_count"], 0, "{}", file.display());
    }
}

#[test]
fn released_lesson_files_pass_the_check() {
    let output =
        Command::new(BINARY).args(["lesson", "check"]).args(files_in("lessons", ".lesson.md")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
}

/// `shipped.txt` has codes of the shipped lessons, and `files.txt` those of the release's lesson files.
#[test]
fn released_completion_codes_keep_their_grades() {
    for codes in files_in("codes", ".txt") {
        let expected = json_lines(&std::fs::read(codes.with_extension("grades.jsonl")).unwrap());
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
