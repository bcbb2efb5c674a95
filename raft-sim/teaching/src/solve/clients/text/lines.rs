//! Reads the lines of a history: titles, initial values, and the operations of clients.

use super::cursor::{Cursor, is_among, is_space, lines};
use super::placed::{ARROW_HEADS, Placed, Shape, end_of_line, is_clearly_operation, is_stroke, line_before_bar};
use super::table::{Table, is_rule};
use crate::solve::clients::error::{HistoryError, HistoryProblem};

const START_WORDS: &str = "start init initial initially";
/// The line with which a user confirms that the bars are in the right columns.
pub(super) const ALIGNED: &str = "aligned";
/// The only words allowed in a title. Other words could state an assumption, or ask about another consistency model.
const TITLE_WORDS: &str = "is this the following it history execution example question consider linearizable \
    linearisable time";

/// The operations after one client name, or on a line without a name.
pub(super) struct Lane<'a> {
    pub(super) name: Option<&'a str>,
    /// The position in the line after the client's name.
    pub(super) start: Cursor<'a>,
    pub(super) operations: Vec<Placed<'a>>,
    /// Whether the operations form a list, separated by `;` for example, so that their columns do not give times.
    pub(super) is_list: bool,
    /// The position of the first dash, if the bars lie on a time line such as `---[Wx1]--->`.
    pub(super) time_line: Option<Cursor<'a>>,
}

#[derive(Default)]
pub(super) struct Lines<'a> {
    pub(super) lanes: Vec<Lane<'a>>,
    pub(super) start: Vec<(String, Option<String>)>,
    pub(super) is_aligned: bool,
}

/// Whether a line is clearly part of a client history, and not of another kind of question.
pub(super) fn is_of_history(mut cursor: Cursor<'_>) -> bool {
    let mut start = cursor;
    if start.keyword(START_WORDS) && start.atom().is_some_and(|key| key.len() == 1) && start.sign("=") {
        return true;
    }
    let is_header = Table::of_header(cursor).is_some();
    cursor.attempt(name);
    is_header || is_clearly_operation(cursor)
}

impl<'a> Lines<'a> {
    pub(super) fn read(text: &'a str) -> Result<Self, HistoryError> {
        let mut read = Self::default();
        let mut table = None;
        for line in lines(text).filter(|&line| !is_title(line)) {
            let is_row = |table: &Table<'_>| table.has_row(line) && !{ line }.keyword(START_WORDS);
            if table.is_some() && is_rule(line) {
                continue;
            }
            if let Some(header) = Table::of_header(line) {
                table = Some(header);
            } else if let Some(table) = table.filter(is_row) {
                let (name, placed) = table.read(line)?;
                read.lanes.push(Lane { name, start: line, operations: vec![placed], is_list: true, time_line: None });
            } else {
                read.read_line(line)?;
            }
        }
        Ok(read)
    }

    fn read_line(&mut self, mut cursor: Cursor<'a>) -> Result<(), HistoryError> {
        while !cursor.is_at_end() {
            if cursor.keyword(ALIGNED) {
                self.is_aligned = true;
            } else if cursor.keyword(START_WORDS) {
                self.read_start(&mut cursor)?;
            } else if let Some((key, value)) = cursor.attempt(start_sentence) {
                self.add_start(&cursor, key, value)?;
            } else {
                self.lanes.push(lane(&mut cursor)?);
            }
            let ends_sentence = cursor.since(0).ends_with('.');
            if ends_sentence && is_title(cursor) && { cursor }.keyword(TITLE_WORDS) {
                break;
            }
            // After a full stop, the line may continue only with a client's name or an initial value. Otherwise it is
            // unclear which client the next sentence is about.
            let has_subject = name(&mut { cursor }).is_some() || start_sentence(&mut { cursor }).is_some();
            if !(cursor.is_at_end() || cursor.sign("/") || (ends_sentence && has_subject)) {
                return Err(cursor.unexpected());
            }
        }
        Ok(())
    }

    fn add_start(&mut self, cursor: &Cursor<'a>, key: &str, value: &str) -> Result<(), HistoryError> {
        let key = cursor.unquoted(key)?;
        if self.start.iter().any(|(known, _)| *known == key) {
            return Err(HistoryProblem::StartTwice.at(cursor.line, &key));
        }
        self.start.push((key, cursor.value(value)?));
        Ok(())
    }

    fn read_start(&mut self, cursor: &mut Cursor<'a>) -> Result<(), HistoryError> {
        cursor.keyword("value values state");
        cursor.sign(": ,");
        let pair = |ahead: &mut Cursor<'a>| {
            let key = ahead.atom().filter(|_| ahead.sign("=") || ahead.keyword("is"))?;
            Some((key, ahead.atom().filter(|value| !is_among(value, "? ？"))?))
        };
        while let Some((key, value)) = cursor.attempt(pair) {
            self.add_start(cursor, key, value)?;
            cursor.sign(", ; .");
            cursor.keyword("and");
        }
        Ok(())
    }
}

/// Parses `Register x starts at 0.` into key and value. Rejects `A starts at 0`, which may mean a client and a time.
fn start_sentence<'a>(cursor: &mut Cursor<'a>) -> Option<(&'a str, &'a str)> {
    cursor.keyword("the");
    let has_noun = cursor.keyword("register key variable");
    let key = cursor.atom().filter(|key| has_noun || matches!(*key, "x" | "y" | "z"))?;
    (cursor.keyword("starts") && cursor.keyword("at as with")).then_some(())?;
    let value = cursor.atom().filter(|value| !is_among(value, "? ？"))?;
    cursor.attempt(full_stop);
    Some((key, value))
}

fn full_stop(cursor: &mut Cursor<'_>) -> Option<()> {
    (cursor.sign(".") && cursor.rest().chars().next().is_none_or(is_space)).then_some(())
}

fn lane<'a>(cursor: &mut Cursor<'a>) -> Result<Lane<'a>, HistoryError> {
    let is_list = cursor.at > 0;
    let mut lane =
        Lane { name: cursor.attempt(name), start: *cursor, operations: Vec::new(), is_list, time_line: None };
    lane.is_list |= lane.name.is_some() && cursor.keyword("runs calls does executes performs issues");
    while !cursor.is_at_end() && !{ *cursor }.sign("/") {
        lane.time_line = lane.time_line.or(cursor.attempt(line_before_bar));
        let operation = Placed::read(cursor)?;
        let ends_sentence = operation.has_times() && cursor.attempt(full_stop).is_some();
        // Allow dashes after an operation only on a time line such as `---[Wx1]--->`. Elsewhere they may be meant as
        // its duration.
        let is_on_line = lane.time_line.is_some() && matches!(operation.shape, Shape::Bar { .. });
        let is_bare = matches!(operation.shape, Shape::Bare);
        lane.operations.push(operation);
        if ends_sentence || (is_on_line && cursor.attempt(end_of_line).is_some()) {
            break;
        }
        if is_bare && line_before_bar(&mut { *cursor }).is_some() {
            return Err(cursor.unexpected());
        }
        lane.is_list |= cursor.sign("; , ； ，");
    }
    Ok(lane)
}

/// Parses a client's name: `Alice:`, `Client 1:`, or `C1` without a colon.
fn name<'a>(cursor: &mut Cursor<'a>) -> Option<&'a str> {
    let start = cursor.skip_spaces().at;
    let word = cursor.word();
    let has_noun = is_among(word, "client process thread node 客户端") && cursor.atom().is_some();
    let name = cursor.name_since(start)?;
    let is_numbered = word.strip_prefix(['C', 'c', 'P', 'p', 'T']).is_some_and(|rest| rest.parse::<u32>().is_ok());
    let is_before_bar = word.chars().all(char::is_alphabetic) && { *cursor }.sign("|-");
    let is_object = cursor.rest().starts_with('.');
    (cursor.sign(": ：") || has_noun || is_before_bar || (is_numbered && !is_object)).then_some(name)
}

/// Whether a line is a title such as `Example 2:`, the fence of a code block, or an arrow for the time.
fn is_title(mut cursor: Cursor<'_>) -> bool {
    while cursor.keyword(TITLE_WORDS) {
        cursor.skip_spaces().take_while(|sign| sign.is_ascii_digit());
        cursor.sign(": . ?");
    }
    cursor.skip_spaces().take_while(|sign| is_stroke(sign) || "`>→".contains(sign));
    cursor.sign(ARROW_HEADS);
    cursor.keyword("time text");
    cursor.is_at_end()
}
