//! The report of a violation.
//!
//! Fingerprints hash a violation's `text` and the operations that the text names, so that wording must not change.
//! `Violation::sentence` can be improved without changing any fingerprint.

use std::fmt;

use raft_core::{Index, Section, ServerId, Term, Time};
use serde::Serialize;

use super::linearizability::ClientOperation;
use super::operation_sentences::describe;
use super::wording::{SERVERS, listed};
use super::{Check, Property, ViolationKind};

/// A violated property, with the evidence.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Violation {
    /// The property.
    pub property: Property,
    /// The section of the paper or dissertation that states the property.
    pub section: Section,
    /// The time at which the violation was detected.
    #[serde(rename = "time_us")]
    pub at: Time,
    /// A description in the wording of the first release, which fingerprints include. Show [`sentence`](Self::sentence)
    /// to people, and use [`kind`](Self::kind) in programs.
    pub text: String,
    /// The servers involved.
    pub servers: Vec<ServerId>,
    /// The log indexes involved.
    pub indexes: Vec<Index>,
    /// The terms involved, the earlier first.
    pub terms: Vec<Term>,
    /// The client operations that contradict each other. The last is the read that revealed the contradiction.
    pub operations: Vec<ClientOperation>,
}

impl Violation {
    #[inline(always)]
    #[allow(clippy::new_ret_no_self)] // Every caller returns it as the result of a check.
    #[doc(hidden)]
    pub fn new(
        property: Property,
        at: Time,
        kind: ViolationKind,
        servers: &[ServerId],
        indexes: &[Index],
        terms: &[Term],
    ) -> Check {
        Self::with_text(property, at, kind.released(servers), servers, indexes, terms)
    }

    #[cold]
    #[inline(never)]
    pub(super) fn with_text(
        property: Property,
        at: Time,
        text: String,
        servers: &[ServerId],
        indexes: &[Index],
        terms: &[Term],
    ) -> Check {
        let (section, operations) = (property.section(), Vec::new());
        let (servers, indexes, terms) = (servers.into(), indexes.into(), terms.into());
        Err(Box::new(Self { property, section, at, text, servers, indexes, terms, operations }))
    }

    /// What happened, as data. `None` if `text` was not written by a checker.
    #[must_use]
    pub fn kind(&self) -> Option<ViolationKind> {
        if self.operations.is_empty() {
            ViolationKind::read(&self.text, &self.servers)
        } else {
            Some(ViolationKind::NotLinearizable {})
        }
    }

    /// What happened, in plain English.
    ///
    /// ```
    /// # use raft_sim_world as raft_sim;
    /// use raft_sim::{ViolationKind, World, scenes};
    /// let scenario = serde_json::from_str(scenes::json("figure-8-without-rule").ok_or("no such scene")?)?;
    /// let mut world = World::new(scenario)?;
    /// world.advance(10_000_000, u64::MAX);
    /// let violation = world.violation().ok_or("no violation")?;
    /// assert!(matches!(violation.kind(), Some(ViolationKind::LeaderLacksEntry { .. })));
    /// assert_eq!(violation.sentence(), "S5, leader of term 5, lacks entry 2, which was committed in term 4.");
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    #[must_use]
    pub fn sentence(&self) -> String {
        let Some(kind) = self.kind() else { return self.text.clone() };
        describe(&self.operations) + &kind.plain().replace(SERVERS, &listed(&self.servers, " and "))
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({}) is violated: {}", self.property, self.section, self.sentence())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violation(kind: ViolationKind) -> Violation {
        let servers = [2, 3, 14].map(ServerId);
        *Violation::new(Property::LogMatching, Time::ZERO, kind, &servers, &[], &[]).unwrap_err()
    }

    #[test]
    fn a_lost_entry_names_the_quorum_without_it() {
        let sentence = violation(ViolationKind::CommittedEntryLost { index: Index(7), server: ServerId(3) }).sentence();
        assert_eq!(
            sentence,
            "S3 lost committed entry 7 from its disk. Now S2, S3 and S14 could elect a leader without it."
        );
    }

    #[test]
    fn a_text_from_elsewhere_has_no_kind_and_is_its_own_sentence() {
        let own = violation(ViolationKind::StateDiffers { server: ServerId(1), index: Index(2) });
        for text in ["", "Two leaders.", "S1 and S were both elected leader in term 2.", "99999999999999999999999."] {
            let foreign = Violation { text: text.to_owned(), ..own.clone() };
            assert_eq!((foreign.kind(), foreign.sentence()), (None, text.into()));
        }
    }
}
