//! Small figures for course notes: the part of `<raft-figure>` that needs no browser (docs/figures.md).
//!
//! A figure is either simulated or manual ("by hand"). In a manual figure, the author's script lists every message.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! use raft_sim::figure::{Figure, Tag};
//! let tag = Tag::new(&[("servers", "3"), ("view", "logs"), ("do", "elect S1; write x=1")]);
//! let mut figure = Figure::new(&tag).unwrap();
//! figure.go_to_telling_moment();
//! assert_eq!(figure.moment().pictures[0].acknowledged, ["x=1"]);
//! ```

mod arrows;
mod attributes;
mod block;
mod client;
mod command;
mod commits;
mod contradictions;
mod design;
mod exchange;
mod hand;
mod marks;
mod mistake;
mod names;
mod network;
mod outline;
mod panels;
mod past;
mod perform;
mod picture;
mod plan;
mod reason;
mod run;
mod script;
mod spelling;
mod tag;
mod ticks;
mod timeline;
mod typed_logs;
mod voters;

use raft_core::{Role, Server, ServerId};
use raft_sim_world::{InFlight, Input, Scenario, World};
use serde::Serialize;

pub use arrows::{Arrow, ArrowKind, Objection};
pub use block::{BLOCK_BYTES_MAX, BLOCK_VERSION, Block};
pub use client::Request;
pub use commits::Membership;
pub use design::{Hidden, Quorums, Switch};
pub use hand::{Consequence, ConsequenceKind, Content, Turn};
pub use marks::Mark;
pub use mistake::{Expected, Mistake};
pub use network::Split;
pub use outline::{Outline, Step};
pub use past::{Election, LaneMark, Note, NoteKind, Phase, Timer};
pub use picture::{Cell, Picture, ServerPicture, Side};
pub use script::{COMMANDS_MAX, SCRIPT_VERSION};
pub use spelling::keyword;
pub use tag::{Controls, Tag, Timeout, View};
pub use timeline::{Period, Timeline};

use names::Names;
use run::{Place, Run, after, is_settled, world_of};
use typed_logs::TypedLogs;

/// The maximum number of servers in a figure.
pub const SERVERS_MAX: u32 = 7;
/// The maximum duration of a figure's run.
pub const DURATION_US_MAX: u64 = 60_000_000;
/// The longest time that the cluster gets to settle after a reader's input.
const SETTLE_WITHIN_US: u64 = 1_500_000;
/// The server that [`Action::Destroy`] crashes and erases.
const DESTROYED: ServerId = ServerId(1);

fn too_long(attribute: &'static str, found: &str) -> Mistake {
    Mistake::new(attribute, found, Expected::ShorterRun, &(DURATION_US_MAX / 1_000_000).to_string())
}

/// An action of the reader. It is applied to each run, and has no effect on a run that rejects it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Action {
    /// Crashes the leader.
    CrashLeader,
    /// Crashes a running server, or restarts a crashed one.
    Toggle(ServerId),
    /// Proposes the next value (`x=1`, `x=2` and so on) to the leader.
    Write,
    /// Crashes S1, and erases its disk and the messages that it has in flight.
    Destroy,
    /// Partitions the cluster with a wall that has this number of servers on its left.
    Wall(usize),
    /// Cuts the link between two servers, or restores a cut one. The rest of the script is discarded.
    ToggleLink(ServerId, ServerId),
}

/// A figure at one moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Moment {
    /// The simulated time.
    pub at_us: u64,
    /// The number of servers to the left of the partition that the control `wall` draws, if there is one.
    pub wall: Option<usize>,
    /// One picture per run. A figure that switches a rule has two: with the rule, and without it.
    pub pictures: Vec<Picture>,
}

/// A figure, with its simulated runs. All runs advance together.
#[derive(Clone, Debug)]
pub struct Figure {
    outline: Outline,
    scenarios: Vec<Scenario>,
    runs: Vec<Run>,
    /// The picture of each step of a manual figure, which has no simulated run. Empty for other figures.
    by_hand: Vec<Picture>,
    place: Place,
    wall: Option<usize>,
}

impl Figure {
    /// Creates the figure that a tag describes, at its first moment.
    ///
    /// # Errors
    /// Returns the first mistake of the tag.
    pub fn new(tag: &Tag) -> Result<Self, Mistake> {
        let names = Names::of_tag(tag)?;
        Self::with_names(tag, &names).map_err(|mistake| names.reword(mistake))
    }

    fn with_names(tag: &Tag, names: &Names) -> Result<Self, Mistake> {
        let logs = TypedLogs::read(tag, names)?;
        let logs = logs.as_ref();
        let base = tag.base(names, logs)?;
        let script = script::parse(tag.get("do").unwrap_or_default(), names, base.servers)?;
        let (outline, scenarios, by_hand) = if hand::is_by_hand(tag, logs, &script) {
            let (outline, pictures) = hand::plan(tag, names, &base, logs, &script)?;
            (outline, Vec::new(), pictures)
        } else {
            let (outline, scenarios) = plan::plan(tag, names, base, logs, &script)?;
            (outline, scenarios, Vec::new())
        };
        let mut figure = Self { outline, scenarios, runs: Vec::new(), by_hand, place: (0, 0), wall: None };
        figure.restart();
        Ok(figure)
    }

    /// The properties of the figure that do not change over time.
    #[must_use]
    pub const fn outline(&self) -> &Outline {
        &self.outline
    }

    /// The data to draw for the current moment.
    #[must_use]
    pub fn moment(&self) -> Moment {
        let pictures = match self.by_hand.get(self.place.0 as usize) {
            Some(picture) => vec![picture.clone()],
            None => self.runs.iter().map(|run| Picture::of(run, &self.outline, self.wall)).collect(),
        };
        Moment { at_us: self.place.0, wall: self.wall, pictures }
    }

    /// The scenario of a run, including the reader's inputs. `None` for custom quorum sizes and for a manual figure.
    #[must_use]
    pub fn scenario(&self, run: usize) -> Option<Scenario> {
        self.runs.get(run).filter(|_| self.outline.quorums.is_none()).map(|run| run.world.scenario())
    }

    /// Returns to the first moment, and discards the reader's inputs.
    pub fn restart(&mut self) {
        // `start_run` cannot fail here: `plan` has already built a world from each scenario.
        self.runs = self.scenarios.iter().filter_map(|scenario| start_run(scenario, &self.outline)).collect();
        self.place = (self.outline.first_us, 0);
        if self.outline.controls.wall {
            // Start with a partition that cuts off the largest possible minority.
            self.act(Action::Wall((self.runs[0].world.servers().len() - 1) / 2));
        }
    }

    /// Goes to a time between the first and the last moment. Going back discards the reader's inputs.
    pub fn go_to(&mut self, us: u64) {
        self.go_to_place(after(us.clamp(self.outline.first_us, self.outline.last_us)));
    }

    /// Goes to the step with this index. Does nothing if there is no such step.
    pub fn go_to_step(&mut self, step: usize) {
        if let Some(place) = self.outline.steps.get(step).map(Step::place) {
            self.go_to_place(place);
        }
    }

    fn go_to_place(&mut self, place: Place) {
        if place < self.place {
            self.restart();
        }
        self.place = place;
        self.runs.iter_mut().for_each(|run| run.go_to(place));
    }

    /// Applies a reader's input.
    pub fn act(&mut self, action: Action) {
        if let Action::ToggleLink(one, other) = action {
            self.discard_planned_inputs();
            self.runs.iter_mut().for_each(|run| toggle_link(run, one, other));
        }
        if let Action::Wall(left) = action {
            self.wall = self.runs.first().map(|run| left.min(run.world.servers().len()));
        }
        let value = format!("x={}", self.runs.iter().map(|run| writes(&run.world)).max().unwrap_or(0) + 1);
        for run in &mut self.runs {
            if let Some(input) = input_for(action, &run.world, &value) {
                run.apply(input);
            }
            if action == Action::Destroy {
                erase(run, DESTROYED);
            }
        }
    }

    /// Drops the script's remaining inputs, because they could undo the reader's cutting or restoring of a link.
    fn discard_planned_inputs(&mut self) {
        for run in &mut self.runs {
            let mut scenario = run.world.scenario();
            let planned = scenario.inputs.split_off(run.world.applied().len());
            if !planned.is_empty()
                && let Some(replay) = start_run(&scenario, &self.outline)
            {
                *run = replay;
                run.go_to(self.place);
            }
        }
    }

    /// Skips ahead until a leader is connected to a quorum and the cluster is quiet. Used when animation is off.
    pub fn settle(&mut self) {
        self.advance_until(&is_settled, 0);
    }

    /// Acts in place of a reader, for a still picture or an animation: presses the button that the controls offer.
    pub fn demonstrate(&mut self) {
        let Controls { crash_leader, crash, write, destroy, wall, .. } = self.outline.controls;
        self.go_to(self.outline.steps.last().map_or(0, |step| step.at_us).max(self.place.0));
        if (crash_leader || crash) && !wall {
            self.act(Action::CrashLeader);
        } else if write {
            self.act(Action::Write);
        }
        if destroy {
            self.go_to(self.place.0 + self.runs[0].world.options().delay_us_min * 2 / 3);
            self.act(Action::Destroy);
        }
    }

    /// Goes to the moment that best represents the figure in a still picture. Returns its index, if it is a step.
    pub fn go_to_telling_moment(&mut self) -> Option<usize> {
        self.restart();
        let Outline { view, is_live, moves, first_step, telling_step, last_us, ref controls, .. } = self.outline;
        let shows_election = view == View::Cluster && (controls.crash_leader || controls.crash) && !controls.wall;
        let is_before_the_end = telling_step + 1 < self.outline.steps.len();
        if first_step.is_some() || controls.steps || (view == View::Logs && moves && !is_live && is_before_the_end) {
            self.go_to_step(telling_step);
            return Some(telling_step);
        }
        if !is_live {
            self.go_to(last_us);
            return None;
        }
        self.demonstrate();
        if shows_election {
            let is_candidate = |server: &Server| matches!(server.role(), Role::Candidate { .. });
            let has_candidate =
                |world: &World| world.servers().iter().filter_map(|node| node.server()).any(is_candidate);
            self.advance_until(&has_candidate, self.runs[0].world.options().delay_us_min * 2 / 3);
        } else {
            self.settle();
        }
        None
    }

    fn advance_until(&mut self, holds: &dyn Fn(&World) -> bool, further_us: u64) {
        let reached_us = self.runs.iter().map(|run| run.time_when(SETTLE_WITHIN_US, holds)).max();
        self.go_to(reached_us.unwrap_or(0).max(self.place.0) + further_us);
    }
}

fn start_run(scenario: &Scenario, outline: &Outline) -> Option<Run> {
    let mut run = Run::new(world_of(scenario, outline.quorums).ok()?);
    run.start_at(outline.first_us);
    run.past.timeline = outline.shows_timeline.then(Default::default);
    run.past.ticks = outline.shows_clocks.then(Default::default);
    if outline.shows_timeline || outline.shows_clocks {
        run.past.observe(&mut run.world);
    }
    Some(run)
}

fn toggle_link(run: &mut Run, one: ServerId, other: ServerId) {
    let directions = [(one, other), (other, one)];
    let is_cut = directions.iter().any(|&(from, to)| network::is_cut(&run.world, from, to));
    for (from, to) in directions {
        run.apply(if is_cut { Input::Uncut { from, to } } else { Input::Cut { from, to } });
    }
}

fn writes(world: &World) -> usize {
    world.applied().iter().filter(|timed| matches!(timed.input, Input::Propose { .. })).count()
}

fn erase(run: &mut Run, server: ServerId) {
    let own = run.world.messages().filter(|flight| flight.message().from == server);
    for message in own.map(InFlight::id).collect::<Vec<_>>() {
        run.apply(Input::Drop { message });
    }
    run.apply(Input::EditDisk { server, term: None, voted_for: None, keep: Some(0), log: Vec::new() });
}

fn input_for(action: Action, world: &World, value: &str) -> Option<Input> {
    let leader = world.leader().map(Server::id);
    Some(match action {
        Action::CrashLeader => Input::Crash { server: leader?, written: 0 },
        Action::Destroy => Input::Crash { server: DESTROYED, written: 0 },
        Action::Toggle(server) if world.servers().iter().any(|node| node.id() == server && node.is_up()) => {
            Input::Crash { server, written: 0 }
        }
        Action::Toggle(server) => Input::Restart { server },
        Action::ToggleLink(..) => return None,
        Action::Write => Input::Propose { value: value.to_owned(), server: Some(leader?) },
        Action::Wall(left) if left == 0 || left >= world.servers().len() => Input::Heal {},
        Action::Wall(left) => Input::Partition { groups: vec![(1..=left as u32).map(ServerId).collect()] },
    })
}
