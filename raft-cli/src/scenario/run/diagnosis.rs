//! The details of `raft-sim run`'s result: refused inputs, unanswered requests, lost quorums and warnings.

use std::collections::BTreeMap;
use std::io::{self, Write};

use raft_core::{Index, ServerId, Tally, Term, Time};
use raft_sim::{Node, RefusedInput, UnansweredRequests, World};
use serde::Serialize;

use crate::scenario::run::milliseconds;
use crate::shared::output::counted;

/// The details of a run's result. docs/run.md documents the fields.
#[derive(Serialize, Debug)]
pub(crate) struct Diagnosis<'a> {
    #[serde(skip)]
    now: Time,
    inputs_refused: usize,
    first_refused_input: Option<&'a RefusedInput>,
    inputs_not_reached: usize,
    unanswered_requests: UnansweredRequests,
    majority_can_communicate: bool,
    connected_voters: Option<Tally>,
    voters_connected_to_leader: Option<Tally>,
    warnings: Vec<Warning>,
    continued_after_violation: Option<Continued<'a>>,
}

#[derive(Serialize, Debug)]
struct Warning {
    kind: &'static str,
    text: String,
}

/// The final state of a run that continued after a violation.
#[derive(Serialize, Debug)]
struct Continued<'a> {
    since_us: Time,
    servers: Vec<ServerState<'a>>,
}

#[derive(Serialize, Debug)]
struct ServerState<'a> {
    server: ServerId,
    leads: bool,
    term: Term,
    applied: Index,
    values: BTreeMap<&'a str, &'a str>,
}

impl<'a> ServerState<'a> {
    fn of(node: &'a Node) -> Option<Self> {
        node.server().map(|server| Self {
            server: server.id(),
            leads: server.is_leader(),
            term: server.current_term(),
            applied: server.last_applied(),
            values: node.store().values().iter().map(|(key, value)| (key.as_str(), value.as_str())).collect(),
        })
    }
}

impl<'a> Diagnosis<'a> {
    pub(crate) fn of(world: &'a World) -> Self {
        let connected_voters = world.connected_voters();
        Self {
            now: world.now(),
            inputs_refused: world.inputs_refused(),
            first_refused_input: world.first_refused_input(),
            inputs_not_reached: world.inputs_not_reached(),
            unanswered_requests: world.unanswered_requests(),
            majority_can_communicate: connected_voters.is_some_and(Tally::reached),
            connected_voters,
            voters_connected_to_leader: world.voters_connected_to_leader(),
            warnings: warnings(world),
            continued_after_violation: world.violation().filter(|_| !world.is_stopped()).map(|violation| Continued {
                since_us: violation.at,
                servers: world.servers().iter().filter_map(ServerState::of).collect(),
            }),
        }
    }

    /// Writes one line per finding, and nothing if there is none.
    pub(crate) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        if let Some(RefusedInput { at, kind, reason, .. }) = self.first_refused_input {
            let (inputs, at) = (counted(self.inputs_refused as u64, "input"), milliseconds(at.0));
            writeln!(out, "inputs       {inputs} refused; first: {kind} at {at} ms: {reason}")?;
        }
        if self.inputs_not_reached > 0 {
            let inputs = counted(self.inputs_not_reached as u64, "input");
            writeln!(out, "inputs       {inputs} not reached before the run ended")?;
        }
        let UnansweredRequests { waiting, since, abandoned, .. } = self.unanswered_requests;
        if let Some(since) = since {
            let requests = counted(waiting as u64, "request");
            let (since, wait) = (milliseconds(since.0), milliseconds(self.now.since(since)));
            writeln!(out, "requests     {requests} unanswered since {since} ms (longest wait: {wait} ms)")?;
        }
        if abandoned > 0 {
            writeln!(out, "requests     {} ended without an answer", counted(abandoned, "request"))?;
        }
        if !self.majority_can_communicate {
            let detail = self.connected_voters.map_or_else(|| "no member is up".to_owned(), describe);
            writeln!(out, "quorum       no majority of the voters can communicate ({detail})")?;
        } else if let Some(tally) = self.voters_connected_to_leader.filter(|tally| !tally.reached()) {
            writeln!(out, "quorum       the leader cannot reach a majority of the voters ({})", describe(tally))?;
        }
        for Warning { text, .. } in &self.warnings {
            writeln!(out, "warning      {text}")?;
        }
        if let Some(Continued { since_us, servers }) = &self.continued_after_violation {
            let since = milliseconds(since_us.0);
            writeln!(out, "continued    after the violation at {since} ms, without further checks; final state:")?;
            for ServerState { server, leads, term, applied, values } in servers {
                let (role, values) = (if *leads { "leader " } else { "" }, serde_json::to_string(values)?);
                writeln!(out, "             {server}: {role}in term {term}, applied up to index {applied}, {values}")?;
            }
        }
        Ok(())
    }
}

fn warnings(world: &World) -> Vec<Warning> {
    let obstacles = world.obstacles().into_iter().map(|one| Warning { kind: one.kind(), text: one.to_string() });
    let undecided = world.linearizability().undecided_since_us.map(|since| {
        let since = milliseconds(since.0);
        let text = format!("linearizability is undecided: the search reached its limit, first at {since} ms");
        Warning { kind: "linearizability_undecided", text }
    });
    obstacles.chain(undecided).collect()
}

fn describe(Tally { voters, old }: Tally) -> String {
    let new = format!("{} connected, {} needed", voters.have, voters.needed);
    match old {
        Some(old) => format!("new voters: {new}; old voters: {} connected, {} needed", old.have, old.needed),
        None => new,
    }
}
