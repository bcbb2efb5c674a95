//! A package's tests, compiled to WebAssembly by Go and run by Node.js.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, UNIX_EPOCH};

use serde::Deserialize;

use crate::error::Error;
use crate::output::stderr;

const SCRIPTS: [(&str, &str); 3] = [
    ("capture.mjs", include_str!("capture.mjs")),
    ("run.mjs", include_str!("run.mjs")),
    ("go-process.mjs", include_str!("go-process.mjs")),
];

/// The compiled tests, in a temporary folder that is removed with this value.
pub(super) struct Program {
    folder: PathBuf,
    variables: Vec<String>,
}

/// The result of one run, as run.mjs writes it.
#[derive(Deserialize, Debug)]
pub(super) struct Exit {
    pub(super) passed: bool,
    pub(super) virtual_us: u64,
    /// The reason, if the program did not exit by itself.
    pub(super) stopped: Option<String>,
}

impl Program {
    /// Compiles the tests that `[NAME=VALUE]... go test [ARGUMENT]...` would run.
    pub(super) fn compile(command: &[String]) -> Result<Self, Error> {
        let (variables, words) = command.split_at(command.iter().take_while(|word| word.contains('=')).count());
        let Some(arguments) = words.strip_prefix(&["go", "test"].map(String::from)) else {
            return Err(Error::Scenario(format!("expected `go test` after `--`, found `{}`", words.join(" "))));
        };
        if arguments.iter().any(|argument| argument == "-race") {
            return Err(Error::Scenario("WebAssembly has no race detector; remove `-race`".to_owned()));
        }
        let go = require("Go 1.22", &["go", "env", "GOVERSION", "GOROOT"], "go1.", 22)?;
        require("Node.js 20", &["node", "--version"], "v", 20)?;

        let unique = UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos();
        let folder = std::env::temp_dir().join(format!("raft-sim-lab-{}-{unique}", std::process::id()));
        fs::create_dir(&folder).map_err(in_file(&folder))?;
        let program = Self { folder: folder.clone(), variables: variables.to_vec() };
        for (name, text) in SCRIPTS {
            fs::write(folder.join(name), text).map_err(in_file(&folder))?;
        }
        // The file moved in Go 1.24.
        let [new, old] = ["lib", "misc"]
            .map(|parent| Path::new(go.lines().nth(1).unwrap_or_default()).join(parent).join("wasm/wasm_exec.js"));
        let glue = if old.is_file() { old } else { new };
        fs::copy(&glue, folder.join("wasm_exec.js")).map_err(in_file(&glue))?;

        // Go itself separates build flags from test flags. Without paths, a seed gives the same run in any folder.
        let output = Command::new("go")
            .args(["test", "-trimpath", "-exec", &format!("node \"{}\"", folder.join("capture.mjs").display())])
            .args(arguments)
            .envs([("GOOS", "js"), ("GOARCH", "wasm")])
            .output()
            .map_err(in_file(Path::new("go")))?;
        if !output.status.success() || !folder.join("tests.wasm").is_file() {
            stderr().write_all(&[output.stderr, output.stdout].concat())?;
            return Err(Error::Scenario("`go test` built no tests; expected one package that compiles".to_owned()));
        }
        Ok(program)
    }

    /// A run's output (`log`), trace (`jsonl`) or result (`json`).
    pub(super) fn file(&self, seed: u32, extension: &str) -> PathBuf {
        self.folder.join(format!("{seed}.{extension}"))
    }

    /// Runs the tests with one seed. Returns `None` once `stop` is set.
    pub(super) fn run(&self, seed: u32, stall_seconds: u32, stop: &AtomicBool) -> Result<Option<Exit>, Error> {
        let is_stopped = || stop.load(Ordering::Relaxed);
        if is_stopped() {
            return Ok(None);
        }
        let log = self.file(seed, "log");
        let mut node = Command::new("node");
        node.arg(self.folder.join("run.mjs")).args([seed, stall_seconds].map(|number| number.to_string()));
        node.args(&self.variables).stdin(Stdio::null()).stdout(File::create(&log).map_err(in_file(&log))?);
        let failed = in_file(Path::new("node"));
        let mut child = node.spawn().map_err(&failed)?;
        let status = loop {
            let status = child.try_wait().map_err(&failed)?;
            // Ctrl+C also reaches the child, which may end before the flag is set.
            std::thread::sleep(Duration::from_millis(10));
            if is_stopped() {
                drop(child.kill().and_then(|()| child.wait()));
                return Ok(None);
            }
            if let Some(status) = status {
                break status;
            }
        };
        let exit = fs::read(self.file(seed, "json")).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok());
        exit.map(Some).ok_or_else(|| Error::Scenario(format!("seed {seed}: Node.js ended without a result ({status})")))
    }

    pub(super) fn remove_files(&self, seed: u32) {
        for extension in ["log", "jsonl", "json"] {
            drop(fs::remove_file(self.file(seed, extension)));
        }
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.folder));
    }
}

pub(super) fn in_file(path: &Path) -> impl Fn(io::Error) -> Error {
    move |error| Error::File { path: path.to_path_buf(), error }
}

/// Returns the output of a command that prints a version of at least `minimum` after `prefix`.
fn require(name: &str, command: &[&str], prefix: &str, minimum: u32) -> Result<String, Error> {
    let found = match Command::new(command[0]).args(&command[1..]).output() {
        Ok(output) => {
            String::from_utf8_lossy(if output.status.success() { &output.stdout } else { &output.stderr }).into_owned()
        }
        Err(_) => format!("no `{}`", command[0]),
    };
    let digits = found.strip_prefix(prefix).and_then(|rest| rest.split(|c: char| !c.is_ascii_digit()).next());
    if digits.and_then(|digits| digits.parse().ok()) >= Some(minimum) {
        return Ok(found);
    }
    let found = found.lines().next().unwrap_or("no version");
    Err(Error::Scenario(format!("`raft-sim lab` needs {name} or later on the PATH; found {found}")))
}
