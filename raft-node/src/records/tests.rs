//! Torn and damaged files.
#![allow(clippy::unwrap_used)]

use raft_core::{Entries, Index, LogWrite, Payload, SaveNumber, Term};

use super::*;

const SALT: Salt = Salt(0x5a17);

fn save(term: u64, from: u64, command: &[u8]) -> Save {
    let log = LogWrite { from: Index(from), entries: Entries::new(Term(term), [Payload::Command(command.into())]) };
    Save { number: SaveNumber(from), current_term: Term(term), voted_for: None, snapshot: None, log: Some(log) }
}

/// A file with three syncs after its base record. Also returns the file's length and content after each sync.
fn file() -> (Vec<u8>, Vec<(usize, Content)>) {
    let first_configuration = Configuration::of_voters([ServerId(1)]).unwrap();
    let owner = Owner { cluster: "test".to_owned(), server: ServerId(1), first_configuration };
    let mut content = Content { owner, durable: Durable::default() };
    let mut bytes = encode_file(SALT, &content).unwrap();
    let mut syncs = vec![(bytes.len(), content.clone())];
    // A client's value can contain the bytes of a record, but only with a wrong checksum salt.
    let like_a_record = encode_saves(Salt(0), &[save(9, 9, b"forged")]).unwrap();
    for saves in [
        vec![save(1, 1, b"a"), save(1, 2, b"b")],
        vec![save(1, 3, b"c")],
        vec![save(2, 3, &like_a_record), save(2, 4, b"d\0")],
    ] {
        bytes.extend(encode_saves(SALT, &saves).unwrap());
        saves.iter().for_each(|save| content.durable.write(save));
        syncs.push((bytes.len(), content.clone()));
    }
    (bytes, syncs)
}

#[test]
fn a_write_that_stops_at_any_byte_is_torn_and_a_file_that_ends_there_is_damaged() {
    let (bytes, syncs) = file();
    for cut in syncs[0].0..=bytes.len() {
        let (synced_end, expected) = syncs.iter().rfind(|(end, _)| *end <= cut).unwrap();
        assert_eq!(decode_file(&bytes[..cut]).unwrap(), (expected.clone(), End::Damaged(*synced_end)), "cut at {cut}");

        let (content, end) = decode_file(&[&bytes[..cut], &[FILLER; 200]].concat()).unwrap();
        let is_right = match end {
            End::Clean => cut == *synced_end,
            End::Torn(torn) => torn.start == *synced_end,
            End::Damaged(_) => false,
        };
        assert!(is_right && content == *expected, "stopped at {cut}");
    }
}

#[test]
fn filler_in_a_value_does_not_hide_a_cut() {
    let (mut bytes, _) = file();
    let start = bytes.len();
    bytes.extend(encode_saves(SALT, &[save(2, 5, &[FILLER; 3 * SECTOR_BYTES])]).unwrap());
    for cut in start..=bytes.len() {
        assert!(matches!(decode_file(&bytes[..cut]).unwrap().1, End::Damaged(_)), "cut at {cut}");
    }
}

#[test]
fn a_file_of_version_1_may_have_used_all_its_zeros() {
    let (mut bytes, _) = file();
    bytes[8] = 1;
    let record = |length| encode_saves(SALT, &[save(2, 5, &vec![b'v'; length])]).unwrap();
    let overhead = record(200_000).len() - 200_000;
    bytes.extend(record((256 << 10) - overhead));
    assert_eq!(decode_file(&bytes).unwrap().1, End::Clean);
    assert!(matches!(decode_file(&bytes[..bytes.len() - 1]).unwrap().1, End::Damaged(_)));
    let length = bytes.len();
    bytes[length - 100..].fill(0);
    assert!(matches!(decode_file(&bytes).unwrap().1, End::Torn(_)));
}

/// `file()` plus a filler and a record of several sectors, of which `bytes_in_first_sector` bytes lie in the first.
/// Also returns that record's offset, and the content before it.
fn file_with_long_record(bytes_in_first_sector: usize) -> (Vec<u8>, usize, Content) {
    let (bytes, _) = file();
    let with_filler =
        |length| [bytes.clone(), encode_saves(SALT, &[save(2, 5, &vec![b'f'; length])]).unwrap()].concat();
    let fits = |bytes: &Vec<u8>| (bytes.len() + bytes_in_first_sector).is_multiple_of(SECTOR_BYTES);
    let mut bytes = (200..).map(with_filler).find(fits).unwrap();
    let (start, (content, _)) = (bytes.len(), decode_file(&bytes).unwrap());
    bytes.extend(encode_saves(SALT, &[save(2, 6, &[b'v'; 3 * SECTOR_BYTES])]).unwrap());
    (bytes, start, content)
}

#[track_caller]
fn assert_damaged_at(file: &[u8], offset: usize, case: &str) {
    match decode_file(file) {
        Ok((_, end)) => assert_eq!(end, End::Damaged(offset), "{case}"),
        Err(error) => assert!(error.to_string().contains(&format!("offset {offset} is damaged")), "{case}: {error}"),
    }
}

#[test]
fn a_last_record_that_lacks_any_of_its_sectors_is_torn() {
    for bytes_in_first_sector in (1..=RECORD_HEADER_BYTES + 1).chain([300, SECTOR_BYTES]) {
        let (bytes, start, expected) = file_with_long_record(bytes_in_first_sector);
        let sectors = start / SECTOR_BYTES..bytes.len().div_ceil(SECTOR_BYTES);
        // Each bit stands for a sector. At least one is missing, and at least one was written.
        for missing in 1..(1 << sectors.len()) - 1 {
            let mut file = [bytes.as_slice(), &[FILLER; SECTOR_BYTES]].concat();
            for (_, sector) in sectors.clone().enumerate().filter(|(bit, _)| missing >> bit & 1 == 1) {
                file[start.max(sector * SECTOR_BYTES)..(sector + 1) * SECTOR_BYTES].fill(FILLER);
            }
            let (content, end) = decode_file(&file).unwrap();
            let is_torn = matches!(end, End::Torn(torn) if torn.start == start);
            assert!(is_torn && content == expected, "{bytes_in_first_sector}, {missing:b}");
        }
    }
}

#[test]
fn a_missing_sector_is_refused_if_another_write_follows() {
    let (bytes, start, _) = file_with_long_record(100);
    let next = encode_saves(SALT, &[save(2, 7, b"e")]).unwrap();
    for (missing, written) in [(start..start + 100, next.len()), (start + 100..start + 100 + SECTOR_BYTES, 1)] {
        let mut file = [&bytes, &next[..written], &[FILLER; 200]].concat();
        file[missing.clone()].fill(FILLER);
        assert_damaged_at(&file, start, &format!("filler at {missing:?}"));
    }
}

#[test]
fn an_end_that_is_overwritten_from_any_byte_is_refused() {
    let (bytes, syncs) = file();
    for (from, damage) in (syncs[0].0..bytes.len() - 1).flat_map(|from| [(from, 0), (from, 0xff)]) {
        for to in [bytes.len(), bytes.len() + 200] {
            let mut file = [bytes.as_slice(), &[FILLER; 200]].concat();
            file[from..to].fill(damage);
            let (start, _) = syncs.iter().rfind(|(end, _)| *end <= from).unwrap();
            assert_damaged_at(&file, *start, &format!("{damage} from byte {from} to {to}"));
        }
    }
}

#[test]
fn a_crash_while_the_file_grows_loses_nothing() {
    let (bytes, syncs) = file();
    let file = [bytes.as_slice(), &[FILLER; RECORD_HEADER_BYTES], &[0; 700], &[FILLER; 512], &[0; 9]].concat();
    assert_eq!(decode_file(&file).unwrap(), (syncs[3].1.clone(), End::Clean));
}

#[test]
fn a_payload_whose_header_is_not_or_partly_written_is_torn() {
    for bytes_in_first_sector in 1..=RECORD_HEADER_BYTES {
        let (bytes, start, expected) = file_with_long_record(bytes_in_first_sector);
        let (boundary, payload) = (start + bytes_in_first_sector, start + RECORD_HEADER_BYTES);
        let assert_torn = |mut file: Vec<u8>, blank: Range<usize>| {
            file[blank.clone()].fill(FILLER);
            let (content, end) = decode_file(&file).unwrap();
            assert!(matches!(end, End::Torn(torn) if torn.start == start), "{blank:?} of {} bytes", file.len());
            assert_eq!(content, expected);
        };
        for end in [payload + 1, payload + SECTOR_BYTES, bytes.len()] {
            assert_torn(bytes[..end].to_vec(), start..payload);
            assert_torn([&bytes[..end], &[0; 200]].concat(), start..payload);
        }
        for blank in [start..boundary, boundary..payload].into_iter().filter(|blank| !blank.is_empty()) {
            assert_torn([bytes.as_slice(), &[FILLER; 200]].concat(), blank);
        }
    }
}

#[test]
fn any_changed_bit_is_refused_with_its_offset() {
    let (bytes, syncs) = file();
    for (at, bit) in (12..bytes.len()).flat_map(|at| (0..8).map(move |bit| (at, bit))) {
        let mut file = [bytes.as_slice(), &[FILLER; 200]].concat();
        file[at] ^= 1 << bit;
        let start = syncs.iter().map(|(end, _)| *end).rfind(|&end| end <= at).unwrap_or(FILE_HEADER_BYTES);
        assert_damaged_at(&file, start, &format!("byte {at}, bit {bit}"));
    }
}

#[test]
fn other_files_and_versions_are_refused() {
    let (mut bytes, syncs) = file();
    let error = |file: &[u8]| decode_file(file).unwrap_err().to_string();
    assert!(error(b"").contains("not a log of raft-node"));
    assert!(error(&bytes[..10]).contains("offset 8 is damaged"));
    assert!(error(&bytes[..syncs[0].0 - 1]).contains("offset 16 is damaged"));
    bytes[8] = 3;
    assert_eq!(error(&bytes), "the log has format version 3; this program reads versions 1 to 2");
}
