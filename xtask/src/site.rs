//! Bundles the web page with its WebAssembly engine. Besides the shipped site in dist/, there is a quick build for
//! tests, and two reduced builds that `cargo xtask play` serves early: the starter and the preview.

use crate::error::Error;
use crate::setup::{Tools, both};
use crate::stamp::Stamp;
use crate::step::step;
use crate::workspace::Workspace;
use crate::{engine, npm, sizes};
use std::path::{Path, PathBuf};

/// The bundler's inputs, apart from the engine and the source files that the manual links to.
const SOURCES: [&str; 22] = [
    "web/src",
    "web/go/courses",
    "web/bundling",
    "web/site",
    "web/build.mjs",
    "web/index.html",
    "web/embed.html",
    "web/figure.html",
    "web/package-lock.json",
    "web/tsconfig.json",
    "scenarios",
    "lessons",
    "essay",
    "docs",
    "examples",
    "README.md",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "tests/README.md",
    "tests/bench/README.md",
    "xtask/README.md",
];

/// The two complete builds of the site. The reduced pages that `cargo xtask play` serves early are not among them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    /// A build for tests. To save time, all its WebAssembly modules are copies of one module that has all features.
    Quick,
    Shipped,
}

impl Build {
    pub(crate) fn folder(self, workspace: &Workspace) -> PathBuf {
        match self {
            Self::Quick => workspace.scratch().join("quick").join("dist"),
            Self::Shipped => workspace.dist(),
        }
    }
}

/// `cargo xtask build`. The rest of the site works without Go's compiler, so a failure to add it is only reported.
pub(crate) fn build_and_report(
    tools: &Tools,
    with_go: bool,
    record_sizes: bool,
    reason: Option<&str>,
) -> Result<(), Error> {
    let ((), go) = both(|| build(tools), || Ok(add_go(tools, with_go)))?;
    let recorded = tools.workspace.recorded_sizes();
    let report = sizes::weigh(&tools.workspace.dist())?.compared_with(&recorded);
    if record_sizes {
        report.record(&recorded, reason)?;
        // Compare with the new sizes, so that growth with a recorded reason is not shown as over budget.
        println!("\n{}\nThe sizes are recorded in {}.", report.compared_with(&recorded), recorded.display());
    } else {
        println!("\n{report}");
    }
    report_place(tools, go);
    Ok(())
}

/// `cargo xtask build --fast`. It overwrites dist/, which a later full build detects by the changed content.
pub(crate) fn build_fast_and_report(tools: &Tools, with_go: bool) -> Result<(), Error> {
    let build = || {
        let ((), engine) = both(|| tools.web_packages(), || engine::build_fast(tools))?;
        bundle(&tools.workspace, "the site", &[], &engine, &tools.workspace.dist())
    };
    let ((), go) = both(build, || Ok(add_go(tools, with_go)))?;
    report_place(tools, go);
    Ok(())
}

fn add_go(tools: &Tools, with_go: bool) -> Result<(), Error> {
    if with_go { tools.go_compiler(Build::Shipped) } else { Ok(()) }
}

fn report_place(tools: &Tools, go: Result<(), Error>) {
    println!("The site is in {}.", tools.workspace.dist().display());
    if let Err(error) = go {
        println!("It lacks Go's compiler, so it cannot run a dropped raft.go: {error}");
    }
}

/// Brings dist/ up to date, apart from Go's compiler.
pub(crate) fn build(tools: &Tools) -> Result<(), Error> {
    let workspace = &tools.workspace;
    both(|| tools.web_packages(), || engine::build(tools))?;
    stamp(workspace).make(|| bundle(workspace, "the site", &[], &workspace.engine(), &workspace.dist()))
}

pub(crate) fn is_fresh(workspace: &Workspace) -> bool {
    engine::stamp(workspace).is_fresh() && stamp(workspace).is_fresh()
}

fn stamp(workspace: &Workspace) -> Stamp {
    Stamp::in_workspace(workspace, "page", &[SOURCES.as_slice(), &["web/pkg"]].concat(), workspace.dist())
}

/// The subfolder in which the starter, the reduced first page of `play`, later gets the WebAssembly modules that it
/// lacks. web/bundling/starter.mjs writes it.
pub(crate) const LATE: &str = "late/";

/// The folder of the starter: a reduced page that `play` serves first, with only the playground, lessons and essays.
pub(crate) fn starter_folder(workspace: &Workspace) -> PathBuf {
    workspace.scratch().join("starter")
}

/// Whether `play` should first build a reduced page. That delays the fuller one, so only if no engine is compiled yet.
pub(crate) fn needs_starter(workspace: &Workspace) -> bool {
    !engine::preview_folder(workspace).exists() && !engine::stamp(workspace).is_fresh()
}

pub(crate) fn build_starter(tools: &Tools) -> Result<(), Error> {
    let ((), engine) = both(|| tools.web_packages(), || engine::build_starter(tools))?;
    let workspace = &tools.workspace;
    let folder = starter_folder(workspace);
    // The stamp's only output is index.html, because `complete_starter` later adds files to the folder.
    early_build_stamp(workspace, "starter", folder.join("index.html"))
        .make(|| bundle(workspace, "the playground, lessons and essays", &["--starter"], &engine, &folder))
}

/// The up-to-date check for the starter, the preview or the quick build, which compile their own engine instead of
/// using web/pkg. site.rs is an input, because it has the bundler's options.
fn early_build_stamp(workspace: &Workspace, name: &str, output: PathBuf) -> Stamp {
    let sources = [SOURCES.as_slice(), &engine::SOURCES, &["xtask/src/site.rs"]].concat();
    Stamp::in_workspace(workspace, name, &sources, output)
}

/// Adds the WebAssembly modules that the reduced starter page lacks. This happens only once, so that they keep matching
/// their JavaScript bindings.
fn complete_starter(workspace: &Workspace, engine: &Path) -> Result<(), Error> {
    let folder = starter_folder(workspace);
    if folder.exists() && !folder.join(LATE).exists() {
        bundle(workspace, "the playground's other modules", &["--late"], engine, &folder)?;
    }
    Ok(())
}

/// The folder of the preview, which `play` serves while dist/ is outdated. It lacks self-contained bundles, such as the
/// single-file page.
pub(crate) fn preview_folder(workspace: &Workspace) -> PathBuf {
    workspace.scratch().join("preview")
}

pub(crate) fn preview_stamp(workspace: &Workspace) -> Stamp {
    early_build_stamp(workspace, "preview", preview_folder(workspace))
}

pub(crate) fn build_preview(tools: &Tools) -> Result<(), Error> {
    let workspace = &tools.workspace;
    preview_stamp(workspace).make(|| {
        let any_engine =
            || if engine::stamp(workspace).is_fresh() { Ok(workspace.engine()) } else { engine::build_preview(tools) };
        let ((), engine) = both(|| tools.web_packages(), any_engine)?;
        complete_starter(workspace, &engine)?;
        bundle(workspace, "a preview of the page", &["--preview"], &engine, &preview_folder(workspace))
    })
}

/// Brings the site for quick tests ([`Build::Quick`]) up to date, apart from Go's compiler.
pub(crate) fn build_quick(tools: &Tools) -> Result<(), Error> {
    let workspace = &tools.workspace;
    let ((), engine) = both(|| tools.web_packages(), || engine::build_preview(tools))?;
    let folder = Build::Quick.folder(workspace);
    early_build_stamp(workspace, "quick", folder.clone())
        .make(|| bundle(workspace, "a quick build of the site", &["--quick"], &engine, &folder))
}

fn bundle(workspace: &Workspace, what: &str, options: &[&str], engine: &Path, out: &Path) -> Result<(), Error> {
    step(&format!("Bundle {what} (npm run build)"), |step| {
        let mut npm = npm::npm(&workspace.web(), &["run", "build", "--"]);
        step.run(npm.args(options).arg("--pkg").arg(engine).arg("--out").arg(out))?.ok().map(drop)
    })
}

#[cfg(test)]
mod tests {
    use super::SOURCES;
    use std::path::Path;

    #[test]
    fn chapters_of_the_manual_outside_docs_are_sources() {
        let lines = include_str!("../../docs/SUMMARY.md").lines();
        let outside: Vec<_> = lines.filter_map(|line| line.split_once("](../")?.1.strip_suffix(')')).collect();
        assert!(outside.contains(&"README.md"));
        for chapter in outside {
            let is_source = SOURCES.iter().any(|source| Path::new(chapter).starts_with(source));
            assert!(is_source, "add {chapter} to SOURCES, so that an edit rebuilds the site");
        }
    }
}
