//! Finds the header of an export, and the columns that name a learner.

use super::records::{Record, usual_width};
use super::{codes, is_date, is_email};
use crate::shared::output::note;

/// Lower-case headings that mean "name". For other languages, name columns are recognised by their content.
const NAME_WORDS: &str = "name names surname firstname lastname fullname student vorname nachname nom prénom nombre \
    apellido apellidos nome sobrenome cognome naam voornaam achternaam namn förnamn efternamn navn imię nazwisko \
    имя фамилия фио 姓 名 이름 성명";
/// Headings that mean "name" in scripts without spaces. They are matched as substrings.
const NAME_PARTS: [&str; 5] = ["姓名", "名字", "姓氏", "氏名", "名前"];
/// Other words that may appear in a heading that asks for a name, as in "What is your full name".
const FILLERS: &str = "first last full given family middle your what is please enter and s";
/// Headings of student numbers, which stand in for a missing name.
const NUMBER_PARTS: [&str; 6] = ["student id", "student number", "id number", "sis_id", "matrikel", "学号"];
const CODE_WORDS: &str = "code codes response answer antwort código codice kod код 完成码 代码 答案";
/// The values that forms put into unanswered cells.
const BLANKS: [&str; 6] = ["", "-", "anonymous", "anonym", "匿名", "(空)"];

pub(super) struct Header {
    /// The index of the header among the CSV records. Any records above it are titles.
    pub(super) position: usize,
    pub(super) cells: Vec<String>,
    /// Groups of columns that may hold a name, best first. The first group with a value gives a record's name.
    name_columns: Vec<Vec<usize>>,
}

impl Header {
    pub(super) fn find(records: &[Record]) -> Option<Self> {
        let position = if usual_width(records) > 1 { in_table(records) } else { in_list(records) }?;
        let (cells, body) = (records[position].cells.clone(), &records[position + 1..]);
        let holds_codes = |column: usize| body.iter().any(|record| record.code_column == Some(column));
        let columns = |fits: &dyn Fn(&str) -> bool| -> Vec<usize> {
            (0..cells.len()).filter(|&column| fits(&cells[column].to_lowercase()) && !holds_codes(column)).collect()
        };
        let numbers = columns(&is_number_heading);
        let mut name_columns =
            vec![columns(&asks_for_name), columns(&|cell| mentions_name(cell) && !is_number_heading(cell))];
        if name_columns.iter().all(Vec::is_empty) && numbers.is_empty() {
            name_columns.push(columns_like_names(body, cells.len()));
        }
        name_columns.push(numbers);
        name_columns.retain(|group| !group.is_empty());
        Some(Self { position, cells, name_columns })
    }

    /// The learner's name in a record. `None` if no name column is known, or the record does not fit the header.
    pub(super) fn name(&self, record: &Record) -> Option<String> {
        let has_extra_cells = record.cells.iter().skip(self.cells.len()).any(|cell| !cell.is_empty());
        let has_address = || record.cells.iter().any(|cell| is_email(cell));
        if record.cells.len() == 1 || has_extra_cells || (self.name_columns.is_empty() && !has_address()) {
            return None;
        }
        let mut names = self.name_columns.iter().map(|group| joined_cells(record, group));
        Some(names.find(|name| !name.is_empty()).unwrap_or_default())
    }
}

/// Finds the header of a CSV table: a record above the first completion code, with a heading in that code's column, and
/// without a date or mail address.
fn in_table(records: &[Record]) -> Option<usize> {
    let first_code = records.iter().position(|record| record.code_column.is_some());
    let code_column = first_code.and_then(|at| records[at].code_column).unwrap_or(1);
    let may_be_header = |record: &Record| {
        record.cells.iter().filter(|cell| !cell.is_empty()).count() > 1
            && record.cells.get(code_column).is_some_and(|cell| !BLANKS.contains(&cell.as_str()))
            && !record.cells.iter().any(|cell| is_date(cell) || (is_email(cell) && !cell.contains(' ')))
    };
    let candidates = || (0..first_code.unwrap_or(records.len())).filter(|&at| may_be_header(&records[at]));
    let is_known = |cell: &String| asks_for_name(&cell.to_lowercase()) || mentions_code(cell);
    candidates().find(|&at| records[at].cells.iter().any(is_known)).or_else(|| {
        // No heading is recognised, so guess, but only if some cell holds just a completion code. Otherwise the text
        // may be a typed list, in which "Berg, Jon" above "Okafor, Mira CODE" is a learner who gave no code.
        let is_code = |cell: &String| !cell.is_empty() && codes::split(cell).0.trim().is_empty();
        records.iter().flat_map(|record| &record.cells).find(|cell| is_code(cell))?;
        let guess = candidates().find(|&at| !records[at].is_comment())?;
        note!("line {} has no code and is read as the header", records[guess].line);
        Some(guess)
    })
}

/// Finds the header of a manually typed list: a first line with a word such as "code". Any other line names a learner.
fn in_list(records: &[Record]) -> Option<usize> {
    let first = records.iter().position(|record| !record.is_comment())?;
    (records[first].code_column.is_none() && mentions_code(&records[first].cells[0])).then_some(first)
}

fn words(heading: &str) -> impl Iterator<Item = &str> {
    heading.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty())
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

fn mentions_name(heading: &str) -> bool {
    words(heading).any(|word| is_in(NAME_WORDS, word)) || NAME_PARTS.iter().any(|part| heading.contains(part))
}

/// True for "First name" and "1、您的姓名", but not for "Name the safety property".
fn asks_for_name(heading: &str) -> bool {
    mentions_name(heading) && words(heading).all(|word| mentions_name(word) || is_in(FILLERS, word))
}

fn is_number_heading(heading: &str) -> bool {
    NUMBER_PARTS.iter().any(|part| heading.contains(part))
}

fn mentions_code(heading: &str) -> bool {
    words(&heading.to_lowercase()).any(|word| is_in(CODE_WORDS, word)) || heading.contains("完成码")
}

/// Whether a word before a colon is a label, as in "Name:" or "Code:".
pub(super) fn is_label(word: &str) -> bool {
    let word = word.to_lowercase();
    is_in(NAME_WORDS, &word) || is_in(CODE_WORDS, &word) || NAME_PARTS.contains(&word.as_str())
}

/// Guesses the name columns: the first one or two adjacent columns with mostly distinct words that have no digits.
fn columns_like_names(body: &[Record], width: usize) -> Vec<usize> {
    let is_like_names = |&column: &usize| {
        let cells = body.iter().filter_map(|record| record.cells.get(column));
        let mut names: Vec<&String> = cells
            .filter(|cell| {
                cell.contains(char::is_alphabetic)
                    && !cell.contains(|letter: char| letter.is_numeric() || letter == '@')
            })
            .collect();
        names.sort_unstable();
        names.dedup();
        2 * names.len() > body.len()
    };
    (0..width).skip_while(|column| !is_like_names(column)).take_while(is_like_names).take(2).collect()
}

/// Joins the cells of `columns`. Repeats are dropped, because a form may both ask for a name and record it itself.
fn joined_cells(record: &Record, columns: &[usize]) -> String {
    let mut parts: Vec<String> = Vec::new();
    for cell in columns.iter().filter_map(|&column| record.cells.get(column)) {
        let part = codes::split(cell).0.split_whitespace().collect::<Vec<_>>().join(" ");
        let is_repeated =
            parts.iter().any(|earlier| earlier.contains(' ') && format!(" {earlier} ").contains(&format!(" {part} ")));
        if !BLANKS.contains(&part.as_str()) && !is_repeated {
            parts.push(part);
        }
    }
    parts.join(" ")
}
