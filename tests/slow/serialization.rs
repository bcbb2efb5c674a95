//! Everything that crosses a network or a disk round-trips in five formats.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use raft_core::{Body, Command, Configuration, Durable, Effect, EntryId, Index, Round, Snapshot, Term};
use raft_tests_core::journey::Journey;
use raft_tests_core::{Setup, ids, to, worlds};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

fn cbor(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::new();
    ciborium::into_writer(value, &mut bytes).unwrap();
    bytes
}

/// Asserts that a value round-trips in every format, and returns the size of its largest binary encoding.
fn round_trip<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) -> usize {
    let standard = bincode::config::standard();
    let encoded = [
        postcard::to_vec(value).unwrap(),
        bincode::serde::encode_to_vec(value, standard).unwrap(),
        cbor(value),
        rmp_serde::to_vec(value).unwrap(),
    ];
    let decoded: [(&str, Option<T>); 5] = [
        ("postcard", postcard::from_bytes(&encoded[0]).ok()),
        ("bincode", bincode::serde::decode_from_slice(&encoded[1], standard).ok().map(|(value, _)| value)),
        ("CBOR", ciborium::from_reader(&encoded[2][..]).ok()),
        ("MessagePack", rmp_serde::from_slice(&encoded[3]).ok()),
        ("JSON", serde_json::from_str(&serde_json::to_string(value).unwrap()).ok()),
    ];
    for (format, decoded) in decoded {
        assert_eq!(decoded.as_ref(), Some(value), "{format}");
    }
    encoded.iter().map(Vec::len).max().unwrap()
}

#[test]
fn every_message_save_and_disk_of_1000_random_runs_round_trips() {
    let (mut kinds, mut snapshots) = (BTreeSet::new(), 0);
    for seed in 0..worlds(1_000) {
        println!("seed {seed}");
        let options = Setup { pre_vote: seed % 2 == 0, snapshot_chunk_bytes: 8, ..Setup::default() };
        let journey = Journey { voters: 3, newcomers: 2, steps: 150, timed: false, options };
        let cluster = journey.run_prepared(seed, |cluster| cluster.effects = Some(Vec::new())).unwrap();
        let mut disks = BTreeMap::<u32, Durable>::new();
        for (id, effect) in cluster.effects.iter().flatten() {
            match effect {
                Effect::Send { message, .. } => {
                    round_trip(message);
                    kinds.insert(message.name());
                }
                Effect::Save(save) => {
                    round_trip(save);
                    let disk = disks.entry(*id).or_default();
                    // This disk also gets the saves that a crash loses, so their numbers repeat.
                    disk.resume_after(save.number.previous());
                    disk.write(save);
                    round_trip(disk);
                    snapshots += usize::from(save.snapshot.is_some());
                }
                _ => {}
            }
        }
    }
    assert!(cfg!(miri) || kinds.len() == 11 && snapshots > 100, "{kinds:?}, {snapshots} snapshots");
}

#[test]
fn a_durable_state_of_an_earlier_release_reads_in_every_format() {
    /// The serialized form up to version 0.1.6.
    #[derive(Serialize)]
    struct Earlier {
        current_term: Term,
        voted_for: Option<raft_core::ServerId>,
        snapshot: Option<Snapshot>,
        log: raft_core::Log,
    }
    let log: raft_core::Log = raft_tests_core::entries(&[1, 2]).into_iter().collect();
    let voted_for = Some(raft_core::ServerId(2));
    // Programs stored the number of the last save beside it.
    let stored = (Earlier { current_term: Term(3), voted_for, snapshot: None, log: log.clone() }, 7_u64);
    let expected = (Durable { current_term: Term(3), voted_for, log, ..Durable::default() }, 7_u64);
    let standard = bincode::config::standard();
    let decoded: [(Durable, u64); 5] = [
        postcard::from_bytes(&postcard::to_vec(&stored).unwrap()).unwrap(),
        bincode::serde::decode_from_slice(&bincode::serde::encode_to_vec(&stored, standard).unwrap(), standard)
            .unwrap()
            .0,
        ciborium::from_reader(&cbor(&stored)[..]).unwrap(),
        rmp_serde::from_slice(&rmp_serde::to_vec(&stored).unwrap()).unwrap(),
        serde_json::from_str(&serde_json::to_string(&stored).unwrap()).unwrap(),
    ];
    assert!(decoded.iter().all(|found| *found == expected), "{decoded:?}");
}

#[test]
fn every_shape_of_configuration_round_trips() {
    let plain = Configuration::of_voters(ids(&[1, 2, 3])).unwrap();
    let with_learner = Configuration::new(ids(&[3, 4]), ids(&[1])).unwrap();
    for new in [&plain, &with_learner] {
        round_trip(new);
        round_trip(&Configuration::joint(&plain, new, false));
        round_trip(&Configuration::joint(&plain, new, true));
    }
    round_trip(&Configuration::unknown());
    round_trip(&to(&[1, 2], &[3]));
}

#[test]
fn binary_formats_take_one_byte_per_byte() {
    let data = vec![0xff_u8; 10_000];
    let snapshot = Snapshot {
        last_included: EntryId::new(1, 1),
        configuration: Configuration::of_voters(ids(&[1])).unwrap().into(),
        data: data.clone().into(),
    };
    let chunk = Body::InstallSnapshot {
        last_included_index: Index(1),
        last_included_term: Term(1),
        configuration: snapshot.configuration.clone(),
        offset: 0,
        data: data.clone().into(),
        done: true,
        round: Round(1),
    };
    for size in [round_trip(&snapshot), round_trip(&chunk), round_trip(&Command::from(data))] {
        assert!(size < 10_200, "{size}");
    }
}

#[test]
fn bytes_that_were_written_as_lists_still_read() {
    let (list, command) = (vec![120_u8, 255], Command::from(vec![120, 255]));
    assert_eq!(ciborium::from_reader::<Command, _>(&cbor(&list)[..]).unwrap(), command);
    assert_eq!(rmp_serde::from_slice::<Command>(&rmp_serde::to_vec(&list).unwrap()).unwrap(), command);
    let json = r#"{"current_term":1,"voted_for":2,"log":{"base":{"index":0,"term":0},"entries":[{"term":1,"payload":{"Command":[120,255]}},{"term":1,"payload":{"Configuration":{"voters":[1,2]}}}]}}"#;
    assert_eq!(serde_json::to_string(&serde_json::from_str::<Durable>(json).unwrap()).unwrap(), json);
}

#[test]
fn a_command_reads_inside_a_tagged_enum_of_the_caller() {
    #[derive(Serialize, Deserialize, PartialEq, Debug)]
    #[serde(tag = "kind")]
    enum Request {
        Put { command: Command },
    }
    let request = Request::Put { command: "x=1".into() };
    assert_eq!(ciborium::from_reader::<Request, _>(&cbor(&request)[..]).unwrap(), request);
}
