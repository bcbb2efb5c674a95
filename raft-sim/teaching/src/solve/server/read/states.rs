//! Converts the parsed rows to the servers' initial states for the steps.
//!
//! A sender needs no row unless a step counts a majority. A repaired follower may omit its term, which is then assumed
//! not to exceed the leader's.

use crate::solve::rows::Vote;
use crate::solve::server::{Action, Case, ServerRole, ServerState, Step, StepsError, StepsProblem};
use crate::solve::{Row, SERVERS_MAX};

pub(in crate::solve::server) struct TypedCase {
    pub(in crate::solve::server) case: Case,
    pub(in crate::solve::server) rows: Vec<Row>,
    /// The repaired followers whose rows give no term, and which were given their leader's term.
    pub(in crate::solve::server) without_term: Vec<u32>,
}

pub(super) fn case(mut rows: Vec<(Row, Vote)>, steps: Vec<Step>) -> Result<TypedCase, StepsError> {
    rows.resize(cluster_size(&rows, &steps)?, Default::default());
    let (mut servers, mut without_term) = (Vec::new(), Vec::new());
    for (server, (row, vote)) in (1..).zip(&rows) {
        check_label(server, row)?;
        let is_repaired = |step: &Step| step.action == Action::Repairs { follower: server };
        let first_step = steps.iter().find(|step| step.server == server || is_repaired(step));
        if row.down && first_step.is_some_and(|step| step.action != Action::Restarts) {
            return Err(StepsProblem::Down.of_server(server));
        }
        let mut term = row.term;
        // A repaired follower without a term gets the leader's. Any term up to the leader's gives the same repair.
        if term.is_none()
            && *vote == Vote::default()
            && let Some(repair) = first_step.filter(|step| is_repaired(step))
        {
            let leaders_term = rows[repair.server as usize - 1].0.term;
            term = leaders_term.filter(|leaders| row.log.iter().flatten().all(|entry| entry <= leaders));
            without_term.push(server);
        }
        let role = match (row.leader, vote.is_candidate) {
            (false, false) => ServerRole::Follower,
            (true, false) if vote.voted != Some(None) => ServerRole::Leader,
            (false, true) if vote.voted != Some(None) => ServerRole::Candidate,
            _ => return Err(StepsProblem::Role.of_server(server)),
        };
        let (voted, commit) = (vote.voted.flatten(), row.commit);
        let state = |(log, term)| ServerState { role, term, voted, log, commit, ..ServerState::default() };
        servers.push(row.log.clone().zip(term).map(state));
    }
    Ok(TypedCase { case: Case { servers, steps }, rows: rows.into_iter().map(|(row, _)| row).collect(), without_term })
}

/// The number of servers: one per row. Steps and votes may name further servers, if no step depends on a majority.
fn cluster_size(rows: &[(Row, Vote)], steps: &[Step]) -> Result<usize, StepsError> {
    let needs_no_majority =
        |step: &Step| step.action.is_request() || matches!(step.action, Action::Restarts | Action::Failure { .. });
    let at_most = if steps.iter().all(needs_no_majority) { SERVERS_MAX } else { rows.len() };
    let in_steps = steps.iter().flat_map(|step| [Some(step.server), step.action.peer()]);
    let mut size = rows.len();
    for server in in_steps.chain(rows.iter().map(|(_, vote)| vote.voted.flatten())).flatten() {
        if !(1..=at_most).contains(&(server as usize)) {
            return Err(StepsProblem::NoSuchServer { servers: rows.len() }.of_server(server));
        }
        size = size.max(server as usize);
    }
    Ok(size)
}

/// Rejects a row whose label has a number other than `server`. If the first row is `S0`, a step's `S1` is ambiguous.
fn check_label(server: u32, row: &Row) -> Result<(), StepsError> {
    let Some(label) = &row.label else { return Ok(()) };
    match label.trim_start_matches(|c: char| !c.is_ascii_digit()).parse::<u32>() {
        Ok(number) if number != server => Err(StepsProblem::Numbering.about(label)),
        _ => Ok(()),
    }
}
