//! The few logs that matter to a search, and sets of them as bit masks.

use crate::solve::logs::{Log, rank};

/// A set of logs, as a bit mask over their indexes in a `Tree`.
pub(super) type Set = u128;

/// Logs that satisfy Log Matching, from the least to the most up to date.
pub(super) struct Tree {
    pub(super) logs: Vec<Log>,
    /// The prefixes of each log, including itself.
    pub(super) prefixes: Vec<Set>,
}

pub(super) const fn only(log: usize) -> Set {
    1 << log
}

/// The set of logs that are no more up to date than `log`. Their holders would vote for a candidate with `log`.
pub(super) const fn up_to(log: usize) -> Set {
    Set::MAX >> (Set::BITS as usize - 1 - log)
}

pub(super) const fn newest(set: Set) -> usize {
    set.ilog2() as usize
}

/// The members of a set, newest first.
pub(super) fn members(mut set: Set) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let log = (set != 0).then(|| newest(set))?;
        set ^= only(log);
        Some(log)
    })
}

impl Tree {
    /// Builds the tree. Returns `None` if there are more logs than a `Set` has bits.
    pub(super) fn new(mut logs: Vec<Log>) -> Option<Self> {
        logs.sort_unstable_by_key(|log| rank(log));
        logs.dedup();
        if logs.len() > Set::BITS as usize {
            return None;
        }
        let prefixes_of = |log: &Log| (0..logs.len()).filter(|&at| log.starts_with(&logs[at])).map(only).sum();
        Some(Self { prefixes: logs.iter().map(prefixes_of).collect(), logs })
    }

    /// The index of a log, which must be in the tree.
    pub(super) fn place(&self, log: &[u32]) -> usize {
        self.logs.partition_point(|other| rank(other) < rank(log))
    }

    /// The logs in `set` that are not a prefix of another log in `set`.
    pub(super) fn tips(&self, mut set: Set) -> Set {
        let mut tips = 0;
        while set != 0 {
            let tip = newest(set);
            tips |= only(tip);
            set &= !self.prefixes[tip];
        }
        tips
    }

    /// The logs that a follower can have after a leader with the log `top` has replicated to it. `set` has the logs
    /// that the follower can have before. It can keep its log, or receive any prefix of `top` that it lacks.
    pub(super) fn after_leader(&self, set: Set, top: usize) -> Set {
        let (mut rest, mut held) = (set, self.prefixes[top]);
        while rest != 0 && held & !set != 0 {
            held &= self.prefixes[rest.trailing_zeros() as usize];
            rest &= rest - 1;
        }
        set | (self.prefixes[top] & !held)
    }
}

/// The subsets with `size` items. Subsets of the earlier items come first.
pub(super) fn subsets(items: &[usize], size: usize) -> impl Iterator<Item = impl Iterator<Item = usize> + Clone> {
    let masks = (0..1_u32 << items.len()).filter(move |mask| mask.count_ones() as usize == size);
    masks.map(move |mask| (0..items.len()).filter(move |at| mask >> at & 1 == 1).map(move |at| items[at]))
}
