//! Reading the text of a history, and moving its operations.

use raft_sim::solve::clients::*;
use raft_sim::solve::{SolvedText, solve_text};

use super::answers::cases;
use crate::solve::dice;

/// Histories in the notations of books and notes, each with its equivalent in the standard notation.
const PASTED: [(&str, &str); 12] = [
    (
        "| Client | Op | Start | End |\n|---|:-:|--|--|\n| 1 | `write(7)` | 1 ms | 9 ms |\n| 2 | read() returns 7 | 3 ms | 5 ms |",
        TIMED,
    ),
    ("Process\tEnd (s)\tStart (s)\tOperation\tResult\nA\t9\t1\tWx7\t\nB\t5\t3\tRx\t7", TIMED),
    ("\u{feff}client,operation,start,end\r\nA,\"put(x,7)\",1,9\r\nB,get(x)=7,3,5\r\nstart x=1, y=2", TIMED),
    ("op;start;end\nput(x,7);1;pending", "put(x,7) 1.."),
    ("A: write(x,7) (t=1-9)\nB: read(x) [3ms, 5ms] -> 7", TIMED),
    ("start x=0\nA: write 7 from 1 to 9\nB: read() t=3..5, returns 7", TIMED),
    (
        "Key x starts at 2. Client A calls put(x = 7) from t = 1 to t = 9 ms. \
      Client B calls get(x) from t=3 to t=5 ms and gets 7. Is this linearizable?",
        TIMED,
    ),
    ("A: ---|w(x,1)|---|r(x):1|-->", "put(x,1) 6..13; get(x)=1 17..24"),
    ("Time ───►\n--[W(x)=1]--\n────[R(x)=1]──►", "put(x,1) 2..9; get(x)=1 4..11"),
    ("A: Put(y=3)---Put_OK\nB:   Get(y)--Get_OK(y=3)", "put(y,3) 3..19; get(y)=3 5..23"),
    ("get(y) --> ok(3)", "get(y)=3 0..15"),
    ("|-get(x)-| -> 1   |-Wx1-| ok", "get(x)=1 0..9; put(x,1) 18..24"),
];
const TIMED: &str = "put(x,7) 1..9; get(x)=7 3..5";

fn operations(text: &str) -> Vec<TypedOperation> {
    assert!(is_history(text), "{text}");
    solve_history(text).unwrap_or_else(|error| panic!("{text}: {error}")).history.operations
}

fn reading(text: &str) -> String {
    operations(text).iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
}

#[test]
fn each_label_is_read_in_each_bar_and_with_times() {
    for (meaning, labels) in [
        ("put(y,1)", "Wy1;wy1;Wy=1;W(y)1;W(y=1);write(y, 1);Put(\"y\",\"1\");Put(“y”, “1”) -> OK;y.write(1);set y 1"),
        ("get(y)=1", "Ry1;R(y)1;r(y,1);read(y):1;Get(\"y\") -> \"1\";y.read() returns 1;y.read(1);read y => 1"),
        ("get(y)=_", "Ry_;Ry⊥;R(y)NIL;get(y)=\"\";Get(y) → ErrNoKey"),
        ("get(y)=?", "Ry?;R(y)?;get(y) = ?;get（y）=？"),
        ("put(x,1)", "W1;write(1);write(1) -> ok;write 1"),
        ("put(x,-1)", "put(x,-1)"),
        ("get(x)=1", "R1;R(1);read() -> 1"),
        ("append(x,p)", "Ap;A(x)p;Append('x','p')"),
    ] {
        for label in labels.split(';') {
            for times in
                ["2..7", "[2, 7]", "2-7", "from 2 to 7", "@2..7"].iter().take(if label.contains('(') { 5 } else { 1 })
            {
                assert_eq!(reading(&format!("start x=5\nAnn: {label} {times}")), format!("{meaning} 2..7"));
            }
            for (left, right) in [("|-", "-|"), ("[-- ", " --]"), ("<-", "->"), ("|<--", "-->|"), ("├─", "─┤")]
            {
                let text = format!("C1 {left}{label}{right}");
                let last = text.chars().count() + text.matches(['（', '）', '？']).count() - 1;
                assert_eq!(reading(&text), format!("{meaning} 3..{last}"));
            }
        }
    }
}

#[test]
fn lines_are_read_as_courses_print_them() {
    for (text, meaning) in [
        ("P1: W(x)a\nP2:        R(x)a", "put(x,a) 4..8; get(x)=a 11..15"),
        ("example history 1:\n```\n  |-Wx1-|\n    |-Rx1-| # late\ntime --->\n```", "put(x,1) 2..8; get(x)=1 4..10"),
        ("Initially, n is 0.\nClient 1: read() = 0 1..2\nIs this history linearizable?", "get(n)=0 1..2"),
        ("C1: Wx1 0..; Rx1 3..4 / C2: get(x) 5..", "put(x,1) 0..; get(x)=1 3..4; get(x) 5.."),
        ("客户端A：|-Ax-| |-Rxy-|", "append(x,x) 9..14; get(x)=xy 16..22"),
    ] {
        assert_eq!(reading(text), meaning);
    }
}

#[test]
fn tables_sentences_and_time_lines_are_read() {
    for (text, meaning) in PASTED {
        assert_eq!(reading(text), meaning, "{text}");
        for (at, _) in text.char_indices() {
            let changed = format!("{}§{}", &text[..at], &text[at..]);
            assert!(solve_history(&changed).is_err(), "{changed}");
        }
    }
    assert_eq!(operations("|-get(x)-| = 1")[0].label, "get(x)→1");
}

#[test]
fn other_texts_about_operations_get_the_error_of_a_history() {
    for text in [
        "A: --|s.enq(a)|--|s.deq(b)|->",
        "{:process 3, :type :invoke, :f :read, :value nil}",
        "One client sends write(x), and a little later another one sends read(x).",
        "| Client | Op | Start | End | Note |\n| A | write(1) | 2 | 4 | lost |",
    ] {
        assert!(matches!(solve_text(text), SolvedText::InvalidHistory { .. }), "{text}");
    }
    assert!(!is_history("S1: 1 put(x,1) 2 get(x)"));
}

#[test]
fn line_endings_and_spaces_do_not_change_the_answer() {
    for case in cases() {
        let text = case["text"].as_str().unwrap();
        let ends = ["\r\n", "\r", "\u{2028}", " \t\n\n"].map(|end| text.replace('\n', end));
        for variant in ends.into_iter().chain([format!("\u{feff}{text}\n"), text.replace(' ', "\u{a0}")]) {
            assert_eq!(solve_history(&variant), solve_history(text), "{variant}");
        }
    }
}

#[test]
fn errors_name_the_invalid_or_ambiguous_part() {
    use HistoryProblem::*;
    for (text, problem, found) in [
        ("start x=1", NoOperations, ""),
        ("|-Wx1-|\nAssume two copies", Unexpected, "Assume two copies"),
        ("|-Wx1-| (lost)", Unexpected, "(lost)"),
        ("|--cas(x,1,2)--|", Unexpected, "cas(x,1,2)--|"),
        ("|-put(x,1)=fail-|", Unexpected, "=fail-|"),
        ("get(x)=timeout 1..2", Unexpected, "timeout"),
        ("put(x,1) 1..2.5", Unexpected, ".5"),
        ("put(x,1) [1ms, 2s]", Unexpected, "s"),
        ("op,start (s),end (ms)\nWx1,1,2", Unexpected, "ms"),
        ("op,start,end\nWx1,1,2,5", Unexpected, "5"),
        ("op,start,end\nWx1,1,", NoTimes, "Wx1"),
        ("[Wx1]---->", Unexpected, "---->"),
        ("--|-Wx1-|-Rx1-|", Unexpected, "-Rx1-|"),
        ("Get(x)--Get_OK(y=1)", Unexpected, "--Get_OK(y=1)"),
        ("Put(x=1)--Get_OK", Unexpected, "--Get_OK"),
        ("|-Rx1-| = 2", Unexpected, "= 2"),
        ("|--Wx1--", OpenBar, "Wx1"),
        ("C1:\t|-Wx1-|", Tab, "Wx1"),
        ("|-Rx-|", NoValue, "Rx"),
        ("|-Wx?-|", NoValue, "Wx?"),
        ("Wx1 0..2\n|-Rx1-|", NoTimes, "Rx1"),
        ("C1: Wx1; Wx2\nC2: Rx1", NoTimes, "Wx1"),
        ("Wx1 5..2", EndsBeforeStart, "Wx1"),
        ("C1: Wx1 0..5\nC1: Rx_ 5..9", ClientOverlap, "Rx_"),
        ("|-Rx1-...", UnansweredRead, "Rx1"),
        ("start x=1 x=2", StartTwice, "x"),
        ("|-Rx0-| |-Wx1-|", StartUnknown, "x"),
        ("|-Wx1-| |-Ax2-| |-Rx12-|", UnclearKey, "Ax2"),
        ("|-Wy1-| |-R1-|", UnclearKey, "R1"),
        ("|-Wx1-| |-Retry-|", UnclearKey, "Retry"),
    ] {
        assert!(is_history(text), "{text}");
        let error = solve_history(text).unwrap_err();
        assert_eq!((error.problem, error.found.as_str()), (problem, found), "{text}");
    }
}

#[test]
fn an_unknown_character_is_never_skipped() {
    for case in cases() {
        let text = case["text"].as_str().unwrap();
        for at in 0..=text.len() {
            let changed = format!("{}§{}", &text[..at], &text[at..]);
            assert!(solve_history(&changed).is_err(), "{changed}");
        }
    }
}

#[test]
fn logs_are_not_taken_for_a_history() {
    for text in ["R1 1 1", "rf0 1 1", "A(leader) 1 2", "| A | 1 |\n|---|---|", "A: 1(x=1)", "a 1 2", "[-]", "A - / B 1"]
    {
        assert!(!is_history(text), "{text}");
    }
}

#[test]
fn bars_that_lost_their_columns_get_no_verdict() {
    for case in cases().filter(|case| case["text"].to_string().contains('|')) {
        let text = case["text"].as_str().unwrap();
        let packed = text.split(' ').filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
        for copy in [packed, text.replace(": ", ":\n"), text.replace("-|", "–|")] {
            let answer = solve_history(&copy).unwrap();
            assert_eq!((answer.linearizable, answer.history.columns_lost), (None, true), "{copy}");
            assert!(solve_history(&format!("{copy}\naligned")).unwrap().linearizable.is_some());
        }
    }
}

#[test]
fn a_move_keeps_the_notation() {
    for (text, (operation, from, to), moved) in [
        ("A: |-Wx1-|     |-Rx1-| # c\r\n", (0, 5, 11), "A:   |-Wx1-|   |-Rx1-| # c\r\n"),
        ("A: |-Wx1-|     |-Rx1-|", (0, 3, 99), "A: |---Wx1---| |-Rx1-|"),
        ("[---W(x)1---]", (0, 12, 12), "    [-W(x)1-]"),
        ("A: --[Wx1]----->", (0, 7, 11), "A: ----[Wx1]--->"),
        ("Put(x=1)--OK", (0, 1, 14), " Put(x=1)----OK"),
        ("|-Wx1-...", (0, 2, 0), "  |-Wx1-..."),
        ("P1: W(x)a", (0, 4, 12), "P1: |-W(x)a-|"),
        ("Put(x, 1) [8, 9]; Rx1 20..30", (0, 10, 25), "Put(x, 1) [10, 19]; Rx1 20..30"),
        ("|-Wx1-|\n   |-Rx1-|", (1, 0, 6), "|-Wx1-|\n|-Rx1-|\naligned"),
    ] {
        assert_eq!(move_operation(text, operation, from, to).as_deref(), Some(moved));
    }
}

#[test]
#[ignore = "slow"]
fn random_moves_change_only_the_times_of_one_operation() {
    let mut below = dice(1);
    let bare = "P1: W(x)a   R(x)b\nP2:    W(x)b".to_owned();
    let pasted = PASTED.map(|(text, _)| text.to_owned());
    for mut text in cases().map(|case| case["text"].as_str().unwrap().to_owned()).chain([bare]).chain(pasted) {
        let mut expected = operations(&text);
        for _ in 0..40 {
            let at = below(expected.len());
            text = move_operation(&text, at, below(60) as u32, below(60) as u32).unwrap();
            let moved = operations(&text);
            (expected[at].from, expected[at].to) = (moved[at].from, moved[at].to);
            assert_eq!(moved, expected, "{text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn half_typed_texts_can_be_solved_and_moved_or_are_refused() {
    let (mut below, signs) = (dice(2), "|-<>[]().,;:/#=?_\"0 9WRAx\n\r\t…─写\u{feff}".chars().collect::<Vec<_>>());
    let pasted = PASTED.map(|(text, _)| text.to_owned());
    for whole in cases().map(|case| case["text"].as_str().unwrap().to_owned()).chain(pasted) {
        for _ in 0..200 {
            let mut text: Vec<_> = whole.chars().collect();
            let at = below(text.len() - 2);
            text.splice(at..at + below(3), [signs[below(signs.len())]]);
            let text = String::from_iter(text);
            let count = solve_history(&text).map_or(0, |answer| answer.history.operations.len());
            let moved = move_operation(&text, below(count.max(1)), below(60) as u32, below(60) as u32);
            assert_eq!(moved.is_some(), count > 0, "{text}");
        }
    }
}
