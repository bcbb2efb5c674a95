//! Finds the next action to suggest, by simulating the student's inputs followed by parts of the lesson's solution.

use raft_sim_world::internal::server_of;
use raft_sim_world::{Input, Moment, TimedInput};

use crate::lesson::definition::Step;
use crate::lesson::judge::{class_of, is_one_action, shifted};
use crate::lesson::run::moment_of;
use crate::lesson::script::Script;

/// The maximum number of suffixes of the lesson's solution to try after the student's inputs.
const CONTINUATIONS_MAX: usize = 12;

/// The student's next action, from a simulated continuation of their run that reaches the goal.
#[derive(Default)]
pub(super) struct Continuation {
    /// The inputs of the next action. Empty if no continuation reaches the goal.
    pub(super) next: Vec<Input>,
    /// Whether each of the student's actions can replace one in the lesson's solution, even if at another server.
    pub(super) keeps_choices: bool,
}

impl Script {
    pub(super) fn way_on(&self, step: &Step, own: &[TimedInput], now: Moment) -> Continuation {
        let asked = &self.plan.inputs;
        let works = |rest: &[TimedInput]| {
            let Some(first) = rest.first().filter(|_| !moves_a_wall(rest, own)) else { return false };
            let moved = rest.iter().map(|timed| {
                let Moment { time_us, events } = shifted(moment_of(timed), moment_of(first), now);
                TimedInput { at_us: time_us, after_events: events, input: timed.input.clone() }
            });
            let inputs: Vec<_> = own.iter().cloned().chain(moved).collect();
            self.attempt(step, &inputs, now.time_us).is_ok_and(|(reached, _)| reached)
        };
        // First try all of the task's inputs that the student has not made yet, even if fewer would reach the goal.
        let matchings: [(&[Test], bool); 2] = [(&[is_same, is_like], true), (&[is_same], false)];
        for (tests, keeps_choices) in matchings {
            let (rest, unmatched) = without(asked, own, tests);
            if works(&rest) {
                return Continuation { next: first_action(&rest), keeps_choices: keeps_choices && unmatched == 0 };
            }
        }
        let starts = (0..asked.len()).rev().filter(|&at| at == 0 || !is_one_action(&asked[at - 1], &asked[at]));
        let rest = starts.take(CONTINUATIONS_MAX).map(|at| &asked[at..]).find(|rest| works(rest));
        Continuation { next: rest.map(first_action).unwrap_or_default(), keeps_choices: false }
    }
}

type Test = fn(&Input, &Input) -> bool;

/// Pairs each input of `own` with one of `asked` that passes a test. Returns the unpaired inputs of `asked`, and the
/// number of unpaired inputs of `own`.
fn without(asked: &[TimedInput], own: &[TimedInput], tests: &[Test]) -> (Vec<TimedInput>, usize) {
    let mut rest = asked.to_vec();
    let mut own: Vec<_> = own.iter().filter(|timed| class_of(&timed.input).is_some()).collect();
    for test in tests {
        own.retain(|done| {
            let at = rest.iter().position(|timed| test(&timed.input, &done.input));
            at.map(|at| rest.remove(at)).is_none()
        });
    }
    (rest, own.len())
}

/// Whether two inputs are the same kind of action, at any servers.
pub(super) fn is_like(one: &Input, other: &Input) -> bool {
    let cuts = |input: &Input| matches!(input, Input::Wall { .. } | Input::Cut { .. } | Input::Partition { .. });
    class_of(one) == class_of(other) && cuts(one) == cuts(other)
}

/// Whether two inputs are the same kind of action at the same server.
pub(super) fn is_same(one: &Input, other: &Input) -> bool {
    is_like(one, other) && target_of(one).zip(target_of(other)).is_none_or(|(one, other)| one == other)
}

/// The server that a student selects for an input.
pub(super) const fn target_of(input: &Input) -> Option<raft_core::ServerId> {
    if let Input::Transfer { to, .. } = *input { Some(to) } else { server_of(input) }
}

fn first_action(inputs: &[TimedInput]) -> Vec<Input> {
    let actions: Vec<_> = inputs.iter().filter(|timed| class_of(&timed.input).is_some()).collect();
    let first = actions.chunk_by(|one, other| is_one_action(one, other)).next().unwrap_or_default();
    first.iter().map(|timed| timed.input.clone()).collect()
}

/// Whether an input in `rest` has the id of a partition wall that the student drew in `own`, and so would replace it.
/// The student could not make such an input, because drawing a new wall on the page keeps the old one.
fn moves_a_wall(rest: &[TimedInput], own: &[TimedInput]) -> bool {
    let number = |timed: &TimedInput| if let Input::Wall { wall, .. } = timed.input { Some(wall) } else { None };
    let removes_walls = |timed: &&TimedInput| matches!(timed.input, Input::Heal {} | Input::RemoveWall { .. });
    let mut standing = own.iter().rev().take_while(|timed| !removes_walls(timed)).filter_map(number);
    standing.any(|wall| rest.iter().any(|timed| number(timed) == Some(wall)))
}
