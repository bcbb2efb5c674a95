//! `raft-sim lesson grade` with the files that forms export and students type.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::support::{Finished, assert_contains, raft_sim};

const RELEASED_CODES: &str = include_str!("../../tests/releases/5f77931/codes/shipped.txt");

fn code_of(lesson: &str) -> &'static str {
    RELEASED_CODES.lines().find_map(|line| line.strip_prefix(lesson)?.strip_prefix(' ')).unwrap()
}

fn code() -> &'static str {
    code_of("partition")
}

/// Grades `text` after replacing each `CODE` by a valid completion code.
fn grade(text: &str, flags: &str) -> Finished {
    raft_sim(&format!("lesson grade - {flags}"), &text.replace("CODE", code()))
}

fn grade_file(name: &str, bytes: &[u8], flags: &str) -> Finished {
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), bytes).unwrap();
    raft_sim(&format!("lesson grade {name} {flags}"), "")
}

fn json(graded: &Finished) -> Vec<Value> {
    graded.out.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Each row as "line name: result", with the result up to its first colon.
fn summary(graded: &Finished) -> Vec<String> {
    let row = |row: &Value| {
        let [name, result] = ["name", "result"].map(|field| row[field].as_str().unwrap());
        format!("{} {name}: {}", row["line"], result.split(':').next().unwrap())
    };
    json(graded).iter().map(row).collect()
}

#[track_caller]
fn assert_rows(text: &str, expected: &[&str]) {
    let graded = grade(text, "--json");
    assert_eq!(summary(&graded), expected, "{text}\n{}", graded.err);
    assert_eq!(graded.code, Some(i32::from(!expected.iter().all(|row| row.ends_with(": complete")))), "{text}");
}

#[test]
fn microsoft_forms_gives_names_and_addresses() {
    let export = "Id,Start time,Completion time,Email,Name,Your name,Paste your completion code\r\n\
        1,3/2/2026 10:14:05 AM,3/2/2026 10:31:47 AM,student.0417@campus.example.edu,Mira Okafor,Mira,CODE\r\n\
        2,3/2/2026 10:14:05 AM,3/2/2026 10:31:47 AM,student.0988@campus.example.edu,Jon Berg,,\r\n\
        3,3/2/2026 10:14:05 AM,3/2/2026 10:31:47 AM,anonymous,,Li Na,CODE\r\n";
    assert_rows(export, &["2 Mira Okafor: complete", "3 Jon Berg: no code", "4 Li Na: complete"]);
    let addresses: Vec<Value> = json(&grade(export, "--json")).iter().map(|row| row["email"].clone()).collect();
    assert_eq!(
        addresses,
        ["student.0417@campus.example.edu".into(), "student.0988@campus.example.edu".into(), Value::Null]
    );
}

#[test]
fn google_forms_without_a_name_gives_the_address() {
    let export = "\"Timestamp\",\"Username\",\"Paste it here (raft1-...)\",\"Comments\"\n\
        \"2026/03/02 10:14:05 AM GMT+1\",\"mira@example.edu\",\"Here it is:\n\nCODE\nThanks\",\"Fun, \"\"really\"\"\"\n\
        \n\"2026/03/02 10:15:05 AM GMT+1\",\"jon@example.edu\",\"CODE\",\"\"";
    assert_rows(export, &["2 mira@example.edu: complete", "7 jon@example.edu: complete"]);
}

#[test]
fn moodle_canvas_and_wenjuanxing_give_names() {
    let moodle = "\u{feff}Nachname,Vorname,E-Mail-Adresse,Status,Begonnen,\"Bewertung/2,00\",\"Antwort 1\"\n\
        Berg,Jon,jon@example.de,Beendet,\"1. März 2026  10:05\",\"0,00\",-\n\
        Becker,Lea,lea@example.de,Beendet,\"1. März 2026  10:05\",\"2,00\",CODE\n";
    assert_rows(moodle, &["2 Berg Jon: no code", "3 Becker Lea: complete"]);
    let canvas = "name,id,sis_id,section,submitted,\"101: <p>Name the lesson,\nplease</p>\",0.0,102: Code,1.0,score\n\
        \"Okafor, Mira\",11,A1,Sec A,2026-03-02 23:30:00 UTC,Partition,0.0,<p>CODE</p>,1.0,1.0\n";
    assert_rows(canvas, &["3 Okafor, Mira: complete"]);
    let wenjuanxing = "序号,提交答卷时间,所用时间,来源,来自IP,1、您的姓名：,2、学号,3、请粘贴\n\
        1,2026/3/2 10:14:05,180秒,微信,192.0.2.1(北京-北京),张伟,20260417,CODE\n\
        2,2026/3/2 10:15:05,12秒,微信,192.0.2.2(上海-上海),(空),20260988,(空)\n";
    assert_rows(wenjuanxing, &["2 张伟: complete", "3 20260988: no code"]);
}

#[test]
#[ignore = "slow"]
fn any_separator_and_a_header_in_any_language_work() {
    let export = "Tunnus|Aika|Tila|Opiskelija|Vastaus\n1|2.3.2026 10.14|Valmis|Aino Mäki|CODE\n\
        2|2.3.2026 10.15|Valmis|Eero Virtanen|CODE\n3|2.3.2026 10.16|Valmis|Liisa Aho|CODE\n";
    for separator in [",", ";", "\t", "|", "~"] {
        let rows = ["2 Aino Mäki: complete", "3 Eero Virtanen: complete", "4 Liisa Aho: complete"];
        assert_rows(&export.replace('|', separator), &rows);
    }
    assert_contains(&grade(export, "--json").err, "line 1 has no code and is read as the header");
    assert_rows("sep=;\nName;Points;Code\nOkafor, Mira;1,5;CODE", &["3 Okafor, Mira: complete"]);
    assert_rows(
        "Week 3,,\nExported,by,me\n\nName,Group,Code\nAnn,A,CODE\n,,\nName,Group,Code\n-----",
        &["5 Ann: complete"],
    );
    for header in ["Response", "完成码", "姓名，完成码", "Name Code"] {
        assert_rows(&format!("{header}\nAnn CODE"), &["2 Ann: complete"]);
    }
}

#[test]
fn a_first_learner_without_a_code_is_no_header() {
    for first in ["Jon Berg,", "Jon Berg", "Jon Berg,jon@example.edu"] {
        assert_rows(&format!("{first}\nAnn,CODE"), &["1 Jon Berg: no code", "2 Ann: complete"]);
    }
    assert_rows("Berg, Jon\nOkafor, Mira CODE", &["1 Berg Jon: no code", "2 Okafor Mira: complete"]);
}

#[test]
fn an_open_quotation_mark_does_not_give_one_learner_the_codes_of_others() {
    for first in ["\"Ann,CODE", "Ann,\"CODE"] {
        assert_rows(&format!("{first}\nBo,CODE\nCy,CODE"), &["1 Ann: complete", "2 Bo: complete", "3 Cy: complete"]);
    }
}

#[test]
fn long_names_stay_whole() {
    let name = "María del Carmen Guadalupe Fernández de Córdoba y Álvarez de Toledo-Silva";
    for flags in ["--json", "--csv", "--steps 1"] {
        assert_contains(&grade(&format!("{name} CODE"), flags).out, name);
    }
}

#[test]
#[ignore = "slow"]
fn codes_are_found_as_students_type_them() {
    let (letters, (start, end)) = (&code()["raft1-".len()..], code().split_at(20));
    let lines = [
        format!("Eve Raft1-{letters}"),
        format!("Eve RAFT1-{letters}."),
        format!("Eve raft1 – {letters}"),
        format!("Eve {start} {end}"),
        format!("Eve {start}\n> {end}"),
        format!("Eve {start}\u{200b}{end}"),
        "Eve-CODE".into(),
        "Eve_CODE".into(),
        "EveCODE".into(),
        "CODE-Eve".into(),
        "Eve: “CODE”".into(),
    ];
    for line in lines {
        assert_rows(&line, &["1 Eve: complete"]);
    }
    assert_rows(&format!("Eve {start}\n{end}\nBo CODE"), &["1 Eve: complete", "3 Bo: complete"]);
    assert_rows(
        &format!("Eve Raft1-{}\nBo draft1-final", &letters[..20]),
        &["1 Eve: invalid", "2 Bo draft1-final: no code"],
    );
    let with_hyphen =
        RELEASED_CODES.split_whitespace().find(|word| word.starts_with("raft1-") && word[6..].contains('-'));
    assert_rows(&format!("Eve {}", with_hyphen.unwrap().replace('-', "–")), &["1 Eve: complete"]);
}

#[test]
fn a_name_belongs_to_the_lone_codes_below_it() {
    let list = "# Week 3\nGil\nCODE\nCODE\nJon\nName: Bo\n\nCode: CODE\nAnn CODE\nCODE";
    let rows =
        ["3 Gil: complete", "4 Gil: complete", "5 Jon: no code", "8 Bo: complete", "9 Ann: complete", "10 : complete"];
    assert_rows(list, &rows);
    assert_rows("Name,Code\nGil,\n,CODE", &["2 Gil: no code", "3 : complete"]);
}

#[test]
#[ignore = "slow"]
fn an_older_encoding_is_read_only_if_it_is_named() {
    for (name, bytes, encoding) in [
        ("Иван Петров", &b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2"[..], "windows-1251"),
        ("Dvořák", b"Dvo\xf8\xe1k", "windows-1250"),
        ("Zoë", b"Zo\xeb", "windows-1252"),
        ("张伟", b"\xd5\xc5\xce\xb0", "gbk"),
        ("山田", b"\x8e\x52\x93\x63", "shift_jis"),
    ] {
        let export = [b"Name;Code\r\n", bytes, b";", code().as_bytes()].concat();
        let refused = grade_file("older.csv", &export, "--json");
        assert_eq!((refused.code, refused.out.as_str()), (Some(2), ""), "{name}");
        assert_contains(&refused.err, "line 2: found bytes that are invalid in UTF-8");
        assert_contains(&refused.err, "--encoding");
        let graded = grade_file("older.csv", &export, &format!("--json --encoding {encoding}"));
        assert_eq!(summary(&graded), [format!("2 {name}: complete")]);
    }
}

#[test]
fn utf16_needs_a_byte_order_mark_or_its_name() {
    let marked: Vec<u8> = format!("\u{feff}张伟;{}", code()).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let unmarked = &marked[2..];
    assert_eq!(summary(&grade_file("wide.csv", &marked, "--json")), ["1 张伟: complete"]);
    assert_eq!(summary(&grade_file("wide.csv", unmarked, "--json --encoding utf-16le")), ["1 张伟: complete"]);
    assert_contains(&grade_file("wide.csv", unmarked, "--json").err, "UTF-16 without a byte-order mark");
}

#[test]
fn a_workbook_is_refused_with_advice() {
    let graded = grade_file("answers.xlsx", b"PK\x03\x04\x14\0\x06\0", "--json");
    assert_eq!(graded.code, Some(2));
    assert_contains(&graded.err, "Save it as CSV");
}

#[test]
fn csv_output_has_the_fields_of_json_and_no_formula() {
    let names = ["=1+1", "+1", "-1", "@SUM(A1)", "＝1", "a;=1+1", "Okafor, \"Mira\""];
    let lines: Vec<String> = names.iter().map(|name| format!("\"{}\",CODE", name.replace('"', "\"\""))).collect();
    let export = format!("Name,Code\n{}\nJon,", lines.join("\n"));
    let graded = grade(&export, "--csv");
    let mut reader = csv::Reader::from_reader(graded.out.strip_prefix('\u{feff}').unwrap().as_bytes());
    let header = reader.headers().unwrap().clone();
    let rows: Vec<csv::StringRecord> = reader.records().map(Result::unwrap).collect();
    let written: Vec<&str> = rows.iter().map(|row| &row[1]).collect();
    assert_eq!(written, ["'=1+1", "'+1", "'-1", "'@SUM(A1)", "'＝1", "a;'=1+1", "Okafor, \"Mira\"", "Jon"]);
    let object = &json(&grade(&export, "--json"))[6];
    assert_eq!(header.len(), object.as_object().unwrap().len());
    for (field, cell) in header.iter().zip(&rows[6]) {
        let expected = match &object[field] {
            Value::String(text) => text.clone(),
            Value::Null | Value::Array(_) => String::new(),
            other => other.to_string(),
        };
        assert_eq!(cell, expected, "{field}");
    }
    assert_eq!(graded.code, Some(1));
}

#[test]
fn a_changed_lesson_accepts_its_released_codes_by_name_and_by_file() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons/terms");
    let copy = Path::new(env!("CARGO_TARGET_TMPDIR"));
    for name in ["terms.lesson.md", "first-election.json", "terms.json"] {
        fs::copy(file.join(name), copy.join(name)).unwrap();
    }
    for (lesson, exit) in [("terms", 0), ("terms.lesson.md", 0), ("partition", 1)] {
        assert_eq!(grade(code_of("terms"), &format!("--lesson {lesson}")).code, Some(exit), "{lesson}");
    }
}
