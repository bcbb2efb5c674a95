//! `cargo run` in the project's root: runs `cargo xtask play` with the same options.
//!
//! This is a separate package without dependencies, because `cargo run` enables the features of all default members.
//! With those features, xtask would take longer to compile, and `cargo xtask` would compile it again.

use std::process::{Command, ExitCode};

fn main() -> ExitCode {
    let mut play = Command::new("cargo");
    play.args(["xtask", "play"]).args(std::env::args_os().skip(1));
    run(&mut play).unwrap_or_else(|cause| {
        eprintln!("error: `cargo xtask play` could not be started: {cause}");
        ExitCode::FAILURE
    })
}

/// Replaces this process with the command, so that signals reach the server.
#[cfg(unix)]
fn run(command: &mut Command) -> std::io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(command))
}

#[cfg(not(unix))]
fn run(command: &mut Command) -> std::io::Result<ExitCode> {
    Ok(if command.status()?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
