//! The format of the log file. It does no I/O.
//!
//! ```text
//! file:    "raftnode", version, salt, base record, records of saves, filler
//! record:  payload length, payload checksum, checksum of these 8 bytes, payload
//! ```
//!
//! Numbers are 32 bits, little-endian. Payloads are postcard. All saves of one sync share a record, so a crash can
//! tear only the last record, in whichever order the disk writes its sectors. The unwritten part is still filler.
//!
//! Room for one more header always remains. If a record does not fit, its payload and new filler are synced before its
//! header. So no crash leaves a header in a file that ends earlier, or zeros in place of a record. Such a file is damaged.
//!
//! Two kinds of damage are mistaken for a torn record. One is a disk that returns the filler of the last records again.
//! The other is damage to a last record whose value happens to contain a sector of filler.

use std::ops::Range;

use anyhow::{Context, Error, ensure};
use raft_core::{Configuration, Durable, Save, ServerId};
use serde::{Deserialize, Serialize};

const MAGIC: &[u8; 8] = b"raftnode";
/// In version 1, the filler is zeros, and the base record lacks the number of its last save. raft-core reads both.
const VERSION: u32 = 2;
/// A byte that is rare in values, and that damage does not produce, unlike 0 and 0xff.
pub(crate) const FILLER: u8 = 0xa5;
pub(crate) const REMEDY: &str = "Replace this server by one with a new id and an empty folder. \
                                 If no other server has the data, use --restore";
const FILE_HEADER_BYTES: usize = 16;
pub(crate) const RECORD_HEADER_BYTES: usize = 12;
/// Version 1 wrote this number of zeros together with a record, and let later records use all of them.
const VERSION_1_ZEROS_BYTES: usize = 256 << 10;
/// A disk writes each sector of this size, or of a multiple of it, completely or not at all.
const SECTOR_BYTES: usize = 512;

/// The cluster and the server that a log belongs to. They are fixed at the first start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Owner {
    pub(crate) cluster: String,
    pub(crate) server: ServerId,
    pub(crate) first_configuration: Configuration,
}

/// The content of a log file. The base record holds the content at the time when the file was created.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Content {
    pub(crate) owner: Owner,
    pub(crate) durable: Durable,
}

/// What follows the last complete record of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum End {
    Clean,
    /// The bytes of a record that was never synced.
    Torn(Range<usize>),
    /// The file is cut off or damaged at this offset, so any number of synced records may be missing.
    Damaged(usize),
}

/// The initial value of a file's checksums. It is random, so that no client's value can look like a record.
#[derive(Clone, Copy)]
pub(crate) struct Salt(pub(crate) u32);

/// The beginning of a new file: its header and its base record.
pub(crate) fn encode_file(salt: Salt, content: &Content) -> Result<Vec<u8>, Error> {
    let header = [MAGIC.as_slice(), &VERSION.to_le_bytes(), &salt.0.to_le_bytes()].concat();
    append_record(header, salt, content)
}

pub(crate) fn encode_saves(salt: Salt, saves: &[Save]) -> Result<Vec<u8>, Error> {
    append_record(Vec::new(), salt, &saves)
}

fn append_record(mut bytes: Vec<u8>, salt: Salt, payload: &impl Serialize) -> Result<Vec<u8>, Error> {
    let start = bytes.len();
    bytes.resize(start + RECORD_HEADER_BYTES, 0);
    postcard::to_extend(payload, &mut bytes)?;
    let (header, payload) = bytes[start..].split_at_mut(RECORD_HEADER_BYTES);
    let length = u32::try_from(payload.len()).context("a record exceeds 4 GiB")?;
    header[..4].copy_from_slice(&length.to_le_bytes());
    header[4..8].copy_from_slice(&checksum(salt, payload).to_le_bytes());
    let header_checksum = checksum(salt, &header[..8]);
    header[8..].copy_from_slice(&header_checksum.to_le_bytes());
    Ok(bytes)
}

/// Replays a file's complete records.
pub(crate) fn decode_file(file: &[u8]) -> Result<(Content, End), Error> {
    ensure!(file.starts_with(MAGIC), "expected `raftnode` at offset 0; this is not a log of raft-node. {REMEDY}");
    let (version, salt) = number_at(file, 8).zip(number_at(file, 12)).with_context(|| damaged(8))?;
    let is_known = (1..=VERSION).contains(&version);
    ensure!(is_known, "the log has format version {version}; this program reads versions 1 to {VERSION}");
    let salt = Salt(salt);

    // The base record was synced before the file got its name, so it cannot be torn.
    let mut offset = FILE_HEADER_BYTES;
    let base = record_at(file, offset, salt).with_context(|| damaged(offset))?;
    let mut content: Content = postcard::from_bytes(base).with_context(|| damaged(offset))?;
    offset += RECORD_HEADER_BYTES + base.len();

    let explains_length = |record_end| version == 1 && record_end + VERSION_1_ZEROS_BYTES == file.len();
    let mut has_written_length = explains_length(offset);
    while let Some(payload) = record_at(file, offset, salt) {
        let saves: Vec<Save> = postcard::from_bytes(payload).with_context(|| damaged(offset))?;
        saves.iter().for_each(|save| content.durable.write(save));
        offset += RECORD_HEADER_BYTES + payload.len();
        has_written_length |= explains_length(offset);
    }
    let filler = if version == 1 { 0 } else { FILLER };
    let room_min = if has_written_length { 0 } else { RECORD_HEADER_BYTES };
    let rest = &file[offset..];
    let is_unused = rest.iter().take(RECORD_HEADER_BYTES).all(|&byte| byte == filler)
        // A crash while the file grows can leave zeros in the new part.
        && rest.iter().all(|&byte| byte == filler || byte == 0);
    let end = if is_unused {
        (rest.len() >= room_min).then_some(End::Clean)
    } else {
        torn_record(file, offset, salt, filler, room_min).map(End::Torn)
    };
    Ok((content, end.unwrap_or(End::Damaged(offset))))
}

/// The bytes from `start` to the final filler, if one unfinished write explains them.
fn torn_record(file: &[u8], start: usize, salt: Salt, filler: u8, room_min: usize) -> Option<Range<usize>> {
    let end = file.iter().rposition(|&byte| byte != filler)? + 1;
    // A record is written only after the previous one was synced, so nothing can follow a torn one.
    let length = length_at(file, start, salt);
    let record_end = (start + RECORD_HEADER_BYTES).saturating_add(length.unwrap_or(0));
    let is_followed = match length {
        Some(_) => end > record_end,
        None => (start..end).any(|later| record_at(file, later, salt).is_some()),
    };
    let was_growing = file.get(start..start + RECORD_HEADER_BYTES) == Some(&[filler; RECORD_HEADER_BYTES]);
    let has_room = was_growing || file.len().saturating_sub(end.max(record_end)) >= room_min;
    // In a torn record, the damaged part (the header, or else the payload) lacks its end or has a sector of filler.
    let is_blank = |sector: usize| {
        let (from, to) = (sector * SECTOR_BYTES, (sector + 1) * SECTOR_BYTES);
        file[from.max(start)..to.min(record_end)].iter().all(|&byte| byte == filler)
    };
    let mut sectors = start / SECTOR_BYTES..record_end.div_ceil(SECTOR_BYTES);
    (has_room && !is_followed && (end < record_end || sectors.any(is_blank))).then_some(start..end)
}

fn damaged(offset: usize) -> String {
    format!("the record at offset {offset} is damaged. {REMEDY}")
}

/// The payload of the record at this offset, if the record is complete and its checksums match.
fn record_at(file: &[u8], offset: usize, salt: Salt) -> Option<&[u8]> {
    let length = length_at(file, offset, salt)?;
    let payload = file[offset + RECORD_HEADER_BYTES..].get(..length)?;
    (number_at(file, offset + 4)? == checksum(salt, payload)).then_some(payload)
}

/// The length of the payload, if the record at this offset has a valid header.
fn length_at(file: &[u8], offset: usize, salt: Salt) -> Option<usize> {
    let length = number_at(file, offset).filter(|&length| length > 0)?;
    (number_at(file, offset + 8)? == checksum(salt, &file[offset..offset + 8])).then_some(length as usize)
}

fn number_at(file: &[u8], offset: usize) -> Option<u32> {
    Some(u32::from_le_bytes(*file.get(offset..)?.first_chunk()?))
}

fn checksum(salt: Salt, bytes: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new_with_initial(salt.0);
    hasher.update(bytes);
    hasher.finalize()
}

#[cfg(test)]
mod tests;
