//! The part of `raft-sim run`'s result that the verdict does not show: what was not done, and why.

use std::collections::BTreeMap;
use std::io::{self, Write};

use raft_core::{Flow, Index, Role, ServerId, Tally, Term, Time};
use raft_sim::{Node, RefusedInput, UnansweredRequests, World};
use serde::Serialize;

use crate::run::milliseconds;

/// The fields are documented in docs/run.md.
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

/// The end of a run that continued after a violation.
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
    let mut warnings = Vec::from_iter(no_progress(world).map(|text| Warning { kind: "no_progress", text }));
    if world.options().pre_vote && !world.options().check_quorum {
        let text = "pre_vote is on without check_quorum: a leader that reaches only a minority can block elections \
            indefinitely. Turn on check_quorum too.";
        warnings.push(Warning { kind: "pre_vote_without_check_quorum", text: text.to_owned() });
    }
    if let Some(since) = world.linearizability().undecided_since_us {
        let since = milliseconds(since.0);
        let text = format!("linearizability is undecided: the search reached its limit, first at {since} ms");
        warnings.push(Warning { kind: "linearizability_undecided", text });
    }
    warnings.extend(no_leader(world).map(|text| Warning { kind: "no_leader", text }));
    if let Some((at, to)) = world.last_aborted_transfer() {
        let (transfers, at) = (counted(world.transfers_aborted(), "leadership transfer"), milliseconds(at.0));
        let text = format!("{transfers} timed out; last: to {to}, at {at} ms");
        warnings.push(Warning { kind: "transfer_aborted", text });
    }
    let lagging = world.servers().iter().filter_map(|node| lagging_follower(world, node));
    warnings.extend(lagging.map(|text| Warning { kind: "lagging_follower", text }));
    warnings
}

/// Reports a majority that can communicate, but has had no leader for several election timeouts.
fn no_leader(world: &World) -> Option<String> {
    /// A shorter time can be an ordinary election with split votes.
    const TIMEOUTS_MIN: u64 = 8;
    let since = world.without_leader_since().filter(|_| world.connected_voters().is_some_and(Tally::reached))?;
    let duration_us = world.now().since(since);
    (duration_us / TIMEOUTS_MIN > world.options().election_timeout_us_max)
        .then(|| format!("no leader for {} ms, since {} ms", milliseconds(duration_us), milliseconds(since.0)))
}

/// Reports a running follower that needs entries which the leader has replaced by a snapshot.
fn lagging_follower(world: &World, node: &Node) -> Option<String> {
    /// Fewer snapshots in a row can be an ordinary recovery.
    const LOOP_MIN: u32 = 3;
    let (leader, follower) = (world.leader()?, node.server().filter(|_| !node.is_paused())?);
    let Role::Leader(leading) = leader.role() else { return None };
    let progress = leading.followers.iter().find(|progress| progress.id == follower.id())?;
    let behind = leader.commit_index().0.checked_sub(follower.commit_index().0).filter(|&entries| entries > 0)?;
    let why = match world.snapshots_in_a_row(follower.id()) {
        count @ LOOP_MIN.. => format!(
            "It has installed {count} snapshots in a row: the leader compacts its log again before each one arrives. \
            Raise snapshot_every or snapshot_chunk_bytes."
        ),
        _ if matches!(progress.flow, Flow::Snapshot { .. }) => "It waits for a snapshot.".to_owned(),
        _ => return None,
    };
    Some(format!("{} is behind the leader's commit index by {behind}. {why}", follower.id()))
}

/// Says so if a majority can communicate, but most terms end without a leader or no leader commits anything.
fn no_progress(world: &World) -> Option<String> {
    /// Fewer failed terms than this can be chance.
    const TERMS_MIN: u64 = 8;
    let options = world.options();
    let terms = world.servers().iter().map(|node| node.durable().current_term.0).max()?;
    let initial = world.scenario().initial.iter().flat_map(|it| &it.servers).filter_map(|it| it.term).max();
    let (won, waits) = (world.elections_won(), world.unanswered_requests().waiting > 0);
    let lost = terms.saturating_sub(initial.unwrap_or(0) + won);
    let symptom = match (won, world.commits()) {
        _ if !world.connected_voters()?.reached() => return None,
        (0, _) if lost >= TERMS_MIN => format!("{lost} terms ended without a winner"),
        (TERMS_MIN.., 0) if waits => format!("{won} leaders were elected, and each was replaced before it committed"),
        _ => return None,
    };
    let (shortest, longest) = (options.election_timeout_us_min, options.election_timeout_us_max);
    let round_trip = options.delay_us_min + options.delay_us_max;
    let save = options.disk_us_min.midpoint(options.disk_us_max);
    let cause = if round_trip > shortest {
        let (round_trip, shortest) = (milliseconds(round_trip), milliseconds(shortest));
        format!(" A round trip takes about {round_trip} ms, but a server may time out after {shortest} ms.")
    } else if round_trip + save > shortest {
        let (reply, shortest) = (milliseconds(round_trip + save), milliseconds(shortest));
        format!(" A round trip and a save take about {reply} ms, but a server may time out after {shortest} ms.")
    } else if longest - shortest < options.delay_us_min {
        " The election timeouts differ by less than a message takes, so the candidates split the votes.".to_owned()
    } else {
        String::new()
    };
    Some(format!("no progress: {symptom}.{cause}"))
}

fn describe(Tally { voters, old }: Tally) -> String {
    let new = format!("{} connected, {} needed", voters.have, voters.needed);
    match old {
        Some(old) => format!("new voters: {new}; old voters: {} connected, {} needed", old.have, old.needed),
        None => new,
    }
}

fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
