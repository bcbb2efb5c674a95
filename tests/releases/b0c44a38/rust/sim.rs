//! Typical uses of what this release added to raft-sim.

use raft_sim::figure::{Figure, Tag};
use raft_sim::hosted::whatif::Story;
use raft_sim::solve::{format_rows, impossible_start, parse_rows, playback, solve};
use raft_sim::{HarmKind, Scenario, Severity, World};

#[test]
fn typed_logs_are_solved_and_played() {
    let rows = parse_rows("1 1 / 1 2 / 1 2").unwrap();
    let answer = solve(&rows);
    assert_eq!(answer.possible, Some(true));
    assert_eq!(answer.fates, Some(vec!["cd".into(), "cc".into(), "cc".into()]));
    assert_eq!(solve(&parse_rows(&format_rows(&rows)).unwrap()).fates, answer.fates);
    let played = playback(&rows, &answer.history.unwrap(), &[]).unwrap();
    assert!(impossible_start(&played.scenario).is_none());
}

#[test]
fn a_tag_becomes_a_picture() {
    let tag = Tag::new(&[("servers", "3"), ("view", "logs"), ("do", "v1; elect S1; write x=1")]);
    let mut figure = Figure::new(&tag).unwrap();
    figure.go_to(figure.outline().last_us);
    assert_eq!(figure.moment().pictures[0].acknowledged, ["x=1"]);
    assert_eq!(Figure::new(&Tag::new(&[("do", "dance S1")])).err().unwrap().attribute, "do");
}

#[test]
fn a_world_judges_harm() {
    let scenario: Scenario = serde_json::from_str(include_str!("../scenarios/lost-write.json")).unwrap();
    let mut world = World::new(scenario).unwrap();
    world.judge_harm();
    world.continue_after_violation();
    let _ = world.advance(60_000_000, u64::MAX);
    let harm = world.harm().unwrap();
    assert!(matches!(harm.kind, HarmKind::LostWrite { .. }));
    assert_eq!(harm.severity(), Severity::Client);
}

#[test]
fn a_story_is_read() {
    Story::from_json(r#"{"version": 1, "servers": 3, "steps": [{"do": "propose", "server": 1}]}"#).unwrap();
}
