//! Reads the entries of an AppendEntries.

use super::cursor::{Cursor, Token};
use crate::solve::server::{StepsError, StepsProblem};
use crate::solve::{ENTRIES_MAX, TERM_MAX};

pub(super) struct TypedEntry {
    pub(super) term: u32,
    pub(super) index: Option<u32>,
}

/// Reads `[2 4]`, `[{Term:2 Command:101}]` or `nil` after the name `field`.
///
/// Rejects `2`, which could be a count, and `[{2 101}]`, in which either number could be the term.
pub(super) fn read(cursor: &mut Cursor<'_>, field: Token<'_>) -> Result<Vec<TypedEntry>, StepsError> {
    let invalid = |at: Option<Token<'_>>| at.unwrap_or(field).error(StepsProblem::Entries { at_most: ENTRIES_MAX });
    let mut entries = Vec::new();
    if cursor.take("nil <nil> null none empty {} ∅ 空") {
        return Ok(entries);
    }
    if !cursor.take("[") {
        return Err(invalid(cursor.peek()));
    }
    while !cursor.take("]") {
        let start = cursor.peek();
        let entry = cursor.number("t term").map(|term| TypedEntry { term, index: None }).or_else(|| record(cursor));
        let entry = entry.filter(|entry| (1..=TERM_MAX).contains(&entry.term) && entries.len() < ENTRIES_MAX);
        entries.push(entry.ok_or_else(|| invalid(start))?);
        cursor.take(",");
    }
    Ok(entries)
}

/// Parses an entry with named fields, such as `{Term:2 Command:101}`.
fn record(cursor: &mut Cursor<'_>) -> Option<TypedEntry> {
    cursor.take("Entry LogEntry");
    cursor.take("{ (").then_some(())?;
    let (mut term, mut index) = (None, None);
    while !cursor.take("} )") {
        if term.is_none() && cursor.take("term") {
            term = Some(cursor.number(": =")?);
        } else if index.is_none() && cursor.take("index idx") {
            index = Some(cursor.number(": =")?);
        } else if cursor.take("command cmd data op value") {
            skip_command(cursor)?;
        } else {
            return None;
        }
        cursor.take(",");
    }
    Some(TypedEntry { term: term?, index })
}

/// Skips an entry's command, which Raft never interprets. It ends at the next field or the closing bracket.
fn skip_command(cursor: &mut Cursor<'_>) -> Option<()> {
    let mut depth = 0_u32;
    while depth > 0 || !{ *cursor }.take("} ) , term index idx") {
        match cursor.advance()?.text {
            "{" | "(" | "[" => depth += 1,
            "}" | ")" | "]" => depth = depth.checked_sub(1)?,
            _ => {}
        }
    }
    Some(())
}
