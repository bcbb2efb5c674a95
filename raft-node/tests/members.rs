//! Changes of members that go wrong, members that move, and the end of a removed server.

use std::thread;
use std::time::Duration;

use serde_json::json;

use crate::identity::settled;
use crate::support::{Cluster, NO_ELECTIONS, wait_for};

/// Kills a server, and waits until its last answer is too old to count for a removal.
pub(crate) fn kill_and_outwait(cluster: &mut Cluster, id: u32) {
    cluster.kill(id);
    cluster.put("after-kill", "");
    thread::sleep(Duration::from_millis(30));
}

#[test]
#[ignore = "slow"]
fn a_removal_that_would_leave_no_live_majority_is_refused() {
    let (mut cluster, [leader, live, dead]) = settled("remove-live");
    kill_and_outwait(&mut cluster, dead);
    for id in [live, leader] {
        let (_, answer) = cluster.call_leader(&format!("DELETE /members/{id}"), &[], "");
        assert!(answer.status == 409 && answer.body.contains(&format!("S{dead}")), "{answer:?}");
    }
    cluster.remove(dead);
    let leader = cluster.put("later", "1");
    assert_eq!(cluster.status(leader)["voters"].as_array().unwrap().len(), 2);
}

#[test]
fn a_removed_follower_and_a_removed_leader_report_it_and_exit() {
    let mut cluster = Cluster::prepare("removed", 3);
    // A snapshot is due directly after each removal.
    (1..=3).for_each(|id| cluster.start_with(id, cluster.command(id, &[("--log-entries-max", "1")])));
    let leader = cluster.put("x", "0");
    let (follower, last) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    for id in [follower, leader] {
        cluster.remove(id);
        cluster.wait_for_exit(id, 0);
        cluster.wait_for_output(id, &format!("S{id} was removed from the cluster"));
    }
    assert_eq!(cluster.put("x", "1"), last);
}

#[test]
fn a_removed_leader_is_replaced_although_no_other_server_times_out() {
    let mut cluster = Cluster::prepare("removed-leader", 3);
    cluster.start(1);
    [2, 3].into_iter().for_each(|id| cluster.start_with(id, cluster.command(id, &[NO_ELECTIONS])));
    assert_eq!(cluster.put("x", "0"), 1);
    cluster.remove(1);
    assert_ne!(cluster.put("x", "1"), 1);
    cluster.wait_for_exit(1, 0);
}

#[test]
fn a_server_that_was_removed_while_it_was_down_ends_after_its_start() {
    let (mut cluster, [_, down, _]) = settled("removed-down");
    cluster.kill(down);
    cluster.remove(down);
    cluster.start(down);
    cluster.wait_for_exit(down, 0);
}

#[test]
#[ignore = "slow"]
fn a_peer_that_missed_an_addition_does_not_end_the_new_member() {
    let (mut cluster, [leader, follower, behind]) = settled("not-removed");
    cluster.kill(behind);
    cluster.add(4);
    cluster.get(4, "first");
    [leader, follower, 4].iter().for_each(|&id| cluster.kill(id));
    cluster.start(behind);
    // Give S4 the address of the lagging server, which still has the founders as its members.
    let peers = format!("4={},{behind}={}", cluster.peer_address(4), cluster.peer_address(behind));
    cluster.start_with(4, cluster.command(4, &[("--peers", &peers)]));
    wait_for("an election at S4", || (cluster.status(4)["role"] == "pre_candidate").then_some(()));
    cluster.start(follower);
    assert_eq!(cluster.get(4, "first").as_deref(), Some("1"));
}

#[test]
#[ignore = "slow"]
fn a_new_member_reaches_a_leader_whose_old_address_is_in_the_log() {
    let mut cluster = Cluster::started("moved-member", 1);
    cluster.add(2);
    cluster.remove(1);
    // The new member gets S2's old address in a snapshot, and must reply to S2 before the log brings the new address.
    wait_for("a snapshot", || (cluster.status(cluster.put("x", "1"))["snapshot"] != 0).then_some(()));
    cluster.relocate(2);
    cluster.announce(2);
    let new = cluster.prepare_another();
    cluster.add(new);
    assert_eq!(cluster.get(new, "x").as_deref(), Some("1"));
}

#[test]
fn a_founder_is_reached_at_its_new_address_although_the_others_list_the_old_one() {
    let (mut cluster, [_, moved, _]) = settled("moved-founder");
    cluster.relocate(moved);
    cluster.announce(moved);
    cluster.put("x", "1");
    assert_eq!(cluster.get(moved, "x").as_deref(), Some("1"));
}

/// Runs `change` while the addition of the stopped S2 is pending. `change` must cancel it before its deadline.
fn supersede_an_addition(name: &str, change: impl FnOnce(&Cluster)) {
    let mut cluster = Cluster::prepare(name, 1);
    cluster.start_with(1, cluster.command(1, &[("--election-timeout-ms", "600")]));
    let third = cluster.prepare_another();
    cluster.start(third);
    cluster.put("x", "1");
    thread::scope(|scope| {
        let adding = scope.spawn(|| cluster.call(1, "PUT /members/2", &[], &cluster.peer_address(2)));
        wait_for("the learner", || (cluster.status(1)["learners"] == json!([2])).then_some(()));
        change(&cluster);
        let answer = adding.join().unwrap();
        assert!(answer.status == 504 && answer.body.contains("another change of members began"), "{answer:?}");
    });
    assert_eq!(cluster.status(1)["learners"], json!([]));
}

#[test]
#[ignore = "slow"]
fn an_unreachable_server_blocks_neither_its_removal_nor_another_addition() {
    thread::scope(|scope| {
        scope.spawn(|| supersede_an_addition("unreachable-removed", |cluster| cluster.remove(2)));
        supersede_an_addition("unreachable-replaced", |cluster| cluster.announce(3));
    });
}

#[test]
#[ignore = "slow"]
fn a_refused_addition_logs_nothing() {
    let mut cluster = Cluster::started("refused-addition", 1);
    cluster.start_with(2, cluster.command(2, &[NO_ELECTIONS]));
    let (third, fourth) = (cluster.prepare_another(), cluster.prepare_another());
    cluster.announce(2);
    // Without S2, the first addition stays uncommitted until the leader steps down.
    cluster.kill(2);
    thread::scope(|scope| {
        let adding = scope.spawn(|| cluster.call(1, "PUT /members/3", &[], &cluster.peer_address(third)));
        wait_for("the learner", || (adding.is_finished() || cluster.status(1)["learners"] == json!([3])).then_some(()));
        let last = cluster.status(1)["last"].clone();
        let answer = cluster.call(1, "PUT /members/4", &[], &cluster.peer_address(fourth));
        assert_eq!((answer.status, &cluster.status(1)["last"]), (503, &last), "{answer:?}");
    });
}
