//! Measures three raft-node processes beside three etcd processes. ../README.md describes the method.

mod client;
mod cluster;
mod compare;
mod etcd;
mod failover;
mod load;
mod memory;
mod node;
mod removal;
mod statistics;
mod throughput;
mod usage;

use anyhow::{Result, bail};
use clap::Parser;
use tokio::signal::unix::{SignalKind, signal};

/// Benchmarks of raft-node on 127.0.0.1. They need Linux.
#[derive(Parser)]
enum Mode {
    /// Throughput, latency, processor time and failover, beside etcd. Takes about 4 minutes.
    Compare(compare::Settings),
    /// Memory and folder size of raft-node during many writes to the same keys.
    Memory(memory::Settings),
    /// The time without writes when raft-node's leader is removed.
    Removal(removal::Settings),
}

async fn run(mode: Mode) -> Result<()> {
    match mode {
        Mode::Compare(settings) => compare::run(&settings).await,
        Mode::Memory(settings) => memory::run(&settings).await,
        Mode::Removal(settings) => removal::run(&settings).await,
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let mode = Mode::parse();
    let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
    // A signal drops the running cluster, which ends its processes and removes its folder.
    tokio::select! {
        result = run(mode) => result,
        _ = interrupt.recv() => bail!("interrupted"),
        _ = terminate.recv() => bail!("terminated"),
    }
}
