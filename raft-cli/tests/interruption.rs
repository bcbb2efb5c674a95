//! Long work shows its progress on a terminal, and reports what it has found at Ctrl+C.
#![cfg(unix)]

use std::process::Command;

use crate::programs::{EXAMPLES, PYTHON};
use crate::support::assert_contains;
use crate::support::folder::{Folder, PROGRAM};

/// A Python script that runs a command on a terminal and types Ctrl+C after each awaited text. Its alarm ends a hang.
const TERMINAL: &str = r"
import contextlib, os, pty, signal, sys
awaited, command, shown = sys.argv[1].encode().split(b'|'), sys.argv[2:], b''
child, terminal = pty.fork()
if child == 0:
    os.execve(command[0], command, {**os.environ, 'TERM': 'xterm', 'PYTHONDONTWRITEBYTECODE': '1'})
signal.alarm(120)
with contextlib.suppress(OSError):
    while chunk := os.read(terminal, 65536):
        shown += chunk
        if awaited and awaited[0] in shown:
            awaited.pop(0)
            os.write(terminal, b'\x03')
sys.stdout.buffer.write(shown.decode(errors='replace').encode())
code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
sys.exit(code if code >= 0 else 128 - code)
";

#[track_caller]
fn interrupt(folder: &Folder, code: i32, arguments: &str, awaited: &str) -> String {
    folder.finish(code, Command::new(PYTHON).args(["-c", TERMINAL, awaited, PROGRAM]).args(arguments.split(' '))).out
}

#[test]
fn an_interrupted_search_prints_and_saves_its_finding() {
    let folder = Folder::new("interrupted-finding");
    let search = "explore --all --jobs 1 --epochs 0..1000000 --rules-off one_vote_per_term --story s.json";
    assert_contains(&interrupt(&folder, 1, search, " findings)"), "1. S1 times out");
    folder.run(1, "run s.json");
}

#[test]
fn an_interrupted_soak_has_totals_and_no_verdict() {
    let folder = Folder::new("interrupted-soak");
    let shown =
        interrupt(&folder, 2, "soak --jobs 1 --seeds 0..1000000 --faults calm --duration 1s --out f", "(0 failed)");
    assert_contains(&shown, &format!("\n{} holds", folder.read("f").lines().count()));
    assert_contains(&folder.run(2, "merge f").out, "seeds are missing");
}

#[test]
#[cfg(target_os = "linux")]
fn a_signal_during_a_trace_leaves_only_the_old_file() {
    use std::fs;
    use std::os::unix::process::ExitStatusExt;

    use rustix::process::{Pid, Signal, kill_process};

    use crate::support::cluster::wait_for;

    let folder = Folder::new("signal-during-trace");
    folder.run(0, "run --until 300ms --trace t.jsonl");
    let (old, path) = (folder.read("t.jsonl"), folder.0.canonicalize().unwrap());
    let names = || fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().file_name()).collect::<Vec<_>>();
    let before = names();
    // SIGHUP is not tested, because it is ignored when the tests run under `nohup`.
    for signal in [Signal::TERM, Signal::KILL] {
        let arguments = ["run", "--until", "1000h", "--trace", "t.jsonl"];
        let mut command = Command::new(PROGRAM).args(arguments).current_dir(&path).spawn().unwrap();
        let is_new_content = |open: fs::DirEntry| {
            fs::read_link(open.path()).is_ok_and(|file| file.starts_with(&path) && !file.ends_with("t.jsonl"))
                && fs::metadata(open.path()).is_ok_and(|file| file.is_file() && file.len() > 0)
        };
        let descriptors = format!("/proc/{}/fd", command.id());
        wait_for("a part of the trace", || {
            fs::read_dir(&descriptors).ok()?.flatten().any(is_new_content).then_some(())
        });
        kill_process(Pid::from_child(&command), signal).unwrap();
        assert_eq!(command.wait().unwrap().signal(), Some(signal.as_raw()));
        assert_eq!(names(), before);
        assert_eq!(folder.read("t.jsonl"), old);
    }
}

#[test]
#[ignore = "slow"]
fn a_second_interruption_ends_a_step_that_hangs() {
    let hanging = "test --stage 1 --step-timeout 3600000 -- sleep 3600";
    interrupt(&Folder::new("interrupted-twice"), 130, hanging, " tests, |Ctrl+C again");
}

#[test]
#[ignore = "slow"]
fn no_interrupted_command_passes_or_fails_without_a_finding() {
    let folder = Folder::new("interrupted");
    std::os::unix::fs::symlink(EXAMPLES, folder.0.join("example")).unwrap();
    for (arguments, awaited, reported) in [
        ("run --until 1000h --json", "virtual seconds", r#""conclusion":"undecided""#),
        ("show --from 999h --until 1000h", "virtual seconds", "S5"),
        ("shrink --until 1000h", "Shrinking", "undecided"),
        ("exhaust --depth 40 --json", " chunks", r#""ended":"interrupted""#),
        ("explore --goal leaders>5 --epochs 0..1000000", " findings)", " runs, "),
        ("rules one_vote_per_term ack_bounded_by_log --searches 1", "1 of 2 searches", "caught_by"),
        ("explore-rules one_vote_per_term --seeds 0..1000000000", " searches", "interrupted"),
        ("solve --exercises 2000 --only key", "of 2000 exercises", "Answer key"),
        ("test --seed 1 --schedules 100000 --json -- python3 example/raft.py", " schedules", r#""interrupted":true"#),
        ("test --stage 12 --seed 1 --json -- python3 example/raft.py", " tests", r#""interrupted":true"#),
    ] {
        assert_contains(&interrupt(&folder, 2, arguments, awaited), reported);
    }
}
