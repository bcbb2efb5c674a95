//! A child process that is killed together with the processes that it has started.
//!
//! Launchers such as `go run`, scripts and version managers run the real program as their own child.

use std::io;
use std::process::{Child, Command, Stdio};

/// A child process and its descendants. Dropping this value kills them all.
pub(crate) struct ProcessGroup {
    pub(crate) leader: Child,
    guard: Option<Child>,
}

impl ProcessGroup {
    pub(crate) fn spawn(command: &mut Command) -> io::Result<Self> {
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
        let leader = command.spawn()?;
        Ok(Self { guard: spawn_guard(&leader), leader })
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        kill_group(&mut self.leader);
        for child in [&mut self.leader].into_iter().chain(&mut self.guard) {
            // Both calls fail only if the process has already ended.
            drop(child.kill().and_then(|()| child.wait()));
        }
    }
}

/// Adds a guard to the group: a shell that kills the group when its input closes, that is, when raft-sim ends.
///
/// The guard is needed because a separate process group gets no Ctrl+C from the terminal. Unlike a signal handler, it
/// works even after SIGKILL. It also keeps the group's id from being reused after the group's first process, `leader`,
/// has ended. Returns `None` if the shell fails to start.
#[cfg(unix)]
fn spawn_guard(leader: &Child) -> Option<Child> {
    use std::os::unix::process::CommandExt;
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", "trap '' HUP INT TERM; read -r line; kill -s KILL 0"]);
    shell.process_group(leader.id().try_into().ok()?);
    shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().ok()
}

#[cfg(unix)]
fn kill_group(leader: &mut Child) {
    use rustix::process::{Pid, Signal, kill_process_group};
    // This fails only if the group has no process left.
    let _ = kill_process_group(Pid::from_child(leader), Signal::KILL);
}

/// Windows needs no process that kills the group when raft-sim ends: Ctrl+C reaches every process of the console.
#[cfg(windows)]
fn spawn_guard(_leader: &Child) -> Option<Child> {
    None
}

/// Kills the tree with `taskkill`, which works only while the leader runs. A job object would need unsafe code.
#[cfg(windows)]
fn kill_group(leader: &mut Child) {
    if matches!(leader.try_wait(), Ok(None)) {
        let mut taskkill = Command::new("taskkill");
        taskkill.args(["/T", "/F", "/PID", &leader.id().to_string()]);
        drop(taskkill.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).status());
    }
}
