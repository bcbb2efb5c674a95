#![allow(clippy::unwrap_used)]

use super::*;

fn ids(numbers: &[u32]) -> Vec<ServerId> {
    numbers.iter().copied().map(ServerId).collect()
}

fn founded(founders: &[u32]) -> Origin {
    Origin::Founded(ids(founders))
}

fn upgraded(founders: &[u32], voters: &[u32]) -> Origin {
    Origin::Upgraded { founders: ids(founders), voters: ids(voters) }
}

fn recovered(id: &str) -> Origin {
    Origin::Recovered(id.to_owned())
}

fn identity(origin: Option<Origin>, folders: &[(u32, &str)]) -> Identity {
    let folders = folders.iter().map(|&(server, folder)| (ServerId(server), folder.to_owned())).collect();
    Identity::new(origin, folders)
}

/// Lets S1, with identity `own`, meet S2.
fn meet(own: &Identity, other: &Identity) -> Result<Identity, Mismatch> {
    own.meet(ServerId(1), ServerId(2), other)
}

#[test]
fn origins_fit_in_both_directions_or_in_neither() {
    for (a, b, fit) in [
        (founded(&[1, 2, 3]), founded(&[1, 2, 3]), true),
        (founded(&[1, 2, 3]), founded(&[3]), false),
        (recovered("a"), recovered("a"), true),
        (recovered("a"), recovered("b"), false),
        (recovered("a"), founded(&[1]), false),
        (recovered("a"), upgraded(&[], &[1, 2]), false),
        // The members changed between the upgrades of the two servers.
        (upgraded(&[1, 2, 3], &[1, 2, 3]), upgraded(&[1, 2, 3], &[2, 3, 4]), true),
        // One founder never ran version 0.1.0, so its origin is `Founded`.
        (upgraded(&[1, 2, 3], &[1, 2, 4]), founded(&[1, 2, 3]), true),
        (upgraded(&[], &[1, 2, 3, 4]), founded(&[1, 2, 3]), true),
        // S4 was added with --join, or with all four servers in --peers.
        (upgraded(&[1, 2, 3], &[1, 2, 3, 4]), upgraded(&[], &[2, 3, 4]), true),
        (upgraded(&[1, 2, 3], &[1, 2, 3, 4]), upgraded(&[1, 2, 3, 4], &[1, 2, 3, 4]), true),
        (upgraded(&[1, 2, 3], &[1, 2, 3, 4]), upgraded(&[1, 2, 3, 4], &[1, 2, 3, 4, 5]), true),
        // S3 lists only itself, so it would be a majority alone, and must be refused.
        (upgraded(&[1, 2, 3], &[1, 2, 3]), upgraded(&[3], &[3]), false),
        // S9 is a cluster of its own.
        (upgraded(&[1, 2, 3], &[1, 2, 3]), founded(&[9]), false),
        (upgraded(&[1, 2, 3], &[1, 2, 3]), upgraded(&[9], &[9]), false),
        (upgraded(&[], &[4, 5, 6]), founded(&[9]), false),
        (upgraded(&[], &[4, 5, 6]), upgraded(&[9], &[9]), false),
    ] {
        assert_eq!((a.fits(&b), b.fits(&a)), (fit, fit), "{a:?} and {b:?}");
    }
}

#[test]
fn a_joining_server_takes_the_origin_and_the_folders_of_its_first_peer() {
    let leader = identity(Some(recovered("r")), &[(2, "b"), (3, "c")]);
    let joined = meet(&identity(None, &[(1, "a")]), &leader).unwrap();
    assert_eq!(joined, identity(Some(recovered("r")), &[(1, "a"), (2, "b"), (3, "c")]));
}

#[test]
fn a_disagreement_about_any_folder_is_a_mismatch() {
    let own = identity(None, &[(1, "a"), (2, "b"), (3, "c")]);
    for (folders, text, concerns_own_folder) in [
        ([(1, "x"), (2, "b")], "S2 knows S1 by another folder", true),
        ([(1, "a"), (2, "x")], "S1 knows S2 by another folder", false),
        ([(1, "x"), (2, "y")], "belong to different clusters", true),
        ([(2, "b"), (3, "x")], "know S3 by different folders", false),
    ] {
        let mismatch = meet(&own, &identity(None, &folders)).unwrap_err();
        assert!(mismatch.text.contains(text) && mismatch.concerns_own_folder == concerns_own_folder, "{mismatch:?}");
    }
}

#[test]
fn format_version_1_is_read_and_a_later_one_is_refused() {
    let decode = |text: &str| Identity::decode(Ok(text.into()));
    for (text, origin) in [
        ("null", None),
        (r#"{"founded":[1,2]}"#, Some(founded(&[1, 2]))),
        (r#"{"recovered":"r"}"#, Some(recovered("r"))),
        (r#"{"upgraded":{"founders":[1],"voters":[1,2]}}"#, Some(upgraded(&[1], &[1, 2]))),
    ] {
        let file = format!(r#"{{"raft_identity":1,"origin":{text},"folders":{{"1":"a"}}}}"#);
        assert_eq!(decode(&file).unwrap(), identity(origin, &[(1, "a")]));
    }
    assert!(decode(r#"{"raft_identity":2}"#).unwrap_err().to_string().contains("format version 2"));
    assert!(decode("").unwrap_err().to_string().contains("damaged"));
}
