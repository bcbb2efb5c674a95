//! Collects new content in a temporary file, so that a failure leaves the old file whole.

use std::fs::{self, File, Metadata};
use std::io::{self, BufWriter, ErrorKind, Seek};
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use super::paths;

pub(super) struct Replacement {
    target: PathBuf,
    method: Method,
    /// Created by the first write, so that a search that is killed leaves nothing behind.
    temporary: Option<BufWriter<NamedTempFile>>,
}

#[derive(Clone, Copy)]
enum Method {
    /// The temporary file is beside the target, and replaces it in one step.
    Rename,
    /// The target can be written but not replaced, so the complete content is copied into it.
    Copy,
}

impl Replacement {
    /// Checks that the file can be written, and changes nothing.
    pub(super) fn prepare(path: &Path, creates_folders: bool) -> io::Result<Self> {
        if paths::is_descriptor(path) && path.is_file() {
            return Ok(Self { target: path.into(), method: Method::Copy, temporary: None });
        }
        // A symbolic link stays, and its target is replaced.
        let target = paths::resolve(path)?;
        let folder = folder_of(&target);
        if !creates_folders && !folder.exists() {
            return Err(io::Error::other("its folder does not exist; create it, or choose another path"));
        }
        let existing_folder = folder.ancestors().find(|folder| folder.exists()).unwrap_or(folder);
        let method = match temporary_in(existing_folder) {
            Ok(_) => Method::Rename,
            Err(error) if forbids_rename(&error) && target.is_file() => Method::Copy,
            Err(error) => return Err(error),
        };
        Ok(Self { target, method, temporary: None })
    }

    pub(super) fn writer(&mut self) -> io::Result<&mut BufWriter<NamedTempFile>> {
        let writer = self.take_writer()?;
        Ok(self.temporary.insert(writer))
    }

    pub(super) fn commit(mut self) -> io::Result<()> {
        let temporary = self.take_writer()?.into_inner()?;
        if matches!(self.method, Method::Copy) {
            return copy(temporary, &self.target);
        }
        // Otherwise a power failure could leave an empty file in place of the old one. Some shares cannot sync.
        if self.target.exists()
            && let Err(error) = temporary.as_file().sync_all()
            && matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded)
        {
            return Err(error);
        }
        match temporary.persist(&self.target) {
            Ok(_) => Ok(()),
            Err(failed) if forbids_rename(&failed.error) => copy(failed.file, &self.target),
            Err(failed) => Err(failed.error),
        }
    }

    fn take_writer(&mut self) -> io::Result<BufWriter<NamedTempFile>> {
        self.temporary.take().map_or_else(|| self.create_temporary().map(BufWriter::new), Ok)
    }

    fn create_temporary(&self) -> io::Result<NamedTempFile> {
        if matches!(self.method, Method::Copy) {
            return NamedTempFile::new();
        }
        let folder = folder_of(&self.target);
        fs::create_dir_all(folder)?;
        let temporary = temporary_in(folder)?;
        if let Ok(old) = fs::metadata(&self.target) {
            inherit_access(temporary.as_file(), &old);
        }
        Ok(temporary)
    }
}

fn folder_of(file: &Path) -> &Path {
    file.parent().unwrap_or(file)
}

/// It has the permissions of any new file. The library's default would make it private.
fn temporary_in(folder: &Path) -> io::Result<NamedTempFile> {
    tempfile::Builder::new().prefix(".raft-sim-").make_in(folder, |path| File::create_new(path))
}

/// The errors of a read-only folder, and of a single file that is mounted into a container.
fn forbids_rename(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem | ErrorKind::ResourceBusy)
}

/// Failures are ignored: only root can give a file away, and some file systems have no permissions.
fn inherit_access(file: &File, old: &Metadata) {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        drop(fchown(file, None, Some(old.gid())));
        drop(fchown(file, Some(old.uid()), None));
    }
    drop(file.set_permissions(old.permissions()));
}

fn copy(mut temporary: NamedTempFile, target: &Path) -> io::Result<()> {
    temporary.rewind()?;
    io::copy(&mut temporary, &mut File::create(target)?).map(drop)
}
