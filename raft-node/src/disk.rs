//! The log file, and the thread that writes it. Saves that arrive during a sync are batched into the next sync.
//!
//! At each snapshot and each start, a new file replaces the old one atomically.

use std::collections::VecDeque;
use std::fs::{self, File, TryLockError};
use std::io::{ErrorKind, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Error, bail, ensure};
use raft_core::{Durable, Save, SaveNumber};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

use crate::identity::{self, Identity};
use crate::records::{self, Content, End, FILLER, Owner, RECORD_HEADER_BYTES, REMEDY, Salt};
use crate::{owner_only, report};

const LOG: &str = "raft.log";
const LOCK: &str = "lock";
/// The prefix of the numbered subfolders that keep the files from before a recovery.
const OLD_FILES: &str = "before-recovery-";
const NEW_LOG: &str = "raft.log.new";
/// A copy of the latest torn record, for the operator. The server never reads it.
const TORN_RECORD: &str = "raft.log.torn";
/// The file has this much filler after each growth. Later records overwrite it, so their syncs need not update the
/// file's size.
const FILLER_BYTES: usize = 256 << 10;
/// The event loop waits for the disk once the unsynced saves reach this number, or `UNSYNCED_BYTES_MAX` of commands. A
/// leader can commit with its followers' disks alone, so nothing else would bound the queue of saves.
const UNSYNCED_MAX: usize = 1_024;
const UNSYNCED_BYTES_MAX: usize = 16 << 20;

/// A folder that only this process uses. The operating system releases the lock however the process ends.
pub(crate) struct LockedDir {
    path: PathBuf,
    _lock: Option<File>,
}

pub(crate) fn lock(dir: &Path) -> Result<LockedDir, Error> {
    let context = || format!("cannot use the folder {}", dir.display());
    create_dir(&std::path::absolute(dir).with_context(context)?).with_context(context)?;
    let lock = owner_only::options().open(dir.join(LOCK)).with_context(context)?;
    locked(dir, lock.try_lock(), Some(lock))
}

/// Takes a shared lock without creating or writing any file. A folder without a lock file is not in use.
pub(crate) fn lock_for_reading(dir: &Path) -> Result<LockedDir, Error> {
    match File::open(dir.join(LOCK)) {
        Ok(lock) => locked(dir, lock.try_lock_shared(), Some(lock)),
        Err(error) if error.kind() == ErrorKind::NotFound => locked(dir, Ok(()), None),
        Err(error) => locked(dir, Err(TryLockError::Error(error)), None),
    }
}

fn locked(dir: &Path, attempt: Result<(), TryLockError>, lock: Option<File>) -> Result<LockedDir, Error> {
    let context = || format!("cannot use the folder {}", dir.display());
    match attempt {
        Ok(()) => Ok(LockedDir { path: dir.to_owned(), _lock: lock }),
        Err(TryLockError::WouldBlock) => {
            bail!(
                "another process uses {}; each server needs its own folder. If that is its server, stop it",
                dir.display()
            )
        }
        Err(TryLockError::Error(error)) => Err(error).with_context(context),
    }
}

pub(crate) fn has_log(dir: &Path) -> Result<bool, Error> {
    dir.join(LOG).try_exists().with_context(|| format!("cannot use the folder {}", dir.display()))
}

impl LockedDir {
    /// Reads the log. If there is none, returns an empty one with this owner. Also returns the file's bytes.
    fn read_log(&self, owner: Owner) -> Result<(Content, End, Vec<u8>), Error> {
        read(&self.path, owner).with_context(|| format!("cannot open {}", self.path.join(LOG).display()))
    }

    /// Reads the complete records of the log without changing any file, and reports any other end.
    pub(crate) fn peek_log(&self, owner: Owner) -> Result<(Content, End), Error> {
        let (content, end, _) = self.read_log(owner)?;
        let path = self.path.join(LOG);
        let path = path.display();
        match &end {
            End::Clean => {}
            End::Torn(torn) => report(format_args!("ignored the torn last record at offset {} of {path}", torn.start)),
            End::Damaged(offset) => {
                report(format_args!("{path} is cut off or damaged; all writes from offset {offset} on are missing"))
            }
        }
        Ok((content, end))
    }

    /// Keeps other accounts from this server's files, which versions before 0.2.0 left open to them. The folder itself
    /// stays as it is, because it may be one that others need.
    pub(crate) fn restrict_files(&self) -> Result<(), Error> {
        let prefixes = [LOG, OLD_FILES, identity::FILE, identity::REFUSAL_FILE];
        for entry in self.entries()? {
            let (name, path) = (entry.file_name(), entry.path());
            if name == LOCK || prefixes.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
                owner_only::restrict(&path).with_context(|| format!("cannot set the mode of {}", path.display()))?;
            }
        }
        Ok(())
    }

    fn entries(&self) -> Result<impl Iterator<Item = fs::DirEntry>, Error> {
        Ok(fs::read_dir(&self.path).with_context(|| format!("cannot list {}", self.path.display()))?.flatten())
    }

    /// Copies the server's files to a new subfolder, which gets its final name only once it is complete.
    pub(crate) fn keep_old_files(&self) -> Result<(), Error> {
        let (unfinished, finished) = (self.old_files("new"), self.old_files(self.last_old_number()?.saturating_add(1)));
        let copy = || {
            create_dir(&std::path::absolute(&unfinished)?)?;
            for name in [LOG, identity::FILE, identity::REFUSAL_FILE] {
                match fs::read(self.path.join(name)) {
                    Err(error) if error.kind() == ErrorKind::NotFound => {}
                    content => replace_file(&unfinished, name, &content?)?,
                }
            }
            fs::rename(&unfinished, &finished)?;
            sync_dir(&self.path)
        };
        copy().with_context(|| format!("cannot copy the old files to {}", unfinished.display()))
    }

    pub(crate) fn latest_old_files(&self) -> Result<Option<PathBuf>, Error> {
        let number = self.last_old_number()?;
        Ok((number > 0).then(|| self.old_files(number)))
    }

    fn old_files(&self, suffix: impl std::fmt::Display) -> PathBuf {
        self.path.join(format!("{OLD_FILES}{suffix}"))
    }

    fn last_old_number(&self) -> Result<u64, Error> {
        let number = |entry: fs::DirEntry| entry.file_name().to_str()?.strip_prefix(OLD_FILES)?.parse().ok();
        Ok(self.entries()?.filter_map(number).max().unwrap_or(0))
    }

    /// Deletes the file that prevents this server from starting. A recovery has kept a copy of it with the old files.
    pub(crate) fn discard_refusal(&self) -> Result<(), Error> {
        let path = self.path.join(identity::REFUSAL_FILE);
        match fs::remove_file(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            removed => removed.with_context(|| format!("cannot delete {}", path.display())),
        }
    }

    pub(crate) fn write_log(&self, content: &Content) -> Result<(), Error> {
        self.new_log(content).map(drop)
    }

    fn new_log(&self, content: &Content) -> Result<Tail, Error> {
        let context = || format!("cannot write {}", self.path.join(LOG).display());
        let tail = Tail::create(&self.path, content).with_context(context)?;
        tail.replace_log(&self.path).with_context(context)?;
        Ok(tail)
    }
}

/// Replaces a file atomically and durably.
pub(crate) fn replace_file(dir: &Path, name: &str, content: &[u8]) -> std::io::Result<()> {
    let new = dir.join(format!("{name}.new"));
    let mut file = owner_only::create(&new)?;
    file.write_all(content).and_then(|()| file.sync_data()).inspect_err(|_| discard(&new))?;
    fs::rename(new, dir.join(name))?;
    if cfg!(unix) { sync_dir(dir) } else { file.sync_all() }
}

/// Removes a half-written file. The caller reports the failed write.
fn discard(path: &Path) {
    let _ = fs::remove_file(path);
}

/// Creates a folder and its missing parents, and makes their names durable.
fn create_dir(dir: &Path) -> std::io::Result<()> {
    let missing = dir.ancestors().take_while(|ancestor| !ancestor.exists()).count();
    owner_only::create_dir_all(dir)?;
    dir.ancestors().skip(1).take(missing).try_for_each(sync_dir)
}

/// Syncs a folder. Does nothing on Windows, which cannot open a folder as a file.
fn sync_dir(dir: &Path) -> std::io::Result<()> {
    if cfg!(unix) { File::open(dir)?.sync_all().map_err(explain_sync_error) } else { Ok(()) }
}

/// Adds advice to the error of a file system without a full sync, such as an SMB share under macOS. There is no
/// fallback, because a weaker sync could lose a vote.
fn explain_sync_error(error: std::io::Error) -> std::io::Error {
    #[cfg(unix)]
    if rustix::io::Errno::from_io_error(&error) == Some(rustix::io::Errno::NOTSUP) {
        return std::io::Error::other(format!("this file system cannot sync: {error}; pass a --dir on a local disk"));
    }
    error
}

pub(crate) struct LogFile {
    dir: LockedDir,
    /// The file's content. It shares its entries and its snapshot with the server, so it is not a second copy.
    content: Content,
    tail: Tail,
}

struct Tail {
    file: File,
    salt: Salt,
    /// The offsets of the end of the records, and of the end of the filler after them.
    records_end: u64,
    file_end: u64,
}

impl LogFile {
    /// Reads the folder's log, or creates one with this owner.
    pub(crate) fn open(dir: LockedDir, owner: Owner) -> Result<Self, Error> {
        let (content, end, file) = dir.read_log(owner)?;
        dir.restrict_files()?;
        match end {
            End::Clean => {}
            End::Torn(torn) => keep_torn_record(&dir.path, torn.start, &file[torn])?,
            End::Damaged(offset) => bail!(
                "{} is cut off or damaged at offset {offset}, so it may lack acknowledged writes. {REMEDY}, \
                 or --recover to keep the writes before that offset",
                dir.path.join(LOG).display()
            ),
        }
        drop(file);
        // Rewrite the log: that removes a torn record, and syncs data that the previous process may not have synced.
        let tail = dir.new_log(&content)?;
        Ok(Self { dir, content, tail })
    }

    pub(crate) fn content(&self) -> &Content {
        &self.content
    }

    /// Moves the file to a thread of its own. The thread ends at the first error: after a failed sync, the operating
    /// system may have discarded the data, and a second sync would report success.
    pub(crate) fn start(mut self) -> Result<Disk, Error> {
        let (saves, queue) = std::sync::mpsc::channel::<Vec<Save>>();
        let (results, reports): (UnboundedSender<_>, _) = unbounded_channel();
        std::thread::Builder::new().name("disk".to_owned()).spawn(move || {
            while let Ok(mut batch) = queue.recv() {
                batch.extend(queue.try_iter().flatten());
                let result = self.write(&batch);
                let has_failed = result.is_err();
                if results.send(result).is_err() || has_failed {
                    return;
                }
            }
        })?;
        Ok(Disk { saves, reports, unsynced: VecDeque::new() })
    }

    /// Makes these saves durable, and returns the number of the last save.
    fn write(&mut self, saves: &[Save]) -> Result<SaveNumber, Error> {
        saves.iter().for_each(|save| self.content.durable.write(save));
        let written =
            if saves.iter().any(|save| save.snapshot.is_some()) { self.rewrite() } else { self.tail.append(saves) };
        written.with_context(|| format!("stopped, because {} cannot be saved", self.dir.path.join(LOG).display()))?;
        Ok(saves.last().context("an empty batch of saves")?.number)
    }

    fn rewrite(&mut self) -> Result<(), Error> {
        // The assignment closes the old file first. On Windows, not every file system can replace an open file.
        self.tail = Tail::create(&self.dir.path, &self.content)?;
        self.tail.replace_log(&self.dir.path)
    }
}

fn read(dir: &Path, expected: Owner) -> Result<(Content, End, Vec<u8>), Error> {
    let file = match fs::read(dir.join(LOG)) {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            // Fail if only the log is missing: peers would accept this folder, though its votes and entries are gone.
            ensure!(
                !Identity::exists(dir)?,
                "it is missing, but the folder was in use. Replace this server by one with a new id and an empty \
                 folder. If a --restore was interrupted, run it again"
            );
            return Ok((Content { owner: expected, durable: Durable::default() }, End::Clean, Vec::new()));
        }
        file => file?,
    };
    let (content, end) = records::decode_file(&file)?;
    let Owner { cluster, server, .. } = &content.owner;
    ensure!(*cluster == expected.cluster, "it belongs to cluster `{cluster}`, but --cluster is `{}`", expected.cluster);
    ensure!(*server == expected.server, "it belongs to server {}, but --id is {}", server.0, expected.server.0);
    content.durable.check()?;
    Ok((content, end, file))
}

fn keep_torn_record(dir: &Path, offset: usize, bytes: &[u8]) -> Result<(), Error> {
    let (path, copy, length) = (dir.join(LOG), dir.join(TORN_RECORD), bytes.len());
    let (path, copy) = (path.display(), copy.display());
    replace_file(dir, TORN_RECORD, bytes).with_context(|| format!("cannot write {copy}"))?;
    report(format_args!("dropped the torn last record at offset {offset} of {path}; {copy} has its {length} bytes"));
    Ok(())
}

impl Tail {
    /// Writes a file with this content beside the log.
    fn create(dir: &Path, content: &Content) -> Result<Self, Error> {
        let salt = Salt(getrandom::u32().map_err(Error::msg)?);
        let mut bytes = records::encode_file(salt, content)?;
        let records_end = bytes.len() as u64;
        bytes.resize(bytes.len() + FILLER_BYTES, FILLER);
        let (path, file_end) = (dir.join(NEW_LOG), bytes.len() as u64);
        let mut tail = Self { file: owner_only::create(&path)?, salt, records_end, file_end };
        tail.write_and_sync(0, &bytes).inspect_err(|_| discard(&path))?;
        Ok(tail)
    }

    /// Atomically replaces the log with the file that `create` wrote.
    fn replace_log(&self, dir: &Path) -> Result<(), Error> {
        fs::rename(dir.join(NEW_LOG), dir.join(LOG)).context("the rename failed")?;
        // Windows has no sync for folders. There, the file's sync includes its metadata.
        let synced = if cfg!(unix) { sync_dir(dir) } else { self.file.sync_all() };
        synced.context("the sync of the rename failed")
    }

    fn append(&mut self, saves: &[Save]) -> Result<(), Error> {
        let mut record = records::encode_saves(self.salt, saves)?;
        let record_end = self.records_end + record.len() as u64;
        // Grow the file before the header is written. Otherwise a crash could leave a file that looks cut off.
        if record_end + RECORD_HEADER_BYTES as u64 > self.file_end {
            record.resize(record.len() + FILLER_BYTES, FILLER);
            self.write_and_sync(self.records_end + RECORD_HEADER_BYTES as u64, &record[RECORD_HEADER_BYTES..])?;
            self.file_end = record_end + FILLER_BYTES as u64;
            record.truncate(RECORD_HEADER_BYTES);
        }
        self.write_and_sync(self.records_end, &record)?;
        self.records_end = record_end;
        Ok(())
    }

    fn write_and_sync(&mut self, offset: u64, bytes: &[u8]) -> Result<(), Error> {
        self.file.seek(SeekFrom::Start(offset))?;
        self.file.write_all(bytes).context("the write failed")?;
        self.file.sync_data().map_err(explain_sync_error).context("the sync failed")
    }
}

/// The event loop's side of the disk thread.
pub(crate) struct Disk {
    saves: std::sync::mpsc::Sender<Vec<Save>>,
    reports: UnboundedReceiver<Result<SaveNumber, Error>>,
    /// The saves in the queue, each with the size of its commands in bytes.
    unsynced: VecDeque<(SaveNumber, usize)>,
}

impl Disk {
    pub(crate) fn write(&mut self, saves: Vec<Save>) {
        if !saves.is_empty() {
            let bytes = |save: &Save| save.log.as_ref().map_or(0, |write| write.entries.bytes());
            self.unsynced.extend(saves.iter().map(|save| (save.number, bytes(save))));
            // If the thread has ended, `synced` returns its error.
            let _ = self.saves.send(saves);
        }
    }

    /// Waits for the next sync, and returns the last save that it covers.
    pub(crate) async fn synced(&mut self) -> Result<SaveNumber, Error> {
        let through = self.reports.recv().await.context("the disk thread has ended")??;
        self.unsynced.retain(|&(number, _)| number > through);
        Ok(through)
    }

    pub(crate) fn is_synced(&self) -> bool {
        self.unsynced.is_empty()
    }

    pub(crate) fn has_room(&self) -> bool {
        let bytes: usize = self.unsynced.iter().map(|(_, bytes)| bytes).sum();
        self.unsynced.len() < UNSYNCED_MAX && bytes < UNSYNCED_BYTES_MAX
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use raft_core::{Entries, Index, LogWrite, Payload, Term};

    use super::*;

    #[test]
    fn a_few_large_saves_fill_the_queue_until_one_is_synced() {
        let ((saves, _queue), (report, reports)) = (std::sync::mpsc::channel(), unbounded_channel());
        let mut disk = Disk { saves, reports, unsynced: VecDeque::new() };
        let entries = Entries::new(Term(1), [Payload::Command(vec![0; UNSYNCED_BYTES_MAX / 2].into())]);
        for number in 1..=2 {
            assert!(disk.has_room());
            let log = Some(LogWrite { from: Index(number), entries: entries.clone() });
            let number = SaveNumber(number);
            disk.write(vec![Save { number, current_term: Term(1), voted_for: None, snapshot: None, log }]);
        }
        assert!(!disk.has_room());
        report.send(Ok(SaveNumber(1))).unwrap();
        tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(disk.synced()).unwrap();
        assert!(disk.has_room());
    }
}
