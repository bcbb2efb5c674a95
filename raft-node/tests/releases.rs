//! Checks that the logs, identities and backups of each release open whole. See tests/releases/README.md.

mod peers;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::Deserialize;
use serde_json::Value;

use crate::support::{Cluster, wait_for};
use peers::{Frame, Peers};

/// A recording of what a released server received and sent, in order.
#[derive(Deserialize)]
struct Conversation {
    server: u32,
    flags: BTreeMap<String, String>,
    /// An archive with the server's folder, or with a backup.
    folder: Option<String>,
    /// The further arguments of a command that prepares the folder, such as `--recover`.
    prepare: Option<Vec<String>>,
    /// The handshake frame that each server sends, by server id. This includes the tested server.
    handshakes: BTreeMap<u32, String>,
    steps: Vec<Step>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Step {
    Gets(Frame),
    Sends(Frame),
    /// Wait until the server's status has these fields.
    Status(Value),
    Http(Exchange),
}

#[derive(Debug, Deserialize)]
struct Exchange {
    request: String,
    #[serde(default)]
    headers: BTreeMap<String, String>,
    #[serde(default)]
    body: String,
    status: u16,
    /// The expected body. Absent unless the status is 200, because error texts may be reworded.
    answer: Option<String>,
}

/// The paths of the file `name` in all releases that have it.
fn released(name: &str) -> Vec<PathBuf> {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/releases").read_dir().unwrap();
    let files: Vec<_> = releases.map(|entry| entry.unwrap().path().join(name)).filter(|path| path.exists()).collect();
    assert!(!files.is_empty(), "no release has {name}");
    files
}

struct Replay<'a> {
    cluster: &'a Cluster,
    server: u32,
    peers: Peers,
}

impl Replay<'_> {
    fn step(&mut self, step: &Step) {
        match step {
            Step::Gets(frame) => self.peers.send(frame),
            Step::Sends(frame) => self.peers.expect(frame),
            Step::Status(fields) => wait_for(&format!("the status {fields}"), || {
                let status = self.cluster.status(self.server);
                fields.as_object().unwrap().iter().all(|(name, value)| status.get(name) == Some(value)).then_some(())
            }),
            Step::Http(Exchange { request, headers, body, status, answer }) => {
                let headers: Vec<_> = headers.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
                let found = self.cluster.call(self.server, request, &headers, body);
                assert_eq!(found.status, *status, "{request}: {}", found.body);
                assert_eq!(answer.as_ref().unwrap_or(&found.body), &found.body, "{request}");
            }
        }
    }
}

/// Replays a recording. With `--via`, the server connects only to this test, whatever addresses the fixtures contain.
fn replay(name: &str) {
    for file in released(&format!("node/{name}.json")) {
        let Conversation { server, flags, folder, prepare, handshakes, steps } =
            serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
        let mut cluster = Cluster::prepare(&format!("released-{name}"), 3);
        if let Some(archive) = folder {
            let mut unpack = Command::new("tar");
            unpack.arg("-xzf").arg(file.with_file_name(archive)).current_dir(&cluster.dir);
            assert!(unpack.status().unwrap().success());
        }
        let listen = cluster.peer_address(server);
        let peers = Peers::new(server, &listen, handshakes);
        let via = peers.relay_address();
        let recorded = flags.iter().map(|(flag, value)| (flag.as_str(), value.as_str()));
        let flags: Vec<_> = recorded.chain([("--listen", listen.as_str()), ("--via", via.as_str())]).collect();
        if let Some(arguments) = prepare {
            let output = cluster.command(server, &flags).args(arguments).output().unwrap();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        }
        cluster.start_with(server, cluster.command(server, &flags));
        let mut replay = Replay { cluster: &cluster, server, peers };
        steps.iter().for_each(|step| replay.step(step));
    }
}

#[test]
fn a_released_log_opens_with_its_values_sessions_and_members() {
    replay("log");
}

#[test]
fn a_released_folder_keeps_its_identity_and_accepts_that_of_its_peer() {
    for origin in ["founded", "upgraded", "recovered"] {
        replay(&format!("identity-{origin}"));
    }
}

#[test]
fn a_released_backup_is_restored_with_its_values_and_sessions() {
    replay("restore");
}

#[test]
fn a_released_folder_is_recovered_with_its_values_and_sessions() {
    replay("recover");
}

#[test]
fn the_version_is_that_of_no_earlier_release() {
    let output = Command::new(env!("CARGO_BIN_EXE_raft-node")).arg("--version").output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(printed, concat!("raft-node ", env!("CARGO_PKG_VERSION"), "\n"));
    for file in released("version.txt") {
        assert!(!fs::read_to_string(&file).unwrap().contains(&printed), "{} has {printed}", file.display());
    }
}
