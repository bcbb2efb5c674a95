//! `raft-sim shrink`: keeps only the inputs that a scenario's violation needs.

use std::path::{Path, PathBuf};

use raft_sim::Conclusion;
use raft_sim::explore::shorten_while;

use crate::Verdict;
use crate::args::values::duration_us;
use crate::search::explore::save_scenario;
use crate::shared::error::Error;
use crate::shared::output::{counted, note};
use crate::shared::output_file::{Kind, OutputFile};
use crate::shared::progress::Progress;
use crate::shared::{interrupt, load};

/// Remove inputs from a scenario while it still violates the same property.
#[derive(clap::Args, Debug)]
pub(crate) struct Shrink {
    #[command(flatten)]
    source: load::Source,
    /// Virtual time within which the violation must occur. Default: 60s, or a link's moment if that is later.
    #[arg(long, value_parser = duration_us)]
    until: Option<u64>,
    /// Write the reduced scenario to this file instead of standard output.
    #[arg(long)]
    out: Option<PathBuf>,
}

pub(crate) fn shrink(args: &Shrink) -> Result<Verdict, Error> {
    let loaded = args.source.load(None)?;
    let until_us = loaded.until_us(args.until, load::MINUTE_US)?;
    let path = args.out.as_deref().unwrap_or(Path::new("-"));
    let file = OutputFile::open(path, Kind::Scenario, args.source.file().as_slice())?;
    let scenario = loaded.file.scenario;
    let before = scenario.inputs.len();

    interrupt::catch();
    let progress = Progress::waiting("Shrinking");
    let mut continues = |inputs| {
        progress.set_status(&format!("{inputs} of {before} inputs are left"));
        !interrupt::interrupted()
    };
    let (shortened, conclusion) =
        shorten_while(&scenario, until_us, &mut continues).map_err(|why| Error::Scenario(why.to_string()))?;
    drop(progress);

    let Some(property) = shortened.property else {
        if conclusion != Conclusion::Undecided {
            note!("nothing is violated within {} ms: nothing to shrink", until_us / 1_000);
        } else {
            note!("undecided: no violation was found, but the run was not fully checked");
        }
        if args.out.is_some() {
            file.skip("no violation was found");
        }
        return Ok(conclusion.into());
    };
    let after = shortened.scenario.inputs.len();
    let (inputs, runs) = (counted(before as u64, "input"), counted(shortened.replays, "run"));
    note!("{property}: {inputs} before, {after} now, {runs}");
    Verdict::Fails.after(save_scenario(file, &shortened.scenario))
}
