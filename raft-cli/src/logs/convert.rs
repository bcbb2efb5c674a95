//! `raft-sim convert`: writes traces and logs of any format as one `raft_trace` in causal order.

use std::io::Write;

use raft_sim::trace::{Gap, LoadOptions};

use crate::logs::trace_input::TraceInput;
use crate::logs::{check, trace_input};
use crate::shared::error::Error;
use crate::shared::interrupt::until_interrupted;
use crate::shared::output::note;
use crate::shared::progress::Progress;

pub(crate) fn convert(input: &TraceInput, out: &mut impl Write) -> Result<(), Error> {
    let (trace, files) = trace_input::load(input, LoadOptions { keep_text: true, ..LoadOptions::default() })?;
    for line in check::describe_input(&trace, &files) {
        note!("{line}");
    }
    // A violation may be due only to the skipped lines. The converted trace would not show that doubt, so refuse.
    if !input.keep_going && trace.findings.iter().any(|finding| finding.doubt == Some(Gap::SkippedLines)) {
        let why = "the skipped lines may cause a false violation. Repair them, or pass --keep-going";
        return Err(Error::unreadable(&input.files[0], why));
    }
    let files: Vec<String> = files.iter().map(|path| path.display().to_string()).collect();
    let _progress = Progress::waiting("Writing");
    for line in until_interrupted(trace.to_json_lines(&files)) {
        writeln!(out, "{line}")?;
    }
    Ok(())
}
