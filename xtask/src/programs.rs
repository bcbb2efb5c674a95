//! Finds programs on this machine, and the folder for those that xtask installs.

use crate::error::Error;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The version that a program prints for `--version`, if it runs.
pub(crate) fn version_of(program: &Path) -> Option<String> {
    let output = Command::new(program).arg("--version").stdin(Stdio::null()).output().ok()?;
    version_in(&String::from_utf8_lossy(&output.stdout)).filter(|_| output.status.success()).map(str::to_owned)
}

/// Extracts the version from `wasm-bindgen 0.2.130` or `wasm-bindgen 0.2.130 (a1b2c3d4)`.
fn version_in(text: &str) -> Option<&str> {
    text.split_whitespace().nth(1)
}

/// The first of the names that is a program on PATH.
pub(crate) fn find_program(names: &[&str]) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    names
        .iter()
        .flat_map(|name| std::env::split_paths(&path).map(move |dir| dir.join(executable(name))))
        .find(|candidate| candidate.is_file())
}

pub(crate) fn executable(name: &str) -> String {
    format!("{name}{}", std::env::consts::EXE_SUFFIX)
}

/// The value of PATH with `dirs` prepended.
pub(crate) fn path_with<'a>(dirs: impl IntoIterator<Item = &'a Path>) -> Result<OsString, Error> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let all = dirs.into_iter().map(Path::to_path_buf).chain(std::env::split_paths(&path));
    std::env::join_paths(all)
        .map_err(|cause| Error::unfit(cause.to_string(), "no directory on PATH may contain its separator"))
}

/// The folder for installed tools. All checkouts share it, so that a second checkout starts quickly.
pub(crate) fn cache_directory() -> Result<PathBuf, Error> {
    let variable = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let base = if cfg!(windows) {
        variable("LOCALAPPDATA")
    } else if cfg!(target_os = "macos") {
        variable("HOME").map(|home| home.join("Library").join("Caches"))
    } else {
        variable("XDG_CACHE_HOME").or_else(|| variable("HOME").map(|home| home.join(".cache")))
    };
    base.map(|base| base.join("raft-playground")).ok_or_else(|| {
        Error::missing("A directory for tools", "Set HOME (LOCALAPPDATA on Windows) to a writable directory.")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_must_match_exactly() {
        assert_eq!(version_in("wasm-bindgen 0.2.130\n"), Some("0.2.130"));
        assert_eq!(version_in("wasm-bindgen 0.2.13 (a1b2c3d4)\n"), Some("0.2.13"));
        assert_eq!(version_in(""), None);
        assert_eq!(version_of(Path::new("no-such-program-anywhere")), None);
    }

    #[test]
    fn programs_are_found_on_path_and_tools_go_in_front_of_it() {
        assert!(find_program(&["no-such-program-anywhere", "cargo"]).is_some());
        assert!(find_program(&["no-such-program-anywhere"]).is_none());
        let path = path_with([Path::new("first")]).unwrap();
        assert_eq!(std::env::split_paths(&path).next().unwrap(), Path::new("first"));
    }
}
