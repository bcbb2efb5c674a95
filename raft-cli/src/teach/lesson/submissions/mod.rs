//! Finds the names and completion codes in a CSV export or a typed list.

mod codes;
mod header;
mod records;

use header::Header;
use records::Record;

/// Characters that separate or surround a name and a code in a typed line.
const PUNCTUATION: &str = ",;\"|，；：“”<>";

/// One completion code of a learner, or a learner who gave none.
pub(super) struct Submission {
    /// The line at which the record starts, from 1.
    pub(super) line: usize,
    pub(super) name: String,
    pub(super) email: Option<String>,
    pub(super) code: Option<String>,
}

/// The learner and the completion codes found in one CSV record or typed line.
struct Entry {
    line: usize,
    name: String,
    email: Option<String>,
    codes: Vec<String>,
}

pub(super) fn read(text: &str) -> Vec<Submission> {
    let text = codes::mend(&text.replace("\r\n", "\n").replace('\r', "\n"));
    let records = records::split(&text);
    let header = Header::find(&records);
    let body = records.iter().skip(header.as_ref().map_or(0, |header| header.position + 1));
    let is_repeated = |record: &Record| header.as_ref().is_some_and(|header| header.cells == record.cells);
    let mut entries: Vec<Entry> = body
        .filter(|record| !record.is_comment() && !is_repeated(record))
        .map(|record| Entry::new(record, header.as_ref()))
        .collect();
    if header.is_none_or(|header| header.cells.len() == 1) {
        entries = with_names_from_above(entries);
    }
    entries.into_iter().flat_map(Entry::submissions).collect()
}

impl Entry {
    fn new(record: &Record, header: Option<&Header>) -> Self {
        let words = record.cells.iter().flat_map(|cell| typed_words(cell));
        let email = words.into_iter().find(|word| is_email(word));
        let name = match header.and_then(|header| header.name(record)) {
            Some(name) => name,
            None => typed_name(record),
        };
        let name = if name.is_empty() { email.clone().unwrap_or_default() } else { name };
        Self { line: record.line, name, email, codes: record.codes() }
    }

    fn submissions(self) -> Vec<Submission> {
        let submission =
            |code| Submission { line: self.line, name: self.name.clone(), email: self.email.clone(), code };
        if self.codes.is_empty() {
            vec![submission(None)]
        } else {
            self.codes.iter().cloned().map(Some).map(submission).collect()
        }
    }
}

/// Assigns a name that is on a line of its own to the nameless completion codes below it.
fn with_names_from_above(entries: Vec<Entry>) -> Vec<Entry> {
    let mut joined: Vec<Entry> = Vec::new();
    // The line number of the latest completion code that took its learner's name from an earlier line.
    let mut borrowed_at = None;
    for mut entry in entries.into_iter().filter(|entry| !entry.name.is_empty() || !entry.codes.is_empty()) {
        if entry.name.is_empty()
            && let Some(above) = joined.last()
            && (above.codes.is_empty() || borrowed_at == Some(entry.line - 1))
        {
            (entry.name, entry.email) = (above.name.clone(), above.email.clone());
            borrowed_at = Some(entry.line);
            joined.pop_if(|above| above.codes.is_empty());
        }
        joined.push(entry);
    }
    joined
}

/// The learner's name in a typed line: all but completion codes, mail addresses, dates and labels such as "Name:".
fn typed_name(record: &Record) -> String {
    let cells = record.cells.iter().filter(|cell| record.cells.len() == 1 || !is_date(cell));
    let mut words: Vec<String> = cells.flat_map(|cell| typed_words(&cell.replace('：', ": "))).collect();
    words.retain(|word| !is_email(word) && !word.strip_suffix(':').is_some_and(header::is_label));
    let name = words.join(" ");
    name.trim_end_matches([' ', ':', '-', '–', '—', '_', '=']).trim_start_matches([' ', ':', '-', '_']).to_owned()
}

/// The words of a cell, without completion codes. A word must contain a letter or a digit.
fn typed_words(cell: &str) -> Vec<String> {
    let (text, _) = codes::split(cell);
    let words = text.split(|letter: char| letter.is_whitespace() || PUNCTUATION.contains(letter));
    words.filter(|word| word.contains(char::is_alphanumeric)).map(String::from).collect()
}

fn is_email(word: &str) -> bool {
    word.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.trim_matches('.').contains('.'))
}

/// Whether a cell starts with three numbers, as a date or a time does.
fn is_date(cell: &str) -> bool {
    let numbers =
        cell.split(['-', '/', '.', ':', ' ', 'T']).take_while(|part| part.len() <= 4 && part.parse::<u16>().is_ok());
    numbers.count() >= 3
}
