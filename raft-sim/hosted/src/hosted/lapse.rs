//! Wrong steps that only a program's own messages show. They never decide a verdict.

use raft_core::{Index, ServerId, Term, Time};
use raft_sim_trace::internal::{Consequence, Span};

use super::clue::StepClue;

/// A step whose result differs from that of the paper's rules, as a program has seen it in its own messages.
#[derive(Clone, Debug)]
pub struct Lapse {
    /// The number of the step, from 1.
    pub(super) step: u64,
    pub(super) at: Time,
    pub(super) server: ServerId,
    pub(super) clue: StepClue,
    pub(super) focus: Focus,
    /// These three are as in a `WrongStep`.
    pub(super) terms: Span<Term>,
    pub(super) indexes: Option<Span<Index>>,
    pub(super) leads_to: &'static [Consequence],
}

/// The way to the line of a step that fits best.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Focus {
    /// A field by its name in Figure 2, a kind of effect, or [`CONDITION`].
    pub(super) subject: &'static str,
    /// Names that the broken rule must read, the most telling first. A line that has one is preferred to the subject.
    pub(super) names: &'static [&'static str],
}

/// The subject of an omission: the last condition that the step evaluated.
pub(super) const CONDITION: &str = "condition";

impl Focus {
    pub(super) const fn on(subject: &'static str) -> Self {
        Self { subject, names: &[] }
    }

    pub(super) const fn reading(self, names: &'static [&'static str]) -> Self {
        Self { names, ..self }
    }
}
