//! The result of the stages, as text and as JSON (docs/grading.md).

use std::io::Write;

use raft_core::{ServerId, Time};
use raft_sim::hosted::{Mark, MarkKind, PassNote, Stage, StepClue, Test};
use serde::Serialize;

use super::file::Problem;
use super::report::{Finding, moment, write_inputs};
use super::story::{purpose, story};
use crate::scenario::run::milliseconds;
use crate::shared::error::Error;
use crate::shared::output::escape;

const VERSION: u32 = 1;
/// The maximum number of sentences printed for a failed test. It is enough for any scripted test.
const SENTENCES_SHOWN: usize = 60;

#[derive(Serialize)]
pub(super) struct Grade {
    raft_stages: u32,
    file: Option<String>,
    confined: bool,
    seed: u32,
    pub(super) highest_passed: usize,
    pub(super) stages: Vec<StageGrade>,
    pub(super) problem: Option<Problem>,
    pub(super) failure: Option<FailedTest>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) notes: Vec<PassNote>,
    /// Whether Ctrl+C has ended the tests early.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) interrupted: bool,
}

#[derive(Serialize)]
pub(super) struct StageGrade {
    stage: usize,
    name: &'static str,
    result: StageResult,
    situations: usize,
    schedules: usize,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub(super) enum StageResult {
    Passed,
    Failed,
    NotRun,
}

#[derive(Serialize)]
pub(super) struct FailedTest {
    /// The name of the scripted test, or `None` for a random schedule.
    situation: Option<&'static str>,
    text: String,
    cause_text: Option<String>,
    #[serde(flatten)]
    pub(super) finding: Finding,
    marks: Vec<Mark>,
    printed: Vec<Printed>,
}

#[derive(Serialize)]
pub(super) struct Printed {
    pub(super) server: ServerId,
    /// The time on the server's own clock.
    pub(super) now_us: Time,
    pub(super) text: String,
}

impl Grade {
    pub(super) fn new(file: Option<String>, seed: u32, stages: &[Stage], schedules: Option<u64>) -> Self {
        let stages = (1..).zip(stages).map(|(number, stage)| StageGrade {
            stage: number,
            name: stage.name,
            result: StageResult::NotRun,
            situations: stage.situations.len(),
            schedules: stage.tests(0, schedules).filter(|test| matches!(test, Test::Random(_))).count(),
        });
        let (stages, confined) = (stages.collect(), file.is_some());
        Self {
            raft_stages: VERSION,
            file,
            confined,
            seed,
            highest_passed: 0,
            stages,
            problem: None,
            failure: None,
            notes: Vec::new(),
            interrupted: false,
        }
    }

    /// Records the result of the stage at index `at`: passed, unless there is a failure or a problem with the code.
    pub(super) fn end_stage(&mut self, at: usize) -> StageResult {
        let has_passed = self.failure.is_none() && self.problem.is_none();
        self.highest_passed += usize::from(has_passed);
        self.stages[at].result = if has_passed { StageResult::Passed } else { StageResult::Failed };
        self.stages[at].result
    }

    /// Writes the part of the report that follows the per-stage lines.
    pub(super) fn write_end(&self, out: &mut impl Write) -> Result<(), Error> {
        writeln!(out)?;
        if let Some(Problem { text, line, .. }) = &self.problem {
            let place = line.map(|line| format!("{}: ", self.place(line))).unwrap_or_default();
            writeln!(out, "{place}{}\n", escape(text))?;
        }
        if let Some(failure) = &self.failure {
            self.write_failure(failure, out)?;
        }
        for note in &self.notes {
            writeln!(out, "Note: {note}\n")?;
        }
        write!(out, "Stages passed: {} of {}.", self.highest_passed, self.stages.len())?;
        let hint = if self.failure.is_some() { " To see the failure on the page, add --open." } else { "" };
        Ok(writeln!(out, "{hint}")?)
    }

    fn write_failure(&self, failed: &FailedTest, out: &mut impl Write) -> Result<(), Error> {
        let FailedTest { situation, finding, marks, printed, .. } = failed;
        if !printed.is_empty() {
            writeln!(out, "The last lines that the servers printed in the failed run:")?;
            for Printed { server, now_us, text } in printed {
                writeln!(out, "{:>12} ms  {server}: {text}", milliseconds(now_us.0))?;
            }
            writeln!(out)?;
        }
        let (seed, inputs) = (finding.failure.schedule.seed, finding.failure.schedule.inputs.len());
        match situation {
            Some(name) => writeln!(out, "The test {name} fails.\nWhat it tests: {}", purpose(name).unwrap_or(name))?,
            None => writeln!(out, "Schedule {seed} fails. The faults and commands that it needs: {inputs}")?,
        }
        write_inputs(&story(&finding.failure), SENTENCES_SHOWN, out)?;
        // A mark points to a handler call in the tested code. Blame no call whose clue says that it may be correct.
        let is_at_cause =
            |mark: &Mark| mark.kind == MarkKind::Failure || mark.clue.as_ref().is_none_or(StepClue::is_cause);
        let step_of =
            |kind| marks.iter().find(|mark| mark.kind == kind && is_at_cause(mark)).and_then(|mark| self.step(mark));
        finding.write_run(|kind| step_of(kind).unwrap_or_default(), out)?;
        // If no handler call can be blamed, as after some stalls, a related call may still be worth showing.
        let typical = marks
            .iter()
            .find(|mark| mark.kind == MarkKind::Cause && (failed.cause_text.is_none() || !is_at_cause(mark)));
        if let Some((at, step)) = typical.and_then(|mark| Some((mark.at, self.step(mark)?))) {
            writeln!(out, "A related step is at {}{step}.", moment(at.0))?;
        }
        for mark in marks {
            if let Some(clue) = mark.clue.as_ref().filter(|&clue| Some(clue) != finding.failure.clue.as_ref()) {
                writeln!(out, "{}", escape(clue.to_string()))?;
            }
            if let (Some(step), [_, _, ..]) = (&mark.step, &mark.calls[..]) {
                let places = Vec::from_iter(mark.calls.iter().map(|&line| self.place(line)));
                writeln!(out, "The calls in {} of {}: {}", escape(&step.handler), mark.server, places.join(" > "))?;
            }
        }
        Ok(writeln!(out)?)
    }

    /// Names the handler call that a mark points to, such as ", in onTimer of S2 (raft.js:118)".
    fn step(&self, Mark { server, line, step, .. }: &Mark) -> Option<String> {
        let handler = step.as_ref().map(|step| format!(", in {} of {server}", escape(&step.handler)));
        let line = line.map(|line| format!(" ({})", self.place(line)));
        [handler, line].into_iter().flatten().reduce(|handler, line| handler + &line)
    }

    fn place(&self, line: u32) -> String {
        self.file.as_ref().map_or_else(|| format!("line {line}"), |name| format!("{}:{line}", escape(name)))
    }
}

impl StageGrade {
    pub(super) fn write(&self, out: &mut impl Write) -> Result<(), Error> {
        let Self { stage, name, result, situations, schedules } = *self;
        let tests = situations + schedules;
        let result = match result {
            StageResult::Passed => format!("passed {tests} {}", if tests == 1 { "test" } else { "tests" }),
            _ => "FAILED".to_owned(),
        };
        Ok(writeln!(out, "Stage {stage:>2}  {name:<13} {result}")?)
    }
}

impl FailedTest {
    pub(super) fn new(
        situation: Option<&'static str>,
        finding: Finding,
        marks: Vec<Mark>,
        printed: Vec<Printed>,
    ) -> Self {
        let (text, cause_text) = (finding.failure.symptom.to_string(), finding.failure.likely_cause().map(|it| it.1));
        Self { situation, text, cause_text, finding, marks, printed }
    }
}
