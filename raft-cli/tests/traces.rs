//! `check`, `convert` and `open` on logs.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::support::{assert_contains, raft_sim};

const DIRECTORY: &str = env!("CARGO_TARGET_TMPDIR");

fn write(name: &str, text: &str) {
    let path = Path::new(DIRECTORY).join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

#[test]
fn a_violation_names_its_files_and_can_be_excepted() {
    write("a.log", "10:00:00 INFO: a1 became leader at term 2\n");
    write("b.log", "starting\n10:00:01 INFO: b2 became leader at term 2\n");
    let checked = raft_sim("check a.log b.log", "");
    assert_eq!(checked.code, Some(1));
    for part in ["format: etcd_log, 2 lines used", "S1 is a1, S2 is b2", "see lines 1 of a.log, 2 of b.log"] {
        assert_contains(&checked.out, part);
    }
    let converted = raft_sim("convert a.log b.log", "").out;
    assert_contains(&converted, r#""event":"leader","term":2,"source":"b.log:2""#);
    assert_eq!(raft_sim("check -", &converted).code, Some(1));
    assert_eq!(raft_sim("check - --except Election-Safety", &converted).code, Some(0));
    assert_contains(&raft_sim("check a.log --except safety", "").err, "one of election_safety");
}

#[test]
fn a_pattern_gives_lanes_but_no_verdict() {
    let (pattern, text) = (r"--pattern (?<time>\S+)\s(?<server>\w+):\s(?<text>.*)", "start\n1.5s oslo: hello");
    let note = r#"{"time_us":1500000,"server":1,"event":"note","source":"-:2","text":"hello"}"#;
    assert_contains(&raft_sim(&format!("convert - {pattern}"), text).out, note);
    assert_contains(&raft_sim(&format!("check - {pattern}"), text).err, "found text only");
    assert_contains(&raft_sim(&format!("convert - {pattern}"), "start").err, "no line that matches --pattern");
    assert_contains(&raft_sim("convert - --pattern x", "").err, "a group named `server`");
    assert_contains(&raft_sim("convert -", text).err, "describe the lines with --pattern");
}

#[test]
fn open_serves_the_page_and_the_trace_to_this_machine() {
    write("open&me.log", "my trace");
    assert_contains(&raft_sim("open open&me.log --page missing", "").err, "no built page in missing");
    write("page/index.html", "the page");
    write("page/raft-playground.js", "");
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-sim"));
    command.args("open open&me.log --page page --port 0 --no-open".split(' ')).current_dir(DIRECTORY);
    let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
    let line = BufReader::new(child.stdout.take().unwrap()).lines().next().and_then(Result::ok).unwrap_or_default();
    let address = line.split('/').nth(2).unwrap_or_default();
    let get = |(target, host)| {
        let (mut stream, mut response) = (TcpStream::connect(address)?, String::new());
        write!(stream, "GET {target} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")?;
        stream.read_to_string(&mut response).map(|_| response.lines().last().unwrap_or_default().to_owned())
    };
    let trace = "/trace/0/open_me.log";
    let bodies = [("/", address), (trace, address), (trace, "other.invalid"), ("/trace/0/a.log", address)].map(get);
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(address.starts_with("127.0.0.1:") && line.contains("/?trace=trace/0/open_me.log "), "{line}");
    assert_eq!(bodies.map(Result::unwrap), ["the page", "my trace", "403 Forbidden", "404 Not Found"]);
}
