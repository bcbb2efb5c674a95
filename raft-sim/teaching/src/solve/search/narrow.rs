//! Prunes the possible logs that cannot lead to the goal. This only makes the search faster.

use super::problem::Sets;
use super::tree::{Set, only};
use super::{Attempt, State};
use crate::solve::SERVERS_MAX;

impl Attempt<'_> {
    /// Prunes the logs that each server could hold. Returns false if the goal is unreachable.
    pub(super) fn narrow(&mut self, state: &mut State) -> bool {
        let problem = self.problem;
        let mut offered = [0; SERVERS_MAX];
        for election in &problem.required[state.past..] {
            if election.reserve > state.spare {
                self.needs_more_spares = true;
                return false;
            }
            for (offered, &limit) in offered.iter_mut().zip(&problem.limits) {
                if election.term <= limit {
                    *offered |= problem.tree.prefixes[election.top];
                }
            }
        }
        loop {
            if !self.keep_branches(state) {
                return false;
            }
            let Some(wanted) =
                self.wanted(state, &offered).filter(|&wanted| self.has_enough_spare_leaders(state, wanted))
            else {
                return false;
            };
            // If a server can have its final log now, and no later leader could deliver it, the server must keep it.
            let mut has_changed = false;
            for (server, &goal) in problem.goal[..problem.servers].iter().enumerate() {
                let set = state.sets[server];
                if offered[server] & goal == 0
                    && set & goal != 0
                    && set & !goal != 0
                    && !(self.free_terms(state, problem.limits[server]) > 0
                        && self.has_enough_spare_leaders(state, wanted | goal))
                {
                    state.sets[server] = goal;
                    has_changed = true;
                }
            }
            if !has_changed {
                return true;
            }
        }
    }

    /// The number of terms from the current one to `until` for which the rows imply no election.
    fn free_terms(&self, state: &State, until: u32) -> u32 {
        let coming = self.problem.required[state.past..].iter().take_while(|election| election.term <= until);
        until.saturating_sub(state.term - 1 + coming.count() as u32)
    }

    /// Requires that some server still stores the last entry of each log branch that leaders have written so far. If
    /// only one server can, that fixes its log. Returns false if none can.
    fn keep_branches(&self, state: &mut State) -> bool {
        loop {
            let (mut once, mut twice) = (0, 0);
            for set in &state.sets[..self.problem.servers] {
                twice |= once & set;
                once |= set;
            }
            let tips = self.problem.written[state.past];
            if tips & !once != 0 {
                return false;
            }
            let sole = tips & !twice;
            let Some(set) = state.sets.iter_mut().find(|set| **set & sole != 0 && !set.is_power_of_two()) else {
                return true;
            };
            *set = only((*set & sole).trailing_zeros() as usize);
        }
    }

    /// The logs that the goal or a later election needs, and that only an extra leader without writes can deliver.
    /// `None` if one of them is needed before any term is free for such a leader.
    fn wanted(&self, state: &State, offered: &Sets) -> Option<Set> {
        let problem = self.problem;
        let (mut wanted, mut available) = (0, 0);
        for (server, &goal) in problem.goal[..problem.servers].iter().enumerate() {
            available |= state.sets[server];
            if (state.sets[server] | offered[server]) & goal == 0 {
                wanted |= (self.free_terms(state, problem.limits[server]) > 0).then_some(goal)?;
            }
        }
        for election in &problem.required[state.past..] {
            if available & only(election.base) == 0 {
                wanted |= (self.free_terms(state, election.term) > 0).then_some(only(election.base))?;
            }
            available |= problem.tree.prefixes[election.top];
        }
        Some(wanted)
    }

    /// Whether enough terms, and enough leaders that write nothing, are left to deliver the `wanted` logs. Logs that
    /// diverge need separate leaders.
    fn has_enough_spare_leaders(&mut self, state: &State, wanted: Set) -> bool {
        let leaders = self.problem.tree.tips(wanted).count_ones();
        let has_terms = leaders == 0 || leaders <= self.free_terms(state, self.problem.last_term);
        self.needs_more_spares |= has_terms && leaders > state.spare;
        has_terms && leaders <= state.spare
    }
}
