//! Chooses which parts of the page to show during a step, so that the step's subject stands out.
//!
//! The choice depends only on the step's keywords, the names in its expressions, and the scene's own run. It is
//! therefore the same in every language and for every student.

use std::collections::BTreeSet;

use raft_core::{Index, Payload, Role, Server};
use raft_sim_world::internal::{log_of, value_at};
use raft_sim_world::{InitialServer, Node, Scenario, TimedInput, World};
use serde::Serialize;

use super::definition::Step;
use super::document::SENTENCES;
use super::point::{PickKind, Point};

/// The names in a lesson's expressions whose values the page shows only in the drawing of the servers (the "ring").
const RING_NAMES: &str = "term vote votes leader followers value applied reaches in_flight held_messages messages_to \
    held_to voters learners joint counts paused disk_lies clock_ppm";
/// The names in a lesson's expressions whose values the table of logs shows, except those about commits and clients.
const LOG_NAMES: &str =
    "last last_term term_at value_at held held_term copies snapshot possible overwritten overwritten_entry";
const COMMIT_NAMES: &str = "commit committed commit_term figure_8_c";
const READ_NAMES: &str = "last_read reads_answered reads_refused reads_waiting";
const VALUE_NAMES: &str = "value applied snapshot";
const TERM_NAMES: &str = "term last_term term_at commit_term held_term possible elections";

/// The parts of the playground that a step uses. The page hides the others.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
#[allow(clippy::struct_excessive_bools)] // Each part is chosen by itself.
pub struct StepPicture {
    /// The servers, drawn in a ring, with their messages.
    pub ring: bool,
    /// The table of logs.
    pub logs: bool,
    /// The terms of servers and entries.
    pub terms: bool,
    /// The election timers.
    pub timers: bool,
    /// The value that each server has applied.
    pub values: bool,
    /// The commands in log entries. If false, the table of logs omits them when it is narrow.
    pub commands: bool,
    /// The number of copies of an entry that a leader has counted.
    pub counts: bool,
    /// The entries that a leader has just replaced.
    pub replaced: bool,
    /// The results that the client has received.
    pub results: bool,
    /// A leader's nextIndex for each follower.
    pub next_index: bool,
    /// A leader's matchIndex for each follower.
    pub match_index: bool,
}

impl StepPicture {
    pub(super) fn new(step: &Step, run: &StepRun<'_>) -> Self {
        let clues = Clues::of(step);
        let reads = clues.names(READ_NAMES) || run.has_input("read");
        let counts = clues.names(COMMIT_NAMES)
            || clues.points(|point| matches!(point, Point::Commit { .. }))
            || run.commits_command();
        let terms = clues.names(TERM_NAMES)
            || clues.points(|point| matches!(point, Point::Term { .. }))
            || run.changes_terms()
            || run.has_older_entries()
            || run.initial_servers().any(|server| server.term.is_some_and(|term| term > 1));
        let next_index = clues.names("next_index") || clues.says("nextIndex");
        let match_index = clues.names("match_index") || clues.says("matchIndex");
        let asks_client = reads || clues.view == Some("clients") || clues.names("answered unanswered");
        // A violation needs the table of logs, because its message is shown below the table.
        let needs_table = counts || asks_client || next_index || match_index || run.end.violation().is_some();
        let names_values = reads || clues.names(VALUE_NAMES) || clues.says("lastApplied");
        let replaced = run.removes_entries();
        let names_entry = run.commands().iter().any(|command| clues.says(command));
        let logs = needs_table || names_entry || clues.is_about_logs() || run.has_relevant_logs(clues.lacks_hints());
        let may_mean_ring = clues.lacks_hints() && !run.logs_differ();
        Self {
            ring: !logs || may_mean_ring || clues.is_about_ring() || run.needs_ring(clues.view),
            logs,
            terms,
            timers: clues.points(|point| matches!(point, Point::Timer { .. })) || run.times_out_by_itself(),
            values: names_values || (run.agrees_on_values() && !run.changes_terms()),
            commands: names_entry || names_values,
            counts,
            replaced,
            results: asks_client || replaced || run.commits_command(),
            next_index,
            match_index,
        }
    }

    /// Keeps terms and timers visible once an earlier step has shown them, because later texts rely on them.
    pub(super) const fn after(self, earlier: Self) -> Self {
        Self { terms: self.terms || earlier.terms, timers: self.timers || earlier.timers, ..self }
    }
}

/// The parts of a lesson step that indicate its subject, and so decide which parts of the page to show.
struct Clues<'a> {
    step: &'a Step,
    view: Option<&'a str>,
    /// The identifiers in the step's expressions: its goal, its answers' claims and its `pick`.
    words: Vec<&'a str>,
}

impl<'a> Clues<'a> {
    fn of(step: &'a Step) -> Self {
        let conditions = ["until", "pick"].into_iter().filter_map(|key| step.section.get(key));
        let words = conditions
            .chain(step.claims.iter().map(|(claim, _)| claim))
            .flat_map(|field| field.value.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_'));
        Self { step, view: step.section.get("view").map(|field| field.value.as_str()), words: words.collect() }
    }

    fn names(&self, names: &str) -> bool {
        names.split(' ').any(|name| self.words.contains(&name))
    }

    fn points(&self, is_wanted: impl Fn(Point) -> bool) -> bool {
        self.step.points.iter().chain(&self.step.marks).any(|&(_, point)| is_wanted(point))
    }

    /// Whether the step has no view, expression or specific highlight, so that only its prose reveals its subject.
    fn lacks_hints(&self) -> bool {
        self.view.is_none() && self.words.is_empty() && !self.points(|point| !matches!(point, Point::Server { .. }))
    }

    fn is_about_logs(&self) -> bool {
        self.view == Some("logs")
            || self.names(LOG_NAMES)
            || self.points(|point| matches!(point, Point::Entry { .. } | Point::Index { .. }))
            || self.step.pick.as_ref().is_some_and(|pick| pick.rule.kind != PickKind::Server)
    }

    fn is_about_ring(&self) -> bool {
        let is_on_ring =
            |point| matches!(point, Point::Link { .. } | Point::Vote { .. } | Point::Timer { .. } | Point::Term { .. });
        // A laboratory step is about elections, so it gets the ring of servers. The ring stays if the lesson ends here.
        let measures = !self.step.ranges.is_empty();
        measures || self.names(RING_NAMES) || self.points(is_on_ring) || self.view.is_some_and(|view| view != "logs")
    }

    /// Whether the step's prose contains `text`. Pass only words that translations keep, such as `x=1` or `nextIndex`.
    fn says(&self, text: &str) -> bool {
        let section = &self.step.section;
        let answers = section.answers.iter().flat_map(|answer| answer.reveal.iter().chain([&answer.text]));
        SENTENCES.iter().filter_map(|key| section.get(key)).chain(answers).any(|field| field.value.contains(text))
    }
}

/// A lesson step as it runs with the inputs that the author recorded.
pub(super) struct StepRun<'a> {
    pub(super) scene: &'a Scenario,
    pub(super) start: &'a World,
    pub(super) end: &'a World,
    /// All inputs between `start` and `end`. `task` has those that the student must make.
    pub(super) inputs: &'a [TimedInput],
    pub(super) task: &'a [TimedInput],
}

impl StepRun<'_> {
    fn has_input(&self, kind: &str) -> bool {
        self.inputs.iter().any(|timed| timed.input.kind() == kind)
    }

    /// Each server before and after the step.
    fn changes(&self) -> impl Iterator<Item = (&Node, &Node)> {
        self.start.servers().iter().zip(self.end.servers())
    }

    fn changes_terms(&self) -> bool {
        self.changes().any(|(before, after)| term_of(before) != term_of(after))
    }

    /// The commands in any log, before or after the step.
    fn commands(&self) -> BTreeSet<String> {
        let nodes = self.start.servers().iter().chain(self.end.servers());
        let entries = nodes.flat_map(|node| log_of(node).iter_from(Index::ZERO).map(move |(index, ..)| (node, index)));
        entries.filter_map(|(node, index)| value_at(node, index.0.try_into().ok()?)).collect()
    }

    /// Whether servers apply commands during the step, and all running servers end with the same values.
    fn agrees_on_values(&self) -> bool {
        let stores: Vec<_> = self.end.servers().iter().filter(|node| node.is_up()).map(Node::store).collect();
        let applies = |(before, after): (&Node, &Node)| after.is_up() && before.store() != after.store();
        self.changes().any(applies) && stores.windows(2).all(|pair| pair[0] == pair[1])
    }

    fn removes_entries(&self) -> bool {
        self.changes().any(|(before, after)| !log_of(after).has(log_of(before).last()))
    }

    fn has_older_entries(&self) -> bool {
        let is_older = |node: &Node| {
            let log = log_of(node);
            log.term_at(log.first_index()).is_some_and(|term| term.0 < term_of(node))
        };
        self.start.servers().iter().any(is_older)
    }

    /// Whether the commit index rises and a log has a command. No-ops alone do not make a step about commits.
    fn commits_command(&self) -> bool {
        self.start.committed() < self.end.committed() && self.end.servers().iter().any(|node| count_writes(node) > 0)
    }

    fn times_out_by_itself(&self) -> bool {
        let highest = |world: &World| world.servers().iter().map(term_of).max();
        let is_pre_candidate =
            |node: &Node| node.server().is_some_and(|server| matches!(server.role(), Role::PreCandidate));
        let elects = highest(self.start) < highest(self.end) || self.end.servers().iter().any(is_pre_candidate);
        elects && !self.has_input("time_out") && !self.has_input("transfer")
    }

    fn initial_servers(&self) -> impl Iterator<Item = &InitialServer> {
        self.scene.initial.iter().flat_map(|initial| &initial.servers)
    }

    fn logs_differ(&self) -> bool {
        self.start.servers().windows(2).any(|pair| log_of(&pair[0]).last() != log_of(&pair[1]).last())
    }

    /// Whether the logs are worth showing: they differ or gain commands. If the step does not indicate its subject
    /// (`lacks_hints`), any entry that the author put into a log is enough.
    fn has_relevant_logs(&self, lacks_hints: bool) -> bool {
        if self.changes().any(|(before, after)| count_writes(before) != count_writes(after)) {
            return true;
        }
        // Ignore logs that hold only the no-ops of elections, because the author did not put those there.
        let has_own_entries = self.initial_servers().any(|server| !server.log.is_empty())
            || self.start.servers().iter().any(|node| count_writes(node) > 0);
        has_own_entries && (lacks_hints || self.logs_differ())
    }

    /// Whether the drawing of the servers (the "ring") is needed. The student makes all inputs on it, except writes.
    /// Unless the view is `logs`, it is also needed to show messages and cut links.
    fn needs_ring(&self, view: Option<&str>) -> bool {
        if view == Some("logs") {
            return self.task.iter().any(|timed| timed.input.kind() != "propose");
        }
        let ids = || self.start.servers().iter().map(Node::id);
        let mut links = ids().flat_map(|from| ids().filter_map(move |to| self.start.link(from, to)));
        self.start.moment() != self.end.moment()
            || !self.inputs.is_empty()
            || links.any(|link| link.cut || link.wall.is_some())
    }
}

fn term_of(node: &Node) -> u64 {
    node.server().map_or(node.durable().current_term, Server::current_term).0
}

/// The number of commands and configurations in a server's log.
fn count_writes(node: &Node) -> usize {
    let log = log_of(node);
    log.iter_from(Index::ZERO).filter(|(_, _, payload)| **payload != Payload::Noop).count()
}
