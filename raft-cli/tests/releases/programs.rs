//! Users' Rafts still pass `raft-sim test` with the adapters that each release gave them.

use std::path::Path;
use std::process::Command;

use super::{BINARY, files_in, succeed};
use crate::programs::PYTHON;

fn test(flags: &str, interpreter: &str, program: &Path) {
    let mut command = Command::new(BINARY);
    command.args("test --seed 1 --schedules 1 --jobs 1 --step-timeout 60000".split(' ')).args(flags.split(' '));
    succeed(command.args(["--", interpreter]).arg(program).env("PYTHONDONTWRITEBYTECODE", "1"));
}

#[test]
fn released_python_adapters_pass() {
    for folder in files_in("programs", "general-python") {
        test("--servers 3", PYTHON, &folder.join("raft.py"));
    }
    for folder in files_in("programs", "handlers-python") {
        test("--stage 12", PYTHON, &folder.join("adapter.py"));
    }
}

#[test]
fn a_released_program_with_calls_passes() {
    for program in files_in("programs", "calls.mjs") {
        test("--stage 2", "node", &program);
    }
}
