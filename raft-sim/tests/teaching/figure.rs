//! The tags of `<raft-figure>`: scripts, mistakes, steps and harm.

use raft_core::{RoleName, ServerId};
use raft_sim::figure::{Action, ArrowKind, COMMANDS_MAX, Expected, Figure, Picture, Tag};
use raft_sim::{HarmKind, World};

fn at_its_end(attributes: &[(&str, &str)]) -> Figure {
    let mut figure = Figure::new(&Tag::new(attributes)).unwrap();
    figure.go_to(u64::MAX);
    figure
}

fn played(script: &str) -> Picture {
    at_its_end(&[("servers", "3"), ("view", "sequence"), ("do", script)]).moment().pictures.remove(0)
}

fn leaders(picture: &Picture) -> Vec<u32> {
    picture.servers.iter().filter(|server| server.role == Some(RoleName::Leader)).map(|server| server.id.0).collect()
}

fn lengths(picture: &Picture) -> Vec<usize> {
    picture.servers.iter().map(|server| server.log.len()).collect()
}

#[test]
fn each_command_gives_the_expected_leaders_and_logs() {
    for (script, expected_leaders, expected_lengths) in [
        ("v1; elect S2; write x=1", vec![2], [1, 1, 1]),
        ("elect S1; crash S3; write x=1", vec![1], [1, 1, 0]),
        ("elect S1; crash S3; write x=1; restart S3", vec![1], [1, 1, 1]),
        ("elect S1; cut S1 S2; write x=1", vec![1], [1, 0, 1]),
        ("elect S1; cut S1; elect S2; write x=1 at S1", vec![1, 2], [1, 0, 0]),
        ("elect S1; partition S1; write x=1; elect S2; write x=2; write x=3; heal", vec![2], [2, 2, 2]),
        ("elect S1; crash S3; write x=1; crash S1, restart S3; elect S3 S2", vec![2], [1, 1, 1]),
        ("elect S1; write x=1, crash S1", vec![], [0, 1, 1]),
        ("timeout S1 S2 S3", vec![], [0, 0, 0]),
        ("elect S1; transfer S3", vec![3], [0, 0, 0]),
        ("elect S1; write x=1; snapshot S1", vec![1], [0, 1, 1]),
        ("members S1 S2; elect S1; write x=1", vec![1], [1, 1, 0]),
        ("members S1; elect S1; write x=1; learner S2; learner S3; write x=2", vec![1], [4, 4, 4]),
        ("elect S1; write x=1; crash S2; wipe S2", vec![1], [1, 0, 1]),
        ("elect S1; write x=1, hold S1 to S2", vec![1], [1, 0, 1]),
        ("elect S1; write x=1, hold leader -> S2; cut S2; release", vec![1], [1, 1, 1]),
    ] {
        let picture = played(script);
        assert_eq!((leaders(&picture), lengths(&picture)), (expected_leaders, expected_lengths.into()), "{script}");
    }
}

#[test]
fn a_learner_becomes_a_voter_only_if_it_replies() {
    // With S3 down, a write needs S2 and, once S4 is a voter, also S4.
    let script = |before, after| {
        format!("members S1 S2 S3; elect S1; write x=1; learner S4; {before}; members S1 S2 S3 S4; {after}; write x=2")
    };
    for (before, after, acknowledged) in
        [("crash S4", "crash S3", 2), ("cut S4", "crash S3", 2), ("crash S3", "cut S4", 1)]
    {
        let picture = at_its_end(&[("servers", "4"), ("do", &script(before, after))]).moment().pictures.remove(0);
        assert_eq!(picture.acknowledged.len(), acknowledged, "{before}");
    }
}

#[test]
fn a_heal_repairs_a_follower_whose_probe_was_lost() {
    let picture = played("elect S1; cut S1, write x=1; elect S2; write x=2; write x=3; heartbeat; heal");
    assert_eq!(lengths(&picture), [2, 2, 2]);
}

#[test]
fn a_held_reply_and_a_learner_commit_nothing() {
    let held = "elect S1; crash S3; write x=1, hold S2 S1";
    assert_eq!((lengths(&played(held)), played(held).acknowledged.len()), (vec![1, 1, 0], 0));
    assert_eq!(played(&format!("{held}; release")).acknowledged, ["x=1"]);
    assert_eq!(played("elect S1; write x=1; learner S3; crash S2; write x=2").acknowledged, ["x=1"]);
}

#[test]
fn a_lease_answers_reads_until_it_ends_on_the_clock_of_the_leader() {
    // The lease lasts 150 ms / 1.1 from the heartbeat: the shortest election timeout, reduced for 10 % clock drift.
    for (percent, wait_ms, answer) in [(101, 70, Some("x=1")), (101, 80, None), (50, 200, Some("x=1"))] {
        let script = format!(
            "elect S1; write x=1; clock S1 {percent}%, heartbeat, wait 60, cut S1, wait {wait_ms}, read x at S1"
        );
        let figure = at_its_end(&[("servers", "3"), ("lease-reads", ""), ("do", &script)]);
        assert_eq!(figure.moment().pictures[0].request.as_ref().unwrap().answer.as_deref(), answer, "{script}");
    }
}

#[test]
fn a_side_that_elects_a_leader_by_half_of_the_votes_is_a_quorum() {
    let mut figure = at_its_end(&[("servers", "3"), ("without", "quorum_is_more_than_half"), ("do", "elect S1")]);
    figure.act(raft_sim::figure::Action::Wall(1));
    figure.settle();
    let side = &figure.moment().pictures[0].sides[0];
    assert_eq!((side.running, side.has_leader, side.is_quorum), (1, true, true));
}

#[test]
fn quorum_sizes_survive_a_restart_and_give_no_scenario() {
    let script = "crash S1 S2 S3; restart S1; elect S1; write x=1";
    let figure = at_its_end(&[("servers", "3"), ("write-quorum", "1"), ("election-quorum", "1"), ("do", script)]);
    assert_eq!(figure.moment().pictures[0].acknowledged, ["x=1"]);
    assert_eq!(figure.scenario(0), None);
}

#[test]
fn timers_run_only_if_wait_is_a_separate_step() {
    assert_eq!(leaders(&played("elect S1; crash S1, wait 2000")), [0; 0]);
    assert_eq!(leaders(&played("elect S1; crash S1; wait 2000")).len(), 1);
}

#[test]
fn start_hides_what_came_before_and_the_client_has_a_lane() {
    let kinds: Vec<_> = played("elect S1; slow S3; start; write x=1").arrows.iter().map(|arrow| arrow.kind).collect();
    use ArrowKind::{Ack, Answer, Append, Request};
    assert_eq!(kinds, [Append, Append, Request, Ack, Answer, Ack]);
}

#[test]
fn a_script_becomes_an_ordinary_scenario_with_named_steps() {
    let figure = at_its_end(&[("do", "elect S1; start; write x=1: the first write; crash S1")]);
    let names: Vec<_> = figure.outline().steps.iter().map(|step| step.name.as_str()).collect();
    assert_eq!(names, ["start", "the first write", "crash S1"]);
    let mut world = World::new(figure.scenario(0).unwrap()).unwrap();
    world.advance(figure.moment().at_us, u64::MAX);
    assert_eq!((world.committed().0, world.servers()[0].is_up()), (1, false));
}

#[test]
fn a_mistake_names_its_word_and_what_was_expected() {
    let too_many = "heartbeat;".repeat(COMMANDS_MAX + 1);
    let too_long = "wait 10000;".repeat(7);
    for (attribute, value, found, expected) in [
        ("do", "elect S1; wrte x=1", "wrte", Expected::Meant),
        ("do", "v2; elect S1", "v2", Expected::OneOf),
        ("do", "crash S6", "S6", Expected::Server),
        ("do", "crash", "crash", Expected::Like),
        ("do", "wait soon", "soon", Expected::Number),
        ("do", "write x=1", "write x=1", Expected::Leader),
        ("do", "crash S1; elect S1", "elect S1", Expected::Running),
        ("do", "restart S1", "restart S1", Expected::Crashed),
        ("do", "heal", "heal", Expected::Change),
        ("do", "release", "release", Expected::Change),
        ("do", "hold S1", "hold S1", Expected::Like),
        ("do", "elect S1; hold S1 S2, write x=1", "hold S1 S2", Expected::Like),
        ("do", "wipe S1", "wipe S1", Expected::Crashed),
        ("do", "elect S1; write x=1; snapshot S1; crash S1; wipe S1", "wipe S1", Expected::Valid),
        ("do", "clock S1 50", "clock S1 50", Expected::Like),
        ("do", "clock S1 10%", "10", Expected::Number),
        ("do", &too_many, "heartbeat", Expected::FewerCommands),
        ("do", &too_long, "wait 10000", Expected::ShorterRun),
        ("view", "ring", "ring", Expected::OneOf),
        ("controls", "steps", "steps", Expected::Steps),
        ("controls", "time write", "write", Expected::Without),
        ("controls", "timeout:300..150", "150", Expected::Number),
        ("controls", "rule:one_vote", "one_vote", Expected::Rule),
        ("range", "200 100", "200 100", Expected::Like),
        ("next-index", "", "next-index", Expected::With),
        ("autoplay", "", "autoplay", Expected::With),
        ("hide", "terms votes", "votes", Expected::OneOf),
        ("without", "session", "session", Expected::Rule),
        ("write-quorum", "6", "6", Expected::Number),
        ("election-quorum", "0", "0", Expected::Number),
        ("controls", "write-quorum wall", "write-quorum wall", Expected::Without),
        ("do", "send x=1 at S1", "send x=1 at S1", Expected::Like),
        ("logs", "1 2 / 2 1", "S2: 2 1", Expected::Reachable),
        ("logs", "? / ?", "? / ?", Expected::Like),
        ("logs", "1/1/1/1/1/1/1/1", "1/1/1/1/1/1/1/1", Expected::FewerServers),
    ] {
        let mistake = Figure::new(&Tag::new(&[(attribute, value)])).unwrap_err();
        assert_eq!((mistake.attribute, mistake.found.as_str(), mistake.expected), (attribute, found, expected));
    }
}

#[test]
#[ignore = "slow"]
fn too_many_events_are_reported_for_an_attribute_that_the_tag_has() {
    let tag = Tag::new(&[("servers", "7"), ("controls", "timeout:10..20"), ("range", "0 60000")]);
    let mistake = Figure::new(&tag).err().unwrap();
    assert_eq!((mistake.attribute, &*mistake.found, mistake.expected), ("range", "0 60000", Expected::ShorterRun));
}

#[test]
fn only_the_run_without_the_rule_does_harm() {
    let script = "elect S1; write x=1; cut S1; elect S2; write x=2; read x at S1";
    let figure = at_its_end(&[("servers", "3"), ("do", script), ("controls", "rule:read_needs_fresh_confirmation")]);
    let [with, without] = &figure.moment().pictures[..] else { panic!("expected two runs") };
    assert_eq!((&with.harm, &with.request.as_ref().unwrap().answer), (&None, &None));
    assert!(matches!(&without.harm.as_ref().unwrap().kind, HarmKind::StaleRead { value: Some(old), .. } if old == "1"));
}

#[test]
fn going_back_shows_the_same_as_going_forward() {
    let mut figure = Figure::new(&Tag::new(&[("do", "elect S1; write x=1; crash S1; wait 500")])).unwrap();
    figure.go_to_step(2);
    let forward = figure.moment();
    figure.go_to(u64::MAX);
    figure.go_to_step(2);
    assert_eq!(figure.moment(), forward);
}

#[test]
fn inputs_change_the_run_until_it_restarts() {
    let mut figure = Figure::new(&Tag::new(&[("servers", "3"), ("controls", "crash")])).unwrap();
    figure.act(Action::Toggle(ServerId(1)));
    figure.settle();
    assert!(matches!(leaders(&figure.moment().pictures[0])[..], [2 | 3]));
    figure.restart();
    assert_eq!(leaders(&figure.moment().pictures[0]), [1]);
}

#[test]
fn typed_logs_are_unchanged_without_a_script() {
    let logs = ("logs", "1 1 3 leader term 3 / 1 2 / -");
    assert_eq!(lengths(&at_its_end(&[logs]).moment().pictures[0]), [3, 2, 0]);
    assert_eq!(lengths(&at_its_end(&[logs, ("do", "heartbeat")]).moment().pictures[0]), [3, 3, 3]);
}

#[test]
fn the_arrows_of_a_repair_show_the_previous_index_and_term() {
    let tag = [("logs", "1 1 3 leader term 3 / 1 2 2 / 1 1 3"), ("view", "sequence"), ("do", "heartbeat")];
    let picture = at_its_end(&tag).moment().pictures.remove(0);
    let repair = picture.arrows.iter().filter(|arrow| arrow.repairs);
    let seen: Vec<_> = repair.map(|arrow| (arrow.kind, arrow.to.0, arrow.previous.0.0, arrow.previous.1.0)).collect();
    assert_eq!(seen, [(ArrowKind::Check, 2, 3, 3), (ArrowKind::Refusal, 1, 0, 0), (ArrowKind::Append, 2, 1, 1)]);
}

#[test]
fn a_still_picture_shows_unrepaired_logs_only_with_a_slider() {
    let telling = |controls| {
        let tag = [("logs", "1 1 leader term 1 / 1 / -"), ("do", "heartbeat"), ("controls", controls)];
        let mut figure = Figure::new(&Tag::new(&tag)).unwrap();
        figure.go_to_telling_moment();
        lengths(&figure.moment().pictures[0])
    };
    assert_eq!([telling("steps"), telling("time"), telling("")], [[2, 1, 0], [2, 1, 0], [2, 2, 2]]);
}
