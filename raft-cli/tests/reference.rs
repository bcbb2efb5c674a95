//! Checks that docs/commands.md matches the help of every subcommand.

use std::path::Path;
use std::process::Command;

const HEAD: &str = "# Command reference\n\n\
    This page is generated from `raft-sim --help`. [Installing](install.md#command) says where to get the command.\n\
    The service [raft-node](node.md) has its own page.\n";

fn help(words: &[&str]) -> String {
    // Without a terminal, clap takes the width of its text from COLUMNS.
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-sim"));
    let output = command.args(words).arg("--help").env_remove("COLUMNS").output().unwrap();
    assert!(output.status.success(), "{words:?}: {output:?}");
    let text = String::from_utf8(output.stdout).unwrap().replace("raft-sim.exe", "raft-sim");
    text.lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}

/// The subcommand names in a help text, between the usage and the options. Wrapped descriptions are indented further.
fn subcommands(help: &str) -> Vec<&str> {
    let below_usage = help.lines().skip_while(|line| !line.ends_with(" <COMMAND>"));
    let rows = below_usage.take_while(|line| *line != "Options:").filter_map(|line| line.strip_prefix("  "));
    rows.filter_map(|row| row.split(' ').next()).filter(|name| !["", "help"].contains(name)).collect()
}

fn sections(words: &[&str]) -> String {
    let help = help(words);
    let name = [&["raft-sim"], words].concat().join(" ");
    let below: String = subcommands(&help).into_iter().map(|word| sections(&[words, &[word]].concat())).collect();
    format!("\n## {name}\n\n```text\n{help}\n```\n{below}")
}

#[test]
fn the_command_reference_is_current() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/commands.md");
    let expected = HEAD.to_owned() + &sections(&[]);
    assert!(expected.contains("## raft-sim lesson check"), "subcommands are no longer found in the help");
    if std::env::var_os("RAFT_BLESS").is_some() {
        std::fs::write(&path, &expected).unwrap();
    }
    let is_current = std::fs::read_to_string(path).unwrap().lines().eq(expected.lines());
    assert!(is_current, "docs/commands.md is outdated. Run `RAFT_BLESS=1 cargo test --test commands reference::`.");
}
