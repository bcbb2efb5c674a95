//! `raft-sim lesson grade`: replays the completion codes in a list or a CSV export.

use std::cell::OnceCell;
use std::io::Write;
use std::path::PathBuf;
use std::sync::LazyLock;

use encoding_rs::Encoding;
use raft_sim::lesson::{Code, Definition, Lesson, LessonError};

use super::report::{self, Row};
use super::submissions::{self, Submission};
use super::{definition, original_of, shipped};
use crate::shared::error::Error;
use crate::shared::interrupt::until_interrupted;
use crate::shared::load;
use crate::shared::progress::Progress;
use crate::{Verdict, write_line};

const LINES_MAX: usize = 5_000;

#[derive(clap::Args, Debug)]
pub(crate) struct Grade {
    /// A CSV export, a text file with a name and a code on each line, or - for standard input.
    codes: PathBuf,
    /// Accept only this lesson: a file, or the name of a shipped lesson. Can be repeated. Default: all shipped lessons.
    #[arg(long)]
    lesson: Vec<PathBuf>,
    /// The steps that were assigned, such as "3 5" or "3-5". Default: all.
    #[arg(long)]
    steps: Option<String>,
    /// Print a line of JSON per code.
    #[arg(long)]
    json: bool,
    /// Print CSV for a spreadsheet.
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    /// The encoding of a file without a byte-order mark, such as windows-1252, gbk or shift_jis.
    #[arg(long, default_value = "utf-8", value_parser = encoding_named)]
    encoding: &'static Encoding,
}

fn encoding_named(label: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or("expected a name such as gbk, big5 or windows-1250")
}

/// A lesson whose completion codes are accepted. It is simulated only when the first such code is graded.
struct Accepted {
    name: String,
    id: u32,
    definition: Definition,
    lesson: OnceCell<Result<Lesson, LessonError>>,
}

impl Accepted {
    fn new((name, definition): (String, Definition)) -> Self {
        Self { name, id: definition.id(), definition, lesson: OnceCell::new() }
    }

    fn lesson(&self) -> Result<&Lesson, LessonError> {
        self.lesson.get_or_init(|| Lesson::new(self.definition.clone())).as_ref().map_err(Clone::clone)
    }
}

pub(super) fn grade(args: &Grade, out: &mut impl Write) -> Result<Verdict, Error> {
    let steps = args.steps.as_deref().unwrap_or_default();
    let lessons = with_earlier_versions(accepted(&args.lesson, steps)?);
    let entries = submissions::read(&load::exported_text(&args.codes, args.encoding)?);
    if entries.is_empty() || entries.len() > LINES_MAX {
        let why = format!("found {} lines; expected 1 to {LINES_MAX} with a name and a code", entries.len());
        return Err(Error::unreadable(&args.codes, why));
    }
    let mut rows: Vec<Row> = Vec::new();
    let progress = Progress::start(entries.len() as u64, "codes");
    for Submission { line, name, email, code } in until_interrupted(entries) {
        let mut row = Row { line, name, email, result: "no code".into(), ..Row::default() };
        if let Some(code) = code {
            row.result = replay(&mut row, &code, &lessons, steps).unwrap_or_else(|error| format!("invalid: {error}"));
        }
        if let Some(first) = rows.iter_mut().find(|other| other.code.is_some() && other.code == row.code) {
            first.same_as.get_or_insert(line);
            row.same_as = Some(first.line);
        }
        rows.push(row);
        progress.advance(1);
    }
    drop(progress);
    if args.json {
        rows.iter().try_for_each(|row| write_line(out, row))?;
    } else if args.csv {
        report::print_csv(&rows, out)?;
    } else {
        report::print_table(&rows, out)?;
    }
    Ok(if rows.iter().all(|row| row.complete) { Verdict::Holds } else { Verdict::Fails })
}

fn accepted(paths: &[PathBuf], steps: &str) -> Result<Vec<Accepted>, Error> {
    if paths.is_empty() {
        return Ok(shipped::all().map(Accepted::new).collect());
    }
    let load = |path: &PathBuf| {
        let invalid = |error| Error::unreadable(path, error);
        let accepted = Accepted::new(if path.is_file() {
            let name = path.file_name().unwrap_or_default().to_string_lossy().replace(super::SUFFIX, "");
            (name, definition(original_of(path).as_ref().unwrap_or(path))?.map_err(invalid)?)
        } else {
            shipped::all().find(|(name, _)| path.as_os_str() == name.as_str()).ok_or_else(|| {
                let names: Vec<_> = shipped::all().map(|(name, _)| name).collect();
                Error::unreadable(path, format!("no such file; expected a lesson file or one of {}", names.join(", ")))
            })?
        });
        match accepted.lesson() {
            Ok(lesson) => lesson.select(steps),
            // It may still fit the Raft of the release for which it was written.
            Err(_) => Lesson::open(&accepted.definition).and_then(|lesson| lesson.select(steps)),
        }
        .map_err(invalid)?;
        Ok(accepted)
    };
    paths.iter().map(load).collect()
}

/// Adds the earlier versions of each lesson in `lessons`, so that their completion codes are accepted too.
fn with_earlier_versions(mut lessons: Vec<Accepted>) -> Vec<Accepted> {
    let former = |lesson: &Accepted| Some(Accepted::new((lesson.name.clone(), lesson.definition.former()?)));
    lessons.extend(lessons.iter().filter_map(former).collect::<Vec<_>>());
    for (name, earlier) in shipped::earlier() {
        let current = shipped::all().find(|(other, _)| *other == name).map(|(_, definition)| definition.id());
        if let Some(accepted) = lessons.iter().find(|lesson| Some(lesson.id) == current) {
            lessons.push(Accepted::new((accepted.name.clone(), earlier)));
        }
    }
    lessons
}

/// The name of the shipped lesson that has or had this id.
fn shipped_name_of(id: u32) -> Option<&'static str> {
    static ALL: LazyLock<Vec<(String, u32)>> = LazyLock::new(|| {
        let all = with_earlier_versions(shipped::all().map(Accepted::new).collect());
        all.into_iter().map(|lesson| (lesson.name, lesson.id)).collect()
    });
    ALL.iter().find(|(_, other)| *other == id).map(|(name, _)| name.as_str())
}

/// Replays a completion code, fills in `row`, and returns the text for the result column.
fn replay(row: &mut Row, code: &str, lessons: &[Accepted], steps: &str) -> Result<String, LessonError> {
    let code = row.code.insert(Code::parse(code)?);
    let Some(accepted) = lessons.iter().find(|lesson| lesson.id == code.lesson) else {
        return Ok(match shipped_name_of(code.lesson) {
            Some(name) => format!("for another lesson, {name}"),
            None => "for another lesson or another version of it; name its file with --lesson".into(),
        });
    };
    row.lesson = Some(accepted.name.clone());
    let lesson = accepted.lesson()?;
    let grade = row.grade.insert(lesson.grade(code, &lesson.select(steps)?)?);
    for other in lessons.iter().filter(|other| other.name == accepted.name && other.id != accepted.id) {
        if !grade.failed.is_empty()
            && let Ok(other) = other.lesson()
        {
            other.regrade(code, grade);
        }
    }
    let list = |steps: &[usize]| steps.iter().map(usize::to_string).collect::<Vec<_>>().join(", ");
    row.complete = grade.failed.is_empty() && grade.missing.is_empty();
    Ok(if row.complete {
        "complete".into()
    } else if grade.failed.is_empty() {
        format!("incomplete: lacks step {}", list(&grade.missing))
    } else {
        format!("invalid: the replay misses the goal of step {}", list(&grade.failed))
    })
}
