//! The verdict on each property of a simulated run.

use raft_core::{Rule, Section};
use raft_sim::{Conclusion, Need, Property, World};
use serde::Serialize;

/// The verdict on one property, up to the current moment.
#[derive(Serialize)]
pub(crate) struct CheckView {
    property: Property,
    /// The section of the paper or dissertation that states the property.
    section: Section,
    conclusion: Conclusion,
    /// The event, such as a commit, that must occur before the property can be checked. Null once it has occurred.
    need: Option<Need>,
    /// Whether the property's check is skipped, because the property only restates a rule that is disabled.
    is_disabled: bool,
}

impl CheckView {
    pub(crate) fn all(world: &World) -> Vec<Self> {
        let counts_old_terms = world.options().rules_off.contains(&Rule::CommitOnlyOwnTermByCount);
        let of = |&property: &Property| Self {
            property,
            section: property.section(),
            conclusion: world.conclusion_of(property),
            need: world.examined().lacks(property),
            is_disabled: property == Property::OwnTermCommit && counts_old_terms,
        };
        Property::ALL.iter().map(of).collect()
    }
}
