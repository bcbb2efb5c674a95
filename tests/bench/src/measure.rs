//! Measures one run of a case, and summarises interleaved runs of many cases.

use std::fmt;

use crate::clock::thread_cpu_ns;
use crate::contender::Contender;
use crate::heap::Heap;
use crate::scenario::Scenario;

/// The cost of one run, per entry.
#[derive(Clone, Copy, Debug)]
pub struct Cost {
    /// CPU time in nanoseconds.
    pub ns: f64,
    /// The number of heap allocations.
    pub allocations: f64,
    /// Messages between servers.
    pub messages: f64,
}

/// One benchmark case.
#[derive(Clone, Copy, Debug)]
pub struct Case {
    /// Whether commands are proposed singly or in batches.
    pub scenario: Scenario,
    /// The number of servers.
    pub servers: usize,
    /// The library and its settings.
    pub contender: Contender,
}

impl Case {
    /// Runs the case once in a fresh cluster. Starting and dropping the cluster are not measured.
    #[must_use]
    pub fn run(self, entries: usize) -> Cost {
        let mut cluster = self.contender.start(self.servers);
        cluster.prepare(&Scenario::commands());
        let messages = cluster.tally().messages;
        let heap = Heap::now();
        let ns = thread_cpu_ns();
        self.scenario.run(cluster.as_mut(), entries);
        let ns = thread_cpu_ns() - ns;
        let allocations = Heap::now().allocations - heap.allocations;
        let messages = cluster.tally().messages - messages;
        assert_eq!(cluster.tally().applied[0], entries, "the leader must apply all that was proposed");
        let per_entry = |count: u64| count as f64 / entries as f64;
        Cost { ns: per_entry(ns), allocations: per_entry(allocations), messages: per_entry(messages) }
    }
}

/// The cost per entry over several runs of a case.
#[derive(Clone, Debug)]
pub struct Summary {
    /// The CPU times in nanoseconds, in the order of the runs.
    runs: Vec<f64>,
    /// The allocations of the last run. They barely vary between runs.
    pub allocations: f64,
    /// The messages of the last run. They are the same in every run.
    pub messages: f64,
}

impl Summary {
    fn of(costs: &[Cost]) -> Self {
        let last = costs.last().expect("there is at least one repetition");
        let runs = costs.iter().map(|cost| cost.ns).collect();
        Self { runs, allocations: last.allocations, messages: last.messages }
    }

    /// The distribution of the CPU times.
    #[must_use]
    pub fn ns(&self) -> Spread {
        Spread::of(self.runs.clone())
    }

    /// The median ratio of this case's CPU time to `other`'s. Pairing runs of one round cancels drift in machine speed.
    #[must_use]
    pub fn times(&self, other: &Self) -> f64 {
        Spread::of(self.runs.iter().zip(&other.runs).map(|(own, others)| own / others).collect()).median
    }
}

/// The distribution of a set of values.
#[derive(Clone, Copy, Debug)]
pub struct Spread {
    /// The minimum.
    pub least: f64,
    /// The lower quartile.
    pub q1: f64,
    /// The median.
    pub median: f64,
    /// The upper quartile.
    pub q3: f64,
}

impl Spread {
    fn of(mut values: Vec<f64>) -> Self {
        values.sort_by(f64::total_cmp);
        let at = |quarter: usize| values[(values.len() - 1) * quarter / 4];
        Self { least: at(0), q1: at(1), median: at(2), q3: at(3) }
    }
}

impl fmt::Display for Spread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.0} [{:.0}..{:.0}]", self.median, self.q1, self.q3)
    }
}

/// The CPU time spent before the first measurement, because an idle processor takes a while to reach full speed.
const WARM_UP_NS: u64 = 500_000_000;

/// Runs the cases in interleaved rounds, so that a disturbance of the machine affects all alike, and summarises each.
#[must_use]
pub fn interleaved(cases: &[Case], entries: usize, repetitions: usize) -> Vec<Summary> {
    let mut runs: Vec<Vec<Cost>> = vec![Vec::new(); cases.len()];
    let start = thread_cpu_ns();
    while thread_cpu_ns() - start < WARM_UP_NS {
        for case in cases {
            let _ = case.run(entries);
        }
    }
    for repetition in 0..repetitions {
        for turn in 0..cases.len() {
            // Each round starts with a different case, so that no case always runs first.
            let at = (turn + repetition) % cases.len();
            runs[at].push(cases[at].run(entries));
        }
    }
    runs.iter().map(|costs| Summary::of(costs)).collect()
}
