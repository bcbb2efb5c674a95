//! Prints grades as a table or as CSV.

use std::io::{self, Write};

use raft_sim::lesson::{Code, Grade};
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use crate::shared::output::escape;

/// The maximum column width. A longer cell is printed in full, but does not widen its column.
const COLUMN_WIDTH_MAX: usize = 60;
const CAVEAT: &str = "A code proves that the work was done, not who did it. First answers and \"Show me\" are as the page \
    reported them.\nLearners who act at the same moments get the same code.";
const TABLE_HEADER: [&str; 8] = ["line", "name", "email", "lesson", "own work", "Show me", "first answers", "result"];
const EMAIL_COLUMN: usize = 2;
const CSV_HEADER: &str =
    "line,name,email,lesson,complete,result,same_as,tasks,own,shown,questions,true_answers,missing,failed";
/// A spreadsheet evaluates a cell as a formula if it starts with one of these characters.
const FORMULA_STARTS: &str = "=+-@＝＋－＠";

/// The grade of one completion code.
#[derive(Default, Serialize)]
pub(super) struct Row {
    pub(super) line: usize,
    pub(super) name: String,
    pub(super) email: Option<String>,
    pub(super) lesson: Option<String>,
    pub(super) complete: bool,
    pub(super) result: String,
    /// The first other input line that has the same completion code.
    pub(super) same_as: Option<usize>,
    #[serde(flatten)]
    pub(super) grade: Option<Grade>,
    #[serde(skip)]
    pub(super) code: Option<Code>,
}

pub(super) fn print_table(rows: &[Row], out: &mut impl Write) -> io::Result<()> {
    let mut table = vec![TABLE_HEADER.map(String::from).to_vec()];
    table.extend(rows.iter().map(table_cells));
    if rows.iter().all(|row| row.email.is_none()) {
        table.iter_mut().for_each(|row| drop(row.remove(EMAIL_COLUMN)));
    }
    let widest = |column: usize| {
        table.iter().map(|row| row[column].width()).filter(|&width| width <= COLUMN_WIDTH_MAX).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..table[0].len()).map(widest).collect();
    for row in &table {
        let padded =
            |(cell, width): (&String, &usize)| cell.clone() + &" ".repeat(width.saturating_sub(cell.width()) + 2);
        writeln!(out, "{}", row.iter().zip(&widths).map(padded).collect::<String>().trim_end())?;
    }
    writeln!(out, "\n{CAVEAT}")
}

fn table_cells(row: &Row) -> Vec<String> {
    let [own, shown, answers] = row.grade.as_ref().map_or_else(Default::default, |grade| {
        [
            format!("{}/{}", grade.own, grade.tasks),
            grade.shown.to_string(),
            format!("{}/{}", grade.true_answers, grade.questions),
        ]
    });
    let result = row.result.clone() + &row.same_as.map(|line| format!("; same as line {line}")).unwrap_or_default();
    identity(row).into_iter().chain([own, shown, answers, result]).map(escape).collect()
}

/// The cells with which both the table and the CSV start.
fn identity(row: &Row) -> [String; 4] {
    let [email, lesson] = [&row.email, &row.lesson].map(|cell| cell.clone().unwrap_or_default());
    [row.line.to_string(), row.name.clone(), email, lesson]
}

pub(super) fn print_csv(rows: &[Row], out: &mut impl Write) -> io::Result<()> {
    // Excel reads UTF-8 only after a byte order mark.
    let mut writer = csv::Writer::from_writer(format!("\u{feff}{CSV_HEADER}\n").into_bytes());
    for row in rows {
        writer.write_record(csv_cells(row).map(|cell| without_formulas(&cell)))?;
    }
    out.write_all(&writer.into_inner().map_err(csv::IntoInnerError::into_error)?)
}

/// The CSV cells of a row. Each count has its own cell, because a spreadsheet would read "2/3" as a date.
fn csv_cells(row: &Row) -> impl Iterator<Item = String> {
    let list = |steps: &[usize]| steps.iter().map(usize::to_string).collect::<Vec<_>>().join(" ");
    let counts: [String; 5] = row.grade.as_ref().map_or_else(Default::default, |grade| {
        [grade.tasks, grade.own, grade.shown, grade.questions, grade.true_answers].map(|count| count.to_string())
    });
    let steps = row.grade.as_ref().map_or_else(Default::default, |grade| [list(&grade.missing), list(&grade.failed)]);
    let same_as = row.same_as.map(|line| line.to_string()).unwrap_or_default();
    identity(row).into_iter().chain([row.complete.to_string(), row.result.clone(), same_as]).chain(counts).chain(steps)
}

/// Puts an apostrophe before text that a spreadsheet could run as a formula. That includes text after a semicolon,
/// which separates cells in many countries.
fn without_formulas(cell: &str) -> String {
    let guarded = |part: &str| {
        let start = part.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '"');
        if start.starts_with(|letter| FORMULA_STARTS.contains(letter)) { format!("'{part}") } else { part.to_owned() }
    };
    cell.split_inclusive(';').map(guarded).collect()
}
