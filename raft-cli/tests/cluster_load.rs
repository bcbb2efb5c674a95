//! Real processes are killed and cut off while 8 clients read and write. `RAFT_KILLS` sets the number of kills.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::SeqCst};
use std::time::{Duration, Instant};

use raft_core::random::draw;
use serde_json::{Value, json};

use crate::support::cluster::{Cluster, new_folder, request_within, wait_for};
use crate::support::raft_sim;

const SERVERS: [u32; 5] = [1, 2, 3, 4, 5];
const CLIENTS: u64 = 8;
const SHARED_KEYS: u64 = 4;
/// The timeout after which a client tries another server. The first attempt may still take effect.
const TIMEOUT: Duration = Duration::from_secs(1);
const FLAGS: &str = "--servers 5 --slow 1";

struct Load {
    addresses: Vec<String>,
    start: Instant,
    /// The requests and answers for the shared keys, as lines of a trace. The lock gives them their real order.
    history: Mutex<Vec<String>>,
    acknowledged: AtomicU64,
    has_ended: AtomicBool,
}

impl Load {
    fn record(&self, mut event: Value) {
        let mut history = self.history.lock().unwrap();
        event["time_us"] = json!(self.start.elapsed().as_micros() as u64);
        history.push(event.to_string());
    }

    fn wait_for_writes(&self, count: u64) {
        let wanted = self.acknowledged.load(SeqCst) + count;
        wait_for("acknowledged writes", || (self.acknowledged.load(SeqCst) >= wanted).then_some(()));
    }
}

/// Stops the clients on drop, even if the test fails.
struct EndsLoad<'a>(&'a Load);

impl Drop for EndsLoad<'_> {
    fn drop(&mut self) {
        self.0.has_ended.store(true, SeqCst);
    }
}

struct Client<'a> {
    load: &'a Load,
    id: u64,
    session: u64,
    /// The index of the server that this client tries first.
    server: usize,
}

impl Client<'_> {
    /// Reads and writes until the load ends. Returns the unique keys that this client wrote, each with itself as value.
    fn run(mut self) -> Vec<String> {
        let Some(opened) = self.repeat("POST", "/sessions", "", "") else { return Vec::new() };
        self.session = serde_json::from_str::<Value>(&opened).unwrap()["index"].as_u64().unwrap();
        let mut written = Vec::new();
        for sequence in (1..).take_while(|_| !self.load.has_ended.load(SeqCst)) {
            let random = |purpose, count| draw(&[self.id, sequence, purpose]) % count;
            let (shared, unique) = (format!("shared-{}", random(0, SHARED_KEYS)), format!("{}-{sequence}", self.id));
            match random(1, 5) {
                0 | 1 => self.read_shared(sequence, &shared, random(2, SERVERS.len() as u64) as usize),
                2 | 3 => self.write_shared(sequence, &shared, &unique),
                _ => written.extend(self.write(sequence, &unique, &unique).then_some(unique)),
            }
        }
        written
    }

    /// Sends a request to one server after the other until one acknowledges it, or the load ends.
    fn repeat(&mut self, method: &str, path: &str, headers: &str, body: &str) -> Option<String> {
        while !self.load.has_ended.load(SeqCst) {
            match request_within(TIMEOUT, &self.load.addresses[self.server], method, path, headers, body) {
                Ok(answer) if answer.status == 200 => return Some(answer.body),
                Ok(answer) => assert!([307, 503, 504].contains(&answer.status), "{method} {path}: {answer:?}"),
                Err(_) => {}
            }
            self.server = (self.server + 1) % SERVERS.len();
            std::thread::sleep(Duration::from_millis(10));
        }
        None
    }

    fn write(&mut self, sequence: u64, key: &str, value: &str) -> bool {
        let headers = format!("Raft-Session: {}\r\nRaft-Sequence: {sequence}\r\n", self.session);
        let is_acknowledged = self.repeat("PUT", &format!("/kv/{key}"), &headers, value).is_some();
        self.load.acknowledged.fetch_add(is_acknowledged.into(), SeqCst);
        is_acknowledged
    }

    fn write_shared(&mut self, sequence: u64, key: &str, value: &str) {
        self.record(sequence, json!({"event": "ask", "kind": "write", "key": key, "value": value}));
        let event = if self.write(sequence, key, value) { "answer" } else { "give_up" };
        self.record(sequence, json!({"event": event}));
    }

    /// Reads a shared key from `server`, which may be down, cut off, or a deposed leader.
    fn read_shared(&self, sequence: u64, key: &str, server: usize) {
        self.record(sequence, json!({"event": "ask", "kind": "read", "key": key}));
        let end = match request_within(TIMEOUT, &self.load.addresses[server], "GET", &format!("/kv/{key}"), "", "") {
            Ok(answer) if answer.status == 200 => json!({"event": "answer", "value": answer.body}),
            Ok(answer) if answer.status == 404 => json!({"event": "answer"}),
            _ => json!({"event": "give_up"}),
        };
        self.record(sequence, end);
    }

    fn record(&self, sequence: u64, mut event: Value) {
        (event["client"], event["sequence"]) = (json!(self.id), json!(sequence));
        self.load.record(event);
    }
}

/// Cuts off and pauses the leader until it is replaced, then resumes it and reads from it while its values are stale.
fn read_at_replaced_leader(cluster: &Cluster, load: &Load, round: u64) {
    let leader = cluster.leader(&SERVERS);
    cluster.input(json!({"kind": "pause", "server": leader}));
    cluster.input(json!({"kind": "partition", "groups": [[leader]]}));
    load.wait_for_writes(20);
    std::thread::scope(|scope| {
        for key in 0..SHARED_KEYS {
            let reader = Client { load, id: CLIENTS + 2 + key, session: 0, server: 0 };
            scope.spawn(move || reader.read_shared(round + 1, &format!("shared-{key}"), leader as usize - 1));
        }
        cluster.input(json!({"kind": "resume", "server": leader}));
    });
    cluster.input(json!({"kind": "heal"}));
}

/// One round of faults, which the cluster must recover from. Returns the number of kills.
fn inject_faults(cluster: &Cluster, load: &Load, round: u64) -> usize {
    let leader = cluster.leader(&SERVERS);
    let follower = |distance: u32| (leader + distance - 1) % 5 + 1;
    let (killed, cut_off) = match round % 5 {
        0 => (vec![leader], vec![]),
        1 => (vec![], vec![leader, follower(1)]),
        2 => (vec![follower(2)], vec![leader]),
        3 => (vec![leader], vec![follower(3)]),
        _ => (SERVERS.to_vec(), vec![]),
    };
    if !cut_off.is_empty() {
        cluster.input(json!({"kind": "partition", "groups": [cut_off]}));
    }
    killed.iter().for_each(|server| cluster.input(json!({"kind": "crash", "server": server})));
    if killed.len() < SERVERS.len() {
        load.wait_for_writes(40);
    }
    killed.iter().for_each(|server| cluster.input(json!({"kind": "restart", "server": server})));
    if !cut_off.is_empty() {
        cluster.input(json!({"kind": "heal"}));
    }
    load.wait_for_writes(40);
    killed.len()
}

#[test]
#[ignore = "slow"]
fn clients_see_one_order_and_lose_no_write_under_kills_and_cuts() {
    let kills_wanted = std::env::var("RAFT_KILLS").map_or(16, |count| count.parse().unwrap());
    let folder = new_folder("load");
    let cluster = Cluster::start(&folder, FLAGS);
    let load = &Load {
        addresses: SERVERS.map(|server| cluster.http(server)).to_vec(),
        start: Instant::now(),
        history: Mutex::new(vec![r#"{"raft_trace":2,"servers":1,"observed":["client"],"one_clock":true}"#.to_owned()]),
        acknowledged: AtomicU64::new(0),
        has_ended: AtomicBool::new(false),
    };
    let client = |id| Client { load, id, session: 0, server: 0 };

    let (mut kills, mut rounds) = (0, 0);
    let written: Vec<String> = std::thread::scope(|scope| {
        let ends_load = EndsLoad(load);
        let clients: Vec<_> = (1..=CLIENTS).map(|id| scope.spawn(move || client(id).run())).collect();
        load.wait_for_writes(40);
        while kills < kills_wanted {
            kills += inject_faults(&cluster, load, rounds);
            if cfg!(unix) && rounds % 5 == 0 {
                read_at_replaced_leader(&cluster, load, rounds);
            }
            rounds += 1;
        }
        drop(ends_load);
        clients.into_iter().flat_map(|client| client.join().unwrap()).collect()
    });

    // Crash and restart all servers, so that only the disks remain. Then add final reads to the history.
    SERVERS.iter().for_each(|server| cluster.input(json!({"kind": "crash", "server": server})));
    SERVERS.iter().for_each(|server| cluster.input(json!({"kind": "restart", "server": server})));
    let reader = client(CLIENTS + 1);
    for (sequence, key) in (1..=SHARED_KEYS).map(|number| (number, format!("shared-{}", number - 1))) {
        reader.record(sequence, json!({"event": "ask", "kind": "read", "key": key}));
        reader.record(sequence, json!({"event": "answer", "value": cluster.get(1, &key).unwrap()}));
    }
    std::thread::scope(|scope| {
        for (keys, server) in written.chunks(written.len().div_ceil(10)).zip(SERVERS.into_iter().cycle()) {
            let cluster = &cluster;
            scope.spawn(move || keys.iter().for_each(|key| assert_eq!(cluster.get(server, key).as_ref(), Some(key))));
        }
    });
    cluster.assert_properties_hold();

    std::fs::write(folder.join("history.jsonl"), load.history.lock().unwrap().join("\n") + "\n").unwrap();
    let checked = raft_sim("check cluster-load/history.jsonl --json", "");
    assert_eq!(checked.code, Some(0), "{}{}", checked.out, checked.err);
    let counts = &serde_json::from_str::<Value>(&checked.out).unwrap()["linearizability"];
    assert_eq!(counts["undecided"], 0, "{counts}");
    assert!(counts["answered"].as_u64() > Some(40 * rounds), "{counts}");
    println!("{kills} kills in {rounds} rounds, {} keys read back, history: {counts}", written.len());
}
