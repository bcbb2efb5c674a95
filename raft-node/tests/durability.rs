//! Power cuts and failing disks, with `support/faulty_disk.rs` in place of the sync calls.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

use crate::support::{Cluster, assert_refuses, wait_for};

static FAULTY_DISK: LazyLock<PathBuf> = LazyLock::new(|| {
    let library = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("faulty_disk.so");
    let mut rustc = Command::new(std::env::var_os("RUSTC").unwrap_or("rustc".into()));
    rustc.args(["--edition=2024", "--crate-type=cdylib", "tests/support/faulty_disk.rs", "-o"]).arg(&library);
    assert!(rustc.current_dir(env!("CARGO_MANIFEST_DIR")).status().unwrap().success());
    library
});

fn disk(cluster: &Cluster, id: u32) -> PathBuf {
    cluster.dir.join(format!("disk-{id}"))
}

fn command(cluster: &Cluster, id: u32) -> Command {
    fs::create_dir_all(disk(cluster, id)).unwrap();
    let mut command = cluster.command(id, &[("--snapshot-entries", "4")]);
    command.env("LD_PRELOAD", &*FAULTY_DISK).env("FAULTY_DISK", disk(cluster, id));
    command
}

fn start(cluster: &mut Cluster, id: u32) {
    cluster.start_with(id, command(cluster, id));
}

/// Kills all servers, and discards what they have not synced.
fn cut_power(cluster: &mut Cluster, servers: u32) {
    (1..=servers).for_each(|id| cluster.kill(id));
    for id in 1..=servers {
        let inode = fs::read_to_string(disk(cluster, id).join("log-inode")).unwrap();
        fs::copy(disk(cluster, id).join(inode), cluster.log_path(id)).unwrap();
    }
}

#[test]
#[ignore = "slow"]
fn a_single_server_acknowledges_only_synced_writes() {
    let mut cluster = Cluster::prepare("power-1", 1);
    start(&mut cluster, 1);
    fs::write(disk(&cluster, 1).join("slow"), "").unwrap();
    for round in 0..5 {
        cluster.put("x", &round.to_string());
        cut_power(&mut cluster, 1);
        start(&mut cluster, 1);
        assert_eq!(cluster.get(1, "x"), Some(round.to_string()));
    }
}

#[test]
#[ignore = "slow"]
fn an_acknowledged_write_survives_a_power_cut_without_its_leader() {
    let mut cluster = Cluster::prepare("power-3", 3);
    (1..=3).for_each(|id| start(&mut cluster, id));
    for round in 0..4 {
        // A follower that replied before its sync would let the leader acknowledge during these 50 ms.
        let leader = cluster.put("leader", "");
        let slow = |id| disk(&cluster, id).join("slow");
        (1..=3).for_each(|id| fs::write(slow(id), "").unwrap());
        fs::remove_file(slow(leader)).unwrap();
        cluster.put("x", &round.to_string());
        cut_power(&mut cluster, 3);

        (1..=3).filter(|&id| id != leader).for_each(|id| start(&mut cluster, id));
        assert_eq!(cluster.get(leader % 3 + 1, "x"), Some(round.to_string()));
        start(&mut cluster, leader);
    }
}

#[test]
fn a_failed_sync_stops_the_server_without_an_acknowledgement() {
    let mut cluster = Cluster::prepare("failed-sync", 1);
    start(&mut cluster, 1);
    cluster.put("x", "1");
    fs::write(disk(&cluster, 1).join("broken"), "").unwrap();
    assert_ne!(cluster.call(1, "PUT /kv/x", &[], "2").status, 200);
    cluster.wait_for_failure(1);
    cluster.wait_for_output(1, "stopped, because 1/raft.log cannot be saved: the sync failed: Input/output error");
}

#[test]
fn a_crash_while_the_log_grows_does_not_look_like_a_cut() {
    let mut cluster = Cluster::prepare("reserved", 1);
    start(&mut cluster, 1);
    cluster.put("x", "1");
    fs::write(disk(&cluster, 1).join("broken"), "").unwrap();
    // This value exceeds the reserved space. The crash keeps only its first part.
    assert_ne!(cluster.call(1, "PUT /kv/x", &[], &"v".repeat(256 << 10)).status, 200);
    cluster.wait_for_failure(1);
    let log = fs::read(cluster.log_path(1)).unwrap();
    let value_end = log.iter().rposition(|&byte| byte == b'v').unwrap();
    fs::write(cluster.log_path(1), &log[..value_end - 10]).unwrap();
    fs::remove_file(disk(&cluster, 1).join("broken")).unwrap();
    start(&mut cluster, 1);
    assert_eq!(cluster.get(1, "x").as_deref(), Some("1"));
}

#[test]
fn a_file_system_without_syncs_is_refused_with_advice() {
    let cluster = Cluster::prepare("no-sync", 1);
    fs::create_dir_all(disk(&cluster, 1)).unwrap();
    fs::write(disk(&cluster, 1).join("unsupported"), "").unwrap();
    // The first attempt fails at the new folder's sync, and the second at the log's.
    for _ in 0..2 {
        let mut init = command(&cluster, 1);
        init.arg("--init");
        assert_refuses(init, "pass a --dir on a local disk");
    }
}

#[test]
fn a_snapshot_closes_the_log_before_it_replaces_it() {
    let mut cluster = Cluster::prepare("open-log", 1);
    start(&mut cluster, 1);
    cluster.put("x", "0");
    for _ in 0..10 {
        assert_eq!(cluster.call(1, "PUT /kv/x", &[], "1").status, 200);
    }
    assert_ne!(cluster.status(1)["snapshot"], 0);
}

#[test]
#[ignore = "slow"]
fn a_full_disk_stops_the_server_and_loses_no_write() {
    let mut cluster = Cluster::started("full-disk", 1);
    cluster.put("0", "value");
    // The next snapshot is written to this path, so link it to a device that is always full.
    let new_log = cluster.log_path(1).with_extension("log.new");
    std::os::unix::fs::symlink("/dev/full", &new_log).unwrap();
    let mut keys = 1..;
    let failed = wait_for("a failed write", || {
        keys.next().filter(|key| cluster.call(1, &format!("PUT /kv/{key}"), &[], "value").status != 200)
    });
    cluster.wait_for_failure(1);
    cluster.wait_for_output(1, "the write failed: No space left on device");

    assert!(!new_log.exists(), "the half-written file still takes space");
    cluster.start(1);
    for key in 0..failed {
        assert_eq!(cluster.get(1, &key.to_string()).as_deref(), Some("value"));
    }
}
