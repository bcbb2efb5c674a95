//! `cargo xtask play`: listens at once, serves the playground as soon as it can, and builds the rest in the background.

mod answers;
mod job;
#[cfg(test)]
mod tests;

use crate::error::Error;
use crate::go::Go;
use crate::progress::say;
use crate::serve::server;
use crate::setup::Tools;
use crate::site::{self, Build};
use answers::{Builds, Starter};
use job::Job;
use std::sync::Arc;

/// The parts that the starter page lacks.
const LATER_PARTS: &str = "Searches, quizzes, traces, your own code and the manual";

/// Serves until the process is stopped. Returns only if the first page cannot be built.
pub(crate) fn play(tools: Tools, port: Option<u16>, open: bool) -> Result<(), Error> {
    let tools = Arc::new(tools);
    let builds = Arc::new(builds(&tools));
    let with_starter = site::needs_starter(&tools.workspace);
    if !with_starter {
        builds.starter.retired.get_or_init(|| ());
    }
    let (listener, address) = server::listen(port).map_err(|cause| Error::file("serve", &builds.dist, cause))?;
    let url = format!("http://{address}/");
    let served = Arc::clone(&builds);
    let serving = std::thread::spawn(move || server::serve(served, listener));
    let has_browser = open && server::open_browser(&url);

    let is_complete = builds.site.is_ready();
    if !is_complete {
        say(&format!("Building the page. {url} shows the progress."));
    }
    if with_starter {
        site::build_starter(&tools)?;
        builds.starter.built.get_or_init(|| ());
    } else if !is_complete {
        builds.preview.wait()?;
    }
    say(&format!("Serving the page at {url} (Ctrl+C ends it)"));
    if open && !has_browser {
        say("Open this address in a browser.");
    }

    if with_starter {
        say(&format!("{LATER_PARTS} are still being built. They open when they are ready."));
        match builds.preview.wait() {
            Ok(()) => say(&format!("{LATER_PARTS} are ready.")),
            Err(error) => say(&format!("The other parts failed to build: {error}")),
        }
        builds.starter.retired.get_or_init(|| ());
    }
    if let Err(error) = builds.go.wait() {
        say(&format!("The page cannot run a dropped raft.go: {error}"));
    }
    match builds.site.wait() {
        Ok(()) if is_complete => {}
        Ok(()) => say(&format!("The complete site is in {}, and is now served at {url}", builds.dist.display())),
        Err(error) => say(&format!("Only the preview is served, because the complete site failed to build: {error}")),
    }
    let Err(cause) = serving.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
    Err(Error::file("serve", &builds.dist, cause))
}

fn builds(tools: &Arc<Tools>) -> Builds {
    let job = |is_fresh: fn(&Tools) -> bool, build: fn(&Tools) -> Result<(), Error>| {
        let (checking, building) = (Arc::clone(tools), Arc::clone(tools));
        Job::new(move || is_fresh(&checking), move || build(&building))
    };
    Builds {
        starter: Starter::new(site::starter_folder(&tools.workspace)),
        preview: job(|tools| site::preview_stamp(&tools.workspace).is_fresh(), site::build_preview),
        site: job(|tools| site::is_fresh(&tools.workspace), site::build),
        go: job(
            |tools| Go::find().is_some_and(|go| go.stamp(&tools.workspace, Build::Shipped).is_fresh()),
            |tools| Go::find_or_install()?.add_to_site(&tools.workspace, Build::Shipped),
        ),
        preview_folder: site::preview_folder(&tools.workspace),
        dist: tools.workspace.dist(),
    }
}
