//! Checks under several seeds that each step can be completed on the page, and describes steps for authors.

use raft_sim_world::internal::{EXACT, log_of, server_of};
use raft_sim_world::{Moment, Node, Scenario, TimedInput, World};

use super::definition::{Definition, Step};
use super::judge::{EndingSource, Verdict};
use super::point::Point;
use super::run::{self, moment_of};
use super::scene::time_text;
use super::script::{Mode, Script};
use super::{Lesson, LessonError, Result};

/// A typical delay of a student who presses Play before acting. Not a multiple of a common heartbeat interval.
const LATE_US: u64 = 333_000;
/// The number of entries per log in a description.
const ENTRIES_SHOWN: u64 = 12;

/// Runs and checks all steps, with `seed_offset` added to each scenario's seed. `first` holds this function's result
/// for offset 0, if known: the correct answers and picks must be the same under every seed.
pub(super) fn checked_scripts(definition: &Definition, seed_offset: u64, first: &[Script]) -> Result<Vec<Script>> {
    let mut scripts: Vec<Script> = Vec::new();
    for (number, step) in definition.steps.iter().enumerate() {
        let scene = &definition.scenes[step.scene].scenario;
        let scene = Scenario { seed: (scene.seed + seed_offset) & EXACT, ..scene.clone() };
        let previous = scripts.last().filter(|_| definition.steps[number - 1].scene == step.scene);
        let first = first.get(number).map(|script| &script.plan);
        // A step that measures election timeouts ignores the scenario's seed, so reuse its answer from offset 0.
        let measured = first.and_then(|plan| plan.answer).filter(|_| !step.ranges.is_empty());
        let mut script = Script::new(step, &scene, previous.map(|script| &script.end), measured)?;
        if let Some(earlier) = scripts.last() {
            script.plan.picture = script.plan.picture.after(earlier.plan.picture);
        }
        check_task(step, &script)?;
        match first {
            None => check_laboratory(step)?,
            Some(plan) if plan.answer != script.plan.answer => {
                return Err(step.error("?", "another true answer", "the same one"));
            }
            Some(plan) if plan.picks != script.plan.picks => {
                return Err(step.error("pick", "other picks", "the same ones"));
            }
            Some(_) => {}
        }
        scripts.push(script);
    }
    Ok(scripts)
}

fn check_task(step: &Step, script: &Script) -> Result<()> {
    let (Mode::Act, Some(goal)) = (script.plan.mode, &step.goal) else { return Ok(()) };
    if run::reach(step.line("until"), &mut script.start.run.clone(), &script.auto, goal, script.goal.moment())? {
        let expected = "a goal that needs them, or `auto` with their kinds";
        return Err(step.error("until", "a goal that holds without the learner's inputs", expected));
    }
    if play(step, script, &|_, next| moment_of(next)).is_none_or(|verdict| verdict.goal.is_none()) {
        let expected = "a task that works on the page; give `auto` inputs and the learner's different times";
        return Err(step.error("until", "a goal that the inputs miss when they are made manually", expected));
    }
    Ok(())
}

fn check_laboratory(step: &Step) -> Result<()> {
    let Some(goal) = &step.laboratory_goal else { return Ok(()) };
    let found = match step.ranges.iter().position(|&range| goal.holds(Some(range))) {
        Some(range) if range + 1 == step.ranges.len() => return Ok(()),
        Some(range) => format!("a goal that range {} already meets", range + 1),
        None => "a goal that no range meets".into(),
    };
    Err(step.error("until", &found, "a goal that only the last range of `laboratory` meets"))
}

/// Applies the task's inputs like a student, and judges the run. `when` is passed the inputs made so far and the next
/// one, and returns the moment at which to apply it.
fn play(step: &Step, script: &Script, when: &dyn Fn(&[TimedInput], &TimedInput) -> Moment) -> Option<Verdict> {
    let mut world = World::new(script.plan.scenario.clone()).ok()?;
    world.observe(false);
    world.run_until(script.plan.start);
    let (mut made, mut refused) = (Vec::new(), Vec::new());
    for next in &script.plan.inputs {
        world.run_until(when(&made, next));
        let Moment { time_us, events } = world.moment();
        let timed = TimedInput { at_us: time_us, after_events: events, input: next.input.clone() };
        if world.apply(next.input.clone()).is_err() {
            refused.push(timed.clone());
        }
        made.push(timed);
    }
    Some(script.judge(step, &world.scenario(), &refused, world.now().0))
}

impl Lesson {
    /// Repeats the checks of [`new`](Self::new) under the lesson's other seeds.
    ///
    /// # Errors
    /// Names the first line that depends on the seed.
    pub fn check_seeds(&self) -> Result<()> {
        for offset in 1..self.definition.seeds() {
            checked_scripts(&self.definition, offset.into(), &self.scripts).map_err(|wrong| LessonError {
                found: format!("{} with the scene's seed + {offset}", wrong.found),
                expected: format!("{} under every seed, or `seeds: 1` below the title", wrong.expected),
                ..wrong
            })?;
        }
        Ok(())
    }

    /// Describes a step for its author: times, inputs, solution, final state, and dependence on the student's timing.
    pub fn describe(&self, step: usize) -> Result<Vec<String>> {
        let (step, script) = self.step(step)?;
        let (plan, time) = (&script.plan, |moment: Moment| time_text(moment.time_us));
        let mode = format!("{:?}", plan.mode).to_lowercase();
        let mut lines = vec![format!("{mode}, from {} to {}", time(plan.start), time(plan.script.to))];
        let mut scenes = plan.script.scenario.inputs[script.start.run.world().applied().len()..].to_vec();
        scenes.retain(|timed| !plan.inputs.contains(timed));
        for (who, inputs) in [("learner", &plan.inputs), ("scene", &scenes)] {
            let inputs: Vec<_> = inputs.iter().map(describe_input).collect();
            lines.extend((!inputs.is_empty()).then(|| format!("{who}: {}", inputs.join(", "))));
        }
        lines.extend(step.goal.as_ref().map(|_| format!("goal: at {}", time(script.goal.moment()))));
        lines.extend(
            plan.answer.map(|answer| format!("answer {}: {}", answer + 1, step.section.answers[answer].text.value)),
        );
        let picks: Vec<_> = plan.picks.iter().filter_map(describe_pick).collect();
        lines.extend(step.pick.as_ref().map(|_| format!("picks: {}", picks.join(", "))));
        let end = script.end.run.world();
        lines.push(format!("end: {}", end.servers().iter().map(describe_server).collect::<Vec<_>>().join("; ")));
        lines.extend(end.violation().map(|violation| format!("violated: {}", violation.property)));
        if plan.mode == Mode::Act {
            let late = Moment { time_us: plan.start.time_us + LATE_US, events: 0 };
            for first in [plan.start, late] {
                let verdict = play(step, script, &|made, _| script.pause_after(made).unwrap_or(first));
                let result = match verdict.and_then(|verdict| verdict.ending) {
                    None => "misses the goal",
                    Some(ending) if ending.source == EndingSource::Script => {
                        "gets another outcome, and is shown the scene's"
                    }
                    Some(_) => continue,
                };
                lines.push(format!("note: a learner who starts these inputs at {} {result}", time(first)));
            }
        }
        Ok(lines)
    }
}

fn describe_pick(pick: &Point) -> Option<String> {
    match pick {
        Point::Server { server } => Some(server.to_string()),
        Point::Entry { server, index } => Some(format!("{server}.{index}")),
        Point::Index { index } => Some(format!("index {index}")),
        _ => None,
    }
}

fn describe_input(timed: &TimedInput) -> String {
    let server = server_of(&timed.input).map(|server| format!(" {server}")).unwrap_or_default();
    format!("{}{server} at {}", timed.input.kind(), time_text(timed.at_us))
}

fn describe_server(node: &Node) -> String {
    let (log, last) = (log_of(node), log_of(node).last_index().0);
    let hidden = log.base().index.0.max(last.saturating_sub(ENTRIES_SHOWN));
    let terms =
        (hidden + 1..=last).filter_map(|index| log.term_at(raft_core::Index(index))).map(|term| term.0.to_string());
    let terms: Vec<_> = (hidden > 0).then(|| "...".to_owned()).into_iter().chain(terms).collect();
    let state = node.server().map_or_else(
        || "down".into(),
        |server| {
            let role = if server.is_leader() { "leads " } else { "" };
            format!("{role}term {} commit {}", server.current_term().0, server.commit_index().0)
        },
    );
    format!("{} {state} [{}]", node.id(), terms.join(" "))
}
