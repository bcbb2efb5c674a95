//! Checks that `small_result.rs` and `write.rs` produce the same JavaScript values, for each lazily loaded module.
#![allow(clippy::unwrap_used)]

use js_sys::{Function, RangeError};
use raft_sim::figure::{self, Tag};
use raft_sim::lesson::laboratory::{Summary, TimeoutRange};
use raft_sim::lesson::{Definition, Lesson};
use raft_sim::recording::{Options, Recorder};
use raft_sim::solve::drill::Game;
use raft_sim::solve::{Question, solve_text};
use raft_sim::{Moment, Scenario, World, scenes};
use serde::Serialize;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;

use crate::small_result::small_result;
use crate::state::findings::{RecordedViolationView, VerdictView};
use crate::tests::text;
use crate::write::to_js;

/// JSON that also shows what `JSON.stringify` hides or refuses: `undefined`, a `BigInt`, a `Map` and a typed array.
fn exact_text(value: &JsValue) -> String {
    let body = "
        const isPlain = (it) => it === null || [Object, Array, String, Number, Boolean].includes(it?.constructor);
        return JSON.stringify(value, (_, it) => (isPlain(it) ? it : `<${it?.constructor.name}>`));";
    text(&Function::new_with_args("value", body).call1(&JsValue::NULL, value).unwrap())
}

#[track_caller]
fn assert_writers_agree(value: &impl Serialize) {
    assert_eq!(exact_text(&small_result(value).unwrap()), exact_text(&to_js(value).unwrap()));
}

fn scene(name: &str) -> Scenario {
    serde_json::from_str(scenes::json(name).unwrap()).unwrap()
}

fn recorder_of(file: &str) -> Recorder {
    let mut recorder = Recorder::new(Options::default());
    recorder.push(file.as_bytes()).unwrap();
    while !recorder.finish().unwrap() {}
    recorder
}

#[wasm_bindgen_test]
fn the_writers_agree_on_the_findings_of_a_trace() {
    let (mut world, header) = World::traced(scene("figure-8-without-rule")).unwrap();
    world.advance(10_000_000, u64::MAX);
    let lines: Vec<String> = world.take_trace().iter().map(|line| line.to_json() + "\n").collect();
    let recorder = recorder_of(&format!("{}\n{}", header.to_json(), lines.concat()));
    let recording = recorder.recording();

    assert!(!recording.violations().is_empty());
    for found in recording.violations() {
        assert_writers_agree(&RecordedViolationView::of(found, recording));
    }
    assert_writers_agree(&Vec::from_iter(recorder.verdicts().iter().map(VerdictView::of)));
    assert_writers_agree(&(recorder.harm(), recording.source(1), recording.source(u32::MAX)));
}

#[wasm_bindgen_test]
fn the_writers_agree_on_the_leaderships_of_a_log() {
    let lines = [
        ("30.200", "7a01c4e2b9d3f580 became leader at term 5"),
        ("31.700", "3be6f0912cd47a18 became candidate at term 6"),
        ("31.710", "7a01c4e2b9d3f580 became follower at term 6"),
        ("31.720", "3be6f0912cd47a18 became leader at term 6"),
    ];
    let etcd_line = |(seconds, message)| {
        format!(r#"{{"level":"info","ts":"2025-06-10T02:14:{seconds}Z","caller":"raft/raft.go:1","msg":"{message}"}}"#)
    };
    let recorder = recorder_of(&lines.map(etcd_line).join("\n"));
    assert_writers_agree(recorder.leadership_table().unwrap());
}

#[wasm_bindgen_test]
fn the_writers_agree_on_a_lesson_and_the_laboratory() {
    let mut read_scene = |name: &str| match name {
        "terms.json" => Ok(include_str!("../../lessons/terms/terms.json").to_owned()),
        _ => Ok(include_str!("../../lessons/terms/first-election.json").to_owned()),
    };
    let definition = Definition::parse(include_str!("../../lessons/terms/terms.lesson.md"), &mut read_scene);
    let lesson = Lesson::new(definition.unwrap()).unwrap();
    assert_writers_agree(&lesson.definition().outline());
    for step in 0..3 {
        let plan = lesson.plan(step).unwrap();
        assert_writers_agree(&(plan, lesson.scene(step).unwrap()));
        assert_writers_agree(&lesson.judge(step, &plan.scenario, &[], plan.start.time_us).unwrap());
    }
    assert_writers_agree(&lesson.advise(0, &[], Moment { time_us: 0, events: 0 }).unwrap());
    assert_writers_agree(&lesson.select("99").unwrap_err());

    assert_writers_agree(&TimeoutRange::new(150, 300).unwrap().scenario(1));
    assert_writers_agree(&Summary::of([Some(200_000), None].into_iter()));
}

#[wasm_bindgen_test]
fn the_writers_agree_on_figures() {
    for attributes in [
        [("controls", "wall"), ("servers", "5")],
        [("controls", "timeout:150..300"), ("view", "timers")],
        [("do", "elect S1; start; write x=1"), ("view", "sequence")],
        [("scenario", "figure-8"), ("controls", "steps rule:commit_only_own_term_by_count")],
    ] {
        let mut tag = Tag::new(&attributes);
        if let ("scenario", name) = attributes[0] {
            tag.scenario = Some(scene(name));
        }
        let mut figure = figure::Figure::new(&tag).unwrap();
        assert_writers_agree(&(figure.outline(), figure.moment()));
        figure.go_to_telling_moment();
        assert_writers_agree(&figure.moment());
    }
    assert_writers_agree(&figure::Figure::new(&Tag::new(&[("view", "none")])).err().unwrap());
}

#[wasm_bindgen_test]
fn the_writers_agree_on_the_solver() {
    assert_writers_agree(&solve_text("S1: 1 1 2\nS2: 1 1\nS3: 1 3"));
    for seed in 0..3 {
        assert_writers_agree(&(Question::draw(seed), Game::draw(seed)));
    }
}

#[wasm_bindgen_test]
fn an_integer_that_javascript_would_round_is_refused() {
    assert_writers_agree(&((1_u64 << 53) - 1));
    assert!(small_result(&(1_u64 << 53)).unwrap_err().is_instance_of::<RangeError>());
}
