//! Decodes the files that spreadsheets and forms export. On Windows, these often have a legacy encoding.

use encoding_rs::{Encoding, GBK, WINDOWS_1252};

use super::decode;
use crate::shared::output::note;

/// The magic bytes of a zip archive (such as .xlsx), and of an .xls file.
const WORKBOOKS: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// Returns the decoded text, or the reason why the file cannot be read as text.
pub(super) fn text(bytes: &[u8], given: Option<&'static Encoding>) -> Result<String, String> {
    if WORKBOOKS.iter().any(|start| bytes.starts_with(start)) {
        return Err("found a workbook or a zip archive; expected text. Save it as CSV, or unpack it".into());
    }
    let text = match (given, decode::text(bytes)) {
        (Some(encoding), _) => match encoding.decode(bytes) {
            (text, _, false) => text.into_owned(),
            (_, used, true) => return Err(format!("found bytes that are invalid in {}", used.name())),
        },
        (None, Ok(text)) => text,
        (None, Err(error)) if Encoding::for_bom(bytes).is_some() => return Err(error.to_string()),
        (None, Err(_)) => {
            let encoding = older_encoding(bytes);
            note!("the file is not UTF-8 and is read as {}; if names look wrong, pass --encoding", encoding.name());
            encoding.decode_without_bom_handling(bytes).0.into_owned()
        }
    };
    if text.contains('\0') {
        return Err("found binary data; expected text or CSV".into());
    }
    Ok(text)
}

/// The likely encoding of a text that is not Unicode.
pub(crate) fn older_encoding(bytes: &[u8]) -> &'static Encoding {
    if is_gbk(bytes) { GBK } else { WINDOWS_1252 }
}

/// Whether the text is probably GBK. Western text is often valid GBK too, but its non-ASCII bytes are accented letters
/// inside ASCII words.
fn is_gbk(bytes: &[u8]) -> bool {
    let (mut accented, mut other) = (0, 0);
    for word in bytes.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic()) {
        for run in word.split(u8::is_ascii) {
            if run.len() <= 2 && run.len() < word.len() {
                accented += run.len();
            } else {
                other += run.len();
            }
        }
    }
    other > accented && GBK.decode_without_bom_handling_and_without_replacement(bytes).is_some()
}
