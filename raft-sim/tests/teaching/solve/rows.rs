//! The notations of rows, and the errors in them.

use raft_sim::solve::{format_rows, parse_rows};

fn read(text: &str) -> String {
    parse_rows(text).map_or_else(|error| error.to_string(), |rows| format_rows(&rows))
}

#[test]
fn every_notation_gives_the_same_rows() {
    for text in [
        "1 1 2 / 1 / -",
        "1,1,2\r\n1\r\n-\r\n",
        "\u{feff}1\t1\t2\n1\t\t\n-\t\t\n",
        "[1, 1, 2]\n[1]\n[]",
        "[[1,1,2],[1],[]]",
        "[\n  [1, 1, 2],\n  [1],\n  []\n]",
        "[1 1 2] [1] []",
        "[1][1][2]\n[1]\nempty",
        "1 1 2; 1; -",
        "1 1 2 | 1 | -",
        "1;1;2\n1;;\n-;;",
        "S1: 1 1 2\n\nS2: 1\n\nS3:",
        "  - S1: 1 1 2\n  - S2: 1\n  - S3: -",
        "> S1: 1 1 2\n>\n> S2: 1\n>\n> S3:",
        "//   S1: 1 1 2\n//   S2: 1\n//   S3:",
        "S3: -\nS1: 1 1 2\nS2: 1",
        "S1: 1 1 2, S2: 1, S3: ∅",
        "Server 1: T1 T1 T2\nServer 2: T1\nServer 3: —",
        "1: 1 1 2\n2) 1\n(3) -",
        "(a) 1 1 2\nb) 1\nc. -",
        "alice = (1, 1, 2)\nbob = (1)\ncarol = ()",
        "log index 1 2 3\n1 1 2\n1 - -\n- - -",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t",
        "1 2 3 4\n(a) 1 1 2\n(b) 1\n(c)",
        "\"server\",\"1\",\"2\",\"3\"\n\"S1\",\"1\",\"1\",\"2\"\n\"S2\",\"1\",,\n\"S3\",,,",
        "| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
        "索引：１　２　３\nＳ１：１，１、２\n服务器２：【１】\n节点 3：空",
    ] {
        assert_eq!(read(text), "1 1 2 / 1 / -", "{text:?}");
    }
}

#[test]
fn annotations_may_precede_or_follow_the_entries() {
    let expected = "1 2 leader term 3 commit 1 / ? term 2 down";
    for text in [
        expected,
        "leader for term 3: 1 2 (commit index 1)\n? down, term=2",
        "S1 (leader, currentTerm: 3, commitIndex: 1): [1, 2]\nS2 (crashed, term2): ?",
        "1 2 领导者 任期3 提交 1\n？ 任期 2 宕机",
    ] {
        assert_eq!(read(text), expected, "{text:?}");
    }
    assert_eq!(parse_rows("(a) 1").unwrap()[0].label.as_deref(), Some("a"));
}

#[test]
fn an_empty_log_before_a_name_is_not_a_bullet() {
    assert_eq!(read("- / S2: 1"), "- / 1");
}

#[test]
fn a_bare_header_that_starts_above_one_is_an_error() {
    assert!(read("10 11 12\nS1: 3\nS2: 3 3 4").starts_with("line 1: found index 10 in the header"));
    assert_eq!(read("2 3 4\n2\n2"), "2 3 4 / 2 / 2");
}

#[test]
fn a_log_that_counts_up_is_not_a_header() {
    assert_eq!(read("1 2 3 4 / 1 1 / 1"), "1 2 3 4 / 1 1 / 1");
    assert_eq!(read("1 2 3 4\n1 2\n1"), "1 2 3 4 / 1 2 / 1");
    assert_eq!(read("S1: 1 2 3 4\n1 1\n1"), "1 2 3 4 / 1 1 / 1");
    assert_eq!(read("[112] / 1"), "112 / 1");
}

#[test]
fn errors_name_what_was_found() {
    for (text, start) in [
        (" \n", "found no rows"),
        (&"1 ".repeat(10_001), "found 20002 bytes of text; expected at most 20000"),
        (&"1\n".repeat(10), "found 10 rows; expected at most 9 servers"),
        (&"1 ".repeat(101), "line 1: found 101 entries; expected at most 100"),
        ("1\n1 0", "line 2: found term 0; expected 1 to 999"),
        ("11144556661114455666", "line 1: found term 11144556661114455666;"),
        ("1 1.5", "line 1: found `.`"),
        ("1 x 2", "line 1: found `x`"),
        ("1 1:", "line 1: found `:`"),
        ("1\t\t2", "line 1: found an empty cell or `-` before 2"),
        ("-1", "line 1: found an empty cell or `-` before 1"),
        ("1 ? 2", "line 1: found `?` beside 1"),
        ("? leader term 2", "line 1: found `?` beside leader"),
        ("term 1 1 2", "line 1: expected `term` once, with one number"),
        ("1 commit", "line 1: expected `commit` once"),
        ("leader: 1 1", "line 1: found a leader without a term"),
        ("S0: 1\nS2: 1", "line 1: found S0; expected S1 to S2"),
        ("S1: 1\nS3: 1", "line 2: found S3; expected S1 to S2"),
        ("S1: 1\nS1: 1", "line 2: found a second row for S1"),
        ("index 10 11\n3 3", "line 1: found index 10 in the header"),
        ("1 2 3 4\n1 1 2\n1", "line 1: `1 2 3 4` could be a header or a log"),
        ("1 1\n\n1", "line 2: a blank line could be an empty log"),
        ("112 / 1", "line 1: 112 could be one term or several"),
        ("1;1;2", "line 1: `;` could separate entries or rows"),
    ] {
        assert!(read(text).starts_with(start), "{text:.40}: {}", read(text));
    }
    assert_eq!(parse_rows(&format!("{}\n", "999 ".repeat(100)).repeat(9)).unwrap().len(), 9);
}
