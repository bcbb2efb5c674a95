//! Rules that the stages teach, but whose omission only slows a cluster down. They give a note on a pass.
//!
//! No timer's name or length is assumed. Two runs with the same seed differ in one request, and their next elections are
//! compared.

use std::fmt;

use raft_core::{ServerId, Time};
use serde::Serialize;

use super::director::{ALL, Director, Rule};
use crate::hosted::program::{Outgoing, Program, ProgramError, Role};
use crate::hosted::search::Search;

const SEED: u64 = 1;
const CANDIDATE: u32 = 1;
const VOTER: u32 = 2;
/// The request is sent a quarter of the voter's timeout before its end.
const EARLY_DIVISOR: u64 = 4;
/// A server that polls may start its election a tenth of its timeout later, without having restarted the timer.
const DRIFT_DIVISOR: u64 = 10;

/// A harmless departure from Figure 2.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PassNote {
    /// Granting a vote does not restart the election timer.
    NoResetOnGrant,
    /// Refusing a vote restarts the election timer.
    ResetOnRefusal,
    /// A leader ignores a higher term in a reply.
    ReplyTermIgnored,
}

impl PassNote {
    /// Each note, with the number of the stage that teaches its rule.
    pub(super) const TAUGHT: [(Self, usize); 3] =
        [(Self::NoResetOnGrant, 2), (Self::ResetOnRefusal, 2), (Self::ReplyTermIgnored, 4)];

    pub(super) fn applies(self, program: &mut dyn Program, search: &Search) -> Result<bool, ProgramError> {
        Ok(match self {
            Self::NoResetOnGrant => elections(program, search, true)?.is_some_and(|(due, actual)| actual == due),
            Self::ResetOnRefusal => {
                elections(program, search, false)?.is_some_and(|(due, actual)| actual.0 > due.0 + due.0 / DRIFT_DIVISOR)
            }
            Self::ReplyTermIgnored => Director::probe(program, search, SEED, leads_after_refusal)?.unwrap_or(false),
        })
    }
}

/// The times of the voter's election without a request, and with one shortly before it. `None` if the voter did not
/// answer as wanted.
fn elections(program: &mut dyn Program, search: &Search, grants: bool) -> Result<Option<(Time, Time)>, ProgramError> {
    let prepare = |d: &mut Director<'_>| {
        d.split(&[&[CANDIDATE, VOTER]]);
        d.clocks(&[VOTER]);
        d.rule = Some(Rule::Drop(|from, _| from == VOTER));
        if !grants {
            // It has voted for itself in the candidate's term.
            d.time_out(VOTER);
        }
    };
    let undisturbed = Director::probe(program, search, SEED, |d| {
        prepare(d);
        d.next_message(VOTER).map(|(at, _)| at)
    })?;
    let Some(due) = undisturbed.flatten() else { return Ok(None) };
    let disturbed = Director::probe(program, search, SEED, |d| {
        prepare(d);
        d.wait_until(Time(due.0 - due.0 / EARLY_DIVISOR));
        d.time_out(CANDIDATE);
        let term = d.server(VOTER).term;
        let (_, answer) = d.next_message(VOTER)?;
        let has_refused = is_refusal(&answer) && d.server(VOTER).term == term;
        let is_wanted = if grants { answer.vote == Some(ServerId(CANDIDATE)) } else { has_refused };
        let (election, _) = d.next_message(VOTER).filter(|_| is_wanted)?;
        Some((due, election))
    })?;
    Ok(disturbed.flatten())
}

fn leads_after_refusal(d: &mut Director<'_>) -> bool {
    d.elect(1, ALL);
    d.settle();
    d.time_out_unheard(2);
    let is_refused = d.next_message(2).is_some_and(|(_, answer)| is_refusal(&answer) && answer.to.0 == 1);
    d.round();
    is_refused && d.server(1).role == Role::Leader && d.server(1).term < d.server(2).term
}

fn is_refusal(message: &Outgoing) -> bool {
    message.accepts == Some(false)
}

impl fmt::Display for PassNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoResetOnGrant => {
                "S2 granted a vote without restarting its election timer. It can then disturb the candidate that it chose."
            }
            Self::ResetOnRefusal => {
                "S2 restarted its election timer when it refused a vote. A candidate that cannot win then delays one that can."
            }
            Self::ReplyTermIgnored => {
                "S1 stayed leader after a reply with a higher term. It then accepts commands that it may never commit."
            }
        })
    }
}
