//! The program `raft-node`: one server of the key-value service.

use std::process::ExitCode;

use clap::Parser;
use raft_node::{Clock, Settings};

/// Runs one server of a replicated key-value service. Peers and clients are not authenticated.
#[derive(Parser)]
#[command(name = "raft-node", version)]
struct Arguments {
    #[command(flatten)]
    settings: Settings,
}

fn main() -> ExitCode {
    let Err(error) = raft_node::run(Arguments::parse().settings, Clock::start(), ());
    eprintln!("error: {error:#}");
    ExitCode::FAILURE
}
