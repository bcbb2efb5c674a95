//! The parts of the page that a lesson highlights and that a student picks.

use raft_core::{Index, ServerId};
use raft_sim_world::explore::{Expression, Replay, Unmet};
use raft_sim_world::format::value::{FieldError, ValueTree};
use raft_sim_world::internal::{Object, Read, Scope, log_of, quoted, read};
use raft_sim_world::{Node, Scenario, World};
use serde::Serialize;

use super::document::{Field, words};
use super::{Lesson, Result, at_most, claim};

/// The maximum number of entries in a range such as `S1.2-4`, and in a log from which the student picks entries.
const ENTRIES_MAX: usize = 60;

/// A part of the page that can be highlighted or picked. A `server` of `None` means all servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // The names are those of docs/lesson-format.md.
pub enum Point {
    Server { server: ServerId },
    Entry { server: ServerId, index: u64 },
    Index { index: u64 },
    Link { from: ServerId, to: ServerId },
    Vote { server: Option<ServerId> },
    Timer { server: Option<ServerId> },
    Term { server: Option<ServerId> },
    Commit { server: Option<ServerId> },
}

/// The kind of thing that a student picks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PickKind {
    /// Servers.
    Server,
    /// Entries in one server's log.
    Entry,
    /// Log indexes, across all servers.
    Index,
}

/// What a student must pick on the page to finish a task.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct PickRule {
    /// The kind of thing to pick.
    pub kind: PickKind,
    /// Whether all correct picks are needed. Otherwise any one is enough.
    pub all: bool,
}

/// The result of a student's picks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct PickVerdict {
    /// Whether the task is done.
    pub done: bool,
    /// The student's wrong picks: those that do not meet the task's condition.
    pub extra: Vec<Point>,
    /// The number of picks that are still needed.
    pub missing: usize,
    /// The part of the condition that the last wrong pick fails.
    pub reason: Option<Unmet>,
}

#[derive(Clone, Debug)]
pub(super) struct Pick {
    pub(super) rule: PickRule,
    condition: Expression,
}

pub(super) fn server_named(name: &str) -> Option<ServerId> {
    name.strip_prefix('S')?.parse().ok().filter(|&id| id > 0).map(ServerId)
}

/// Parses a list of page parts to highlight, such as `S1 S2.3 timer`. Each comes with the word that named it.
pub(super) fn parse_points(field: &Field) -> Result<Vec<(Field, Point)>> {
    let (mut points, mut words) = (Vec::new(), words(&field.value));
    while let Some(word) = words.next() {
        let word = field.with(&[word, if word == "index" { words.next().unwrap_or("") } else { "" }].join(" "));
        let expected = "something like S1, S1.2, S1.2-4, index 2, S1>S3, S1.vote, timer, term or commit";
        let named = points_named(&word.value).ok_or_else(|| word.unexpected(expected))?;
        points.extend(named.into_iter().map(|point| (word.clone(), point)));
    }
    Ok(points)
}

fn points_named(word: &str) -> Option<Vec<Point>> {
    let indexes = |text: &str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        let (first, last): (u64, u64) = (first.parse().ok()?, last.parse().ok()?);
        (last.checked_sub(first)? < ENTRIES_MAX as u64).then_some(first..=last)
    };
    if let Some(range) = word.strip_prefix("index ") {
        return Some(indexes(range)?.map(|index| Point::Index { index }).collect());
    }
    if let Some((from, to)) = word.split_once('>') {
        return Some(vec![Point::Link { from: server_named(from)?, to: server_named(to)? }]);
    }
    let (server, part) = match word.split_once('.') {
        Some((server, part)) => (Some(server_named(server)?), part),
        None => (None, word),
    };
    Some(match (server, part) {
        (_, "vote") => vec![Point::Vote { server }],
        (_, "timer") => vec![Point::Timer { server }],
        (_, "term") => vec![Point::Term { server }],
        (_, "commit") => vec![Point::Commit { server }],
        (Some(server), _) => indexes(part)?.map(|index| Point::Entry { server, index }).collect(),
        (None, _) => vec![Point::Server { server: server_named(part)? }],
    })
}

impl Point {
    /// Reads a list of picked servers, entries and indexes.
    ///
    /// # Errors
    /// Names the first invalid field.
    pub fn read_picks(value: ValueTree) -> Result<Vec<Self>, Box<FieldError>> {
        read("picks", value)
    }

    pub(super) fn exists(self, world: &World) -> bool {
        let any = |server: Option<ServerId>, has: &dyn Fn(&Node) -> bool| {
            world.servers().iter().any(|node| server.is_none_or(|id| id == node.id()) && has(node))
        };
        match self {
            Self::Server { server } => any(Some(server), &|_| true),
            Self::Entry { server, index } => any(Some(server), &|node| log_of(node).get(Index(index)).is_some()),
            Self::Index { index } => any(None, &|node| (1..=log_of(node).last_index().0).contains(&index)),
            Self::Link { from, to } => world.link(from, to).is_some(),
            Self::Term { server } | Self::Vote { server } => any(server, &|_| true),
            Self::Timer { server } => any(server, &|node| node.election_timer().is_some()),
            Self::Commit { server } => any(server, &Node::is_up),
        }
    }
}

impl Read for Point {
    fn read(found: ValueTree) -> Result<Self, Box<FieldError>> {
        let mut object = Object::of(found);
        let point = match object.need::<String>("kind").as_str() {
            "server" => Self::Server { server: object.need("server") },
            "entry" => Self::Entry { server: object.need("server"), index: object.need("index") },
            "index" => Self::Index { index: object.need("index") },
            other => return Err(FieldError::new("kind", quoted(other), "server, entry or index")),
        };
        object.finish().map(|()| point)
    }
}

impl Pick {
    pub(super) fn parse(field: &Field, scene: &Scenario) -> Result<Self> {
        let (name, condition) = field.value.split_once(" where ").unwrap_or_default();
        let kind = match name {
            "server" | "servers" => PickKind::Server,
            "entry" | "entries" => PickKind::Entry,
            "index" | "indexes" => PickKind::Index,
            _ => return Err(field.unexpected("servers, entries or indexes and a condition, as in servers where S.up")),
        };
        let scope = Scope::Lesson { server: kind != PickKind::Index, index: kind != PickKind::Server };
        let condition = claim::expression(&field.with(condition), scene, scope)?;
        Ok(Self { rule: PickRule { kind, all: name.ends_with('s') }, condition })
    }

    fn unmet(&self, point: Point, run: &Replay) -> Option<Unmet> {
        let (server, index) = match point {
            Point::Server { server } => (server, 0),
            Point::Entry { server, index } => (server, index),
            Point::Index { index } => (ServerId(0), index),
            _ => return None,
        };
        run.clone().unmet_for(&self.condition, server, index)
    }

    /// All servers, entries or indexes that meet the condition.
    pub(super) fn solutions(&self, line: usize, mut run: Replay) -> Result<Vec<Point>> {
        let mut candidates = Vec::new();
        for node in run.world().servers() {
            let (server, log) = (node.id(), log_of(node));
            if self.rule.kind == PickKind::Server {
                candidates.push((Point::Server { server }, server, 0));
                continue;
            }
            at_most(line, (log.last_index().0 - log.base().index.0) as usize, ENTRIES_MAX, "entries in a log")?;
            for index in log.base().index.0 + 1..=log.last_index().0 {
                let point = if self.rule.kind == PickKind::Entry {
                    Point::Entry { server, index }
                } else {
                    Point::Index { index }
                };
                if candidates.iter().all(|&(known, ..)| known != point) {
                    candidates.push((point, server, index));
                }
            }
        }
        candidates.retain(|&(_, server, index)| run.holds_for(&self.condition, server, index));
        Ok(candidates.into_iter().map(|(point, ..)| point).collect())
    }
}

impl Lesson {
    /// Judges a student's picks.
    pub fn pick(&self, step: usize, picks: &[Point]) -> Result<PickVerdict> {
        let (step, script) = self.step(step)?;
        let solutions = &script.plan.picks;
        let extra: Vec<_> = picks.iter().copied().filter(|pick| !solutions.contains(pick)).collect();
        let needed = if step.pick.as_ref().is_some_and(|pick| pick.rule.all) { solutions.len() } else { 1 };
        let missing = needed.saturating_sub(solutions.iter().filter(|solution| picks.contains(solution)).count());
        let reason =
            step.pick.as_ref().zip(extra.last()).and_then(|(pick, &point)| pick.unmet(point, &script.start.run));
        Ok(PickVerdict { done: extra.is_empty() && missing == 0, extra, missing, reason })
    }
}
