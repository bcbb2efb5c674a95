//! Backups and their format.
//!
//! ```text
//! backup:  "raftback", version, checksum of the rest, index of the last applied entry, store
//! ```
//!
//! The index has 64 bits and the other numbers have 32, all little-endian. The store is as in a snapshot.

use std::sync::Arc;

use anyhow::{Context, Error, ensure};
use bytes::Bytes;
use raft_core::Index;

use crate::store::Store;

const MAGIC: &[u8; 8] = b"raftback";
const VERSION: u32 = 1;

/// Allows one backup at a time, because each is a copy of the store that stays in memory until its client has read it.
#[derive(Default)]
pub(crate) struct Backups(Arc<()>);

struct Backup {
    file: Vec<u8>,
    _in_progress: Arc<()>,
}

impl AsRef<[u8]> for Backup {
    fn as_ref(&self) -> &[u8] {
        &self.file
    }
}

impl Backups {
    /// Creates a backup file. Returns `None` while the previous backup is still being sent.
    pub(crate) fn take(&self, store: &Store, applied: Index) -> Result<Option<Bytes>, Error> {
        if Arc::strong_count(&self.0) > 1 {
            return Ok(None);
        }
        let (index, store) = (applied.0.to_le_bytes(), store.snapshot()?);
        let mut checksum = crc32fast::Hasher::new();
        checksum.update(&index);
        checksum.update(&store);
        let file =
            [MAGIC.as_slice(), &VERSION.to_le_bytes(), &checksum.finalize().to_le_bytes(), &index, &store].concat();
        Ok(Some(Bytes::from_owner(Backup { file, _in_progress: self.0.clone() })))
    }
}

pub(crate) fn decode(file: &[u8]) -> Result<(Store, Index), Error> {
    let rest = file.strip_prefix(MAGIC).with_context(|| {
        let found = String::from_utf8_lossy(&file[..file.len().min(60)]);
        format!("expected a file from GET /backup, which starts with `raftback`, found {found:?}")
    })?;
    let damaged = "it is incomplete or damaged";
    let (version, rest) = rest.split_first_chunk().context(damaged)?;
    let version = u32::from_le_bytes(*version);
    ensure!(version == VERSION, "it has format version {version}; this program reads version {VERSION}");
    let (checksum, rest) = rest.split_first_chunk().context(damaged)?;
    ensure!(u32::from_le_bytes(*checksum) == crc32fast::hash(rest), damaged);
    let (index, store) = rest.split_first_chunk().context(damaged)?;
    Ok((Store::restore(store)?, Index(u64::from_le_bytes(*index))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_backup_is_in_memory() -> Result<(), Error> {
        let (backups, store) = (Backups::default(), Store::default());
        let first = backups.take(&store, Index(1))?;
        assert!(first.is_some() && backups.take(&store, Index(1))?.is_none());
        drop(first);
        assert!(backups.take(&store, Index(1))?.is_some());
        Ok(())
    }
}
