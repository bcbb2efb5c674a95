//! Judges the student's free play after a lesson against the goals of `challenge-until`.

use raft_sim_world::explore::Expression;
use raft_sim_world::internal::{StepContext, in_order};
use raft_sim_world::{Moment, Scenario};

use super::document::Section;
use super::run::{self, moment_of};
use super::{Lesson, Result, at_most, claim, error};

const PARTS_MAX: usize = 4;

/// Parses the challenge's goals. They refer to the scene of the last step.
pub(super) fn parse(head: &Section, scene: Option<&Scenario>) -> Result<Vec<Expression>> {
    let (Some(field), Some(scene)) = (head.get("challenge-until"), scene) else { return Ok(Vec::new()) };
    if head.get("challenge").is_none() {
        return Err(error(field.line, "`challenge-until` alone", "also `challenge`"));
    }
    at_most(field.line, field.value.split(';').count(), PARTS_MAX, "goals")?;
    field.value.split(';').map(|part| claim::goal(&field.with(part), scene)).collect()
}

impl Lesson {
    /// Whether goal number `part` of the challenge has held at some time in `run`, up to `now_us`.
    ///
    /// `before` is the run with which the lesson ended. Only the time after the student's first change to it counts.
    /// A run that is too long to replay does not meet the challenge.
    #[must_use]
    pub fn meets_challenge(&self, part: usize, before: &Scenario, run: &Scenario, now_us: u64) -> bool {
        let goal = self.definition.challenge.get(part);
        goal.is_some_and(|goal| holds_after_change(goal, before, run, now_us).unwrap_or(false))
    }
}

fn holds_after_change(goal: &Expression, before: &Scenario, run: &Scenario, now_us: u64) -> Result<bool> {
    let (old, inputs) = (in_order(&before.inputs), in_order(&run.inputs));
    let mut replay = run::begin(0, run)?;
    let mut kept = 0;
    if run::with_inputs(before, &[]) == run::with_inputs(run, &[]) {
        kept =
            old.iter().zip(&inputs).take_while(|(old, new)| old.at_us == new.at_us && old.input == new.input).count();
        let Some(change) = inputs.get(kept).filter(|change| change.at_us <= now_us) else { return Ok(false) };
        run::advance(0, &mut replay, &inputs[..kept], moment_of(change))?;
    }
    let (start_us, earlier) = (replay.world().now().0, replay.world().applied().to_vec());
    replay.begin_step(StepContext { start_us, earlier, ..StepContext::default() });
    // Apply the student's first change before testing the goal. Otherwise the state in which the lesson ended could
    // meet the goal without any work.
    let (change, later) = inputs[kept..].split_at((kept < inputs.len() && start_us > 0).into());
    let changed = change.first().map_or_else(Moment::default, moment_of);
    run::advance(0, &mut replay, change, changed)?;
    run::reach(0, &mut replay, later, goal, Moment::end_of(now_us))
}
