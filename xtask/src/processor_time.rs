//! Processor time per piece of work, also while other work runs at once.
//!
//! Each thread keeps a total of its own time, the time of the commands that it ran, and the time of the threads that
//! worked for it. Only Unix reports these times.

use std::cell::Cell;
use std::process::{Child, ExitStatus};
use std::time::Duration;

pub(crate) const IS_MEASURED: bool = cfg!(unix);

thread_local! {
    static OF_OTHERS: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// Runs `work`, and returns its result and its processor time.
pub(crate) fn measure<T>(work: impl FnOnce() -> T) -> (T, Duration) {
    let account = || of_this_thread() + OF_OTHERS.get();
    let before = account();
    let result = work();
    (result, account().saturating_sub(before))
}

/// Adds the time of a command or another thread to this thread's total.
pub(crate) fn charge(time: Duration) {
    OF_OTHERS.set(OF_OTHERS.get() + time);
}

/// Like [`Child::try_wait`], and charges the time of the child and of all processes that it waited for.
/// After this has returned a status, the child must not be waited for or killed.
#[cfg(unix)]
pub(crate) fn try_wait(child: &mut Child) -> std::io::Result<Option<ExitStatus>> {
    let mut status = 0;
    // SAFETY: `rusage` holds only numbers, so zeros are valid.
    let mut usage: libc::rusage = unsafe { std::mem::zeroed() };
    // SAFETY: both pointers are to local variables.
    match unsafe { libc::wait4(child.id().cast_signed(), &mut status, libc::WNOHANG, &mut usage) } {
        -1 => Err(std::io::Error::last_os_error()),
        0 => Ok(None),
        _ => {
            for time in [usage.ru_utime, usage.ru_stime] {
                charge(Duration::from_secs(time.tv_sec as u64) + Duration::from_micros(time.tv_usec as u64));
            }
            Ok(Some(std::os::unix::process::ExitStatusExt::from_raw(status)))
        }
    }
}

#[cfg(not(unix))]
pub(crate) fn try_wait(child: &mut Child) -> std::io::Result<Option<ExitStatus>> {
    child.try_wait()
}

#[cfg(unix)]
fn of_this_thread() -> Duration {
    let mut time = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: the pointer is to a local variable. After an error it keeps its zeros.
    unsafe { libc::clock_gettime(libc::CLOCK_THREAD_CPUTIME_ID, &mut time) };
    Duration::new(time.tv_sec as u64, time.tv_nsec as u32)
}

#[cfg(not(unix))]
fn of_this_thread() -> Duration {
    Duration::ZERO
}

#[cfg(all(test, unix))]
pub(crate) mod tests {
    use super::*;
    use crate::setup::both;
    use crate::step::Step;
    use std::process::Command;

    /// A shell command that the system kills after one second of processor time, however busy the machine is.
    pub(crate) const BUSY_SECOND: &str = "(ulimit -t 1; while :; do :; done)";
    /// The least time to expect from `BUSY_SECOND`, because the system enforces its limit with a coarse clock.
    pub(crate) const MOST_OF_A_SECOND: Duration = Duration::from_millis(500);

    fn shell(script: &str) -> Result<(), crate::error::Error> {
        Step::default().run(Command::new("sh").args(["-c", script])).map(drop)
    }

    #[test]
    fn work_is_charged_with_its_threads_and_grandchildren_but_not_with_other_work() {
        let (done, wait_until_done) = std::sync::mpsc::channel::<()>();
        let idle = std::thread::spawn(move || measure(|| wait_until_done.recv().map(|()| shell("true"))).1);
        let (_, busy) = measure(|| both(|| shell(&format!("{BUSY_SECOND}; true")), || Ok(())).unwrap());
        done.send(()).unwrap();
        let idle = idle.join().unwrap();
        assert!(busy > MOST_OF_A_SECOND && idle < MOST_OF_A_SECOND, "busy {busy:?}, idle {idle:?}");
    }
}
