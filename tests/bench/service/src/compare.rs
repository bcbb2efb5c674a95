//! Measures raft-node and etcd in turn, and prints the results as Markdown. Progress goes to standard error.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
use clap::value_parser;

use crate::client::System;
use crate::cluster::Cluster;
use crate::failover;
use crate::load::KEYS;
use crate::statistics::Spread;
use crate::throughput::{self, COLUMNS, Figures, Workload};

#[derive(clap::Args)]
pub(crate) struct Settings {
    /// The program raft-node, built for release.
    #[arg(long, value_name = "PATH")]
    raft_node: PathBuf,
    /// The program etcd, 3.4 or later. Without it, only raft-node is measured.
    #[arg(long, value_name = "PATH")]
    etcd: Option<PathBuf>,
    /// An existing folder on the disk to measure.
    #[arg(long, default_value = ".")]
    dir: PathBuf,
    /// Measurements of each case.
    #[arg(long, default_value_t = 5)]
    rounds: usize,
    /// The length of a measurement.
    #[arg(long, default_value_t = 4000)]
    duration_ms: u32,
    /// Unmeasured writing before each measurement.
    #[arg(long, default_value_t = 1000)]
    warm_up_ms: u32,
    /// Numbers of clients.
    #[arg(long, default_value = "1,64", value_delimiter = ',', value_parser = value_parser!(u16).range(1..=KEYS.into()))]
    clients: Vec<u16>,
    /// Numbers of connections that etcd's clients share. The ratios use the one with the most writes per second.
    #[arg(long, default_value = "1,8,64", value_delimiter = ',', value_parser = value_parser!(u16).range(1..))]
    etcd_connections: Vec<u16>,
    /// Leaders to kill in each system.
    #[arg(long, default_value_t = 7)]
    kills: usize,
}

impl Settings {
    fn programs(&self) -> impl Iterator<Item = (System, &Path)> {
        let etcd = self.etcd.as_deref().map(|etcd| (System::Etcd, etcd));
        [(System::Node, self.raft_node.as_path())].into_iter().chain(etcd)
    }
}

struct Case<'a> {
    system: System,
    program: &'a Path,
    workload: Workload,
    rounds: Vec<Figures>,
}

impl Case<'_> {
    fn spread(&self, column: usize) -> Spread {
        Spread::of(self.rounds.iter().map(|figures| figures[column]))
    }

    fn label(&self) -> String {
        format!("{} | {} | {}", self.workload.clients, self.system.name(), self.workload.connections)
    }
}

pub(crate) async fn run(settings: &Settings) -> Result<()> {
    if settings.rounds > 0 {
        print_throughput(&measure_throughput(settings).await?);
    }
    if settings.kills > 0 {
        print_failover(&measure_failover(settings).await?);
    }
    Ok(())
}

fn cases(settings: &Settings) -> Vec<Case<'_>> {
    let warm_up = Duration::from_millis(settings.warm_up_ms.into());
    let duration = Duration::from_millis(settings.duration_ms.into());
    let mut cases = Vec::new();
    for &clients in &settings.clients {
        for (system, program) in settings.programs() {
            let choices: BTreeSet<u16> = match system {
                System::Node => [clients].into(),
                System::Etcd => settings.etcd_connections.iter().map(|&count| count.min(clients)).collect(),
            };
            for connections in choices {
                let workload = Workload { clients, connections, warm_up, duration };
                cases.push(Case { system, program, workload, rounds: Vec::new() });
            }
        }
    }
    cases
}

/// Reverses the order in every other round, so that a machine that slows down favours neither system.
fn in_turn<T>(items: &mut [T], round: usize) -> Vec<&mut T> {
    if round.is_multiple_of(2) { items.iter_mut().collect() } else { items.iter_mut().rev().collect() }
}

async fn measure_throughput(settings: &Settings) -> Result<Vec<Case<'_>>> {
    let mut cases = cases(settings);
    for round in 0..settings.rounds {
        for case in in_turn(&mut cases, round) {
            let Workload { clients, connections, .. } = case.workload;
            let name =
                format!("round {}, {}, clients {clients}, connections {connections}", round + 1, case.system.name());
            let cluster = Cluster::start(case.system, case.program, &settings.dir)?;
            let figures = throughput::measure(cluster, case.workload).await.context(name.clone())?;
            eprintln!("{name}: {:.0} writes/s", figures[0]);
            case.rounds.push(figures);
        }
    }
    Ok(cases)
}

fn print_throughput(cases: &[Case<'_>]) {
    println!("\n| clients | system | connections | {} |", COLUMNS.map(|(title, _)| title).join(" | "));
    println!("| ---: | --- | ---: |{}", " ---: |".repeat(COLUMNS.len()));
    for group in cases.chunk_by(|_, next| next.system == System::Etcd) {
        for case in group {
            print_row(&case.label(), |column| case.spread(column));
        }
        let [node, etcd @ ..] = group else { continue };
        if let Some(best) = etcd.iter().max_by(|a, b| a.spread(0).median.total_cmp(&b.spread(0).median)) {
            let label = format!("{} | raft-node / etcd | {}", node.workload.clients, best.workload.connections);
            print_ratios(&label, node, best);
        }
    }
}

fn print_row(label: &str, spread: impl Fn(usize) -> Spread) {
    let cells: Vec<String> = (0..).zip(COLUMNS).map(|(column, (_, decimals))| spread(column).text(decimals)).collect();
    println!("| {label} | {} |", cells.join(" | "));
}

/// Prints the ratios of raft-node to etcd. Dividing within each round cancels slow drift in the machine's speed.
fn print_ratios(label: &str, node: &Case<'_>, etcd: &Case<'_>) {
    let ratios = |column: usize| node.rounds.iter().zip(&etcd.rounds).map(move |(a, b)| a[column] / b[column]);
    let cells: Vec<String> = (0..COLUMNS.len()).map(|column| Spread::of(ratios(column)).text(2)).collect();
    println!("| {label} | {} |", cells.join(" | "));
}

/// Returns each system's failover times in milliseconds.
async fn measure_failover(settings: &Settings) -> Result<Vec<(System, Spread)>> {
    let mut cases: Vec<_> = settings.programs().map(|(system, program)| (system, program, Vec::new())).collect();
    for kill in 0..settings.kills {
        for (system, program, times_ms) in in_turn(&mut cases, kill) {
            let name = format!("kill {}, {}", kill + 1, system.name());
            let cluster = Cluster::start(*system, program, &settings.dir)?;
            let time = failover::measure(cluster).await.context(name.clone())?;
            eprintln!("{name}: {} ms", time.as_millis());
            times_ms.push(time.as_secs_f64() * 1e3);
        }
    }
    Ok(cases.into_iter().map(|(system, _, times_ms)| (system, Spread::of(times_ms))).collect())
}

fn print_failover(results: &[(System, Spread)]) {
    println!("\n| system | from the kill to the next write, ms |\n| --- | ---: |");
    for (system, times_ms) in results {
        println!("| {} | {} |", system.name(), times_ms.text(0));
    }
    if let [(_, node), (_, etcd)] = results {
        println!("| raft-node / etcd | {:.2} |", node.median / etcd.median);
    }
}
