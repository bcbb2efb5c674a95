//! Input files as editors, shells and killed processes leave them.

use std::fs::{self, File};
use std::process::Command;

const SCENARIO: &str = r#"{"servers":3,
"inputs":[{"at_us":600000,"input":{"kind":"propose","value":"x=é共识🦀"}}]}
"#;
const HEADER: &str = "{\"raft_trace\":1,\"servers\":3,\"observed\":[\"client\"]}\n";

fn path(name: &str) -> String {
    format!("{}/saved-{name}", env!("CARGO_TARGET_TMPDIR"))
}

/// Runs the command with `bytes` in the file `FILE` and on standard input. Returns exit code, output and errors.
fn run(name: &str, args: &str, bytes: impl AsRef<[u8]>) -> (i32, String, String) {
    let path = path(name);
    fs::write(&path, bytes).unwrap();
    let args = args.split(' ').map(|arg| if arg == "FILE" { &path } else { arg });
    let output =
        Command::new(env!("CARGO_BIN_EXE_raft-sim")).args(args).stdin(File::open(&path).unwrap()).output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stdout).unwrap(),
        String::from_utf8(output.stderr).unwrap(),
    )
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn utf16_big_endian(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

#[track_caller]
fn assert_all_forms_agree(name: &str, args: &str, text: &str, code: i32) {
    let clean = run(name, args, text);
    assert_eq!(clean.0, code, "{clean:?}");
    for text in [text, &text.replace('\n', "\r\n"), text.trim_end()] {
        let marked = format!("\u{feff}{text}");
        for bytes in [text.into(), utf16(&marked), utf16_big_endian(&marked), marked.into_bytes()] {
            assert_eq!(run(name, args, &bytes), clean, "{args}: {:x?}", &bytes[..4]);
        }
    }
}

/// A trace in which a client writes `written`, then reads `read`.
fn client_trace(written: &str, read: &str) -> String {
    let events = [
        format!(r#""ask","sequence":1,"kind":"write","key":"x","value":"{written}""#),
        r#""answer","sequence":1"#.to_owned(),
        r#""ask","sequence":2,"kind":"read","key":"x""#.to_owned(),
        format!(r#""answer","sequence":2,"value":"{read}""#),
    ];
    HEADER.to_owned() + &events.map(|event| format!("{{\"time_us\":1,\"client\":1,\"event\":{event}}}\n")).concat()
}

#[test]
fn scenarios_give_the_same_run_in_every_encoding() {
    for args in ["run FILE --until 1s --json", "show - --until 1s"] {
        assert_all_forms_agree("scenario", args, SCENARIO, 0);
    }
}

#[test]
fn traces_give_the_same_verdict_in_every_encoding() {
    assert_all_forms_agree("trace", "check -", &client_trace("é", "共识🦀"), 1);
    // The text is long enough for a surrogate pair to span two reads of the file.
    let about = format!("{{\"about\":\"{}\",", "a🦀".repeat(6_000));
    assert_all_forms_agree("trace", "check FILE", &client_trace("é", "é").replacen('{', &about, 1), 0);
}

#[test]
fn a_utf16_trace_may_be_cut_off_within_a_character() {
    let bytes = utf16(&format!("\u{feff}{HEADER}{{\"value\":\"🦀"));
    for missing in 0..4 {
        let (code, out, _) = run("cut", "check -", &bytes[..bytes.len() - missing]);
        assert!(code == 2 && out.contains("line 2: the last line is cut off"), "{out}");
    }
}

#[test]
fn unsupported_encodings_are_named() {
    let lone_surrogate = [utf16("\u{feff}{\"about\":\""), vec![0, 0xd8], utf16("\"}\n")].concat();
    for (bytes, cause) in [
        (&b"\xff\xfe\0\0{\0\0\0"[..], "UTF-32"),
        (b"\x1f\x8b\x08\0", "compressed"),
        (b"{\"about\":\"caf\xe9\"}\n", "save the file as UTF-8"),
        (&lone_surrogate, "save the file as UTF-8"),
        (&utf16(HEADER), "UTF-16 without a byte-order mark"),
        (&utf16_big_endian(HEADER), "UTF-16 without a byte-order mark"),
    ] {
        for args in ["run FILE", "check FILE"] {
            let (code, _, err) = run("unsupported", args, bytes);
            assert!(code == 2 && err.contains(cause), "{args}: {err}");
        }
    }
}

#[test]
fn notes_and_results_in_unsupported_encodings_are_refused() {
    for (bytes, cause) in [(&b"caf\xe9\n"[..], "invalid in UTF-8"), (&utf16(HEADER), "without a byte-order mark")] {
        for args in ["figure FILE", "merge FILE"] {
            let (code, _, err) = run("refused", args, bytes);
            assert!(code == 2 && err.contains(cause) && err.contains("save the file as UTF-8"), "{args}: {err}");
        }
    }
}

#[test]
fn values_with_invalid_bytes_are_not_taken_for_equal() {
    let latin_1: Vec<u8> = client_trace("é", "è").chars().map(|sign| sign as u8).collect();
    let (code, _, err) = run("latin-1", "check FILE", latin_1);
    assert!(code == 2 && err.contains("line 2") && err.contains("save the file as UTF-8"), "{err}");
}

#[test]
fn text_around_a_scenario_is_quoted_in_the_error() {
    for (text, cause) in [("// notes\n{}", "// notes"), ("{}\nPASS", "PASS"), ("", "an empty file")] {
        let (code, _, err) = run("around", "run FILE", text);
        assert!(code == 2 && err.contains(cause), "{err}");
    }
}

#[test]
fn result_files_are_merged_and_resumed_without_losing_a_line() {
    let soak = "soak --seeds 0..2 --faults calm --duration 2s --jobs 1";
    let results = run("results", soak, "").1;
    let merge = "merge --seeds 0..2 FILE";
    assert_all_forms_agree("results", merge, &results.replace('\n', "\n\n"), 0);
    assert!(run("results", merge, &results[..results.len() - 9]).2.contains("the last line is cut off"));
    assert!(
        run("results", merge, format!("{results}done")).2.contains("line 3: expected a result in JSON, found \"done\"")
    );

    let (resume, first) = (format!("{soak} --out FILE"), results.lines().next().unwrap());
    assert_eq!(run("results", &resume, format!("\u{feff}{first}")).0, 0);
    assert_eq!(fs::read_to_string(path("results")).unwrap(), format!("\u{feff}{results}"));
    let wide = utf16(&format!("\u{feff}{first}"));
    let (code, _, err) = run("results", &resume, &wide);
    assert!(code == 2 && err.contains("found UTF-16"), "{err}");
    assert_eq!(fs::read(path("results")).unwrap(), wide);
}

#[test]
fn texts_of_a_trace_put_no_control_characters_on_the_terminal() {
    let text = r"\u001b[2J\u009b\r\nforged";
    let noise = format!("{HEADER}{{\"time_us\":1,\"event\":\"{text}\"}}\n\x1b[31mFAIL\n");
    for trace in [client_trace("a", text), noise] {
        for args in ["check -", "check - --keep-going", "check - --keep-going --json"] {
            let (_, out, err) = run("control", args, &trace);
            let all = out + &err;
            assert!(all.contains("forged") && !all.contains("\nforged"), "{args}: {all:?}");
            assert!(!all.contains(|c: char| c.is_control() && c != '\n'), "{args}: {all:?}");
        }
    }
}

#[test]
fn a_file_without_results_can_be_resumed_but_not_merged() {
    let commands = [
        ("soak --seeds 0..1 --faults calm --duration 2s", "merge"),
        ("explore --epochs 0..1", "explore --epochs 0..1 --merge"),
    ];
    let expected = format!("{}: expected at least one result to merge, found none\n", path("no-results"));
    for (command, merge) in commands {
        assert_eq!(run("no-results", &format!("{command} --out FILE"), "").0, 0, "{command}");
        for text in ["", "\u{feff}\r\n\n", "{\"se"] {
            let (code, out, err) = run("no-results", &format!("{merge} FILE"), text);
            assert_eq!((code, out.as_str()), (2, ""), "{merge}: {text:?}");
            assert!(err.ends_with(&expected), "{err}");
        }
    }
}
