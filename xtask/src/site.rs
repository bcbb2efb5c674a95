//! From the sources to dist/: compile the engine, write its glue, shrink it, bundle the page around it.

use crate::error::Error;
use crate::go;
use crate::npm;
use crate::setup::Tools;
use crate::stamp::Stamp;
use crate::step::step;
use crate::toolchain;
use crate::workspace::Workspace;
use std::path::PathBuf;
use std::process::Command;

/// What Rust's wasm32 target uses by default: without being told, wasm-opt takes these for mistakes.
const WASM_FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];

/// Small, and small again by what the first turn left. What is called once is not put into its caller: that makes the
/// module smaller, but two functions that look alike are worth more to gzip than one long one.
/// The two skipped passes also save bytes that gzip would save anyway, and make the rest less regular.
/// The lowest kilobyte of memory is the far end of the 1 MiB stack, so constants may be folded into offsets.
const WASM_PASSES: [&str; 11] = [
    "--low-memory-unused",
    "--skip-pass=merge-similar-functions",
    "--skip-pass=local-cse",
    "--flatten",
    "--rereloop",
    "-Oz",
    "-Oz",
    "--one-caller-inline-max-function-size=5",
    "--reorder-functions",
    "--strip-producers",
    "--strip-target-features",
];

const ORDER_FUNCTIONS: &str = "web/bundling/order-functions.mjs";

/// A WebAssembly module of the site, made from raft-wasm.
struct Module {
    /// What it is called in the steps.
    about: &'static str,
    /// What it and its glue are called in web/pkg.
    name: &'static str,
    /// Whether it is optimised for speed instead of size.
    fast: bool,
    features: &'static [&'static str],
}

/// What the page opens with, and what it fetches when somebody saves a trace, opens a lesson or searches for a violation:
/// few do, and all would pay for it.
const MODULES: [Module; 4] = [
    Module { about: "the engine", name: "raft_wasm", fast: false, features: &[] },
    Module { about: "the trace engine", name: "raft_wasm_trace", fast: false, features: &["--features", "trace"] },
    Module { about: "the lesson engine", name: "raft_wasm_lesson", fast: false, features: &["--features", "lesson"] },
    Module { about: "the search engine", name: "raft_wasm_explore", fast: true, features: &["--features", "explore"] },
];

/// Builds what is not already built from the same sources.
pub(crate) fn build(tools: &Tools) -> Result<(), Error> {
    let engine_is_new = engine(tools)?;
    let page_is_new = page(tools)?;
    go::add_to_site_if_possible(&tools.workspace);
    if !engine_is_new && !page_is_new {
        println!("The site is up to date.");
    }
    Ok(())
}

/// Brings web/pkg up to date; `false` where it was already.
pub(crate) fn engine(tools: &Tools) -> Result<bool, Error> {
    let workspace = &tools.workspace;
    let stamp = engine_stamp(workspace);
    if stamp.is_fresh()? {
        return Ok(false);
    }
    let toolchain = tools.wasm()?;
    let wasm_bindgen = tools.wasm_bindgen()?;
    tools.web_packages()?;
    let size_options = size_options(&toolchain);

    for Module { about, name, fast, features } in &MODULES {
        // One profile for all modules, so that they share the compiled macros and build scripts.
        let level: &[&str] = if *fast { &["--config", "profile.wasm.opt-level=3"] } else { size_options };
        let words = ["rustc", "--profile", "wasm", "--target", toolchain::WASM, "--package", "raft-wasm"];
        step(&format!("Compile {about} to WebAssembly (cargo rustc)"), |step| {
            step.run(&mut toolchain.cargo(workspace, &[&words, *features, level].concat()))?.ok().map(drop)
        })?;

        // The next one is compiled to the same file.
        let compiled = workspace.target().join(toolchain::WASM).join("wasm").join("raft_wasm.wasm");
        step("Generate the JavaScript bindings (wasm-bindgen)", |step| {
            let mut command = Command::new(wasm_bindgen.join("wasm-bindgen"));
            command.args(["--target", "web", "--out-name", name, "--out-dir"]).arg(workspace.engine()).arg(&compiled);
            step.run(&mut command)?.ok().map(drop)
        })?;

        let module = workspace.engine().join(format!("{name}_bg.wasm"));
        step("Optimize the module (wasm-opt)", |step| {
            let optimize = |passes: &[&str]| {
                let mut command = npm::program(&workspace.web(), "wasm-opt");
                command.args(passes).args(WASM_FEATURES).arg(&module).arg("-o").arg(&module);
                step.run(&mut command)?.ok().map(drop)
            };
            if *fast {
                return optimize(&["-O3"]);
            }
            optimize(&WASM_PASSES)?;
            step.run(Command::new("node").arg(workspace.root().join(ORDER_FUNCTIONS)).arg(&module))?.ok()?;
            // The levels apply to writing the module.
            optimize(&["--reorder-functions-by-name", "--optimize-level=2", "--shrink-level=2"])
        })?;
    }
    stamp.write()?;
    Ok(true)
}

/// Brings dist/ up to date with web/; `false` where it was already.
fn page(tools: &Tools) -> Result<bool, Error> {
    let workspace = &tools.workspace;
    let stamp = page_stamp(workspace);
    if stamp.is_fresh()? {
        return Ok(false);
    }
    tools.web_packages()?;
    step("Bundle the page (npm run build)", |step| {
        step.run(&mut npm::npm(&workspace.web(), &["run", "build"]))?.ok()?;
        let index = workspace.dist().join("index.html");
        if index.is_file() {
            Ok(())
        } else {
            Err(Error::missing(format!("{}", index.display()), "`npm run build` in web/ succeeded without writing it."))
        }
    })?;
    stamp.write()?;
    Ok(true)
}

/// Makes LLVM copy a struct with one `memory.copy` instead of a row of loads and stores, which saves 4 kB gzipped.
/// LLVM's options are not stable, so it is passed only to a compiler that lists it.
fn size_options(toolchain: &toolchain::Toolchain) -> &'static [&'static str] {
    let mut rustc = Command::new("rustc");
    toolchain.prepare(&mut rustc);
    let help = rustc.arg("-Cllvm-args=--help-hidden").output();
    if help.is_ok_and(|help| String::from_utf8_lossy(&help.stdout).contains("--max-store-memcpy=")) {
        &["--", "-Cllvm-args=-max-store-memcpy=1"]
    } else {
        &[]
    }
}

fn engine_stamp(workspace: &Workspace) -> Stamp {
    // This file is among the inputs: how the engine is built is part of what it becomes.
    let inputs = [
        "Cargo.toml",
        "Cargo.lock",
        ".cargo/config.toml",
        "raft-core",
        "raft-sim",
        "raft-wasm",
        "xtask/src/site.rs",
        ORDER_FUNCTIONS,
    ];
    Stamp::new(
        stamp_file(workspace, "engine"),
        inputs.map(|name| workspace.root().join(name)).into(),
        vec![workspace.engine()],
    )
}

fn page_stamp(workspace: &Workspace) -> Stamp {
    let inputs = vec![workspace.web(), workspace.root().join("scenarios"), workspace.root().join("lessons")];
    Stamp::new(stamp_file(workspace, "page"), inputs, vec![workspace.dist()])
}

fn stamp_file(workspace: &Workspace, name: &str) -> PathBuf {
    workspace.scratch().join(format!("{name}.stamp"))
}
