//! Converts whole input files to text.

use std::borrow::Cow;

use encoding_rs::Encoding;

pub(crate) const SAVE_AS_UTF_8: &str = "save the file as UTF-8";

/// The reason why bytes are not text.
pub(crate) struct NotText {
    line: usize,
    pub(crate) cause: String,
}

impl NotText {
    pub(crate) fn with_advice(&self, advice: &str) -> String {
        format!("line {}: {}; {advice}", self.line, self.cause)
    }
}

/// Decodes a file. A byte-order mark takes precedence over `encoding`, and is removed.
pub(crate) fn text<'a>(bytes: &'a [u8], encoding: &'static Encoding) -> Result<Cow<'a, str>, NotText> {
    let (text, used, has_errors) = encoding.decode(bytes);
    let (sign, cause) = if text.contains('\0') {
        ('\0', "found zero bytes, as in UTF-16 without a byte-order mark, UTF-32 or binary data".to_owned())
    } else if has_errors {
        (char::REPLACEMENT_CHARACTER, format!("found bytes that are invalid in {}", used.name()))
    } else {
        return Ok(text);
    };
    Err(NotText { line: 1 + text.lines().take_while(|line| !line.contains(sign)).count(), cause })
}
