//! Changes the times of one operation in the text of a history.

use std::ops::RangeInclusive;

use super::cursor::{is_space, lines, width};
use super::lines::{ALIGNED, Lane};
use super::placed::{Placed, Shape, TIME_MAX, is_fill, is_stroke};
use super::{Parsed, parse};

/// The last column to which a bar can be moved.
const COLUMN_MAX: u32 = 400;

/// Rewrites the text so that an operation lasts from `from` to `to`, as far as its label and neighbours allow.
///
/// The notation and all other times stay. An operation without an answer ignores `to`. Returns `None` if the text has
/// no such operation, or would exceed a limit.
#[must_use]
pub fn move_operation(text: &str, operation: usize, from: u32, to: u32) -> Option<String> {
    let parsed = parse(text).ok()?;
    let (lane, placed) = with_lanes(&parsed).nth(operation)?;
    let (from, to) = fit(placed, &room(&parsed, operation, lane, placed), from, to);
    let changed = changed_line(lane, placed, from, to);
    let mut moved: String =
        lines(text).map(|line| if line.line == placed.start.line { &changed } else { line.text }).collect();
    // If the moved bars look misaligned by copying, append the line `aligned`, which confirms their columns.
    if parse(&moved).ok()?.history.columns_lost && !parsed.history.columns_lost {
        moved = format!("{}\n{ALIGNED}", moved.trim_end());
    }
    Some(moved)
}

fn with_lanes<'a>(parsed: &'a Parsed<'a>) -> impl Iterator<Item = (&'a Lane<'a>, &'a Placed<'a>)> {
    parsed.lanes.iter().flat_map(|lane| lane.operations.iter().map(move |placed| (lane, placed)))
}

/// The time range between the client's previous and next operation. It always includes the operation's own times.
fn room(parsed: &Parsed<'_>, operation: usize, lane: &Lane<'_>, placed: &Placed<'_>) -> RangeInclusive<u32> {
    let after_name = lane.start.column() + u32::from(lane.name.is_some());
    let (mut first, mut last, gap) = if placed.has_times() { (0, TIME_MAX, 1) } else { (after_name, COLUMN_MAX, 2) };
    if let Some(line) = lane.time_line.filter(|line| line.at < placed.start.at && !placed.has_times()) {
        // Keep at least one dash before the bar, so that the line still parses as a time line.
        first = line.column() + 1;
    }
    let gap_after = |one: &Placed<'_>| gap + if one.has_times() { 0 } else { width(one.tail) };
    let operations = &parsed.history.operations;
    for ((_, other), typed) in with_lanes(parsed).zip(operations) {
        let is_neighbour = typed.client == operations[operation].client;
        if is_neighbour && other.from < placed.from {
            first = first.max(other.busy_until() + gap_after(other));
        } else if is_neighbour && other.from > placed.from {
            last = last.min(other.from.saturating_sub(gap_after(placed)));
        }
    }
    first.min(placed.from)..=last.max(placed.busy_until())
}

/// Clamps the requested times to `room`. A move keeps the duration, and a change of one end keeps the other end.
fn fit(placed: &Placed<'_>, room: &RangeInclusive<u32>, from: u32, to: u32) -> (u32, u32) {
    let (first, last) = (*room.start(), *room.end());
    let length = placed.busy_until() - placed.from;
    if placed.to.is_none() || to.checked_sub(from) == Some(length) {
        let from = from.clamp(first, last - length);
        return (from, from + length);
    }
    let shortest = match placed.shape {
        Shape::Times { .. } => 0,
        Shape::Bare => length,
        Shape::Joined { response } => length.min(width(placed.label.text) + width(response) + 1),
        // Keep a dash on each side of the label, so that the text is still recognised as a history.
        Shape::Bar { opener, closer } => length.min(width(opener) + width(placed.label.text) + width(closer) + 1),
    };
    let latest_end = if placed.to == Some(to) { to } else { last };
    let from = from.clamp(first, latest_end - shortest);
    let to = to.clamp(from + shortest, last);
    let lacks_room_for_ends = matches!(placed.shape, Shape::Bare) && to - from == length + 1;
    if lacks_room_for_ends { (placed.from, placed.busy_until()) } else { (from, to) }
}

fn changed_line(lane: &Lane<'_>, placed: &Placed<'_>, from: u32, to: u32) -> String {
    if let Shape::Times { from: first, to: second } = &placed.shape {
        let mut changes: Vec<_> = [first].into_iter().chain(second).zip([from, to]).collect();
        // Replace from right to left, because a change shifts later bytes. A table's columns can be in any order.
        changes.sort_by_key(|(time, _)| time.digits.start);
        let mut line = placed.start.text.to_owned();
        for (time, value) in changes.into_iter().rev() {
            line.replace_range(time.digits.clone(), &value.to_string());
        }
        return line;
    }
    let moved = before(lane, placed, from) + &bar(placed, to - from + 1) + placed.tail;
    let after = after(placed, width(&moved));
    moved + &after
}

/// The character that fills a gap between bars: the dash of a time line, or a space.
fn fill_of(gap: &str) -> &str {
    gap.matches(is_stroke).next().unwrap_or(" ")
}

/// The part of the line before an operation, padded up to the column `from`.
fn before(lane: &Lane<'_>, placed: &Placed<'_>, from: u32) -> String {
    let text = placed.start.since(0);
    let line_start = lane.time_line.map(|line| line.at).filter(|&at| at < text.len()).unwrap_or(0);
    let (kept, gap) =
        text.split_at(text.trim_end_matches(|sign| is_space(sign) || is_stroke(sign)).len().max(line_start));
    kept.to_owned() + &fill_of(gap).repeat((from - width(kept)) as usize)
}

/// The part of the line after an operation, to be placed at `column`. Later text keeps its columns if possible.
fn after(placed: &Placed<'_>, column: u32) -> String {
    let mut next = placed.end;
    if next.is_at_end() {
        return next.rest().to_owned();
    }
    let gap = next.skip_spaces().take_while(is_fill);
    if next.is_at_end() {
        next.at -= gap.len() - gap.trim_end().len();
    }
    let columns = next.column().saturating_sub(column).max(u32::from(!gap.is_empty()));
    fill_of(gap).repeat(columns as usize) + next.rest()
}

fn bar(placed: &Placed<'_>, columns: u32) -> String {
    if columns == width(placed.text()) {
        return placed.text().to_owned();
    }
    let (opener, closer) = match placed.shape {
        Shape::Bar { opener, closer } => (opener, closer),
        Shape::Joined { response } => ("", response),
        Shape::Bare | Shape::Times { .. } => ("|", "|"),
    };
    let label = placed.label.text;
    let stroke = placed.text().matches(is_stroke).next().unwrap_or("-");
    let strokes = (columns - width(opener) - width(label) - width(closer)) as usize;
    let leading = if opener.is_empty() { 0 } else { strokes.div_ceil(2) };
    [opener, &stroke.repeat(leading), label, &stroke.repeat(strokes - leading), closer].concat()
}
