//! Known answers, initial states and exercises.

use std::collections::BTreeSet;

use raft_core::ServerId;
use raft_sim::solve::{
    Answer, Ask, Cell, Impossibility, Outcome, Question, exercises, future, impossible_start, logs_after_each_term,
    parse_rows, playback, solve,
};
use raft_sim::{Scenario, ScenarioFile, scenes};
use serde_json::{Value, json};

fn answer(text: &str) -> Answer {
    solve(&parse_rows(text).unwrap())
}

/// The cases that name a source come from an exam, a lecture or the paper.
#[test]
fn the_cases_have_their_known_answers() {
    let cases: Vec<Value> = include_str!("cases.jsonl").lines().map(|line| line.parse().unwrap()).collect();
    assert_eq!(cases.len(), 36);
    for case in cases {
        let found = json!(answer(case["rows"].as_str().unwrap()));
        for field in ["possible", "winners", "fates"] {
            assert_eq!(found[field], case[field], "{field} of {}", case["name"]);
        }
        assert_eq!(found["reason"]["kind"], case["reason"], "{}", case["name"]);
    }
}

#[test]
fn the_search_names_the_fewest_impossible_rows() {
    let Some(Impossibility::Search { servers }) = answer("- / 1 / 2 2 / 2 4 / 3").reason else { panic!() };
    assert_eq!(servers, [2, 3, 4, 5].map(ServerId));
}

#[test]
fn an_answer_says_when_it_depends_on_terms() {
    assert!(answer("1 / 1 / 2").needs_later_term && !answer("1 / 2 / 2").needs_later_term);
    assert!(answer("1 term 2 / 1 term 2 / 2 term 2").due_to_terms && !answer("1 term 3 / 2 / 3").due_to_terms);
}

#[test]
fn unknown_rows_can_hold_the_entry_that_committed_another() {
    assert_eq!(answer("1 commit 1 / 2 / ? / ? / ?").possible, Some(true));
    assert_eq!(answer("1 commit 1 / 2 / ?").possible, Some(false));
}

#[test]
fn a_deposed_leader_that_still_runs_can_make_an_entry_open() {
    assert_eq!(answer("1 / 1 / - term 2").fates.unwrap(), ["c", "c", ""]);
    let rows = parse_rows("1 / 1 / - leader term 2").unwrap();
    let Answer { fates, history, .. } = solve(&rows);
    assert_eq!(fates.unwrap(), ["o", "o", ""]);
    let history = history.unwrap();
    let lost = future(&rows, &history, Cell { server: ServerId(1), index: 1 }, Outcome::Lost).unwrap();
    assert_eq!(lost[0].to_string(), "Term 2: S3 still leads; writes 1 entry.");
    assert!(playback(&rows, &history, &lost).is_some());
}

#[test]
fn too_many_terms_are_undecided() {
    let row = |first: u32| (first..first + 70).map(|term| format!("{term} ")).collect::<String>();
    assert_eq!(answer(&format!("{} / {} / -", row(1), row(71))), Answer::default());
}

#[test]
fn a_valid_initial_state_can_be_unreachable() {
    let with_commit = |commit_index: u32| {
        let servers = json!([
            {"server": 1, "log": [1, 1, 3], "commit_index": commit_index},
            {"server": 2, "log": [1, 4], "term": 5},
            {"server": 3, "log": [2]},
        ]);
        let scenario: Scenario =
            serde_json::from_value(json!({"servers": 3, "initial": {"servers": servers}})).unwrap();
        scenario.check().unwrap();
        impossible_start(&scenario)
    };
    assert!(with_commit(1).is_some());
    for name in scenes::names() {
        let file: ScenarioFile = serde_json::from_str(scenes::json(name).unwrap()).unwrap();
        assert_eq!(impossible_start(&file.scenario), None, "{name}");
    }
}

#[test]
fn the_logs_after_the_last_term_are_the_rows() {
    let history = answer("1 1 / 1 2 / 1 2").history.unwrap();
    let logs = logs_after_each_term(3, &history);
    assert_eq!((logs.len(), &logs[0][0]), (2, &vec![1, 1]));
    assert_eq!(logs[1], [[1, 1], [1, 2], [1, 2]]);
    assert!(logs_after_each_term(1, &history).is_empty());
}

#[test]
#[ignore = "slow"]
fn exercises_differ_and_have_the_same_traps() {
    check_exercises(20);
}

#[test]
#[ignore = "a long search"]
fn manual_the_exercises_of_a_class_differ_and_have_the_same_traps() {
    check_exercises(200);
}

fn check_exercises(count: usize) {
    let (mut different, mut verdicts) = (BTreeSet::new(), BTreeSet::new());
    for exercise in exercises(7).take(count) {
        let Answer { winners, fates, .. } = solve(&exercise.rows);
        let (winners, fates) = (winners.unwrap(), fates.unwrap());
        let longest = fates.iter().map(String::len).max().unwrap();
        assert_eq!(winners.len(), 3);
        assert!((1..).zip(&fates).any(|(id, row)| row.len() == longest && !winners.contains(&ServerId(id))));
        assert!(['c', 'o', 'd'].iter().all(|&letter| fates.concat().contains(letter)));
        verdicts.insert(solve(&exercise.changed_rows()).possible);
        assert!(different.insert(exercise.rows.into_iter().map(|row| row.log).collect::<BTreeSet<_>>()));
    }
    assert_eq!(verdicts, [Some(false), Some(true)].into());
}

#[test]
fn every_question_has_an_answer() {
    let mut verdicts = BTreeSet::new();
    for Question { ask, rows } in (0..40).map(Question::draw) {
        let answer = solve(&rows);
        if ask == Ask::Possible {
            verdicts.insert(answer.possible);
        } else {
            assert!(['c', 'o', 'd'].iter().all(|&letter| answer.fates.as_ref().unwrap().concat().contains(letter)));
        }
    }
    assert_eq!(verdicts, [Some(false), Some(true)].into());
}
