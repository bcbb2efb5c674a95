//! Decides whether a run without a violation has shown enough to pass.

use std::fmt;

use raft_sim::{Conclusion, World};

use crate::shared::load::Loaded;
use crate::shared::output::counted;

/// Why a run without a violation has no verdict.
#[derive(Clone, Copy, Debug)]
pub(super) enum Doubt {
    Interrupted,
    InputsNotReached {
        count: usize,
        whole_run_us: u64,
    },
    NothingChecked,
    /// `--until` ended the run before it had a leader, an entry or an answer.
    NoProgress,
    SearchLimit,
}

impl Doubt {
    /// The doubt about `world`, which was to run until `until_us`.
    pub(super) fn of(world: &World, loaded: &Loaded, until_us: u64) -> Option<Self> {
        let whole_run_us = loaded.whole_run_us();
        match (world.conclusion(), world.inputs_not_reached()) {
            (Conclusion::Violated, _) => None,
            _ if world.now().0 < until_us => Some(Self::Interrupted),
            (_, count @ 1..) => Some(Self::InputsNotReached { count, whole_run_us }),
            (Conclusion::NotChecked, _) => Some(Self::NothingChecked),
            (Conclusion::Undecided, _) => Some(Self::SearchLimit),
            _ => (until_us < whole_run_us && !world.examined().shows_progress()).then_some(Self::NoProgress),
        }
    }

    pub(super) const fn conclusion(self) -> Conclusion {
        if matches!(self, Self::NothingChecked) { Conclusion::NotChecked } else { Conclusion::Undecided }
    }
}

/// The verdict, its reason, and what to change.
impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: ", self.conclusion())?;
        match *self {
            Self::Interrupted => f.write_str("no violation was found before the interruption"),
            Self::InputsNotReached { count, whole_run_us } => {
                let (inputs, seconds) = (counted(count as u64, "input"), whole_run_us.div_ceil(1_000_000));
                write!(f, "the run ended with {inputs} left. For the whole scenario, pass --until {seconds}s")
            }
            Self::NothingChecked => f.write_str("no server started an election. Let one run, or increase --until"),
            Self::NoProgress => f.write_str("the run ended before a leader was elected. Increase --until, or omit it"),
            Self::SearchLimit => f.write_str(
                "no violation was found, but Linearizability was not fully checked. Use more keys or fewer clients",
            ),
        }
    }
}
