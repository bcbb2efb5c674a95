//! One measurement of writes per second, latency and processor time.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use crate::cluster::Cluster;
use crate::load::Load;
use crate::statistics::percentile_ms;
use crate::usage::processor_time;

/// The title and the number of decimals of each column of results.
pub(crate) const COLUMNS: [(&str, usize); 5] =
    [("writes/s", 0), ("p50, ms", 2), ("p99, ms", 2), ("servers' CPU µs/write", 0), ("clients' CPU µs/write", 0)];

pub(crate) type Figures = [f64; COLUMNS.len()];

#[derive(Clone, Copy)]
pub(crate) struct Workload {
    pub(crate) clients: u16,
    pub(crate) connections: u16,
    pub(crate) warm_up: Duration,
    pub(crate) duration: Duration,
}

pub(crate) async fn measure(mut cluster: Cluster, workload: Workload) -> Result<Figures> {
    let leader = cluster.leader().await?;
    let mut load = Load::connect(&cluster, leader, workload.clients, workload.connections).await?;
    load.write_for(workload.warm_up).await?;

    let (servers_before, clients_before) = processor_times(&cluster)?;
    let start = Instant::now();
    let mut latencies = load.write_for(workload.duration).await?;
    let elapsed = start.elapsed();
    let (servers, clients) = processor_times(&cluster)?;

    ensure!(!latencies.is_empty(), "no write was made; raise --duration-ms");
    ensure!(cluster.leader().await? == leader, "the leader changed during the measurement");
    let follower = (leader + 1) % cluster.members.len();
    load.read_back(cluster.connect(follower).await?).await?;

    latencies.sort_unstable();
    let writes = latencies.len() as f64;
    let per_write_us = |time: Duration| time.as_secs_f64() * 1e6 / writes;
    Ok([
        writes / elapsed.as_secs_f64(),
        percentile_ms(&latencies, 50),
        percentile_ms(&latencies, 99),
        per_write_us(servers - servers_before),
        per_write_us(clients - clients_before),
    ])
}

/// The processor time of all servers together, and that of this process.
fn processor_times(cluster: &Cluster) -> Result<(Duration, Duration)> {
    let servers: Result<Duration> = cluster.members.iter().map(|member| processor_time(member.process.id())).sum();
    Ok((servers?, processor_time(std::process::id())?))
}
