//! Marks a saved picture with the path of its notes, and with a checksum that reveals later edits.

use std::io;
use std::path::Path;

use percent_encoding::{percent_decode_str, utf8_percent_encode};

use super::{ESCAPED_IN_PATHS, still};
use crate::shared::output_file::paths::{is_same, resolve};

const NOTES: &str = "data-notes";
const CHECKSUM: &str = "data-checksum";

/// Returns the content for the file `picture`: `svg`, with attributes for a checksum and for the path of `notes`, the
/// lecture notes that the picture is drawn from.
pub(super) fn marked(svg: &str, picture: &Path, notes: &Path) -> io::Result<String> {
    let body = svg.strip_prefix("<svg").unwrap_or(svg);
    let notes = relative_path(picture, notes)?;
    let notes = utf8_percent_encode(&notes, ESCAPED_IN_PATHS);
    Ok(format!("{} {NOTES}=\"{notes}\" {CHECKSUM}=\"{}\"{body}\n", still::marked("<svg"), checksum(body)))
}

pub(crate) fn is_marked(text: &str) -> bool {
    text.starts_with(&still::marked("<svg"))
}

/// The reason, if any, not to overwrite a saved picture: it was edited, or was drawn from other lecture notes than
/// `notes`. Pictures from version 0.1.3 record neither their source nor a checksum, and are always overwritten.
pub(crate) fn objection(picture: &Path, text: &str, notes: &Path) -> Option<String> {
    let (owner, rest) = attribute(text, NOTES)?;
    if attribute(rest, CHECKSUM).is_none_or(|(stored, body)| stored != checksum(body)) {
        return Some("the picture was edited after this command wrote it".to_owned());
    }
    let owner = percent_decode_str(owner).decode_utf8_lossy();
    let owner_path = resolve(picture).ok()?.with_file_name(&*owner);
    // If the file that the picture was drawn from is gone, it may have been renamed to `notes`, so allow overwriting.
    let is_of_others = owner_path.exists() && !is_same(notes, &owner_path);
    is_of_others.then(|| format!("the picture belongs to other notes, {owner}"))
}

/// The value of an attribute, and the text after it.
fn attribute<'a>(text: &'a str, name: &str) -> Option<(&'a str, &'a str)> {
    text.split_once(&format!(" {name}=\""))?.1.split_once('"')
}

/// A checksum that ignores line endings, because Git and editors change them.
fn checksum(body: &str) -> String {
    format!("{:08x}", crc32fast::hash(body.trim_end().replace('\r', "").as_bytes()))
}

/// The path from the folder of `from` to the file `to`. It stays valid when the folder that holds both is copied.
pub(super) fn relative_path(from: &Path, to: &Path) -> io::Result<String> {
    let (from, to) = (resolve(from)?, resolve(to)?);
    let folder = from.parent().unwrap_or(&from);
    let shared = folder.iter().zip(&to).take_while(|(ours, theirs)| ours == theirs).count();
    let up = folder.iter().skip(shared).map(|_| "..".into());
    let down = to.iter().skip(shared).map(|name| name.to_string_lossy());
    Ok(up.chain(down).collect::<Vec<_>>().join("/"))
}
