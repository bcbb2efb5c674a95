//! Reads a result file, one line at a time.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use encoding_rs::UTF_8;
use raft_sim::trace::Decoder;
use serde::de::IgnoredAny;

use super::Stored;
use crate::shared::error::Error;
use crate::shared::load::decode;
use crate::shared::output::note;

pub(crate) const LINE_BYTES_MAX: usize = 1_000_000;
const CHUNK_BYTES: usize = 65_536;
/// The prefixes of the result lines of `soak` and `explore`, each with the command that merges those lines.
const LINE_STARTS: [(&[u8], &str); 2] = [(br#"{"plan":""#, "merge"), (br#"{"search":""#, "explore --merge")];

/// Whether a file's last line is a result that a killed process left unfinished. The line must start like a result,
/// because other invalid JSON may be a user's data, which must not be discarded.
pub(crate) fn is_cut_off(line: &[u8]) -> bool {
    let line = without_mark(line);
    let starts_as_result = LINE_STARTS.iter().any(|(start, _)| line.starts_with(start) || start.starts_with(line));
    !line.is_empty() && starts_as_result && serde_json::from_slice::<IgnoredAny>(line).is_err()
}

/// Strips a byte-order mark. In concatenated files, any line can have one.
fn without_mark(line: &[u8]) -> &[u8] {
    line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line)
}

/// Passes each result to `take`. Blank lines are ignored, and a truncated last line is skipped with a warning.
pub(super) fn for_each<T: Stored>(path: &Path, mut take: impl FnMut(T) -> Result<(), String>) -> Result<(), Error> {
    let in_file = |error| Error::File { path: path.into(), error };
    let mut file = File::open(path).map_err(in_file)?;
    let mut number = 0_u64;
    let mut take_line = |line: &[u8]| {
        number += 1;
        let line = without_mark(line).trim_ascii_end();
        let taken = if line.is_empty() { Ok(()) } else { parse(line).and_then(&mut take) };
        taken.map_err(|why| Error::unreadable(path, format!("line {number}: {why}")))
    };
    let mut decoder = Decoder::default();
    let mut chunk = vec![0; CHUNK_BYTES];
    let mut pending = Vec::new();
    loop {
        let length = file.read(&mut chunk).map_err(in_file)?;
        pending.extend(decoder.decode(&chunk[..length]));
        let whole_lines = pending.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1);
        pending[..whole_lines].split_inclusive(|&byte| byte == b'\n').try_for_each(&mut take_line)?;
        pending.drain(..whole_lines);
        if pending.windows(3).any(|window| window == b"}\r{") {
            return Err(Error::unreadable(path, "expected lines that end with LF or CRLF, found CR alone"));
        }
        if pending.len() > LINE_BYTES_MAX {
            return Err(Error::unreadable(
                path,
                format!("expected results, found a line of over {LINE_BYTES_MAX} bytes"),
            ));
        }
        if length == 0 {
            break;
        }
    }
    if is_cut_off(&pending) {
        note!("warning: {}: the last line is cut off and is skipped", path.display());
        return Ok(());
    }
    take_line(&pending)
}

fn parse<T: Stored>(line: &[u8]) -> Result<T, String> {
    if let Some((_, merge)) = LINE_STARTS.iter().find(|&&(start, merge)| merge != T::MERGE && line.starts_with(start)) {
        return Err(format!("expected a result of this command, found one that `raft-sim {merge}` reads"));
    }
    let line = decode::text(line, UTF_8).map_err(|why| format!("{}; {}", why.cause, decode::SAVE_AS_UTF_8))?;
    serde_json::from_str(&line).map_err(|error| {
        let start: String = line.trim_ascii().chars().take(40).collect();
        // The parser sees one line at a time, so its line number is always 1.
        let reason = error.to_string().replace(" at line 1 column ", " at column ");
        format!("expected a result in JSON, found {start:?} ({reason})")
    })
}
