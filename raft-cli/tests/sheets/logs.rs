//! Checks the answer key of the log exercises by trying every sequence of elections and AppendEntries. Leaders write
//! only the entries that occur in the exercise.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use super::{Parts, numbers, sheets};

/// A log with one hexadecimal digit per entry's term: 0x112 is `1 1 2`.
type Log = u64;
type Logs = [Log; 5];

fn log_of(terms: &[usize]) -> Log {
    terms.iter().fold(0, |log, &term| log * 16 + term as Log)
}

const fn length(log: Log) -> usize {
    (Log::BITS - log.leading_zeros()).div_ceil(4) as usize
}

const fn prefix(log: Log, index: usize) -> Log {
    log >> (4 * length(log).saturating_sub(index))
}

const fn has(log: Log, entry: Log) -> bool {
    prefix(log, length(entry)) == entry
}

fn grants(voter: Log, candidate: Log) -> bool {
    (voter % 16, length(voter)) <= (candidate % 16, length(candidate))
}

fn wins(voters: &[Log], candidate: Log) -> bool {
    voters.iter().filter(|&&voter| grants(voter, candidate)).count() >= 3
}

fn sorted(mut logs: Logs) -> Logs {
    logs.sort_unstable();
    logs
}

/// Calls `add` with each state that results when the leader sends a prefix of its log to one follower.
fn deliveries(logs: Logs, leader: Log, mut add: impl FnMut(Logs)) {
    for sent in (1..=length(leader)).map(|index| prefix(leader, index)) {
        for follower in (0..5).filter(|&follower| !has(logs[follower], sent)) {
            let mut next = logs;
            next[follower] = sent;
            add(sorted(next));
        }
    }
}

/// All sets of logs reachable from `states` by elections and replication, without new entries. Leaders need no
/// tracking: one that has replicated could still win an election, so any server that could win may replicate next.
fn futures(mut states: HashSet<Logs>) -> HashSet<Logs> {
    let mut open = Vec::from_iter(states.clone());
    while let Some(logs) = open.pop() {
        for leader in logs.into_iter().filter(|&log| wins(&logs, log)) {
            deliveries(logs, leader, |next| open.extend(states.insert(next).then_some(next)));
        }
    }
    states
}

fn is_possible(goal: Logs) -> bool {
    let entries: BTreeSet<Log> =
        goal.iter().flat_map(|&log| (1..=length(log)).map(move |at| prefix(log, at))).collect();
    let mut states = HashSet::from([[0; 5]]);
    for term in 1..=goal.iter().map(|log| log % 16).max().unwrap() {
        let elected = states.iter().flat_map(|&logs| logs.map(|log| (logs, log)));
        let mut led: HashSet<(Logs, Log)> = elected.filter(|(logs, leader)| wins(logs, *leader)).collect();
        let mut open = Vec::from_iter(led.clone());
        while let Some((mut logs, leader)) = open.pop() {
            states.insert(logs);
            let mut add = |next| open.extend(led.insert(next).then_some(next));
            deliveries(logs, leader, |next| add((next, leader)));
            let longer = leader * 16 + term;
            if entries.contains(&longer) {
                *logs.iter_mut().find(|log| **log == leader).unwrap() = longer;
                add((sorted(logs), longer));
            }
        }
        // `goal`'s entries up to this term must exist by now, as no later leader can write them. Discard other states.
        let past = || entries.iter().filter(|&entry| entry % 16 <= term);
        states.retain(|logs| past().all(|&entry| logs.iter().any(|&log| has(log, entry))));
    }
    futures(states).contains(&sorted(goal))
}

/// Replays answer key lines like "Term 3: S1 wins with S2 and S4; writes 2 entries; sends up to index 4 to S2."
fn replay(mut logs: Logs, lines: &[String]) -> Logs {
    let mut previous = logs.iter().map(|log| log % 16).max().unwrap();
    for line in lines.iter().take_while(|line| line.starts_with("Term ")) {
        let clauses: Vec<Vec<usize>> = line.split(';').map(numbers).collect();
        let (term, leader) = (clauses[0][0] as Log, clauses[0][1] - 1);
        let voters: Vec<Log> = (0..5).filter(|at| clauses[0][1..].contains(&(at + 1))).map(|at| logs[at]).collect();
        assert!(term > previous && wins(&voters, logs[leader]), "{line}");
        previous = term;
        for _ in 0..clauses[1].first().copied().unwrap_or(0) {
            logs[leader] = logs[leader] * 16 + term;
        }
        for clause in &clauses[2..] {
            let sent = prefix(logs[leader], clause[0]);
            for follower in &clause[1..] {
                assert!(!has(logs[follower - 1], sent), "{line}");
                logs[follower - 1] = sent;
            }
        }
    }
    logs
}

fn mark_winners(logs: Logs, question: &str, answer: &[String]) -> usize {
    let running: Vec<usize> = (1..=5).filter(|server| !numbers(question).contains(server)).collect();
    let mut winners = Vec::new();
    for (at, &candidate) in running.iter().enumerate() {
        let mut voters = running.clone();
        voters.retain(|voter| grants(logs[voter - 1], logs[candidate - 1]));
        assert_eq!(numbers(answer[1 + at].split(';').next().unwrap())[1..], voters);
        winners.extend((voters.len() >= 3).then_some(candidate));
    }
    assert_eq!(numbers(&answer[0]), winners, "{logs:x?}");
    winners.len()
}

fn mark_fates(logs: Logs, answer: &[String]) {
    let futures = futures([sorted(logs)].into());
    let leaders: BTreeSet<Log> =
        futures.iter().flat_map(|logs| logs.iter().copied().filter(move |&log| wins(logs, log))).collect();
    let (grid, bound, reasons) = (&answer[2..7], &answer[7], &answer[8..]);
    let able: Vec<usize> = (1..=5).filter(|server| leaders.contains(&logs[server - 1])).collect();
    assert_eq!(numbers(bound.split_once("can win").unwrap().0), able, "{logs:x?}");
    let lowest = log_of(&numbers(bound.split(['[', ']']).nth(1).unwrap()));
    assert!(futures.iter().all(|logs| logs.iter().filter(|&&log| grants(lowest, log)).count() >= able.len()));
    for (log, row) in logs.into_iter().zip(grid) {
        assert_eq!(grants(lowest, log), leaders.contains(&log), "{bound}");
        for index in 1..=length(log) {
            let entry = prefix(log, index);
            let fate = match leaders.iter().filter(|&&leader| has(leader, entry)).count() {
                0 => "doomed",
                count if count == leaders.len() => "certain",
                _ => "open",
            };
            assert!(row.split_whitespace().nth(index).unwrap().ends_with(&fate[..1]), "{logs:x?}: {entry:x}");
            mark_reason(logs, entry, fate, reasons);
        }
    }
}

fn mark_reason(logs: Logs, entry: Log, fate: &str, reasons: &[String]) {
    let covers = |line: &String| match numbers(line.split(':').next().unwrap())[..] {
        [first @ last, term] | [first, last, term] => {
            term as Log == entry % 16 && (first..=last).contains(&length(entry))
        }
        _ => false,
    };
    let at = reasons.iter().position(covers).unwrap();
    let (_, reason) = reasons[at].split_once(fate).unwrap();
    if fate != "open" {
        return;
    }
    let (kept, lost) = reason.split_once("or deleted").unwrap();
    for (clause, survives) in [(kept, true), (lost, false)] {
        let is_right = match numbers(clause)[..] {
            [leader] => wins(&logs, logs[leader - 1]) && has(logs[leader - 1], entry) == survives,
            _ => replay(logs, &reasons[at + 1..]).iter().all(|&log| has(log, entry) == survives),
        };
        assert!(is_right, "{logs:x?}: {}", reasons[at]);
    }
}

/// `question` replaces one server's log, and asks whether Raft can produce the result. Checks the printed `answer`, and
/// returns which kind of answer it is.
fn mark_change(mut logs: Logs, question: &str, answer: &[String]) -> &'static str {
    let change = numbers(question);
    logs[change[0] - 1] = log_of(&change[1..]);
    assert_eq!(answer[0].starts_with("Possible"), is_possible(logs), "{logs:x?}");
    if answer[0].starts_with("Possible") {
        assert_eq!(replay([0; 5], &answer[1..]), logs);
        "possible"
    } else if answer.concat().contains("votes") {
        "too few votes"
    } else {
        "conflict"
    }
}

fn mark_sheet((questions, key): &(Parts, Parts)) -> [String; 2] {
    let rows = questions[0].last_chunk::<5>().unwrap();
    let logs = rows.each_ref().map(|row| log_of(&numbers(row)[1..]));
    mark_fates(logs, &key[2]);
    let winners = mark_winners(logs, &questions[1][0], &key[1]);
    [format!("{winners} can win"), mark_change(logs, &questions[3][0], &key[3]).to_owned()]
}

/// Checks the answer keys of `count` exercises, and counts how often each kind of answer occurs.
pub(super) fn mark(count: usize, flags: &str) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for sheet in sheets(count, flags) {
        assert!(!sheet.1[2].concat().contains("several elections"));
        for kind in mark_sheet(&sheet) {
            *counts.entry(kind).or_default() += 1;
        }
    }
    counts
}

#[test]
#[ignore = "slow"]
fn the_key_agrees_with_all_elections() {
    mark(2, "--kinds logs");
}

#[test]
#[ignore = "slow"]
fn the_key_is_right_and_its_answers_vary() {
    let kinds: Vec<String> = mark(12, "--seed 7 --kinds logs").into_keys().collect();
    assert_eq!(kinds, ["1 can win", "2 can win", "3 can win", "4 can win", "conflict", "possible", "too few votes"]);
}

#[test]
#[ignore = "slow"]
fn the_key_shows_the_elections_if_an_entry_takes_several_to_decide() {
    let sheet = &sheets(13, "--seed 7")[12];
    assert!(sheet.1[2].concat().contains("several elections"));
    mark_sheet(sheet);
}
