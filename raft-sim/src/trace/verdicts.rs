//! The verdict on each property, and what was not checked.

use std::fmt;

use raft_core::ServerId;
use serde::Serialize;

use super::report::needs;
use super::version_2::FullHeader;
use super::{Content, Observed, Source, Verdict};
use crate::checkers::Property;

/// Why a property, or a part of it, was not checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Gap {
    /// The trace lacks an optional event.
    NotObserved {
        /// Its name in the header's `observed`.
        event: &'static str,
    },
    /// The trace has no votes.
    NoVotes,
    /// The header disables the rule.
    DisabledInHeader,
    /// The user excluded the property.
    Excepted,
    /// The trace has elections only.
    NoLogs,
    /// The trace has text only.
    TextOnly,
    /// A converter copied entries from the leader's log, so they match by construction.
    AssumedEntries,
    /// Assumed entries have no values, so configuration entries are unknown.
    NoConfigurations,
    /// Invalid lines were skipped.
    SkippedLines,
    /// The check ended at the violation of a property that it relies on.
    AfterViolation {
        /// That property.
        property: Property,
    },
    /// The linearizability search reached its limit.
    SearchLimit,
    /// The client events come from several files, so their order in real time is unknown.
    ClientClocks,
    /// By the clocks, a commit precedes its saves. This was treated as clock skew.
    CommitOrder {
        /// The first such commit.
        source: Source,
    },
    /// A server's lines end before those of the others.
    MissingLines,
    /// A server has no line.
    SilentServer {
        /// The first such server.
        server: ServerId,
    },
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotObserved { event } => write!(f, "the trace has no `{event}`"),
            Self::SilentServer { server } => write!(f, "{server} has no line; add its file"),
            _ => f.write_str(self.phrase()),
        }
    }
}

impl Gap {
    /// The description without values.
    const fn phrase(self) -> &'static str {
        match self {
            Self::NotObserved { .. } => "events that the trace lacks",
            Self::NoVotes => "the trace has neither `vote` nor `send`",
            Self::DisabledInHeader => "the header disables this rule",
            Self::Excepted => "excluded on request",
            Self::NoLogs => "the trace has elections only",
            Self::TextOnly => "the trace has text only",
            Self::AssumedEntries => "the followers' entries are assumed to be the leader's",
            Self::NoConfigurations => "the trace lacks the values of entries",
            Self::SkippedLines => "the skipped lines",
            Self::AfterViolation { .. } => "events after the logs diverged",
            Self::SearchLimit => "intervals in which the linearizability search reached its limit",
            Self::ClientClocks => "the client events come from several files, whose clocks may differ",
            Self::CommitOrder { .. } => "whether each commit waited for its saves, as the clocks may differ",
            Self::MissingLines => "a server's lines end early; check that its file is complete",
            Self::SilentServer { .. } => "servers that have no line",
        }
    }
}

/// The result of a property's check.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// No violation was found.
    Holds,
    /// A violation was found.
    Violated,
    /// The check did not run.
    NotChecked,
}

/// The verdict on one property.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct PropertyVerdict {
    /// The property.
    pub property: Property,
    /// The result.
    pub verdict: Outcome,
    /// If it holds, the parts that were not checked. If it was not checked, the reason.
    pub gaps: Vec<Gap>,
}

impl PropertyVerdict {
    /// The verdict with its gaps in English.
    #[must_use]
    pub fn in_words(&self) -> Verdict {
        let part = |&gap: &Gap| {
            let mut parts = needs(self.property).more.iter();
            match parts.find(|&&(observed, _)| gap == not_observed(observed)) {
                Some(&(_, part)) => part,
                None if gap == Gap::NoLogs => "the terms of entries, as the trace has elections only",
                None => gap.phrase(),
            }
        };
        match self.verdict {
            Outcome::Holds => Verdict::Holds { but: self.gaps.iter().map(part).collect() },
            Outcome::Violated => Verdict::Violated,
            Outcome::NotChecked => Verdict::NotChecked { because: self.gaps.iter().map(Gap::to_string).collect() },
        }
    }
}

fn not_observed(observed: Observed) -> Gap {
    Gap::NotObserved { event: observed.name() }
}

impl FullHeader {
    /// Why a trace with this header cannot be checked for `property`.
    pub(super) fn excludes(&self, property: Property) -> Option<Gap> {
        let has = |observed: &Observed| self.base.observed.contains(observed);
        match (self.content, property) {
            (Content::Text, _) => Some(Gap::TextOnly),
            (Content::Elections, Property::ElectionSafety | Property::TermsNeverFall) => None,
            (Content::Elections, Property::OneVotePerTerm) => {
                (!has(&Observed::Vote)).then(|| not_observed(Observed::Vote))
            }
            (Content::Elections, _) => Some(Gap::NoLogs),
            (Content::Full, Property::OwnTermCommit) if !self.base.own_term_commit => Some(Gap::DisabledInHeader),
            (Content::Full, _) => {
                let needs = needs(property);
                let no_votes = !needs.any.is_empty() && !needs.any.iter().any(has);
                needs.all.iter().copied().find(|one| !has(one)).map(not_observed).or(no_votes.then_some(Gap::NoVotes))
            }
        }
    }

    /// The parts of `property` that a trace with this header cannot be checked for.
    pub(super) fn unchecked_parts(&self, property: Property) -> Vec<Gap> {
        let missing = needs(property).more.iter().filter(|(observed, _)| !self.base.observed.contains(observed));
        let no_logs = self.content == Content::Elections && property == Property::TermsNeverFall;
        missing.map(|&(observed, _)| not_observed(observed)).chain(no_logs.then_some(Gap::NoLogs)).collect()
    }
}
