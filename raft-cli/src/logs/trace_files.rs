//! Lists and opens the files that the arguments name: files, folders, and the standard input.

use std::fs::{self, File};
use std::io::{self, Cursor, Read};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use raft_sim::trace::{Contents, Input};

use crate::shared::error::Error;

const FOLDER_FILES_MAX: usize = 1_000;
/// The size limit for a compressed file from a pipe. It is held in memory, because compressed files are read twice.
const HELD_BYTES_MAX: u64 = 200_000_000;
/// The number of leading bytes that identify gzip and zip.
const MAGIC_BYTES: u64 = 4;

enum Data {
    OnDisk,
    Held(Rc<Vec<u8>>),
    /// A stream that can be read only once.
    Pipe(Option<Box<dyn Read>>),
    /// A file that is skipped, with the reason.
    Unread(String),
}

pub(crate) struct Listed {
    pub(crate) path: PathBuf,
    /// Whether the file was found in a folder, rather than named as an argument.
    pub(crate) is_found: bool,
    data: Data,
}

impl Listed {
    pub(crate) const fn is_pipe(&self) -> bool {
        matches!(self.data, Data::Pipe(_))
    }

    /// Opens the file, or returns the reason why it is skipped.
    pub(crate) fn open(&mut self) -> Result<Input, String> {
        match &mut self.data {
            Data::OnDisk => File::open(&self.path).map(Input::File).map_err(|error| cannot_read(&error)),
            Data::Held(bytes) => Ok(Input::Bytes(Rc::clone(bytes))),
            Data::Pipe(pipe) => Ok(Input::Stream(pipe.take().unwrap_or_else(|| Box::new(io::empty())))),
            Data::Unread(why) => Err(why.clone()),
        }
    }
}

fn cannot_read(error: &io::Error) -> String {
    format!("it cannot be read: {error}")
}

/// Lists the files in the order of the arguments. The files of a folder are sorted by path.
pub(crate) fn list(arguments: &[PathBuf]) -> Result<Vec<Listed>, Error> {
    let mut files = Vec::new();
    for path in arguments {
        let (failed, before) = (|error| Error::File { path: path.clone(), error }, files.len());
        let is_input = path == Path::new("-");
        if path.is_dir() && !is_input {
            add_folder(path, &mut files).map_err(failed)?;
            if !(before + 1..=FOLDER_FILES_MAX).contains(&files.len()) {
                let found = if files.len() == before { "none" } else { "more; pass only the folders of the logs" };
                return Err(Error::unreadable(path, format!("expected 1 to {FOLDER_FILES_MAX} files, found {found}")));
            }
        } else {
            let file = crate::shared::load::open(path).map_err(failed)?;
            let data = if path.is_file() && !is_input { Data::OnDisk } else { of_pipe(path, file)? };
            files.push(Listed { path: path.clone(), is_found: false, data });
        }
    }
    Ok(files)
}

fn of_pipe(path: &Path, mut pipe: Box<dyn Read>) -> Result<Data, Error> {
    let (failed, mut bytes) = (|error| Error::File { path: path.into(), error }, Vec::new());
    pipe.by_ref().take(MAGIC_BYTES).read_to_end(&mut bytes).map_err(failed)?;
    if Contents::of(&bytes) != Contents::Packed {
        return Ok(Data::Pipe(Some(Box::new(Cursor::new(bytes).chain(pipe)))));
    }
    pipe.take(HELD_BYTES_MAX).read_to_end(&mut bytes).map_err(failed)?;
    if bytes.len() as u64 > HELD_BYTES_MAX {
        let why = format!("expected at most {HELD_BYTES_MAX} packed bytes in a pipe, found more; pass it as a file");
        return Err(Error::unreadable(path, why));
    }
    Ok(Data::Held(Rc::new(bytes)))
}

/// Adds a folder's files recursively. Follows links to files, as in `/var/log/containers`, but not links to folders,
/// which could form a cycle.
fn add_folder(folder: &Path, files: &mut Vec<Listed>) -> io::Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.retain(|entry| !Contents::is_metadata(&entry.file_name().to_string_lossy()));
    entries.sort_by_cached_key(fs::DirEntry::file_name);
    for entry in entries {
        let path = entry.path();
        let data = if files.len() > FOLDER_FILES_MAX {
            break;
        } else if entry.file_name().as_encoded_bytes().starts_with(b".") {
            Data::Unread("it is hidden".to_owned())
        } else if entry.file_type()?.is_dir() {
            let Err(error) = add_folder(&path, files) else { continue };
            Data::Unread(cannot_read(&error))
        } else if path.is_file() {
            Data::OnDisk
        } else {
            Data::Unread("it is no regular file, or is a link to a folder".to_owned())
        };
        files.push(Listed { path, is_found: true, data });
    }
    Ok(())
}
