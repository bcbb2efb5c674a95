//! Adding raft-sim to a build does not change raft-core for the other crates.
//!
//! This crate enables the feature `mutations` for the whole workspace, so these tests call the compiler themselves.

use std::path::Path;
use std::process::Command;

fn output(command: &mut Command) -> String {
    let output = command.current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn run_program(features: &[&str]) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("features");
    for arguments in [
        ["../raft-core/src/lib.rs", "--crate-name=raft_core", "--crate-type=rlib"],
        ["fixtures/features_program.rs", "--crate-name=program", "--extern=raft_core"],
    ] {
        let mut rustc = Command::new(std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
        rustc.args(arguments).arg("--edition=2024").arg("--out-dir").arg(&folder).arg("-L").arg(&folder);
        output(rustc.args(features.iter().map(|name| format!("--cfg=feature=\"{name}\""))));
    }
    output(&mut Command::new(folder.join("program")))
}

#[test]
fn full_options_literals_compile_and_hashes_agree_across_features() {
    run_program(&[]);
    assert_eq!(run_program(&["rule-switches"]), run_program(&["rule-switches", "mutations", "quorum-sizes"]));
}

#[test]
fn raft_sim_enables_only_additive_features() {
    let arguments =
        "tree --offline --package raft-sim --all-features --edges normal --invert raft-core --depth 0 --format {f}";
    let features = output(Command::new(env!("CARGO")).args(arguments.split(' ')));
    assert_eq!(features.trim(), "default,quorum-sizes,rule-switches,serde");
}
