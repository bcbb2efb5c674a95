//! Runs the walkthrough in the README, with the same calls that the page makes.
#![allow(clippy::unwrap_used)]

use serde::Deserialize;
use serde_json::{Value, json};
use wasm_bindgen_test::wasm_bindgen_test;

use crate::Playground;
use crate::tests::{get, object};

/// Enough for several elections, each with a timeout of at most 300 ms.
const SETTLE_US: f64 = 3_000_000.0;

#[derive(Debug, Deserialize)]
struct Server {
    id: u32,
    role: String,
    commit_index: usize,
    log: Vec<Entry>,
}

#[derive(Debug, Deserialize, PartialEq)]
struct Entry {
    term: u32,
    command: Option<String>,
}

impl Server {
    fn stored(&self) -> Vec<&str> {
        commands(&self.log)
    }

    fn committed(&self) -> Vec<&str> {
        commands(&self.log[..self.commit_index])
    }
}

fn commands(entries: &[Entry]) -> Vec<&str> {
    entries.iter().filter_map(|entry| entry.command.as_deref()).collect()
}

fn leaders(servers: &[Server]) -> Vec<u32> {
    servers.iter().filter(|server| server.role == "leader").map(|server| server.id).collect()
}

/// Applies the inputs, lets the cluster settle, and returns its servers.
fn play(playground: &mut Playground, inputs: &[Value]) -> Vec<Server> {
    for input in inputs {
        playground.apply(object(&input.to_string())).unwrap();
    }
    playground.advance(SETTLE_US.into(), None).unwrap();
    serde_wasm_bindgen::from_value(get(&playground.state().unwrap(), "servers")).unwrap()
}

fn play_story(seed: u32) {
    let mut playground = Playground::new(object(&json!({"servers": 5, "seed": seed}).to_string())).unwrap();
    let elected = leaders(&play(&mut playground, &[]));
    assert_eq!(elected.len(), 1, "seed {seed}");
    let old_leader = elected[0];

    let minority = [old_leader, old_leader % 5 + 1];
    let majority: Vec<u32> = (1..=5).filter(|id| !minority.contains(id)).collect();
    let both_leaders = leaders(&play(&mut playground, &[json!({"kind": "partition", "groups": [minority, majority]})]));
    assert_eq!(both_leaders.len(), 2, "seed {seed}: each side has a leader");
    let new_leader = both_leaders.into_iter().find(|id| majority.contains(id)).unwrap();

    let write = |server: u32, value: &str| json!({"kind": "propose", "server": server, "value": value});
    for server in play(&mut playground, &[write(old_leader, "x=1"), write(new_leader, "x=2")]) {
        let expected = if minority.contains(&server.id) { (vec!["x=1"], vec![]) } else { (vec!["x=2"], vec!["x=2"]) };
        assert_eq!((server.stored(), server.committed()), expected, "seed {seed}, S{}", server.id);
    }

    let healed = play(&mut playground, &[json!({"kind": "heal"})]);
    assert_eq!(leaders(&healed), [new_leader], "seed {seed}");
    for server in &healed {
        assert_eq!(server.log, healed[0].log, "seed {seed}, S{}", server.id);
        assert_eq!((server.stored(), server.committed()), (vec!["x=2"], vec!["x=2"]), "seed {seed}, S{}", server.id);
    }
    assert!(get(&playground.state().unwrap(), "violation").is_null(), "seed {seed}");
}

#[wasm_bindgen_test]
fn only_the_majority_commits_and_a_heal_makes_the_logs_equal() {
    (0..10).for_each(play_story);
}
