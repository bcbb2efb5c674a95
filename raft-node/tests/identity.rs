//! Servers of another cluster, and folders that are lost or foreign.

use std::fs;

use serde_json::json;

use crate::support::{Cluster, NO_ELECTIONS, assert_refuses, wait_for};

const REPLACED: &str = "by another folder, so the folder of";

/// Starts three servers that all have the key `first`. Returns their ids, the leader's first.
pub(crate) fn settled(name: &str) -> (Cluster, [u32; 3]) {
    let cluster = Cluster::started(name, 3);
    let leader = cluster.put("first", "1");
    (1..=3).for_each(|id| assert_eq!(cluster.get(id, "first").as_deref(), Some("1")));
    (cluster, [leader, leader % 3 + 1, (leader + 1) % 3 + 1])
}

fn wipe(cluster: &mut Cluster, id: u32) {
    cluster.kill(id);
    fs::remove_dir_all(cluster.folder(id)).unwrap();
}

#[test]
#[ignore = "slow"]
fn a_server_that_was_started_without_join_is_not_added() {
    let (mut cluster, _) = settled("forgot-join");
    cluster.start_with(4, cluster.command_without_join(4, &[]));
    wait_for("a write at S4", || (cluster.call(4, "PUT /kv/first", &[], "stray").status == 200).then_some(()));
    let (leader, answer) = wait_for("the leader's answer", || {
        let mut answers = (1..=3).map(|id| (id, cluster.call(id, "PUT /members/4", &[], &cluster.peer_address(4))));
        answers.find(|(_, answer)| [200, 409].contains(&answer.status))
    });
    let cause = "was founded by [S1, S2, S3], and that of S4 was founded by [S4]. A new member needs --join";
    assert!(answer.status == 409 && answer.body.contains(cause), "{answer:?}");
    assert_eq!(cluster.status(leader)["learners"], json!([]));
    cluster.wait_for_output(4, "belong to different clusters");

    wipe(&mut cluster, 4);
    cluster.add(4);
    assert_eq!(cluster.get(4, "first").as_deref(), Some("1"));
}

#[test]
fn a_reused_id_is_refused_and_is_no_learner_afterwards() {
    let mut cluster = Cluster::started("reused-id", 1);
    cluster.add(2);
    cluster.remove(2);
    wipe(&mut cluster, 2);
    cluster.start(2);
    let (_, answer) = cluster.call_leader("PUT /members/2", &[], &cluster.peer_address(2));
    assert!(answer.status == 409 && answer.body.contains(REPLACED), "{answer:?}");
    assert_eq!(cluster.status(1)["learners"], json!([]));
}

#[test]
#[ignore = "slow"]
fn a_founder_with_another_list_is_refused_until_it_is_corrected() {
    let mut cluster = Cluster::prepare("different-lists", 3);
    (1..=2).for_each(|id| cluster.start(id));
    let leader = cluster.put("owner", "cluster");
    cluster.start_with(3, cluster.command(3, &[("--peers", &format!("3={}", cluster.peer_address(3)))]));
    [leader, 3].iter().for_each(|&id| cluster.wait_for_output(id, "founders need the same ids in --peers"));
    assert_eq!(cluster.get(3, "owner"), None);

    wipe(&mut cluster, 3);
    cluster.start(3);
    assert_eq!(cluster.get(3, "owner").as_deref(), Some("cluster"));
}

#[test]
#[ignore = "slow"]
fn an_empty_folder_cannot_elect_a_server_that_lacks_a_write() {
    let (mut cluster, [leader, wiped, behind]) = settled("empty-folder");
    cluster.kill(behind);
    cluster.put("precious", "1");
    cluster.kill(leader);
    wipe(&mut cluster, wiped);
    cluster.start(behind);
    cluster.start(wiped);
    cluster.wait_for_failure(wiped);
    cluster.wait_for_output(wiped, &format!("error: S{behind} knows S{wiped} {REPLACED} S{wiped} is new or foreign"));
    cluster.wait_for_output(behind, &format!("remove S{wiped} and add a server with a new id"));

    cluster.start(leader);
    assert_eq!(cluster.get(behind, "precious").as_deref(), Some("1"));
}

#[test]
fn an_empty_folder_asks_the_founders_before_its_first_election() {
    let (mut cluster, _) = settled("asks");
    cluster.kill(1);
    // With `--via` and no elections, S1 connects to nobody, and S2 connects only for the handshakes at its start.
    let relay = cluster.peer_address(1);
    let start =
        |cluster: &mut Cluster, id| cluster.start_with(id, cluster.command(id, &[NO_ELECTIONS, ("--via", &relay)]));
    (2..=3).for_each(|id| wipe(&mut cluster, id));
    (1..=2).for_each(|id| start(&mut cluster, id));
    cluster.wait_for_failure(2);
    cluster.wait_for_output(2, REPLACED);
}

#[test]
fn a_survivor_that_two_empty_folders_cannot_reach_stops_them_without_an_election() {
    let (mut cluster, _) = settled("two-empty");
    cluster.relocate(1);
    cluster.kill(1);
    (2..=3).for_each(|id| wipe(&mut cluster, id));
    (1..=3).for_each(|id| cluster.start_with(id, cluster.command(id, &[NO_ELECTIONS])));
    (2..=3).for_each(|id| cluster.wait_for_failure(id));

    cluster.kill(1);
    assert_refuses(cluster.command(2, &[]), "at an earlier start, S1 knows S2 by another folder");
}

#[test]
#[ignore = "slow"]
fn a_survivor_keeps_its_log_from_a_cluster_that_was_founded_without_it() {
    let (mut cluster, _) = settled("founded-again");
    cluster.kill(1);
    (2..=3).for_each(|id| wipe(&mut cluster, id));
    (2..=3).for_each(|id| cluster.start(id));
    cluster.put("first", "other");
    cluster.start(1);
    (1..=3).for_each(|id| cluster.wait_for_output(id, REPLACED));
    // S2 and S3 cannot distinguish S1 from a server with a wrong folder, so they must keep serving.
    cluster.put("second", "other");

    (1..=3).for_each(|id| cluster.kill(id));
    assert!(cluster.command(1, &[]).arg("--recover").output().unwrap().status.success());
    cluster.start(1);
    assert_eq!([cluster.get(1, "first"), cluster.get(1, "second")], [Some("1".to_owned()), None]);
}

#[test]
fn a_follower_learns_a_new_members_folder_from_the_leader() {
    let mut cluster = Cluster::started("hearsay", 1);
    let third = cluster.prepare_another();
    // Both followers connect only to the leader.
    for id in [2, third] {
        cluster.start_with(id, cluster.command(id, &[NO_ELECTIONS, ("--via", &cluster.peer_address(1))]));
        cluster.announce(id);
    }
    cluster.get(2, "x");
    cluster.kill(1);
    cluster.kill(2);
    wipe(&mut cluster, third);
    cluster.start(third);
    cluster.start(2);
    cluster.wait_for_failure(third);
    cluster.wait_for_output(third, "S2 knows S3 by another folder");
}

#[test]
fn a_restarted_member_stops_the_empty_folder_of_a_single_founder() {
    let mut cluster = Cluster::started("single-founder", 1);
    cluster.add(2);
    cluster.kill(2);
    wipe(&mut cluster, 1);
    // Neither command line has the other server's address, and the log has only that of S2.
    (1..=2).for_each(|id| cluster.start_with(id, cluster.command(id, &[NO_ELECTIONS])));
    cluster.wait_for_failure(1);
    cluster.wait_for_output(1, REPLACED);
}

#[test]
fn a_folder_without_its_log_is_refused() {
    let mut cluster = Cluster::started("no-log", 1);
    cluster.kill(1);
    fs::remove_file(cluster.log_path(1)).unwrap();
    assert_refuses(cluster.command(1, &[]), "raft.log: it is missing, but the folder was in use");
    assert!(!cluster.log_path(1).exists());
}

#[test]
#[ignore = "slow"]
fn folders_of_version_0_1_0_get_identities() {
    let mut cluster = Cluster::started("upgrade", 2);
    cluster.add(3);
    cluster.put("x", "1");
    (1..=3).for_each(|id| assert_eq!(cluster.get(id, "x").as_deref(), Some("1")));
    for id in 1..=3 {
        cluster.kill(id);
        // Version 0.1.0 wrote the same log, and no identity file.
        fs::remove_file(cluster.folder(id).join("identity.json")).unwrap();
    }
    (1..=3).for_each(|id| cluster.start(id));
    (1..=3).for_each(|id| assert_eq!(cluster.get(id, "x").as_deref(), Some("1")));
    assert_eq!(cluster.status(3)["voters"], json!([1, 2, 3]));

    wipe(&mut cluster, 3);
    cluster.start(3);
    cluster.wait_for_failure(3);
}

#[test]
#[ignore = "slow"]
fn the_leader_warns_of_an_older_copy_of_a_folder() {
    let mut cluster = Cluster::prepare("older-copy", 1);
    // Only the leader that S2 acknowledged an entry to can notice its loss, so S1 must stay leader while S2 restarts.
    cluster.start_with(1, cluster.command(1, &[("--election-timeout-ms", "3000")]));
    cluster.start_with(2, cluster.command(2, &[NO_ELECTIONS]));
    cluster.announce(2);
    let copy = fs::read(cluster.log_path(2)).unwrap();
    cluster.put("x", "1");
    cluster.kill(2);
    fs::write(cluster.log_path(2), copy).unwrap();
    cluster.start_with(2, cluster.command(2, &[NO_ELECTIONS]));
    cluster.wait_for_output(1, "warning: S2 has lost entries that it acknowledged");
}
