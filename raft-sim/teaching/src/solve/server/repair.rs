//! A leader brings one follower's log up to date.
//!
//! If raft-core drops one of the repair's messages, the answer shows only the reason.

use std::collections::VecDeque;

use raft_core::{Body, Input, Rejected};
use serde::Serialize;

use super::machine::{Machine, reply_of};
use super::{ServerRole, ServerState, StepsError, StepsProblem};

/// A bound on the messages of one repair. With all rules enabled, a repair needs far fewer.
const MESSAGES_MAX: usize = 10_000;

/// Each prevLogIndex that a leader tries, up to the first that the follower accepts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Repair {
    /// The attempts as in Figure 2, where each refusal lowers nextIndex by one.
    pub one_by_one: Vec<u32>,
    /// The attempts as in raft-core, where each refusal skips a whole term, or all entries that the follower lacks.
    pub by_term: Vec<u32>,
    /// The follower's log after the repair.
    pub log: Vec<u32>,
    /// The follower's log before the repair.
    pub log_before: Vec<u32>,
}

fn agree_at(leader: &ServerState, follower: &ServerState, index: u32) -> bool {
    (index as usize).checked_sub(1).is_none_or(|at| leader.log.get(at) == follower.log.get(at))
}

/// The prevLogIndex values that the leader tries according to Figure 2.
pub(super) fn one_by_one(leader: &Machine, follower: &Machine) -> Result<Vec<u32>, StepsError> {
    let (own, other) = (leader.state(), follower.state());
    if own.role != ServerRole::Leader {
        return Err(StepsProblem::NotLeader.of_server(leader.id().0));
    }
    let match_index = own.match_index[follower.id().0 as usize - 1];
    // The first prevLogIndex is nextIndex - 1: matchIndex after a successful reply, or else the leader's last index.
    let first = if match_index > 0 { match_index } else { own.log.len() as u32 };
    if other.term > own.term {
        return Ok(vec![first]);
    }
    if !agree_at(&own, &other, match_index) {
        return Err(StepsProblem::FalseMatch { match_index }.of_server(follower.id().0));
    }
    let accepted = (0..=first).rfind(|&index| agree_at(&own, &other, index)).unwrap_or(0);
    Ok((accepted..=first).rev().collect())
}

/// Runs a repair on raft-core: starts with a heartbeat, and delivers all messages between the two servers in order.
pub(super) fn run(leader: &mut Machine, follower: &mut Machine, one_by_one: Vec<u32>) -> Result<Repair, Rejected> {
    let log_before = follower.state().log;
    let mut in_flight = VecDeque::from(leader.input(Input::Heartbeat)?);
    let (mut by_term, mut has_matched) = (Vec::new(), false);
    for _ in 0..MESSAGES_MAX {
        let Some(message) = in_flight.pop_front() else { break };
        if message.to != follower.id() {
            continue;
        }
        if !has_matched && let Body::AppendEntries { prev_log_index, .. } = message.body {
            by_term.push(prev_log_index.0 as u32);
        }
        for reply in follower.input(Input::Receive(message))? {
            has_matched |= reply_of(&reply).is_some_and(|reply| reply.ok);
            in_flight.extend(leader.input(Input::Receive(reply))?);
        }
    }
    follower.events.clear();
    Ok(Repair { one_by_one, by_term, log: follower.state().log, log_before })
}
