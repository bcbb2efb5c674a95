//! `raft-sim completions`: the script with which a shell completes commands and options.

use std::io::Write;

use clap::{Command, CommandFactory};
use clap_complete::Shell;

use crate::args::Args;
use crate::shared::error::Error;

pub(crate) fn completions(shell: Shell, out: &mut impl Write) -> Result<(), Error> {
    // The generators offer hidden commands too, so they get a program without those.
    let declared = Args::command();
    let visible = declared.get_subcommands().filter(|command| !command.is_hide_set()).cloned();
    let mut program = Command::new("raft-sim").version(env!("CARGO_PKG_VERSION")).subcommands(visible);
    // They also panic if a write fails, as it does into a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "raft-sim", &mut script);
    // For bash, clap_complete 4.6.12 spells the hyphen in the program's name in two ways, so that no option completes.
    let script = String::from_utf8_lossy(&script).replace("raft__subcmd__sim", "raft__sim");
    Ok(out.write_all(script.as_bytes())?)
}
