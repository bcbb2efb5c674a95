//! Runs the example `three_threads` as a process: it ends by itself, survives being killed, and reports a damaged file.

#![allow(clippy::unwrap_used, reason = "a test that unwraps nothing has failed, which is the point")]

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

/// The command that runs the example. Cargo does not provide its path, so the folders above this test are searched.
fn example() -> Command {
    let test = std::env::current_exe().unwrap();
    let name = Path::new("examples/three_threads").with_extension(std::env::consts::EXE_EXTENSION);
    let program = test.ancestors().map(|folder| folder.join(&name)).find(|path| path.is_file()).unwrap_or_default();
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/three_threads.rs");
    let built = fs::metadata(&program).and_then(|metadata| metadata.modified()).ok();
    let written = fs::metadata(source).unwrap().modified().unwrap();
    assert!(
        built.is_some_and(|built| built >= written),
        "the example is not built from its source as it is; `cargo test -p raft-core` does that"
    );
    Command::new(program)
}

/// A new directory for three disks.
fn directory(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&path);
    path
}

/// Runs the example to its end, and returns the lines of its output.
fn lines(directory: &Path, puts: &[&str]) -> Vec<String> {
    let output = example().arg(directory).args(puts).output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success(), "{text}{}", String::from_utf8_lossy(&output.stderr));
    text.lines().map(str::to_owned).collect()
}

/// The commands that the output reports as committed, in order.
fn committed(lines: &[String]) -> Vec<&str> {
    lines.iter().filter_map(|line| line.strip_prefix("committed: ")).collect()
}

#[test]
fn all_three_apply_what_a_leader_was_sent_and_a_second_life_goes_on_from_the_disks() {
    let directory = directory("three-threads");
    let first = lines(&directory, &["x=1", "y=2"]);
    assert!(first.contains(&"S1 starts in term 0 with 0 entries".to_owned()), "{first:?}");
    assert!(first.iter().any(|line| line.ends_with(" leads")), "{first:?}");
    assert_eq!(committed(&first), ["1 x=1", "2 y=2"]);
    assert_eq!(first.last().unwrap(), "all three have applied: 1 x=1, 2 y=2");

    let second = lines(&directory, &["x=3"]);
    assert!(!second.iter().any(|line| line.contains("starts in term 0")), "{second:?}");
    assert_eq!(second.last().unwrap(), "all three have applied: 1 x=1, 2 y=2, 3 x=3");
}

#[test]
#[ignore = "slow"]
fn what_was_committed_before_it_was_killed_is_there_afterwards() {
    let directory = directory("three-threads-killed");
    let puts: Vec<String> = (0..100).map(|at| format!("k{at}={at}")).collect();
    let mut kept: Vec<String> = Vec::new();
    for life in 0..4 {
        let mut child = example().arg(&directory).args(&puts).stdout(Stdio::piped()).spawn().unwrap();
        let mut output = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);
        // The example prints the commands of earlier runs, then "… leads", and then proposes the new commands.
        let mut seen: Vec<String> = output.by_ref().take_while(|line| !line.ends_with(" leads")).collect();
        std::thread::sleep(Duration::from_millis(120 * life));
        // On a fast disk the process may have exited already, so ignore an error.
        let _ = child.kill();
        child.wait().unwrap();
        seen.extend(output);
        let seen: Vec<String> = committed(&seen).into_iter().map(str::to_owned).collect();
        assert!(seen.starts_with(&kept), "life {life} has lost some of {kept:?}: {seen:?}");
        kept = seen;
    }
    assert!(kept.len() > 1, "no life has come as far as to commit anything: {kept:?}");
    let last = lines(&directory, &["end=1"]);
    let all = last.last().unwrap().strip_prefix("all three have applied: ").unwrap();
    let all: Vec<&str> = all.split(", ").collect();
    assert_eq!(all[..kept.len()], kept);
    let numbered = all.iter().zip(1..).all(|(command, number)| command.starts_with(&format!("{number} ")));
    assert!(numbered, "each is applied once, in order: {all:?}");
    assert!(all.last().unwrap().ends_with(" end=1"), "{all:?}");
}

/// Runs the example, asserts that it fails, and returns its message.
fn error(directory: &Path) -> String {
    let output = example().arg(directory).output().unwrap();
    assert!(!output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_torn_last_save_is_discarded() {
    let directory = directory("three-threads-torn");
    lines(&directory, &["x=1"]);
    let disk = directory.join("S2.disk");
    let whole = fs::read_to_string(&disk).unwrap();
    fs::write(&disk, format!("{whole}77\t9\t9\t2\t1\t9\t\t1 x=t")).unwrap();
    let again = lines(&directory, &["y=2"]);
    // The first election may have taken more than one term.
    let term = whole.lines().last().unwrap().split('\t').nth(2).unwrap();
    assert!(again.iter().any(|line| line.starts_with(&format!("S2 starts in term {term} with "))), "{again:?}");
    assert_eq!(again.last().unwrap(), "all three have applied: 1 x=1, 2 y=2");
}

#[test]
fn any_changed_byte_or_missing_save_stops_the_start_and_keeps_the_file() {
    let directory = directory("three-threads-damaged");
    lines(&directory, &["x=1"]);
    let disk = directory.join("S1.disk");
    let before_restart = fs::read_to_string(&disk).unwrap();
    lines(&directory, &["y=2"]);
    let whole = fs::read_to_string(&disk).unwrap();
    for at in 0..whole.len() {
        let mut changed = whole.clone().into_bytes();
        changed[at] ^= 1;
        fs::write(&disk, &changed).unwrap();
        assert!(error(&directory).contains("is damaged"), "byte {at}");
        assert_eq!(fs::read(&disk).unwrap(), changed);
    }
    let last_before_restart = format!("{}\n", before_restart.lines().last().unwrap());
    fs::write(&disk, whole.replace(&last_before_restart, "")).unwrap();
    assert!(error(&directory).contains("S1.disk: a save is missing"));
}

#[test]
fn a_directory_that_another_process_uses_is_refused() {
    let directory = directory("three-threads-locked");
    lines(&directory, &["x=1"]);
    let other = fs::File::open(directory.join("S1.disk")).unwrap();
    other.lock().unwrap();
    assert!(error(&directory).contains("is another process using it?"));
}

#[test]
fn a_command_that_stands_in_the_log_twice_is_applied_once() {
    let directory = directory("three-threads-twice");
    fs::create_dir_all(&directory).unwrap();
    let record = "1\t1\t1\t1\t1\t\t1 x=1\t1 x=1\t2 y=2";
    let checksum = record.bytes().fold(0, |sum, byte| raft_core::random::draw(&[sum, byte.into()]));
    for id in 1..=3 {
        fs::write(directory.join(format!("S{id}.disk")), format!("{checksum}\t{record}\n")).unwrap();
    }
    let lines = lines(&directory, &["z=3"]);
    assert_eq!(lines.last().unwrap(), "all three have applied: 1 x=1, 2 y=2, 3 z=3");
}
