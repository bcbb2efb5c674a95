//! Records the files with which a check last passed, for `--changed`.

use super::list::Check;
use crate::stamp::Stamp;
use crate::workspace::Workspace;
use std::path::{Path, PathBuf};

/// What builds write into the project's root.
const BUILT: [&str; 4] = ["target", "dist", "release", ".git"];

pub(super) fn stamp(workspace: &Workspace, check: &Check) -> Stamp {
    let root = workspace.root();
    let unread = check.unread.iter().copied().flatten().chain(&BUILT).map(|path| root.join(path));
    // The environment can move cargo's directory to another place in the project.
    let left_out: Vec<_> = unread.chain([workspace.target().to_path_buf()]).collect();
    let file = workspace.scratch().join("passed").join(check.name);
    Stamp::new(file, all_except(root, &left_out), Vec::new())
}

/// The fewest paths that cover everything in `path` except `left_out`.
fn all_except(path: &Path, left_out: &[PathBuf]) -> Vec<PathBuf> {
    if left_out.iter().any(|other| other == path) {
        return Vec::new();
    }
    match path.read_dir() {
        Ok(entries) if left_out.iter().any(|other| other.starts_with(path)) => {
            let mut entries: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
            entries.sort();
            entries.iter().flat_map(|entry| all_except(entry, left_out)).collect()
        }
        _ => vec![path.to_path_buf()],
    }
}

#[cfg(test)]
mod tests {
    use super::super::list::CHECKS;
    use super::*;

    #[test]
    fn only_the_named_paths_are_left_out() {
        let root = Workspace::find().unwrap().root().to_path_buf();
        let inputs = all_except(&root, &[root.join("web"), root.join("tests/browser")]);
        let covers = |path: &str| inputs.iter().any(|input| root.join(path).starts_with(input));
        assert!(covers("Cargo.toml") && covers("raft-core/src/lib.rs") && covers("tests/tests/main.rs"));
        assert!(!covers("web/src/main.ts") && !covers("tests/browser/page.ts"));
    }

    #[test]
    fn every_path_that_a_check_does_not_read_exists() {
        let workspace = Workspace::find().unwrap();
        for path in CHECKS.iter().flat_map(|check| check.unread.iter().copied().flatten()) {
            assert!(workspace.root().join(path).exists(), "{path}");
        }
    }
}
