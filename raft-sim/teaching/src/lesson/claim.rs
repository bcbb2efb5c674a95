//! Parses a step's goal, and the claim of each answer: the condition under which that answer is true.

use raft_core::ServerId;
use raft_sim_world::explore::{Expression, Goal, Replay};
use raft_sim_world::internal::{Scope, quoted};
use raft_sim_world::{InitialEntry, InitialRun, InitialServer, Scenario};

use super::document::{Field, words};
use super::laboratory::Condition;
use super::point::server_named;
use super::{Result, error};
use crate::solve::impossible_start;

#[derive(Clone, Debug)]
pub(super) enum Claim {
    State(Expression),
    /// A condition whose truth does not depend on the run. If it names an impossible log, the string gives the reason.
    Decided(bool, Option<String>),
    Laboratory(Condition),
}

impl Claim {
    pub(super) fn parse(field: &Field, scene: &Scenario, in_laboratory: bool) -> Result<Self> {
        if in_laboratory {
            condition(field).map(Self::Laboratory)
        } else if field.value.contains("possible(") {
            possible_logs(field, scene)
        } else {
            goal(field, scene).map(Self::State)
        }
    }

    pub(super) fn holds(&self, run: &Replay) -> bool {
        match self {
            Self::State(expression) => run.holds(expression),
            Self::Decided(holds, _) => *holds,
            Self::Laboratory(condition) => condition.holds(None),
        }
    }
}

pub(super) fn condition(field: &Field) -> Result<Condition> {
    Condition::parse(&field.value).map_err(|wrong| error(field.line, &wrong.found, &wrong.expected))
}

/// Parses a goal: an expression, or a short form such as `commit of 3`.
pub(super) fn goal(field: &Field, scene: &Scenario) -> Result<Expression> {
    let named = Goal::NAMED.iter().find(|named| named.name == field.value);
    let text = match (field.value.parse(), field.value.strip_prefix("commit of ")) {
        (Ok(Goal::Violation), _) => "violated".into(),
        (Ok(Goal::Violates(property)), _) => format!("violated('{}')", property.name()),
        (_, Some(index)) => format!("committed >= {index}"),
        _ => named.map_or(field.value.as_str(), |named| named.text).into(),
    };
    expression(&field.with(&text), scene, Scope::Lesson { server: false, index: false })
}

pub(super) fn expression(field: &Field, scene: &Scenario, scope: Scope) -> Result<Expression> {
    let expression = Expression::parse_in(&field.value, scope).map_err(|wrong| {
        let found = format!("{} of {}", wrong.found.replace("cut off", "the end"), quoted(&field.value));
        error(field.line, &found, &wrong.expected)
    })?;
    let (named, servers) = (expression.servers_named(), scene.servers_with_added());
    if named > servers {
        return Err(error(field.line, &format!("S{named}"), &format!("a server of the scene, up to S{servers}")));
    }
    Ok(expression)
}

/// Reads `possible(S2: 1 1 2)`.
fn named_log(text: &str) -> Option<(ServerId, Vec<u32>)> {
    let (server, terms) = text.trim().strip_prefix("possible(")?.strip_suffix(')')?.split_once(':')?;
    let terms: Option<Vec<u32>> = words(terms).map(|term| term.parse().ok()).collect();
    Some((server_named(server.trim())?, terms?))
}

/// The terms of the log in a `possible(…)` claim, if the claim names exactly one log.
pub(super) fn only_log(claim: &Field) -> Option<Vec<u32>> {
    let text = claim.value.trim();
    named_log(text.strip_prefix("not ").unwrap_or(text)).map(|(_, terms)| terms)
}

fn possible_logs(field: &Field, scene: &Scenario) -> Result<Claim> {
    let parse = |text: &str| named_log(text).filter(|(server, _)| server.0 <= scene.servers);
    let (mut holds, mut reason) = (true, None);
    for part in field.value.split(" and ") {
        let negated = part.trim().strip_prefix("not ");
        let invalid = || field.with(part).unexpected("a server of the scene and terms, as in possible(S2: 1 1 2)");
        let (server, terms) = parse(negated.unwrap_or(part)).ok_or_else(invalid)?;
        let refusal = refusal_of_log(scene, server, &terms);
        holds &= refusal.is_some() == negated.is_some();
        reason = reason.or(refusal);
    }
    Ok(Claim::Decided(holds, reason))
}

fn refusal_of_log(scene: &Scenario, server: ServerId, terms: &[u32]) -> Option<String> {
    let mut initial = scene.initial.clone().unwrap_or_default();
    // Erase the entries' commands. The claim gives only terms, so commands must not make two entries differ.
    for entry in initial.servers.iter_mut().flat_map(|server| &mut server.log).flat_map(|run| &mut run.entries) {
        if matches!(entry, InitialEntry::Value(_)) {
            *entry = InitialEntry::Nothing(1);
        }
    }
    let log = terms.iter().map(|&term| InitialRun { term: term.into(), entries: vec![InitialEntry::Nothing(1)] });
    initial.servers.retain(|other| other.server != server);
    initial.servers.push(InitialServer { server, log: log.collect(), ..InitialServer::default() });
    let scenario = Scenario { initial: Some(initial), ..scene.clone() };
    // The scenario's validation catches more than the solver, because it covers votes, snapshots and membership.
    let impossible = impossible_start(&scenario).map(|reason| reason.to_string());
    impossible.or_else(|| scenario.check().err().map(|wrong| wrong.to_string()))
}

/// The values that explain an expression's result, as in `leaders is 0, term is 2`.
pub(super) fn values(run: &Replay, expression: &Expression) -> String {
    let operands = run.operands(expression);
    operands.iter().map(|operand| format!("{} is {}", operand.name, operand.value)).collect::<Vec<_>>().join(", ")
}
