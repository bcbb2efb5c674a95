//! Converts input files to UTF-8. The page follows the same rules in `web/src/storage/file.ts`.

use std::io::{self, BufRead, BufReader, Cursor, Read};

/// Converts two bytes to a UTF-16 code unit.
type ByteOrder = fn([u8; 2]) -> u16;

/// Never occurs in UTF-8. It replaces invalid UTF-16, so that the parser rejects that line and can name it.
const INVALID: u8 = 0xff;

/// The byte order of a UTF-16 file, or `None` for UTF-8, and the length of the byte-order mark.
///
/// JSON starts with an ASCII character, so zero bytes show the encoding of a file without a mark.
pub(super) fn detect(start: &[u8]) -> io::Result<(Option<ByteOrder>, usize)> {
    let unsupported = |found| Err(io::Error::other(format!("expected text in UTF-8 or UTF-16, found {found}")));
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

/// Streams `input` as UTF-8 without a byte-order mark. Invalid text stays invalid.
pub(super) fn stream<'a>(mut input: impl Read + 'a) -> io::Result<impl BufRead + 'a> {
    let mut start = Vec::new();
    input.by_ref().take(4).read_to_end(&mut start)?;
    let (order, mark_bytes) = detect(&start)?;
    let input = Cursor::new(start.split_off(mark_bytes)).chain(input);
    let utf8: Box<dyn Read + 'a> = match order {
        Some(order) => Box::new(Utf16 { input, order, pending: Vec::new(), decoded: Cursor::default() }),
        None => Box::new(input),
    };
    Ok(BufReader::new(utf8))
}

/// Decodes a whole file. The error for invalid text names its line.
pub(super) fn text(bytes: &[u8]) -> io::Result<String> {
    let mut utf8 = Vec::new();
    stream(bytes)?.read_to_end(&mut utf8)?;
    String::from_utf8(utf8).map_err(|error| {
        let line = error.as_bytes()[..error.utf8_error().valid_up_to()].split(|&byte| byte == b'\n').count();
        io::Error::other(format!(
            "line {line}: expected text in UTF-8 or UTF-16, found another encoding; save the file as UTF-8"
        ))
    })
}

/// Reads UTF-16 as UTF-8. A character that the end of the input cuts off is dropped.
struct Utf16<R> {
    input: R,
    order: ByteOrder,
    /// Bytes of a character whose end has not been read yet.
    pending: Vec<u8>,
    decoded: Cursor<Vec<u8>>,
}

impl<R: Read> Read for Utf16<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.decoded.fill_buf()?.is_empty() {
            if self.input.by_ref().take(8_192).read_to_end(&mut self.pending)? == 0 {
                return Ok(0);
            }
            let mut units: Vec<u16> = self.pending.as_chunks().0.iter().copied().map(self.order).collect();
            // A high surrogate waits for its partner.
            units.pop_if(|unit| (0xd800..0xdc00).contains(unit));
            self.pending.drain(..2 * units.len());
            let mut utf8 = Vec::with_capacity(units.len());
            for character in char::decode_utf16(units) {
                match character {
                    Ok(character) => utf8.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes()),
                    Err(_) => utf8.push(INVALID),
                }
            }
            self.decoded = Cursor::new(utf8);
        }
        self.decoded.read(buffer)
    }
}
