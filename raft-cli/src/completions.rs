//! `raft-sim completions`: the script with which a shell completes commands and options.

use std::io::Write;

use clap::{Command, CommandFactory};
use clap_complete::Shell;

use crate::args::Args;
use crate::shared::error::Error;

pub(crate) fn completions(shell: Shell, out: &mut impl Write) -> Result<(), Error> {
    // clap_complete would offer hidden commands too, so pass it only the visible commands.
    let declared = Args::command();
    let visible = declared.get_subcommands().filter(|command| !command.is_hide_set()).cloned();
    let mut program = Command::new("raft-sim").version(env!("CARGO_PKG_VERSION")).subcommands(visible);
    // Generate into a buffer, because clap_complete panics if a write fails, as on a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "raft-sim", &mut script);
    // For bash, clap_complete 4.6.12 encodes the hyphen of `raft-sim` in two different ways, which breaks completion.
    let script = String::from_utf8_lossy(&script).replace("raft__subcmd__sim", "raft__sim");
    Ok(out.write_all(script.as_bytes())?)
}
