//! Explains in English why each entry of an exercise is certain to survive, open or doomed.

use raft_core::ServerId;
use raft_sim_world::internal::index_of;

use crate::solve::logs::{Log, all_logs, id, rank, shared};
use crate::solve::reason::{cell, listed, quoted};
use crate::solve::{Answer, Exercise, Outcome, Row, future, solve};

/// Paragraphs that prove for every entry whether it survives. Empty unless the logs are possible and all known.
#[must_use]
pub fn fate_reasons(Exercise { rows, .. }: &Exercise) -> Vec<String> {
    let answer = solve(rows);
    let (Some(logs), Some(fates)) = (all_logs(rows), &answer.fates) else { return Vec::new() };
    let proof = Proof { rows, logs: &logs, answer: &answer };
    let mut paragraphs = Vec::from_iter(proof.losers());
    let mut spans = spans(&logs);
    spans.sort_by_key(|span| (span.first, logs[span.server][span.first - 1]));
    for span in spans {
        let name = span.name(&logs);
        match fates[span.server].as_bytes()[span.first - 1] {
            b'c' => paragraphs.push(format!("{name}: certain. In every log that can win.")),
            b'd' => paragraphs.push(format!("{name}: doomed. In no log that can win.")),
            _ => paragraphs.extend(proof.both_futures(&span)),
        }
    }
    paragraphs
}

/// Consecutive entries of one term that are on the same servers. They survive or are lost together.
struct Span {
    /// The first server that holds the entries.
    server: usize,
    first: usize,
    last: usize,
}

impl Span {
    fn name(&self, logs: &[Log]) -> String {
        let Self { server, first, last } = *self;
        let entries = if first == last { format!("Entry {first}") } else { format!("Entries {first} to {last}") };
        format!("{entries} of term {}", logs[server][first - 1])
    }
}

fn spans(logs: &[Log]) -> Vec<Span> {
    let mut spans = Vec::new();
    for (server, log) in logs.iter().enumerate() {
        let covered = logs[..server].iter().map(|earlier| shared(earlier, log)).max().unwrap_or(0);
        let mut first = covered + 1;
        for last in covered + 1..=log.len() {
            if logs.iter().any(|other| shared(other, log) == last) || log[last] != log[last - 1] {
                spans.push(Span { server, first, last });
                first = last + 1;
            }
        }
    }
    spans
}

struct Proof<'a> {
    rows: &'a [Row],
    logs: &'a [Log],
    answer: &'a Answer,
}

impl Proof<'_> {
    /// Explains why some logs can never win an election, even after leaders have truncated their followers.
    fn losers(&self) -> Option<String> {
        let able = &self.answer.future_leaders;
        let losers: Vec<ServerId> = (0..self.logs.len()).map(id).filter(|server| !able.contains(server)).collect();
        let logs: Vec<&Log> = able.iter().map(|&server| &self.logs[index_of(server)]).collect();
        let fork = logs.iter().map(|log| shared(log, logs[0])).min()?;
        let lowest = logs.iter().map(|log| log.get(..=fork).unwrap_or(log)).min_by_key(|log| rank(log))?;
        (!losers.is_empty()).then(|| {
            format!(
                "The logs of {} can win, now or later. They agree up to index {fork}, so no leader makes one of them \
                 less up-to-date than {}. This majority therefore always refuses the present {} of {}.",
                listed(able),
                quoted(&lowest.to_vec()),
                if losers.len() == 1 { "log" } else { "logs" },
                listed(&losers),
            )
        })
    }

    /// Explains an entry that may survive or be lost, by naming a next leader that keeps it and one that deletes it. If
    /// an outcome takes several elections, lists their terms.
    fn both_futures(&self, span: &Span) -> Vec<String> {
        let prefix = &self.logs[span.server][..span.last];
        let mut terms = Vec::new();
        let [kept, lost] = [Outcome::Survives, Outcome::Lost].map(|outcome| {
            let has_span = |server: ServerId| self.logs[index_of(server)].starts_with(prefix);
            let mut winners = self.answer.winners.iter().flatten();
            if let Some(winner) = winners.find(|&&winner| has_span(winner) == (outcome == Outcome::Survives)) {
                return format!("by {winner} as the next leader");
            }
            let history = self.answer.history.as_deref().unwrap_or_default();
            terms.extend(future(self.rows, history, cell(span.server, span.last), outcome).unwrap_or_default());
            "only after several elections".to_owned()
        });
        let sentence = format!("{}: open. Can be committed {kept}, or deleted {lost}.", span.name(self.logs));
        std::iter::once(sentence).chain(terms.iter().map(ToString::to_string)).collect()
    }
}
