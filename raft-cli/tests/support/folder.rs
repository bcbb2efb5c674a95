//! An empty folder in which one test runs the command.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::Finished;

pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_raft-sim");

pub(crate) struct Folder(pub(crate) PathBuf);

impl Folder {
    pub(crate) fn new(name: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("folders").join(name);
        drop(fs::remove_dir_all(&path));
        fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    pub(crate) fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }

    /// Copies a file from tests/releases/.
    pub(crate) fn add_released(&self, name: &str, fixture: &str) {
        let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/releases");
        self.write(name, fs::read(releases.join(fixture)).unwrap());
    }

    /// Runs the command, and asserts its exit code. `arguments` are separated by spaces.
    #[track_caller]
    pub(crate) fn run(&self, code: i32, arguments: &str) -> Finished {
        self.finish(code, Command::new(PROGRAM).args(arguments.split(' ')))
    }

    /// Runs a shell script in which `sim` calls `raft-sim`, and asserts its exit code.
    #[cfg(unix)]
    #[track_caller]
    pub(crate) fn shell(&self, code: i32, script: &str) -> Finished {
        self.finish(code, Command::new("sh").args(["-ec", &format!("sim() {{ \"$0\" \"$@\"; }}; {script}"), PROGRAM]))
    }

    /// Asserts that the command exits with 2, prints nothing and leaves `file` unchanged. Returns the error output.
    #[track_caller]
    pub(crate) fn refuses(&self, arguments: &str, file: &str) -> String {
        let before = fs::read(self.0.join(file)).ok();
        let finished = self.run(2, arguments);
        assert_eq!(finished.out, "", "{arguments}");
        assert_eq!(fs::read(self.0.join(file)).ok(), before, "{arguments}");
        finished.err
    }

    #[track_caller]
    pub(crate) fn finish(&self, code: i32, command: &mut Command) -> Finished {
        let output = command.current_dir(&self.0).output().unwrap();
        let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert_eq!(output.status.code(), Some(code), "{command:?}\n{out}\n{err}");
        Finished { code: Some(code), out, err }
    }
}
