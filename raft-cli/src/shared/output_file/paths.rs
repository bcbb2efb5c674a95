//! Resolves paths, and finds out whether two paths name the same file.

use std::path::{self, Path, PathBuf};
use std::{fs, io};

use same_file::Handle;

/// The absolute path without symbolic links. The file and its folders need not exist.
pub(crate) fn resolve(path: &Path) -> io::Result<PathBuf> {
    let path = path::absolute(path)?;
    let missing = match path.canonicalize() {
        Err(error) if error.kind() == io::ErrorKind::NotFound => error,
        // Success, or another error. A cycle of symbolic links is such an error, so it cannot cause endless recursion.
        result => return result,
    };
    let Some(folder) = path.parent() else { return Err(missing) };
    match (fs::read_link(&path), path.file_name()) {
        (Ok(target), _) => resolve(&folder.join(target)),
        (Err(_), Some(name)) => Ok(resolve(folder)?.join(name)),
        (Err(_), None) => Err(missing),
    }
}

/// Whether both paths name the same file, even through links. `other` may be `-` for standard input.
pub(crate) fn is_same(path: &Path, other: &Path) -> bool {
    if other == Path::new("-") {
        is_open_as(path, Handle::stdin())
    } else if other.is_file() {
        is_open_as(path, Handle::from_path(other))
    } else {
        matches!((resolve(path), resolve(other)), (Ok(path), Ok(other)) if path == other)
    }
}

/// Whether `handle` is the regular file at `path`. Other paths are not opened, because a named pipe would block.
pub(super) fn is_open_as(path: &Path, handle: io::Result<Handle>) -> bool {
    path.is_file() && matches!((Handle::from_path(path), handle), (Ok(file), Ok(handle)) if file == handle)
}

pub(super) fn names_folder(path: &Path) -> bool {
    path.is_dir() || path.to_string_lossy().ends_with(path::is_separator)
}

pub(super) fn is_device_or_pipe(path: &Path) -> bool {
    // Windows has no metadata for names such as NUL, but expands them to `\\.\NUL`.
    let is_windows_device = path::absolute(path).is_ok_and(|path| path.to_string_lossy().starts_with(r"\\.\"));
    is_windows_device || fs::metadata(path).is_ok_and(|found| !found.is_file())
}

/// Whether the path names a file that the caller holds open, such as /dev/fd/3.
pub(super) fn is_descriptor(path: &Path) -> bool {
    path.starts_with("/dev/fd") || path.starts_with("/proc")
}
