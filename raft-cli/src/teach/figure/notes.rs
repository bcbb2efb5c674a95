//! Reads a file of notes, and writes changes back in the file's original encoding.

use std::path::Path;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::shared::error::Error;
use crate::shared::load;

/// Browsers look for a `charset` declaration within this many bytes.
const DECLARED_WITHIN_BYTES: usize = 1_024;

pub(super) struct Notes {
    /// The text, including any byte order mark.
    pub(super) text: String,
    encoding: &'static Encoding,
}

impl Notes {
    pub(super) fn read(path: &Path) -> Result<Self, Error> {
        if path == Path::new("-") || (path.exists() && !path.is_file()) {
            return Err(Error::unreadable(path, "expected a regular file of HTML or Markdown"));
        }
        let (text, encoding) = decode(&load::bytes(path)?).map_err(|why| Error::unreadable(path, why))?;
        Ok(Self { text, encoding })
    }

    /// Encodes `text` in the encoding of this file.
    pub(super) fn encode(&self, text: &str) -> Vec<u8> {
        encode(text, self.encoding)
    }
}

/// Detects the encoding and decodes the text. Fails unless [`encode`] would give the same bytes back.
fn decode(bytes: &[u8]) -> Result<(String, &'static Encoding), String> {
    let encoding = match Encoding::for_bom(bytes) {
        Some((encoding, _)) => encoding,
        None if bytes.contains(&0) => return Err("found binary data; expected HTML or Markdown".to_owned()),
        None if str::from_utf8(bytes).is_ok() => UTF_8,
        None => declared(bytes).filter(|&encoding| encoding != UTF_8).unwrap_or_else(|| load::older_encoding(bytes)),
    };
    let text = encoding.decode_without_bom_handling(bytes).0.into_owned();
    if encode(&text, encoding) == bytes {
        Ok((text, encoding))
    } else {
        Err(format!("found bytes that are invalid in {}; save the file as UTF-8", encoding.name()))
    }
}

fn declared(bytes: &[u8]) -> Option<&'static Encoding> {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(DECLARED_WITHIN_BYTES)]).to_ascii_lowercase();
    let label = head.split_once("charset=")?.1.trim_start_matches(['"', '\'']);
    Encoding::for_label(label.split(['"', '\'', ' ', ';', '>', '/']).next()?.as_bytes()).map(Encoding::output_encoding)
}

fn encode(text: &str, encoding: &'static Encoding) -> Vec<u8> {
    // encoding_rs cannot encode UTF-16.
    if encoding == UTF_16LE {
        text.encode_utf16().flat_map(u16::to_le_bytes).collect()
    } else if encoding == UTF_16BE {
        text.encode_utf16().flat_map(u16::to_be_bytes).collect()
    } else {
        encoding.encode(text).0.into_owned()
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1252};

    use super::*;

    #[test]
    fn every_encoding_is_recognised_and_written_back_unchanged() {
        for (text, encoding) in [
            ("选举\r\n", UTF_8),
            ("\u{feff}选举", UTF_8),
            ("\u{feff}选举\r\n", UTF_16LE),
            ("\u{feff}选举", UTF_16BE),
            ("# 领导者选举", GBK),
            ("Wähler", WINDOWS_1252),
            ("<meta charset=\"Shift_JIS\">選挙", SHIFT_JIS),
        ] {
            assert_eq!(decode(&encode(text, encoding)), Ok((text.to_owned(), encoding)));
        }
    }

    #[test]
    fn a_file_that_would_change_is_refused() {
        assert!(decode(b"\xef\xbb\xbfW\xe4hler").unwrap_err().contains("invalid in UTF-8"));
        assert!(decode(b"PK\x03\x04\0").unwrap_err().contains("binary data"));
    }
}
