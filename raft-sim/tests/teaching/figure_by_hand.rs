//! Tests of manual figures: typed logs, marks and arrows. `solve/steps_drawn.rs` compares random scripts.

use raft_sim::Property;
use raft_sim::figure::{Block, Content, Expected, Figure, Mistake, Picture};

/// Builds the figure of a block, in whose text `|` stands for a line break.
fn figure(text: &str) -> Result<Figure, (u32, Mistake)> {
    let block = Block::parse(&text.replace('|', "\n")).unwrap();
    Figure::new(&block.tag()).map_err(|mistake| (block.line_of(mistake.attribute, mistake.line), mistake))
}

pub(crate) fn pictures(text: &str) -> Vec<Picture> {
    let mut figure = figure(text).unwrap_or_else(|mistake| panic!("{mistake:?} in\n{text}"));
    let steps = 0..figure.outline().steps.len();
    steps
        .map(|step| {
            figure.go_to_step(step);
            figure.moment().pictures.remove(0)
        })
        .collect()
}

fn end(text: &str) -> Picture {
    pictures(text).pop().unwrap()
}

/// Formats each entry's term and value. `!` is known to be committed, `_` committed in the cluster, and `+` new.
fn logs(picture: &Picture) -> String {
    let rows = picture.servers.iter().map(|server| {
        let signs = |is_set, sign| if is_set { sign } else { "" };
        let cells = server.log.iter();
        let cells = cells.map(|cell| {
            assert!(cell.committed_in_cluster || !cell.known, "{cell:?}");
            let commit = if cell.known { "!" } else { signs(cell.committed_in_cluster, "_") };
            format!("{}{}{commit}{}", cell.term.0, cell.text, signs(cell.changed, "+"))
        });
        cells.collect::<Vec<_>>().join(" ")
    });
    rows.collect::<Vec<_>>().join(" / ")
}

#[test]
fn logs_are_drawn_as_typed() {
    for (text, drawn) in [
        ("logs: (1, a=1) (1, b=4) (2, a=7) / 1 1 (3, c=2) / ?", "1a=1 1b=4 2a=7 / 1a=1 1b=4 3c=2"),
        ("logs:|（1，put(a/b, 2)） (1, 7)|1|?", "1put(a/b, 2) 17 / 1put(a/b, 2)"),
        ("logs: (1, \"5\") / 1", "15 / 15"),
        ("logs: - leader term 1 / ?|write Put(x, 1), write \"SET y=2\"", "1Put(x, 1)+ 1SET y=2+"),
        ("logs: (1, 2) / 1 2", "1 2 / 1 2"),
        ("logs: 1 1 1 leader term 1 commit 3 / 1 1 1 commit 1 / 1", "1! 1! 1! / 1! 1_ 1_ / 1_"),
        ("logs: 1 1 commit 2 / 1 1 commit 0 / ?", "1! 1! / 1_ 1_"),
        ("logs: 1 1 commit 1 / 1 1 / ?", "1! 1 / 1! 1"),
        ("logs: 1 1 leader term 1 commit 1 / 1 1 match 2 / 1", "1! 1 / 1_ 1 / 1_"),
        ("logs: 1 1 leader term 1 / 1 1 match 2 / 1 / - / -|S1 <-> S3 append after 1", "1! 1! / 1_ 1_ / 1_ 1_+ /  / "),
        ("logs: 2 1 / (2, a) / (2, b)|impossible", "2a 1 / 2a / 2b"),
        ("logs: (1, a=1) leader term 1 / -|write b=2", "1a=1! 1b=2! / 1a=1_ 1b=2_"),
        ("servers: 2|no-op|timeout S1|S1 <-> S2 vote|S1 <-> S2 append", "1no-op! / 1no-op_+"),
    ] {
        assert_eq!(logs(&end(text)), drawn, "{text}");
    }
    assert_eq!(figure("logs: a: 1 / b: 1 / ?|mark b: …").unwrap().outline().names[..2], ["a", "b"]);
}

#[test]
fn a_single_commit_is_known_to_each_server_until_it_crashes() {
    let rows = "logs: 1 1 leader term 1 commit 1 / 1 1 / 1";
    for (text, drawn) in [
        (format!("{rows} down"), "1! 1 / 1! 1 / 1_"),
        (format!("{rows} down / ? / ?"), "1! 1 / 1! 1 / 1_"),
        (format!("{rows}|crash S1 S2|restart S2"), "1_ 1 / 1_ 1 / 1!"),
        ("logs: 1 3 leader term 3 commit 2 / 1 2 / 1 3".to_owned(), "1! 3! / 1! 2 / 1! 3!"),
        ("logs: 1 1 commit 2 down / 1 1 commit 1 / 1".to_owned(), "1_ 1_ / 1! 1_ / 1_"),
    ] {
        assert_eq!(logs(&end(&text)), drawn, "{text}");
    }
}

#[test]
fn a_leader_that_has_committed_its_own_entry_knows_of_the_copies() {
    for last_row in ["1", "1 / ? / ?"] {
        let servers = end(&format!("logs: 1 1 1 leader term 1 commit 3 / 1 1 1 / {last_row}|next-index")).servers;
        assert_eq!(servers.iter().filter_map(|server| Some(server.match_index?.0)).collect::<Vec<_>>(), [3, 0]);
    }
}

#[test]
fn a_false_claim_is_refused_with_its_line_and_the_reason() {
    let two = "first-index: 11|logs: 1 5 leader term 5 / 1 4 / ?";
    for (script, line, expected, detail) in [
        ("S1 -> S2 append|S2 -> S1 yes", 4, Expected::TrueReply, "its entry 12 has term 4"),
        ("S1->>S2: AppendEntries|S2-->>S1: true", 4, Expected::TrueReply, "S2 rejects"),
        ("S1 <-> S2 append after 11 no", 3, Expected::TrueReply, "S2 accepts"),
        ("timeout S2|S2 <-> S1 vote yes", 4, Expected::TrueReply, "S1 refuses: its own log is more up to date"),
        ("start: a|step: e", 4, Expected::OneOf, "1, a"),
        ("S1 <-> S2 append: accepted", 3, Expected::TrueReply, "S2 rejects"),
        ("crash S2|S1 <-> S2 append yes", 4, Expected::TrueReply, "S2 does not reply"),
        ("S2 -> S1 append", 3, Expected::LeaderByHand, "S2 is a follower in term 5"),
        ("S1 -> S2 vote", 3, Expected::Candidate, "S1 is a leader"),
        ("S1 -> S2 append|S1 -> S2", 4, Expected::WaitingReply, "S2 -> S1"),
        ("S1 -x S2 append|S2 -> S1", 4, Expected::WaitingReply, ""),
        ("S1 -> S2 append after 13", 3, Expected::SendersIndex, "10..12"),
        ("S1 -> S2 append after 11 to 10", 3, Expected::SendersIndex, "11..12"),
        ("mark S2 12-13: …", 3, Expected::Number, "11..12"),
        ("mark 11|start", 3, Expected::Like, "start; mark"),
        ("S1 -> S3 append", 3, Expected::KnownServer, ""),
        ("mark S3: …", 3, Expected::KnownServer, ""),
        ("S1 -> S2 snapshot", 3, Expected::OneOf, "append, heartbeat, vote"),
        ("Client->>S1: x=1", 3, Expected::Like, "write x=1"),
        ("elect S2", 3, Expected::ByHand, ""),
        ("controls: time", 3, Expected::Simulated, ""),
        ("impossible", 3, Expected::Contradiction, ""),
    ] {
        let (found_line, mistake) = figure(&format!("{two}|{script}")).unwrap_err();
        assert_eq!((found_line, mistake.expected), (line, expected), "{script}");
        assert!(mistake.detail.contains(detail), "{script}: {mistake:?}");
    }
}

#[test]
fn impossible_logs_are_refused_with_a_proof() {
    for (rows, expected, proof) in [
        ("1 1 4 / 1 4 / ?", Expected::Reachable, "It begins at 3 in S1 and at 2 in S2"),
        ("(1, a) / (1, b)", Expected::Reachable, "is a in S1 and b in S2"),
        ("1 3 leader term 3 / 1 2 match 2 / ?", Expected::Reachable, "only up to index 1"),
        ("1 / 1 match 1", Expected::Reachable, "no row leads"),
        ("1 1 commit 2 / 1 / 1", Expected::MoreRows, "on 1 of 3 servers"),
        ("1 2 commit 2 / 1 2 / 1 2 / 1 / 1 3", Expected::Reachable, "S5 lacks it, and could still win"),
        ("1 1 commit 2 / 1 leader term 2 / ?", Expected::Reachable, "the leader S2 lacks it"),
        ("- leader term 1 / - candidate term 1 / - voted S2", Expected::MoreRows, "has at most 1"),
        ("- candidate term 2 / 1 term 2 voted S1 / ?", Expected::Reachable, "less up to date"),
        ("1 3 / 1 2", Expected::MoreRows, "needed 2 votes"),
    ] {
        let (_, mistake) = figure(&format!("logs: {rows}|mark S1: …")).unwrap_err();
        assert!(mistake.expected == expected && mistake.detail.contains(proof), "{rows}: {mistake:?}");
        assert!(figure(&format!("logs: {rows}|impossible")).is_ok(), "{rows}");
    }
}

#[test]
fn logs_that_need_a_later_term_get_one_unless_terms_are_typed() {
    // S1 won term 3 with the vote of S2 or S3. Then a leader of term 4 copied entry 2 of term 2 to that voter.
    let terms = |rows: &str| {
        let moment = figure(&format!("logs: {rows}")).ok()?.moment();
        Some(moment.pictures[0].servers.iter().map(|server| server.term.0).collect::<Vec<_>>())
    };
    assert_eq!(terms("1 3 / 1 2 / 1 2"), Some(vec![4, 4, 4]));
    assert_eq!(terms("1 3 / 1 2 / 1"), Some(vec![3, 3, 3]));
    assert!(terms("1 3 term 3 / 1 2 term 3 / 1 2 term 3").is_none());
}

#[test]
fn released_blocks_keep_their_meaning() {
    let impossible = figure("logs: 1 1 4 / 1 4 / 1 1").unwrap();
    assert_eq!(impossible.outline().notices[0].expected, Expected::Reachable);
    for text in [
        "caption: Logs|  mark the past -> future|elect S1",
        "names: Ann Mark|crash Ann, Mark",
        "names: a-x b-x c-x1|crash a-x, c-x1",
        "logs: candidate: 1 / match: 1",
        "elect S1|write x=1, hold S2 -> S1|cut S1 <-> S2: S1 repairs S2",
    ] {
        assert!(figure(text).unwrap().scenario(0).is_some(), "{text}");
    }
}

#[test]
fn arrows_have_other_spellings() {
    let turns = |script: &str| -> Vec<_> {
        let all = pictures(&format!("names: A, Node 2, C|timeout A|{script}"));
        all.into_iter().flat_map(|picture| picture.turns).collect()
    };
    assert_eq!(turns("timeout S2, timeout C|A -> C vote"), turns("timeout S2 C|A -> C vote"));
    for script in [
        "A->>Node 2, C: RequestVote|Node 2-->>A: true|C--xA",
        "A → S2 vote, A → C vote; S2 → A yes, C -x A",
        "1 -> 2 and 3 VOTE；2 -> 1；3 -x 1。",
    ] {
        assert_eq!(turns(script), turns("S1 -> S2 S3 vote|S2 -> S1|S3 -x S1"), "{script}");
    }
}

#[test]
fn a_broken_guarantee_is_named() {
    for (rule, script, property) in [
        ("one_vote_per_term", "servers: 3|timeout S1 S3|S1 S3 <-> S2 vote", Property::ElectionSafety),
        (
            "vote_only_for_up_to_date_log",
            "logs: 1 commit 1 / 1 / -|timeout S3|S3 <-> S2 vote",
            Property::LeaderCompleteness,
        ),
        ("previous_entry_checked", "logs: 3 3 leader term 3 / 2 / ?|S1 -> S2 append after 1", Property::LogMatching),
        (
            "commit_only_what_was_verified",
            "logs: 1 4 leader term 4 commit 2 / 1 2 / 1 4|S1 -> S2 heartbeat after 1",
            Property::StateMachineSafety,
        ),
    ] {
        assert_eq!((end(script).violated, end(&format!("{script}|without: {rule}")).violated), (None, Some(property)));
    }
}

/// Election Safety is left out: the simulator stops at a server's second vote, before there are two leaders.
#[test]
fn arrows_and_the_simulator_name_the_same_guarantee() {
    for (rule, logs, arrows, commands) in [
        ("vote_only_for_up_to_date_log", "1 commit 1 / 1 / -", "timeout S3|S3 <-> S1 S2 vote", "elect S3"),
        ("previous_entry_checked", "3 leader term 3 / 2 / 3", "write x=1|S1 <-> S2 S3 append", "write x=1"),
        ("previous_entry_checked", "1 4 leader term 4 commit 2 / 1 2 / 1 4", "S1 <-> S2 S3 heartbeat", "heartbeat"),
    ] {
        let verdicts = |script: &str, is_by_hand: bool| {
            let text = format!("logs: {logs}|{script}");
            assert_eq!(figure(&text).unwrap().outline().is_by_hand, is_by_hand, "{text}");
            (end(&text).violated, end(&format!("{text}|without: {rule}")).violated)
        };
        let simulated = verdicts(commands, false);
        assert!(matches!(simulated, (None, Some(_))), "{simulated:?} for {logs}");
        assert_eq!(verdicts(arrows, true), simulated, "{logs}");
    }
}

#[test]
fn only_the_leader_that_commits_a_write_answers_it() {
    let script =
        "logs: - leader term 1 / - / -|write a|S1 -> S2 append|timeout S2|S2 <-> S1 vote|write b at S1|write c";
    let all = pictures(&format!("{script}|S2 <-> S1 append|S2 -> S1 heartbeat"));
    let asked = end("logs: - leader term 1 / - / ?|write a at S2");
    assert_eq!(asked.turns[1].content, Some(Content::Redirect { leader: Some(asked.servers[0].id) }));
    assert_eq!(all[5].turns[1].content, Some(Content::Redirect { leader: None }));
    assert_eq!((logs(&all[8]).as_str(), &all[8].acknowledged[..]), ("1a! 2c! / 1a! 2c! / ", &["c".to_owned()][..]));
}

#[test]
fn a_mark_is_shown_during_its_step_and_does_not_change_the_run() {
    let (plain, marked) =
        ("view: logs|elect S1; start|write x=1|write x=2", "view: logs|elect S1; start|write x=1|mark 1: …|write x=2");
    let with_mark = figure(marked).unwrap();
    let outline = with_mark.outline();
    assert_eq!(with_mark.scenario(0), figure(plain).unwrap().scenario(0));
    assert_eq!(
        (outline.marks[0].from_us, outline.marks[0].until_us),
        (outline.steps[1].at_us, Some(outline.steps[2].at_us))
    );
    assert_eq!(outline.panels, [1, 2]);
}

#[test]
fn a_figure_with_a_step_slider_has_its_steps_as_panels() {
    let panels = |text: &str| figure(&format!("controls: steps|{text}")).unwrap().outline().panels.clone();
    assert_eq!(panels("view: logs|elect S1; crash S3; start|write x=1|write y=2|restart S3"), [1, 2, 3]);
    assert_eq!(panels("view: sequence|elect S1|write x=1"), [0; 0]);
    let long = format!("logs: {}leader term 1 / -|S1 repairs S2", "1 ".repeat(21));
    assert_eq!(panels(&long), [0, 2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22]);
}

#[test]
fn of_more_than_twelve_steps_those_with_words_or_new_entries_are_panels() {
    let panels =
        |script: &str| figure(&format!("logs: 1 leader term 1 / 1|{script}")).unwrap().outline().panels.clone();
    let heartbeats = "S1 <-> S2 heartbeat|".repeat(20);
    assert_eq!(panels(&format!("{heartbeats}crash S2|restart S2")), [0, 2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22]);
    let chosen = panels(&format!("crash S2: down|restart S2|mark S2: back|write x=1|{heartbeats}"));
    assert!(chosen.len() == 12 && chosen.starts_with(&[0, 1, 2, 3]) && chosen.ends_with(&[23]), "{chosen:?}");
    assert_eq!(panels(&"S1 <-> S2 heartbeat: again|".repeat(22)), [0, 2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22]);
}

#[test]
fn match_shows_only_the_match_index_unless_next_index_is_set() {
    let progress = |attribute: &str| -> Vec<_> {
        let servers = end(&format!("logs: 1 1 leader term 1 / 1 match 1 / 1|mark 3: next|{attribute}")).servers;
        servers[1..].iter().map(|one| [one.next_index, one.match_index].map(|index| Some(index?.0))).collect()
    };
    assert_eq!(progress(""), [[None, Some(1)], [None, None]]);
    assert_eq!(progress("next-index: false"), [[None, None], [None, None]]);
    assert_eq!(progress("next-index: true"), [[Some(2), Some(1)], [Some(3), Some(0)]]);
}

#[test]
fn a_step_name_that_implies_a_reply_is_checked() {
    let named = |after: u32, name: &str| {
        let text = format!("logs: 1 3 leader term 3 / 1 2 / ?|S1 <-> S2 append after {after}: {name}");
        figure(&text).err().map(|(_, mistake)| mistake.expected)
    };
    for name in ["Accepted.", "accepted!", "“Accepted”", "(OK)", "Yes.", "接受", "已接受。", "成功"] {
        assert_eq!([named(1, name), named(2, name)], [None, Some(Expected::TrueReply)], "{name}");
    }
    for name in ["Refused.", "reject", "false.", "拒绝", "被拒绝！"] {
        assert_eq!([named(1, name), named(2, name)], [Some(Expected::TrueReply), None], "{name}");
    }
    assert_eq!(named(2, "accepted?"), None);
}

#[test]
fn servers_may_share_a_name_until_it_is_used() {
    for names in ["Leader, Follower, Follower", "Leader Follower Follower"] {
        let rows = format!("names: {names}|logs: Leader: 1 leader term 1 / Follower: 1 / Follower: -");
        assert_eq!(logs(&end(&rows)), "1 / 1 / ");
        assert_eq!(logs(&end(&format!("{rows}|Leader -> S3 append after 0"))), "1 / 1 / 1+");
        for (rest, line) in [("|Leader -> Follower append", 3), ("|mark Follower: …", 3), (" voted Follower", 2)] {
            let (found_line, Mistake { found, detail, .. }) = figure(&format!("{rows}{rest}")).unwrap_err();
            assert_eq!((found_line, &*found, &*detail), (line, "Follower", "S2, S3"));
        }
        assert_eq!(figure(&format!("{rows}|Leader <-> S2")).unwrap_err().1.detail, "Leader <-> S2 append");
    }
}
