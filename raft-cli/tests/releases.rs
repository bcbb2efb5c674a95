//! Commands, scenarios and traces of each release still give the same results. See tests/releases/README.md.
#![allow(clippy::unwrap_used)]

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
