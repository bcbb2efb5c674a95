//! Runs xtask/tools/bindgen/, which generates the JavaScript bindings of a WebAssembly module.

use crate::error::Error;
use crate::step::Step;
use std::path::{Path, PathBuf};
use std::process::Command;

#[derive(Debug, Clone)]
pub(crate) struct Bindgen {
    pub(crate) program: PathBuf,
}

impl Bindgen {
    /// Writes `NAME.js`, `NAME_bg.wasm` and their type declarations into `folder`.
    pub(crate) fn generate(&self, step: &Step, module: &Path, folder: &Path, name: &str) -> Result<(), Error> {
        step.run(Command::new(&self.program).arg(module).arg(folder).arg(name))?.ok().map(drop)
    }
}
