//! Compares the end of a student's run with the end of the scene's run, for which the step's text was written.
//!
//! Only the goal decides whether a task is done, so completion codes do not depend on texts. The text in the lesson's
//! original language decides only which of the two runs is shown.

use raft_core::{Index, Role, RoleName, Server, ServerId, Term};
use raft_sim_world::internal::{log_of, value_at};
use raft_sim_world::{Node, Property, World};

use super::definition::{Judged, Step};
use super::point::server_named;

/// Whether all servers have the same roles, terms and logs.
pub(super) fn is_alike(own: &World, scene: &World) -> bool {
    let summary = |node: &Node| {
        let entries = entries(node, &|_| true);
        (node.server().map(Server::is_leader), node.server().map(Server::current_term), log_of(node).last(), entries)
    };
    own.servers().iter().map(summary).eq(scene.servers().iter().map(summary))
}

/// Whether the student's run (`own`) and the author's (`scene`) agree on everything that the text after the step's goal
/// can refer to.
///
/// This covers the servers and commands that the text names, and the overall outcome. The rest may differ.
pub(super) fn fits_step_text(step: &Step, own: &World, scene: &World) -> bool {
    let text = outcome_text(step);
    text.is_empty() || Outcome::of(own, &text) == Outcome::of(scene, &text)
}

/// The text about the step's outcome: `then`, plus the question and answers unless they are judged at the start.
fn outcome_text(step: &Step) -> String {
    let section = &step.section;
    let mut fields: Vec<_> = section.get("then").into_iter().collect();
    if step.judged != Judged::Start {
        fields.extend(section.get("?"));
        fields.extend(section.answers.iter().flat_map(|answer| answer.reveal.iter().chain([&answer.text])));
    }
    fields.iter().map(|field| field.value.as_str()).collect::<Vec<_>>().join(" ")
}

#[derive(PartialEq)]
struct Outcome {
    named: Vec<NamedServer>,
    /// For each server, the commands in its log that the lesson step's text names, with their indexes.
    commands: Vec<Vec<(u64, String)>>,
    /// The number of entries in `commands` that their server knows to be committed.
    committed: usize,
    /// The numbers of crashed servers and of candidates.
    roles: [usize; 2],
    last_read: Option<String>,
    violated: Option<Property>,
}

#[derive(PartialEq)]
struct NamedServer {
    role: Option<RoleName>,
    term: Term,
    /// The server's vote. `Some(None)` is a vote for any server that the lesson step's text does not name.
    vote: Option<Option<ServerId>>,
    entries: Vec<Entry>,
    commit: Option<Index>,
}

impl Outcome {
    fn of(world: &World, text: &str) -> Self {
        let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
        let names: Vec<_> = words.filter_map(server_named).collect();
        let is_named = |command: &str| text.contains(command);
        let named_server = |node: &Node| {
            let (running, disk) = (node.server(), node.durable());
            let vote = running.map_or(disk.voted_for, Server::voted_for);
            NamedServer {
                role: role(node),
                term: running.map_or(disk.current_term, Server::current_term),
                vote: vote.map(|id| names.contains(&id).then_some(id)),
                entries: entries(node, &is_named),
                commit: running.map(Server::commit_index),
            }
        };
        let commands = |node: &Node| -> Vec<_> {
            entries(node, &is_named).into_iter().filter_map(|(index, _, command)| Some((index, command?))).collect()
        };
        let committed = |node: &Node| {
            let commit = node.server().map_or(0, |server| server.commit_index().0);
            commands(node).iter().filter(|&&(index, _)| index <= commit).count()
        };
        let nodes = world.servers();
        let count = |wanted| nodes.iter().filter(|node| role(node) == wanted).count();
        Self {
            named: nodes.iter().filter(|node| names.contains(&node.id())).map(named_server).collect(),
            commands: nodes.iter().map(commands).collect(),
            committed: nodes.iter().map(committed).sum(),
            roles: [None, Some(RoleName::Candidate)].map(count),
            last_read: world.last_read().map(str::to_owned),
            violated: world.violation().map(|violation| violation.property),
        }
    }
}

/// The server's role, or `None` if it is down. A pre-candidate counts as a follower, because it has changed nothing.
fn role(node: &Node) -> Option<RoleName> {
    Some(match node.server()?.role() {
        Role::Leader(_) => RoleName::Leader,
        Role::Candidate { .. } => RoleName::Candidate,
        _ => RoleName::Follower,
    })
}

/// An entry's index and term, and its command if the comparison includes it.
type Entry = (u64, Option<Term>, Option<String>);

fn entries(node: &Node, matters: &dyn Fn(&str) -> bool) -> Vec<Entry> {
    let log = log_of(node);
    let entry = |index: u64| {
        let command = i64::try_from(index).ok().and_then(|index| value_at(node, index));
        (index, log.term_at(Index(index)), command.filter(|command| matters(command)))
    };
    (log.base().index.0 + 1..=log.last_index().0).map(entry).collect()
}
