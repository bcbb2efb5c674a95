//! Reads a file of notes, and gives the bytes to write back.

use std::path::Path;

use crate::shared::error::Error;
use crate::shared::load;

#[derive(PartialEq, Eq)]
pub(super) struct Notes {
    pub(super) text: String,
    bytes: Vec<u8>,
}

impl Notes {
    pub(super) fn read(path: &Path) -> Result<Self, Error> {
        if path == Path::new("-") || (path.exists() && !path.is_file()) {
            return Err(Error::unreadable(path, "expected a regular file of HTML or Markdown"));
        }
        let bytes = load::bytes(path)?;
        Ok(Self { text: load::text_of(&bytes, path)?, bytes })
    }

    /// The file with another text. It keeps its byte-order mark, which a browser may rely on. `None` for UTF-16.
    pub(super) fn with_text(&self, text: &str) -> Option<Vec<u8>> {
        let mark = self.bytes.strip_suffix(self.text.as_bytes()).filter(|mark| str::from_utf8(mark).is_ok())?;
        Some([mark, text.as_bytes()].concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replaced(bytes: &[u8]) -> Option<Vec<u8>> {
        let notes = Notes { text: load::text_of(bytes, Path::new("a.md")).unwrap(), bytes: bytes.into() };
        notes.with_text("é")
    }

    #[test]
    fn only_utf8_is_written_back_and_its_mark_stays() {
        assert_eq!(replaced(b"a"), Some("é".into()));
        assert_eq!(replaced(b"\xef\xbb\xbfa"), Some("\u{feff}é".into()));
        assert_eq!(replaced(b"\xff\xfea\0"), None);
        assert_eq!(replaced(b"\xfe\xff\0a"), None);
    }
}
