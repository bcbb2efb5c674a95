//! Standard output and standard error: control characters are escaped, and a closed pipe cannot hide a verdict.

use std::fmt::Display;
use std::io::{self, Write};

use crate::shared::progress::AboveProgress;

/// Returns a text as one line that a terminal displays and does not interpret.
///
/// Control characters, line separators and bidirectional controls become `\u001b` and so on. This is JSON's notation,
/// so escaping a line of JSON preserves its value.
pub(crate) fn escape(text: impl Display) -> String {
    let mut escaped = String::new();
    for character in text.to_string().chars() {
        if is_control(character) {
            escaped += &format!("\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// A number with a regular noun: "1 line", "2 lines".
pub(crate) fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn is_control(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// A writer that applies [`escape`] to everything except line feeds. Each write must consist of whole characters.
///
/// Writes always succeed, so that a command still returns the verdict it was printing. After a failure the output is
/// discarded and every `flush` returns the error. Long commands flush regularly to stop early.
pub(crate) struct Output<W> {
    inner: W,
    state: io::Result<()>,
}

impl<W: Write> Output<W> {
    pub(crate) const fn new(inner: W) -> Self {
        Self { inner, state: Ok(()) }
    }
}

impl<W: Write> Write for Output<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.state.is_ok() {
            self.state = if bytes.iter().all(|byte| matches!(byte, b' '..=b'~' | b'\n')) {
                self.inner.write_all(bytes)
            } else {
                let lines: Vec<String> = String::from_utf8_lossy(bytes).split('\n').map(escape).collect();
                self.inner.write_all(lines.join("\n").as_bytes())
            };
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        if self.state.is_ok() {
            self.state = self.inner.flush();
        }
        self.state.as_ref().copied().map_err(|error| io::Error::new(error.kind(), error.to_string()))
    }
}

/// Standard error as an [`Output`].
pub(crate) fn stderr() -> Output<io::Stderr> {
    Output::new(io::stderr())
}

/// Writes one escaped line to standard error. A failure is ignored, because there is nowhere left to report it.
pub(crate) fn write_note(text: impl Display) {
    drop(AboveProgress(io::stderr()).write_all((escape(text) + "\n").as_bytes()));
}

/// Formats a line for [`write_note`]. Replaces `eprintln!`, which panics on a closed pipe.
macro_rules! note {
    ($($format:tt)*) => { $crate::shared::output::write_note(format_args!($($format)*)) };
}
pub(crate) use note;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escaped_json_keeps_its_value() {
        let text = "\\\u{7f}\u{9b}\u{1b}\u{202e}é\n";
        let mut written = Vec::new();
        crate::write_line(&mut Output::new(&mut written), &text).unwrap();
        assert_eq!(written, concat!(r#""\\\u007f\u009b\u001b\u202eé\n""#, "\n").as_bytes());
        assert_eq!(serde_json::from_slice::<String>(&written).unwrap(), text);
    }
}
