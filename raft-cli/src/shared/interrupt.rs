//! Ctrl+C asks long work to stop and to report what it has found. A second Ctrl+C ends the command at once.
//!
//! A command that is still reading its input, such as `check` or `merge`, ends at the first Ctrl+C.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, Once};
use std::thread;
use std::time::Duration;

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;

use crate::shared::output::note;

/// Signals within this interval count as one, because launchers such as `timeout` send a signal twice.
const GRACE: Duration = Duration::from_millis(250);

static REQUESTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);
static ENDS_AT_ONCE: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Whether the user has asked the command to stop.
pub(crate) fn interrupted() -> bool {
    REQUESTED.load(Ordering::Relaxed)
}

/// Yields the items until the user interrupts the command.
pub(crate) fn until_interrupted<I: IntoIterator>(items: I) -> impl Iterator<Item = I::Item> {
    items.into_iter().take_while(|_| !interrupted())
}

/// Makes Ctrl+C set [`interrupted`] instead of ending the process.
pub(crate) fn catch() {
    static CAUGHT: Once = Once::new();
    CAUGHT.call_once(|| {
        register(SIGINT);
        thread::spawn(allow_second_signal);
    });
}

/// Treats SIGTERM like Ctrl+C, for a command that must remove its temporary files.
pub(crate) fn catch_termination() {
    catch();
    register(SIGTERM);
}

/// Makes Ctrl+C end the process immediately again.
pub(crate) fn release() {
    ENDS_AT_ONCE.store(true, Ordering::Relaxed);
}

fn register(signal: i32) {
    // If registration fails, the signal keeps its default effect.
    if flag::register(signal, Arc::clone(&REQUESTED)).is_ok() {
        drop(flag::register_conditional_default(signal, Arc::clone(&ENDS_AT_ONCE)));
    }
}

/// After the first Ctrl+C, lets a second one end the process, because the current step may be long or may hang.
fn allow_second_signal() {
    while !interrupted() {
        thread::sleep(GRACE);
    }
    thread::sleep(GRACE);
    release();
    note!("Stopping after the current step. Press Ctrl+C again to end at once.");
}
