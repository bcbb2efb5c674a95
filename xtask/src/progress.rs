//! The steps that are running, and the lines that show them. Several steps may run at once.
//!
//! On a terminal, the last line shows the running steps and is drawn again five times a second. Elsewhere they are
//! listed every half minute.

use std::io::{IsTerminal, Write, stdout};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::time::{Duration, Instant};

/// Longer lines would wrap in a narrow terminal, and a wrapped line cannot be drawn over.
const LIVE_LINE_CHARS_MAX: usize = 79;
const ERASE_LINE: &str = "\r\x1b[2K";

struct Running {
    id: u64,
    title: String,
    began: Instant,
    last_output: String,
}

struct Board {
    next_id: u64,
    running: Vec<Running>,
}

fn board() -> MutexGuard<'static, Board> {
    static BOARD: Mutex<Board> = Mutex::new(Board { next_id: 0, running: Vec::new() });
    // The lock protects only display text, so poisoning can be ignored.
    BOARD.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Identifies a running step. The default is a step that is not shown.
#[derive(Clone, Copy, Default)]
pub(crate) struct Entry(Option<u64>);

impl Entry {
    pub(crate) fn begin(title: &str) -> Self {
        static DRAWING: Once = Once::new();
        DRAWING.call_once(|| drop(std::thread::spawn(draw)));
        let mut board = board();
        let id = board.next_id;
        board.next_id += 1;
        board.running.push(Running { id, title: title.to_owned(), began: Instant::now(), last_output: String::new() });
        Self(Some(id))
    }

    /// Shows the latest line that the step's command printed.
    pub(crate) fn show_output(self, line: &str) {
        if let Some(step) = board().running.iter_mut().find(|step| Some(step.id) == self.0) {
            line.clone_into(&mut step.last_output);
        }
    }

    pub(crate) fn end(self, line: &str) {
        board().running.retain(|step| Some(step.id) != self.0);
        say(line);
    }
}

/// Prints a line while steps may be running.
pub(crate) fn say(line: &str) {
    let erase = if stdout().is_terminal() { ERASE_LINE } else { "" };
    print_now(&format!("{erase}{line}\n"));
}

pub(crate) fn running() -> Vec<String> {
    board().running.iter().map(with_seconds).collect()
}

fn with_seconds(step: &Running) -> String {
    format!("{}: {} s", step.title, step.began.elapsed().as_secs())
}

fn draw() {
    let is_live = stdout().is_terminal();
    loop {
        std::thread::sleep(if is_live { Duration::from_millis(200) } else { Duration::from_secs(30) });
        // Hold the lock while printing, so that no line is drawn for a step that has ended.
        let board = board();
        match board.running.as_slice() {
            [] => {}
            steps if is_live => print_now(&format!("{ERASE_LINE}{}", live_line(steps))),
            steps => print_now(&format!("  ... {}\n", steps.iter().map(with_seconds).collect::<Vec<_>>().join("; "))),
        }
    }
}

fn live_line(steps: &[Running]) -> String {
    let Some(oldest) = steps.first() else { return String::new() };
    let count = if steps.len() > 1 { format!("[{} steps] ", steps.len()) } else { String::new() };
    format!("{count}{}  {}", with_seconds(oldest), oldest.last_output).chars().take(LIVE_LINE_CHARS_MAX).collect()
}

fn print_now(text: &str) {
    let mut out = stdout().lock();
    // Ignore errors: a closed pipe must not stop the work.
    let _ = out.write_all(text.as_bytes()).and_then(|()| out.flush());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_live_line_counts_the_steps_and_fits_a_narrow_terminal() {
        let step =
            |title: &str| Running { id: 0, title: title.into(), began: Instant::now(), last_output: "x".repeat(500) };
        assert!(live_line(&[step("Compile")]).starts_with("Compile: "));
        let line = live_line(&[step("Compile"), step("Install")]);
        assert!(line.starts_with("[2 steps] Compile: ") && line.ends_with("xxx"), "{line}");
        assert_eq!(line.chars().count(), LIVE_LINE_CHARS_MAX);
    }
}
