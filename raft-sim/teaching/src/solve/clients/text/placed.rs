//! Reads one operation with its bar or its times.
//!
//! Bars are `|--Wx1--|`, `[--Wx1--]`, `<--Wx1-->`, `---[Wx1]--->` on a time line, and `Put(x=1)---Put_OK`. Without a
//! bar or times, an operation covers the columns of its label.
//!
//! Columns are times, so a text with unreliable columns gets no verdict. A tab has no fixed width. Copying from a PDF
//! or a web page collapses each run of spaces, which packs all bars to the left. Other shifts cannot be detected.

use super::cursor::Cursor;
use super::label::Label;
use super::times::{Time, times};
use crate::solve::clients::error::{HistoryError, HistoryProblem};

pub(super) const TIME_MAX: u32 = 999_999_999;
const OPENERS: &str = "|< | [ < ├ │";
const CLOSERS: &str = ">| | ] > ┤ │";
pub(super) const ARROW_HEADS: &str = "> → ⟶ ► ▶";
/// The dashes that typesetting substitutes for two or three hyphens.
pub(super) const LONG_DASHES: [char; 2] = ['–', '—'];

/// How the text gives an operation's times.
#[derive(Clone)]
pub(super) enum Shape<'a> {
    Bar {
        opener: &'a str,
        closer: &'a str,
    },
    /// There is no bar, and the label's own columns give the times.
    Bare,
    /// Dashes join the label to its response, as in `Put(x=1)---Put_OK`.
    Joined {
        response: &'a str,
    },
    Times {
        from: Time<'a>,
        to: Option<Time<'a>>,
    },
}

/// An operation with its times and its position in the text.
#[derive(Clone)]
pub(super) struct Placed<'a> {
    pub(super) label: Label<'a>,
    pub(super) shape: Shape<'a>,
    pub(super) from: u32,
    pub(super) to: Option<u32>,
    pub(super) start: Cursor<'a>,
    pub(super) end: Cursor<'a>,
    /// The text after the bar or times, up to `end`. It holds the operation's result, if any.
    pub(super) tail: &'a str,
}

pub(super) fn is_stroke(sign: char) -> bool {
    "-─−".contains(sign) || LONG_DASHES.contains(&sign)
}

pub(super) fn is_fill(sign: char) -> bool {
    is_stroke(sign) || sign.is_whitespace()
}

/// Consumes the dashes of a time line up to the next bar, and returns the position where they begin.
pub(super) fn line_before_bar<'a>(cursor: &mut Cursor<'a>) -> Option<Cursor<'a>> {
    let start = *cursor.skip_spaces();
    let strokes = cursor.take_while(is_fill);
    let is_bullet = strokes.matches(is_stroke).count() == 1 && !strokes.ends_with(is_stroke);
    (!strokes.is_empty() && !is_bullet && { *cursor }.sign(OPENERS)).then_some(start)
}

/// Consumes the dashes and the arrow head that end a time line.
pub(super) fn end_of_line(cursor: &mut Cursor<'_>) -> Option<()> {
    cursor.take_while(is_fill);
    if cursor.sign(ARROW_HEADS) {
        cursor.keyword("t time");
    }
    cursor.is_at_end().then_some(())
}

/// Whether the text ahead is clearly a client operation. `R1`, `| A |` and `A(leader)` are not: they could be logs.
pub(super) fn is_clearly_operation(mut cursor: Cursor<'_>) -> bool {
    cursor.attempt(line_before_bar);
    let has_stroke = cursor.sign(OPENERS) && cursor.take_while(is_fill).contains(is_stroke);
    let Some(label) = Label::read(cursor.skip_spaces()) else {
        return has_stroke && cursor.word().starts_with(char::is_alphabetic) && cursor.sign("( --");
    };
    let has_times = times(&mut { cursor }).is_some() && cursor.rest().contains("..");
    let is_call = label.text.contains('(') && !label.text.starts_with(['a', 'A']);
    let is_compact = matches!(label.text.as_bytes(), [b'W' | b'R', b'a'..=b'z', b'0'..=b'9' | b'?' | b'_', ..]);
    has_stroke || has_times || is_call || is_compact
}

impl<'a> Placed<'a> {
    pub(super) fn read(cursor: &mut Cursor<'a>) -> Result<Self, HistoryError> {
        let start = *cursor.skip_spaces();
        let placed = if cursor.sign(OPENERS) {
            Self::read_bar(start, cursor)?
        } else {
            let label = Label::read(cursor).ok_or_else(|| start.unexpected())?;
            let Some(times) = cursor.attempt(times) else { return Self::read_without_bar(label, start, cursor) };
            Self::timed(label, times, start, *cursor)?
        };
        let label = cursor.attempt(|ahead| placed.to.and(placed.label.read_result(ahead))).unwrap_or(placed.label);
        Ok(Self { label, tail: cursor.since(placed.end.at), end: *cursor, ..placed })
    }

    pub(super) fn timed(
        label: Label<'a>,
        (first, second): (Time<'a>, Option<Time<'a>>),
        start: Cursor<'a>,
        end: Cursor<'a>,
    ) -> Result<Self, HistoryError> {
        let time = |time: &Time<'_>| {
            let digits = &start.text[time.digits.clone()];
            let time = digits.parse().ok().filter(|&time: &u32| time <= TIME_MAX);
            time.ok_or_else(|| HistoryProblem::TimeRange { at_most: TIME_MAX }.at(start.line, digits))
        };
        let (from, to) = (time(&first)?, second.as_ref().map(time).transpose()?);
        Ok(Self { label, shape: Shape::Times { from: first, to: second }, from, to, start, end, tail: "" })
    }

    fn read_without_bar(label: Label<'a>, start: Cursor<'a>, cursor: &mut Cursor<'a>) -> Result<Self, HistoryError> {
        let joined = cursor.attempt(|ahead| {
            let response_at = ahead.take_while(is_fill).contains(is_stroke).then_some(ahead.at)?;
            ahead.sign(ARROW_HEADS);
            Some((label.read_response(ahead.skip_spaces())?, Shape::Joined { response: ahead.since(response_at) }))
        });
        if joined.is_none() && label.is_like_prose() {
            return Err(start.unexpected());
        }
        let (label, shape) = joined.unwrap_or((label, Shape::Bare));
        Ok(Self { label, shape, from: start.column(), to: Some(cursor.column() - 1), start, end: *cursor, tail: "" })
    }

    fn read_bar(start: Cursor<'a>, cursor: &mut Cursor<'a>) -> Result<Self, HistoryError> {
        let opener = cursor.since(start.at);
        cursor.take_while(is_fill);
        let is_empty = cursor.is_at_end() || { *cursor }.sign(CLOSERS);
        let label = Label::read(cursor).ok_or_else(|| if is_empty { start } else { *cursor }.unexpected())?;
        cursor.take_while(is_fill);
        let closer_at = cursor.at;
        let to = if cursor.sign(CLOSERS) {
            Some(cursor.column() - 1)
        } else if cursor.sign("... …") {
            None
        } else if cursor.is_at_end() {
            return Err(HistoryProblem::OpenBar.at(start.line, label.text));
        } else {
            return Err(cursor.unexpected());
        };
        let shape = Shape::Bar { opener, closer: cursor.since(closer_at) };
        Ok(Self { label, shape, from: start.column(), to, start, end: *cursor, tail: "" })
    }

    /// The operation's text, without `tail`.
    pub(super) fn text(&self) -> &'a str {
        &self.start.text[self.start.at..self.end.at - self.tail.len()]
    }

    pub(super) fn units(&self) -> [Option<&'a str>; 2] {
        let Shape::Times { from, to } = &self.shape else { return [None; 2] };
        [from.unit, to.as_ref().and_then(|to| to.unit)]
    }

    pub(super) const fn has_times(&self) -> bool {
        matches!(self.shape, Shape::Times { .. })
    }

    /// The time after which the operation's client can send its next request.
    pub(super) fn busy_until(&self) -> u32 {
        self.to.unwrap_or_else(|| if self.has_times() { self.from } else { self.end.column() - 1 })
    }

    pub(super) fn error(&self, problem: HistoryProblem) -> HistoryError {
        problem.at(self.start.line, self.label.text)
    }
}
