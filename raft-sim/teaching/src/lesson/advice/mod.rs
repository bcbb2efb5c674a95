//! Help for a student whose run does not reach the goal: what is missing, why, and what would reach it.
//!
//! An action is suggested only if a simulated run with it reaches the goal. Advice is data, which the page puts into
//! words in its own language.

mod cause;
mod way_on;

use raft_sim_world::explore::Unmet;
use raft_sim_world::{HELD_TIMER_US_MIN, Input, Moment, Node, TimedInput};
use serde::Serialize;

pub use cause::Cause;

use super::laboratory::TimeoutRange;
use super::run::{self, moment_of};
use super::{Lesson, Result};

/// Help with an unfinished task: what is missing, why, and what the student could do next.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Advice {
    /// The first part of the goal that is false.
    pub missing: Option<Unmet>,
    /// The likely reason why the goal does not hold.
    pub cause: Option<Cause>,
    /// The student's next inputs in a simulated run that reaches the goal. Empty if no such run was found.
    pub next: Vec<Input>,
    /// Whether no election starts unless the student starts it.
    pub timers_held: bool,
}

impl Lesson {
    /// Advises a student who has made `inputs` ([`Verdict::inputs`](super::Verdict::inputs)), and has reached `now`.
    pub fn advise(&self, step: usize, inputs: &[TimedInput], now: Moment) -> Result<Advice> {
        let (step, script) = self.step(step)?;
        let now = now.max(script.plan.start);
        let own: Vec<_> = inputs.iter().filter(|timed| moment_of(timed) <= now).cloned().collect();
        let (mut run, later) = script.start_with(&own)?;
        run.observe();
        run::advance(0, &mut run, &later, now)?;

        let missing = step.goal.as_ref().and_then(|goal| run.unmet(goal));
        let way = script.way_on(step, &own, now);
        let (start, asked) = (script.start.run.world(), &script.plan.inputs);
        let situation = cause::Situation { world: run.world(), start, asked, own: &own, way: &way };
        let cause = situation.cause(missing.as_ref());
        let mut timers = run.world().servers().iter().filter_map(Node::election_timer);
        let timers_held = timers.all(|timer| timer.deadline.since(run.world().now()) > HELD_TIMER_US_MIN);
        Ok(Advice { missing, cause, next: way.next, timers_held })
    }

    /// The part of a laboratory step's goal that is false for this range of election timeouts, if any.
    pub fn advise_on_range(&self, step: usize, range: TimeoutRange) -> Result<Option<Unmet>> {
        Ok(self.step(step)?.0.laboratory_goal.as_ref().and_then(|goal| goal.unmet(range)))
    }
}
