//! Generated histories with overlapping and abandoned operations, whose correct verdict is known.

use raft_core::random::draw_between;

use super::tests::{RecordedOperation, brute_force};
use super::*;
use OperationKind::{Append, Read, Write};

#[derive(Clone, Copy, Debug)]
enum Event {
    Ask,
    Apply,
    Answer,
    Abandon,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Outcome {
    Holds,
    Undecided,
    Violated,
}

#[derive(Clone, Copy)]
enum Texts {
    Unique,
    /// Few different texts, including the empty one.
    Repeated,
    /// Unique, and long enough for appends to exceed the limit of a value.
    Long,
}

/// A history of one key. The time of an event is its position.
#[derive(Clone, Debug, Default)]
struct History {
    operations: Vec<RecordedOperation>,
    events: Vec<(Event, usize)>,
    /// Each write or append that took effect, with the value after it.
    values: Vec<(usize, Option<String>)>,
}

impl History {
    /// Runs clients against a single copy of the value, so the history is linearizable by construction. An abandoned
    /// operation takes effect before its client gives up, at any later time, or never.
    fn generate(seed: u64, length: usize, texts: Texts) -> Self {
        let mut draws = 0;
        let mut below = |limit: usize| {
            draws += 1;
            draw_between(0, limit as u64 - 1, &[seed, draws]) as usize
        };
        let mut clients: Vec<Option<(usize, bool)>> = vec![None; 2 + below(5)];
        let (abandon_percent, reports_order) = (5 + below(30), below(2) == 0);
        let (mut history, mut late) = (Self::default(), Vec::new());
        while history.operations.len() < length || clients.iter().any(Option::is_some) {
            let client = below(clients.len());
            let takes_effect = match clients[client] {
                _ if !late.is_empty() && below(12) == 0 => late.swap_remove(below(late.len())),
                None if history.operations.len() == length => continue,
                None => {
                    let number = history.operations.len();
                    let text = match texts {
                        Texts::Unique => format!("<{number}>"),
                        Texts::Repeated => ["a", "b", "c", "ab", ""][below(5)].to_owned(),
                        Texts::Long => format!("<{number}{}>", ".".repeat(below(200))),
                    };
                    clients[client] = Some((history.ask([Write, Append, Read][below(3)], &text), false));
                    continue;
                }
                Some((at, is_applied)) if below(100) < abandon_percent => {
                    history.events.push((Event::Abandon, at));
                    late.extend((!is_applied).then_some(at));
                    clients[client] = None;
                    continue;
                }
                Some((at, true)) => {
                    history.answer(at);
                    clients[client] = None;
                    continue;
                }
                Some((at, false)) => {
                    clients[client] = Some((at, true));
                    at
                }
            };
            history.apply(takes_effect, reports_order);
        }
        // Two more abandoned operations take effect only after the value has been read and overwritten.
        late.retain(|&at| history.operations[at].kind != Read);
        for &at in late.iter().take(2) {
            history.run_alone(Read, reports_order);
            history.run_alone(Write, reports_order);
            history.apply(at, reports_order);
            if below(2) == 0 {
                history.run_alone(Append, reports_order);
            }
            history.run_alone(Read, reports_order);
        }
        history
    }

    /// Lets an operation take effect. With `reports_order`, the checker is notified as it is in a simulated run.
    fn apply(&mut self, at: usize, reports_order: bool) {
        let old = self.values.last().and_then(|(_, value)| value.clone());
        let RecordedOperation { kind, text, .. } = &mut self.operations[at];
        let value = match kind {
            Read => {
                *text = old;
                return;
            }
            Write => text.clone(),
            Append => Some(appended(old.as_deref(), text.as_deref().unwrap())),
        };
        self.values.push((at, value));
        self.events.extend(reports_order.then_some((Event::Apply, at)));
    }

    fn run_alone(&mut self, kind: OperationKind, reports_order: bool) {
        let at = self.ask(kind, &format!("<{}>", self.operations.len()));
        self.apply(at, reports_order);
        self.answer(at);
    }

    /// Adds a request. The text of a read is its result.
    fn ask(&mut self, kind: OperationKind, text: &str) -> usize {
        let (at, asked) = (self.operations.len(), self.events.len() as u64);
        self.operations.push(RecordedOperation { kind, text: Some(text.to_owned()), asked, answered: None });
        self.events.push((Event::Ask, at));
        at
    }

    fn answer(&mut self, at: usize) {
        self.operations[at].answered = Some(self.events.len() as u64);
        self.events.push((Event::Answer, at));
    }

    fn then(mut self, kind: OperationKind, text: &str) -> Self {
        let at = self.ask(kind, text);
        self.answer(at);
        self
    }

    fn then_abandon(mut self, kind: OperationKind, text: &str) -> Self {
        let at = self.ask(kind, text);
        self.events.push((Event::Abandon, at));
        self
    }

    /// Replaces the result of one answered read. `None` if there is no such read, or no replacement for it.
    fn with_result(&self, seed: u64, result: impl Fn(&RecordedOperation) -> Option<String>) -> Option<Self> {
        let is_read = |&at: &usize| self.operations[at].kind == Read && self.operations[at].answered.is_some();
        let reads: Vec<usize> = (0..self.operations.len()).filter(is_read).collect();
        let at = reads[draw_between(0, reads.len().checked_sub(1)? as u64, &[seed]) as usize];
        let mut changed = self.clone();
        changed.operations[at].text = Some(result(&self.operations[at])?);
        Some(changed)
    }

    /// The latest value that every order replaces before the read. Requires unique texts.
    fn stale_value(&self, read: &RecordedOperation) -> Option<String> {
        let precedes = |first: &RecordedOperation, second: &RecordedOperation| {
            first.answered.is_some_and(|answered| answered < second.asked)
        };
        let is_replaced = |old: &RecordedOperation| {
            self.operations.iter().any(|new| new.kind != Read && precedes(old, new) && precedes(new, read))
        };
        self.values.iter().rfind(|(at, _)| is_replaced(&self.operations[*at]))?.1.clone()
    }

    fn check(&self) -> Outcome {
        let (mut checker, mut numbers, mut outcome) = (KeyHistory::new(), Vec::new(), Outcome::Holds);
        for (now, &(event, at)) in (0..).map(Time).zip(&self.events) {
            let RecordedOperation { kind, ref text, .. } = self.operations[at];
            match event {
                Event::Ask => numbers.push(checker.ask(ClientOperation {
                    client: at as u32,
                    sequence: 1,
                    kind,
                    key: String::new(),
                    value: text.clone().filter(|_| kind != Read),
                    asked_us: now,
                    answered_us: None,
                })),
                Event::Apply => checker.apply(numbers[at]),
                Event::Abandon => assert!(checker.end(numbers[at]), "too many abandoned operations"),
                Event::Answer => match checker.answer(numbers[at], now, text.clone()) {
                    Verdict::Ok => {}
                    Verdict::LetGo => outcome = Outcome::Undecided,
                    Verdict::Violated(_) => return Outcome::Violated,
                },
            }
        }
        outcome
    }
}

/// One history in `long_every` starts with 6 to 30 concurrent operations; the others with 3 to 7, which is far faster.
fn check_linearizable_histories(count: u64, long_every: u64) {
    let (mut undecided, mut violated) = (0, Vec::new());
    for seed in 0..count {
        let texts = [Texts::Unique, Texts::Repeated, Texts::Long][seed as usize % 3];
        let length = if seed.is_multiple_of(long_every) { 6 + seed % 25 } else { 3 + seed % 5 };
        match History::generate(seed, length as usize, texts).check() {
            Outcome::Holds => {}
            Outcome::Undecided => undecided += 1,
            Outcome::Violated => violated.push(seed),
        }
    }
    println!("{count} linearizable histories: {} false violations, {undecided} undecided", violated.len());
    assert!(violated.is_empty(), "false violations with the seeds {violated:?}");
    assert!(undecided > 0, "no history reaches the limits of the search");
    assert!(undecided * 10 < count, "{undecided} of {count} are undecided");
}

#[test]
fn linearizable_histories_are_never_reported_as_violated() {
    check_linearizable_histories(4_000, 1);
}

#[test]
#[ignore = "takes minutes"]
fn a_million_linearizable_histories_give_no_false_violation() {
    check_linearizable_histories(1_000_000, 16);
}

fn check_planted_results(result: impl Fn(&History, &RecordedOperation) -> Option<String>) {
    let (mut planted, mut violated) = (0, 0);
    for seed in 0..1_500 {
        let history = History::generate(seed, 6 + seed as usize % 25, Texts::Unique);
        let Some(wrong) = history.with_result(seed, |read| result(&history, read)) else { continue };
        let outcome = wrong.check();
        assert_ne!(outcome, Outcome::Holds, "seed {seed}: {wrong:?}");
        planted += 1;
        violated += u32::from(outcome == Outcome::Violated);
    }
    println!("{violated} of {planted} planted results are reported as violations; the others are undecided");
    assert!(planted > 500 && violated * 3 > planted * 2, "{violated} of {planted}");
}

#[test]
fn a_history_with_one_stale_result_never_holds() {
    check_planted_results(History::stale_value);
}

#[test]
fn a_history_with_one_duplicated_append_never_holds() {
    check_planted_results(|history, read| {
        let value = read.text.as_deref()?;
        let appends = history.operations.iter().filter(|operation| operation.kind == Append);
        let text = appends.filter_map(|append| append.text.as_deref()).find(|text| value.contains(text))?;
        Some(value.replace(text, &text.repeat(2)))
    });
}

#[test]
fn small_histories_with_abandoned_operations_get_the_verdict_of_brute_force() {
    let mut counts = [0; 3];
    for seed in 0..20_000 {
        let texts = [Texts::Unique, Texts::Repeated, Texts::Long][seed as usize % 3];
        let history = History::generate(seed, 2 + seed as usize % 7, texts);
        let any_value = |_: &RecordedOperation| history.values.get(draw_between(0, 3, &[seed, 0]) as usize)?.1.clone();
        let history = history.with_result(seed, any_value).unwrap_or_else(|| history.clone());
        let (outcome, holds) = (history.check(), brute_force(&history.operations));
        assert_ne!(outcome, if holds { Outcome::Violated } else { Outcome::Holds }, "seed {seed}: {history:?}");
        counts[outcome as usize] += 1;
    }
    let [holds, undecided, violated] = counts;
    println!("{holds} hold, {violated} are violated, {undecided} are undecided");
    assert!(holds > 5_000 && violated > 1_000 && undecided < 200, "{counts:?}");
}

/// Abandons an operation, and then makes the search exceed its limits and restart.
fn restarted_after_abandoning(kind: OperationKind, text: &str) -> History {
    let mut history = History::default().then_abandon(kind, text);
    for digit in 1..=8 {
        history = history.then_abandon(Append, &digit.to_string());
    }
    history = history.then(Append, "0").then(Read, "876543210");
    assert_eq!(history.check(), Outcome::Undecided);
    history
}

#[test]
fn an_abandoned_write_may_take_effect_after_the_search_restarts() {
    let history = restarted_after_abandoning(Write, "d").then(Write, "a").then(Read, "d");
    assert_eq!(history.check(), Outcome::Undecided);
}

#[test]
fn an_abandoned_append_that_no_read_shows_may_make_a_later_append_replace_the_value() {
    let history = restarted_after_abandoning(Append, &"d".repeat(VALUE_BYTES_MAX - 1));
    assert_eq!(history.then(Write, "a").then(Append, "b").then(Read, "b").check(), Outcome::Undecided);
}

#[test]
fn a_violation_that_no_abandoned_operation_explains_is_reported_after_the_search_restarts() {
    let history = restarted_after_abandoning(Write, "d").then(Write, "a").then(Append, "b").then(Read, "a");
    assert_eq!(history.check(), Outcome::Violated);
}
