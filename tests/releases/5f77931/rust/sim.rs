//! Uses what this release added to raft-sim, with the features `lesson` and `trace`.

use raft_core::{ServerId, Term};
use raft_sim::explore::{Expression, Replay};
use raft_sim::format::value::ValueTree;
use raft_sim::lesson::laboratory::{Summary, TimeoutRange};
use raft_sim::lesson::{Code, Definition, Lesson, Work};
use raft_sim::recording::{Options, Recorder};
use raft_sim::trace::{Format, LoadOptions, Loader, OrderedCheck};
use raft_sim::{
    Expectation, ExpectationStatus, History, Input, Mark, Moment, Property, Scenario, ScenarioFile, Subject, World,
    scenes,
};

type Outcome = Result<(), Box<dyn std::error::Error>>;

const TWO_LEADERS: &str = include_str!("../traces/hashicorp.violated.jsonl");

#[test]
fn scenes_run_and_expectations_are_judged() -> Outcome {
    assert!(scenes::names().any(|name| name == "leader-dies"));
    let mut file: ScenarioFile = serde_json::from_str(scenes::json("leader-dies").ok_or("no such scene")?)?;
    file.expect = vec![
        Expectation::new(None, "elections >= 1"),
        Expectation::new(Some(0), "servers = 99"),
        Expectation::new(Some(60_000_000), "leaders = 1"),
    ];
    file.check()?;
    assert!(matches!(ValueTree::of(&file.scenario), Ok(ValueTree::Fields(_))));
    let mut world = World::new(file.scenario.clone())?;
    world.run_until(Moment::end_of(3_000_000));
    let found: Vec<_> = file.judge(&world)?.iter().map(|result| result.status).collect();
    assert_eq!(found, [ExpectationStatus::Met, ExpectationStatus::Failed, ExpectationStatus::NotReached]);
    Ok(())
}

#[test]
fn a_history_has_marks_and_origins_and_can_be_replayed() -> Outcome {
    let mut history = History::new(Scenario::default())?;
    history.advance(1_000_000, u64::MAX);
    history.apply(Input::Propose { value: "x=1".into(), server: None })?;
    history.advance(500_000, u64::MAX);
    assert!(history.marks().iter().any(|mark| mark.kind == Mark::Input && mark.manual));
    assert!(history.commit_count() > 0);
    assert!(history.origin(Subject::Term(ServerId(1))).is_some());

    let mut replay = Replay::new(history.world().scenario())?;
    replay.advance_to(history.moment(), u64::MAX);
    assert!(replay.holds(&Expression::parse("all(S: S.value('x') = '1')").unwrap()));
    Ok(())
}

#[test]
fn a_trace_is_loaded_checked_in_order_and_viewed() -> Outcome {
    let mut loader = Loader::new(LoadOptions { keep_text: true, ..LoadOptions::default() });
    loader.start_file()?;
    loader.push(TWO_LEADERS.as_bytes())?;
    let trace = loader.finish()?.finish()?;
    assert_eq!((trace.format, trace.findings[0].violation.property), (Format::RaftTrace, Property::ElectionSafety));

    let mut lines = TWO_LEADERS.lines().map(str::as_bytes);
    let mut check = OrderedCheck::new(lines.next().ok_or("no header")?)?;
    for line in lines {
        check.push_line(line)?;
    }
    assert_eq!(check.findings()[0].violation.property, Property::ElectionSafety);

    let mut recorder = Recorder::new(Options::default());
    recorder.push(TWO_LEADERS.as_bytes())?;
    while !recorder.finish()? {}
    let recording = recorder.recording_mut();
    recording.step();
    assert_eq!(recording.server(ServerId(1)).map(|server| server.term), Some(Term(12)));
    assert_eq!(recording.violations()[0].violation.property, Property::ElectionSafety);
    Ok(())
}

#[test]
fn a_lesson_is_parsed_translated_and_graded() -> Outcome {
    let mut read_scene = |_: &str| Ok(include_str!("../lessons/three.json").to_owned());
    let lesson = Lesson::new(Definition::parse(include_str!("../lessons/mine.lesson.md"), &mut read_scene)?)?;
    let translation = lesson.definition().translated(include_str!("../lessons/mine.zh-Hans.lesson.md"));
    assert_eq!(translation.unwrap().title, "三台中的两台");

    let mut work = Work::default();
    (work.step, work.answer, work.until_us) = (1, Some(1), 2_000_000);
    work.inputs = lesson.plan(1)?.inputs.clone();
    let grade = lesson.grade(&Code::parse(&lesson.code(&[work])?)?, &lesson.select("1-2")?)?;
    assert_eq!((grade.tasks, grade.own, grade.true_answers, grade.missing), (2, 1, 1, vec![1]));
    Ok(())
}

#[test]
fn the_laboratory_measures_a_run() {
    let range = TimeoutRange::parse("150-300").unwrap();
    assert_eq!((range.min_ms(), range.max_ms()), (150, 300));
    assert_eq!(Summary::of([range.downtime_us(1)].into_iter()), range.measure(1));
}
