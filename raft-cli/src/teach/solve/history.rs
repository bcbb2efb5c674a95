//! Prints the answer of `raft-sim solve` for a history of client operations.

use std::io::Write;

use raft_sim::solve::clients::{HistoryAnswer, HistoryNotation};

use crate::shared::error::Error;
use crate::shared::output_file::OutputFile;
use crate::{Verdict, write_line};

/// An example order of the operations is printed for at most this many outcomes (possible results of the reads).
const ORDERS_MAX: usize = 16;

pub(super) fn write(
    answer: &HistoryAnswer,
    is_json: bool,
    scenario: Option<OutputFile>,
    out: &mut impl Write,
) -> Result<Verdict, Error> {
    if is_json {
        write_line(out, answer)?;
    } else {
        write!(out, "{}", text(answer))?;
    }
    let printed = out.flush();
    if let Some(file) = scenario {
        file.skip("only logs have a scenario");
    }
    match answer.linearizable {
        Some(true) => Ok(Verdict::Holds),
        Some(false) => Ok(Verdict::Fails),
        None => {
            printed?;
            Err(Error::Scenario("the history has no verdict".into()))
        }
    }
}

/// Formats the parsed history, the verdict, and the valid orders of the operations.
fn text(answer: &HistoryAnswer) -> String {
    let parts = [reading(answer), vec![answer.sentence.clone()], orders(answer)];
    let paragraphs: Vec<_> = parts.iter().filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n")).collect();
    paragraphs.join("\n\n") + "\n"
}

/// Formats the parsed history with explicit times, so that the user can check how it was understood.
fn reading(HistoryAnswer { history, .. }: &HistoryAnswer) -> Vec<String> {
    let mut lines = Vec::new();
    if history.notation == HistoryNotation::Bars {
        lines.push("# The times are the columns of the bars.".to_owned());
    }
    lines.extend(history.start.iter().map(|(key, value)| format!("start {key}={value}")));
    for (client, name) in history.clients.iter().enumerate() {
        let operations = history.operations.iter().filter(|operation| operation.client == client);
        lines.push(format!("{name}: {}", operations.map(ToString::to_string).collect::<Vec<_>>().join("; ")));
    }
    lines
}

fn orders(answer: &HistoryAnswer) -> Vec<String> {
    if answer.orders.iter().all(Vec::is_empty) {
        return Vec::new();
    }
    if answer.values.is_empty() {
        return vec![answer.reason()];
    }
    let mut lines = vec!["One order for each outcome:".to_owned()];
    for (outcome, order) in answer.outcomes.iter().zip(&answer.orders).take(ORDERS_MAX) {
        lines.push(format!("  {}: {}", joined(outcome, " and "), answer.order_in_words(order)));
    }
    if answer.outcomes.len() > ORDERS_MAX {
        lines.push(format!("  and {} more, which --json lists", answer.outcomes.len() - ORDERS_MAX));
        let reads = answer.history.operations.iter().filter(|operation| operation.unknown);
        for (read, values) in reads.zip(&answer.values) {
            let client = &answer.history.clients[read.client];
            lines.extend(values.iter().map(|values| format!("{client}: {read} can return {}", joined(values, ", "))));
        }
    }
    lines
}

fn joined(values: &[Option<String>], separator: &str) -> String {
    values.iter().map(|value| value.as_deref().unwrap_or("unset")).collect::<Vec<_>>().join(separator)
}
