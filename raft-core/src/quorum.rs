//! Quorums of the current configuration, including the variants with a disabled rule.

use alloc::vec::Vec;

use crate::configuration::{Tally, reached_by};
use crate::server::Server;
use crate::{Rule, ServerId};

impl Server {
    /// How many of those who count are there, and how many are needed.
    pub(crate) fn tally(&self, is_there: impl Fn(ServerId) -> bool) -> Tally {
        let mut tally = self.configuration.tally(is_there);
        if !self.follows(Rule::JointNeedsBothMajorities) {
            tally.old = None;
        }
        if !self.follows(Rule::QuorumIsMoreThanHalf) {
            tally.voters.needed = (self.configuration.voters().len() / 2).max(1);
        }
        tally
    }

    /// The largest number that a quorum has reached.
    pub(crate) fn reached_by_quorum(&self, reached: impl Fn(ServerId) -> u64) -> u64 {
        let voters = self.configuration.voters();
        if !self.follows(Rule::QuorumIsMoreThanHalf) {
            return reached_by(voters, (voters.len() / 2).max(1), &reached);
        }
        if !self.follows(Rule::JointNeedsBothMajorities) {
            return reached_by(voters, voters.len() / 2 + 1, &reached);
        }
        if !self.follows(Rule::RemovedLeaderCountsNot) && !self.configuration.is_voter(self.id) {
            let with_itself: Vec<ServerId> = voters.iter().copied().chain([self.id]).collect();
            return reached_by(&with_itself, voters.len() / 2 + 1, &reached);
        }
        self.configuration.reached_by_quorum(reached)
    }
}
