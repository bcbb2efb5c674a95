//! Figures whose expected content was worked out manually.

use raft_core::{RoleName, Rule, ServerId};
use raft_sim::figure::{ArrowKind, Figure, Membership, NoteKind, Picture, Tag};
use raft_sim::{HarmKind, scenes};

/// The final picture of a script. By default, it has three servers and the view `sequence`.
fn played(script: &str, attributes: &[(&str, &str)]) -> Picture {
    let mut all = vec![("servers", "3"), ("view", "sequence"), ("do", script)];
    all.retain(|(name, _)| attributes.iter().all(|(given, _)| given != name));
    all.extend(attributes);
    let mut figure = Figure::new(&Tag::new(&all)).unwrap();
    figure.go_to(u64::MAX);
    figure.moment().pictures.remove(0)
}

fn count(picture: &Picture, kind: ArrowKind) -> usize {
    picture.arrows.iter().filter(|arrow| arrow.kind == kind).count()
}

#[test]
fn a_duplicate_request_that_a_session_skips_is_answered() {
    let picture = played("elect S1; start; send x+=a, wait 45, crash S1; elect S2, wait 3000", &[]);
    assert_eq!((picture.servers[1].log.len(), count(&picture, ArrowKind::Answer)), (2, 1));
    assert_eq!(picture.request.unwrap().answer.as_deref(), Some("OK"));
}

#[test]
fn a_write_whose_retry_was_answered_can_be_reported_lost() {
    let script = "elect S1; crash S5; send x+=a, wait 45, crash S1; elect S2, wait 1000; \
                  crash S2; restart S5; crash S3 S4; restart S3 S4; elect S5; write y=1";
    let harm = played(script, &[("servers", "5"), ("without", "vote_only_for_up_to_date_log")]).harm.unwrap();
    assert!(
        matches!(&harm.kind, HarmKind::LostWrite { command, index, .. } if command == "x+=a" && index.0 == 1),
        "{harm}"
    );
}

#[test]
fn an_answer_belongs_to_its_own_request() {
    let picture = played("elect S1; write x=1, wait 26, cut S1 S3, write x=1, wait 24, cut S1", &[]);
    assert_eq!((count(&picture, ArrowKind::Answer), picture.request.unwrap().answer), (1, None));
}

#[test]
fn membership_does_not_depend_on_what_the_server_has_heard() {
    for (script, membership) in [
        ("members S1 S2; elect S1; write x=1; cut S3", Membership::Outside),
        ("members S1 S2; elect S1; write x=1; cut S3; members S1 S2 S3", Membership::Voter),
        ("elect S1; write x=1; cut S3; members S1 S2", Membership::Removed),
        ("elect S1; write x=1; cut S3; crash S2; members S1 S2", Membership::Voter),
    ] {
        let servers = played(script, &[]).servers;
        assert_eq!(
            (servers[2].membership, servers[2].cut_off, servers[0].cut_off),
            (membership, true, false),
            "{script}"
        );
    }
}

#[test]
fn copies_are_counted_among_the_voters() {
    let picture = played("members S1 S2 S3; elect S1; write x=1; members S1 S2 S3 S4 S5", &[("servers", "6")]);
    let commits = picture.notes.iter().filter(|note| note.kind == NoteKind::Committed);
    let voters: Vec<_> = commits.map(|note| (note.voters, note.old.map(|old| old.1))).collect();
    assert_eq!(voters, [(3, None), (5, Some(3)), (5, None)]);
}

#[test]
fn start_hides_an_answer_and_keeps_a_request_that_waits() {
    assert_eq!(played("elect S1; write x=1; start; timeout S2", &[]).request, None);
    assert_eq!(played("elect S1; cut S1; write x=1; start; timeout S2", &[]).request.unwrap().text, "x=1");
}

#[test]
fn a_follower_refuses_a_write_and_names_the_leader() {
    let picture = played("elect S1; start; write x=1 at S2", &[]);
    let arrows: Vec<_> = picture.arrows.iter().map(|arrow| (arrow.kind, arrow.from.0, arrow.to.0)).collect();
    assert_eq!(arrows, [(ArrowKind::Request, 0, 2), (ArrowKind::Refusal, 2, 0)]);
    let request = picture.request.unwrap();
    assert_eq!((request.refused, request.leader), (true, Some(ServerId(1))));
}

#[test]
fn a_request_is_lost_if_its_server_crashes_before_it_arrives() {
    assert!(played("elect S1; start; send x=1, wait 5, crash S1, wait 50", &[]).arrows[0].lost_us.is_some());
}

#[test]
fn heartbeats_are_drawn_if_the_script_asks_for_them_or_they_change_a_lane() {
    for (script, drawn) in [
        ("elect S1; start; heartbeat", 2),
        ("elect S1; start; wait 300", 0),
        ("elect S1; cut S3; start; heal", 0),
        ("elect S1; cut S3; start; heal, heartbeat", 2),
        ("cut S3; elect S1; start; heal", 2),
        ("cut S2 S3; start; timeout S1 S2", 2),
    ] {
        let picture = played(script, &[]);
        assert_eq!(
            [ArrowKind::Heartbeat, ArrowKind::HeartbeatReply].map(|kind| count(&picture, kind)),
            [drawn; 2],
            "{script}"
        );
    }
}

#[test]
fn a_lane_begins_with_the_role_from_before_the_start() {
    let phases = played("elect S1; cut S1; elect S2; start; heal", &[]).phases;
    let lane: Vec<_> =
        phases.iter().filter(|phase| phase.server.0 == 1).map(|phase| (phase.term.0, phase.role)).collect();
    assert_eq!(lane, [(1, Some(RoleName::Leader)), (2, Some(RoleName::Follower))]);
}

#[test]
fn only_a_timer_that_ran_out_is_marked() {
    let lengths = |picture: Picture| -> Vec<u64> {
        let fired = picture.elections[0].timers.iter().filter(|timer| timer.fired);
        fired.map(|timer| timer.ended_us.since(timer.started_us)).collect()
    };
    assert_eq!(lengths(played("elect S1; start; transfer S2", &[("view", "timers")])), [0; 0]);
    let with_pre_vote = lengths(played("wait 500", &[("view", "timers"), ("pre-vote", "")]));
    assert!(with_pre_vote.iter().min() >= Some(&150_000), "{with_pre_vote:?}");
}

#[test]
fn a_disabled_rule_is_listed_unless_a_control_switches_it() {
    let without = |controls| {
        let mut tag = Tag::new(&[("scenario", "figure-10"), ("controls", controls)]);
        tag.scenario = Some(serde_json::from_str(scenes::json("figure-10").unwrap()).unwrap());
        Figure::new(&tag).unwrap().outline().without.clone()
    };
    assert_eq!(without(""), [Rule::JointNeedsBothMajorities]);
    assert_eq!(without("rule:joint_needs_both_majorities"), []);
}
