//! Which side stops when a recovery leaves two clusters. `mistakes/recoveries.rs` has more cases, with clients.

use std::fs;

use crate::identity::settled;
use crate::recovery::{prepare_folder, restore_fixture};
use crate::support::{Cluster, NO_ELECTIONS, assert_refuses, printed_by, wait_for};

pub(crate) const KEEP_ONE: &str = "Keep one of the two clusters, and stop all servers of the other";
pub(crate) const ADD_WITH_JOIN: &str = "add a server with a new id, an empty folder and --join";

fn only_itself(cluster: &Cluster, id: u32) -> String {
    format!("{id}={}", cluster.peer_address(id))
}

#[test]
fn a_second_restore_and_an_empty_founder_stay_refused_while_the_first_is_down() {
    let mut cluster = Cluster::prepare("second-restore", 3);
    (1..=2).for_each(|id| restore_fixture(&cluster, id));
    cluster.start(1);
    cluster.get(1, "color");
    (2..=3).for_each(|id| cluster.start(id));
    cluster.wait_for_refusal(2, KEEP_ONE);
    cluster.wait_for_refusal(3, ADD_WITH_JOIN);
    assert_eq!(cluster.put("x", "1"), 1);
    cluster.kill(1);
    (2..=3).for_each(|id| assert_refuses(cluster.command(id, &[]), "refused.txt"));
}

#[test]
#[ignore = "slow"]
fn founders_without_writes_stop_for_a_restored_server_that_starts_later() {
    let mut cluster = Cluster::prepare("restored-later", 3);
    (2..=3).for_each(|id| cluster.start(id));
    assert_eq!(cluster.get(2, "color"), None);
    restore_fixture(&cluster, 1);
    cluster.start(1);
    (2..=3).for_each(|id| cluster.wait_for_failure(id));
    assert_eq!(cluster.get(1, "color").as_deref(), Some("blue"));
}

#[test]
fn a_member_stops_the_empty_folder_of_the_restored_server() {
    let mut cluster = Cluster::prepare("restored-wiped", 1);
    restore_fixture(&cluster, 1);
    cluster.start(1);
    cluster.add(2);
    cluster.kill(1);
    fs::remove_dir_all(cluster.folder(1)).unwrap();
    cluster.start_with(1, cluster.command(1, &[NO_ELECTIONS]));
    cluster.wait_for_refusal(1, "start it with its own folder");
}

#[test]
fn a_recovered_server_serves_beside_an_old_minority_and_a_joining_server() {
    let (mut cluster, _) = settled("old-minority");
    cluster.kill(1);
    // The old majority still runs during the recovery, but is stopped before the recovered server starts.
    prepare_folder(&cluster, 1, &["--recover"]);
    cluster.kill(2);
    fs::remove_dir_all(cluster.folder(2)).unwrap();
    let peers = format!("{},{},{}", only_itself(&cluster, 1), only_itself(&cluster, 3), only_itself(&cluster, 4));
    cluster.start(4);
    let identity = cluster.folder(4).join("identity.json");
    let before = fs::read(&identity).unwrap();
    cluster.start_with(1, cluster.command(1, &[("--peers", &peers)]));
    assert_eq!(cluster.get(1, "first").as_deref(), Some("1"));
    assert_eq!(fs::read(&identity).unwrap(), before);
}

#[test]
fn a_majority_stops_a_recovered_server_that_does_not_list_it() {
    let (mut cluster, [_, follower, _]) = settled("unlisted-majority");
    cluster.kill(follower);
    let alone = only_itself(&cluster, follower);
    printed_by(cluster.command(follower, &[("--peers", &alone)]).arg("--recover"));
    cluster.start_with(follower, cluster.command(follower, &[("--peers", &alone), NO_ELECTIONS]));
    cluster.wait_for_refusal(follower, KEEP_ONE);
    cluster.put("x", "1");
}

#[test]
#[ignore = "slow"]
fn a_server_with_writes_warns_of_a_later_cluster_and_does_not_restart_beside_it() {
    let mut cluster = Cluster::prepare("later-cluster", 2);
    restore_fixture(&cluster, 1);
    cluster.start(1);
    cluster.put("x", "1");
    let alone = only_itself(&cluster, 2);
    printed_by(cluster.command(2, &[("--peers", &alone)]).args(["--restore", "backup"]));
    cluster.start_with(2, cluster.command(2, &[("--peers", &alone)]));
    wait_for("a write at S2", || cluster.accepts_write(2).then_some(()));
    cluster.wait_for_output(1, "warning: S2 at");
    assert!(cluster.accepts_write(1));

    cluster.kill(1);
    cluster.start(1);
    cluster.wait_for_refusal(1, KEEP_ONE);
    // Running `--recover` again also lets the refused S1 start.
    cluster.kill(2);
    prepare_folder(&cluster, 1, &["--recover"]);
    cluster.start(1);
    assert_eq!(cluster.get(1, "x").as_deref(), Some("1"));
}
