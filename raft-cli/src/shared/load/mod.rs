//! Reads scenarios and other text files.

mod block;
pub(crate) mod decode;
mod export;
mod link;
mod source;

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use encoding_rs::Encoding;
pub(crate) use export::older_encoding;
pub(crate) use source::{Loaded, MINUTE_US, Source};

use crate::shared::error::Error;

/// The maximum size of an input file.
const FILE_BYTES_MAX: u64 = 5_000_000;

/// Opens a file, or the standard input for `-`.
pub(crate) fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if path == Path::new("-") { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) })
}

/// The text of a file, or of the standard input for `-`.
pub(crate) fn text(path: &Path) -> Result<String, Error> {
    decode::text(&bytes(path)?).map_err(|error| Error::File { path: path.into(), error })
}

/// Like [`text`], for a file from a spreadsheet or a form, which may have a legacy encoding.
pub(crate) fn exported_text(path: &Path, encoding: Option<&'static Encoding>) -> Result<String, Error> {
    export::text(&bytes(path)?, encoding).map_err(|why| Error::unreadable(path, why))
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
