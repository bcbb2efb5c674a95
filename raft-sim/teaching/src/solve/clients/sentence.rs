//! The answer for a history in English.

use raft_sim_world::OperationKind;
use raft_sim_world::internal::describe_with_names;

use super::answer::HistoryAnswer;
use super::outcomes::replay;

/// With more alternatives than this, a sentence gives only their number.
const LISTED_MAX: usize = 8;
const COLUMNS_LOST: &str = "No verdict. The bars seem to have lost their columns in copying. \
    Restore them with spaces, or give times. If they are right, add the line `aligned`.";

impl HistoryAnswer {
    /// Explains the verdict in English, by the contradiction or by the first linearization. Empty without a verdict.
    #[must_use]
    pub fn reason(&self) -> String {
        let Some(contradiction) = &self.contradiction else {
            let order = self.orders.first().filter(|order| !order.is_empty());
            return order.map(|order| format!("One order: {}.", self.order_in_words(order))).unwrap_or_default();
        };
        let start = contradiction.start.as_ref().zip(contradiction.facts.last());
        let start = start.map(|(value, read)| format!("At the start, {} is {value}. ", read.key)).unwrap_or_default();
        let facts = describe_with_names(&contradiction.facts, &|client| self.history.clients[client as usize].clone());
        format!("{start}{facts}No order of the operations explains this read.")
    }

    /// One of [`orders`](Self::orders) in English, with the value of each read.
    #[must_use]
    pub fn order_in_words(&self, order: &[usize]) -> String {
        let step = |&at: &usize| {
            let operation = &self.history.operations[at];
            let (client, key) = (&self.history.clients[operation.client], &operation.key);
            match (operation.kind, replay(&self.history, order, at)) {
                (OperationKind::Write, _) => format!("{client} writes {key}={}", shown(&operation.value)),
                (OperationKind::Append, _) => format!("{client} appends {} to {key}", shown(&operation.value)),
                (OperationKind::Read, Some(value)) => format!("{client} reads {key}={value}"),
                (OperationKind::Read, None) => format!("{client} finds {key} unset"),
            }
        };
        order.iter().map(step).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn verdict(&self) -> String {
        match self.linearizable {
            None if self.history.columns_lost => COLUMNS_LOST.to_owned(),
            None => "Undecided. The search found neither an order nor a contradiction within its limit.".to_owned(),
            Some(false) => format!("Not linearizable. {}", self.reason()),
            Some(true) => format!("Linearizable.{}{}", self.outcomes_in_words(), self.end_in_words()),
        }
    }

    fn outcomes_in_words(&self) -> String {
        let (reads, results) = match self.values.len() {
            0 => return String::new(),
            1 => ("read", "values"),
            _ => ("reads", "combinations of values"),
        };
        let together = |outcome: &Vec<Option<String>>| outcome.iter().map(shown).collect::<Vec<_>>().join(" and ");
        let listed = alternatives(&self.outcomes.iter().map(together).collect::<Vec<_>>(), results);
        let more = if self.more_outcomes { ", and perhaps others" } else { "" };
        format!(" The {reads} can return {listed}{more}.")
    }

    fn end_in_words(&self) -> String {
        let of_key = |(key, values): (&String, &Option<Vec<Option<String>>>)| {
            let values: Vec<_> = values.as_ref()?.iter().map(shown).collect();
            Some(format!("{key} is {}", alternatives(&values, "values")))
        };
        let keys: Vec<_> = self.final_values.iter().filter_map(of_key).collect();
        if keys.is_empty() { String::new() } else { format!(" At the end, {}.", keys.join("; ")) }
    }
}

fn shown(value: &Option<String>) -> String {
    value.as_deref().unwrap_or("unset").to_owned()
}

fn alternatives(items: &[String], plural: &str) -> String {
    match items {
        _ if items.len() > LISTED_MAX => format!("one of {} {plural}", items.len()),
        [first, second] if !first.contains(' ') => format!("{first} or {second}"),
        [others @ .., last] if !others.is_empty() => format!("{}, or {last}", others.join(", ")),
        _ => items.concat(),
    }
}
