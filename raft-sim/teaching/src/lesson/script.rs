//! Runs a lesson step as its author recorded it, to find its start and end, the task's inputs and the correct answer.

use raft_sim_world::explore::Replay;
use raft_sim_world::internal::StepContext;
use raft_sim_world::{Moment, Scenario, TimedInput};
use serde::Serialize;

use super::claim::{Claim, values};
use super::definition::{Judged, Step};
use super::document::Field;
use super::picture::{StepPicture, StepRun};
use super::point::Point;
use super::run::{self, count_before, with_inputs};
use super::scene::time_text;
use super::{Result, error};

/// How long to wait for a step's goal to hold after the scene's last input.
const GOAL_WAIT_US: u64 = 20_000_000;

/// The student's activity in a step, apart from answering its question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Mode {
    /// The student reads the text while the run is paused.
    Read,
    /// The student watches the author's recorded run.
    Watch,
    /// The student advances the time.
    Run,
    /// The student makes inputs.
    Act,
    /// The student picks servers, entries or indexes.
    Pick,
    /// The student finds a range of election timeouts in the laboratory.
    Measure,
}

/// A part of a run.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Clip {
    /// The run.
    pub scenario: Scenario,
    /// The first moment.
    pub from: Moment,
    /// The last moment.
    pub to: Moment,
}

/// The result of running a lesson step: where the student starts, and the correct inputs, answer and picks.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Plan {
    /// The student's activity.
    pub mode: Mode,
    /// The student's starting scenario: the author's inputs before the step, and those that the lesson applies
    /// automatically during it.
    pub scenario: Scenario,
    /// The start of the step.
    pub start: Moment,
    /// The end of the previous step, unless this step changes the scene or goes back in time.
    pub continues: Option<Moment>,
    /// The step as it runs with the inputs that the author recorded.
    pub script: Clip,
    /// The task's solution: those of the author's inputs that the student must make.
    pub inputs: Vec<TimedInput>,
    /// The index of the correct answer.
    pub answer: Option<usize>,
    /// Whether the answer is revealed at the end of the step.
    pub reveal_later: bool,
    /// For each answer whose condition names an impossible log, the reason why that log is impossible.
    pub reasons: Vec<Option<String>>,
    /// All servers, entries or indexes that are correct for the student to pick.
    pub picks: Vec<Point>,
    /// The parts of the page to show.
    pub picture: StepPicture,
}

/// A position in the author's recorded run. A `Moment` would be ambiguous, because several inputs can share one.
#[derive(Clone, Debug)]
pub(super) struct Place {
    pub(super) run: Replay,
    /// The number of the scenario's inputs that come before this position.
    done: usize,
}

#[derive(Debug)]
pub(super) struct Script {
    pub(super) plan: Plan,
    pub(super) start: Place,
    /// The position at which the goal first holds, or the end if the step has no goal.
    pub(super) goal: Place,
    pub(super) end: Place,
    /// The inputs that are applied automatically during the task. `remaining` has those after the goal.
    pub(super) auto: Vec<TimedInput>,
    pub(super) remaining: Vec<TimedInput>,
}

impl Place {
    pub(super) const fn moment(&self) -> Moment {
        self.run.world().moment()
    }

    fn describe(&self) -> String {
        let violation = self.run.world().violation();
        let stop = violation.map(|violation| format!(", where a violation of {} stops the run", violation.property));
        time_text(self.moment().time_us) + &stop.unwrap_or_default()
    }

    fn advanced(&self, line: usize, scene: &Scenario, to: Moment) -> Result<Self> {
        let (mut run, done) = (self.run.clone(), count_before(&scene.inputs, to).max(self.done));
        run::advance(line, &mut run, &scene.inputs[self.done..done], to)?;
        Ok(Self { done: done - run.inputs_left(), run })
    }
}

impl Script {
    /// Runs a step. `previous` is the end of the previous step, if that has the same scene. `known_answer` is the
    /// correct answer from an earlier measurement of election timeouts, which then need not be repeated.
    pub(super) fn new(
        step: &Step,
        scene: &Scenario,
        previous: Option<&Place>,
        known_answer: Option<usize>,
    ) -> Result<Self> {
        let start = find_start(step, scene, previous)?;
        if let Some(to) = step.to.filter(|to| to.time_us < start.moment().time_us) {
            let expected = format!("a moment after the step's start at {}", start.describe());
            return Err(step.error("to", &format!("an end at {}", time_text(to.time_us)), &expected));
        }
        let reached = find_goal(step, scene, &start)?;
        let from = reached.as_ref().unwrap_or(&start);
        let end = step.to.map_or_else(|| Ok(from.clone()), |to| from.advanced(step.line("to"), scene, to))?;
        let goal = reached.unwrap_or_else(|| end.clone());
        check_points(&step.points, &start)?;
        check_points(&step.marks, &end)?;

        let has_task = step.section.get("do").is_some();
        let is_learners =
            |timed: &TimedInput| has_task && step.goal.is_some() && !step.auto.contains(&timed.input.kind());
        let (inputs, mut auto): (Vec<_>, Vec<_>) =
            scene.inputs[start.done..goal.done].iter().cloned().partition(is_learners);
        let mode = match step {
            Step { pick: Some(_), .. } => Mode::Pick,
            Step { laboratory_goal: Some(_), .. } => Mode::Measure,
            _ if !inputs.is_empty() => Mode::Act,
            _ if (start.moment(), start.done) == (end.moment(), end.done) => Mode::Read,
            _ if has_task => Mode::Run,
            _ => Mode::Watch,
        };
        if mode == Mode::Read && step.ranges.is_empty() && step.judged == Judged::End {
            return Err(step.error("judge", "a step that ends at its start", "`until` or a later `to` in this step"));
        }
        auto.retain(|_| matches!(mode, Mode::Act | Mode::Run));
        let earlier = start.run.world().applied();
        let reason =
            |(_, claim): &(Field, Claim)| if let Claim::Decided(_, reason) = claim { reason.clone() } else { None };
        let performed = &scene.inputs[start.done..end.done];
        let scripted = with_inputs(scene, &[earlier, performed]);
        let run = StepRun { scene, start: start.run.world(), end: end.run.world(), inputs: performed, task: &inputs };
        let picture = StepPicture::new(step, &run);
        let plan = Plan {
            mode,
            scenario: with_inputs(scene, &[earlier, &auto]),
            start: start.moment(),
            continues: previous
                .filter(|end| end.moment() <= start.moment() && end.done <= start.done)
                .map(Place::moment),
            script: Clip { scenario: scripted, from: start.moment(), to: end.moment() },
            inputs,
            answer: if known_answer.is_some() { known_answer } else { find_answer(step, scene, &start, &end)? },
            reveal_later: step.judged != Judged::Start,
            reasons: step.claims.iter().map(reason).collect(),
            picks: find_picks(step, &start)?,
            picture,
        };
        Ok(Self { plan, auto, remaining: scene.inputs[goal.done..end.done].to_vec(), start, goal, end })
    }
}

fn find_start(step: &Step, scene: &Scenario, previous: Option<&Place>) -> Result<Place> {
    let line = step.line("at");
    let mut start = match (step.at, previous) {
        (None, Some(previous)) => previous.clone(),
        (Some(at), Some(previous)) if previous.moment() < at => previous.advanced(line, scene, at)?,
        (at, _) => Place { run: run::begin(line, scene)?, done: 0 }.advanced(line, scene, at.unwrap_or_default())?,
    };
    let (start_us, earlier) = (start.moment().time_us, start.run.world().applied().to_vec());
    start.run.begin_step(StepContext { start_us, earlier, ..StepContext::default() });
    Ok(start)
}

fn find_goal(step: &Step, scene: &Scenario, start: &Place) -> Result<Option<Place>> {
    let Some(goal) = &step.goal else { return Ok(None) };
    if start.run.holds(goal) {
        let found = format!("a goal that already holds at {} ({})", start.describe(), values(&start.run, goal));
        return Err(step.error("until", &found, "a goal that is false at the start of its step"));
    }
    let last_us = scene.inputs.last().map_or(0, |timed| timed.at_us).max(start.moment().time_us);
    let limit = step.to.unwrap_or(Moment::end_of((last_us + GOAL_WAIT_US).min(run::TIME_US_MAX)));
    let (mut run, done) = (start.run.clone(), count_before(&scene.inputs, limit).max(start.done));
    let holds = run::reach(step.line("until"), &mut run, &scene.inputs[start.done..done], goal, limit)?;
    let place = Place { done: done - run.inputs_left(), run };
    if !holds {
        let (from, to, values) = (time_text(start.moment().time_us), place.describe(), values(&place.run, goal));
        let found = format!("a goal that never holds from {from} to {to} (then {values})");
        return Err(step.error("until", &found, "a goal that the scene's own inputs reach"));
    }
    Ok(Some(place))
}

fn find_answer(step: &Step, scene: &Scenario, start: &Place, end: &Place) -> Result<Option<usize>> {
    if step.claims.is_empty() {
        return Ok(None);
    }
    let place = match step.judged {
        Judged::Start => start,
        Judged::End => end,
        Judged::At(at) if start.moment() <= at && Some(at) <= step.to => {
            &start.advanced(step.line("judge"), scene, at)?
        }
        Judged::At(at) => return Err(step.error("judge", &time_text(at.time_us), "a moment between `at` and `to`")),
    };
    let true_answers: Vec<_> =
        (0..step.claims.len()).filter(|&answer| step.claims[answer].1.holds(&place.run)).collect();
    if let [answer] = true_answers[..] {
        return Ok(Some(answer));
    }
    let mut details = Vec::new();
    for (answer, (field, claim)) in step.claims.iter().enumerate() {
        if true_answers.is_empty() || true_answers.contains(&answer) {
            let values = if let Claim::State(claim) = claim { values(&place.run, claim) } else { field.value.clone() };
            details.push(format!("line {}: {values}", field.line));
        }
    }
    let found = format!("{} true answers at {} ({})", true_answers.len(), place.describe(), details.join("; "));
    Err(step.error("?", &found, "exactly one"))
}

fn find_picks(step: &Step, start: &Place) -> Result<Vec<Point>> {
    let Some(pick) = &step.pick else { return Ok(Vec::new()) };
    let picks = pick.solutions(step.line("pick"), start.run.clone())?;
    if picks.is_empty() {
        return Err(step.error(
            "pick",
            &format!("nothing to pick at {}", start.describe()),
            "a condition that something meets",
        ));
    }
    Ok(picks)
}

fn check_points(points: &[(Field, Point)], place: &Place) -> Result<()> {
    let Some((name, _)) = points.iter().find(|(_, point)| !point.exists(place.run.world())) else { return Ok(()) };
    Err(error(name.line, &format!("no {} at {}", name.value, place.describe()), "something that exists at that moment"))
}
