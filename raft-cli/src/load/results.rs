//! Result files of `soak` and `explore`: JSON Lines that are merged or resumed.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::path::Path;

use serde::de::{DeserializeOwned, IgnoredAny};

use super::decode;
use crate::error::Error;
use crate::output::note;

/// The length of `bytes` without a last line that a killed process left unfinished.
fn complete_length(bytes: &[u8]) -> usize {
    let start = bytes.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1);
    let last = without_mark(&bytes[start..]);
    let is_cut_off = last.starts_with(b"{") && serde_json::from_slice::<IgnoredAny>(last).is_err();
    if is_cut_off { start } else { bytes.len() }
}

/// Concatenated files can have a byte-order mark on any line.
fn without_mark(line: &[u8]) -> &[u8] {
    line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line)
}

/// Reads a result file. Blank lines are ignored; a last line that is cut off is skipped with a warning.
pub(crate) fn json_lines<T: DeserializeOwned>(path: &Path) -> Result<Vec<T>, Error> {
    let bytes = fs::read(path)
        .and_then(|bytes| decode::utf8(&bytes))
        .map_err(|error| Error::File { path: path.into(), error })?;
    if bytes.windows(3).any(|window| window == b"}\r{") {
        return Err(Error::unreadable(path, "expected lines that end with LF or CRLF, found CR alone"));
    }
    let length = complete_length(&bytes);
    if length < bytes.len() {
        note!("warning: {}: the last line is cut off and is skipped", path.display());
    }
    let parse = |(number, line): (u64, &[u8])| {
        serde_json::from_slice(line).map_err(|error| {
            let start: String = String::from_utf8_lossy(line.trim_ascii()).chars().take(40).collect();
            // The parser sees one line at a time, so its line number is always 1.
            let reason = error.to_string().replace(" at line 1 column ", " at column ");
            Error::unreadable(path, format!("line {number}: expected a result in JSON, found {start:?} ({reason})"))
        })
    };
    let lines = (1..).zip(bytes[..length].split(|&byte| byte == b'\n').map(without_mark));
    lines.filter(|(_, line)| !line.trim_ascii().is_empty()).map(parse).collect()
}

/// Rejects a file to merge that has no results. A shard that failed at its start leaves such a file.
pub(crate) fn require_results<T>(path: &Path, results: Vec<T>) -> Result<Vec<T>, Error> {
    if results.is_empty() {
        return Err(Error::unreadable(path, "expected at least one result to merge, found none"));
    }
    Ok(results)
}

/// Opens a result file to add lines. A last line that is cut off is removed; a complete one gets its line ending.
pub(crate) fn append_to(path: &Path) -> Result<File, Error> {
    let open = || {
        let mut file = OpenOptions::new().create(true).append(true).open(path)?;
        let bytes = fs::read(path)?;
        if decode::is_utf16(&bytes)? {
            return Err(io::Error::other("expected UTF-8 to append to, found UTF-16; save the file as UTF-8"));
        }
        let length = complete_length(&bytes);
        if length < bytes.len() {
            // On Windows a file that is open for appending cannot be truncated.
            OpenOptions::new().write(true).open(path)?.set_len(length as u64)?;
        } else if bytes.last().is_some_and(|&byte| byte != b'\n') {
            file.write_all(b"\n")?;
        }
        Ok(file)
    };
    open().map_err(|error| Error::File { path: path.into(), error })
}
