//! Lists a build's libraries, for the tests which check that two builds share them.

use crate::step::Step;
use crate::workspace::Workspace;
use std::collections::BTreeSet;
use std::process::Command;

/// Each library that the cargo options in `selection` build, with its resolved features.
pub(crate) fn libraries(selection: &[&str]) -> BTreeSet<(String, String)> {
    let mut cargo = Command::new("cargo");
    cargo.args(["tree", "--prefix=none", "--format={p}|{f}"]).args(selection);
    let output = Step::default().run(cargo.current_dir(Workspace::find().unwrap().root())).unwrap().ok().unwrap();
    let rows = output.lines().filter_map(|line| line.trim_end_matches(" (*)").rsplit_once('|'));
    rows.map(|(library, features)| (library.to_owned(), features.to_owned())).collect()
}
