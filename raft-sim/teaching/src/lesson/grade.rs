//! Grades a completion code by replaying it.

use serde::Serialize;

use super::code::{Code, Work};
use super::script::Mode;
use super::{Lesson, Result, error};

/// The result of replaying a completion code.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Grade {
    /// The number of tasks in the graded steps.
    pub tasks: usize,
    /// The number of tasks that the student did.
    pub own: usize,
    /// The number of tasks for which the student pressed "Show me".
    pub shown: usize,
    /// The number of questions in the graded steps.
    pub questions: usize,
    /// The number of questions that were answered correctly at the first try.
    pub true_answers: usize,
    /// The numbers (from 1) of the steps that have a task or question, but are missing from the completion code.
    pub missing: Vec<usize>,
    /// The numbers (from 1) of the steps whose recorded work does not reach the goal.
    pub failed: Vec<usize>,
}

impl Lesson {
    /// Replays the [selected](Self::select) steps of a completion code.
    ///
    /// # Errors
    /// If the code belongs to another lesson, or has steps or answers that a page cannot produce.
    pub fn grade(&self, code: &Code, steps: &[usize]) -> Result<Grade> {
        if code.lesson != self.definition.id() {
            return Err(error(0, "a code for another lesson", "a code for this version of this lesson"));
        }
        for (at, work) in code.work.iter().enumerate() {
            let answers = self.step(work.step as usize)?.0.claims.len();
            if code.work[..at].iter().any(|other| other.step == work.step) || work.answer >= Some(answers as u32) {
                return Err(error(
                    0,
                    &format!("forged work for step {}", work.step + 1),
                    "one attempt and a listed answer",
                ));
            }
        }
        let mut grade = Grade::default();
        for &step in steps {
            let plan = self.plan(step)?;
            let has_task = !matches!(plan.mode, Mode::Read | Mode::Watch);
            grade.tasks += usize::from(has_task);
            grade.questions += usize::from(plan.answer.is_some());
            let Some(work) = code.work.iter().find(|work| work.step as usize == step) else {
                grade.missing.extend((has_task || plan.answer.is_some()).then_some(step + 1));
                continue;
            };
            grade.true_answers += usize::from(work.answer.is_some_and(|answer| plan.answer == Some(answer as usize)));
            match (has_task, work.shown) {
                (false, _) => {}
                (true, true) => grade.shown += 1,
                (true, false) if self.reaches_goal(work)? => grade.own += 1,
                (true, false) => grade.failed.push(step + 1),
            }
        }
        Ok(grade)
    }

    /// Replays the failed steps of `grade` on this lesson, which is an earlier version of the graded one. A student may
    /// have done those steps before an upgrade.
    pub fn regrade(&self, code: &Code, grade: &mut Grade) {
        for work in &code.work {
            let number = work.step as usize + 1;
            if grade.failed.contains(&number) && self.reaches_goal(work) == Ok(true) {
                grade.failed.retain(|&failed| failed != number);
                grade.own += 1;
            }
        }
    }

    fn reaches_goal(&self, work: &Work) -> Result<bool> {
        let number = work.step as usize;
        let (step, script) = self.step(number)?;
        match script.plan.mode {
            Mode::Pick => Ok(self.pick(number, &work.picks)?.done),
            Mode::Measure => work.range.map_or(Ok(false), |range| self.measure(number, range)),
            _ => Ok(script.attempt(step, &work.inputs, work.until_us).is_ok_and(|(reached, _)| reached)),
        }
    }
}
