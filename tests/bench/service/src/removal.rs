//! The time from a request that removes raft-node's leader to the next acknowledged write.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::client::System;
use crate::cluster::{Cluster, ELECTION_TIMEOUT_MS, WAIT_MAX};
use crate::statistics::Spread;
use crate::{failover, node};

const ROUNDS: usize = 15;

#[derive(clap::Args)]
pub(crate) struct Settings {
    /// The program raft-node, built for release.
    #[arg(long, value_name = "PATH")]
    raft_node: PathBuf,
    /// An existing folder on the disk to measure.
    #[arg(long, default_value = ".")]
    dir: PathBuf,
}

pub(crate) async fn run(settings: &Settings) -> Result<()> {
    let mut times_ms = Vec::new();
    for _ in 0..ROUNDS {
        let cluster = Cluster::start(System::Node, &settings.raft_node, &settings.dir)?;
        times_ms.push(measure(cluster).await?.as_secs_f64() * 1e3);
    }
    let times = Spread::of(times_ms).text(0);
    println!("{times} ms in {ROUNDS} removals. The shortest election timeout is {ELECTION_TIMEOUT_MS} ms.");
    Ok(())
}

async fn measure(mut cluster: Cluster) -> Result<Duration> {
    // A leader accepts a removal only after its first commit.
    timeout(WAIT_MAX, failover::first_write(&cluster)).await.context("no first write was acknowledged")?;
    let leader = cluster.leader().await?;
    let removed = cluster.members.remove(leader);
    let mut client = node::Client::new(TcpStream::connect(removed.address).await?).await?;

    let start = Instant::now();
    client.remove_member(leader + 1).await?;
    timeout(WAIT_MAX, failover::first_write(&cluster)).await.context("no write was acknowledged after the removal")?;
    Ok(start.elapsed())
}
