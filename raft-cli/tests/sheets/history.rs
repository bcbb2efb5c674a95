//! Checks the answer key of the history exercises by trying every order of the operations.

use std::collections::BTreeSet;

use super::{numbers, sheets};

#[derive(Clone)]
struct Bar {
    client: usize,
    writes: bool,
    value: usize,
    from: usize,
    to: usize,
}

fn bars(part: &[String], unknown: usize) -> Vec<Bar> {
    let mut bars = Vec::new();
    for line in part.iter().map(|line| line.replace('?', &unknown.to_string())) {
        let ends: Vec<usize> = line.match_indices('|').map(|(column, _)| column).collect();
        for &[from, to] in ends.as_chunks().0 {
            let label = &line[from..to];
            bars.push(Bar {
                client: numbers(&line)[0],
                writes: label.contains('W'),
                value: numbers(label)[0],
                from,
                to,
            });
        }
    }
    assert_eq!((bars.len(), part[1].as_str()), (6, "start x=0"));
    bars
}

/// Every valid order of the operations from the value `x`, worded as in the answer key.
fn orders(bars: &[Bar], x: usize) -> Vec<String> {
    let mut found = Vec::new();
    for (at, bar) in bars.iter().enumerate() {
        if bars.iter().all(|other| other.to >= bar.from) && (bar.writes || bar.value == x) {
            let step = format!("C{} {} x={}", bar.client, if bar.writes { "writes" } else { "reads" }, bar.value);
            let rest = [&bars[..at], &bars[at + 1..]].concat();
            found.extend(orders(&rest, bar.value).iter().map(|later| format!("{step}, {later}")));
            found.extend(rest.is_empty().then_some(step));
        }
    }
    found
}

/// Checks the answer key's reason, and returns whether the history is linearizable.
fn judge(bars: &[Bar], reason: &str) -> bool {
    let orders = orders(bars, 0);
    assert_eq!(orders.is_empty(), reason.contains("No order"), "{reason}");
    assert!(orders.is_empty() || orders.iter().any(|order| reason.contains(order)), "{reason}");
    !orders.is_empty()
}

pub(super) fn mark(count: usize) {
    let (mut verdicts, mut answers) = (BTreeSet::new(), BTreeSet::new());
    for (questions, key) in sheets(count, "--seed 7 --kinds history") {
        let verdict = judge(&bars(&questions[1], 0), &key[1][1]);
        assert_eq!(key[1][0], if verdict { "Linearizable." } else { "Not linearizable." });
        let values: Vec<usize> = (0..4).filter(|&x| judge(&bars(&questions[2], x), &key[2][1 + x])).collect();
        assert_eq!(numbers(&key[2][0]), values, "{questions:#?}");
        verdicts.insert(verdict);
        answers.insert(values);
    }
    assert!(verdicts.len() == 2 && answers.len() >= 3, "{verdicts:?} {answers:?}");
}

#[test]
#[ignore = "slow"]
fn the_key_agrees_with_all_orders() {
    mark(20);
}
