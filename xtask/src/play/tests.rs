use super::answers::{BUILDING_HEADER, Builds, Starter};
use super::job::Job;
use crate::error::Error;
use crate::serve::server::Answer;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex};

/// A job that waits for a result from the sender, and on success writes `text` to the named files. It is up to date
/// while the first file exists.
fn job(folder: &Path, names: &[&str], text: &'static str) -> (Arc<Job>, Sender<Result<(), Error>>) {
    let files: Vec<PathBuf> = names.iter().map(|name| folder.join(name)).collect();
    let first = files[0].clone();
    let (sender, outcomes) = channel();
    let outcomes = Mutex::new(outcomes);
    let build = move || {
        outcomes.lock().unwrap().recv().unwrap_or_else(|_| Err(Error::unfit("ended", "with the test")))?;
        for file in &files {
            std::fs::create_dir_all(file.parent().unwrap()).unwrap();
            std::fs::write(file, text).unwrap();
        }
        Ok(())
    };
    (Job::new(move || first.exists(), build), sender)
}

struct Play {
    root: PathBuf,
    builds: Builds,
    preview: Sender<Result<(), Error>>,
    site: Sender<Result<(), Error>>,
    go: Sender<Result<(), Error>>,
}

impl Play {
    fn new(name: &str) -> Self {
        let play = Self::in_new_checkout(name);
        play.builds.starter.retired.set(()).unwrap();
        play
    }

    fn add_to_starter(&self, names: &[&str]) {
        let (job, outcome) = job(&self.builds.starter.folder, names, "starter");
        finish(&job, &outcome);
    }

    fn in_new_checkout(name: &str) -> Self {
        let root = std::env::temp_dir().join(format!("raft-xtask-play-{name}-{}", std::process::id()));
        let (preview_folder, dist) = (root.join("preview"), root.join("dist"));
        let preview_files = ["index.html", "raft-playground.js", "late-AAAA1111.js", "manual/index.html"];
        let preview = job(&preview_folder, &preview_files, "preview");
        let site = job(&dist, &["index.html", "raft-playground.lessons.html", "raft-playground.iife.js"], "site");
        let go = job(&dist, &["go/manifest.json"], "go");
        let starter = Starter::new(root.join("starter"));
        let builds = Builds { starter, preview: preview.0, site: site.0, go: go.0, preview_folder, dist };
        Self { root, builds, preview: preview.1, site: site.1, go: go.1 }
    }

    /// The status, the headers and the body of the answer, each on its own line.
    fn get(&self, target: &str) -> String {
        let response = self.builds.answer(&hyper::Request::get(target).body(()).unwrap());
        let (head, body) = response.with_headers().into_parts();
        format!("{}\n{:?}\n{}", head.status, head.headers, String::from_utf8(body).unwrap())
    }

    fn is_building(&self, target: &str) -> bool {
        let answer = self.get(target);
        answer.starts_with("503")
            && answer.contains(&BUILDING_HEADER.to_lowercase())
            && answer.contains("is being built")
    }
}

impl Drop for Play {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.root);
    }
}

fn finish(job: &Arc<Job>, outcome: &Sender<Result<(), Error>>) {
    outcome.send(Ok(())).unwrap();
    job.wait().unwrap();
}

#[test]
fn a_new_checkout_serves_the_starter_while_all_else_waits() {
    let play = Play::in_new_checkout("starter");
    play.add_to_starter(&["index.html", "raft-playground.js", "lesson-CCCC3333.js", "invent-raft.html"]);
    assert!(play.is_building("/"));
    play.builds.starter.built.set(()).unwrap();
    for file in ["/?learn", "/raft-playground.js", "/invent-raft.html"] {
        assert!(play.get(file).ends_with("\nstarter"), "{file}");
    }
    for link in ["/late/raft_wasm_trace_bg.wasm", "/manual/"] {
        assert!(play.is_building(link), "{link}");
    }
    play.add_to_starter(&["late/raft_wasm_trace_bg.wasm", "late/raft_wasm_trace.js"]);
    assert!(play.get("/late/raft_wasm_trace_bg.wasm").ends_with("\nstarter"));

    finish(&play.builds.preview, &play.preview);
    play.builds.starter.retired.set(()).unwrap();
    assert!(play.get("/").ends_with("\npreview"));
    finish(&play.builds.site, &play.site);
    // A tab that still shows the starter page gets that build's files, although newer builds are ready.
    for file in ["/lesson-CCCC3333.js", "/late/raft_wasm_trace_bg.wasm", "/late/raft_wasm_trace.js"] {
        assert!(play.get(file).ends_with("\nstarter"), "{file}");
    }
}

#[test]
fn the_preview_is_served_until_the_complete_site_is_built() {
    let play = Play::new("order");
    assert!(play.is_building("/?scenario=figure-8"));
    finish(&play.builds.preview, &play.preview);
    assert!(play.get("/").ends_with("\npreview"));
    assert!(play.is_building("/raft-playground.lessons.html"));
    assert!(play.get("/").ends_with("\npreview"));

    finish(&play.builds.site, &play.site);
    assert!(play.get("/").ends_with("\nsite"));
    assert!(play.get("/raft-playground.lessons.html").ends_with("\nsite"));
    // A tab that still shows the preview gets that build's lazily loaded scripts, although the full site is ready.
    assert!(play.get("/late-AAAA1111.js").ends_with("\npreview"));
    assert!(play.get("/late-BBBB2222.js").starts_with("404"));
}

#[test]
fn a_link_to_a_document_waits_with_a_message_until_the_preview_is_built() {
    let play = Play::new("documents");
    for link in ["/?learn", "/invent-raft.html", "/figures.html", "/manual/", "/manual/examples/notes-html.txt"] {
        assert!(play.is_building(link), "{link}");
    }
    finish(&play.builds.preview, &play.preview);
    assert!(play.get("/manual/").ends_with("\npreview"));
}

#[test]
fn the_go_compiler_is_announced_while_the_page_is_served() {
    let play = Play::new("go");
    finish(&play.builds.preview, &play.preview);
    assert!(play.is_building("/go/manifest.json"));
    assert!(play.get("/").ends_with("\npreview"));
    finish(&play.builds.go, &play.go);
    assert!(play.get("/go/manifest.json").ends_with("\ngo"));
}

#[test]
fn a_request_for_a_script_waits_for_its_build() {
    let play = Play::new("script");
    play.preview.send(Ok(())).unwrap();
    play.site.send(Ok(())).unwrap();
    assert!(play.get("/raft-playground.js").ends_with("\npreview"));
    assert!(play.get("/raft-playground.iife.js").ends_with("\nsite"));
}

#[test]
fn a_failed_build_is_shown_and_the_next_request_builds_again() {
    let play = Play::new("failure");
    play.preview.send(Err(Error::unfit("main.ts has a syntax error", "expected none"))).unwrap();
    let answer = play.get("/raft-playground.js");
    assert!(answer.starts_with("500") && answer.contains("main.ts has a syntax error"), "{answer}");
    assert!(play.is_building("/"));
    finish(&play.builds.preview, &play.preview);
    assert!(play.get("/").ends_with("\npreview"));
}

#[test]
fn the_page_knows_the_header() {
    let source = include_str!("../../../web/src/engine/fetch-when-built.ts");
    assert!(source.contains(&format!("'{}'", BUILDING_HEADER.to_lowercase())));
}
