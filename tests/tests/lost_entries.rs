//! A leader repairs a follower whose disk lost acknowledged entries, and the checks still report what the loss broke.

use raft_core::{AppendOutcome, Body, Configuration, Durable, Event, Index, Message, Options, ServerId};
use raft_sim::{EventKind, Property, Scenario, World};
use raft_tests::{Cluster, assert_sound, entries, ids, led};
use serde_json::{Value, json};

/// The follower and its former matchIndex, if the event reports a loss.
const fn loss(event: &Event) -> Option<(u32, u64)> {
    match event {
        Event::FollowerLostEntries { follower, match_index_before } => Some((follower.0, match_index_before.0)),
        _ => None,
    }
}

fn losses(cluster: &Cluster) -> Vec<(u32, u64)> {
    cluster.events.iter().filter_map(|(_, event)| loss(event)).collect()
}

const fn is_refusal(message: &Message) -> bool {
    matches!(message.body, Body::AppendEntriesReply { outcome: AppendOutcome::Conflict { .. }, .. })
}

/// Three servers that have committed entries of the terms 1, 1, 3, 3. S1 leads.
fn four_committed() -> Cluster {
    let options = Options { snapshot_chunk_bytes: 4, ..Options::default() };
    let mut cluster = Cluster::with_logs(2, &[&[1, 1], &[1, 1], &[1, 1]], &options).unwrap();
    assert!(cluster.elect(1, &[1, 2, 3]));
    cluster.propose(1, "a").unwrap();
    cluster.deliver(|_| true);
    assert_eq!(cluster.progress(1, 2), Some((5, 4)));
    cluster
}

fn restart_s2_with_log(cluster: &mut Cluster, terms: &[u64]) {
    let disk = Durable { log: entries(terms).into_iter().collect(), ..cluster.disk(2).unwrap().clone() };
    cluster.start(2, cluster.server(1).configuration().clone(), disk).unwrap();
}

/// One heartbeat repairs S2, and S1 can then commit with S2 alone.
#[track_caller]
fn assert_repaired(cluster: &mut Cluster) {
    cluster.beat_among(1, &[1, 2]);
    assert_eq!(cluster.progress(1, 2), Some((5, 4)));
    cluster.propose(1, "b").unwrap();
    cluster.deliver_among(&[1, 2]);
    cluster.beat_among(1, &[1, 2]);
    assert_eq!(cluster.applied(2), ["1.1", "2.1", "-", "a", "b"]);
    assert_eq!(cluster.violations, Vec::<String>::new());
    assert_sound(cluster.server(1));
}

#[test]
fn a_shortened_or_rewritten_log_is_repaired_also_behind_a_snapshot() {
    for log in [&[][..], &[1, 1], &[1, 1, 1, 1, 1], &[1, 2, 2, 2], &[2, 2]] {
        for compacted in [false, true] {
            println!("log {log:?}, compacted {compacted}");
            let mut cluster = four_committed();
            if compacted {
                cluster.compact(1, 4).unwrap();
            }
            restart_s2_with_log(&mut cluster, log);
            assert_repaired(&mut cluster);
            assert_eq!(losses(&cluster), [(2, 4)]);
            assert_eq!(cluster.server(2).snapshot().is_some(), compacted);
        }
    }
}

#[test]
fn a_follower_with_a_replaced_disk_is_repaired() {
    let mut cluster = four_committed();
    cluster.start(2, Configuration::of_voters(ids(&[1, 2, 3])).unwrap(), Durable::default()).unwrap();
    assert_repaired(&mut cluster);
    assert_eq!(losses(&cluster), [(2, 4)]);
}

#[test]
fn a_refusal_overtaken_by_an_acknowledgement_starts_no_repair() {
    let mut cluster = four_committed();
    cluster.propose(1, "b").unwrap();
    let delayed_appends = std::mem::take(&mut cluster.network);
    // Heartbeats overtake the appends, so the refusals carry a later round than the acknowledgements.
    cluster.wake(1);
    cluster.deliver(|message| !is_refusal(message));
    cluster.network.extend(delayed_appends);
    cluster.deliver(|message| !is_refusal(message));
    assert_eq!(cluster.network.len(), 2);
    cluster.beat(1);
    assert_eq!((losses(&cluster), cluster.progress(1, 2)), (vec![], Some((6, 5))));
}

#[test]
fn a_duplicated_refusal_starts_no_second_repair() {
    let mut cluster = four_committed();
    restart_s2_with_log(&mut cluster, &[1]);
    cluster.wake(1);
    cluster.deliver(|message| !is_refusal(message));
    let refusal = cluster.network[0].clone();
    // One copy arrives during the repair, and one after it.
    for _ in 0..2 {
        cluster.network.push(refusal.clone());
        cluster.deliver(|_| true);
    }
    assert_repaired(&mut cluster);
    assert_eq!(losses(&cluster), [(2, 4)]);
}

#[test]
fn an_acknowledgement_from_before_the_loss_only_delays_the_repair() {
    let mut cluster = four_committed();
    cluster.wake(1);
    cluster.deliver(|message| message.from != ServerId(2));
    let delayed_acknowledgement = std::mem::take(&mut cluster.network);
    restart_s2_with_log(&mut cluster, &[1]);
    cluster.wake(1);
    cluster.deliver(|message| !is_refusal(message));
    cluster.deliver_one(is_refusal).unwrap();
    cluster.network = delayed_acknowledgement;
    cluster.deliver(|_| true);
    assert_repaired(&mut cluster);
}

#[test]
fn an_entry_known_to_be_lost_does_not_count_towards_a_commit() {
    let mut cluster = led(5, 0, &Options::default());
    cluster.propose(1, "a").unwrap();
    cluster.deliver_among(&[1, 2]);
    restart_s2_with_log(&mut cluster, &[]);
    cluster.wake(1);
    cluster.deliver_one(|message| message.to == ServerId(2)).unwrap();
    cluster.deliver_one(is_refusal).unwrap();
    cluster.deliver_among(&[1, 3]);
    assert_eq!((cluster.progress(1, 3), cluster.server(1).commit_index()), (Some((3, 2)), Index(1)));
}

/// Simulates 3 s of three servers, led by S1 in term 2. Input times are in milliseconds.
fn simulate(options: &Value, inputs: &[(u64, Value)]) -> World {
    let inputs: Vec<Value> = inputs.iter().map(|(ms, input)| json!({"at_us": ms * 1000, "input": input})).collect();
    let servers = json!([
        {"server": 1, "role": "leader", "log": [1, 2]}, {"server": 2, "log": [1, 2]}, {"server": 3, "log": [1, 2]},
    ]);
    let scenario = json!({"servers": 3, "options": options, "initial": {"servers": servers}, "inputs": inputs});
    let mut world = World::new(serde_json::from_value::<Scenario>(scenario).unwrap()).unwrap();
    world.advance(3_000_000, u64::MAX);
    world
}

fn simulated_losses(world: &World) -> Vec<(u32, u64)> {
    let losses = world.events_since(0).filter_map(|record| match &record.happening {
        EventKind::Decision { event, .. } => loss(event),
        _ => None,
    });
    losses.collect()
}

fn lying_disk() -> Value {
    json!({"kind": "set_disk", "server": 2, "us_min": 500, "us_max": 1500, "lies": true})
}

#[test]
fn a_majority_commits_again_after_a_lying_or_edited_disk() {
    for (fault, snapshot_every) in [
        ((0, lying_disk()), 0),
        ((0, lying_disk()), 1),
        ((1050, json!({"kind": "edit_disk", "server": 2, "keep": 0})), 0),
        ((1050, json!({"kind": "edit_disk", "server": 2, "keep": 2})), 0),
    ] {
        println!("{fault:?}, snapshot_every {snapshot_every}");
        let mut inputs = [
            fault,
            (500, json!({"kind": "propose", "value": "a=1"})),
            (1000, json!({"kind": "crash", "server": 2})),
            (1100, json!({"kind": "restart", "server": 2})),
            (2000, json!({"kind": "crash", "server": 3})),
            (2100, json!({"kind": "propose", "value": "b=1"})),
        ];
        inputs.sort_by_key(|&(ms, _)| ms);
        let world =
            simulate(&json!({"pre_vote": true, "check_quorum": true, "snapshot_every": snapshot_every}), &inputs);
        assert_eq!(world.violation(), None);
        assert_eq!(world.servers()[1].server().unwrap().commit_index(), Index(4));
        assert_eq!(simulated_losses(&world), [(2, 3)]);
    }
}

#[test]
fn a_loss_that_leaves_a_committed_entry_on_a_minority_is_a_violation() {
    let inputs = [
        (0, lying_disk()),
        (400, json!({"kind": "crash", "server": 3})),
        (500, json!({"kind": "propose", "value": "a=1"})),
        (1000, json!({"kind": "crash", "server": 2})),
        (1100, json!({"kind": "restart", "server": 2})),
    ];
    let world = simulate(&json!({}), &inputs);
    assert_eq!(world.violation().unwrap().property, Property::AcknowledgedWritesSurvive);
}
