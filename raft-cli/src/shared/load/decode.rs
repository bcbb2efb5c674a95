//! Converts whole input files to UTF-8.

use std::io;

use raft_sim::trace::Decoder;

/// Converts a file to UTF-8 without validating it.
pub(crate) fn utf8(bytes: &[u8]) -> io::Result<Vec<u8>> {
    Decoder::default().decode(bytes, true).map_err(io::Error::other)
}

pub(crate) fn is_utf16(bytes: &[u8]) -> io::Result<bool> {
    let mut decoder = Decoder::default();
    decoder.decode(&bytes[..bytes.len().min(4)], true).map_err(io::Error::other)?;
    Ok(decoder.is_utf16())
}

/// Decodes a file. The error for invalid text names its line.
pub(super) fn text(bytes: &[u8]) -> io::Result<String> {
    String::from_utf8(utf8(bytes)?).map_err(|error| {
        let line = error.as_bytes()[..error.utf8_error().valid_up_to()].split(|&byte| byte == b'\n').count();
        io::Error::other(format!(
            "line {line}: expected text in UTF-8 or UTF-16, found another encoding; save the file as UTF-8"
        ))
    })
}
