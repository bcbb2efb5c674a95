//! Lessons: scenarios ("scenes") in which a student makes some of the inputs (docs/lesson-format.md).
//!
//! The lesson checker, the page and grading all use [`Lesson`]. It keeps no student state: each step starts from the
//! scene's own run, and a student's work is the list of their inputs.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! use raft_sim::lesson::{Definition, Lesson};
//! let text = "# Elections\n## Wait\n? How many leaders?\n- One. : leaders = 1\n- Two. : leaders = 2\n\
//!             judge: 2000 ms\n~~~json\n{}\n~~~";
//! let lesson = Lesson::new(Definition::parse(text, &mut |_| Err("no files".into()))?)?;
//! lesson.check_seeds()?;
//! assert_eq!(lesson.plan(0)?.answer, Some(0));
//! # Ok::<(), raft_sim::lesson::LessonError>(())
//! ```

mod advice;
mod challenge;
mod check;
mod claim;
mod code;
mod definition;
mod document;
mod draft;
mod grade;
mod judge;
pub mod laboratory;
mod likeness;
mod outline;
mod picture;
mod point;
mod run;
mod scene;
mod script;

use std::fmt;

pub use advice::{Advice, Cause};
pub use code::{Code, Work};
pub use definition::Definition;
pub use draft::draft;
pub use grade::Grade;
pub use judge::{Ending, EndingSource, Verdict, Way};
pub use outline::{AnswerText, Outline, StepText};
pub use picture::StepPicture;
pub use point::{PickKind, PickRule, PickVerdict, Point};
pub use scene::scene_files;
pub use script::{Clip, Mode, Plan};

use raft_sim_world::Scenario;
use raft_sim_world::internal::quoted;

use definition::Step;
use script::Script;

/// An error in a lesson, a translation or a completion code.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(tag = "kind", rename = "lesson")]
#[non_exhaustive]
pub struct LessonError {
    /// The line number, from 1, or 0 if the error has no line.
    pub line: usize,
    /// A description of the invalid input.
    pub found: String,
    /// A description of the expected input.
    pub expected: String,
}

type Result<T, E = LessonError> = std::result::Result<T, E>;

fn error(line: usize, found: &str, expected: &str) -> LessonError {
    LessonError { line, found: found.into(), expected: expected.into() }
}

fn at_most(line: usize, count: usize, max: usize, unit: &str) -> Result<()> {
    if count <= max { Ok(()) } else { Err(error(line, &format!("{count} {unit}"), &format!("at most {max}"))) }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        write!(f, "found {}; expected {}", self.found, self.expected)
    }
}

impl std::error::Error for LessonError {}

/// A lesson that passed its checks with its scenes' own seeds. Steps count from 0, and an unknown step is an error.
#[derive(Debug)]
pub struct Lesson {
    definition: Definition,
    scripts: Vec<Script>,
}

impl Lesson {
    /// Runs and checks all steps.
    ///
    /// # Errors
    /// Names the first line that does not fit the scene's run.
    pub fn new(definition: Definition) -> Result<Self> {
        Ok(Self { scripts: check::checked_scripts(&definition, 0, &[])?, definition })
    }

    /// Like [`new`](Self::new), for students and graders. A lesson that was written for an earlier release may not fit
    /// the current Raft. It then opens as its [former](Definition::former) definition.
    ///
    /// # Errors
    /// As for [`new`](Self::new), if neither definition fits.
    pub fn open(definition: &Definition) -> Result<Self> {
        let former = || Self::new(definition.former()?).ok();
        Self::new(definition.clone()).or_else(|error| former().ok_or(error))
    }

    /// The parsed file.
    #[must_use]
    pub const fn definition(&self) -> &Definition {
        &self.definition
    }

    /// The starting scenario and the solution of a step.
    pub fn plan(&self, step: usize) -> Result<&Plan> {
        Ok(&self.step(step)?.1.plan)
    }

    /// The whole scene of a step.
    pub fn scene(&self, step: usize) -> Result<&Scenario> {
        Ok(&self.definition.scenes[self.step(step)?.0.scene].scenario)
    }

    /// Converts step numbers from 1, such as `3 5` or `3-5`, to sorted indexes. An empty text selects all steps.
    pub fn select(&self, steps: &str) -> Result<Vec<usize>> {
        let count = self.scripts.len();
        let range = |word: &str| {
            let (first, last) = word.split_once('-').unwrap_or((word, word));
            let (first, last): (usize, usize) = (first.parse().ok()?, last.parse().ok()?);
            (1 <= first && first <= last && last <= count).then(|| first - 1..last)
        };
        let ranges: Option<Vec<_>> = document::words(&document::to_ascii_punctuation(steps)).map(range).collect();
        let expected = format!("step numbers from 1 to {count}, such as \"1 3\" or \"1-3\"");
        let ranges = ranges.ok_or_else(|| error(0, &quoted(steps), &expected))?;
        Ok((0..count).filter(|step| ranges.is_empty() || ranges.iter().any(|range| range.contains(step))).collect())
    }

    fn step(&self, step: usize) -> Result<(&Step, &Script)> {
        self.definition.steps.get(step).zip(self.scripts.get(step)).ok_or_else(|| {
            error(0, &format!("step {}", step.saturating_add(1)), &format!("1 to {}", self.scripts.len()))
        })
    }
}
