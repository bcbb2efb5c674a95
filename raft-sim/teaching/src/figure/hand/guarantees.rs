//! Checks the guarantees of the paper's Figure 3 in a manual figure. The simulator's checkers need a `World`.

use raft_core::{Payload, ServerId};
use raft_sim_world::Property;

use super::member::Member;

/// The first entry that any server committed at an index.
struct Committed {
    term: u32,
    payload: Payload,
    /// The term of the first server that knew of the commit. Leaders of earlier terms may lack the entry.
    known_in: u32,
}

#[derive(Default)]
pub(super) struct Guarantees {
    /// The first violated property.
    pub(super) violated: Option<Property>,
    leaders: Vec<(u32, ServerId)>,
    committed: Vec<Committed>,
}

impl Guarantees {
    pub(super) fn remember(&mut self, member: &Member) {
        let known_in = member.state.term;
        if member.leads() && !self.leaders.contains(&(known_in, member.id)) {
            self.leaders.push((known_in, member.id));
        }
        for (term, payload) in (self.committed.len()..member.state.commit as usize).map_while(|at| member.entry(at)) {
            self.committed.push(Committed { term, payload: payload.clone(), known_in });
        }
    }

    /// Whether a server's log has the committed entry at position `at`, counted from 0.
    pub(super) fn has_committed(&self, member: &Member, at: usize) -> bool {
        self.committed.get(at).is_some_and(|first| member.entry(at) == Some((first.term, &first.payload)))
    }

    /// Checks the safety properties of the paper's Figure 3. Call it after each change to a server.
    pub(super) fn check(&mut self, changed: &Member, all: &[Member]) {
        self.remember(changed);
        let has_rival = self.leaders.iter().any(|&(term, leader)| term == changed.state.term && leader != changed.id);
        let is_incomplete = |leader: &Member| {
            let mut committed = self.committed.iter().enumerate();
            committed.any(|(at, entry)| entry.known_in < leader.state.term && !self.has_committed(leader, at))
        };
        let commits_another = (0..changed.state.commit as usize).any(|at| !self.has_committed(changed, at));
        let checks = [
            (Property::ElectionSafety, changed.leads() && has_rival),
            (Property::LogMatching, all.iter().any(|other| !logs_match(changed, other))),
            (Property::StateMachineSafety, commits_another),
            (Property::LeaderCompleteness, all.iter().any(|member| member.leads() && is_incomplete(member))),
        ];
        self.violated = self.violated.or(checks.into_iter().find_map(|(property, fails)| fails.then_some(property)));
    }
}

fn logs_match(one: &Member, other: &Member) -> bool {
    let last_with_same_term = one.state.log.iter().zip(&other.state.log).rposition(|(own, others)| own == others);
    last_with_same_term.is_none_or(|last| (0..=last).all(|at| one.entry(at) == other.entry(at)))
}
