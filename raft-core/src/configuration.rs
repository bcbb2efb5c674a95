//! Members and quorums. [`Configuration`] computes every quorum, because joint consensus needs two majorities.

use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;

use crate::{Index, ServerId};

/// The members of a cluster: its voters and learners (P§6, D§4).
///
/// A change of more than one voter uses joint consensus, C_old,new (P§6). A quorum then needs a majority of the old
/// voters and a majority of the new voters. Learners receive the log but are in no quorum. They are the paper's
/// non-voting members (D§4.2.1).
///
/// Invariants: each list is sorted and has no duplicates. No server is in both `voters` and `learners`, but an old
/// voter may be in `learners`. A joint configuration has at least one new voter.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Configuration {
    voters: Vec<ServerId>,
    old: Option<Vec<ServerId>>,
    learners: Vec<ServerId>,
    stays_joint: bool,
}

/// The reason why lists of servers are not a valid configuration.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(tag = "because", rename_all = "snake_case"))]
pub enum InvalidConfiguration {
    /// There is no voter, so no quorum is possible.
    Empty,
    /// A server is listed twice, so it would be counted twice.
    Twice {
        /// The server.
        server: ServerId,
    },
    /// A server is both a voter and a learner.
    VoterAndLearner {
        /// The server.
        server: ServerId,
    },
}

impl fmt::Display for InvalidConfiguration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("the configuration has no voter; expected at least one"),
            Self::Twice { server } => {
                write!(f, "{server} occurs twice in the configuration; expected each server once")
            }
            Self::VoterAndLearner { server } => {
                write!(f, "{server} is both a voter and a learner; expected one role")
            }
        }
    }
}

impl core::error::Error for InvalidConfiguration {}

/// Sorts the servers, and rejects duplicates.
fn sorted_unique(servers: impl IntoIterator<Item = ServerId>) -> Result<Vec<ServerId>, InvalidConfiguration> {
    let mut ordered = Vec::new();
    for server in servers {
        if !insert(&mut ordered, server) {
            return Err(InvalidConfiguration::Twice { server });
        }
    }
    Ok(ordered)
}

/// Inserts a server into a sorted list. Returns `false` if it is already listed.
fn insert(servers: &mut Vec<ServerId>, server: ServerId) -> bool {
    let place = servers.binary_search(&server);
    if let Err(at) = place {
        servers.insert(at, server);
    }
    place.is_err()
}

/// The size of a majority: more than half, so that any two majorities share a server (P§5.2).
const fn majority(servers: &[ServerId]) -> usize {
    servers.len() / 2 + 1
}

/// The number of voters that were counted, such as those that granted a vote, and the number needed for a majority.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Majority {
    /// The number counted.
    pub have: usize,
    /// The number needed.
    pub needed: usize,
}

impl Majority {
    /// Whether the count is a majority.
    #[must_use]
    pub const fn reached(self) -> bool {
        self.have >= self.needed
    }
}

/// A count of voters towards a quorum. Joint consensus needs a majority of the new voters and a majority of the old
/// voters.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Tally {
    /// The count among the voters; in joint consensus, among the new voters.
    pub voters: Majority,
    /// The count among the old voters, in joint consensus only (P§6).
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub old: Option<Majority>,
}

impl Tally {
    /// Whether the count is a quorum.
    #[must_use]
    pub fn reached(self) -> bool {
        self.voters.reached() && self.old.is_none_or(Majority::reached)
    }
}

impl fmt::Display for Tally {
    /// Writes the number counted and the number needed: `2 of 3`, or `2 of 3 and 3 of 5 old`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}", self.voters.have, self.voters.needed)?;
        match self.old {
            Some(old) => write!(f, " and {} of {} old", old.have, old.needed),
            None => Ok(()),
        }
    }
}

impl Configuration {
    /// Creates a configuration of these voters, given in any order.
    ///
    /// # Errors
    /// When there is no voter, or one is listed twice.
    pub fn of_voters(voters: impl IntoIterator<Item = ServerId>) -> Result<Self, InvalidConfiguration> {
        Self::new(voters, [])
    }

    /// Creates a configuration of these voters and learners, given in any order.
    ///
    /// # Errors
    /// When there is no voter, or a server is listed twice.
    pub fn new(
        voters: impl IntoIterator<Item = ServerId>,
        learners: impl IntoIterator<Item = ServerId>,
    ) -> Result<Self, InvalidConfiguration> {
        let (voters, learners) = (sorted_unique(voters)?, sorted_unique(learners)?);
        if voters.is_empty() {
            return Err(InvalidConfiguration::Empty);
        }
        if let Some(&server) = learners.iter().find(|&&learner| voters.contains(&learner)) {
            return Err(InvalidConfiguration::VoterAndLearner { server });
        }
        Ok(Self { voters, old: None, learners, stays_joint: false })
    }

    /// The empty configuration, for a server that is to join a cluster. Such a server waits for the leader's log, and
    /// starts no election until a configuration makes it a voter.
    #[must_use]
    pub fn unknown() -> Self {
        Self::default()
    }

    /// Creates the joint configuration from `old` to `new`, which needs both majorities (P§6). Both must have voters,
    /// and neither may be joint.
    ///
    /// With `stays_joint`, the joint configuration lasts until [`Input::LeaveJoint`](crate::Input::LeaveJoint).
    /// Otherwise the leader appends C_new as soon as the joint configuration is committed.
    #[must_use]
    pub fn joint(old: &Self, new: &Self, stays_joint: bool) -> Self {
        Self { old: Some(old.voters.clone()), stays_joint, ..new.clone() }
    }

    /// C_new, the configuration that follows this joint one.
    pub(crate) fn without_old_voters(&self) -> Self {
        Self { old: None, stays_joint: false, ..self.clone() }
    }

    pub(crate) fn with_learners(&self, more: impl IntoIterator<Item = ServerId>) -> Self {
        let mut with_more = self.clone();
        for learner in more {
            insert(&mut with_more.learners, learner);
        }
        with_more
    }

    /// The voters of `next` that are not in [`Self::voters`].
    pub(crate) fn new_voters_in(&self, next: &Self) -> impl Iterator<Item = ServerId> {
        next.voters.iter().copied().filter(|id| !self.voters.contains(id))
    }

    /// The voters, sorted by id. In joint consensus, these are the new voters.
    #[must_use]
    pub fn voters(&self) -> &[ServerId] {
        &self.voters
    }

    /// The old voters, sorted by id, or `None` outside joint consensus.
    #[must_use]
    pub fn old_voters(&self) -> Option<&[ServerId]> {
        self.old.as_deref()
    }

    /// The learners, sorted by id. They receive the log but are in no quorum.
    #[must_use]
    pub fn learners(&self) -> &[ServerId] {
        &self.learners
    }

    /// Whether this is a joint configuration, which needs two majorities (P§6).
    #[must_use]
    pub const fn is_joint(&self) -> bool {
        self.old.is_some()
    }

    /// Whether this joint configuration lasts until [`Input::LeaveJoint`](crate::Input::LeaveJoint).
    #[must_use]
    pub const fn stays_joint(&self) -> bool {
        self.stays_joint
    }

    /// Whether `server` is a voter. In joint consensus, this includes the old voters.
    #[must_use]
    pub fn is_voter(&self, server: ServerId) -> bool {
        self.voters.contains(&server) || self.old.as_ref().is_some_and(|old| old.contains(&server))
    }

    /// Whether `server` is a voter or a learner.
    #[must_use]
    pub fn is_member(&self, server: ServerId) -> bool {
        self.is_voter(server) || self.learners.contains(&server)
    }

    /// All voters, old voters and learners, sorted by id.
    #[must_use]
    pub fn members(&self) -> Vec<ServerId> {
        let mut members = self.voters.clone();
        for &server in self.old.iter().flatten().chain(&self.learners) {
            insert(&mut members, server);
        }
        members
    }

    /// Counts the voters for which `is_there` returns true, and the number needed for a quorum.
    #[must_use]
    pub fn tally(&self, is_there: impl Fn(ServerId) -> bool) -> Tally {
        let count = |servers: &[ServerId]| Majority {
            have: servers.iter().filter(|&&server| is_there(server)).count(),
            needed: majority(servers),
        };
        Tally { voters: count(&self.voters), old: self.old.as_deref().map(count) }
    }

    /// The largest value that a quorum has reached. `reached` returns each voter's value, such as its matchIndex
    /// (P§5.3) or the latest heartbeat round that it replied to (D§6.4).
    #[must_use]
    pub fn reached_by_quorum(&self, reached: impl Fn(ServerId) -> u64) -> u64 {
        let new = reached_by(&self.voters, majority(&self.voters), &reached);
        match &self.old {
            Some(old) => new.min(reached_by(old, majority(old), &reached)),
            None => new,
        }
    }
}

/// The largest value that at least `count` of these servers have reached. `reached` returns each server's value.
#[cfg_attr(not(target_family = "wasm"), inline(always))]
pub(crate) fn reached_by(servers: &[ServerId], count: usize, reached: &impl Fn(ServerId) -> u64) -> u64 {
    // This runs for every acknowledgement, so clusters of up to nine voters avoid an allocation.
    match count {
        0..=5 => reached_by_in(&mut [0; 5][..count], servers, reached),
        many => reached_by_in(&mut vec![0; many], servers, reached),
    }
}

/// Fills `largest` with the servers' largest `reached` values in descending order, and returns its last element.
/// `largest` must be all zeros at the call.
#[inline]
fn reached_by_in(largest: &mut [u64], servers: &[ServerId], reached: &impl Fn(ServerId) -> u64) -> u64 {
    for &server in servers {
        // An insertion sort in descending order, which drops the smallest value.
        let mut number = reached(server);
        for place in &mut *largest {
            if *place < number {
                core::mem::swap(place, &mut number);
            }
        }
    }
    largest.last().copied().unwrap_or(0)
}

/// The number of servers of each kind in a configuration, as reported in an [`Event`](crate::Event).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Members {
    /// The number of voters; in joint consensus, of new voters.
    pub voters: usize,
    /// The number of old voters, in joint consensus only.
    pub old: Option<usize>,
    /// The number of learners.
    pub learners: usize,
}

impl From<&Configuration> for Members {
    fn from(configuration: &Configuration) -> Self {
        Self {
            voters: configuration.voters().len(),
            old: configuration.old_voters().map(<[ServerId]>::len),
            learners: configuration.learners().len(),
        }
    }
}

/// All configurations of a log: `base` applies before the first stored entry, and `in_log` lists those in entries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Configurations {
    base: Arc<Configuration>,
    /// The configurations in log entries, each with its entry's index. Sorted by index.
    in_log: Vec<(Index, Arc<Configuration>)>,
}

impl Configurations {
    pub(crate) const fn starting_with(base: Arc<Configuration>) -> Self {
        Self { base, in_log: Vec::new() }
    }

    /// The latest configuration at or before `index`, and the index of its entry (zero for `base`).
    pub(crate) fn at(&self, index: Index) -> (Index, &Arc<Configuration>) {
        let upto = self.in_log.partition_point(|&(at, _)| at <= index);
        match self.in_log[..upto].last() {
            Some((at, configuration)) => (*at, configuration),
            None => (Index::ZERO, &self.base),
        }
    }

    pub(crate) fn latest(&self) -> (Index, &Arc<Configuration>) {
        self.at(Index(u64::MAX))
    }

    pub(crate) fn push(&mut self, index: Index, configuration: Arc<Configuration>) {
        self.in_log.push((index, configuration));
    }

    /// Removes the configurations from this index on. Returns whether there were any.
    pub(crate) fn truncate(&mut self, from: Index) -> bool {
        let before = self.in_log.len();
        self.in_log.retain(|&(at, _)| at < from);
        self.in_log.len() < before
    }

    /// Removes the configurations up to `upto`, which a snapshot now covers. The configuration in force at `upto`
    /// becomes `base`.
    pub(crate) fn compact(&mut self, upto: Index) {
        self.base = self.at(upto).1.clone();
        self.in_log.retain(|&(at, _)| at > upto);
    }

    /// Sets `base` to a received snapshot's configuration, and removes the configurations up to index `upto`.
    pub(crate) fn replace_base(&mut self, base: Arc<Configuration>, upto: Index) {
        self.in_log.retain(|&(at, _)| at > upto);
        self.base = base;
    }
}

/// Omits empty fields in text formats only, because binary formats may identify fields by their position.
#[cfg(feature = "serde")]
impl serde::Serialize for Configuration {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        use serde::ser::SerializeStruct;
        let all = !serializer.is_human_readable();
        let (old, learners, stays_joint) =
            (all || self.old.is_some(), all || !self.learners.is_empty(), all || self.stays_joint);
        let count = 1 + usize::from(old) + usize::from(learners) + usize::from(stays_joint);
        let mut fields = serializer.serialize_struct("Configuration", count)?;
        fields.serialize_field("voters", &self.voters)?;
        if old {
            fields.serialize_field("old", &self.old)?;
        }
        if learners {
            fields.serialize_field("learners", &self.learners)?;
        }
        if stays_joint {
            fields.serialize_field("stays_joint", &self.stays_joint)?;
        }
        fields.end()
    }
}

#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for Configuration {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Plain {
            voters: Vec<ServerId>,
            #[serde(default)]
            old: Option<Vec<ServerId>>,
            #[serde(default)]
            learners: Vec<ServerId>,
            #[serde(default)]
            stays_joint: bool,
        }
        let plain = Plain::deserialize(deserializer)?;
        let checked = || {
            if plain.voters.is_empty() && plain.old.is_none() && plain.learners.is_empty() {
                return Ok(Self::unknown());
            }
            let new = Self::new(plain.voters, plain.learners)?;
            Ok::<Self, InvalidConfiguration>(match plain.old {
                Some(old) => Self::joint(&Self::of_voters(old)?, &new, plain.stays_joint),
                None => new,
            })
        };
        checked().map_err(serde::de::Error::custom)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use alloc::string::ToString;

    use super::*;

    fn of(voters: u32) -> Configuration {
        Configuration::of_voters((1..=voters).map(ServerId)).unwrap()
    }

    /// Converts a bit set to server ids: bit 0 stands for server 1, bit 1 for server 2, and so on.
    fn set(bits: u32) -> Vec<ServerId> {
        (0..32).filter(|bit| bits >> bit & 1 == 1).map(|bit| ServerId(bit + 1)).collect()
    }

    fn joint(old: u32, new: u32) -> Configuration {
        let configuration = |bits| Configuration::of_voters(set(bits)).unwrap();
        Configuration::joint(&configuration(old), &configuration(new), false)
    }

    fn is_quorum(configuration: &Configuration, servers: u32) -> bool {
        configuration.tally(|server| servers >> (server.0 - 1) & 1 == 1).reached()
    }

    #[test]
    fn any_two_quorums_share_a_server_and_no_smaller_number_would_do() {
        let most = if cfg!(miri) { 5 } else { 9_u32 };
        for count in 1..=most {
            let quorums: Vec<u32> = (0..1_u32 << count).filter(|&servers| is_quorum(&of(count), servers)).collect();
            assert!(quorums.iter().all(|a| quorums.iter().all(|b| a & b != 0)), "{count} voters");
            let smaller = quorums.iter().map(|servers| servers.count_ones()).min().unwrap() - 1;
            let sets = || (0..1_u32 << count).filter(|set| set.count_ones() == smaller);
            assert!(smaller == 0 || sets().any(|a| sets().any(|b| a & b == 0)), "{count} voters");
        }
    }

    /// The largest number of old or new voters. It is lower under Miri, which is much slower.
    const VOTERS_MAX: u32 = if cfg!(miri) { 3 } else { 5 };

    /// Pairs of old and new voters, as bit sets: one pair for each combination of old size, new size and overlap.
    fn halves() -> impl Iterator<Item = (u32, u32)> {
        let counts = |(old, new): (u32, u32)| (0..=old.min(new)).map(move |both| (old, new, both));
        let sizes = (1..=VOTERS_MAX).flat_map(|old| (1..=VOTERS_MAX).map(move |new| (old, new)));
        sizes.flat_map(counts).map(|(old, new, both)| {
            let bits = |from: u32, count: u32| ((1_u32 << count) - 1) << from;
            (bits(0, old), bits(old - both, new))
        })
    }

    #[test]
    fn a_joint_quorum_is_a_majority_of_each_half_for_all_halves_of_up_to_five_voters() {
        let majority_of = |half: u32, servers: u32| (half & servers).count_ones() * 2 > half.count_ones();
        for (old, new) in halves() {
            let configuration = joint(old, new);
            for servers in 0..1_u32 << (2 * VOTERS_MAX) {
                let expected = majority_of(old, servers) && majority_of(new, servers);
                assert_eq!(is_quorum(&configuration, servers), expected, "{old:b} to {new:b}: {servers:b}");
                // The servers outside a joint quorum are a majority of neither the old nor the new voters. So the
                // quorum overlaps every old majority and every new majority.
                if expected {
                    assert!(!majority_of(old, !servers) && !majority_of(new, !servers));
                }
            }
        }
    }

    #[test]
    fn the_value_of_a_joint_quorum_is_right_for_up_to_five_old_and_new_voters() {
        for (old, new) in halves() {
            let configuration = joint(old, new);
            let servers = (old | new).count_ones();
            // Try every way to give each server a value from 0 to 2. With over seven servers, or under Miri, use only 0
            // and 1, to keep the test fast.
            let positions: u64 = if servers <= 7 && !cfg!(miri) { 3 } else { 2 };
            for code in 0..positions.pow(servers) {
                let reached = |id: ServerId| code / positions.pow(id.0 - 1) % positions;
                let at_least = |number| {
                    (0..servers).filter(|&at| reached(ServerId(at + 1)) >= number).fold(0, |set, at| set | 1 << at)
                };
                let expected = (0..positions).rev().find(|&number| is_quorum(&configuration, at_least(number)));
                assert_eq!(Some(configuration.reached_by_quorum(reached)), expected, "{old:b} to {new:b}: {code}");
            }
        }
    }

    #[test]
    fn the_value_of_a_quorum_is_right_for_up_to_five_voters() {
        for count in 1..=VOTERS_MAX {
            let configuration = of(count);
            for code in 0..4_u64.pow(count) {
                let reached = |id: ServerId| code / 4_u64.pow(id.0 - 1) % 4;
                let holders = |number| configuration.voters().iter().filter(|&&id| reached(id) >= number).count();
                let expected = (0..4).rev().find(|&number| holders(number) > count as usize / 2).unwrap();
                assert_eq!(configuration.reached_by_quorum(reached), expected, "{count} voters, positions {code}");
            }
        }
    }

    #[test]
    fn a_configuration_has_each_server_once_in_order() {
        let configuration = Configuration::new([3, 1, 2].map(ServerId), [5, 4].map(ServerId)).unwrap();
        assert_eq!(configuration.voters(), [1, 2, 3].map(ServerId));
        assert_eq!(configuration.members(), [1, 2, 3, 4, 5].map(ServerId));
        assert!(configuration.is_voter(ServerId(3)) && !configuration.is_voter(ServerId(4)));
        assert!(configuration.is_member(ServerId(4)) && !configuration.is_member(ServerId(6)));
        assert_eq!(Configuration::of_voters(vec![]), Err(InvalidConfiguration::Empty));
        let twice = Configuration::of_voters([1, 2, 1].map(ServerId)).unwrap_err();
        assert_eq!(twice.to_string(), "S1 occurs twice in the configuration; expected each server once");
        let both = Configuration::new([1, 2].map(ServerId), [2].map(ServerId)).unwrap_err();
        assert_eq!(both.to_string(), "S2 is both a voter and a learner; expected one role");
    }

    #[test]
    fn the_unknown_configuration_has_no_quorum() {
        let unknown = Configuration::unknown();
        assert!(!unknown.tally(|_| true).reached() && !unknown.is_voter(ServerId(1)));
        assert_eq!(unknown.reached_by_quorum(|_| 9), 0);
    }

    #[test]
    fn a_configuration_is_removed_by_truncation_and_survives_compaction() {
        let [start, first, second] = [1, 2, 3].map(|count| Arc::new(of(count)));
        let mut configurations = Configurations::starting_with(start.clone());
        configurations.push(Index(4), first.clone());
        configurations.push(Index(7), second.clone());
        assert_eq!(configurations.latest(), (Index(7), &second));
        assert_eq!([3, 4, 6].map(|at| configurations.at(Index(at)).1.clone()), [start, first.clone(), first.clone()]);
        assert!(configurations.truncate(Index(7)) && !configurations.truncate(Index(5)));
        assert_eq!(configurations.latest(), (Index(4), &first));
        configurations.compact(Index(5));
        assert_eq!(configurations.latest(), (Index::ZERO, &first));
    }
}
