//! Checks that every statement in a log's report is true of the simulated run that wrote the log.
//!
//! Three or five servers suffer six faults (`faults`). The run is logged in a real system's wording (`wording`),
//! including its misleading lines, and then cut (`excerpt`, `form`). Each statement of the report is compared with the
//! run (`judge`, `writers`). `tally` requires a minimum of answers, so that an empty report fails.
//!
//! ```sh
//! RAFT_EXCERPTS=0..10000 cargo test --test trace log_truth::manual_ -- --ignored --nocapture
//! ```
//!
//! This counts the false statements by kind, and prints the seeds of the shortest excerpts that have them.
//!
//! To measure accuracy, use seeds from 10,400,000 on, because the reader was tuned on the lower ones. Twenty excerpts
//! share one run, so counts vary between ranges.
//!
//! All wordings run on raft-core, which only approximates each system's algorithm. Clocks agree, each server has one
//! file, and no line is lost within an excerpt. `log_clusters.rs` and `log_forms.rs` test real logs.

mod cluster;
mod dice;
mod excerpt;
mod faults;
mod form;
mod judge;
mod lies;
mod show;
mod step;
mod system;
mod tally;
mod truth;
mod wording;
mod writers;

use std::ops::Range;

use raft_sim::trace::LoadErrorKind;

use crate::log_cases::try_load;
use excerpt::Excerpt;
use judge::{Verdict, judge};
use system::System;
use tally::Tally;
use truth::Truth;
use wording::Line;

/// The number of consecutive seeds that share one simulated run. The first of them uses the whole logs.
const EXCERPTS_PER_RUN: u64 = 20;

struct Run {
    system: System,
    truth: Truth,
    logs: Vec<Vec<Line>>,
}

impl Run {
    fn of_excerpt(seed: u64) -> Self {
        let number = seed / EXCERPTS_PER_RUN;
        let system = System::ALL[number as usize % System::ALL.len()];
        let cluster = faults::run(system, number);
        let truth = Truth::new(cluster.steps, cluster.led);
        let logs = cluster.world.servers().iter().map(|node| wording::write(system, &truth, node.id())).collect();
        Self { system, truth, logs }
    }

    fn excerpt(&self, seed: u64) -> Excerpt<'_> {
        match seed % EXCERPTS_PER_RUN {
            0 => Excerpt::whole(self.system, &self.logs),
            _ => Excerpt::random(self.system, &self.logs, seed),
        }
    }

    fn verdict(&self, excerpt: &Excerpt<'_>) -> Verdict {
        match try_load(&excerpt.files, None) {
            Ok(trace) => {
                let mut verdict = judge(&self.truth, excerpt, &trace, &trace.leadership_table());
                let about_servers = writers::false_statements(excerpt, &trace, self.logs.len());

                verdict.false_statements.extend(about_servers.into_iter().map(|kind| (kind, 0)));
                verdict
            }
            Err(error) if error.kind == LoadErrorKind::MixedFiles && excerpt.may_be_refused() => Verdict::default(),
            Err(error) if matches!(error.kind, LoadErrorKind::Empty | LoadErrorKind::UnknownFormat) => {
                Verdict::default()
            }
            Err(_) => Verdict { false_statements: [("a valid log is refused", 0)].into(), ..Verdict::default() },
        }
    }
}

fn check(seeds: Range<u64>) {
    let (mut tally, seeds) = (Tally::default(), seeds.collect::<Vec<_>>());
    for seeds in seeds.chunk_by(|a, b| a / EXCERPTS_PER_RUN == b / EXCERPTS_PER_RUN) {
        let run = Run::of_excerpt(seeds[0]);
        for &seed in seeds {
            let excerpt = run.excerpt(seed);
            tally.add(seed, &run.truth, &excerpt, &run.verdict(&excerpt));
        }
    }
    println!("{tally}");
    assert_eq!(tally.false_excerpts, 0, "excerpts with a false statement");
    assert!(tally.answers_enough(), "too little is answered");
}

#[test]
#[ignore = "slow"]
fn a_sample_of_excerpts_is_true() {
    check(0..900);
}

/// Each seed gives a rare log excerpt that suggests something that no line proves, such as a cause or a leader. The
/// report on it must still make no false statement.
#[test]
fn misleading_excerpts_are_true() {
    for seed in [
        2_382, 12_550, 13_044, 16_515, 16_656, 17_205, 18_689, 18_882, 20_894, 33_396, 34_011, 38_681, 63_060, 81_428,
        124_545, 131_692, 140_835, 9_517_545, 9_820_763, 9_822_397, 9_901_688, 9_916_847, 9_928_074, 10_010_578,
        10_108_332, 10_143_447, 10_206_886, 10_207_952, 10_258_988, 10_268_427, 10_384_784,
    ] {
        let run = Run::of_excerpt(seed);
        let false_statements = run.verdict(&run.excerpt(seed)).false_statements;
        assert!(false_statements.is_empty(), "seed {seed}: {false_statements:?}");
    }
}

/// `RAFT_EXCERPTS` is a range of seeds to count, such as `0..10000`, or a list of seeds to print, such as `7,12`.
#[test]
#[ignore = "takes a minute"]
fn manual_many_excerpts_are_true() {
    let seeds = std::env::var("RAFT_EXCERPTS").unwrap_or_else(|_| "0..10000".to_owned());
    if let Some((from, to)) = seeds.split_once("..") {
        return check(from.parse().unwrap()..to.parse().unwrap());
    }
    for seed in seeds.split(',').map(|seed| seed.parse().unwrap()) {
        let run = Run::of_excerpt(seed);
        let excerpt = run.excerpt(seed);
        let false_statements = run.verdict(&excerpt).false_statements;
        println!("\nseed {seed}: {:?}, {:?}, times {:?}: {false_statements:?}", run.system, excerpt.cut, excerpt.times);
        show::show(&run.truth, &excerpt);
    }
}
