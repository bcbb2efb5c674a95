//! How large a cluster is. Unless a line states that, any number of logs can be missing.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::ServerId;

use super::Place;
use crate::trace::convert::details;
use crate::trace::{Format, ServerRole, Statement, Trace};

/// The sizes of a majority that the lines state, with their positions. `None` marks a change to an unknown size.
pub(super) struct Majorities {
    stated: Vec<(usize, Option<usize>)>,
    servers: usize,
}

#[derive(Clone, Copy)]
pub(super) struct Size {
    /// There are at most so many servers.
    pub(super) servers: usize,
    /// Without so many of them, no majority remains.
    pub(super) blocking: usize,
}

impl Majorities {
    pub(super) fn of(trace: &Trace, is_log: bool) -> Self {
        let servers = trace.header.servers as usize;
        let mut stated = if is_log { Vec::new() } else { vec![(0, Some(servers / 2 + 1))] };
        let mut votes = BTreeMap::<ServerId, BTreeSet<ServerId>>::new();
        for line in &trace.statements {
            let mut majority = None;
            match line.statement {
                Statement::Became(ServerRole::Candidate, _) => _ = votes.insert(line.writer, [line.writer].into()),
                Statement::VoteFrom(voter, _) => _ = votes.get_mut(&line.writer).map(|votes| votes.insert(voter)),
                // A candidate wins as soon as it has a majority.
                Statement::Became(ServerRole::Leader, _) => {
                    majority = votes.remove(&line.writer).map(|votes| votes.len()).filter(|&count| count > 1);
                }
                Statement::Clue(..) | Statement::Proves(..) => continue,
                _ => {}
            }
            let majority = trace.text(line.position).and_then(majority_in).or(majority);
            // A server of hashicorp/raft that starts without members joins the cluster. Only the leader logs the change.
            let joins = trace.format == Format::Hashicorp && matches!(line.statement, Statement::Started(_));
            if majority.is_some() || (joins && !stated.is_empty()) {
                stated.push((line.position, majority));
            }
        }
        // Only the first and the last of equal statements matter.
        let ends = stated.chunk_by(|one, other| one.1 == other.1).flat_map(|same| [same[0], same[same.len() - 1]]);
        Self { stated: ends.collect(), servers }
    }

    /// The members can change, so this allows for all statements around a time.
    pub(super) fn between(&self, from: Place, to: Place) -> Option<Size> {
        let first = self.stated.partition_point(|&(position, _)| position <= from.position).saturating_sub(1);
        let last = self.stated.partition_point(|&(position, _)| position < to.position);
        let around = || self.stated.iter().take(last + 1).skip(first).map(|&(_, majority)| majority);
        // `None` is less than any size.
        let least = around().min()??;
        let servers = self.servers.max(2 * around().max()?? - 1);
        Some(Size { servers, blocking: servers + 1 - least })
    }
}

fn majority_in(text: &str) -> Option<usize> {
    if let Some((_, rest)) = text.split_once("lection won") {
        let (_, rest) = rest.split_once("ally")?;
        let tally: u8 = rest.split(|it: char| !it.is_ascii_digit()).find(|word| !word.is_empty())?.parse().ok()?;
        return (tally > 0).then_some(tally.into());
    }
    let voters = details::voters(text).map_or_else(|| text.matches("Suffrage:Voter").count(), |ids| ids.len());
    (voters > 0).then_some(voters / 2 + 1)
}
