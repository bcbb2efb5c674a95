//! Compiles the programs of xtask/tools/, in the versions of its lock file.

use crate::error::Error;
use crate::programs::{cache_directory, executable, find_program, version_of};
use crate::stamp::Stamp;
use crate::step::step;
use crate::workspace::Workspace;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

const FOLDER: &str = "xtask/tools";
pub(crate) const MANIFEST: &str = "xtask/tools/Cargo.toml";

/// Always selecting the same packages makes cargo resolve the same features, so each dependency is compiled once.
const PACKAGES: [&str; 5] = ["raft-tools", "raft-bindgen", "wasm-bindgen-cli", "wasm-pack", "geckodriver"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Program {
    /// The generator of JavaScript bindings, in xtask/tools/bindgen/.
    Generator,
    /// wasm-pack checks this program's version, and expects the test runner in the same folder.
    WasmBindgen,
    WasmTestRunner,
    WasmPack,
    Geckodriver,
}

impl Program {
    fn name(self) -> &'static str {
        match self {
            Self::Generator => "raft-bindgen",
            Self::WasmBindgen => "wasm-bindgen",
            Self::WasmTestRunner => "wasm-bindgen-test-runner",
            Self::WasmPack => "wasm-pack",
            Self::Geckodriver => "geckodriver",
        }
    }

    fn compiled(self) -> Result<PathBuf, Error> {
        Ok(target_directory()?.join("debug").join(executable(self.name())))
    }

    /// The program on the user's PATH, if it works. Only wasm-bindgen's programs need a specific version.
    fn on_path(self, workspace: &Workspace) -> Option<PathBuf> {
        let working = |program: Self| {
            let path = find_program(&[program.name()])?;
            version_of(&path).map(|version| (path, version))
        };
        match self {
            Self::Generator => None,
            Self::WasmPack | Self::Geckodriver => working(self).map(|(path, _)| path),
            Self::WasmBindgen | Self::WasmTestRunner => {
                let (path, version) = working(Self::WasmBindgen)?;
                let has_runner = path.with_file_name(executable(Self::WasmTestRunner.name())).is_file();
                let fits = has_runner && workspace.locked_version("wasm-bindgen").is_ok_and(|locked| locked == version);
                fits.then(|| path.with_file_name(executable(self.name())))
            }
        }
    }

    /// The record of this program's last build, which shows whether it is up to date. Without it, cargo would compile
    /// the bindings generator again whenever that is selected together with other programs.
    fn stamp(self, workspace: &Workspace) -> Result<Stamp, Error> {
        let file = target_directory()?.join(format!("{}.stamp", self.name()));
        Ok(Stamp::new(file, vec![workspace.root().join(FOLDER)], vec![self.compiled()?]))
    }
}

/// Returns the path of `program`. First compiles it and any of the `companions` that are missing, in one command.
pub(crate) fn find_or_compile(
    workspace: &Workspace,
    program: Program,
    companions: &[Program],
) -> Result<PathBuf, Error> {
    // Another thread may need the programs that this thread is compiling, so it must wait.
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    let _turn = ONE_AT_A_TIME.lock();
    let mut missing = Vec::new();
    for &wanted in [program].iter().chain(companions.iter().filter(|companion| **companion != program)) {
        if wanted.on_path(workspace).is_none() && !wanted.stamp(workspace)?.is_fresh() {
            missing.push(wanted);
        }
    }
    if !missing.is_empty() {
        compile(workspace, &missing)?;
    }
    program.on_path(workspace).map_or_else(|| program.compiled(), Ok)
}

fn compile(workspace: &Workspace, programs: &[Program]) -> Result<(), Error> {
    let title = match programs {
        [Program::Generator] => "the generator of JavaScript bindings".to_owned(),
        _ => programs.iter().map(|program| program.name()).collect::<Vec<_>>().join(", "),
    };
    let mut build = cargo(workspace, "build")?;
    step(&format!("Compile {title} (cargo build, once)"), |step| step.run(build.args(selection(programs)))?.ok())?;
    programs.iter().try_for_each(|program| program.stamp(workspace)?.remake(|| Ok(())))
}

fn selection(programs: &[Program]) -> Vec<String> {
    // `play` and `build` wait for the bindings generator, and selecting only its package needs fewer downloads.
    let packages = if programs == [Program::Generator] { &[Program::Generator.name()] } else { PACKAGES.as_slice() };
    let packages = packages.iter().map(|package| format!("--package={package}"));
    packages.chain(programs.iter().map(|program| format!("--bin={}", program.name()))).collect()
}

/// A cargo subcommand in the workspace of the tools. It fails instead of changing the lock file.
pub(crate) fn cargo(workspace: &Workspace, subcommand: &str) -> Result<Command, Error> {
    let mut cargo = Command::new("cargo");
    cargo.args([subcommand, "--locked", "--manifest-path", MANIFEST, "--target-dir"]).arg(target_directory()?);
    cargo.current_dir(workspace.root());
    Ok(cargo)
}

/// The tools' target folder. It is in the tool cache, so that all checkouts share the programs.
fn target_directory() -> Result<PathBuf, Error> {
    Ok(cache_directory()?.join("tools"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tools_have_the_version_of_the_engines_wasm_bindgen() {
        let workspace = Workspace::find().unwrap();
        let lock = std::fs::read_to_string(workspace.root().join(FOLDER).join("Cargo.lock")).unwrap();
        let version = workspace.locked_version("wasm-bindgen").unwrap();
        for package in ["wasm-bindgen-cli", "wasm-bindgen-cli-support"] {
            let locked = crate::workspace::version_in_lock(&lock, package);
            assert_eq!(locked.as_ref(), Some(&version), "{FOLDER} must depend on {package} {version}");
        }
    }

    #[test]
    fn the_other_tools_reuse_the_libraries_of_the_generator() {
        let libraries = |packages: &[&str]| {
            let mut options = vec!["--locked", "--manifest-path", MANIFEST];
            options.extend(packages.iter().flat_map(|package| ["--package", package]));
            crate::cargo_tree::libraries(&options)
        };
        let (alone, together) = (libraries(&[Program::Generator.name()]), libraries(&PACKAGES));
        assert!(alone.iter().any(|(library, _)| library.starts_with("walrus ")));
        let changed: Vec<_> = alone.difference(&together).collect();
        assert!(changed.is_empty(), "add the features that differ to {FOLDER}/bindgen/Cargo.toml: {changed:?}");
    }

    #[test]
    fn the_generator_alone_selects_no_other_tool() {
        assert_eq!(selection(&[Program::Generator]), ["--package=raft-bindgen", "--bin=raft-bindgen"]);
    }

    #[test]
    fn the_tools_of_both_tiers_select_the_same_packages_and_only_their_own_programs() {
        let options = |programs: &[Program]| -> (Vec<String>, Vec<String>) {
            selection(programs).into_iter().partition(|option| option.starts_with("--bin"))
        };
        let (first, slow) = (options(&[Program::Generator, Program::WasmPack]), options(&[Program::Geckodriver]));
        assert_eq!(first.1, slow.1);
        assert_eq!(first.0, ["--bin=raft-bindgen", "--bin=wasm-pack"]);
    }
}
