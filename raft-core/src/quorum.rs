//! Quorums of the current configuration, including the teaching variants: disabled rules and fixed quorum sizes.

use alloc::vec::Vec;

use crate::configuration::{Configuration, Tally, reached_by};
use crate::server::Server;
use crate::{Index, Rule, ServerId};

#[cfg(feature = "quorum-sizes")]
impl Server {
    /// Replaces majorities by fixed numbers of voters, for teaching. Call it directly after [`start`](Self::start).
    ///
    /// `commit` is the number of voters needed to commit an entry or confirm leadership, and `election` the number
    /// needed to elect a leader. The old voters of joint consensus are not counted. Warning: this is unsafe unless
    /// every election quorum overlaps every commit quorum and every other election quorum.
    ///
    /// It needs the feature `quorum-sizes`.
    #[must_use]
    pub const fn with_quorum_sizes(mut self, commit: core::num::NonZeroU8, election: core::num::NonZeroU8) -> Self {
        self.quorum_sizes = Some([commit, election]);
        self
    }

    /// The fixed quorum size: for commits on a leader, otherwise for elections. `None` if quorums are majorities.
    pub(crate) fn quorum_size(&self) -> Option<usize> {
        let [commit, election] = self.quorum_sizes?;
        Some(if self.is_leader() { commit } else { election }.get().into())
    }
}

impl Configuration {
    /// Like [`tally`](Self::tally), for a server with these disabled rules.
    #[must_use]
    pub fn tally_under(&self, disabled: &[Rule], is_there: impl Fn(ServerId) -> bool) -> Tally {
        disabled.iter().fold(self.tally(is_there), |tally, &rule| self.without_rule(tally, rule))
    }

    /// Adjusts a tally for a disabled rule. Most rules do not affect it.
    fn without_rule(&self, mut tally: Tally, rule: Rule) -> Tally {
        match rule {
            Rule::JointNeedsBothMajorities => tally.old = None,
            Rule::QuorumIsMoreThanHalf => tally.voters.needed = (self.voters().len() / 2).max(1),
            _ => {}
        }
        tally
    }
}

impl Server {
    /// Counts the voters for which `is_there` returns true, taking disabled rules and fixed quorum sizes into account.
    pub(crate) fn tally(&self, is_there: impl Fn(ServerId) -> bool) -> Tally {
        let mut tally = self.configuration.tally(is_there);
        if !self.follows(Rule::JointNeedsBothMajorities) {
            tally = self.configuration.without_rule(tally, Rule::JointNeedsBothMajorities);
        }
        if !self.follows(Rule::QuorumIsMoreThanHalf) {
            tally = self.configuration.without_rule(tally, Rule::QuorumIsMoreThanHalf);
        }
        #[cfg(feature = "quorum-sizes")]
        if let Some(size) = self.quorum_size() {
            (tally.voters.needed, tally.old) = (size, None);
        }
        tally
    }

    /// Counts the voters known to have saved the entry at `index`, and the number needed to commit it (P§5.3).
    ///
    /// Returns `None` if this server is not the leader, has no such entry, or the entry is from an older term. An entry
    /// from an older term commits only together with an entry of the leader's term, so its copies are not counted
    /// (P§5.4.2).
    #[must_use]
    pub fn confirmations(&self, index: Index) -> Option<Tally> {
        let leading = self.leading()?;
        if self.log.term_at(index)? != self.current_term && self.follows(Rule::CommitOnlyOwnTermByCount) {
            return None;
        }
        let has_saved = self.durable_index() >= index;
        let has_confirmed = |id| leading.follower(id).is_some_and(|follower| follower.match_index >= index);
        let mut tally = self.tally(|id| if id == self.id { has_saved } else { has_confirmed(id) });
        // `reached_by_quorum` decides commits. Test the disabled rules in the same order, so that this tally agrees.
        if !self.follows(Rule::QuorumIsMoreThanHalf) {
            tally.old = None;
        } else if self.follows(Rule::JointNeedsBothMajorities) && self.counts_itself_though_removed() {
            tally.voters.have += usize::from(has_saved);
            tally.old = None;
        }
        Some(tally)
    }

    fn counts_itself_though_removed(&self) -> bool {
        !self.follows(Rule::RemovedLeaderCountsNot) && !self.configuration.is_voter(self.id)
    }

    /// Like [`Configuration::reached_by_quorum`], taking disabled rules and fixed quorum sizes into account.
    pub(crate) fn reached_by_quorum(&self, reached: impl Fn(ServerId) -> u64) -> u64 {
        let voters = self.configuration.voters();
        #[cfg(feature = "quorum-sizes")]
        if let Some(size) = self.quorum_size() {
            return reached_by(voters, size, &reached);
        }
        if !self.follows(Rule::QuorumIsMoreThanHalf) {
            return reached_by(voters, (voters.len() / 2).max(1), &reached);
        }
        if !self.follows(Rule::JointNeedsBothMajorities) {
            return reached_by(voters, voters.len() / 2 + 1, &reached);
        }
        if self.counts_itself_though_removed() {
            let with_itself: Vec<ServerId> = voters.iter().copied().chain([self.id]).collect();
            return reached_by(&with_itself, voters.len() / 2 + 1, &reached);
        }
        self.configuration.reached_by_quorum(reached)
    }
}
