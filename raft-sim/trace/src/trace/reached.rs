//! Which steps of Raft a trace has shown so far. A property about a step that is missing is not checked.
//!
//! The header promises the optional events, but nothing shows whether a tracer writes the required ones.

use raft_sim_world::Property;

use super::{Content, Gap, TraceEvent};

#[derive(Default, Debug)]
pub(super) struct Reached {
    server: bool,
    leader: bool,
    entry: bool,
    commit: bool,
}

impl Reached {
    pub(super) fn add(&mut self, event: &TraceEvent) {
        self.server |= event.server().is_some();
        match event {
            // An initial state is checked too, and may be the result of any step.
            TraceEvent::Begin(..) => (self.leader, self.entry, self.commit) = (true, true, true),
            TraceEvent::Leader(..) => self.leader = true,
            TraceEvent::Append(..) => self.entry = true,
            TraceEvent::Commit(..) | TraceEvent::Apply { .. } | TraceEvent::Snapshot(..) => self.commit = true,
            _ => {}
        }
    }

    /// What the check of a property of servers still lacks.
    pub(super) fn missing(&self, property: Property, content: Content) -> Option<Gap> {
        let (is_reached, event) = match property {
            _ if !self.server => return Some(Gap::NoServerEvents),
            // The excerpt of an ordinary log is expected to lack steps.
            _ if content != Content::Full => return None,
            Property::ElectionSafety | Property::LeaderAppendOnly => (self.leader, "leader"),
            Property::LogMatching | Property::OneAuthorPerTerm | Property::MembershipSafety => (self.entry, "append"),
            Property::LeaderCompleteness
            | Property::StateMachineSafety
            | Property::IndexesNeverFall
            | Property::OwnTermCommit
            | Property::CommittedIsDurable => (self.commit, "commit"),
            _ => return None,
        };
        (!is_reached).then_some(Gap::NotObserved { event })
    }
}
