//! The outcome of one soak run as a line of JSON, and the totals over all runs.

use std::collections::BTreeMap;
use std::fmt;

use raft_sim::soak::profiles::{Plan, Planned, SoakResult};
use raft_sim::{Conclusion, ExcessTraffic, QuietPeriod, Scenario, Stall, Violation};
use serde::{Deserialize, Serialize};

use crate::search::results::{Experiment, Stored};
use crate::shared::output::{counted, escape};

/// The outcome of one run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Outcome {
    pub(crate) plan: String,
    pub(crate) seed: u64,
    /// The planned duration of the run, in microseconds of virtual time.
    pub(crate) duration_us: u64,
    #[serde(default = "first_version")]
    pub(crate) scenario_version: u32,
    /// The stored verdict. Use [`Self::kind`], which corrects the verdicts of old versions.
    verdict: Kind,
    /// A sentence that says why the run failed or is undecided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) why: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) property: Option<String>,
    /// The virtual time at which the run ended, in microseconds.
    pub(crate) time_us: u64,
    pub(crate) events: u64,
    pub(crate) committed: u64,
    /// The number of answered client operations. `undecided` counts the linearizability checks that hit their limit.
    pub(crate) answered: u64,
    pub(crate) undecided: u64,
    /// The number of applied inputs of each kind.
    pub(crate) inputs: BTreeMap<String, u64>,
    /// The slowest recovery in any period without faults, in microseconds: until a leader is elected, until clients get
    /// answers, and until the servers agree.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) slowest_us: Option<[u64; 3]>,
    pub(crate) fingerprint: String,
    /// The settings of the run. Results stored by version 0.1.3 or earlier lack this field and `range`.
    pub(crate) experiment: Option<Experiment>,
    pub(crate) range: Option<[u64; 2]>,
}

impl Stored for Outcome {
    const UNIT: &str = "seed";
    const MERGE: &str = "merge";
    const UNRECORDED: &str = "its version, --seeds or --rules-off";

    fn number(&self) -> u64 {
        self.seed
    }

    fn scenario_version(&self) -> u32 {
        self.scenario_version
    }

    fn digest(&self) -> String {
        let verdict = serde_json::json!(self.kind());
        format!("{verdict} after {} events with {} entries committed", self.events, self.committed)
    }

    fn fingerprint(&self) -> Option<(String, String)> {
        let release = self.experiment.as_ref().and_then(|experiment| experiment.get("version"));
        Some((release.unwrap_or_default().to_owned(), self.fingerprint.clone()))
    }

    fn range(&self) -> Option<[u64; 2]> {
        self.range
    }
}

const fn first_version() -> u32 {
    Scenario::FIRST_VERSION
}

/// The verdict of a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    Holds,
    /// Nothing failed, but a check reached its limit, or the run was too short to judge.
    Undecided,
    Violated,
    Stalled,
    ExcessTraffic,
    /// The simulator panicked.
    Panicked,
    /// The scenario is invalid, so it could not be run.
    Unlivable,
}

impl Kind {
    const fn conclusion(self) -> Conclusion {
        match self {
            Self::Holds => Conclusion::Holds,
            Self::Undecided => Conclusion::Undecided,
            Self::Violated | Self::Stalled | Self::ExcessTraffic | Self::Panicked | Self::Unlivable => {
                Conclusion::Violated
            }
        }
    }
}

const UNDECIDED: &str = "the check of Linearizability reached its limit";
const NO_FAULT: &str = "no fault was injected";

pub(crate) enum Ended {
    Holds,
    Undecided { why: String },
    Violated { violation: Violation },
    Stalled { calm: QuietPeriod, stall: Stall },
    ExcessTraffic { excess: ExcessTraffic },
    Panicked,
    Unlivable { why: String },
}

/// Marks a run as undecided because it is too short. Correct servers may need a long fault-free time to make progress.
fn too_short(plan: Plan, state: impl fmt::Display) -> Ended {
    Ended::Undecided { why: why_too_short(plan, state) }
}

/// Whether a run that should have faults consists only of its final quiet period.
fn lacks_faults(plan: Plan, duration_us: u64) -> bool {
    plan != Plan::Calm && duration_us <= plan.quiet_period_us()
}

fn why_too_short(plan: Plan, state: impl fmt::Display) -> String {
    let seconds = plan.quiet_period_us() / 1_000_000;
    format!("{state}. The run is too short to judge; use a --duration above {seconds}s")
}

impl Outcome {
    /// An outcome without statistics, as for a run that panicked or could not start.
    pub(crate) fn of(plan: Plan, planned: &Planned, ended: Ended) -> Self {
        let (verdict, why, property) = match ended {
            Ended::Holds => (Kind::Holds, None, None),
            Ended::Undecided { why } => (Kind::Undecided, Some(why), None),
            Ended::Violated { violation } => {
                (Kind::Violated, Some(violation.sentence()), Some(violation.property.name().to_owned()))
            }
            Ended::Stalled { calm, stall } => {
                let (from, until) = (calm.from_us / 1_000, calm.until_us / 1_000);
                (Kind::Stalled, Some(format!("in the quiet period from {from} to {until} ms, {stall}")), None)
            }
            Ended::ExcessTraffic { excess } => (Kind::ExcessTraffic, Some(excess.to_string()), None),
            Ended::Panicked => (Kind::Panicked, Some("the program panicked".to_owned()), None),
            Ended::Unlivable { why } => (Kind::Unlivable, Some(why), None),
        };
        Self {
            plan: plan.name().to_owned(),
            seed: planned.scenario.seed,
            duration_us: planned.until_us,
            scenario_version: planned.scenario.version,
            verdict,
            why,
            property,
            time_us: 0,
            events: 0,
            committed: 0,
            answered: 0,
            undecided: 0,
            inputs: BTreeMap::new(),
            slowest_us: None,
            fingerprint: String::new(),
            experiment: None,
            range: None,
        }
    }

    /// The outcome of a completed run, with its statistics.
    pub(crate) fn of_completed(plan: Plan, planned: &Planned, completed: &SoakResult) -> Self {
        let SoakResult { world, progress, stalled } = completed;
        let ended = match (world.violation(), stalled) {
            (Some(violation), _) => Ended::Violated { violation: violation.clone() },
            (None, _) if world.events() == 0 => too_short(plan, "nothing has happened"),
            (None, Some((_, stall))) if planned.until_us < plan.quiet_period_us() => too_short(plan, stall),
            (None, Some((calm, stall))) => Ended::Stalled { calm: *calm, stall: stall.clone() },
            (None, None) => match world.excess_traffic() {
                Some(excess) => Ended::ExcessTraffic { excess },
                None if lacks_faults(plan, planned.until_us) => too_short(plan, NO_FAULT),
                None if world.conclusion() == Conclusion::Holds => Ended::Holds,
                None if world.conclusion() == Conclusion::NotChecked => too_short(plan, "nothing was checked"),
                None => Ended::Undecided { why: UNDECIDED.to_owned() },
            },
        };
        let mut inputs = BTreeMap::new();
        for timed in world.applied() {
            *inputs.entry(timed.input.kind().to_owned()).or_default() += 1;
        }
        let slowest = |a: [u64; 3], b: [u64; 3]| [a[0].max(b[0]), a[1].max(b[1]), a[2].max(b[2])];
        let each = progress.iter().map(|made| [made.leader_us, made.answered_us, made.agreed_us]);
        Self {
            time_us: world.now().0,
            events: world.events(),
            committed: world.committed().0,
            answered: world.linearizability().answered,
            undecided: world.linearizability().undecided,
            inputs,
            slowest_us: each.reduce(slowest),
            fingerprint: format!("{:016x}", world.fingerprint()),
            ..Self::of(plan, planned, ended)
        }
    }

    /// The verdict. Earlier releases stored some undecided runs as `holds`.
    pub(crate) fn kind(&self) -> Kind {
        if self.verdict == Kind::Holds && self.why_undecided().is_some() { Kind::Undecided } else { self.verdict }
    }

    /// Why a run in which nothing failed is no pass.
    fn why_undecided(&self) -> Option<String> {
        match Plan::ALL.iter().find(|&&plan| plan.name() == self.plan && lacks_faults(plan, self.duration_us)) {
            Some(&plan) => Some(why_too_short(plan, NO_FAULT)),
            None => (self.undecided > 0).then(|| UNDECIDED.to_owned()),
        }
    }
}

/// The totals over all runs.
#[derive(Default, Debug)]
pub(crate) struct Sum {
    runs: u64,
    events: u64,
    committed: u64,
    answered: u64,
    undecided: u64,
    time_us: u64,
    verdicts: BTreeMap<Kind, u64>,
    inputs: BTreeMap<String, u64>,
    slowest_us: [u64; 3],
    /// The seed and the reason of each failed run.
    bad: Vec<(u64, String)>,
    /// Undecided runs have their own list, so that they cannot push a failure out of the report.
    undecided_runs: Vec<(u64, String)>,
}

/// The maximum number of failed runs, and of undecided runs, that the report lists.
const NAMED_MAX: usize = 20;

impl Sum {
    pub(crate) fn add(&mut self, outcome: &Outcome) {
        self.runs += 1;
        self.events += outcome.events;
        self.committed += outcome.committed;
        self.answered += outcome.answered;
        self.undecided += outcome.undecided;
        self.time_us += outcome.time_us;
        *self.verdicts.entry(outcome.kind()).or_default() += 1;
        for (kind, count) in &outcome.inputs {
            *self.inputs.entry(kind.clone()).or_default() += count;
        }
        for (slowest, &this) in self.slowest_us.iter_mut().zip(outcome.slowest_us.iter().flatten()) {
            *slowest = (*slowest).max(this);
        }
        if outcome.kind() == Kind::Undecided && self.undecided_runs.len() < NAMED_MAX {
            let why = outcome.why.clone().or_else(|| outcome.why_undecided());
            self.undecided_runs.push((outcome.seed, why.unwrap_or_default()));
        }
        if outcome.kind().conclusion() == Conclusion::Violated && self.bad.len() < NAMED_MAX {
            let property = outcome.property.as_ref().map(|property| format!("{property}: ")).unwrap_or_default();
            self.bad.push((outcome.seed, format!("{property}{}", outcome.why.as_deref().unwrap_or_default())));
        }
    }

    pub(crate) fn conclusion(&self) -> Conclusion {
        Conclusion::of_all(self.verdicts.keys().map(|kind| kind.conclusion()))
    }

    pub(crate) fn failures(&self) -> u64 {
        self.verdicts.iter().filter(|(kind, _)| kind.conclusion() == Conclusion::Violated).map(|(_, count)| count).sum()
    }
}

impl fmt::Display for Sum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hours = self.time_us / 36_000_000;
        writeln!(
            f,
            "{}, {}.{:02} virtual hours, {} events, {} entries committed",
            counted(self.runs, "run"),
            hours / 100,
            hours % 100,
            self.events,
            self.committed
        )?;
        writeln!(f, "{} answered, {} undecided", counted(self.answered, "operation"), counted(self.undecided, "time"))?;
        for (kind, count) in &self.inputs {
            writeln!(f, "  {count:>12} {}", escape(kind))?;
        }
        let [leader, answered, agreed] = self.slowest_us.map(|us| us / 1_000);
        writeln!(
            f,
            "slowest recovery in a quiet period: a leader after {leader} ms, answers after {answered} ms, agreement after {agreed} ms"
        )?;
        for (seed, why) in &self.bad {
            writeln!(f, "seed {seed}: {}", escape(why))?;
        }
        for (seed, why) in &self.undecided_runs {
            writeln!(f, "seed {seed}: undecided: {}", escape(why))?;
        }
        if self.conclusion() == Conclusion::NotChecked {
            writeln!(f, "not checked: there was no run. Choose --seeds and --shard so that a seed is left")?;
        }
        for (kind, count) in &self.verdicts {
            writeln!(f, "{count} {}", serde_json::json!(kind).as_str().unwrap_or_default())?;
        }
        Ok(())
    }
}
