//! Parses the text of a history. Nothing is skipped silently: every part is either understood or reported.

mod cursor;
mod edit;
mod label;
mod lines;
mod placed;
mod spelling;
mod subject;
mod table;
mod times;

use raft_sim_world::OperationKind::{Append, Read};

use super::error::{HistoryError, HistoryProblem as Problem};
use super::history::{HistoryNotation, OPERATIONS_MAX, TypedHistory, TypedOperation, UNKNOWN_READS_MAX};
pub use edit::move_operation;
use label::{Label, cannot_be_key};
use lines::{Lane, Lines};
use placed::{LONG_DASHES, Placed};
pub(in crate::solve) use spelling::readings;

const BYTES_MAX: usize = 8_192;
/// The default key, for operations that name no key.
const ONLY_KEY: &str = "x";

/// A parsed history, with the positions of its parts in the text.
pub(super) struct Parsed<'a> {
    pub(super) history: TypedHistory,
    lanes: Vec<Lane<'a>>,
    /// The initial values, including those that are explicitly unset.
    start: Vec<(String, Option<String>)>,
}

impl<'a> Parsed<'a> {
    /// The operations with their positions in the text, in the same order as `history.operations`.
    fn placed(&self) -> impl Iterator<Item = &Placed<'a>> {
        self.lanes.iter().flat_map(|lane| &lane.operations)
    }
}

/// Whether a text is meant as a history, valid or not.
#[must_use]
pub fn is_history(text: &str) -> bool {
    let text = &text[..text.floor_char_boundary(BYTES_MAX)];
    cursor::lines(text).any(lines::is_of_history) || subject::is_about_operations(text)
}

pub(super) fn parse(text: &str) -> Result<Parsed<'_>, HistoryError> {
    let parsed = parse_literally(text)?;
    // Report no ambiguous word if the bars look shifted: the suggested rewrites would turn wrong columns into times.
    spelling::doubt(&parsed).filter(|_| !parsed.history.columns_lost).map_or(Ok(parsed), Err)
}

fn parse_literally(text: &str) -> Result<Parsed<'_>, HistoryError> {
    if text.len() > BYTES_MAX {
        return Err(Problem::TooLong { at_most: BYTES_MAX }.at(1, &text.len().to_string()));
    }
    let Lines { mut lanes, start, is_aligned } = Lines::read(text)?;
    // A client's name on a line of its own suggests a table that was copied cell by cell, and has lost its columns.
    let has_lone_name = lanes.windows(2).any(|pair| pair[0].operations.is_empty() && pair[1].name.is_none());
    lanes.retain(|lane| !lane.operations.is_empty());
    let placed: Vec<_> = lanes.iter().flat_map(|lane| &lane.operations).collect();
    check_counts(&placed)?;
    check_units(&placed)?;
    let mut history = TypedHistory { notation: notation(&lanes, &placed)?, ..TypedHistory::default() };
    history.columns_lost =
        history.notation == HistoryNotation::Bars && !is_aligned && (has_lone_name || seem_shifted(&lanes));
    let clients = name_clients(&lanes, &mut history.clients);
    let only_key = if let [(key, _)] = &start[..] { key } else { ONLY_KEY };
    for (at, label) in labels_with_keys(&placed)?.into_iter().enumerate() {
        history.operations.push(operation(placed[at], label, clients[at], only_key)?);
    }
    check_overlaps(&placed, &clients)?;
    check_initial_values(&history.operations, &placed, &start)?;
    history.start.extend(start.iter().cloned().filter_map(|(key, value)| Some((key, value?))));
    Ok(Parsed { history, lanes, start })
}

fn is_unknown(label: &Label<'_>) -> bool {
    label.value.is_some_and(|value| value.ends_with(['?', '？']))
}

fn check_counts(placed: &[&Placed<'_>]) -> Result<(), HistoryError> {
    let check = |all: &[&Placed<'_>], at_most: usize, problem: Problem| match all.get(at_most) {
        Some(surplus) => Err(problem.at(surplus.start.line, &all.len().to_string())),
        None => Ok(()),
    };
    if placed.is_empty() {
        return Err(Problem::NoOperations.at(1, ""));
    }
    check(placed, OPERATIONS_MAX, Problem::TooManyOperations { at_most: OPERATIONS_MAX })?;
    let unknown: Vec<_> = placed.iter().copied().filter(|placed| is_unknown(&placed.label)).collect();
    check(&unknown, UNKNOWN_READS_MAX, Problem::TooManyUnknown { at_most: UNKNOWN_READS_MAX })
}

/// Times are compared as numbers, so they must share their unit.
fn check_units(placed: &[&Placed<'_>]) -> Result<(), HistoryError> {
    let mut first = None;
    for placed in placed {
        if let Some(other) = placed.units().into_iter().flatten().find(|&unit| *first.get_or_insert(unit) != unit) {
            return Err(Problem::Unexpected.at(placed.start.line, other));
        }
    }
    Ok(())
}

fn notation(lanes: &[Lane<'_>], placed: &[&Placed<'_>]) -> Result<HistoryNotation, HistoryError> {
    let Some(untimed) = placed.iter().find(|placed| !placed.has_times()) else { return Ok(HistoryNotation::Times) };
    if placed.iter().any(|placed| placed.has_times()) || lanes.iter().any(|lane| lane.is_list) {
        return Err(untimed.error(Problem::NoTimes));
    }
    match placed.iter().find(|placed| placed.end.since(0).contains('\t')) {
        Some(after_tab) => Err(after_tab.error(Problem::Tab)),
        None => Ok(HistoryNotation::Bars),
    }
}

/// Whether the bars look misaligned by a copy from a PDF or a web page, which collapses each run of spaces.
fn seem_shifted(lanes: &[Lane<'_>]) -> bool {
    // A gap before a bar shows that spaces survived copying, but indentation that all lines share does not.
    let margin = lanes.iter().filter(|lane| lane.name.is_none()).map(|lane| lane.operations[0].from).min();
    let is_packed = |lane: &Lane<'_>| {
        let mut free = margin.filter(|_| lane.name.is_none()).unwrap_or(lane.start.column());
        lane.operations.iter().all(|placed| placed.from <= std::mem::replace(&mut free, placed.end.column()) + 1)
    };
    let is_typeset =
        |lane: &Lane<'_>| lane.operations.iter().any(|placed| placed.end.since(lane.start.at).contains(LONG_DASHES));
    lanes.len() > 1 && (lanes.iter().all(is_packed) || lanes.iter().any(is_typeset))
}

/// Collects the client names, and returns each operation's client index. An unnamed line gets an unused name.
fn name_clients(lanes: &[Lane<'_>], names: &mut Vec<String>) -> Vec<usize> {
    let is_unused = |name: &String| lanes.iter().all(|lane| lane.name != Some(name));
    let mut unused = (1..=OPERATIONS_MAX).map(|number| format!("C{number}")).filter(is_unused);
    let mut clients = Vec::new();
    for lane in lanes {
        let name = lane.name.map(str::to_owned).or_else(|| unused.next()).unwrap_or_default();
        let client = names.iter().position(|known| *known == name).unwrap_or(names.len());
        if client == names.len() {
            names.push(name);
        }
        clients.extend(lane.operations.iter().map(|_| client));
    }
    clients
}

/// Decides whether compact labels include keys. `Rxy` normally reads the value y from key x. If the history has an
/// append such as `Ax`, it reads the value xy.
fn labels_with_keys<'a>(placed: &[&Placed<'a>]) -> Result<Vec<Label<'a>>, HistoryError> {
    let mut labels: Vec<_> = placed.iter().map(|placed| placed.label.with_key()).collect();
    if let Some(append) = placed.iter().find(|placed| placed.label.is_compact && placed.label.kind == Append) {
        // If labels are read without keys, reject `Ap Wx1` and `Axa Rxa` as ambiguous: their `x` may be meant as a key.
        let has_number = |label: &Label<'_>| label.has_usual_key() && label.value.is_some_and(cannot_be_key);
        if labels.iter().any(has_number) || labels.iter().all(Label::has_usual_key) {
            return Err(append.error(Problem::UnclearKey));
        }
        labels = placed.iter().map(|placed| placed.label).collect();
    }
    let has_keys = labels.iter().any(|label| label.key.is_some() && label.value.is_some());
    let lacks_key = |label: &Label<'_>| has_keys && label.key.is_none() && label.value.is_some();
    match labels.iter().position(|label| lacks_key(label) || label.has_doubtful_value()) {
        Some(at) => Err(placed[at].error(Problem::UnclearKey)),
        None => Ok(labels),
    }
}

fn operation(
    placed: &Placed<'_>,
    label: Label<'_>,
    client: usize,
    only_key: &str,
) -> Result<TypedOperation, HistoryError> {
    let (Placed { from, to, start, .. }, kind, unknown) = (placed.clone(), label.kind, is_unknown(&label));
    let key = start.unquoted(label.key.unwrap_or(only_key))?;
    let value = start.value(label.value.unwrap_or_default())?;
    Err(placed.error(match (kind, label.value, to) {
        (.., Some(to)) if to < from => Problem::EndsBeforeStart,
        (Read, Some(_), None) => Problem::UnansweredRead,
        (Read, None, Some(_)) => Problem::NoValue,
        _ if kind != Read && value.is_none() => Problem::NoValue,
        _ => return Ok(TypedOperation { client, kind, key, value, unknown, from, to, label: label.caption() }),
    }))
}

/// Rejects overlapping operations of one client. They are meant to be sequential, but the search could swap them.
fn check_overlaps(placed: &[&Placed<'_>], clients: &[usize]) -> Result<(), HistoryError> {
    for (at, one) in placed.iter().enumerate() {
        let overlaps = |other: &Placed<'_>| one.from <= other.busy_until() && other.from <= one.busy_until();
        if (0..at).any(|earlier| clients[earlier] == clients[at] && overlaps(placed[earlier])) {
            return Err(one.error(Problem::ClientOverlap));
        }
    }
    Ok(())
}

/// Rejects a read of 0 that no write or initial value explains. Many courses start keys at 0 without stating that in
/// the history.
fn check_initial_values(
    operations: &[TypedOperation],
    placed: &[&Placed<'_>],
    start: &[(String, Option<String>)],
) -> Result<(), HistoryError> {
    let is_zero = |operation: &TypedOperation| operation.value.as_deref() == Some("0");
    for (read, placed) in operations.iter().zip(placed).filter(|(operation, _)| is_zero(operation)) {
        let is_written = operations.iter().any(|other| other.kind != Read && other.key == read.key && is_zero(other));
        if !is_written && start.iter().all(|(key, _)| *key != read.key) {
            return Err(Problem::StartUnknown.at(placed.start.line, &read.key));
        }
    }
    Ok(())
}
