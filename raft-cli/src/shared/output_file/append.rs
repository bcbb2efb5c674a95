//! Opens a result file to add lines.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;

use encoding_rs::{Encoding, UTF_8};

use crate::search::results::{LINE_BYTES_MAX, is_cut_off};

/// Opens a file for appending. A truncated last line is removed, and a complete one gets its missing line break.
pub(super) fn open(path: &Path) -> io::Result<File> {
    let mut file = File::options().create(true).read(true).append(true).open(path)?;
    let mut head = Vec::new();
    (&file).take(4).read_to_end(&mut head)?;
    if Encoding::for_bom(&head).is_some_and(|(encoding, _)| encoding != UTF_8) {
        return Err(io::Error::other("expected UTF-8 to append to, found UTF-16; save the file as UTF-8"));
    }
    let tail_start = file.metadata()?.len().saturating_sub(LINE_BYTES_MAX as u64);
    let mut tail = Vec::new();
    file.seek(SeekFrom::Start(tail_start))?;
    file.read_to_end(&mut tail)?;
    let line_start = tail.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1);
    if is_cut_off(&tail[line_start..]) {
        // On Windows a file that is open for appending cannot be truncated.
        File::options().write(true).open(path)?.set_len(tail_start + line_start as u64)?;
    } else if line_start < tail.len() {
        file.write_all(b"\n")?;
    }
    Ok(file)
}
