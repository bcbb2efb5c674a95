//! Writes logs in the formats of real systems into a folder, and reads the result of `check`.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{Finished, raft_sim};

pub(crate) struct Folder(pub(crate) PathBuf);

impl Folder {
    pub(crate) fn new(test: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("logs-{test}"));
        let _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    pub(crate) fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, bytes).unwrap();
    }

    /// Runs `check` with flags and the names of files in this folder.
    pub(crate) fn run(&self, arguments: &str) -> Finished {
        let folder = self.0.file_name().unwrap().to_str().unwrap();
        let word = |word: &str| if word.starts_with('-') { word.to_owned() } else { format!("{folder}/{word}") };
        raft_sim(&format!("check {}", arguments.split(' ').map(word).collect::<Vec<_>>().join(" ")), "")
    }

    #[track_caller]
    pub(crate) fn check(&self, arguments: &str) -> Value {
        let finished = self.run(&format!("{arguments} --json"));
        assert_eq!(finished.code, Some(0), "{}{}", finished.out, finished.err);
        serde_json::from_str(&finished.out).unwrap()
    }

    #[track_caller]
    pub(crate) fn check_text(&self, text: impl AsRef<[u8]>) -> Value {
        self.write("input", text);
        self.check("input")
    }
}

/// The leaderships as `name@term`.
pub(crate) fn leaders(result: &Value) -> Vec<String> {
    let row = |row: &Value| format!("{}@{}", row["name"].as_str().unwrap(), row["term"].as_u64().unwrap_or(0));
    result["leaderships"].as_array().unwrap().iter().map(row).collect()
}

/// The skipped lines and files, as `file: reason`.
pub(crate) fn left_out(result: &Value) -> Vec<String> {
    let line = |line: &Value| {
        let file = result["files"][line["file"].as_u64().unwrap() as usize].as_str().unwrap();
        format!("{}: {}", file.rsplit(['/', '\\']).next().unwrap(), line["why"].as_str().unwrap())
    };
    result["left_out"].as_array().unwrap().iter().map(line).collect()
}

/// A JSON log line of etcd at `mm:ss.fff`. `fields` is further JSON that starts with a comma, or is empty.
pub(crate) fn etcd(time: &str, message: &str, fields: &str) -> String {
    format!(
        "{{\"level\":\"info\",\"ts\":\"2026-08-11T07:{time}Z\",\"caller\":\"a.go:1\",\"msg\":\"{message}\"{fields}}}\n"
    )
}

/// The lines of an etcd member that wins a term in the second `mm:ss`.
pub(crate) fn etcd_election(second: &str, id: &str, term: u32) -> String {
    etcd(&format!("{second}.100"), &format!("{id} became candidate at term {term}"), "")
        + &etcd(&format!("{second}.130"), &format!("{id} became leader at term {term}"), "")
}

/// A plain-text log line of hashicorp/raft.
pub(crate) fn hashicorp(time: &str, message: &str) -> String {
    format!("2026-08-11T07:{time}Z [INFO]  raft: {message}\n")
}

pub(crate) fn hashicorp_election(second: &str, name: &str, term: u32) -> String {
    let candidate = format!("entering candidate state: node=\"Node at {name} [Candidate]\" term={term}");
    hashicorp(&format!("{second}.100"), &candidate)
        + &hashicorp(&format!("{second}.130"), &format!("entering leader state: leader=\"Node at {name} [Leader]\""))
}

/// The JSON log lines of a hashicorp/raft server that wins a term. They do not name the server.
pub(crate) fn nameless_election(second: &str, term: u32) -> [String; 2] {
    [("100", "candidate"), ("130", "leader")].map(|(ms, role)| {
        let (message, time) = (format!("entering {role} state"), format!("2026-08-11T07:{second}.{ms}Z"));
        json!({"@level": "info", "@message": message, "@module": "nomad.raft", "@timestamp": time, "term": term})
            .to_string()
    })
}
