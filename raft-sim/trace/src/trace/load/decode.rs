//! Converts input files to UTF-8.

use encoding_rs::{DecoderResult, UTF_8};

/// A byte that never occurs in UTF-8. With U+FFFD in its place, two different values of a trace could become equal.
const INVALID: u8 = 0xff;

/// Converts the chunks of one file to UTF-8. The file is UTF-8, unless its byte-order mark says UTF-16.
///
/// Invalid text stays invalid: a trace's line is then rejected, while a log's line is still read.
#[derive(Debug)]
pub struct Decoder(encoding_rs::Decoder);

impl Default for Decoder {
    fn default() -> Self {
        Self(UTF_8.new_decoder())
    }
}

impl Decoder {
    /// Decodes the next chunk. A character that the end of the file cuts off is never returned.
    pub fn decode(&mut self, mut chunk: &[u8]) -> Vec<u8> {
        let (mut text, mut buffer) = (Vec::with_capacity(chunk.len()), [0; 4_096]);
        loop {
            let (result, read, written) = self.0.decode_to_utf8_without_replacement(chunk, &mut buffer, false);
            text.extend_from_slice(&buffer[..written]);
            chunk = &chunk[read..];
            match result {
                DecoderResult::InputEmpty => return text,
                DecoderResult::OutputFull => {}
                DecoderResult::Malformed(..) => text.push(INVALID),
            }
        }
    }
}
