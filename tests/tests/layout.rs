//! Rules for the layout of the Rust sources.

use std::fs::read_to_string;
use std::path::Path;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

#[test]
fn every_test_file_is_part_of_a_test_program() {
    for package in ["raft-sim", "tests"].map(|name| root().join(name)) {
        let main = read_to_string(package.join("tests/main.rs")).unwrap();
        let manifest = read_to_string(package.join("Cargo.toml")).unwrap();
        let paths = package.join("tests").read_dir().unwrap().map(|entry| entry.unwrap().path());
        for path in paths.filter(|path| path.extension().is_some_and(|extension| extension == "rs")) {
            let name = path.file_stem().unwrap().to_str().unwrap();
            let listed = main.contains(&format!("mod {name};")) || manifest.contains(&format!("name = \"{name}\""));
            assert!(listed, "{} never runs; add `mod {name};` to main.rs", path.display());
        }
    }
}
