//! The hidden subcommand that runs one server. Reports leave on standard output, and slowdowns arrive on standard input.

use std::io::{self, Write};
use std::process::exit;

use raft_core::{Effect, EntryId, SaveNumber, Server, ServerId};
use raft_node::wire::Envelope;
use raft_node::{Clock, Observer, Settings};
use raft_sim::cluster::Reporter;

use crate::error::Error;

#[derive(clap::Args, Debug)]
pub(crate) struct ServerArgs {
    #[command(flatten)]
    settings: Settings,
    /// The first slowdown.
    #[arg(long)]
    slow: u32,
}

/// Returns only if the server cannot start or continue.
pub(crate) fn run_server(ServerArgs { settings, slow }: ServerArgs) -> Error {
    let clock = Clock::start();
    clock.set_slowdown(slow);
    let shared = clock.clone();
    std::thread::spawn(move || {
        let lines = io::stdin().lines().map_while(Result::ok);
        lines.filter_map(|line| line.parse().ok()).for_each(|slowdown| shared.set_slowdown(slowdown));
        // The command has ended. Its servers must not outlive it, even if it was killed.
        exit(0)
    });
    let reports = Reports(Reporter::new(ServerId(settings.id), raft_node::describe));
    let Err(error) = raft_node::run(settings, clock, reports);
    Error::Scenario(format!("{error:#}"))
}

struct Reports(Reporter);

impl Observer for Reports {
    fn started(&mut self, server: &Server, peer_address: &str, http_address: &str) {
        self.0.started(server, peer_address, http_address);
    }

    fn receiving(&mut self, envelope: &Envelope) {
        self.0.receiving(envelope.number, &envelope.message);
    }

    fn stepping(&mut self, server: &Server) {
        self.0.stepping(server);
    }

    fn stepped(&mut self, server: &Server, effects: &[Effect]) {
        self.0.stepped(server, effects);
    }

    fn saved(&mut self, through: SaveNumber) {
        self.0.saved(through);
    }

    fn sent(&mut self, envelope: &Envelope) {
        self.0.sent(envelope.number, &envelope.message);
    }

    fn applied(&mut self, entry: EntryId) {
        self.0.applied(entry);
    }

    fn restored(&mut self, last: EntryId) {
        self.0.restored(last);
    }

    fn acknowledged(&mut self, entry: EntryId) {
        self.0.acknowledged(entry);
    }

    /// Blocks while the pipe is full, so a server cannot run ahead of the command.
    fn flush(&mut self) {
        let mut out = io::stdout().lock();
        if out.write_all(&self.0.take_lines()).and_then(|()| out.flush()).is_err() {
            exit(0);
        }
    }
}
