//! Chooses the build that answers a request, and reports when that build is not ready.
//!
//! Each request for a file without a hash in its name compares the sources with the builds. It gets `dist/` if that is
//! up to date, and otherwise a rebuilt preview. A page or manifest that is not ready gets status 503 with the header
//! `Raft-Playground-Building`.

use super::job::{Job, Status};
use crate::error::Error;
use crate::serve::server::Answer;
use crate::serve::server::files::{self, Request, Response};
use crate::{go, progress, site};
use hyper::StatusCode;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

/// The header that makes web/src/engine/fetch-when-built.ts retry.
pub(super) const BUILDING_HEADER: &str = "Raft-Playground-Building";
/// Keeps the service worker from hiding a failed build behind its cached copy (web/src/storage/offline/answers.ts).
const FAILED_HEADER: &str = "Raft-Playground-Build-Failed";

/// A reduced page that `play` serves in a new checkout until a fuller build, the preview, is ready. Never rebuilt.
pub(super) struct Starter {
    pub(super) folder: PathBuf,
    pub(super) built: OnceLock<()>,
    /// Set if no starter is needed, or once the next build, the preview, has ended. Requests then go to later builds.
    pub(super) retired: OnceLock<()>,
}

impl Starter {
    pub(super) fn new(folder: PathBuf) -> Self {
        Self { folder, built: OnceLock::new(), retired: OnceLock::new() }
    }

    /// Answers from the starter, the reduced first page, or returns `None` to leave the request to the fuller builds.
    /// Those must not start before the starter is built, because cargo compiles their WebAssembly to the same file.
    fn answer(&self, name: &str, request: &Request) -> Option<Response> {
        if self.retired.get().is_some() {
            return if name.starts_with(site::LATE) { found(&self.folder, request) } else { None };
        }
        if self.built.get().is_none() && can_ask_again(name) {
            return Some(being_built());
        }
        self.built.wait();
        found(&self.folder, request)
    }
}

pub(super) struct Builds {
    pub(super) starter: Starter,
    pub(super) preview: Arc<Job>,
    pub(super) site: Arc<Job>,
    pub(super) go: Arc<Job>,
    pub(super) preview_folder: PathBuf,
    pub(super) dist: PathBuf,
}

impl Answer for Builds {
    fn answer(&self, request: &Request) -> Response {
        let name = request.uri().path().trim_start_matches('/');
        if let Some(file) = name.strip_prefix("go/") {
            return self.go_file(file, request);
        }
        if files::has_content_hash(name) {
            // An open page keeps requesting the files of the build that it came from, so try all builds.
            return found(&self.dist, request)
                .or_else(|| found(&self.preview_folder, request))
                .unwrap_or_else(|| file_of(&self.starter.folder, request));
        }
        if let Some(response) = self.starter.answer(name, request) {
            return response;
        }
        let (job, folder) = if name.starts_with(site::LATE) {
            (&self.preview, &self.starter.folder)
        } else if is_self_contained(name) || self.site.is_ready() {
            (&self.site, &self.dist)
        } else {
            (&self.preview, &self.preview_folder)
        };
        let status = if can_ask_again(name) {
            job.request()
        } else {
            job.wait().map_or_else(Status::Failed, |()| Status::Ready)
        };
        match status {
            Status::Ready => file_of(folder, request),
            Status::Building => being_built(),
            Status::Failed(error) => failed(&error),
        }
    }
}

impl Builds {
    fn go_file(&self, file: &str, request: &Request) -> Response {
        // Only the manifest triggers the build of Go's compiler: the page requests the other files after it has that.
        match if file == go::MANIFEST { self.go.request() } else { Status::Ready } {
            Status::Ready => file_of(&self.dist, request),
            Status::Building => being_built(),
            Status::Failed(error) => failed(&error),
        }
    }
}

/// Whether the client retries this file after a 503, as pages and wasm loaders do. A browser does not retry a script,
/// so a request for one must block until the build ends.
fn can_ask_again(name: &str) -> bool {
    name.is_empty() || ["/", ".html", ".txt", ".wasm"].iter().any(|end| name.ends_with(end))
}

/// Whether the file is a self-contained bundle (non-module script, widget, single-file page). Previews lack these.
fn is_self_contained(name: &str) -> bool {
    let is_element = name.starts_with("raft-playground.") || name.starts_with("raft-figure.");
    is_element && [".html", ".iife.js", ".widget.js"].iter().any(|end| name.ends_with(end))
}

fn found(folder: &Path, request: &Request) -> Option<Response> {
    Some(file_of(folder, request)).filter(|response| response.status != StatusCode::NOT_FOUND)
}

fn file_of(folder: &Path, request: &Request) -> Response {
    folder.canonicalize().map_or_else(|_| Response::plain(StatusCode::NOT_FOUND), |root| files::answer(&root, request))
}

fn being_built() -> Response {
    let page = include_str!("building.html").replace("{{steps}}", &escaped(&progress::running().join("\n")));
    Response {
        content_type: "text/html; charset=utf-8",
        header: Some((BUILDING_HEADER, "1".to_owned())),
        has_its_own_policy: true,
        body: page.into_bytes(),
        ..Response::plain(StatusCode::SERVICE_UNAVAILABLE)
    }
}

fn failed(error: &Error) -> Response {
    let text = format!("The build failed. Mend the cause and reload this page.\n\n{error}\n");
    progress::say(&error.to_string());
    Response {
        header: Some((FAILED_HEADER, "1".to_owned())),
        body: text.into_bytes(),
        ..Response::plain(StatusCode::INTERNAL_SERVER_ERROR)
    }
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
