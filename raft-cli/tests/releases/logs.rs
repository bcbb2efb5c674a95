//! The logs that each release could read are still read, in the same format and with the same leaders.

use std::process::Command;

use serde_json::Value;

use super::{BINARY, files_in, json_lines};
use crate::support::folder::Folder;

/// Checks the released logs whose names start with `prefix`, as the logs of one cluster.
#[track_caller]
fn check(prefix: &str, code: i32) -> Value {
    let logs = files_in("logs", "").into_iter();
    let logs = logs.filter(|path| path.file_name().unwrap().to_str().unwrap().starts_with(prefix));
    let mut command = Command::new(BINARY);
    command.args(["check", "--json"]).args(logs);
    Folder::new(&format!("released-logs-{prefix}")).finish(code, &mut command).out.parse().unwrap()
}

#[test]
fn released_logs_keep_their_formats() {
    // The log of faultline has no leader and no entry, so it gets no verdict.
    for (format, code) in
        [("state_lines", 0), ("etcd_tla", 0), ("etcd_log", 0), ("moirae", 0), ("faultline", 2), ("hashicorp", 1)]
    {
        let found = check(format, code);
        assert_eq!((found["format"].as_str(), found["left_out_count"].as_u64()), (Some(format), Some(0)));
    }
    let nats = check("nats-", 0);
    assert_eq!((nats["format"].as_str(), nats["leaderships"][0]["name"].as_str()), (Some("nats"), Some("n1")));
    assert_eq!(check("warnings", 0)["warnings"]["count"], 2);
}

#[test]
fn released_logs_keep_their_leaders_in_every_packing() {
    for prefix in ["kraft-", "folder", "kraft.zip", "kraft.json.gz", "kraft.csv.gz"] {
        let found = check(prefix, 0);
        let terms: Vec<_> = found["leaderships"].as_array().unwrap().iter().map(|row| &row["term"]).collect();
        assert_eq!(terms, [1, 2, 4, 5], "{prefix}");
    }
}

#[test]
fn a_released_text_log_is_converted() {
    let folder = Folder::new("released-text");
    folder.add_released("text.log", "5f77931/logs/text.log");
    let lines = json_lines(folder.run(0, "convert text.log --format text").out.as_bytes());
    assert_eq!(lines[1]["event"], "note");
}
