//! `raft-sim lesson`: checks lesson files and grades completion codes.

mod grade;
mod report;
mod shipped;
mod submissions;

use std::io::Write;
use std::path::{Path, PathBuf};

use raft_sim::lesson::{Definition, Lesson, LessonError};

use crate::Verdict;
use crate::shared::error::Error;
use crate::shared::interrupt::until_interrupted;
use crate::shared::load;
use crate::shared::output::{counted, escape};
use crate::shared::progress::Progress;

const SUFFIX: &str = ".lesson.md";

#[derive(clap::Subcommand, Debug)]
pub(crate) enum Task {
    /// Check lessons and translations by running their scenes.
    #[command(after_help = "Exit codes: 0 all files pass, 1 one does not, 2 one cannot be read.")]
    Check(Check),
    /// Replay completion codes and print a table.
    #[command(after_help = "Exit codes: 0 all codes are complete, 1 one is not, 2 a file cannot be read.")]
    Grade(grade::Grade),
}

#[derive(clap::Args, Debug)]
pub(crate) struct Check {
    /// Lessons (NAME.lesson.md) and their translations (NAME.LANGUAGE.lesson.md).
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print each step's times, inputs, true answer and final state.
    #[arg(long)]
    steps: bool,
}

pub(crate) fn lesson(task: &Task, out: &mut impl Write) -> Result<Verdict, Error> {
    match task {
        Task::Check(args) => check(args, out),
        Task::Grade(args) => grade::grade(args, out),
    }
}

fn check(args: &Check, out: &mut impl Write) -> Result<Verdict, Error> {
    let mut verdict = Verdict::Holds;
    let progress = Progress::start(args.files.len() as u64, "files");
    for path in until_interrupted(&args.files) {
        let original = original_of(path);
        let lesson_path = original.as_ref().unwrap_or(path);
        let (path, result) = match definition(lesson_path)? {
            Err(error) => (lesson_path, Err(vec![error])),
            Ok(lesson) if original.is_some() => {
                (path, lesson.translated(&load::text(path)?).map(|_| "complete translation".into()))
            }
            Ok(lesson) => (path, check_lesson(&lesson, args.steps).map_err(|error| vec![error])),
        };
        progress.advance(1);
        let name = escape(path.display());
        match result {
            Ok(report) => writeln!(out, "{name}: ok, {report}")?,
            Err(errors) => {
                verdict = Verdict::Fails;
                errors.iter().try_for_each(|error| writeln!(out, "{name}: {}", escape(error)))?;
            }
        }
    }
    Ok(verdict)
}

fn check_lesson(definition: &Definition, with_steps: bool) -> Result<String, LessonError> {
    let (steps, seeds) = (definition.outline().steps, definition.seeds() as usize);
    let former = definition.former().and_then(|former| Lesson::new(former).ok());
    let lesson = Lesson::new(definition.clone()).map_err(|mut error| {
        if former.is_some() {
            error.expected += ". The lesson fits only the Raft of releases before 0.2.0, on which students still get it. \
                               To keep that, add `version: 1` below the title";
        }
        error
    })?;
    lesson.check_seeds()?;
    let questions = steps.iter().filter(|step| step.question.is_some()).count();
    let counts = [(steps.len(), "step"), (questions, "question"), (seeds, "seed")];
    let mut report = counts.map(|(count, noun)| counted(count as u64, noun)).join(", ");
    if let Some(former) = former {
        for number in 0..steps.len() {
            if former.plan(number)?.answer != lesson.plan(number)?.answer {
                report += &format!("\nnotice: step {} had another true answer before version 0.2.0", number + 1);
            }
        }
    }
    for (number, step) in steps.iter().enumerate().filter(|_| with_steps) {
        report += &format!("\n{:>3}. {}: {}", number + 1, step.heading, lesson.describe(number)?.join("\n     "));
    }
    Ok(report)
}

/// Reads a lesson, with the scenes in its folder. The outer error means that the lesson file cannot be read.
fn definition(path: &Path) -> Result<Result<Definition, LessonError>, Error> {
    let mut read = |name: &str| load::text(&path.with_file_name(name)).map_err(|error| error.to_string());
    Ok(Definition::parse(&load::text(path)?, &mut read))
}

/// If `path` is a translation (NAME.LANGUAGE.lesson.md), returns the original lesson in the same folder.
fn original_of(path: &Path) -> Option<PathBuf> {
    let (name, tag) = path.file_name()?.to_str()?.strip_suffix(SUFFIX)?.rsplit_once('.')?;
    let language = tag.split('-').next()?;
    let is_language = (2..=3).contains(&language.len()) && language.bytes().all(|letter| letter.is_ascii_lowercase());
    Some(path.with_file_name([name, SUFFIX].concat())).filter(|original| is_language && original.exists())
}
