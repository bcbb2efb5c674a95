//! `raft-sim lesson grade`: replays the completion codes in a text file.

use std::cell::OnceCell;
use std::io::Write;
use std::path::PathBuf;

use raft_sim::lesson::{self, Code, Definition, Lesson, LessonError};
use serde::Serialize;

use super::{definition, original_of, shipped};
use crate::error::Error;
use crate::output::escape;
use crate::{Verdict, load, write_line};

const LINES_MAX: usize = 5_000;
const NAME_CHARS_MAX: usize = 60;
const CAVEAT: &str = "A code proves that the work was done, not who did it. First answers and \"Show me\" are as the page \
    reported them.\nLearners who act at the same moments get the same code.";

#[derive(clap::Args, Debug)]
pub(crate) struct Grade {
    /// A text or CSV file with a name and a code on each line, or - for standard input.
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
}

/// An accepted lesson. It is run when the first code needs it.
struct Accepted {
    name: String,
    id: u32,
    definition: Definition,
    lesson: OnceCell<Result<Lesson, LessonError>>,
}

#[derive(Default, Serialize)]
struct Row {
    line: usize,
    name: String,
    lesson: Option<String>,
    complete: bool,
    result: String,
    /// The first other line with the same work.
    same_as: Option<usize>,
    #[serde(flatten)]
    grade: Option<lesson::Grade>,
    #[serde(skip)]
    code: Option<Code>,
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
    let lessons = accepted(&args.lesson, steps)?;
    let text = load::text(&args.codes)?.replace("\r\n", "\n").replace('\r', "\n");
    let mut entries = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        let (name, codes) = split_line(text);
        let is_header = entries.is_empty() && name.to_lowercase().split(' ').any(|word| word == "code");
        if codes.is_empty() && !name.is_empty() && !name.starts_with('#') && !is_header {
            entries.push((line, name.clone(), None));
        }
        entries.extend(codes.into_iter().map(|code| (line, name.clone(), Some(code))));
    }
    if entries.is_empty() || entries.len() > LINES_MAX {
        let why = format!("found {} lines; expected 1 to {LINES_MAX} with a name and a code", entries.len());
        return Err(Error::unreadable(&args.codes, why));
    }
    let mut rows: Vec<Row> = Vec::new();
    for (line, name, code) in entries {
        let mut row = Row { line, name, result: "no code".into(), ..Row::default() };
        if let Some(code) = code {
            row.result = replay(&mut row, code, &lessons, steps).unwrap_or_else(|error| format!("invalid: {error}"));
        }
        if let Some(first) = rows.iter_mut().find(|other| other.code.is_some() && other.code == row.code) {
            first.same_as.get_or_insert(line);
            row.same_as = Some(first.line);
        }
        rows.push(row);
    }
    if args.json {
        rows.iter().try_for_each(|row| write_line(out, row))?;
    } else {
        print_table(&rows, out)?;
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
        accepted.lesson().and_then(|lesson| lesson.select(steps)).map_err(invalid)?;
        Ok(accepted)
    };
    paths.iter().map(load).collect()
}

/// Separates the codes in a line from the rest, which is the learner's name.
fn split_line(line: &str) -> (String, Vec<&str>) {
    let ends_word = |letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter);
    let (mut name, mut codes) = (String::new(), Vec::new());
    for piece in line.split_inclusive(ends_word) {
        if matches!(piece.as_bytes(), [b'r', b'a', b'f', b't', b'0'..=b'9', b'-', ..]) {
            codes.push(piece.trim_end_matches(ends_word));
        } else {
            name.push_str(piece);
        }
    }
    let words = name.split(|letter: char| letter.is_whitespace() || ",;\"|，；：".contains(letter));
    let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    (name.trim_end_matches(':').chars().take(NAME_CHARS_MAX).collect(), codes)
}

/// Fills in the row and returns its result.
fn replay(row: &mut Row, code: &str, lessons: &[Accepted], steps: &str) -> Result<String, LessonError> {
    let code = row.code.insert(Code::parse(code)?);
    let Some(accepted) = lessons.iter().find(|lesson| lesson.id == code.lesson) else {
        return Ok("for another lesson or another version of it; name its file with --lesson".into());
    };
    row.lesson = Some(accepted.name.clone());
    let lesson = accepted.lesson()?;
    let grade = row.grade.insert(lesson.grade(code, &lesson.select(steps)?)?);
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

fn print_table(rows: &[Row], out: &mut impl Write) -> Result<(), Error> {
    let mut table =
        vec![["line", "name", "lesson", "own work", "Show me", "first answers", "result"].map(String::from)];
    for row in rows {
        let [own, shown, answers] = row.grade.as_ref().map_or_else(Default::default, |grade| {
            [
                format!("{}/{}", grade.own, grade.tasks),
                grade.shown.to_string(),
                format!("{}/{}", grade.true_answers, grade.questions),
            ]
        });
        let result = row.result.clone() + &row.same_as.map(|line| format!("; same as line {line}")).unwrap_or_default();
        let lesson = row.lesson.clone().unwrap_or_default();
        table.push([row.line.to_string(), row.name.clone(), lesson, own, shown, answers, result].map(escape));
    }
    let width = |cell: &String| unicode_width::UnicodeWidthStr::width(cell.as_str());
    let widths: [usize; 7] =
        std::array::from_fn(|column| table.iter().map(|row| width(&row[column])).max().unwrap_or(0));
    for row in &table {
        let cells = row.iter().zip(widths).map(|(cell, widest)| cell.clone() + &" ".repeat(widest - width(cell) + 2));
        writeln!(out, "{}", cells.collect::<String>().trim_end())?;
    }
    Ok(writeln!(out, "\n{CAVEAT}")?)
}
