//! `raft-sim solve --exercises`. Checkers that share no code with the solver verify the printed answer keys.

mod history;
mod logs;
mod server;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::support::{assert_contains, raft_sim};

/// The text before part (a), followed by each lettered part. Each is a list of items, with wrapped lines joined.
type Parts = Vec<Vec<String>>;

fn print(arguments: &str) -> String {
    let done = raft_sim(&format!("solve --exercises {arguments}"), "");
    assert_eq!(done.code, Some(0), "{}", done.err);
    done.out
}

fn numbers(text: &str) -> Vec<usize> {
    text.split(|sign: char| !sign.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

fn parts(text: &str) -> Parts {
    let mut parts: Parts = vec![Vec::new()];
    for line in text.lines().skip(1).filter(|line| !line.is_empty()) {
        assert!(line.len() <= 80, "{line}");
        let letter = format!("({}) ", char::from(b'a' + parts.len() as u8 - 1));
        if let Some(start) = line.strip_prefix(&letter) {
            parts.push(vec![start.to_owned()]);
        } else if let Some(more) = line.strip_prefix("     ") {
            parts.last_mut().unwrap().last_mut().unwrap().push_str(more);
        } else {
            parts.last_mut().unwrap().push(line.trim_start().to_owned());
        }
    }
    parts
}

/// Prints `count` exercises, and returns the questions and the answer key of each.
fn sheets(count: usize, flags: &str) -> Vec<(Parts, Parts)> {
    let text = print(&format!("{count} {flags}"));
    let (questions, key) = text.split_once("Answer key").unwrap();
    let questions: Vec<Parts> = questions.split("Exercise ").skip(1).map(parts).collect();
    let keys: Vec<Parts> = key.split("\nAnswer ").skip(1).map(parts).collect();
    assert_eq!((questions.iter().collect::<BTreeSet<_>>().len(), keys.len()), (count, count));
    questions.into_iter().zip(keys).collect()
}

#[test]
#[ignore = "slow"]
fn a_sheet_of_all_kinds_has_nine_parts_and_defines_its_terms() {
    let (questions, key) = &sheets(1, "--kinds all")[0];
    assert_eq!((questions[1..].len(), key[1..].len()), (9, 9));
    for definition in ["Certain: ", "Open: ", "Doomed: ", "is linearizable if", "Wx1 writes", "\"matchIndex N\" means"]
    {
        assert_contains(&questions.concat().join(" "), definition);
    }
}

#[test]
#[ignore = "slow"]
fn a_question_depends_on_the_seed_but_not_on_the_count_or_the_other_kinds() {
    let first = |flags: &str| -> serde_json::Map<String, Value> {
        serde_json::from_str(print(&format!("{flags} --json")).lines().next().unwrap()).unwrap()
    };
    let all = first("2 --kinds server,logs,history,logs");
    for (kind, field) in [("logs", "rows"), ("history", "histories"), ("server", "server")] {
        assert_eq!(first(&format!("1 --kinds {kind}"))[field], all[field]);
        assert_ne!(first(&format!("1 --kinds {kind} --seed 1"))[field], all[field]);
    }
}

#[test]
fn kinds_must_be_known_and_need_exercises() {
    for (arguments, message) in [
        ("--exercises 1 --kinds votes", "possible values"),
        ("1/1/1 --kinds logs", "cannot be used with"),
        ("--kinds logs", "--exercises"),
    ] {
        let done = raft_sim(&format!("solve {arguments}"), "");
        assert_eq!(done.code, Some(2));
        assert_contains(&done.err, message);
    }
}

#[test]
#[ignore = "takes a minute"]
fn manual_the_keys_of_a_class_are_right() {
    println!("logs: {:?}", logs::mark(60, "--seed 7 --kinds logs"));
    history::mark(60);
    server::mark(60);
}
