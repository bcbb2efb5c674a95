//! Runs a command under a subreaper, which adopts its orphans so that their processor time counts. Only on Linux.
//!
//! A process's time is added to its parent's only when the parent waits for it. Chromium exits without waiting for the
//! ancestor of its renderers, which do most of its work.

use std::process::{Command, ExitCode};

/// The first argument with which xtask starts itself as the reaper.
const ARGUMENT: &str = "--adopt-orphans";

/// Wraps a command in a process that adopts its orphans, so that their processor time counts. `None` where unsupported.
pub(crate) fn around(command: &Command) -> Option<Command> {
    // The reaper is this same executable with `ARGUMENT`, which a test binary would not understand.
    if !cfg!(target_os = "linux") || cfg!(test) {
        return None;
    }
    // This path stays valid if cargo replaces the program's file.
    let mut reaper = Command::new("/proc/self/exe");
    reaper.arg(ARGUMENT).arg(command.get_program()).args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => reaper.env(name, value),
            None => reaper.env_remove(name),
        };
    }
    if let Some(directory) = command.get_current_dir() {
        reaper.current_dir(directory);
    }
    Some(reaper)
}

/// If xtask was started with [`ARGUMENT`], runs the command after it, waits for its orphans, and returns its exit code.
pub(crate) fn run_if_requested() -> Option<ExitCode> {
    let mut words = std::env::args_os().skip(1);
    let program = words.next().filter(|word| word == ARGUMENT).and_then(|_| words.next())?;
    Some(ExitCode::from(run(Command::new(&program).args(words)).unwrap_or_else(|cause| {
        eprintln!("error: `{}` could not be run: {cause}", program.display());
        1
    })))
}

/// Runs the command and waits for its orphans. Returns its exit code as a shell reports it.
#[cfg(target_os = "linux")]
fn run(command: &mut Command) -> std::io::Result<u8> {
    use std::os::unix::process::{CommandExt, ExitStatusExt};
    use std::time::{Duration, Instant};

    /// The time to wait for orphans after the command has ended. Orphans that run longer are not counted.
    const GRACE: Duration = Duration::from_secs(3);

    // SAFETY: this call takes only numbers. If it fails, orphans are not counted.
    unsafe { libc::prctl(libc::PR_SET_CHILD_SUBREAPER, 1 as libc::c_ulong) };
    // The timeout kills only the reaper, so the command must die with it.
    let die_with_reaper = || {
        // SAFETY: this call takes only numbers.
        unsafe { libc::prctl(libc::PR_SET_PDEATHSIG, libc::SIGKILL as libc::c_ulong) };
        Ok(())
    };
    // SAFETY: the closure makes one system call, and does not allocate.
    let child = unsafe { command.pre_exec(die_with_reaper) }.spawn()?.id().cast_signed();
    let wait_for_any = |options| {
        let mut status = 0;
        // SAFETY: the pointer is to a local variable.
        match unsafe { libc::waitpid(-1, &mut status, options) } {
            -1 => Err(std::io::Error::last_os_error()),
            process => Ok((process, std::process::ExitStatus::from_raw(status))),
        }
    };

    let status = loop {
        let (process, status) = wait_for_any(0)?;
        if process == child {
            break status;
        }
    };
    // `waitpid` fails once no orphan is left.
    let ended = Instant::now();
    while wait_for_any(libc::WNOHANG).is_ok() && ended.elapsed() < GRACE {
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(status.code().unwrap_or_else(|| 128 + status.signal().unwrap_or(0)) as u8)
}

#[cfg(not(target_os = "linux"))]
fn run(_: &mut Command) -> std::io::Result<u8> {
    Err(std::io::ErrorKind::Unsupported.into())
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use crate::processor_time::measure;
    use crate::processor_time::tests::{BUSY_SECOND, MOST_OF_A_SECOND};
    use crate::step::Step;

    /// A reaper waits for every child of its process, so this test starts itself again in a process of its own.
    #[test]
    fn the_time_of_an_orphan_counts_and_the_exit_code_stays() {
        const IS_REAPER: &str = "RAFT_TEST_IS_REAPER";
        if std::env::var_os(IS_REAPER).is_some() {
            // The subshell ends at once and leaves an orphan. `cat` ends when the orphan does.
            let script = format!("({BUSY_SECOND} &) | cat; exit 7");
            assert_eq!(run(Command::new("sh").args(["-c", &script])).unwrap(), 7);
            return;
        }
        let mut this_test = Command::new(std::env::current_exe().unwrap());
        this_test.arg("the_time_of_an_orphan_counts").env(IS_REAPER, "1");
        let (_, time) = measure(|| Step::default().run(&mut this_test).unwrap().ok().unwrap());
        assert!(time > MOST_OF_A_SECOND, "{time:?}");
    }
}
