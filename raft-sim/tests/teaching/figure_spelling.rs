//! Tags as people type them: each gives the run that was meant, a mistake, or a notice.

use raft_core::random::draw_between;
use raft_sim::Scenario;
use raft_sim::figure::{Expected, Figure, Mistake, Outline, Tag};

type Attributes<'a> = &'a [(&'a str, &'a str)];

/// The scenario of the figure's first run, without the names of its steps.
fn run(attributes: Attributes<'_>) -> Result<Scenario, Mistake> {
    let mut figure = Figure::new(&Tag::new(attributes))?;
    figure.go_to(u64::MAX);
    Ok(Scenario { page: None, ..figure.scenario(0).unwrap() })
}

fn after_election(script: &str) -> Result<Scenario, Mistake> {
    run(&[("do", &format!("elect S2; {script}"))])
}

fn outline(attributes: Attributes<'_>) -> Outline {
    Figure::new(&Tag::new(attributes)).unwrap().outline().clone()
}

/// Each plain command, with other spellings that mean the same while S2 leads.
const SPELLINGS: &[(&str, &[&str])] = &[
    ("write x=3", &["write x←3", "write x := 3", "write x<-3", "write “x=3”", "write x = 3", "write x：=3"]),
    ("write y+=a", &["write y += a", "write y+=a to S2", "write 'y+=a' AT the leader"]),
    ("read x", &["read \"x\"", "read x from server 2"]),
    ("crash S3 S4", &["crash S3, S4", "crash 3,4", "crash s3 and node4", "crash S3、S4", "crash S3, and S4"]),
    ("cut S1 S2", &["cut S1-S2", "cut S1 <-> leader", "cut 1–2", "cut S1 from S2"]),
    ("partition S1 S2 | S3", &["partition S1,S2 | S3", "partition {S1, S2} / {S3}"]),
    ("slow S2", &["slow leader", "slow Server 2"]),
    ("heartbeat, wait 1500", &["heartbeat，wait 1.5s", "heartbeat,WAIT 1500 ms"]),
];

#[test]
fn ordinary_spellings_give_the_plain_run() {
    for (plain, others) in SPELLINGS {
        let expected = Ok(after_election(plain).unwrap());
        for other in *others {
            assert_eq!(after_election(other), expected, "{other}");
        }
    }
}

#[test]
fn respelled_scripts_give_the_same_run_or_a_mistake() {
    let (mut same, mut refused) = (0, 0);
    for seed in 0..300 {
        let (mut plain, mut typed, mut has_slip) = (String::new(), String::new(), false);
        for step in 0..3 {
            let pick = |what, count: usize| draw_between(0, count as u64 - 1, &[seed, step, what]) as usize;
            let (command, others) = SPELLINGS[pick(0, SPELLINGS.len())];
            let mut other = others[pick(1, others.len())].to_owned();
            other[..pick(2, 4)].make_ascii_uppercase();
            if pick(3, 12) == 0 {
                other.remove(pick(4, 3));
                has_slip = true;
            }
            plain += &format!("{command};");
            typed += &other.replace(' ', [" ", "  ", "\t", "\u{a0}", "\u{3000}"][pick(5, 5)]);
            typed += [";", "；", ".\r\n", "。\n\n", " # crash S1; heal\n", ": a name\n", "：名称\n"][pick(6, 7)];
        }
        let Ok(expected) = after_election(&plain) else { continue };
        assert_eq!(after_election(&typed).ok(), (!has_slip).then_some(expected), "{typed}");
        *(if has_slip { &mut refused } else { &mut same }) += 1;
    }
    assert!(same > 100 && refused > 20, "{same} and {refused}");
}

#[test]
fn ambiguous_commands_are_refused() {
    let scripts = "cut S1, S2; cut S1->S2; cut S1 S2 S3; crash S1-S3; crash 0; partition S1 S2, S3 S4; \
        partition {S1} {S2}; partition S1,S2 S3,S4; write x to 3; write x 3; write x=1,2; wait 1.5; wait 2 min; \
        wait 1,000; wait 11s; crash leader, crash leader";
    for script in scripts.split(';') {
        assert!(after_election(script).is_err(), "{script}");
    }
}

#[test]
fn signs_in_values_and_names_keep_their_meaning() {
    let script = "elect S1: term # 1; write #1: 写入；很快; write x=1.5:=); write ...; write x=a←b: 好；write 你，我; \
        write x=甲；乙; write 甲：乙";
    let mut figure = Figure::new(&Tag::new(&[("view", "logs"), ("do", script)])).unwrap();
    figure.go_to(u64::MAX);
    let names: Vec<_> = figure.outline().steps.iter().map(|step| &step.name).collect();
    assert_eq!(names[1..4], ["term # 1", "写入；很快", "=)"]);
    let values: Vec<_> = figure.moment().pictures[0].servers[0].log.iter().map(|cell| cell.text.clone()).collect();
    assert_eq!(values, ["#1", "x=1.5", "...", "x=a←b", "你，我", "x=甲；乙", "甲：乙"]);
}

#[test]
fn a_mistake_names_its_place_and_the_command_meant() {
    for (typed, meant) in [("kill", "crash"), ("Isolate", "cut"), ("set", "write"), ("carsh", "crash")] {
        let Mistake { detail, line, step, .. } = after_election(&format!("heartbeat\n{typed} S1")).unwrap_err();
        assert_eq!((&*detail, line, step), (meant, Some(2), Some(3)));
    }
}

#[test]
fn healing_one_server_leaves_another_cut_off() {
    let mut figure = Figure::new(&Tag::new(&[("do", "elect S1; cut S4; cut S5; heal S4; elect S4")])).unwrap();
    figure.go_to(u64::MAX);
    let terms: Vec<_> = figure.moment().pictures[0].servers.iter().map(|server| server.term.0).collect();
    assert_eq!(terms, [2, 2, 2, 2, 1]);
    assert!(run(&[("servers", "2"), ("do", "cut S1; heal S1")]).is_ok());
}

#[test]
fn ignored_or_doubtful_input_gets_a_notice() {
    for (name, value, found, detail) in [
        ("nodes", "3", "nodes", "servers"),
        ("control", "steps", "control", "controls"),
        ("prevote", "", "prevote", "pre-vote"),
        ("check_quorum", "", "check_quorum", "check-quorum"),
        ("script", "elect S1", "script", "do"),
        ("pre-vote", "flase", "flase", "true, false"),
        ("labels", "a | b", "a | b", "view=\"overlap\""),
        ("logs", "(1,1), (2,2)", "(1,1), (2,2)", "1 1 2 / 1 1"),
        ("do", "elect S1; write x:3", "write x", "x=1"),
        ("do", "elect S1; write x->3", "write x->3", "x=1"),
        ("do", "elect S1; write x=1，y=2", "write x=1，y=2", "x=1"),
        ("do", "elect S1: wins, crash S2", "crash S2", ""),
        ("do", "cut S1; heal: S1", "heal", "heal S1"),
    ] {
        let notices = outline(&[(name, value)]).notices;
        assert_eq!(notices.iter().map(|one| (&*one.found, &*one.detail)).collect::<Vec<_>>(), [(found, detail)]);
    }
    assert_eq!(outline(&[("servers", "5"), ("logs", "1 / 1 / 1")]).notices[0].attribute, "servers");
}

#[test]
fn attributes_of_html_and_frameworks_get_no_notice() {
    let names = "id class style title hidden slot role tabindex lang caption data-view aria-label onclick v-pre \
        :servers @click x-data hx-get _ngcontent-c1 ng-if client:load markdown className";
    assert_eq!(outline(&names.split(' ').map(|name| (name, "a")).collect::<Vec<_>>()).notices, []);
}

#[test]
fn attributes_take_any_case_and_false() {
    let typed = outline(&[("view", "“Logs”"), ("controls", "Crash_Leader\u{a0}Rule: no-op"), ("hide", "Terms")]);
    assert_eq!(
        typed,
        outline(&[("view", "logs"), ("controls", "crash-leader rule:noop_on_election"), ("hide", "terms")])
    );
    for (value, is_on) in [("", true), ("pre-vote", true), ("True", true), ("false", false), ("Off", false)] {
        assert_eq!(run(&[("pre-vote", value)]).unwrap().options.pre_vote, is_on, "{value}");
    }
}

#[test]
fn names_stand_for_servers_in_scripts_logs_and_mistakes() {
    let typed = |names: &str, [a, b, c]: [&str; 3]| {
        let script = format!("elect {b}; cut {a}-{b}; write x=1 at {b}; crash {a}, {c}");
        run(&[("names", names), ("logs", &format!("{b}: 1 1 / {a}: 1 / {c}: 1")), ("do", &script)]).unwrap()
    };
    for (names, each) in [
        ("A B C", ["a", "B", "S3"]),
        ("node0 node1 node10", ["node0", "node1", "node10"]),
        ("Node 1, Node 2, Node 3", ["Node 1", "node 2", "3"]),
        ("Leader, Suiveur 1, Suiveur 2", ["S1", "S2", "Suiveur 2"]),
        ("eu eu-west us", ["eu", "eu-west", "us"]),
        ("甲、乙、丙", ["甲", "乙", "丙"]),
        ("0 1 2", ["0", "1", "2"]),
    ] {
        assert_eq!(typed(names, each), typed("", ["S1", "S2", "S3"]), "{names}");
    }
    for (names, other, expected, detail) in [
        ("A B", ("do", "crash C"), Expected::OneOf, "A, B"),
        ("S0 S1", ("do", "crash S2"), Expected::OneOf, "S0, S1"),
        ("host0 host1", ("do", "crash S1"), Expected::OneOf, "host0, host1"),
        ("Leader, Server 1, Server 2", ("do", "crash S2"), Expected::OneOf, "Leader, Server 1, Server 2"),
        ("Leader, F1, F2", ("do", "crash 2"), Expected::OneOf, "Leader, F1, F2"),
        ("A B", ("do", "cut"), Expected::Like, "cut A B"),
        ("A B", ("do", "write x=1"), Expected::Leader, "A"),
        ("A B", ("logs", "A: 1 / C: 1"), Expected::OneOf, "A, B"),
        ("A B", ("servers", "3"), Expected::NameForEach, "3"),
        ("Node 1 Node 2", ("do", ""), Expected::Names, ""),
    ] {
        let mistake = run(&[("names", names), other]).unwrap_err();
        assert_eq!((mistake.expected, &*mistake.detail), (expected, detail));
    }
    assert_eq!(outline(&[("names", "n0 n1"), ("controls", "crash")]).names[..2], ["n0", "n1"]);
}

#[test]
fn several_steps_are_panels() {
    let script = ("do", "elect S1: a; write x=1: c1; crash S1: c2");
    for (step, panels) in [("All", &[1, 2, 3][..]), ("1, 3-4", &[0, 2, 3]), ("a c", &[1, 3]), ("2", &[])] {
        assert_eq!(outline(&[script, ("step", step)]).panels, panels);
    }
    for step in ["3 1", "2 2", "3-2", "1 5", "d", ","] {
        assert_eq!(run(&[script, ("step", step)]).unwrap_err().attribute, "step");
    }
}

#[test]
fn overlap_takes_two_labels() {
    assert_eq!(outline(&[("view", "overlap"), ("labels", "A, term 2 | B")]).labels, ["A, term 2", "B"]);
    assert_eq!(run(&[("view", "overlap"), ("labels", "A")]).unwrap_err().attribute, "labels");
}

#[test]
fn pre_vote_keeps_a_leader_and_check_quorum_deposes_one() {
    for (controls, script, expected) in [
        ("compare:pre-vote", "elect S1; cut S3; wait 1000; heal", [true, false]),
        ("rule:check_quorum", "elect S1; cut S1, wait 1000", [false, true]),
    ] {
        let mut figure = Figure::new(&Tag::new(&[("controls", controls), ("do", script)])).unwrap();
        figure.go_to(u64::MAX);
        let leads = |run: usize| figure.moment().pictures[run].servers[0].role == Some(raft_core::RoleName::Leader);
        assert_eq!([leads(0), leads(1)], expected, "{controls}");
    }
}
