//! Shows the progress of long work on a terminal.
//!
//! ```ignore
//! let progress = Progress::start(count, "runs");
//! for seed in until_interrupted(0..count) {
//!     run(seed);
//!     progress.advance(1);
//! }
//! drop(progress);
//! // Print what was found. After Ctrl+C, `main` reports the interruption, and never exits with 0.
//! ```

use std::io::{self, IsTerminal, Write};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::shared::interrupt;
use crate::shared::output::escape;

/// The delay before progress is shown, so that short commands show none.
const DELAY: Duration = Duration::from_millis(500);
const REDRAW_INTERVAL: Duration = Duration::from_millis(100);

/// The progress bar of the outermost running task, if standard error is a terminal.
static CURRENT: Mutex<Option<ProgressBar>> = Mutex::new(None);

/// A progress line on standard error, which disappears on drop. Other output appears above it.
pub(crate) struct Progress {
    bar: ProgressBar,
    is_current: bool,
}

impl Progress {
    /// Shows a bar that counts up to `total` of a unit, such as "runs". This catches Ctrl+C, so the caller must poll
    /// [`interrupt::interrupted`].
    pub(crate) fn start(total: u64, unit: &str) -> Self {
        interrupt::catch();
        Self::new(Some(total), &format!("{{bar:20}} {{pos}} of {{len}} {unit}, {{eta}} left {{wide_msg}}"))
    }

    /// Shows the elapsed time of work of unknown length. This does not catch Ctrl+C.
    pub(crate) fn waiting(activity: &str) -> Self {
        Self::new(None, &format!("{{spinner}} {activity}, {{elapsed}} {{wide_msg}}"))
    }

    fn new(total: Option<u64>, template: &str) -> Self {
        static REDRAWS: Once = Once::new();
        let style = ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_bar());
        let bar = ProgressBar::with_draw_target(total, ProgressDrawTarget::hidden()).with_style(style);
        let mut current = current();
        let is_current = current.is_none() && io::stderr().is_terminal();
        if is_current {
            *current = Some(bar.clone());
            REDRAWS.call_once(|| drop(thread::spawn(redraw)));
        }
        Self { bar, is_current }
    }

    pub(crate) fn advance(&self, count: u64) {
        self.bar.inc(count);
    }

    pub(crate) fn set_position(&self, done: u64) {
        self.bar.set_position(done);
    }

    /// Adds a few words to the line, such as the findings so far.
    pub(crate) fn set_status(&self, status: &str) {
        self.bar.set_message(format!("({})", escape(status)));
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if self.is_current {
            *current() = None;
            self.bar.finish_and_clear();
        }
    }
}

fn current() -> MutexGuard<'static, Option<ProgressBar>> {
    CURRENT.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Redraws the progress line periodically. It has its own thread, so the line also appears during one long step.
fn redraw() {
    thread::sleep(DELAY);
    loop {
        if let Some(bar) = &*current() {
            if bar.is_hidden() {
                bar.set_draw_target(ProgressDrawTarget::stderr());
            }
            bar.tick();
        }
        thread::sleep(REDRAW_INTERVAL);
    }
}

/// A writer that hides the progress line while it writes to the terminal.
pub(crate) struct AboveProgress<W>(pub(crate) W);

impl<W: Write + IsTerminal> Write for AboveProgress<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if !self.0.is_terminal() {
            return self.0.write(bytes);
        }
        match &*current() {
            Some(bar) => bar.suspend(|| self.0.write(bytes)),
            None => self.0.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
