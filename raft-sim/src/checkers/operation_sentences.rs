//! Describes the client operations of a violation of Linearizability. The page's wording is compared with it by a test.

use super::linearizability::{ClientOperation, OperationKind};

/// The most characters of a value in a sentence. Of a longer one the end is shown, where appends differ.
const VALUE_CHARACTERS_MAX: usize = 60;

/// A sentence for each operation, and perhaps one on the last read's value. Each has a space after it.
pub(super) fn describe(operations: &[ClientOperation]) -> String {
    let mut text = String::new();
    for (at, operation) in operations.iter().enumerate() {
        let when = match operations[..at].last() {
            None => "",
            Some(previous) if previous.precedes(operation) => " then",
            Some(_) => " meanwhile",
        };
        let is_complete = operations.last().is_some_and(|read| operation.precedes(read));
        text += &sentence(operation, when, is_complete);
    }
    text + &remark_on_value(operations).unwrap_or_default()
}

fn sentence(operation: &ClientOperation, when: &str, is_complete: bool) -> String {
    let ClientOperation { client, kind, key, value, .. } = operation;
    let (verb, text) = (if is_complete { "completed" } else { "started" }, shortened(operation.text()));
    match kind {
        OperationKind::Write => format!("Client {client}{when} {verb} the write {key}={text}. "),
        OperationKind::Append => format!("Client {client}{when} {verb} the append {key}+={text}. "),
        OperationKind::Read if value.is_none() => format!("Client {client}{when} read {key} and got no value. "),
        OperationKind::Read => format!("Client {client}{when} read {key} and got \"{text}\". "),
    }
}

/// Points out what is wrong with the last read's value. That is hard to see in a long value or a long list.
fn remark_on_value(operations: &[ClientOperation]) -> Option<String> {
    let (read, earlier) = operations.split_last()?;
    let value = read.value.as_deref()?;
    if earlier.is_empty() && value.is_empty() {
        return Some("A key that was never written has no value, not an empty one. ".to_owned());
    }
    if earlier.is_empty() {
        return Some("No write or append can have produced that value at that time. ".to_owned());
    }
    let whole_values: Vec<_> = earlier.iter().filter(|other| other.kind != OperationKind::Append).collect();
    if let Some(position) = whole_values.iter().rev().find_map(|other| hidden_difference(other.text(), value)) {
        return Some(format!("That value differs from the earlier one at character {position}. "));
    }
    if was_replaced(read, &whole_values) {
        return Some("That value had already been replaced. ".to_owned());
    }
    let append = earlier.last().filter(|last| last.kind == OperationKind::Append && !last.text().is_empty())?;
    let text = shortened(append.text());
    match value.matches(append.text()).count() {
        0 if append.precedes(read) => Some(format!("That value lacks \"{text}\". ")),
        count @ 2.. => Some(format!("That value has \"{text}\" {count} times. ")),
        _ => None,
    }
}

/// The first character, from 1, in which two values differ although they look equal when shortened.
fn hidden_difference(one: &str, other: &str) -> Option<usize> {
    let shared = || one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    (one != other && shortened(one) == shortened(other)).then(|| shared() + 1)
}

/// Whether the key had the value of `read`, and then another one before `read` began.
fn was_replaced(read: &ClientOperation, whole_values: &[&ClientOperation]) -> bool {
    let replaces = |old: &ClientOperation, new: &ClientOperation| {
        old.value == read.value && new.value != read.value && old.precedes(new) && new.precedes(read)
    };
    whole_values.iter().any(|old| whole_values.iter().any(|new| replaces(old, new)))
}

/// Shortens the value of a command such as `x=1`.
pub(super) fn shortened_command(command: &str) -> String {
    let (key, value) = command.split_at(command.find('=').map_or(0, |sign| sign + 1));
    format!("{key}{}", shortened(value))
}

pub(super) fn shortened(value: &str) -> String {
    match value.char_indices().nth_back(VALUE_CHARACTERS_MAX - 1) {
        Some((start @ 1.., _)) => format!("…{}", &value[start..]),
        _ => value.to_owned(),
    }
}
