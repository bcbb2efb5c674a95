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
    let who = match client {
        0 => "The user".to_owned(),
        1 => "The user's client".to_owned(),
        _ => format!("Client {client}"),
    };
    let (verb, text) = (if is_complete { "completed" } else { "started" }, shortened(operation.text()));
    match kind {
        OperationKind::Write => format!("{who}{when} {verb} the write {key}={text}. "),
        OperationKind::Append => format!("{who}{when} {verb} the append {key}+={text}. "),
        OperationKind::Read if value.is_none() => format!("{who}{when} read {key} and got no value. "),
        OperationKind::Read => format!("{who}{when} read {key} and got \"{text}\". "),
    }
}

/// Points out a value without a source, or an append that it lacks or repeats. That is hard to see in a long value.
fn remark_on_value(operations: &[ClientOperation]) -> Option<String> {
    let (read, earlier) = operations.split_last()?;
    let value = read.value.as_deref()?;
    if earlier.is_empty() {
        return Some("No write or append can have produced that value at that time. ".to_owned());
    }
    let append = earlier.last().filter(|last| last.kind == OperationKind::Append && !last.text().is_empty())?;
    let text = shortened(append.text());
    match value.matches(append.text()).count() {
        0 if append.precedes(read) => Some(format!("That value lacks \"{text}\". ")),
        count @ 2.. => Some(format!("That value has \"{text}\" {count} times. ")),
        _ => None,
    }
}

pub(super) fn shortened(value: &str) -> String {
    match value.char_indices().nth_back(VALUE_CHARACTERS_MAX - 1) {
        Some((start @ 1.., _)) => format!("…{}", &value[start..]),
        _ => value.to_owned(),
    }
}
