//! Solves each task of the shipped lessons in many variants: in other orders, at other servers and with other values.
//!
//! If the lesson accepts a variant, the text that it shows next must be true of the run that it shows.
//! `fixtures/lesson-facts.txt` states those texts as expressions, independently of the lesson's own goals.

use std::collections::BTreeMap;

use raft_sim::explore::{Expression, Replay};
use raft_sim::lesson::{Clip, Ending, EndingSource, Lesson, Mode};
use raft_sim::{EventKind, Input, Moment, TimedInput, World};
use serde_json::{Value, json};

use crate::lessons::{definition, file, shipped};

const FACTS: &str = include_str!("fixtures/lesson-facts.txt");
/// The delay of a simulated learner who lets the run continue for a moment before acting.
const LATE_US: u64 = 333_000;

/// Inputs as JSON, in which a server or a value is easy to replace.
type Actions = Vec<Value>;

struct Task<'a> {
    lesson: &'a Lesson,
    step: usize,
    /// The lesson's name and the step's number, as in `lesson-facts.txt`.
    name: String,
}

impl Task<'_> {
    fn actions(&self) -> Actions {
        self.lesson.plan(self.step).unwrap().inputs.iter().map(|timed| json!(timed.input)).collect()
    }

    fn scene(&self) -> &Clip {
        &self.lesson.plan(self.step).unwrap().script
    }

    /// Applies the actions as a learner would, one each time the lesson pauses. Returns `None` if they miss the goal.
    fn play(&self, actions: &[Value], delay_us: u64) -> Option<Ending> {
        let plan = self.lesson.plan(self.step).unwrap();
        let mut world = World::new(plan.scenario.clone()).unwrap();
        world.observe(false);
        world.run_until(plan.start);
        world.run_until(plan.start.max(Moment { time_us: plan.start.time_us + delay_us, events: 0 }));
        let mut refused = Vec::new();
        let mut verdict = None;
        for action in actions {
            let input: Input = serde_json::from_value(action.clone()).ok()?;
            let Moment { time_us, events } = world.moment();
            if world.apply(input.clone()).is_err() {
                refused.push(TimedInput { at_us: time_us, after_events: events, input });
            }
            let judged = self.lesson.judge(self.step, &world.scenario(), &refused, time_us).unwrap();
            if judged.goal.is_some_and(|goal| goal <= world.moment()) {
                return judged.ending;
            }
            if let Some(pause) = judged.pause {
                world.run_until(pause);
            }
            verdict = Some(judged);
        }
        verdict.unwrap_or_else(|| self.lesson.judge(self.step, &world.scenario(), &[], world.now().0).unwrap()).ending
    }

    /// Whether `fact` holds at the end of `clip`. If the task has a read, the clip's last read must also return the
    /// same value as in the lesson's own solution.
    fn is_true(&self, fact: Option<&Expression>, clip: &Clip) -> bool {
        let mut run = Replay::new(clip.scenario.clone()).unwrap();
        run.advance_to(clip.to, u64::MAX);
        let reads = self.actions().iter().any(|action| action["kind"] == "read");
        fact.is_none_or(|fact| run.holds(fact)) && (!reads || last_read(clip) == last_read(self.scene()))
    }
}

fn last_read(clip: &Clip) -> Option<String> {
    let mut world = World::new(clip.scenario.clone()).unwrap();
    world.run_until(clip.to);
    let answers = world.events_since(0).filter_map(|record| match &record.happening {
        EventKind::ReadAnswered { value, .. } => Some(value.clone()),
        _ => None,
    });
    answers.last().flatten()
}

/// Calls `visit` for each task that shows a text after its goal is reached.
fn each_task(mut visit: impl FnMut(&Task<'_>)) {
    for name in shipped() {
        let lesson = Lesson::new(definition(&file(&name, ""))).unwrap();
        for (step, text) in lesson.definition().outline().steps.iter().enumerate() {
            let plan = lesson.plan(step).unwrap();
            if matches!(plan.mode, Mode::Act | Mode::Run) && (text.after.is_some() || plan.reveal_later) {
                visit(&Task { lesson: &lesson, step, name: format!("{name} {}", step + 1) });
            }
        }
    }
}

fn facts() -> BTreeMap<String, Option<Expression>> {
    let parse = |line: &str| {
        let [lesson, step, fact] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let fact = (fact != "-").then(|| Expression::parse(fact).unwrap_or_else(|error| panic!("{line}: {error}")));
        (format!("{lesson} {step}"), fact)
    };
    FACTS.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(parse).collect()
}

/// Returns the action with two server ids swapped in every field that names servers.
fn exchanged(action: &Value, one: u64, other: u64) -> Value {
    fn exchange(value: &mut Value, one: u64, other: u64) {
        match value {
            Value::Array(list) => list.iter_mut().for_each(|value| exchange(value, one, other)),
            _ if *value == one => *value = other.into(),
            _ if *value == other => *value = one.into(),
            _ => {}
        }
    }
    let mut action = action.clone();
    for field in ["server", "from", "to", "voters", "learners", "groups"] {
        if let Some(value) = action.get_mut(field) {
            exchange(value, one, other);
        }
    }
    action
}

fn variants(actions: &[Value], servers: u64) -> Vec<Actions> {
    let changed = |change: &dyn Fn(&mut Actions)| {
        let mut actions = actions.to_vec();
        change(&mut actions);
        actions
    };
    let mut variants = vec![actions.to_vec(), changed(&|all| all.reverse())];
    for one in 1..=servers {
        for other in one + 1..=servers {
            variants.push(actions.iter().map(|action| exchanged(action, one, other)).collect());
            for at in 0..actions.len() {
                variants.push(changed(&|all| all[at] = exchanged(&all[at], one, other)));
            }
        }
        for kind in ["crash", "time_out"] {
            variants.push(changed(&|all| all.insert(0, json!({"kind": kind, "server": one}))));
        }
    }
    for (at, action) in actions.iter().enumerate() {
        variants.push(changed(&|all| drop(all.remove(at))));
        variants.push(changed(&|all| all.insert(at, action.clone())));
        for (field, other) in [("value", "x=7"), ("value", "z=1"), ("key", "z")] {
            variants.extend(action.get(field).map(|_| changed(&|all| all[at][field] = other.into())));
        }
        for (before, earlier) in actions[..at].iter().enumerate() {
            variants.push(changed(&|all| all.swap(before, at)));
            if let (Some(one), Some(other)) = (earlier.get("value"), action.get("value")) {
                variants.push(changed(&|all| (all[before]["value"], all[at]["value"]) = (other.clone(), one.clone())));
            }
        }
    }
    variants.sort_by_cached_key(|variant| json!(variant).to_string());
    variants.dedup();
    variants
}

#[test]
#[ignore = "slow"]
fn the_sentences_after_a_task_are_true_however_it_was_done() {
    let (mut facts, mut faults) = (facts(), Vec::new());
    let (mut tried, mut accepted, mut kept) = (0, 0, 0);
    each_task(|task| {
        let Some(fact) = facts.remove(&task.name) else { return faults.push(format!("{}: no fact", task.name)) };
        if !task.is_true(fact.as_ref(), task.scene()) {
            return faults.push(format!("{}: false in the scene itself", task.name));
        }
        for actions in variants(&task.actions(), task.scene().scenario.servers.into()) {
            for delay_us in [0, LATE_US] {
                tried += 1;
                let Some(ending) = task.play(&actions, delay_us) else { continue };
                accepted += 1;
                kept += usize::from(ending.source != EndingSource::Script);
                if !task.is_true(fact.as_ref(), &ending.clip) {
                    faults.push(format!("{}: false after {delay_us} us and {}", task.name, json!(actions)));
                }
            }
        }
    });
    faults.extend(facts.keys().map(|name| format!("{name}: a fact without a task")));
    println!("{tried} variants, {accepted} accepted, {kept} shown as the learner made them");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(kept > 500, "only {kept} variants were shown as the learner made them");
}

#[test]
#[ignore = "slow"]
fn a_learner_who_does_what_the_task_says_keeps_their_run() {
    let mut replaced = Vec::new();
    each_task(|task| {
        if task.play(&task.actions(), 0).is_none_or(|ending| ending.source == EndingSource::Script) {
            replaced.push(task.name.clone());
        }
    });
    assert!(replaced.is_empty(), "{replaced:?}");
}

#[test]
fn swapped_values_are_not_confirmed_but_a_free_choice_is_kept() {
    let source = |name: &str, step: usize, actions: &[Value]| {
        let lesson = Lesson::new(definition(&file(name, ""))).unwrap();
        Task { lesson: &lesson, step: step - 1, name: name.into() }.play(actions, 0).unwrap().source
    };
    let write = |value: &str, server: u32| json!({"kind": "propose", "value": value, "server": server});
    let on = |kind: &str, server: u32| json!({"kind": kind, "server": server});
    assert_eq!(source("partition", 3, &[write("x=1", 3), write("x=3", 1)]), EndingSource::Script);
    assert_eq!(source("partition", 3, &[write("x=3", 3), write("x=1", 1)]), EndingSource::Same);
    assert_eq!(source("partition", 2, &[on("time_out", 5)]), EndingSource::Same);
    assert_eq!(source("counting-copies", 5, &[on("crash", 2), on("crash", 5)]), EndingSource::Same);
    assert_eq!(source("longer-is-not-newer", 3, &[on("time_out", 3)]), EndingSource::Same);
    assert_eq!(source("who-knows-first", 4, &[on("crash", 1), on("time_out", 3)]), EndingSource::Same);
    assert_eq!(source("reads", 6, &[write("z=5", 2)]), EndingSource::Same);
}
