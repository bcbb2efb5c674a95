//! One run of a figure: a world that continues after a violation, and its recorded history.
//!
//! Going back and looking ahead both replay the run. Cloning a world would add 8 kB gzipped to the WebAssembly.

use std::num::NonZeroU8;

use raft_core::{Server, Time};
use raft_sim_world::format::value::FieldError;
use raft_sim_world::{Input, Node, Scenario, World};

use super::design::Quorums;
use super::past::Past;
use super::perform::is_quiet;

/// The maximum number of events in a run. It bounds the time that moving a slider takes.
pub(super) const EVENTS_MAX: u64 = 50_000;

/// A moment: a time, and the number of events at that time that have been processed.
pub(super) type Place = (u64, u32);

/// The moment after all events of a time.
pub(super) const fn after(us: u64) -> Place {
    (us, u32::MAX)
}

/// Creates the world of a scenario, with custom quorum sizes if given.
pub(super) fn world_of(scenario: &Scenario, quorums: Option<Quorums>) -> Result<World, Box<FieldError>> {
    let mut world = World::new(scenario.clone())?;
    if let Some(Quorums { write, election, .. }) = quorums {
        world.set_quorum_sizes([write, election].map(|size| NonZeroU8::new(size).unwrap_or(NonZeroU8::MIN)));
    }
    Ok(world)
}

#[derive(Clone, Debug)]
pub(super) struct Run {
    pub(super) world: World,
    pub(super) past: Past,
}

impl Run {
    pub(super) fn new(mut world: World) -> Self {
        world.judge_harm();
        world.continue_after_violation();
        world.keep_all_user_requests();
        let mut past = Past::default();
        past.observe(&mut world);
        Self { world, past }
    }

    /// Runs to the figure's first moment, and hides what came before it.
    pub(super) fn start_at(&mut self, us: u64) {
        self.go_to((us, 0));
        self.past.hide_before(Time(us));
    }

    pub(super) fn apply(&mut self, input: Input) {
        if self.world.apply(input).is_ok() {
            self.past.observe(&mut self.world);
        }
    }

    /// Runs to a later moment.
    pub(super) fn go_to(&mut self, (us, events): Place) {
        let time = Time(us);
        while self.world.next_event_at().is_some_and(|next| next < time) {
            if !self.step() {
                return;
            }
        }
        self.world.pass_to(time);
        self.world.apply_planned();
        self.past.observe(&mut self.world);
        while self.world.moment().events < events && self.world.next_event_at() == Some(time) && self.step() {}
    }

    /// Replays this run in a new world, and continues until `holds` is true or `within_us` has passed.
    pub(super) fn look_ahead(&self, within_us: u64, holds: &dyn Fn(&World) -> bool) -> Option<World> {
        let mut world = World::new(self.world.scenario()).ok()?;
        if let Some(sizes) = self.world.quorum_sizes() {
            world.set_quorum_sizes(sizes);
        }
        world.observe(false);
        world.judge_harm();
        world.continue_after_violation();
        let (now, until) = (self.world.now(), self.world.now().plus(within_us));
        world.advance(now.0, EVENTS_MAX);
        while !holds(&world) && world.events() <= EVENTS_MAX {
            if world.next_event_at().is_none_or(|next| next > until) || !world.step_event() {
                world.pass_to(until);
                break;
            }
        }
        Some(world)
    }

    /// The first time at which `holds` is true, or else the time after `within_us`.
    pub(super) fn time_when(&self, within_us: u64, holds: &dyn Fn(&World) -> bool) -> u64 {
        self.look_ahead(within_us, holds).map_or(self.world.now(), |world| world.now()).0
    }

    fn step(&mut self) -> bool {
        if self.world.events() > EVENTS_MAX || !self.world.step_event() {
            return false;
        }
        self.past.observe(&mut self.world);
        // A page has many figures, and each would keep megabytes of records.
        self.world.discard_records();
        true
    }
}

/// Whether the cluster is quiet, and its leader is connected to a quorum and to no stale leader.
pub(super) fn is_settled(world: &World) -> bool {
    let Some(leader) = world.leader().map(Server::id) else { return false };
    let is_reached = |other: &Server| world.link(leader, other.id()).is_some_and(|link| !link.cut);
    let mut rivals =
        world.servers().iter().filter_map(Node::server).filter(|one| one.is_leader() && one.id() != leader);
    world.voters_connected_to_leader().is_some_and(|tally| tally.reached())
        && !rivals.any(is_reached)
        && is_quiet(world)
}
