//! Link settings and leases, as the page reads them.
#![allow(clippy::unwrap_used, clippy::float_arithmetic)]

use wasm_bindgen_test::wasm_bindgen_test;

use crate::Playground;
use crate::tests::{number, object};

const FLAP: &str = r#"{"kind":"flap","from":1,"to":2,"up_us":1000,"down_us":3600000000}"#;

fn two_servers() -> Playground {
    Playground::new(object(r#"{"servers":2}"#)).unwrap()
}

#[wasm_bindgen_test]
fn a_link_has_the_options_of_the_run_until_its_direction_is_set() {
    let mut playground = two_servers();
    let set = r#"{"kind":"set_link","from":1,"to":2,"delay_us_min":3,"delay_us_max":4,"delay_tail_us":5,
        "loss_ppm":6,"duplicate_ppm":7,"in_order":true}"#;
    playground.apply(object(set)).unwrap();
    assert_eq!(playground.links(), [[1, 2, 3, 4, 5, 6, 7, 1, 0, 0], [2, 1, 15_000, 25_000, 0, 0, 0, 0, 0, 0]].concat());
    assert_eq!(number(&playground.options().unwrap(), "delay_us_min"), 15_000.0);
}

#[wasm_bindgen_test]
fn a_link_flaps_until_it_is_cut_restored_partitioned_or_healed() {
    for (input, flap) in [
        (r#"{"kind":"cut","from":2,"to":1}"#, [1_000, 3_600_000_000]),
        (r#"{"kind":"cut","from":1,"to":2}"#, [0, 0]),
        (r#"{"kind":"uncut","from":1,"to":2}"#, [0, 0]),
        (r#"{"kind":"partition","groups":[[1],[2]]}"#, [0, 0]),
        (r#"{"kind":"heal"}"#, [0, 0]),
    ] {
        let mut playground = two_servers();
        playground.apply(object(FLAP)).unwrap();
        playground.apply(object(input)).unwrap();
        assert_eq!(playground.links()[8..10], flap, "{input}");
    }
}

#[wasm_bindgen_test]
fn settings_and_the_input_count_follow_the_current_moment() {
    let mut playground = two_servers();
    playground.step();
    let time_us = playground.time_us();
    playground.apply(object(FLAP)).unwrap();
    playground.advance(1e6.into(), None).unwrap();
    for (time_us, events, expected) in [(1e6, 0.0, (1, 1_000)), (time_us, 0.0, (0, 0)), (time_us, 1.0, (1, 1_000))] {
        playground.seek(time_us.into(), Some(events.into())).unwrap();
        assert_eq!((playground.input_count(), playground.links()[8]), expected);
    }
}

#[wasm_bindgen_test]
fn only_a_leader_with_recent_answers_holds_a_lease() {
    let scenario = r#"{"servers":2,"options":{"check_quorum":true,"lease_reads":true}}"#;
    let mut playground = Playground::new(object(scenario)).unwrap();
    playground.advance(3e6.into(), None).unwrap();
    let leader = number(&playground.groups().unwrap(), "0.leader") as u32;
    let until = playground.lease_until(leader.into()).unwrap();
    assert!(until > 3e6);
    assert_eq!([0, 3 - leader, 3].map(|other| playground.lease_until(other.into()).unwrap()), [0.0; 3]);
    playground.advance(1e6.into(), None).unwrap();
    assert!(playground.lease_until(leader.into()).unwrap() > 4e6, "heartbeats renew it");

    playground.seek(3e6.into(), None).unwrap();
    assert_eq!(playground.lease_until(leader.into()).unwrap(), until, "in the past");
    playground.apply(object(&format!(r#"{{"kind":"pause","server":{leader}}}"#))).unwrap();
    playground.advance((until - 3e6).into(), None).unwrap();
    assert_eq!(playground.lease_until(leader.into()).unwrap(), 0.0, "it expires in the new branch");
}
