//! Bounded replays: to a moment, or until a goal holds.

use raft_sim_world::explore::{Expression, Replay};
use raft_sim_world::internal::in_order;
use raft_sim_world::{Moment, Scenario, TimedInput};

use super::{LessonError, Result, error};

pub(super) const TIME_US_MAX: u64 = 600_000_000;
const EVENTS_MAX: u64 = 100_000;
/// A goal is tested after each event and also at this interval, because it may depend on the time alone.
const TICK_US: u64 = 10_000;
/// The maximum number of operations for testing one goal. Nested quantifiers could otherwise take minutes.
const GOAL_COST_MAX: u64 = 30_000_000;

pub(super) const fn moment_of(timed: &TimedInput) -> Moment {
    Moment { time_us: timed.at_us, events: timed.after_events }
}

/// Counts the sorted inputs before a moment. Inputs at time 0 are the setup, and count as before every moment.
pub(super) fn count_before(inputs: &[TimedInput], moment: Moment) -> usize {
    inputs.partition_point(|timed| moment_of(timed) < moment || moment_of(timed) == Moment::default())
}

/// A copy of a scene with other inputs, and without the texts and bookmarks that would reveal its outcome.
pub(super) fn with_inputs(scene: &Scenario, inputs: &[&[TimedInput]]) -> Scenario {
    Scenario { title: None, text: None, page: None, inputs: in_order(&inputs.concat()), ..scene.clone() }
}

/// Starts a replay without inputs. `line` is the line of the lesson file to report in errors.
pub(super) fn begin(line: usize, scene: &Scenario) -> Result<Replay> {
    Replay::new(with_inputs(scene, &[])).map_err(|wrong| error(line, &wrong.found, &wrong.expected))
}

fn too_long(line: usize) -> LessonError {
    error(line, "a run that is too long", &format!("at most {EVENTS_MAX} events and 10 virtual minutes"))
}

/// Runs with these sorted inputs to a moment, or to a violation.
pub(super) fn advance(line: usize, run: &mut Replay, inputs: &[TimedInput], to: Moment) -> Result<()> {
    run.set_inputs(inputs);
    let steps = EVENTS_MAX.saturating_sub(run.world().events()) + inputs.len() as u64 + 1;
    if run.advance_to(to, steps) { Ok(()) } else { Err(too_long(line)) }
}

/// Runs with these sorted inputs until the goal holds. Returns false if `limit` or a violation comes first.
pub(super) fn reach(
    line: usize,
    run: &mut Replay,
    inputs: &[TimedInput],
    goal: &Expression,
    limit: Moment,
) -> Result<bool> {
    run.set_inputs(inputs);
    let (mut tick_us, mut cost) = (run.world().now().0 + TICK_US, 0);
    while !run.holds(goal) {
        cost += goal.cost(run.world());
        if cost > GOAL_COST_MAX {
            return Err(error(line, "a goal that takes too long to test", "fewer nested quantifiers or a shorter run"));
        }
        if run.world().events() > EVENTS_MAX || tick_us > TIME_US_MAX + TICK_US {
            return Err(too_long(line));
        }
        let tick = Moment { time_us: tick_us, events: 0 };
        if !run.step(tick.min(limit)) {
            if tick >= limit || run.world().is_stopped() {
                return Ok(run.holds(goal));
            }
            tick_us += TICK_US;
        }
    }
    Ok(true)
}
