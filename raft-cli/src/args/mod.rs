//! The list of the commands. Each command's module has its arguments.

mod help;
pub(crate) mod values;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

use crate::cluster;
use crate::logs::{check, open, trace_input};
use crate::measure::{explore_rules, rules};
use crate::own_raft::{lab, new, test, whatif};
use crate::scenario::{run, show, shrink};
use crate::search::{exhaust, explore, soak};
use crate::shared::output::escape;
use crate::teach::{figure, lesson, solve};

/// The exit code when a property is violated, or the cluster fails to make required progress.
pub(crate) const EXIT_FAILS: u8 = 1;
/// The exit code when there is no verdict.
pub(crate) const EXIT_ERROR: u8 = 2;

/// Simulate Raft clusters and check their safety properties.
#[derive(Parser, Debug)]
#[command(name = "raft-sim", version, after_help = HELP)]
pub(crate) struct Args {
    #[command(subcommand)]
    pub(crate) task: Task,
}

impl Args {
    /// Parses the command line. Errors quote arguments, so they come from a copy with control characters escaped.
    pub(crate) fn parse_or_exit() -> Self {
        let program = || help::with_groups(Self::command());
        let parsed = program().try_get_matches().and_then(|matches| Self::from_arg_matches(&matches));
        parsed.unwrap_or_else(|error| {
            let escaped = std::env::args_os().map(|argument| escape(argument.display()));
            program().try_get_matches_from(escaped).err().unwrap_or_else(|| clap::Error::new(error.kind())).exit()
        })
    }
}

const HELP: &str = "\
`raft-sim COMMAND --help` has the command's options and an example. The built page is the folder `dist` of a release, \
or of `cargo xtask build` (docs/install.md). Later versions of Go and Node.js work too.

Exit codes, unless a command's help names others: 0 no property is violated, 1 one is or an expectation is not met, \
2 there is no verdict (an undecided check, nothing to check, wrong arguments, unreadable files, output closed before a \
violation was found).";

#[derive(Subcommand, Debug)]
pub(crate) enum Task {
    /// Run a scenario and print the result.
    Run(run::Run),
    /// Check a cluster's logs, or a trace from any Raft implementation.
    Check(check::Check),
    /// Print traces or logs of any known format as one `raft_trace`, ordered by causes.
    Convert(trace_input::TraceInput),
    /// Show logs or a trace in the playground, served on 127.0.0.1.
    Open(open::Open),
    /// Start a cluster of real processes, with TCP and disks, and control it from the playground.
    Cluster(cluster::Args),
    /// Run one server for `cluster`.
    #[command(hide = true)]
    ClusterServer(cluster::ServerArgs),
    /// Run the tests of a Go lab in virtual time, with repeatable seeds.
    Lab(lab::Lab),
    /// Search for bugs in a Raft of any language, or run the stages of "Build your own Raft" on it.
    Test(test::Test),
    /// Search for the harm that a change of Raft does, and print its story.
    Whatif(whatif::WhatIfArgs),
    /// Write the skeleton of a Raft in Rust, Python or Go, for `test --stage`.
    New(new::New),
    /// Check lesson files, or grade completion codes.
    #[command(subcommand)]
    Lesson(lesson::Task),
    /// Decide whether Raft can produce typed logs, who can win, and which entries survive.
    Solve(solve::Solve),
    /// Run many randomly generated scenarios and report the result of each.
    Soak(soak::Soak),
    /// Merge the result files of several soak runs.
    Merge(soak::Merge),
    /// Measure how quickly random runs detect each disabled rule.
    Rules(rules::Rules),
    /// Search random event orders for a violation and print the shortest counterexample found.
    Explore(explore::args::Explore),
    /// Measure how quickly `explore` detects each disabled rule.
    ExploreRules(explore_rules::ExploreRules),
    /// Check every event order of a small cluster, up to a number of steps.
    Exhaust(exhaust::Exhaust),
    /// Remove inputs from a scenario while it still violates the same property.
    Shrink(shrink::Shrink),
    /// Draw the messages and decisions of a run as a sequence diagram.
    Show(show::Show),
    /// Draw the `raft` blocks and `<raft-figure>` tags of notes as SVG pictures.
    Figure(figure::Args),
    /// Print the JSON Schema of scenarios.
    Schema,
    /// Print the script with which a shell completes commands and options.
    Completions {
        /// The shell that loads the script (docs/install.md).
        shell: clap_complete::Shell,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        Args::command().debug_assert();
    }
}
