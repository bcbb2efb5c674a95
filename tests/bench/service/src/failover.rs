//! The time from SIGKILL of the leader to the next acknowledged write.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use tokio::task::JoinSet;
use tokio::time::{interval, timeout};

use crate::client::{Client, System};
use crate::cluster::{Cluster, WAIT_MAX};
use crate::load::{Load, value};

const WRITING_BEFORE: Duration = Duration::from_millis(500);
const ATTEMPT_INTERVAL: Duration = Duration::from_millis(10);
const KEY: &str = "after-kill";

pub(crate) async fn measure(mut cluster: Cluster) -> Result<Duration> {
    let leader = cluster.leader().await?;
    let mut load = Load::connect(&cluster, leader, 1, 1).await?;
    load.write_for(WRITING_BEFORE).await?;

    let mut killed = cluster.members.remove(leader);
    let start = Instant::now();
    killed.process.kill()?;
    timeout(WAIT_MAX, first_write(&cluster)).await.context("no write was acknowledged after the kill")?;
    let elapsed = start.elapsed();

    let leader = cluster.leader().await?;
    load.read_back(cluster.connect(leader).await?).await?;
    Ok(elapsed)
}

/// Starts writes at every member at a fixed rate, until one succeeds. Attempts overlap, because etcd waits for seconds
/// on a write that it has forwarded to the dead leader.
pub(crate) async fn first_write(cluster: &Cluster) {
    let mut attempts = JoinSet::new();
    let mut ticks = interval(ATTEMPT_INTERVAL);
    loop {
        tokio::select! {
            _ = ticks.tick() => for member in &cluster.members {
                attempts.spawn(attempt(cluster.system, member.address));
            },
            Some(result) = attempts.join_next() => if matches!(result, Ok(Ok(()))) {
                return;
            },
        }
    }
}

async fn attempt(system: System, address: SocketAddr) -> Result<()> {
    // Each attempt opens a connection, so time it out to keep the number of open connections low.
    let write = async { Client::connect(system, address).await?.put(KEY, value(KEY, 0)).await };
    timeout(Duration::from_secs(1), write).await?
}
