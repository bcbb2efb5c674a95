//! Tests the search classes. Their results in WebAssembly must equal those of a native build.
#![allow(clippy::unwrap_used, clippy::panic, clippy::float_arithmetic)]

use js_sys::{Function, RangeError, Reflect, TypeError, Uint8Array};
use raft_sim::Scenario;
use raft_sim::explore::{Bounds, Exhaustive, SmallWorld};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;

use crate::explore::{Everything, Explorer};
use crate::tests::{get, message, number, object, text};

/// The numbers of visited and distinct states at depths 6 to 8 in a native build, from docs/measurements.md.
const STATES: [(f64, f64); 3] = [(1_938.0, 1_009.0), (9_195.0, 4_485.0), (43_607.0, 19_852.0)];

#[wasm_bindgen_test]
fn the_exhaustive_search_has_the_native_state_counts() {
    let mut everything = Everything::new(&object(r#"{ "servers": 3, "terms": 3, "writes": 1, "depth": 8 }"#)).unwrap();
    let mut levels = Vec::new();
    let last = loop {
        let progress = everything.go_on(8.0, None).unwrap();
        if number(&progress, "beyond.0") == 0.0 {
            levels.push((number(&progress, "all"), number(&progress, "unique")));
        }
        if !get(&progress, "ended").is_null() {
            break progress;
        }
    };
    assert_eq!((levels.len(), &levels[5..]), (8, STATES.as_slice()));
    assert_eq!((text(&get(&last, "ended")), number(&last, "depth")), ("depth".into(), 8.0));
    assert!(get(&last, "property").is_null() && everything.story().unwrap().is_null());
    assert!(number(&last, "bytes") > 19_852.0 * 8.0);
}

#[wasm_bindgen_test]
fn the_exhaustive_search_finds_the_native_counterexample() {
    let bounds = r#"{ "rules_off": ["votes_of_this_term_only"], "terms": 2, "writes": 0, "depth": 12 }"#;
    let mut everything = Everything::new(&object(bounds)).unwrap();
    let mut progress = everything.go_on(1.0, None).unwrap();
    while get(&progress, "ended").is_null() {
        progress = everything.go_on(16.0, None).unwrap();
    }
    assert_eq!(text(&get(&progress, "ended")), "violation");
    assert_eq!((text(&get(&progress, "property")), number(&progress, "depth")), ("Election Safety".into(), 6.0));
    let story = everything.story().unwrap();

    let rules = [raft_core::Rule::VotesOfThisTermOnly];
    let mut native = Exhaustive::new(SmallWorld { terms: 2, writes: 0, ..SmallWorld::new(3, &rules) }).unwrap();
    let shrunk = (0..12).find_map(|_| native.deepen()).unwrap();
    let found = shrunk.counterexample().unwrap().unwrap();
    let bytes = Uint8Array::new(&get(&story, "bytes")).to_vec();
    assert_eq!(Scenario::from_bytes(&bytes).unwrap(), found.scenario);
    let last_step = crate::write::to_js(&shrunk.actions[6].sentence()).unwrap();
    assert_eq!((number(&story, "steps.length"), text(&get(&story, "steps.6"))), (7.0, text(&last_step)));
}

/// Runs `work` while `performance.now()` returns the JavaScript expression `time_ms`, in which `n` counts the calls.
fn with_clock<T>(time_ms: &str, work: impl FnOnce() -> T) -> T {
    let performance = web_sys::window().unwrap().performance().unwrap();
    let now = Function::new_no_args(&format!("let n = 0; return () => (n += 1, {time_ms})")).call0(&JsValue::NULL);
    Reflect::set(&performance, &"now".into(), &now.unwrap()).unwrap();
    let result = work();
    Reflect::delete_property(&performance, &"now".into()).unwrap();
    result
}

const ALL_CHUNKS: f64 = 1e9;

#[wasm_bindgen_test]
fn a_call_ends_with_the_first_chunk_after_its_time() {
    let states_after = |chunks: f64, max_ms: Option<f64>| {
        let mut everything = Everything::new(&object(r#"{ "terms": 3, "writes": 1, "depth": 8 }"#)).unwrap();
        let mut progress = everything.go_on(ALL_CHUNKS, None).unwrap();
        while number(&progress, "depth") < 7.0 {
            assert!(get(&progress, "ended").is_null(), "the search ended early: {}", text(&progress));
            progress = everything.go_on(ALL_CHUNKS, None).unwrap();
        }
        number(&with_clock("10 * n", || everything.go_on(chunks, max_ms)).unwrap(), "beyond.0")
    };
    assert_eq!(states_after(ALL_CHUNKS, Some(25.0)), 3.0 * 256.0, "each chunk takes 10 ms");
    assert_eq!(states_after(ALL_CHUNKS, Some(0.0)), 256.0, "every call makes progress");
    assert_eq!(states_after(2.0, Some(1_000.0)), 2.0 * 256.0);
}

#[wasm_bindgen_test]
fn the_clock_changes_the_number_of_calls_and_no_result() {
    let search = || {
        let bounds = r#"{ "rules_off": ["votes_of_this_term_only"], "terms": 2, "writes": 0, "depth": 12 }"#;
        let mut everything = Everything::new(&object(bounds)).unwrap();
        let (mut calls, mut results) = (0, Vec::new());
        loop {
            let progress = everything.go_on(ALL_CHUNKS, Some(100.0)).unwrap();
            calls += 1;
            let has_ended = !get(&progress, "ended").is_null();
            if has_ended || number(&progress, "beyond.0") == 0.0 {
                results.push(text(&progress));
            }
            if has_ended {
                results.push(text(&everything.story().unwrap()));
                return (calls, results);
            }
        }
    };
    let (fewest_calls, expected) = with_clock("0", search);
    assert_eq!(fewest_calls, 7, "a clock that stands still leaves one call for each of the story's seven steps");
    for clock in ["1000 * n", "1000 * (n % 3)", "NaN"] {
        let (calls, results) = with_clock(clock, search);
        assert!(calls > fewest_calls, "{calls} calls with the clock {clock}");
        assert_eq!(results, expected, "with the clock {clock}");
    }
}

#[wasm_bindgen_test]
fn invalid_bounds_are_refused_with_their_field() {
    let refused = |json: &str| -> JsValue { Everything::new(&object(json)).map(drop).unwrap_err() };
    for (json, why) in [
        (r#"{ "servers": 5 }"#, "servers is 5; expected 1 to 4"),
        (r#"{ "terms": 3, "writes": 6 }"#, "writes is 6; expected 0 to 5"),
        (r#"{ "memory": 160000001 }"#, "memory is 160000001; expected at most 160000000"),
    ] {
        let error = refused(json);
        assert!(error.is_instance_of::<RangeError>());
        assert_eq!(message(&error), why);
    }
    let error = refused(r#"{ "step": 1 }"#);
    assert!(error.is_instance_of::<TypeError>());
    assert!(message(&error).starts_with("step is no known field; expected one of servers"), "{}", message(&error));
    assert_eq!(Bounds::default().memory, 100_000_000, "the default is within the limit");
}

#[wasm_bindgen_test]
fn an_invalid_goal_is_refused_with_its_position() {
    let refusal = |json: &str| get(&Explorer::new(&object(json)).map(drop).unwrap_err(), "refusal");
    let fields = |refusal: JsValue| ["kind", "at"].map(|name| text(&get(&refusal, name)));
    assert_eq!(fields(refusal(r#"{ "goal": "leaders > x" }"#)), ["invalid_goal", "11"]);
    assert_eq!(fields(refusal(r#"{ "goal": "leaders = 0" }"#)), ["invalid_goal", "null"]);
    assert_eq!(text(&get(&refusal(r#"{ "servers": 99 }"#), "kind")), "invalid");
}
