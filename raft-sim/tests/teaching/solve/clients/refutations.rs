//! Checks that the order of operations in an explanation of non-linearizability agrees with the typed times.

use raft_sim::solve::clients::solve_history;

use crate::solve::dice;

/// An operation of a test history. Each has its own client, named `C` plus the operation's index.
struct Operation {
    call: String,
    from: usize,
    to: usize,
}

/// A random history in which one long operation overlaps several short ones.
fn draw(seed: u64) -> Vec<Operation> {
    let mut roll = dice(seed);
    let (change, results) = [("put", ["0", "0", "1", "2"]), ("append", ["0", "12", "10", "120"])][roll(2)];
    let operation = |at: usize| {
        let call = if at < 3 { format!("{change}(x,{at})") } else { format!("get(x)={}", results[roll(4)]) };
        let (from, length) = if at == 0 { (0, 10 + roll(15)) } else { (roll(10 + 4 * at), 1 + roll(5)) };
        Operation { call, from, to: from + length }
    };
    (0..6).map(operation).collect()
}

fn check(reason: &str, operations: &[Operation]) {
    let (mut told, mut ended): (Vec<&Operation>, Vec<&Operation>) = (Vec::new(), Vec::new());
    let mut answered: Vec<&Operation> = Vec::new();
    for sentence in reason.split(". ") {
        if let Some(claim) = sentence.strip_prefix("The earlier read shows that x=") {
            let (old, new) = claim.trim_end_matches(" began").split_once(" took effect before x=").unwrap();
            let write = told.iter().find(|one| one.call == format!("put(x,{new})")).unwrap();
            assert!(told.iter().any(|one| one.call == format!("get(x)={old}") && one.to < write.from), "{reason}");
        }
        let Some((client, words)) = sentence.strip_prefix('C').and_then(|rest| rest.split_once(' ')) else { continue };
        let operation = &operations[client.parse::<usize>().unwrap()];
        if words.starts_with("got the answer") {
            answered.push(operation);
            continue;
        }
        assert!(answered.drain(..).all(|one| one.to < operation.from), "{reason}");
        if words.starts_with("then") {
            assert!(ended.iter().all(|one| one.to < operation.from), "{reason}");
        } else if let Some(previous) = told.last() {
            assert!(previous.from <= operation.to && operation.from <= previous.to, "{reason}");
        }
        told.push(operation);
        if !words.contains("started") {
            ended.push(operation);
        }
    }
    assert!(!told.is_empty(), "{reason}");
}

#[test]
#[ignore = "slow"]
fn a_refutation_lists_the_operations_in_their_true_order() {
    let mut ordered_by_a_read = 0;
    for seed in 0..1500 {
        let operations = draw(seed);
        let line = |(at, Operation { call, from, to }): (usize, &Operation)| format!("C{at}: {call} {from}..{to}\n");
        let answer = solve_history(&operations.iter().enumerate().map(line).collect::<String>()).unwrap();
        if answer.linearizable == Some(false) {
            check(&format!("Seed {seed}. {}", answer.reason()), &operations);
            ordered_by_a_read += usize::from(answer.reason().contains("The earlier read shows"));
        }
    }
    assert!(ordered_by_a_read > 0);
}
