//! No tested program outlives `raft-sim test`, even if a launcher has started it.
//!
//! To observe this, each program holds a TCP connection to the test, which closes when the program ends.
#![cfg(unix)]

use std::io::{ErrorKind, Read};
use std::net::{TcpListener, TcpStream};
use std::os::unix::process::ExitStatusExt;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};

use crate::programs::EXAMPLES;
use crate::support::cluster::{PATIENCE, wait_for};

/// A launcher that waits for the program. The final `true` keeps the shell from replacing itself by the program.
const WAITING_LAUNCHER: &str = r#"python3 -c "$0"; true"#;
/// A launcher that exits as soon as the program has printed a line.
const ENDING_LAUNCHER: &str = r#"{ python3 -c "$0" & } | read -r line"#;
/// Python code that blocks until the test closes the connection, so a failed test leaves no process behind.
const HANG: &str = "test.recv(1)";
const NO_TIMEOUT: &str = "--step-timeout 3600000";

fn start(options: &str, launcher: &str, program: &str) -> (Child, TcpListener) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let port = listener.local_addr().unwrap().port();
    let connect = format!("import socket; test = socket.create_connection(('127.0.0.1', {port}))");
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-sim"));
    command.args(["test", "--jobs", "1"]).args(options.split(' '));
    command.args(["--", "sh", "-c", launcher, &format!("{connect}\n{program}")]);
    command.env("PYTHONPATH", EXAMPLES).env("PYTHONDONTWRITEBYTECODE", "1");
    (command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap(), listener)
}

fn accept(listener: &TcpListener) -> Option<TcpStream> {
    listener.accept().ok().map(|(program, _)| program)
}

#[track_caller]
fn assert_ends(mut program: TcpStream) {
    program.set_nonblocking(false).unwrap();
    // On macOS, setting a timeout fails if the connection is already closed.
    drop(program.set_read_timeout(Some(PATIENCE)));
    let read = program.read(&mut [0]).map_err(|error| error.kind());
    assert!(matches!(read, Ok(0) | Err(ErrorKind::ConnectionReset)), "the program still runs: {read:?}");
}

#[test]
#[ignore = "slow"]
fn a_timeout_ends_the_program() {
    let program = format!(r#"print('{{"raft_handlers": 1}}', flush=True); {HANG}"#);
    let (mut command, listener) = start("--step-timeout 1000", WAITING_LAUNCHER, &program);
    assert_eq!(command.wait().unwrap().code(), Some(2));
    // There may be no connection: on an overloaded machine, the timeout can expire before the program connects.
    accept(&listener).into_iter().for_each(assert_ends);
}

#[test]
fn a_verdict_ends_the_program() {
    let program = format!("import runpy; runpy.run_module('raft', run_name='__main__'); {HANG}");
    let options = format!("{NO_TIMEOUT} --servers 1 --seed 1 --schedules 1");
    let (mut command, listener) = start(&options, WAITING_LAUNCHER, &program);
    assert_eq!(command.wait().unwrap().code(), Some(0));
    assert_ends(wait_for("the program", || accept(&listener)));
}

#[test]
fn the_program_is_ended_after_its_launcher_has_ended() {
    let (mut command, listener) = start(NO_TIMEOUT, ENDING_LAUNCHER, &format!("print(flush=True); {HANG}"));
    assert_eq!(command.wait().unwrap().code(), Some(2));
    assert_ends(wait_for("the program", || accept(&listener)));
}

#[test]
fn a_signal_to_the_command_ends_the_program() {
    // SIGINT is not tested, because it is ignored when a script runs the tests in the background.
    for signal in [Signal::TERM, Signal::KILL] {
        let (mut command, listener) = start(NO_TIMEOUT, WAITING_LAUNCHER, &format!("input(); test.send(b'.'); {HANG}"));
        let mut program = wait_for("the program", || accept(&listener));
        program.set_nonblocking(false).unwrap();
        program.read_exact(&mut [0]).unwrap();
        kill_process(Pid::from_child(&command), signal).unwrap();
        assert_eq!(command.wait().unwrap().signal(), Some(signal.as_raw()));
        assert_ends(program);
    }
}
