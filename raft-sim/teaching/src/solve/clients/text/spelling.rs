//! Finds words in a history that may not be meant literally, and writes an unambiguous text for each interpretation.
//!
//! A word in quotes is always literal, so quotes resolve each of these ambiguities.

use raft_sim_world::OperationKind::{Append, Read};

use super::cursor::{is_among, is_quoted};
use super::{Parsed, parse, parse_literally};
use crate::solve::clients::error::{HistoryError, HistoryProblem};
use crate::solve::clients::history::TypedOperation;
use crate::solve::{Meaning, Reading};

/// Words that programs and people use for an unset key, other than those that the notation defines for it.
const LIKE_UNSET: &str = "undefined undef nothing missing absent blank void nul nullptr nullopt nan na false default \
    initial init uninitialized uninitialised notset not_set nokey no_key novalue no_value notfound not_found \
    ErrNotFound KeyNotFound KeyError ENOENT 404 -1 空 空值 无 未定义 不存在";

/// The first ambiguity that prevents a verdict on the history.
pub(super) fn doubt(parsed: &Parsed<'_>) -> Option<HistoryError> {
    other_case(parsed).or_else(|| unset_word(parsed))
}

/// Finds a key, or a value returned by a read, that differs from another only in letter case.
fn other_case(parsed: &Parsed<'_>) -> Option<HistoryError> {
    let is_twin = |one: &str, other: &str| one != other && one.to_lowercase() == other.to_lowercase();
    let operations = &parsed.history.operations;
    let keys = || operations.iter().map(|other| &other.key).chain(parsed.start.iter().map(|(key, _)| key));
    parsed.placed().zip(operations).find_map(|(placed, operation)| {
        let key = Some(operation.key.as_str())
            .filter(|key| !placed.label.key.is_some_and(is_quoted) && keys().any(|other| is_twin(key, other)));
        let value = unexplained(parsed, operation, placed.label.value)
            .filter(|value| stored(parsed, &operation.key, value).any(|(part, stored)| is_twin(part, stored)));
        Some(HistoryProblem::LetterCase.at(placed.start.line, key.or(value)?))
    })
}

fn unset_word(parsed: &Parsed<'_>) -> Option<HistoryError> {
    parsed.placed().zip(&parsed.history.operations).find_map(|(placed, operation)| {
        let word = unset_like_value(parsed, operation, placed.label.value)?;
        Some(HistoryProblem::UnsetWord.at(placed.start.line, word))
    })
}

fn unset_like_value<'a>(parsed: &Parsed<'_>, operation: &'a TypedOperation, atom: Option<&str>) -> Option<&'a str> {
    unexplained(parsed, operation, atom).filter(|value| is_among(value, LIKE_UNSET))
}

/// The value that a read returned, if no write, append or initial value explains it. `atom` is the value as typed. A
/// quoted value is meant literally, and gives `None`.
fn unexplained<'a>(parsed: &Parsed<'_>, operation: &'a TypedOperation, atom: Option<&str>) -> Option<&'a str> {
    let value = operation.value.as_deref().filter(|_| operation.kind == Read && !atom.is_some_and(is_quoted))?;
    stored(parsed, &operation.key, value).all(|(part, stored)| part != stored).then_some(value)
}

/// Pairs each text stored under `key` with the part of `value` that it could explain. An appended text is paired with
/// the end of `value`, and a written or initial value with all of it.
fn stored<'a>(parsed: &'a Parsed<'_>, key: &'a str, value: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
    let changes = parsed.history.operations.iter().filter(move |change| change.kind != Read && change.key == key);
    let changes = changes.filter_map(move |change| {
        let text = change.value.as_deref()?;
        let from = if change.kind == Append { value.len().checked_sub(text.len())? } else { 0 };
        Some((value.get(from..)?, text))
    });
    changes.chain(parsed.history.start.get(key).map(|start| (value, start.as_str())))
}

/// The possible interpretations of a history that is ambiguous about letter case or an unset key.
pub(in crate::solve) fn readings(text: &str) -> Vec<Reading> {
    let Ok(parsed) = parse_literally(text) else { return Vec::new() };
    let choices = |doubt: Option<HistoryError>, meanings: [Meaning; 2]| match doubt {
        Some(_) => meanings.map(Some).to_vec(),
        None => vec![None],
    };
    let mut readings = Vec::new();
    for case in choices(other_case(&parsed), [Meaning::CaseIgnored, Meaning::CaseMatters]) {
        for word in choices(unset_word(&parsed), [Meaning::WordIsUnset, Meaning::WordIsValue]) {
            let meanings: Vec<_> = case.into_iter().chain(word).collect();
            readings.extend(settled_text(&parsed, &meanings).map(|text| Reading { meanings, text }));
        }
    }
    readings
}

/// Rewrites the history under the assumptions `meanings`, with quotes only if needed. `None` if the result does not
/// parse as intended.
fn settled_text(parsed: &Parsed<'_>, meanings: &[Meaning]) -> Option<String> {
    let (bare, quoted) = (write(parsed, meanings, ""), write(parsed, meanings, "\""));
    let is_meant = |text: &String| parse(text).is_ok_and(|again| write(&again, &[], "\"") == quoted);
    [bare, quoted.clone()].into_iter().find(is_meant)
}

/// Writes the history with numeric times, because a changed word or an added quote would shift the bars after it.
fn write(parsed: &Parsed<'_>, meanings: &[Meaning], quote: &str) -> String {
    let spell = |word: &str| {
        let word = if meanings.contains(&Meaning::CaseIgnored) { &word.to_lowercase() } else { word };
        format!("{quote}{word}{quote}")
    };
    let mut lines = Vec::new();
    for (key, value) in &parsed.start {
        lines.push(format!("start {}={}", spell(key), value.as_deref().map_or_else(|| "_".into(), spell)));
    }
    for (placed, operation) in parsed.placed().zip(&parsed.history.operations) {
        let is_unset = meanings.contains(&Meaning::WordIsUnset)
            && unset_like_value(parsed, operation, placed.label.value).is_some();
        let value = operation.value.as_deref().filter(|_| !is_unset).map(spell);
        let spelled = TypedOperation { key: spell(&operation.key), value, ..operation.clone() };
        lines.push(format!("{}: {spelled}", parsed.history.clients[operation.client]));
    }
    lines.join("\n")
}
