//! Answers that were worked out manually, and the limits.

use raft_sim::solve::clients::*;
use serde_json::{Value, json};

pub(super) fn cases() -> impl Iterator<Item = Value> {
    include_str!("histories.jsonl").lines().map(|line| serde_json::from_str(line).unwrap())
}

#[test]
fn the_cases_have_their_answers() {
    assert_eq!(cases().count(), 20);
    for case in cases() {
        let text = case["text"].as_str().unwrap();
        assert!(is_history(text), "{text}");
        let answer = json!(solve_history(text).unwrap());
        for (field, expected) in case["expect"].as_object().unwrap() {
            assert_eq!(&answer[field], expected, "{field} of {}", case["name"]);
        }
    }
}

#[test]
fn a_contradiction_names_its_operations_and_its_cause() {
    use ContradictionCause::{AppliedTwice, StaleRead};
    for (name, operations, cause, words) in [
        ("new-then-old", &[0, 2, 3][..], Some(StaleRead), "got \"6\". C3 then read x and got \"5\"."),
        ("from-the-future", &[0], None, "No write or append can have produced that value at that time."),
        ("retried-put-twice", &[0, 1, 2, 4], Some(AppliedTwice), "That value had already been replaced."),
        ("append-twice", &[0, 1], Some(AppliedTwice), "That value has \"k\" 2 times."),
        ("keys-joined-by-time", &[4, 3], Some(StaleRead), "At the start, y is 0. C4 read y and got \"1\"."),
    ] {
        let case = cases().find(|case| case["name"] == name).unwrap();
        let answer = solve_history(case["text"].as_str().unwrap()).unwrap();
        let contradiction = answer.contradiction.unwrap();
        assert_eq!((&contradiction.operations[..], contradiction.cause), (operations, cause), "{name}");
        assert!(answer.sentence.contains(words), "{}", answer.sentence);
    }
}

/// A history of `count` overlapping writes or appends, with the values a, b, c and so on.
fn overlapping(verb: &str, count: usize) -> String {
    ('a'..='z').take(count).map(|letter| format!("{verb}(x,{letter}) 0..9\n")).collect()
}

#[test]
fn a_list_of_outcomes_is_complete_or_marked_as_cut_off() {
    let writes = solve_history(&(overlapping("put", 12) + &"get(x)=? 0..9\n".repeat(4))).unwrap();
    assert_eq!((writes.outcomes.len(), writes.more_outcomes), (OUTCOMES_MAX, true));
    assert!(writes.values.iter().all(|values| values.as_ref().unwrap().len() == 13));
    assert!(writes.sentence.contains("and perhaps others"));

    let five = solve_history(&(overlapping("append", 5) + "get(x)=? 10..11")).unwrap();
    assert_eq!((five.outcomes.len(), five.more_outcomes), (120, false));
    let many = solve_history(&(overlapping("append", 15) + "get(x)=? 10..11")).unwrap();
    assert_eq!((many.linearizable, many.more_outcomes, &many.final_values["x"]), (Some(true), true, &None));
}

#[test]
fn one_read_decides_the_order_of_fifteen_appends() {
    let with_read = |value| solve_history(&format!("{}get(x)={value} 10..11", overlapping("append", 15))).unwrap();
    assert_eq!(json!(with_read("onmlkjihgfedcba").final_values), json!({"x": ["onmlkjihgfedcba"]}));
    assert_eq!(with_read("onmlkjigfedcba").contradiction.unwrap().operations, [7, 15]);
}

#[test]
fn texts_past_the_limits_are_refused() {
    for (text, message) in [
        (overlapping("put", 17), "line 17: found 17 operations; expected at most 16"),
        ("|-Wx1-| ".repeat(160), "line 1: found 160 operations; expected at most 16"),
        ("|-Rx?-| ".repeat(5), "line 1: found 5 reads with `?`; expected at most 4"),
        ("|-Wx1-| ".repeat(1_000_000), "found 8000000 bytes of text; expected at most 8192"),
        ("Wx1 0..99999999999".into(), "line 1: found the time 99999999999; expected 0 to 999999999"),
    ] {
        assert!(is_history(&text));
        assert_eq!(solve_history(&text).unwrap_err().to_string(), message);
    }
}
