//! Torn and damaged files.
#![allow(clippy::unwrap_used)]

use raft_core::{Entries, Index, LogWrite, Payload, SaveNumber, Term};

use super::*;

const SALT: Salt = Salt(0x5a17);

fn save(term: u64, from: u64, command: &[u8]) -> Save {
    let log = LogWrite { from: Index(from), entries: Entries::new(Term(term), [Payload::Command(command.into())]) };
    Save { number: SaveNumber(from), current_term: Term(term), voted_for: None, snapshot: None, log: Some(log) }
}

/// A file with three syncs after its base, and the end and content after each.
fn file() -> (Vec<u8>, Vec<(usize, Content)>) {
    let first_configuration = Configuration::of_voters([ServerId(1)]).unwrap();
    let identity = Identity { cluster: "test".to_owned(), server: ServerId(1), first_configuration };
    let mut content = Content { identity, durable: Durable::default() };
    let mut bytes = encode_file(SALT, &content).unwrap();
    let mut syncs = vec![(bytes.len(), content.clone())];
    // A client can store the bytes of a record, but does not know the salt.
    let like_a_record = encode_saves(Salt(0), &[save(9, 9, b"forged")]).unwrap();
    for saves in [
        vec![save(1, 1, b"a"), save(1, 2, b"b")],
        vec![save(1, 3, b"c")],
        vec![save(2, 3, &like_a_record), save(2, 4, b"d")],
    ] {
        bytes.extend(encode_saves(SALT, &saves).unwrap());
        saves.iter().for_each(|save| content.durable.write(save));
        syncs.push((bytes.len(), content.clone()));
    }
    (bytes, syncs)
}

#[test]
fn a_file_that_is_cut_at_any_byte_keeps_every_complete_record() {
    let (bytes, syncs) = file();
    for cut in syncs[0].0..=bytes.len() {
        let (synced_end, expected) = syncs.iter().rfind(|(end, _)| *end <= cut).unwrap();
        let torn_at = (cut > *synced_end).then_some(*synced_end);
        for zeros in [0, 200] {
            let file = [&bytes[..cut], &vec![0; zeros]].concat();
            assert_eq!(decode_file(&file).unwrap(), (expected.clone(), torn_at), "cut at {cut}, {zeros} zeros");
        }
    }
}

#[test]
fn a_last_record_whose_beginning_was_not_written_is_torn() {
    let (bytes, syncs) = file();
    let (start, expected) = &syncs[2];
    for written_from in start + 1..bytes.len() {
        let mut file = bytes.clone();
        file[*start..written_from].fill(0);
        assert_eq!(decode_file(&file).unwrap(), (expected.clone(), Some(*start)), "zeros up to {written_from}");
    }
}

#[test]
fn any_changed_bit_before_the_last_record_is_refused_with_its_offset() {
    let (bytes, syncs) = file();
    for (at, bit) in (12..syncs[2].0).flat_map(|at| (0..8).map(move |bit| (at, bit))) {
        let mut file = bytes.clone();
        file[at] ^= 1 << bit;
        let start = syncs.iter().map(|(end, _)| *end).rfind(|&end| end <= at).unwrap_or(FILE_HEADER_BYTES);
        let error = decode_file(&file).unwrap_err().to_string();
        assert!(error.contains(&format!("offset {start} is damaged")), "byte {at}: {error}");
    }
}

#[test]
fn other_files_and_versions_are_refused() {
    let (mut bytes, syncs) = file();
    let error = |file: &[u8]| decode_file(file).unwrap_err().to_string();
    assert!(error(b"").contains("not a log of raft-node"));
    assert!(error(&bytes[..10]).contains("incomplete"));
    assert!(error(&bytes[..syncs[0].0 - 1]).contains("offset 16 is damaged"));
    bytes[8] = 2;
    assert_eq!(error(&bytes), "the log has format version 2; this program reads version 1");
}
