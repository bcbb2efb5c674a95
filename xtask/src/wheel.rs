//! The wheel of the Python package raft-figure, and the two scripts that it contains.

use crate::error::Error;
use crate::setup::Tools;
use crate::step::step;
use crate::workspace::Workspace;
use crate::{engine, python, site};
use std::path::{Path, PathBuf};
use std::process::Command;

/// `cargo xtask wheel`.
pub(crate) fn build_and_report(tools: &Tools) -> Result<(), Error> {
    let workspace = &tools.workspace;
    let scripts = if site::is_fresh(workspace) {
        workspace.dist()
    } else {
        let folder = workspace.scratch().join("figure-scripts");
        build_scripts(tools, &folder)?;
        folder
    };
    let wheel = pack(workspace, &scripts, &workspace.release().join("python"))?;
    println!("The wheel is {}.", wheel.display());
    Ok(())
}

/// Writes the Python package's two figure scripts into `out`. Of the WebAssembly modules, only the figure's is built.
pub(crate) fn build_scripts(tools: &Tools, out: &Path) -> Result<(), Error> {
    let workspace = &tools.workspace;
    engine::build_figure(tools)?;
    tools.web_packages()?;
    step("Bundle the figure's scripts (node)", |step| {
        let mut node = Command::new("node");
        step.run(node.arg(workspace.web().join("figure-scripts.mjs")).arg(workspace.engine()).arg(out))?.ok().map(drop)
    })
}

/// Packs the wheel into the folder `out`, with the scripts from the folder `scripts`. Returns its path.
pub(crate) fn pack(workspace: &Workspace, scripts: &Path, out: &Path) -> Result<PathBuf, Error> {
    let mut pip = python::pip()?;
    pip.args(["wheel", "--no-deps", "--wheel-dir"]).arg(out).arg(workspace.python_package());
    step("Pack the Python package (pip wheel)", |step| step.run(pip.env("RAFT_FIGURE_SCRIPTS", scripts))?.ok())?;
    Ok(out.join(format!("raft_figure-{}-py3-none-any.whl", workspace.locked_version("raft-wasm")?)))
}
