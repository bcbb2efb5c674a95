//! Memory and folder size of raft-node during many writes to the same keys.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use anyhow::Result;
use clap::value_parser;

use crate::client::System;
use crate::cluster::Cluster;
use crate::load::Load;
use crate::usage;

const CLIENTS: u16 = 64;

#[derive(clap::Args)]
pub(crate) struct Settings {
    /// The program raft-node, built for release.
    #[arg(long, value_name = "PATH")]
    raft_node: PathBuf,
    /// An existing folder on the disk to measure.
    #[arg(long, default_value = ".")]
    dir: PathBuf,
    /// Writes in total.
    #[arg(long, default_value_t = 1_000_000)]
    writes: u64,
    /// Writes between two rows.
    #[arg(long, default_value_t = 100_000, value_parser = value_parser!(u64).range(1..))]
    every: u64,
}

pub(crate) async fn run(settings: &Settings) -> Result<()> {
    let mut cluster = Cluster::start(System::Node, &settings.raft_node, &settings.dir)?;
    let leader = cluster.leader().await?;
    let mut load = Load::connect(&cluster, leader, CLIENTS, CLIENTS).await?;
    println!("Member {} is the leader.\n", leader + 1);
    println!("| writes | seconds | resident memory of each member, MB | folder of each member, MB |");
    println!("| ---: | ---: | ---: | ---: |");
    let (start, mut written) = (Instant::now(), 0);
    print_row(&cluster, written, start)?;
    while written < settings.writes {
        let count = settings.every.min(settings.writes - written);
        let started = Arc::new(AtomicU64::new(0));
        written += load.write_while(move || started.fetch_add(1, Ordering::Relaxed) < count).await?.len() as u64;
        print_row(&cluster, written, start)?;
    }
    for member in 0..cluster.members.len() {
        load.read_back(cluster.connect(member).await?).await?;
    }
    Ok(())
}

fn print_row(cluster: &Cluster, written: u64, start: Instant) -> Result<()> {
    let megabytes = |bytes: u64| format!("{:.1}", bytes as f64 / 1e6);
    let (mut memory, mut folders) = (Vec::new(), Vec::new());
    for member in &cluster.members {
        memory.push(megabytes(usage::resident_bytes(member.process.id())?));
        folders.push(megabytes(usage::folder_bytes(&member.folder)?));
    }
    println!("| {written} | {:.1} | {} | {} |", start.elapsed().as_secs_f64(), memory.join(", "), folders.join(", "));
    Ok(())
}
