//! Parses a history written as a table, with one operation per row. The header determines what each column means.

use super::cursor::{Cursor, is_space};
use super::label::Label;
use super::placed::{Placed, is_stroke};
use super::times::{Time, time, unit};
use crate::solve::clients::error::{HistoryError, HistoryProblem};

const CLIENT_WORDS: &str = "client process thread 客户端";
const OPERATION_WORDS: &str = "operation op 操作";
const START_WORDS: &str = "start begin from invoke invoked invocation call 开始 开始时间";
const END_WORDS: &str = "end finish to completed completion response return 结束 结束时间";
const RESULT_WORDS: &str = "result returns output 结果";

#[derive(Clone, Copy)]
struct Column<'a> {
    position: usize,
    unit: Option<&'a str>,
}

#[derive(Clone, Copy)]
pub(super) struct Table<'a> {
    separator: char,
    width: usize,
    client: Option<Column<'a>>,
    operation: Column<'a>,
    start: Column<'a>,
    end: Column<'a>,
    result: Option<Column<'a>>,
}

impl<'a> Table<'a> {
    /// Parses a line as a table's header. Returns `None` unless every column title is known.
    pub(super) fn of_header(line: Cursor<'a>) -> Option<Self> {
        let separator = ['|', ',', ';', '\t'].into_iter().find(|&sign| line.text.contains(sign))?;
        let cells = cells(line, separator);
        let find = |words| cells.iter().enumerate().find_map(|(position, &cell)| column(cell, position, words));
        let columns = [CLIENT_WORDS, OPERATION_WORDS, START_WORDS, END_WORDS, RESULT_WORDS].map(find);
        let width = Some(cells.len()).filter(|&width| width == columns.iter().flatten().count())?;
        let [client, operation, start, end, result] = columns;
        Some(Self { separator, width, client, operation: operation?, start: start?, end: end?, result })
    }

    pub(super) fn has_row(&self, line: Cursor<'_>) -> bool {
        cells(line, self.separator).len() > 1
    }

    /// Parses a row into its client's name and its operation.
    pub(super) fn read(&self, line: Cursor<'a>) -> Result<(Option<&'a str>, Placed<'a>), HistoryError> {
        let cells = cells(line, self.separator);
        if let Some(surplus) = cells.iter().skip(self.width).find(|cell| !cell.rest().is_empty()) {
            return Err(surplus.unexpected());
        }
        let cell = |column: Column<'_>| cells.get(column.position).copied().filter(|cell| !cell.rest().is_empty());
        let filled = |column| cell(column).ok_or_else(|| line.unexpected());
        let name = self.client.map(|column| whole(filled(column)?, client)).transpose()?;
        let mut label = whole(filled(self.operation)?, Label::read)?;
        if let Some(result) = self.result.and_then(cell).filter(|cell| !cell.rest().chars().all(is_stroke)) {
            label = whole(result, |cell| label.with_result(cell.atom()?))?;
        }
        let time_in = |column: Column<'a>| {
            let cell = cell(column).ok_or_else(|| HistoryProblem::NoTimes.at(line.line, label.text))?;
            whole(cell, time).map(|time| Time { unit: time.unit.or(column.unit), ..time })
        };
        let is_unanswered = cell(self.end).is_some_and(|cell| ["...", "…", "∞", "pending"].contains(&cell.rest()));
        let times = (time_in(self.start)?, (!is_unanswered).then(|| time_in(self.end)).transpose()?);
        Ok((name, Placed::timed(label, times, line, Cursor { at: line.text.len(), ..line })?))
    }
}

/// Whether a line only separates rows, as `|---|:-:|` does.
pub(super) fn is_rule(line: Cursor<'_>) -> bool {
    line.text.chars().all(|sign| is_stroke(sign) || is_space(sign) || "|:+".contains(sign))
}

/// Parses a column title that starts with one of `words`, such as `Start time (ms)`.
fn column<'a>(mut cell: Cursor<'a>, position: usize, words: &str) -> Option<Column<'a>> {
    cell.keyword(words).then_some(())?;
    cell.keyword("time at id");
    let unit = cell.attempt(|ahead| ahead.sign("( [").then(|| unit(ahead))?.filter(|_| ahead.sign(") ]")));
    cell.rest().is_empty().then_some(Column { position, unit })
}

fn client<'a>(cell: &mut Cursor<'a>) -> Option<&'a str> {
    let start = cell.at;
    cell.keyword(CLIENT_WORDS);
    cell.skip_spaces().word();
    cell.name_since(start)
}

/// Parses a cell with `read`, which must consume all of it.
fn whole<'a, T>(cell: Cursor<'a>, read: impl FnOnce(&mut Cursor<'a>) -> Option<T>) -> Result<T, HistoryError> {
    let mut ahead = cell;
    read(&mut ahead).filter(|_| ahead.rest().is_empty()).ok_or_else(|| cell.unexpected())
}

/// Splits a line into cells, without trailing empty ones. The comma in `put(x,1)` is not a separator.
fn cells(mut line: Cursor<'_>, separator: char) -> Vec<Cursor<'_>> {
    if separator == '|' {
        line.sign("|");
    }
    let mut is_in_call = false;
    let parts = line.rest().trim_end_matches(|sign| is_space(sign) || sign == separator).split(|sign| {
        is_in_call = sign == '(' || (is_in_call && sign != ')');
        sign == separator && !is_in_call
    });
    let mut cells = Vec::new();
    for part in parts {
        let end = line.at + part.trim_end_matches(is_space).len();
        cells.push(without_marks(*Cursor { text: &line.text[..end], ..line }.skip_spaces()));
        line.at += part.len() + separator.len_utf8();
    }
    cells
}

/// Strips CSV quotes, or Markdown's marks for code and bold text, from a cell.
fn without_marks(cell: Cursor<'_>) -> Cursor<'_> {
    let inside = |mark: &str| {
        cell.rest().strip_prefix(mark)?.strip_suffix(mark).filter(|inner| !inner.is_empty())?;
        Some(Cursor { text: cell.text.strip_suffix(mark)?, at: cell.at + mark.len(), ..cell })
    };
    ["\"", "`", "**"].into_iter().find_map(inside).unwrap_or(cell)
}
