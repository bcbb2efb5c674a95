//! Reads scenarios and other text files.

mod block;
pub(crate) mod decode;
mod link;
mod source;

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use encoding_rs::{Encoding, UTF_8};
use raft_sim::trace::Contents;
pub(crate) use source::{Loaded, Source};

use crate::shared::error::Error;

/// The maximum size of an input file.
const FILE_BYTES_MAX: u64 = 5_000_000;
/// The magic bytes of a zip archive (such as .xlsx), and of an .xls file.
const WORKBOOKS: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// Opens a file, or the standard input for `-`.
pub(crate) fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if path == Path::new("-") { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) })
}

/// The text of a file, or of the standard input for `-`.
pub(crate) fn text(path: &Path) -> Result<String, Error> {
    text_of(&bytes(path)?, path)
}

/// The text in the bytes of the file at `path`.
pub(crate) fn text_of(bytes: &[u8], path: &Path) -> Result<String, Error> {
    decode::text(bytes, UTF_8).map(String::from).map_err(|why| match Contents::of(bytes) {
        Contents::Packed => Error::unreadable(path, "expected text, found a compressed file; unpack it first"),
        _ => Error::unreadable(path, why.with_advice(decode::SAVE_AS_UTF_8)),
    })
}

/// Like [`text`], for a file from a spreadsheet or a form, whose encoding `--encoding` names.
pub(crate) fn exported_text(path: &Path, encoding: &'static Encoding) -> Result<String, Error> {
    let bytes = bytes(path)?;
    if WORKBOOKS.iter().any(|start| bytes.starts_with(start)) {
        let why = "found a workbook or a zip archive; expected text. Save it as CSV, or unpack it";
        return Err(Error::unreadable(path, why));
    }
    let advice = "name the file's encoding with --encoding, such as windows-1252, windows-1251, gbk or utf-16le, \
                  or save it as UTF-8";
    decode::text(&bytes, encoding).map(String::from).map_err(|why| Error::unreadable(path, why.with_advice(advice)))
}

/// The bytes of a file, or of the standard input for `-`.
pub(crate) fn bytes(path: &Path) -> Result<Vec<u8>, Error> {
    let named = |error| Error::File { path: path.into(), error };
    let mut bytes = Vec::new();
    // Read one byte beyond the limit, to detect a file that is too large.
    let read = open(path).map_err(named)?.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes);
    if read.map_err(named)? as u64 > FILE_BYTES_MAX {
        return Err(Error::TooLarge { path: path.into(), at_most: FILE_BYTES_MAX });
    }
    Ok(bytes)
}

fn scene_names() -> String {
    raft_sim::scenes::names().collect::<Vec<_>>().join(", ")
}

/// Describes a JSON error. A syntax error gives only a position, so the text at that position is added.
fn describe(text: &str, error: &serde_json::Error) -> String {
    if text.trim().is_empty() {
        return "expected a scenario in JSON, found an empty file".to_owned();
    }
    let line = text.lines().nth(error.line().saturating_sub(1));
    match line.and_then(|line| line.get(error.column().saturating_sub(1)..)) {
        Some(rest) if error.is_syntax() => {
            format!("{error}: invalid JSON at {:?}", rest.chars().take(40).collect::<String>())
        }
        _ => error.to_string(),
    }
}
