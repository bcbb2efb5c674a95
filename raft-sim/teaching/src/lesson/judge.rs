//! Judges a student's run of a step.

use raft_sim_world::explore::Replay;
use raft_sim_world::internal::in_order;
use raft_sim_world::{Input, Moment, Scenario, TimedInput, World};
use serde::Serialize;

use super::definition::{Judged, Step};
use super::laboratory::TimeoutRange;
use super::likeness::{fits_step_text, is_alike};
use super::point::Point;
use super::run::{self, moment_of, with_inputs};
use super::scene::INPUTS_MAX;
use super::script::{Clip, Script};
use super::{Lesson, Result, at_most, error};

/// The minimum time to simulate after the student's last input, when looking for the goal.
const LOOK_AHEAD_US: u64 = 3_000_000;
/// How long to run after a student's action if the lesson's solution has no next action to take the delay from.
const SETTLE_US: u64 = 200_000;
/// How far before the step's start a student's input may be. Undoing an input at the start rewinds to just before it.
const EARLY_US: u64 = 1_000;
/// The maximum number of refused inputs to replay. The latest ones are used.
const REFUSED_MAX: usize = 10;

/// How closely a student's run follows the lesson's solution of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Way {
    /// The run reaches the goal, or has only the kinds of input that the lesson's solution uses.
    OnWay,
    /// The run misses the goal, and has kinds of input that the lesson's solution does not use.
    OwnWay,
    /// The run does not belong to the step: its seed, options or earlier inputs differ.
    Left,
}

/// The state of a student's task.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Verdict {
    /// How closely the run follows the step.
    pub way: Way,
    /// The student's own inputs.
    pub inputs: Vec<TimedInput>,
    /// The first moment at which the goal holds if the student does nothing more.
    pub goal: Option<Moment>,
    /// If the goal is not reached, the moment at which the page should pause for the student's next input.
    pub pause: Option<Moment>,
    /// Whether a violation or a limit ends the run before the goal.
    pub stuck: bool,
    /// The rest of the step after the goal.
    pub ending: Option<Ending>,
}

/// The run that is shown after a task is done: the student's, or the one that the lesson's author recorded.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum EndingSource {
    /// The student's run.
    Same,
    /// The student's run, continued with the inputs that the lesson's scenario has after the goal.
    Extended,
    /// The author's recorded run, because the step's text might be false for the student's run.
    Script,
}

/// The part of a lesson step that is played after the student has reached the goal.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Ending {
    /// The clip to play.
    pub clip: Clip,
    /// Whose run `clip` shows.
    pub source: EndingSource,
    /// The step's highlights (`mark`) whose targets exist at the end of the clip.
    pub marks: Vec<Point>,
    /// Whether `clip` ends with the same roles, terms and logs as the author's recorded run.
    pub like_script: bool,
}

impl Lesson {
    /// Judges a run that began as [`Plan::scenario`](super::Plan::scenario) and has reached `now_us`.
    ///
    /// A scenario omits the inputs that were refused, so the caller passes them in `refused`.
    pub fn judge(&self, step: usize, run: &Scenario, refused: &[TimedInput], now_us: u64) -> Result<Verdict> {
        let (step, script) = self.step(step)?;
        Ok(script.judge(step, run, refused, now_us))
    }

    /// Whether a range of election timeouts meets the goal of a laboratory step.
    pub fn measure(&self, step: usize, range: TimeoutRange) -> Result<bool> {
        Ok(self.step(step)?.0.laboratory_goal.as_ref().is_some_and(|goal| goal.holds(Some(range))))
    }
}

impl Script {
    pub(super) fn judge(&self, step: &Step, run: &Scenario, refused: &[TimedInput], now_us: u64) -> Verdict {
        let mut verdict =
            Verdict { way: Way::Left, inputs: Vec::new(), goal: None, pause: None, stuck: false, ending: None };
        let Some(inputs) = self.own_inputs(run) else { return verdict };
        let inputs = self.with_refused(inputs, refused);
        let asked = actions(&self.plan.inputs);
        let is_asked = |(class, _): &(&str, Moment)| asked.iter().any(|(known, _)| known == class);
        let made = actions(&inputs);
        verdict.way = if made.iter().all(is_asked) { Way::OnWay } else { Way::OwnWay };
        match self.attempt(step, &inputs, now_us) {
            Ok((true, run)) => {
                (verdict.way, verdict.goal) = (Way::OnWay, Some(run.world().moment()));
                verdict.ending = Some(self.own_ending(step, run).unwrap_or_else(|| Ending {
                    clip: self.plan.script.clone(),
                    source: EndingSource::Script,
                    marks: marks(step, self.end.run.world()),
                    like_script: true,
                }));
            }
            Ok((false, run)) => {
                verdict.pause = self.pause_after(&inputs).filter(|_| made.last().is_some_and(is_asked));
                // A violation after the pause does not count, because the student's next input may still prevent it.
                let waits_us = verdict.pause.map_or(now_us, |pause| pause.time_us.max(now_us));
                verdict.stuck = run.world().is_stopped() && run.world().now().0 <= waits_us;
            }
            Err(_) => verdict.stuck = true,
        }
        Verdict { inputs, ..verdict }
    }

    /// Runs the step with a student's inputs. Returns whether the goal is reached, and the run at that point.
    pub(super) fn attempt(&self, step: &Step, own: &[TimedInput], now_us: u64) -> Result<(bool, Replay)> {
        let (mut run, inputs) = self.start_with(own)?;
        let Some(goal) = &step.goal else {
            run::advance(0, &mut run, &inputs, self.end.moment())?;
            return Ok((run.world().now() == self.end.run.world().now(), run));
        };
        let duration_us = self.goal.moment().time_us - self.plan.start.time_us;
        let last_us = inputs.last().map_or(0, |timed| timed.at_us).max(now_us).max(self.plan.start.time_us);
        let limit = Moment::end_of(last_us.saturating_add(LOOK_AHEAD_US + 2 * duration_us));
        Ok((run::reach(0, &mut run, &inputs, goal, limit)?, run))
    }

    /// Returns the run at the step's start, and the remaining inputs: the student's and the automatic ones.
    pub(super) fn start_with(&self, own: &[TimedInput]) -> Result<(Replay, Vec<TimedInput>)> {
        at_most(0, own.len(), INPUTS_MAX, "inputs")?;
        if own.iter().any(|timed| self.is_too_early(timed)) {
            return Err(error(0, "an input before its step", "inputs from the step's start on"));
        }
        let mut early = in_order(&[&self.auto, own].concat());
        let later = early.split_off(early.partition_point(|timed| moment_of(timed) < self.plan.start));
        if early.is_empty() {
            return Ok((self.start.run.clone(), later));
        }
        let mut run = run::begin(0, &self.plan.scenario)?;
        run.begin_step(self.start.run.step_context().clone());
        run::advance(0, &mut run, &in_order(&[self.start.run.world().applied(), &early].concat()), self.plan.start)?;
        Ok((run, later))
    }

    const fn is_too_early(&self, timed: &TimedInput) -> bool {
        timed.at_us < self.plan.start.time_us.saturating_sub(EARLY_US)
    }

    /// The inputs that the student added, or `None` if the run does not belong to this step.
    fn own_inputs(&self, run: &Scenario) -> Option<Vec<TimedInput>> {
        if with_inputs(run, &[]) != with_inputs(&self.plan.scenario, &[]) {
            return None;
        }
        let mut own = in_order(&run.inputs);
        let mut remove = |given: &TimedInput| {
            let at = own.iter().position(|timed| timed.at_us == given.at_us && timed.input == given.input);
            at.map(|at| own.remove(at))
        };
        for earlier in self.start.run.world().applied() {
            remove(earlier)?;
        }
        // Also remove the inputs that the lesson applies automatically. One may be missing, because it was refused.
        for auto in &self.auto {
            remove(auto);
        }
        (!own.iter().any(|timed| self.is_too_early(timed))).then_some(own)
    }

    /// Adds the student's `refused` inputs to `own`, if the simulator refuses them again in a replay. Does so only for
    /// a task whose solution includes a refused input.
    fn with_refused(&self, mut own: Vec<TimedInput>, refused: &[TimedInput]) -> Vec<TimedInput> {
        if self.goal.run.step_context().refused == 0 {
            return own;
        }
        let refusals = |inputs: &[TimedInput], to: Moment| {
            let (mut run, inputs) = self.start_with(inputs).ok()?;
            run::advance(0, &mut run, &inputs, to).ok().map(|()| run.step_context().refused)
        };
        for timed in &refused[refused.len().saturating_sub(REFUSED_MAX)..] {
            let more = in_order(&[&own, std::slice::from_ref(timed)].concat());
            if refusals(&more, moment_of(timed)) > refusals(&own, moment_of(timed)) {
                own = more;
            }
        }
        own
    }

    /// The moment at which to pause for the student's next action. It follows the student's last action by the delay
    /// between the corresponding actions of the lesson's solution.
    pub(super) fn pause_after(&self, own: &[TimedInput]) -> Option<Moment> {
        let (mut open, own) = (actions(&self.plan.inputs), actions(own));
        let mut matched = None;
        for (class, _) in &own {
            matched = open.iter().position(|(known, _)| known == class).map(|at| open.remove(at).1);
        }
        let &(_, last) = own.last()?;
        let pause = match (matched, open.first()) {
            (Some(matched), Some(&(_, next))) => shifted(next, matched, last),
            _ => Moment { time_us: last.time_us.saturating_add(SETTLE_US), events: 0 },
        };
        Some(pause)
    }

    /// Continues the student's run from the goal. Returns `None` if the result may contradict the step's text.
    fn own_ending(&self, step: &Step, mut run: Replay) -> Option<Ending> {
        let from = run.world().moment();
        let shift = |moment| shifted(moment, self.goal.moment(), from);
        let mut inputs = run.take_inputs();
        inputs.extend(self.remaining.iter().map(|timed| {
            let Moment { time_us, events } = shift(moment_of(timed));
            TimedInput { at_us: time_us, after_events: events, input: timed.input.clone() }
        }));
        // If the author's run ends in a violation, give the student's run extra time to reach that violation too.
        let (mut to, scripted) = (shift(self.end.moment()), self.end.run.world());
        to.time_us += if scripted.is_stopped() { SETTLE_US } else { 0 };
        inputs.retain(|timed| moment_of(timed) <= to);
        let scenario = with_inputs(&self.plan.scenario, &[run.world().applied(), &inputs]);
        run::advance(0, &mut run, &in_order(&inputs), to).ok()?;

        let world = run.world();
        let mut claims = step.claims.iter().enumerate();
        let shows_answer = step.judged != Judged::End
            || claims.all(|(answer, (_, claim))| claim.holds(&run) == (self.plan.answer == Some(answer)));
        let is_true = shows_answer && world.is_stopped() == scripted.is_stopped();
        (is_true && fits_step_text(step, world, scripted)).then(|| Ending {
            clip: Clip { scenario, from, to: world.moment() },
            source: if self.remaining.is_empty() { EndingSource::Same } else { EndingSource::Extended },
            marks: marks(step, world),
            like_script: is_alike(world, scripted),
        })
    }
}

/// The moment that is as far after `to` as `moment` is after `from`.
pub(super) fn shifted(moment: Moment, from: Moment, to: Moment) -> Moment {
    if moment <= from {
        to
    } else if moment.time_us == from.time_us {
        Moment { events: to.events.saturating_add(moment.events - from.events), ..to }
    } else {
        Moment { time_us: to.time_us.saturating_add(moment.time_us - from.time_us), ..moment }
    }
}

fn marks(step: &Step, world: &World) -> Vec<Point> {
    step.marks.iter().map(|&(_, point)| point).filter(|point| point.exists(world)).collect()
}

pub(super) const LINKS: &str = "links";

/// The class by which a student's input is matched with the lesson's solution. For example, all changes of links are
/// one class. `None` for `Move`, which only changes the layout.
pub(super) const fn class_of(input: &Input) -> Option<&'static str> {
    Some(match input {
        Input::Move { .. } => return None,
        Input::Cut { .. }
        | Input::Uncut { .. }
        | Input::Partition { .. }
        | Input::Heal {}
        | Input::Wall { .. }
        | Input::SetWall { .. }
        | Input::RemoveWall { .. } => LINKS,
        Input::HoldLatest { .. } => "hold",
        Input::ReleaseAll {} | Input::Deliver { .. } => "release",
        _ => input.kind(),
    })
}

/// Whether two inputs are simultaneous link changes. These count as one action, such as drawing a wall.
pub(super) fn is_one_action(one: &TimedInput, other: &TimedInput) -> bool {
    moment_of(one) == moment_of(other) && [one, other].iter().all(|timed| class_of(&timed.input) == Some(LINKS))
}

/// The class ([`class_of`]) and moment of each input. Simultaneous changes of links count as one.
fn actions(inputs: &[TimedInput]) -> Vec<(&'static str, Moment)> {
    let mut actions: Vec<_> = inputs.iter().filter_map(|timed| Some((class_of(&timed.input)?, timed))).collect();
    actions.dedup_by(|(_, one), (_, other)| is_one_action(one, other));
    actions.into_iter().map(|(class, timed)| (class, moment_of(timed))).collect()
}
