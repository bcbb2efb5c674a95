//! Generates a random linearizability question from a seed.

use raft_sim_world::internal::Rng;
use serde::Serialize;

use super::answer::{HistoryAnswer, solve_history};

const CLIENTS: usize = 3;
const WRITES: usize = 3;
const OPERATIONS: usize = 6;
/// The minimum number of columns between the ends of any two bars, so that every overlap is easy to see.
const STEP: usize = 3;
const BAR_MIN: usize = "|-Wx1-|".len();
const COLUMNS_MAX: usize = 52;

/// The kind of question about a history.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HistoryAsk {
    /// Whether the history is linearizable.
    Linearizable,
    /// Which values the read with `?` can return.
    Values,
}

/// A value to choose for the unknown read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HistoryChoice {
    /// The value.
    pub value: String,
    /// The solver's answer for the history in which the read returns this value.
    pub answer: HistoryAnswer,
}

/// A question about three writes and three reads of three clients.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HistoryQuestion {
    /// The kind of question.
    pub ask: HistoryAsk,
    /// The history, as bars.
    pub text: String,
    /// The answer for that text.
    pub answer: HistoryAnswer,
    /// The choices for the unknown read: the initial value and each written value. Empty unless `ask` is `Values`.
    pub choices: Vec<HistoryChoice>,
}

impl HistoryQuestion {
    /// Generates a question in which one read limits what another can return. With an odd seed it asks which values a
    /// read can return, and otherwise whether the history is linearizable.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let ask = [HistoryAsk::Linearizable, HistoryAsk::Values][(seed % 2) as usize];
        let mut rng = Rng::of_run(seed, 2, 0);
        let is_linearizable = rng.below(2) == 0;
        loop {
            if let Some(question) = Self::attempt(ask, is_linearizable, &mut rng) {
                return question;
            }
        }
    }

    /// Like [`Self::draw`], but permutes the written values at random. Otherwise they rise with time, and a student
    /// could guess that the read returns one of the two highest.
    #[must_use]
    pub fn draw_shuffled(seed: u64) -> Self {
        let question = Self::draw(seed);
        let text = shuffle_values(&question.text, &mut Rng::of_run(seed, 2, 1));
        let choices = if question.ask == HistoryAsk::Values { choices_in(&text) } else { Some(Vec::new()) };
        match (solve_history(&text), choices) {
            (Ok(answer), Some(choices)) => Self { ask: question.ask, text, answer, choices },
            _ => question,
        }
    }

    fn attempt(ask: HistoryAsk, is_linearizable: bool, rng: &mut Rng) -> Option<Self> {
        let text = random_bars(rng)?;
        let answer = solve_history(&text).ok().filter(|answer| answer.outcomes.len() >= 2)?;
        let choices = choices_in(&text)?;
        let needs_two_reads = |choice: &&HistoryChoice| choice.answer.contradiction.iter().any(|it| it.size().0 > 1);
        let tempting = choices.iter().find(needs_two_reads)?;
        if ask == HistoryAsk::Values {
            return Some(Self { ask, text, answer, choices });
        }
        // For a linearizable history, choose the oldest possible value, because it looks most like a stale read.
        let oldest = choices.iter().find(|choice| choice.answer.linearizable == Some(true))?;
        let HistoryChoice { value, answer } = if is_linearizable { oldest } else { tempting }.clone();
        Some(Self { ask, text: text.replace('?', &value), answer, choices: Vec::new() })
    }
}

fn choices_in(text: &str) -> Option<Vec<HistoryChoice>> {
    let choice = |value: usize| {
        let value = value.to_string();
        Some(HistoryChoice { answer: solve_history(&text.replace('?', &value)).ok()?, value })
    };
    (0..=WRITES).map(choice).collect()
}

/// Permutes the values in a history's text. Every digit is a value, except in a client's name.
fn shuffle_values(text: &str, rng: &mut Rng) -> String {
    let mut left: Vec<char> = ('0'..).take(WRITES + 1).collect();
    let names = [(); WRITES + 1].map(|()| left.swap_remove(rng.below(left.len())));
    let previous = std::iter::once(' ').chain(text.chars());
    let rename = |(sign, previous): (char, char)| match sign.to_digit(10) {
        Some(value) if previous != 'C' => names[value as usize],
        _ => sign,
    };
    text.chars().zip(previous).map(rename).collect()
}

/// Generates the operations' labels in request order. The writes count from 1, and the last read has `?`.
fn random_labels(rng: &mut Rng) -> Vec<String> {
    let (mut labels, mut writes) = (Vec::new(), 0);
    for at in 0..OPERATIONS {
        labels.push(if rng.below(OPERATIONS - at) < WRITES - writes {
            writes += 1;
            format!("Wx{writes}")
        } else if at - writes + 1 == OPERATIONS - WRITES {
            "Rx?".to_owned()
        } else {
            format!("Rx{}", rng.below(WRITES.min(writes + 1) + 1))
        });
    }
    labels
}

/// Generates a random history as bars. Returns `None` if a client stays idle, or the text is too wide.
fn random_bars(rng: &mut Rng) -> Option<String> {
    let mut labels = random_labels(rng).into_iter();
    let mut lines: Vec<_> = (1..=CLIENTS).map(|client| format!("C{client}: ")).collect();
    let mut open = [const { None::<String> }; CLIENTS];
    let mut column = lines[0].len();
    while labels.len() > 0 || open.iter().any(Option::is_some) {
        let client = rng.below(CLIENTS);
        let line = &mut lines[client];
        if let Some(label) = open[client].take() {
            column = column.max(line.len() + BAR_MIN - 1);
            *line += &format!("|{label:-^inner$}|", inner = column - line.len() - 1);
        } else {
            let Some(label) = labels.next() else { continue };
            open[client] = Some(label);
            *line = format!("{line:column$}");
        }
        column += STEP;
    }
    let fits = lines.iter().all(|line| line.ends_with('|') && line.len() <= COLUMNS_MAX);
    fits.then(|| format!("start x=0\n{}", lines.join("\n")))
}
