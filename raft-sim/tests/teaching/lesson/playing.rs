//! Judging and grading students who deviate from a lesson's solution.

use raft_sim::lesson::{Code, EndingSource, Lesson, Mode, Point, Verdict, Way, draft};
use raft_sim::{Moment, Scenario, TimedInput, World};
use serde_json::{Value, json};

use super::{at, example, load, on, scene, text, work, write};

fn lesson(steps: &str, inputs: &[Value]) -> Lesson {
    load(&text(steps, &scene(inputs))).unwrap()
}

/// Applies inputs as a student would in the lesson's first step, and returns the verdict.
fn play(lesson: &Lesson, inputs: &[Value]) -> Verdict {
    let mut world = World::new(lesson.plan(0).unwrap().scenario.clone()).unwrap();
    let mut refused: Vec<TimedInput> = serde_json::from_value(json!(inputs)).unwrap();
    refused.retain(|timed| {
        world.run_until(Moment { time_us: timed.at_us, events: 0 });
        world.apply(timed.input.clone()).is_err()
    });
    lesson.judge(0, &world.scenario(), &refused, world.now().0).unwrap()
}

fn ms(moment: Option<Moment>) -> Option<u64> {
    moment.map(|moment| moment.time_us / 1_000)
}

#[test]
fn a_transient_goal_is_reached_later_and_with_another_server() {
    let lesson =
        lesson("at: 100 ms\ndo: .\nuntil: leaders = 0 and count(S: S.term = 2) = 3", &[on(100, "time_out", 2)]);
    assert_eq!(play(&lesson, &[]).goal, None);
    let verdict = play(&lesson, &[on(9_000, "time_out", 3)]);
    assert_eq!((verdict.way, ms(verdict.goal)), (Way::OnWay, Some(9_021)));
    assert_eq!(play(&lesson, &[on(100, "crash", 3)]).way, Way::OwnWay);
}

#[test]
fn another_seed_or_history_is_outside_the_step_but_undo_is_not() {
    let lesson = lesson("at: 100 ms\ndo: .\nuntil: did('crash') = 1", &[on(50, "crash", 3), on(100, "crash", 2)]);
    let run = &lesson.plan(0).unwrap().script.scenario;
    for other in [Scenario { seed: 9, ..run.clone() }, Scenario { inputs: run.inputs[1..].to_vec(), ..run.clone() }] {
        assert_eq!(lesson.judge(0, &other, &[], 0).unwrap().way, Way::Left);
    }
    assert_eq!(play(&lesson, &[on(60, "crash", 2)]).way, Way::Left);
    assert_eq!(ms(play(&lesson, &[on(99, "crash", 2)]).goal), Some(100));
}

#[test]
fn the_pause_after_an_action_follows_the_scenes_timing() {
    let script = [on(100, "crash", 3), write(100), on(105, "pause", 2)];
    let lesson = lesson("at: 100 ms\ndo: .\nuntil: S2.paused", &script);
    assert_eq!(ms(play(&lesson, &[write(700)]).pause), Some(700));
    assert_eq!(ms(play(&lesson, &[write(700), on(700, "crash", 3)]).pause), Some(705));
}

#[test]
fn the_scenes_remaining_inputs_extend_the_learners_run() {
    let steps =
        "at: 100 ms\nto: 400 ms\ndo: .\nuntil: not S1.up\n? Who?\n- a : S2.leads\n- b : leaders = 0\njudge: end";
    let lesson = lesson(steps, &[on(100, "crash", 1), on(200, "time_out", 2)]);
    let ending = play(&lesson, &[on(1_000, "crash", 1)]).ending.unwrap();
    assert_eq!((ending.source, ending.like_script), (EndingSource::Extended, true));
    assert_eq!((ending.clip.scenario.inputs[1].at_us, ending.clip.to.time_us), (1_100_000, 1_300_000));
    let contradicting = play(&lesson, &[on(100, "crash", 3), on(100, "crash", 1)]);
    assert_eq!(contradicting.ending.unwrap().source, EndingSource::Script);
}

#[test]
fn automatic_inputs_are_not_the_learners() {
    let lesson =
        lesson("auto: propose\ndo: .\nuntil: committed = 1 and crashed = 1", &[on(100, "crash", 3), write(200)]);
    let verdict = play(&lesson, &[on(50, "crash", 2)]);
    assert!(verdict.goal.is_some() && verdict.inputs.len() == 1);
}

#[test]
fn a_refusal_can_be_the_goal_and_is_replayed_in_grading() {
    let transfer = at(100, json!({"kind": "transfer", "server": 1, "to": 2}));
    let lesson = lesson("at: 200 ms\ndo: .\nuntil: refused > 0", &[on(0, "crash", 2), transfer, write(200)]);
    assert_eq!(play(&lesson, &[on(300, "crash", 2)]).goal, None);
    let code = lesson.code(&work(json!([{"step": 0, "inputs": play(&lesson, &[write(300)]).inputs}]))).unwrap();
    assert_eq!(lesson.grade(&Code::parse(&code).unwrap(), &[0]).unwrap().own, 1);
}

#[test]
fn a_lesson_continues_after_a_violation_in_another_scene_or_earlier() {
    let steps = "scene: figure-8-without-rule\nuntil: Leader Completeness\n## Other\nscene: figure-8\nat: c2\n\
                 point: S1.2 S2.2 S3.2\n? Committed?\n- Yes. : committed >= 2\n- No. : committed < 2\n\
                 do: .\nuntil: all(S: S.last_term != 2)\n## Back\nat: b2\n## On\ndo: .\nto: c1";
    let lesson = lesson(steps, &[]);
    let plans = [0, 1, 2, 3].map(|step| lesson.plan(step).unwrap());
    assert_eq!(plans.map(|plan| plan.mode), [Mode::Watch, Mode::Act, Mode::Read, Mode::Run]);
    assert_eq!(plans.map(|plan| ms(plan.continues)), [None, None, None, Some(1_000)]);
}

#[test]
fn picks_need_all_solutions_or_any_one_and_nothing_else() {
    let steps = "at: 300 ms\ndo: .\npick: entries where I = S.last\n## One\ndo: .\npick: entry where I = S.last";
    let lesson = lesson(steps, &[on(0, "crash", 3), write(100), write(100)]);
    let entry = |id, index| Point::Entry { server: raft_core::ServerId(id), index };
    let done = |picks: &[Point]| [0, 1].map(|step| lesson.pick(step, picks).unwrap().done);
    assert_eq!(done(&[]), [false, false]);
    assert_eq!(done(&[entry(1, 2), entry(1, 2)]), [false, true]);
    assert_eq!(done(&[entry(2, 2), entry(1, 2)]), [true, true]);
    assert_eq!(done(&[entry(2, 2), entry(1, 2), entry(1, 1)]), [false, false]);
}

#[test]
fn a_code_survives_rewording_and_rejects_damage_or_forgery() {
    let lesson = load(&example()).unwrap();
    let code = |list| lesson.code(&work(list)).unwrap();
    let grade = |text: &str, code: &str| load(text)?.grade(&Code::parse(code)?, &[0, 1]);
    let list = json!([{"step": 0, "shown": true}, {"step": 1, "answer": 1, "inputs": [on(1_500, "time_out", 3)]}]);
    let honest = code(list.clone());
    // Students already have completion codes like this, so neither the encoding nor the lesson's id may change.
    let former = raft_sim::lesson::Lesson::new(lesson.definition().former().unwrap()).unwrap();
    assert_eq!(former.code(&work(list)).unwrap(), "raft1-l5HjVAEckOrt5m8cAAYWJAgIBgwFAhIWgLbcBQ0CGSVsGA");
    assert_eq!(honest, "raft1-1kdiTAEcgJW67QkcAAYWJAgIBgwFAhIWgLbcBQ0CGSVsGA");
    let result = grade(&example().replace("Crash S1.", "Stop it."), &honest).unwrap();
    assert_eq!((result.tasks, result.own, result.shown, result.true_answers), (2, 1, 1, 1));
    assert!(grade(&example().replace("not S1.up", "crashed = 1"), &honest).is_err());
    for at in 0..honest.len() {
        let changed = [&honest[..at], if &honest[at..=at] == "A" { "B" } else { "A" }, &honest[at + 1..]].concat();
        assert!(Code::parse(&honest[..at]).is_err() && Code::parse(&changed).is_err(), "{at}");
    }
    for input in [on(500, "crash", 2), on(500, "crash", 40), on(1, "crash", 1), on(9_000_000_000, "crash", 1)] {
        let result = grade(&example(), &code(json!([{"step": 0, "inputs": [input]}]))).unwrap();
        assert_eq!((result.failed, result.missing), (vec![1], vec![2]));
    }
    assert!(grade(&example(), &code(json!([{"step": 1, "answer": 2}]))).is_err());
    assert!(grade(&example(), &code(json!([{"step": 1}, {"step": 1}]))).is_err());
}

#[test]
fn a_draft_has_a_task_per_bookmark_whatever_its_name() {
    let mut scene =
        scene(&[at(100, json!({"kind": "partition", "groups": [[1]]})), on(200, "time_out", 2), on(900, "crash", 3)]);
    let bookmarks =
        [(200, "<!-- a"), (100, "#"), (900, "#")].map(|(ms, name)| json!({"at_us": ms * 1_000, "name": name}));
    scene["page"] = json!({"bookmarks": bookmarks});
    let text = draft(&serde_json::from_value(scene).unwrap(), 900_000).unwrap();
    let goals: Vec<_> = text.lines().filter_map(|line| line.strip_prefix("until: ")).collect();
    assert_eq!(goals, ["not S1.reaches(S2) and not S1.reaches(S3)", "did('time_out', S2) >= 1", "not S3.up"]);
    let step = &load(&text).unwrap().definition().outline().steps[1];
    assert_eq!((step.heading.as_str(), step.answers.len()), ("<!-- a", 2));
}

#[test]
fn the_draft_of_every_built_in_scene_passes_the_check() {
    for name in raft_sim::scenes::names() {
        let scene = serde_json::from_str(raft_sim::scenes::json(name).unwrap()).unwrap();
        draft(&scene, 5_000_000).and_then(|text| load(&text)?.check_seeds()).expect(name);
    }
}

/// Describes the unmet part of `goal` at the start of a step whose task is to crash S1 and elect S2.
fn missing(goal: &str) -> String {
    let lesson = lesson(&format!("at: 100 ms\ndo: .\nuntil: {goal}"), &[on(100, "crash", 1), on(100, "time_out", 2)]);
    let unmet = lesson.advise(0, &[], Moment::default()).unwrap().missing.unwrap();
    let server = unmet.reading.server.map(|server| format!("{server}.")).unwrap_or_default();
    format!("{server}{} is {}, not {} {}", unmet.reading.name, unmet.reading.value, unmet.relation, unmet.wanted)
}

#[test]
fn advice_names_the_false_part_of_a_goal() {
    for (goal, part) in [
        ("S2.up and not S1.up and S2.leads", "S1.up is 1, not = 0"),
        ("1 < S3.term", "S3.term is 1, not > 1"),
        ("not (S3.term < 2)", "S3.term is 1, not >= 2"),
        ("all(S: S = S1 or S.term = 2)", "S2.term is 1, not = 2"),
        ("any(S: S.leads and S.term > 1)", "S1.term is 1, not > 1"),
        ("any(S: S.candidate)", "candidates is 0, not >= 1"),
        ("count(S: S != S3 and S.follower) = 0", "S2.follower is 1, not = 0"),
        ("S2.term + S3.term = 4", "expression is 2, not = 4"),
    ] {
        assert_eq!(missing(goal), part, "{goal}");
    }
}

#[test]
fn advice_blames_another_server_only_if_the_choice_matters() {
    let cause = |goal: &str| {
        let lesson = lesson(&format!("at: 100 ms\ndo: .\nuntil: {goal}"), &[on(100, "crash", 1), on(100, "crash", 2)]);
        let inputs = play(&lesson, &[on(100, "crash", 3)]).inputs;
        json!(lesson.advise(0, &inputs, Moment { time_us: 100_000, events: 0 }).unwrap().cause)
    };
    assert_eq!(cause("crashed = 2"), Value::Null);
    let blamed = json!({"kind": "other_action", "input": {"kind": "crash", "server": 3}, "instead": 1});
    assert_eq!(cause("not S1.up and not S2.up"), blamed);
}

#[test]
fn a_challenge_counts_only_after_the_learners_first_change() {
    let steps = "at: 100 ms\ndo: .\nuntil: crashed = 1\nchallenge: .\nchallenge-until: crashed = 1; did('crash') = 1";
    let lesson = lesson(steps, &[on(100, "crash", 3)]);
    let before = &lesson.plan(0).unwrap().script.scenario;
    let met = |input: Value| {
        let mut run = before.clone();
        run.inputs.push(serde_json::from_value(input).unwrap());
        [0, 1, 2].map(|part| lesson.meets_challenge(part, before, &run, 500_000))
    };
    assert_eq!(met(on(200, "restart", 3)), [false, false, false]);
    assert_eq!(met(on(200, "time_out", 2)), [true, false, false]);
    assert_eq!(met(on(200, "crash", 2)), [false, true, false]);
    assert_eq!(met(on(600, "crash", 2)), [false, false, false]);
    let alone = load(&text("to: 1 ms\nchallenge-until: crashed = 1", &scene(&[]))).unwrap_err();
    assert_eq!(alone.found, "`challenge-until` alone");
}
