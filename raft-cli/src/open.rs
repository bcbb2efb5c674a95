//! `raft-sim open`: serves the page on this machine, with a trace loaded.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

use raft_sim::trace::Limits;

use crate::args::Open;
use crate::error::Error;
use crate::serve::{self, Site};

const PAGE_VARIABLE: &str = "RAFT_PLAYGROUND_PAGE";

pub(crate) fn open(args: &Open, out: &mut impl Write) -> Result<(), Error> {
    args.files.iter().try_for_each(|path| check_file(path))?;
    let files: Vec<_> =
        args.files.iter().enumerate().map(|(number, path)| (target(number, path), path.clone())).collect();
    let query: Vec<String> = files.iter().map(|(target, _)| format!("trace={}", &target[1..])).collect();
    let site = Site { root: page(args)?, files };
    let (listener, address) = serve::listen(args.port).map_err(Error::Scenario)?;
    let url = format!("http://{address}/?{}", query.join("&"));
    writeln!(out, "Serving the trace at {url} (Ctrl+C ends it)")?;
    if !args.no_open && !serve::open_browser(&url) {
        writeln!(out, "Open this address in a browser.")?;
    }
    out.flush()?;
    site.serve(&listener);
    Ok(())
}

fn check_file(path: &Path) -> Result<(), Error> {
    if path == Path::new("-") || (path.exists() && !path.is_file()) {
        return Err(Error::unreadable(path, "expected a regular file; save the trace to one"));
    }
    let metadata = File::open(path).and_then(|file| file.metadata());
    let at_most = Limits::PAGE.bytes;
    if metadata.map_err(|error| Error::File { path: path.into(), error })?.len() > at_most {
        return Err(Error::unreadable(path, format!("the page opens at most {at_most} bytes; use `raft-sim check`")));
    }
    Ok(())
}

/// The URL path of a file. The page shows its last segment, which has only characters that need no escaping.
fn target(number: usize, path: &Path) -> String {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    format!(
        "/trace/{number}/{}",
        name.replace(|character: char| !character.is_ascii_alphanumeric() && !".-".contains(character), "_")
    )
}

/// The directory of the built page.
fn page(args: &Open) -> Result<PathBuf, Error> {
    let chosen = args.page.clone().or_else(|| std::env::var_os(PAGE_VARIABLE).map(PathBuf::from));
    let (candidates, searched) = match chosen {
        Some(directory) => (vec![directory.clone()], directory.display().to_string()),
        None => {
            // Beside the program, or in the checkout whose target/<profile>/ holds it.
            let program = std::env::current_exe().unwrap_or_default();
            (
                program.ancestors().skip(1).take(3).map(|parent| parent.join("dist")).collect(),
                "`dist` near this program".to_owned(),
            )
        }
    };
    let is_page =
        |directory: &&PathBuf| ["index.html", "raft-playground.js"].iter().all(|name| directory.join(name).is_file());
    candidates.iter().filter(is_page).find_map(|directory| directory.canonicalize().ok()).ok_or_else(|| {
        Error::Scenario(format!(
            "no built page in {searched}. Run `cargo xtask build` and pass its `dist` directory with --page or \
             {PAGE_VARIABLE}, or drop the trace onto any copy of the page"
        ))
    })
}
