//! Compares the linearizability solver with a brute-force search over every order.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raft_sim::OperationKind::{Append, Read, Write};
use raft_sim::solve::clients::*;

use crate::solve::dice;

/// A list up to this length must be complete. The solver may cut off a longer one, but must then say so.
const SHORT_LIST_MAX: usize = 50;

type Values = Vec<Option<String>>;

/// A store after some operations.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    done: u32,
    store: BTreeMap<String, String>,
    /// The results of the unknown reads, by position.
    results: BTreeMap<usize, Option<String>>,
}

/// Tries orders of a history. Operations in the bit mask `ignored` are optional, and their results are not checked.
struct Judge<'a> {
    history: &'a TypedHistory,
    ignored: u32,
}

impl Judge<'_> {
    fn start(&self) -> Run {
        Run { done: 0, store: self.history.start.clone(), results: BTreeMap::new() }
    }

    fn step(&self, run: &Run, at: usize) -> Option<Run> {
        let TypedOperation { kind, key, value, unknown, from, to, .. } = &self.history.operations[at];
        for (other_at, other) in self.history.operations.iter().enumerate() {
            let is_too_late = run.done >> other_at & 1 == 1 && (other_at == at || to.is_some_and(|to| to < other.from));
            let is_too_early = self.is_due(run, other_at) && other.to < Some(*from);
            if is_too_late || is_too_early {
                return None;
            }
        }
        let mut next = Run { done: run.done | 1 << at, ..run.clone() };
        match kind {
            Write => next.store.extend([(key.clone(), value.clone()?)]),
            Append => next.store.entry(key.clone()).or_default().push_str(value.as_ref()?),
            Read if self.ignored >> at & 1 == 1 => return None,
            Read if *unknown => next.results.extend([(at, run.store.get(key).cloned())]),
            Read => return (run.store.get(key) == value.as_ref()).then_some(next),
        }
        Some(next)
    }

    fn is_due(&self, run: &Run, at: usize) -> bool {
        (run.done | self.ignored) >> at & 1 == 0 && self.history.operations[at].to.is_some()
    }

    fn is_complete(&self, run: &Run) -> bool {
        !(0..self.history.operations.len()).any(|at| self.is_due(run, at))
    }

    fn complete_runs(&self) -> Vec<Run> {
        let (mut runs, mut complete) = (BTreeSet::from([self.start()]), Vec::new());
        let count = self.history.operations.len();
        while !runs.is_empty() {
            complete.extend(runs.iter().filter(|run| self.is_complete(run)).cloned());
            runs = runs.iter().flat_map(|run| (0..count).filter_map(move |at| self.step(run, at))).collect();
        }
        complete
    }
}

fn sorted<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    items.collect::<BTreeSet<_>>().into_iter().collect()
}

fn check(history: &TypedHistory, answer: &HistoryAnswer, text: &str) {
    let judge = Judge { history, ignored: 0 };
    let runs = judge.complete_runs();
    assert_eq!(answer.linearizable, Some(!runs.is_empty()), "{text}");
    if runs.is_empty() {
        return check_contradiction(history, &answer.contradiction.as_ref().unwrap().operations, text);
    }
    let results = |run: &Run| run.results.values().cloned().collect::<Values>();
    let outcomes = sorted(runs.iter().map(results));
    assert_eq!(answer.outcomes, outcomes[..answer.outcomes.len()], "{text}");
    let is_long = outcomes.len() > SHORT_LIST_MAX;
    assert!(if answer.more_outcomes { is_long } else { answer.outcomes == outcomes }, "{text}");
    for (at, outcome) in answer.outcomes.iter().enumerate() {
        let run = answer.orders[at].iter().try_fold(judge.start(), |run, &at| judge.step(&run, at));
        assert!(run.is_some_and(|run| judge.is_complete(&run) && results(&run) == *outcome), "{text}");
    }
    let agrees = |listed: &Option<Values>, all: Values| {
        listed.as_ref().map_or(all.len() > SHORT_LIST_MAX, |listed| *listed == all)
    };
    for at in 0..outcomes[0].len() {
        assert!(agrees(&answer.values[at], sorted(outcomes.iter().map(|outcome| outcome[at].clone()))), "{text}");
    }
    for key in sorted(history.operations.iter().map(|operation| &operation.key)) {
        let values = sorted(runs.iter().map(|run| run.store.get(key).cloned()));
        assert!(agrees(&answer.final_values[key], values), "{text}");
    }
}

/// Checks that the named operations cannot be linearized, and that every smaller set of reads can.
fn check_contradiction(history: &TypedHistory, named: &[usize], text: &str) {
    let has_order = |ignored| !Judge { history, ignored }.complete_runs().is_empty();
    let named: u32 = named.iter().map(|at| 1 << at).sum();
    assert!(!has_order(!named), "{text}");
    let reads: u32 = history.operations.iter().zip(0..).map(|(it, at)| u32::from(it.kind == Read) << at).sum();
    let is_smaller = |set: &u32| set & !reads == 0 && set.count_ones() + 1 == (named & reads).count_ones();
    assert!((1..reads).filter(is_smaller).all(|set| has_order(reads & !set)), "{text}");
}

/// Up to seven operations with equal times, repeated texts, missing answers, and reads of recent values.
fn random_history(seed: u64) -> TypedHistory {
    let mut below = dice(seed);
    let (keys, kinds, length) = (1 + below(4) / 3, 3 + 2 * below(2), 2 + below(8));
    let mut history = TypedHistory::default();
    history.start.extend((below(2) == 0).then(|| ("x".to_owned(), "a".to_owned())));
    let mut held = [vec![history.start.get("x").cloned()], vec![None]];
    for client in 0..3 + below(5) {
        let (key, kind) = (below(keys), [Write, Read, Read, Append, Append][below(kinds)]);
        let (held, text) = (&mut held[key], ["a", "b", "c", "ab"][below(4)]);
        let recent = held[held.len().saturating_sub(1 + below(5) / 2)].clone();
        let unknown = kind == Read && client % 2 == 0 && below(2) == 0;
        match kind {
            Write => held.push(Some(text.to_owned())),
            Append => held.push(Some(recent.clone().unwrap_or_default() + text)),
            Read => {}
        }
        let value = if kind == Read { recent.filter(|_| !unknown) } else { Some(text.to_owned()) };
        let from = (client + below(3)) as u32;
        let to = (kind == Read || below(5) > 0).then(|| from + below(if kind == Read { 3 } else { length }) as u32);
        let key = ["x", "y"][key].to_owned();
        history.operations.push(TypedOperation { client, kind, key, value, unknown, from, to, label: String::new() });
    }
    history
}

fn compare(seeds: Range<u64>) {
    let (mut contradictions, mut cut) = (0, 0);
    for seed in seeds.clone() {
        let history = random_history(seed);
        let start = history.start.iter().map(|(key, value)| format!("start {key}={value}\n"));
        let text: String = start.chain(history.operations.iter().map(|operation| format!("{operation}\n"))).collect();
        let answer = solve_history(&text).unwrap();
        check(&history, &answer, &text);
        contradictions += usize::from(answer.contradiction.is_some());
        cut += usize::from(answer.more_outcomes);
    }
    println!("{contradictions} are not linearizable; {cut} lists of outcomes are cut");
    assert!(contradictions * 10 > seeds.clone().count() && cut * 1_000 < seeds.count());
}

#[test]
#[ignore = "slow"]
fn random_histories_agree_with_brute_force() {
    compare(0..3_000);
}

#[test]
#[ignore = "100,000 histories"]
fn manual_many_random_histories_agree_with_brute_force() {
    compare(0..100_000);
}

#[test]
fn questions_differ_and_have_right_answers() {
    let questions: Vec<_> = (0..30).map(HistoryQuestion::draw).collect();
    assert_eq!(sorted(questions.iter().map(|question| &question.text)).len(), 30);
    let verdicts = sorted(questions.iter().step_by(2).map(|question| question.answer.linearizable));
    assert_eq!(verdicts, [Some(false), Some(true)]);
    for HistoryQuestion { ask, text, answer, choices } in &questions {
        assert_eq!(text.contains('?'), *ask == HistoryAsk::Values);
        check(&solve_history(text).unwrap().history, answer, text);
        for choice in choices {
            let is_possible = answer.outcomes.contains(&vec![Some(choice.value.clone())]);
            assert_eq!(choice.answer.linearizable, Some(is_possible), "{text}");
        }
    }
}
