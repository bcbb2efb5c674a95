//! Converts input files to UTF-8. The page follows the same rules in `web/src/storage/file.ts`.

use super::{LoadError, LoadErrorKind};

/// Converts two bytes to a UTF-16 code unit.
type ByteOrder = fn([u8; 2]) -> u16;

/// A byte that never occurs in UTF-8. It replaces invalid UTF-16, so that the parser rejects and names that line.
const INVALID: u8 = 0xff;

/// Converts the chunks of one file from UTF-8 or UTF-16 to UTF-8 without a byte-order mark. Invalid text stays invalid.
#[derive(Debug, Default)]
pub struct Decoder {
    detected: bool,
    order: Option<ByteOrder>,
    pending: Vec<u8>,
}

impl Decoder {
    /// Decodes the next chunk; `last` marks the end of the file. A UTF-16 character that the end cuts off is dropped.
    ///
    /// # Errors
    /// If the file starts like UTF-32 or a compressed file.
    pub fn decode(&mut self, chunk: &[u8], last: bool) -> Result<Vec<u8>, LoadError> {
        self.pending.extend_from_slice(chunk);
        if !self.detected {
            if self.pending.len() < 4 && !last {
                return Ok(Vec::new());
            }
            let (order, mark_bytes) = detect(&self.pending)?;
            (self.detected, self.order) = (true, order);
            self.pending.drain(..mark_bytes);
        }
        let Some(order) = self.order else { return Ok(std::mem::take(&mut self.pending)) };
        let mut units: Vec<u16> = self.pending.as_chunks().0.iter().copied().map(order).collect();
        // Keep a trailing high surrogate until the next chunk completes the pair.
        units.pop_if(|unit| (0xd800..0xdc00).contains(unit));
        self.pending.drain(..2 * units.len());
        let mut utf8 = Vec::with_capacity(units.len());
        for character in char::decode_utf16(units) {
            match character {
                Ok(character) => utf8.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
                Err(_) => utf8.push(INVALID),
            }
        }
        Ok(utf8)
    }

    /// Whether the chunks so far are UTF-16.
    #[must_use]
    pub const fn is_utf16(&self) -> bool {
        self.order.is_some()
    }
}

/// The byte order of a UTF-16 file, or `None` for UTF-8, and the length of the byte-order mark.
///
/// JSON and logs start with an ASCII character, so zero bytes show the encoding of a file without a mark.
fn detect(start: &[u8]) -> Result<(Option<ByteOrder>, usize), LoadError> {
    let unsupported = |found| Err(LoadError::new(LoadErrorKind::Encoding, "text in UTF-8 or UTF-16", found));
    match start {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => unsupported("UTF-32; save the file as UTF-8"),
        [0x1f, 0x8b, ..] | [b'P', b'K', 3, 4, ..] => unsupported("a compressed file; unpack it first"),
        [0xef, 0xbb, 0xbf, ..] => Ok((None, 3)),
        [0xff, 0xfe, ..] => Ok((Some(u16::from_le_bytes), 2)),
        [0xfe, 0xff, ..] => Ok((Some(u16::from_be_bytes), 2)),
        [1..=0xff, 0, ..] => Ok((Some(u16::from_le_bytes), 0)),
        [0, 1..=0xff, ..] => Ok((Some(u16::from_be_bytes), 0)),
        _ => Ok((None, 0)),
    }
}
