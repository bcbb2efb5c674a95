//! Builds and runs xtask/bindgen/, which generates the JavaScript bindings of a WebAssembly module.

use crate::error::Error;
use crate::programs::{cache_directory, executable};
use crate::step::{Step, step};
use crate::workspace::Workspace;
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) const MANIFEST: &str = "xtask/bindgen/Cargo.toml";

#[derive(Debug, Clone)]
pub(crate) struct Bindgen {
    program: PathBuf,
}

impl Bindgen {
    pub(crate) fn build(workspace: &Workspace) -> Result<Self, Error> {
        step("Compile the generator of JavaScript bindings (cargo build)", |step| {
            step.run(&mut cargo(workspace, "build")?)?.ok()
        })?;
        Ok(Self { program: target_directory()?.join("debug").join(executable("raft-bindgen")) })
    }

    /// Writes `NAME.js`, `NAME_bg.wasm` and their type declarations into `folder`.
    pub(crate) fn generate(&self, step: &Step, module: &Path, folder: &Path, name: &str) -> Result<(), Error> {
        step.run(Command::new(&self.program).arg(module).arg(folder).arg(name))?.ok().map(drop)
    }
}

/// A cargo subcommand for the generator.
pub(crate) fn cargo(workspace: &Workspace, subcommand: &str) -> Result<Command, Error> {
    let mut cargo = Command::new("cargo");
    cargo.args([subcommand, "--manifest-path", MANIFEST, "--target-dir"]).arg(target_directory()?);
    cargo.current_dir(workspace.root());
    Ok(cargo)
}

/// In the tool cache, so that all checkouts share the compiled dependencies.
fn target_directory() -> Result<PathBuf, Error> {
    Ok(cache_directory()?.join("bindgen"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_generator_has_the_version_of_the_engines_wasm_bindgen() {
        let workspace = Workspace::find().unwrap();
        let manifest = std::fs::read_to_string(workspace.root().join(MANIFEST)).unwrap();
        let expected = format!("wasm-bindgen-cli-support = \"={}\"", workspace.locked_version("wasm-bindgen").unwrap());
        assert!(manifest.contains(&expected), "{MANIFEST} must contain {expected}");
    }
}
