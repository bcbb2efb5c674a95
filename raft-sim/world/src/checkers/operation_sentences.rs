//! Describes the client operations of a violation of Linearizability. The page's wording is compared with it by a test.

use super::excerpt::Excerpt;
use super::linearizability::{ClientOperation, OperationKind};

/// A sentence for each operation, and perhaps one on the last read's value. Each has a space after it.
pub(super) fn describe(operations: &[ClientOperation]) -> String {
    describe_with_names(operations, &|client| format!("Client {client}"))
}

/// As [`describe`], for clients that have names.
#[doc(hidden)]
pub fn describe_with_names(operations: &[ClientOperation], name: &dyn Fn(u32) -> String) -> String {
    let excerpt = Excerpt::for_values(&operations.iter().map(ClientOperation::text).collect::<Vec<_>>());
    let mut text = String::new();
    for (at, operation) in operations.iter().enumerate() {
        let when = match operations[..at].last() {
            None => "",
            Some(previous) if previous.precedes(operation) => " then",
            Some(_) => " meanwhile",
        };
        let is_complete = operations.last().is_some_and(|read| operation.precedes(read));
        text += &sentence(operation, &(name(operation.client) + when), is_complete, excerpt);
    }
    text + &remark_on_value(operations).unwrap_or_default()
}

fn sentence(operation: &ClientOperation, subject: &str, is_complete: bool, excerpt: Excerpt) -> String {
    let ClientOperation { kind, key, value, .. } = operation;
    let (verb, text) = (if is_complete { "completed" } else { "started" }, excerpt.of(operation.text()));
    match kind {
        OperationKind::Write => format!("{subject} {verb} the write {key}={text}. "),
        OperationKind::Append => format!("{subject} {verb} the append {key}+={text}. "),
        OperationKind::Read if value.is_none() => format!("{subject} read {key} and got no value. "),
        OperationKind::Read => format!("{subject} read {key} and got \"{text}\". "),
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
    if was_replaced(read, earlier) {
        return Some("That value had already been replaced. ".to_owned());
    }
    let append = earlier.last().filter(|last| last.kind == OperationKind::Append && !last.text().is_empty())?;
    let text = Excerpt::End.of(append.text());
    match value.matches(append.text()).count() {
        0 if append.precedes(read) => Some(format!("That value lacks \"{text}\". ")),
        count @ 2.. => Some(format!("That value has \"{text}\" {count} times. ")),
        _ => None,
    }
}

/// Whether the key had the value of `read`, and then another one before `read` began.
fn was_replaced(read: &ClientOperation, earlier: &[ClientOperation]) -> bool {
    let whole_values = || earlier.iter().filter(|operation| operation.kind != OperationKind::Append);
    let replaces = |old: &ClientOperation, new: &ClientOperation| {
        old.value == read.value && new.value != read.value && old.precedes(new) && new.precedes(read)
    };
    whole_values().any(|old| whole_values().any(|new| replaces(old, new)))
}
