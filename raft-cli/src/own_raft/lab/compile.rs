//! Compiles a package's tests to WebAssembly, with an overlay that adapts the lab (overlay/main.go).

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use super::embedded::FILES;
use super::program::in_file;
use crate::shared::error::Error;
use crate::shared::output::{note, stderr};
use crate::shared::require::require;

/// The levels to which overlay/main.go can instrument a Go lab's code, from most to least. Each has the warning to
/// print if the tests compile only at a later level.
const LEVELS: [(&str, &str); 3] = [
    ("traced", "The tests do not compile with tracing, so they run without it"),
    ("timed", "The tests do not compile with interruptible loops, so a loop that never waits stops the clock"),
    ("layout", ""),
];

pub(super) struct Go {
    root: PathBuf,
    /// The path of the working directory's go.mod, if it has one.
    go_mod: String,
}

impl Go {
    pub(super) fn find() -> Result<Self, Error> {
        let found = require("lab", "Go 1.22", &["go", "env", "GOVERSION", "GOROOT", "GOMOD"], "go1.", 22)?;
        let line = |number| found.lines().nth(number).unwrap_or_default();
        Ok(Self { root: line(1).into(), go_mod: line(2).to_owned() })
    }

    /// Writes the compiled tests and the scripts that run them into `folder`. `arguments` are passed to `go test`.
    pub(super) fn compile(&self, folder: &Path, arguments: &[String], traces: bool) -> Result<(), Error> {
        for (name, text) in FILES {
            let path = folder.join(name);
            path.parent()
                .map_or(Ok(()), fs::create_dir_all)
                .and_then(|()| fs::write(&path, text))
                .map_err(in_file(&path))?;
        }
        // wasm_exec.js moved from misc/ to lib/ in Go 1.24.
        let [new, old] = ["lib", "misc"].map(|parent| self.root.join(parent).join("wasm/wasm_exec.js"));
        let glue = if old.is_file() { old } else { new };
        fs::copy(&glue, folder.join("wasm_exec.js")).map_err(in_file(&glue))?;

        let tool = self.build_tool(folder)?;
        let levels = &LEVELS[usize::from(!traces)..];
        let mut errors = Vec::new();
        for (tried, (level, _)) in levels.iter().enumerate() {
            let mut write = Command::new(&tool);
            write.arg(level).arg(folder.join("added")).arg(folder.join(level)).arg(&self.go_mod);
            succeed(&mut write, "the lab cannot be read")?;
            let output = capture(folder, &folder.join(level).join("overlay.json"), arguments)?;
            if output.status.success() && folder.join("tests.wasm").is_file() {
                levels[..tried].iter().for_each(|(_, loss)| note!("{loss}"));
                return Ok(());
            }
            // Keep only the last attempt's errors. It changes the user's code least, so they are the user's own.
            errors = [output.stderr, output.stdout].concat();
            if output.status.success() || folder.join("tests.json").is_file() {
                break;
            }
        }
        stderr().write_all(&errors)?;
        Err(Error::Scenario("`go test` built no tests; expected one package that compiles".to_owned()))
    }

    /// Builds the Go program in overlay/ for this machine, ignoring the user's Go settings.
    fn build_tool(&self, folder: &Path) -> Result<PathBuf, Error> {
        let (sources, tool) = (folder.join("overlay"), folder.join("write-overlay.exe"));
        fs::write(sources.join("go.mod"), "module overlay\n\ngo 1.22\n").map_err(in_file(&sources))?;
        let mut build = Command::new(self.root.join("bin/go"));
        build.args(["build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o"]).arg(&tool).current_dir(sources);
        build.envs([
            ("GOENV", "off"),
            ("GOFLAGS", ""),
            ("GOOS", ""),
            ("GOARCH", ""),
            ("GO111MODULE", "on"),
            ("GOWORK", "off"),
        ]);
        succeed(&mut build, "Go cannot build a program for this machine")?;
        Ok(tool)
    }
}

/// Runs `go test`, but executes capture.mjs instead of the test binary. Go itself then separates build flags from test
/// flags. `-trimpath` keeps folder names out of the binary, so a seed gives the same run in any folder.
fn capture(folder: &Path, overlay: &Path, arguments: &[String]) -> Result<Output, Error> {
    let mut go = Command::new("go");
    go.args(["test", "-trimpath", "-vet=off", "-exec", &format!("node \"{}\"", folder.join("capture.mjs").display())]);
    go.arg("-overlay").arg(overlay).args(arguments).envs([("GOOS", "js"), ("GOARCH", "wasm")]);
    // If the user's code has no go.mod, the `-overlay` file adds one, so Go must run in module mode.
    if fs::read_to_string(overlay).is_ok_and(|text| text.contains("go.mod\":")) {
        go.env("GO111MODULE", "on");
    }
    go.output().map_err(in_file(Path::new("go")))
}

fn succeed(command: &mut Command, failure: &str) -> Result<(), Error> {
    let output = command.output().map_err(in_file(Path::new(command.get_program())))?;
    if output.status.success() {
        return Ok(());
    }
    Err(Error::Program(format!("{failure}: {}", String::from_utf8_lossy(&output.stderr).trim_end())))
}
