//! Manual figures ("by hand"): the author lists the messages, and raft-core replies. Time is not simulated.

mod cluster;
mod guarantees;
mod member;
mod messages;
mod turn;

use raft_core::RuleSet;
use raft_sim_world::Scenario;
use raft_sim_world::internal::index_of;

pub use turn::{Consequence, ConsequenceKind, Content, Turn};

use super::command::Command;
use super::exchange::{Exchange, Way};
use super::marks::place_marks;
use super::mistake::{Expected, Mistake, short};
use super::names::Names;
use super::outline::{Interest, Outline, Step};
use super::panels::choose_steps;
use super::picture::Picture;
use super::reason::Reason;
use super::script::{Script, ScriptStep, WORDS_CHARS_MAX};
use super::tag::{Controls, Tag, View};
use super::typed_logs::TypedLogs;
use crate::solve::Typed;
use cluster::Cluster;

/// The maximum number of steps. Each round trip of `repairs` is one step.
const STEPS_MAX: usize = 120;

pub(super) fn is_by_hand(tag: &Tag, logs: Option<&TypedLogs>, script: &Script) -> bool {
    let is_static = script.is_idle() && tag.get("controls").is_none();
    let is_drawn_as_typed =
        |logs: &TypedLogs| !logs.can_be_simulated() || (is_static && (logs.has_values() || !script.marks.is_empty()));
    script.has_exchanges() || tag.has("impossible") || logs.is_some_and(is_drawn_as_typed)
}

/// Builds the outline and the picture of each step. A step's time is just its index.
pub(super) fn plan(
    tag: &Tag,
    names: &Names,
    base: &Scenario,
    typed: Option<&TypedLogs>,
    script: &Script,
) -> Result<(Outline, Vec<Picture>), Mistake> {
    let empty = TypedLogs::empty(base.servers);
    let logs = typed.unwrap_or(&empty);
    let mut outline = Outline::of(tag, names, base, typed, script)?;
    refuse_simulation(tag, &outline)?;
    check_logs(tag, names, logs, script)?;
    if typed.is_none() && tag.get("view").is_none() {
        outline.view = View::Sequence;
    }
    outline.is_by_hand = true;
    outline.keeps_values = true;
    outline.has_own_commits |= !script.is_idle();
    outline.without.clone_from(&base.options.rules_off);

    let disabled: RuleSet = outline.without.iter().copied().collect();
    let mut cluster = Cluster::new(logs, disabled, base.options.noop_on_election);
    cluster.preset_next_indexes(script);
    let mut player = Player { cluster, outline, pictures: Vec::new(), ends_us: vec![0] };
    player.end_step("start")?;
    for step in &script.steps {
        player.play(step).map_err(|mistake| step.locate(mistake))?;
    }

    let Player { mut outline, pictures, ends_us, .. } = player;
    let servers = || pictures.iter().flat_map(|picture| &picture.servers);
    outline.columns = servers().map(|server| server.log.len() + logs.hidden).max().unwrap_or(0) as u64;
    outline.shows_terms = servers().flat_map(|server| &server.log).all(|cell| cell.text.is_empty());
    // Show the followers' terms if the author typed one, or if a term is the reason for a refusal.
    let mut turns = pictures.iter().flat_map(|picture| &picture.turns);
    outline.shows_own_terms = turns.any(|turn| matches!(turn.content, Some(Content::OldTerm { .. })))
        || logs.rows.iter().any(|Typed { row, vote, .. }| row.term.is_some() && !row.leader && !vote.is_candidate);
    outline.telling_step = pictures.len() - 1;
    outline.last_us = outline.telling_step as u64;
    place_marks(script, &ends_us, &mut outline)?;
    let has_no_entries = pictures[0].servers.iter().all(|server| server.log.is_empty());
    let starts_blank = has_no_entries && outline.steps[0].name == "start";
    choose_steps(tag, &mut outline, starts_blank)?;
    Ok((outline, pictures))
}

/// Rejects attributes that need the simulator: time, a network or a second run.
fn refuse_simulation(tag: &Tag, outline: &Outline) -> Result<(), Mistake> {
    let with_value = ["scenario", "src", "range", "seed", "write-quorum", "election-quorum"];
    let switches = ["pre-vote", "check-quorum", "lease-reads", "timeline", "clocks"];
    let others = [
        ("view", matches!(outline.view, View::Timers | View::Overlap)),
        ("controls", outline.controls != Controls { steps: outline.controls.steps, ..Controls::default() }),
        ("hide", outline.hidden.terms),
    ];
    let found = (with_value.into_iter().find(|name| tag.get(name).is_some()))
        .or(switches.into_iter().find(|name| tag.has(name)))
        .or(others.into_iter().find_map(|(name, is_refused)| is_refused.then_some(name)));
    found.map_or(Ok(()), |name| Err(Mistake::new(name, tag.get(name).unwrap_or(name), Expected::Simulated, "")))
}

fn check_logs(tag: &Tag, names: &Names, logs: &TypedLogs, script: &Script) -> Result<(), Mistake> {
    for mark in &script.marks {
        if let Some(server) = mark.servers.iter().find(|&&server| logs.rows[index_of(server)].row.log.is_none()) {
            return Err(mark.mistake(&names.of(server.0), Expected::KnownServer, ""));
        }
    }
    let needless = |expected, detail| Err(Mistake::new("impossible", "impossible", expected, detail));
    match (logs.contradiction(names), tag.has("impossible")) {
        (Some(mistake), false) => Err(mistake),
        (None, true) => needless(Expected::Contradiction, ""),
        (Some(_), true) if !script.is_idle() => needless(Expected::OnlyMarks, ""),
        _ => Ok(()),
    }
}

/// Plays a script, and takes a picture after each step.
struct Player {
    cluster: Cluster,
    outline: Outline,
    pictures: Vec<Picture>,
    /// The end of each script step from the command `start` on. In a manual figure, a time is a picture's index.
    ends_us: Vec<u64>,
}

impl Player {
    fn play(&mut self, step: &ScriptStep) -> Result<(), Mistake> {
        self.cluster.title = short("do", &step.title, WORDS_CHARS_MAX)?;
        for (text, command) in &step.commands {
            let leaderless = || Mistake::new("do", text, Expected::LeaderByHand, "");
            match command.resolve_leader(self.cluster.leader()).ok_or_else(leaderless)? {
                Command::Exchange(repair) if matches!(repair.way, Way::Repair | Way::RepairByTerm) => {
                    self.repair(text, &repair)?;
                }
                command => self.cluster.execute(&command).map_err(|refusal| refusal.of(text))?,
            }
            // With all rules enabled, a violation means that `logs` was impossible, although it passed validation.
            if let Some(property) = self.cluster.guarantees.violated.filter(|_| self.outline.without.is_empty()) {
                return Err(Mistake::new("do", text, Expected::Reachable, "").because(Reason::Broken { property }));
            }
        }
        if step.commands.iter().any(|(_, command)| *command == Command::Start) {
            self.discard_earlier_steps();
            self.end_step(if step.title.is_empty() { "start" } else { &step.title })?;
        } else {
            self.end_step(&step.name)?;
        }
        self.ends_us.push(self.pictures.len() as u64 - 1);
        Ok(())
    }

    /// Runs the command `repairs`. Each round trip is a separate step of the figure. The caller ends the last step.
    fn repair(&mut self, text: &str, repair: &Exchange) -> Result<(), Mistake> {
        let mut is_first = true;
        for &leader in &repair.senders {
            for &follower in &repair.receivers {
                let mut continues = true;
                while continues {
                    if !std::mem::take(&mut is_first) {
                        self.end_step(text)?;
                    }
                    continues =
                        self.cluster.try_repair(leader, follower, repair).map_err(|refusal| refusal.of(text))?;
                }
            }
        }
        Ok(())
    }

    fn discard_earlier_steps(&mut self) {
        self.cluster.turns.clear();
        self.outline.steps.clear();
        self.pictures.clear();
        self.ends_us.clear();
    }

    /// Takes the step's picture. `text` is the step's name if it has neither a title nor a message between servers.
    fn end_step(&mut self, text: &str) -> Result<(), Mistake> {
        if self.pictures.len() > STEPS_MAX {
            return Err(Mistake::new("do", text, Expected::FewerSteps, &STEPS_MAX.to_string()));
        }
        let picture = self.cluster.picture(&self.outline, self.pictures.last());
        let name = turn::name_of(&picture.turns, &self.outline.names).unwrap_or_else(|| text.to_owned());
        let interest = if picture.turns.iter().any(|turn| !turn.title.is_empty()) {
            Interest::Words
        } else if picture.servers.iter().flat_map(|server| &server.log).any(|cell| cell.changed) {
            Interest::NewEntries
        } else {
            Interest::Nothing
        };
        self.outline.steps.push(Step { interest, ..Step::new((self.pictures.len() as u64, 0), name) });
        self.pictures.push(picture);
        Ok(())
    }
}
