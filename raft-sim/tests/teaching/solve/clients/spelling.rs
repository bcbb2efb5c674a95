//! Words of a history that may not be meant literally.

use raft_sim::solve::Meaning::{self, CaseIgnored, CaseMatters, WithoutProse, WordIsUnset, WordIsValue};
use raft_sim::solve::{SolvedText, solve_text};

fn verdict(text: &str) -> Option<bool> {
    match solve_text(text) {
        SolvedText::History { answer } => answer.linearizable,
        other => panic!("{text}: {other:?}"),
    }
}

#[track_caller]
fn assert_readings(text: &str, expected: &[(&[Meaning], bool)]) {
    let SolvedText::Unclear { readings, .. } = solve_text(text) else { panic!("{text}: {:?}", solve_text(text)) };
    let found: Vec<_> = readings.iter().map(|one| (&one.meanings[..], verdict(&one.text).unwrap())).collect();
    assert_eq!(found, expected, "{text}");
}

#[test]
fn words_that_differ_only_in_case_get_both_readings() {
    for text in [
        "A: put(X,1) 0..1 / B: get(x)=1 2..3",
        "A: put(X,1) 0..1 / B: get(\"x\")=1 2..3",
        "A: put(x,1) 0..1; put(X,2) 2..3; get(x)=2 4..5",
        "start X=5\nget(x)=5 0..1",
        "start y=_\nput(Ä,'a b') 0.. / get(ä)='a b' 2..3 / get(y)=_ 2..3",
        "Client 1: |-WX1-|\nClient 2:          |-Rx1-|",
        "put(x,Foo) 0..1; get(x)=foo 2..3",
        "append(x,p) 0..1; append(x,Q) 2..3; get(x)=pq 4..5",
        "op,start,end\nWX1,0,1\nRx1,2,3",
    ] {
        assert_readings(text, &[(&[CaseIgnored], true), (&[CaseMatters], false)]);
    }
    assert_readings("put(X,1) 0..1; get(x)=_ 2..3", &[(&[CaseIgnored], false), (&[CaseMatters], true)]);
    // Ignoring case is not offered here, because it would give one key two initial values.
    assert_readings("start x=1 X=2\nget(x)=1 0..1", &[(&[CaseMatters], true)]);
}

#[test]
fn a_read_of_a_word_like_undefined_gets_both_readings() {
    for word in ["undefined", "Undefined", "nothing", "NotFound", "not_found", "NaN", "-1", "404", "不存在"] {
        let text = format!("A: get(x)={word} 0..1 / B: put(x,u) 2..3");
        assert_readings(&text, &[(&[WordIsUnset], true), (&[WordIsValue], false)]);
    }
    assert_readings("put(x,1) 0..1; get(x)=undefined 2..3", &[(&[WordIsUnset], false), (&[WordIsValue], false)]);
}

#[test]
fn two_ambiguities_give_all_combined_readings() {
    assert_readings(
        "get(x)=undefined 0..1; put(X,1) 2..3; get(x)=1 4..5",
        &[
            (&[CaseIgnored, WordIsUnset], true),
            (&[CaseIgnored, WordIsValue], false),
            (&[CaseMatters, WordIsUnset], false),
            (&[CaseMatters, WordIsValue], false),
        ],
    );
    assert_readings(
        "Two clients share one small store.\nA: put(X,1) 0..1 / B: get(x)=1 2..3",
        &[(&[WithoutProse, CaseIgnored], true), (&[WithoutProse, CaseMatters], false)],
    );
}

#[test]
fn words_that_are_quoted_or_were_stored_are_literal() {
    for (text, expected) in [
        ("put('X',1) 0..1; get('x')=1 2..3", Some(false)),
        ("get(x)='undefined' 0..1", Some(false)),
        ("put(X,1) 0..1; get(X)=7 2..3", Some(false)),
        ("put(x,a) 0..1; put(x,A) 2..3; get(x)=a 4..5", Some(false)),
        ("put(x,undefined) 0..1; get(x)=undefined 2..3", Some(true)),
        ("start x=-1\nget(x)=-1 0..1", Some(true)),
        ("append(x,n) 0..1; append(x,a) 2..3; get(x)=na 4..5", Some(true)),
        // These bars look misaligned by copying. A rewritten text would have wrong times, so none is offered.
        ("|-WX1-|\n|-Rx1-|", None),
    ] {
        assert_eq!(verdict(text), expected, "{text}");
    }
}
