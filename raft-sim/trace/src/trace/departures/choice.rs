//! Chooses the wrong step that explains a failure, for traces and for all hosted programs.
//!
//! A bug usually repeats, and one wrong step leads to others. So the earliest step that concerns the failure gives the
//! kind of fault, and the occurrence of that kind that is closest to the failure is the cause.

use std::cmp::Reverse;

use raft_core::{Index, ServerId, Term, Time};
use raft_sim_world::{Property, Violation, ViolationKind};

use super::wrong_step::{Consequence, Span, WrongStep};

/// A fault without lasting damage explains a stall only if one server has made it this often.
const REPEATS_MIN: usize = 3;

/// A failure, as far as the choice of its cause depends on it.
#[derive(Default)]
#[doc(hidden)]
pub struct Effect {
    /// A step fits if it can lead to one of these.
    pub kinds: Vec<Consequence>,
    /// The servers at which it shows.
    pub servers: Vec<ServerId>,
    pub terms: Span<Term>,
    pub indexes: Option<Span<Index>>,
    pub reach: Reach,
    /// Set for a lack of progress.
    pub waiting: Option<Waiting>,
}

/// How far from a failure its cause can be.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
#[doc(hidden)]
pub enum Reach {
    /// A fitting step of the failure's own servers, in its term or at its index.
    #[default]
    OwnServer,
    /// A fitting step of any server.
    Fitting,
    /// Any departure in the failure's term.
    OwnTerm,
    /// Any departure, if nothing is closer.
    Anywhere,
}

/// The time in which a cluster should have made progress.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Waiting {
    /// The end of the faults.
    pub from: Time,
    /// A fault that no longer occurs from this time on has stopped.
    pub late_from: Time,
}

impl Effect {
    pub(super) fn of(violation: &Violation) -> Self {
        let Violation { property, servers, terms, indexes, .. } = violation;
        let is_out_of_order = matches!(violation.kind(), Some(ViolationKind::AppliedOutOfOrder { .. }));
        let is_term_unsaved = matches!(violation.kind(), Some(ViolationKind::TermNotSaved { .. }));
        let (kind, reach) = match property {
            Property::ElectionSafety => (Consequence::TwoLeaders, Reach::OwnTerm),
            Property::OneVotePerTerm => (Consequence::TwoLeaders, Reach::OwnServer),
            Property::TermsNeverFall if indexes.is_empty() => (Consequence::WrongTerm, Reach::OwnServer),
            // The terms within a log have fallen.
            Property::TermsNeverFall => (Consequence::WrongLog, Reach::Fitting),
            Property::OwnTermCommit => (Consequence::EarlyCommit, Reach::OwnServer),
            Property::DurableBeforeSent if is_term_unsaved => (Consequence::UnsavedTerm, Reach::OwnServer),
            Property::DurableBeforeSent => (Consequence::UnsavedPromise, Reach::OwnServer),
            Property::IndexesNeverFall => (Consequence::WrongApply, Reach::Anywhere),
            _ if is_out_of_order => (Consequence::WrongApply, Reach::OwnServer),
            _ => (Consequence::WrongLog, Reach::Anywhere),
        };
        // The first server has broken the rule. The others are, for example, those that it voted for.
        let count = if reach == Reach::OwnServer { 1 } else { servers.len() };
        Self {
            kinds: vec![kind],
            servers: servers.iter().copied().take(count).collect(),
            terms: Span::around(terms).unwrap_or_default(),
            indexes: Span::around(indexes),
            reach,
            waiting: None,
        }
    }

    pub(super) fn cause<'a>(&self, steps: &'a [WrongStep]) -> Option<&'a WrongStep> {
        let repeating = self.repeating(steps);
        let rank = |step: &WrongStep| self.rank(step, &repeating);
        let best = steps.iter().filter_map(rank).max()?;
        let candidates = || steps.iter().filter(|step| rank(step) == Some(best));
        let first = candidates().min_by_key(|step| step.order())?;
        if self.waiting.is_some_and(|waiting| first.at >= waiting.from) {
            // The rest of a stall only repeats its beginning.
            return Some(first);
        }
        let alike = candidates().filter(|step| step.fault.is_like(first.fault));
        alike.min_by_key(|step| (Reverse(self.closeness(step)), step.order()))
    }

    /// Whether a step concerns the failure, and whether its kind fits. `None` if it cannot be the cause.
    fn rank(&self, step: &WrongStep, repeating: &[&WrongStep]) -> Option<(bool, bool)> {
        let fits = self.fits(step, repeating);
        let concerns = self.concerns(step) || (fits && self.is_during_stall(step));
        let is_possible = match self.reach {
            Reach::OwnServer => fits && concerns && self.servers.contains(&step.server),
            Reach::Fitting => fits,
            Reach::OwnTerm => concerns && (fits || step.is_proven()),
            Reach::Anywhere => fits || step.is_proven(),
        };
        is_possible.then_some((concerns, fits))
    }

    fn concerns(&self, step: &WrongStep) -> bool {
        if let Some((failed, touched)) = self.indexes.zip(step.indexes) {
            return failed.overlaps(touched);
        }
        let is_about_term = self.indexes.is_none() && matches!(self.reach, Reach::OwnServer | Reach::OwnTerm);
        if is_about_term {
            return self.terms.overlaps(step.terms);
        }
        // An entry can be harmed in its own term and in each later one. Damage to a log outlasts its term.
        let has_damaged = step.leads_to.contains(&Consequence::StuckServer) && self.servers.contains(&step.server);
        step.terms.last >= self.terms.first || has_damaged
    }

    fn fits(&self, step: &WrongStep, repeating: &[&WrongStep]) -> bool {
        let is_own = self.servers.contains(&step.server);
        step.leads_to.iter().filter(|kind| self.kinds.contains(kind)).any(|kind| match kind {
            Consequence::NoCampaign => is_own,
            Consequence::StuckServer => is_own || (step.is_proven() && self.is_during_stall(step)),
            // A leader counts only the answers of its own term.
            Consequence::Miscount => is_own && self.terms.overlaps(step.terms) && self.concerns(step),
            _ if self.waiting.is_some() => self.is_during_stall(step) && repeating.iter().any(|it| it.repeats(step)),
            _ => true,
        })
    }

    fn is_during_stall(&self, step: &WrongStep) -> bool {
        self.waiting.is_some_and(|waiting| step.at >= waiting.from)
    }

    /// One step for each server and kind of fault that repeats until the end of a stall.
    fn repeating<'a>(&self, steps: &'a [WrongStep]) -> Vec<&'a WrongStep> {
        let Some(Waiting { from, late_from }) = self.waiting else { return Vec::new() };
        let mut late: Vec<&WrongStep> = Vec::new();
        for step in steps.iter().filter(|step| step.at >= late_from) {
            if !late.iter().any(|known| known.repeats(step)) {
                late.push(step);
            }
        }
        late.retain(|step| steps.iter().filter(|it| it.at >= from && it.repeats(step)).count() >= REPEATS_MIN);
        late
    }

    /// Compares the occurrences of one kind of fault. The greatest is the closest.
    fn closeness(&self, step: &WrongStep) -> (bool, bool, bool, Term, usize) {
        let is_in_term = step.terms.overlaps(Span::at(self.terms.last));
        // A log is repaired again and again, so its latest damage counts. Within a term, a vote is lost only once.
        let recency = if step.leads_to.contains(&Consequence::TwoLeaders) { 0 } else { step.position };
        // A leader commits up to the end of the answer that it counts. Later answers may still be in flight.
        let ends_there = self.indexes.zip(step.indexes).is_some_and(|(failed, claimed)| failed.last == claimed.last);
        let is_counted = ends_there && step.leads_to.contains(&Consequence::Miscount);
        (is_in_term, self.servers.contains(&step.server), is_counted, step.terms.last, recency)
    }
}
