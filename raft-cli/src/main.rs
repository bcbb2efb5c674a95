//! `raft-sim`: the command line of the Raft Playground's simulator.
//!
//! Each command group of `raft-sim --help` is a module, with one submodule per command. [`args`] lists the commands,
//! and [`shared`] has the code that several groups use.
//!
//! | group | module |
//! | --- | --- |
//! | Run a scenario | [`scenario`] |
//! | Teach | [`teach`] |
//! | Test your own Raft | [`own_raft`] |
//! | Read logs and traces | [`logs`] |
//! | Run real servers | [`cluster`] |
//! | Search the built-in Raft | [`search`] |
//! | Measure those searches | [`measure`] |
//! | Set up | [`completions`] |
#![forbid(unsafe_code)]
#![warn(clippy::print_stdout, clippy::print_stderr)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod args;
mod cluster;
mod completions;
mod logs;
mod measure;
mod own_raft;
mod scenario;
mod search;
mod shared;
mod teach;

use std::io::{self, Write};
use std::process::ExitCode;

use args::{Args, Task};
use logs::{check, convert, open};
use measure::{explore_rules, rules};
use own_raft::{lab, new, test, whatif};
use raft_sim::Conclusion;
use scenario::{run, show, shrink};
use search::{exhaust, explore, soak};
use serde::Serialize;
use shared::error::Error;
use shared::output::{Output, note};
use shared::{interrupt, progress};
use teach::{figure, lesson, solve};

/// The result of a command, which selects its exit code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Verdict {
    Holds,
    /// A property is violated, or the cluster failed to make required progress.
    Fails,
    /// Nothing failed, but the check reached a limit, was cut short or had nothing to check.
    Undecided,
}

impl From<Conclusion> for Verdict {
    fn from(conclusion: Conclusion) -> Self {
        match conclusion {
            Conclusion::Holds => Self::Holds,
            Conclusion::Violated => Self::Fails,
            Conclusion::Undecided | Conclusion::NotChecked => Self::Undecided,
        }
    }
}

impl Verdict {
    /// Combines this verdict with the result of the remaining work. Any error replaces the verdict, except that a
    /// closed output pipe does not hide `Fails`.
    fn after(self, work: Result<(), impl Into<Error>>) -> Result<Self, Error> {
        match work.map_err(Into::into) {
            Err(error) if self == Self::Fails && error.is_closed_pipe() => Ok(self),
            work => work.map(|()| self),
        }
    }
}

/// Writes a value as one line of JSON.
fn write_line(out: &mut (impl Write + ?Sized), what: &impl Serialize) -> Result<(), Error> {
    let line = serde_json::to_string(what).map_err(|error| Error::Output(error.into()))?;
    Ok(writeln!(out, "{line}")?)
}

fn main() -> ExitCode {
    let task = Args::parse_or_exit().task;
    let mut out = Output::new(io::BufWriter::new(progress::AboveProgress(io::stdout().lock())));
    let done = match task {
        Task::Run(args) => run::run(&args, &mut out),
        Task::Check(args) => check::check(&args, &mut out),
        Task::Convert(args) => convert::convert(&args, &mut out).map(|()| Verdict::Holds),
        Task::Open(args) => open::open(&args, &mut out).map(|()| Verdict::Holds),
        Task::Cluster(args) => cluster::cluster(&args, &mut out),
        Task::ClusterServer(args) => Err(cluster::run_server(args)),
        Task::Lab(args) => lab::lab(&args, &mut out),
        Task::Test(args) => test::test(&args, &mut out),
        Task::Whatif(args) => whatif::whatif(&args, &mut out),
        Task::New(args) => new::new(&args, &mut out).map(|()| Verdict::Holds),
        Task::Lesson(task) => lesson::lesson(&task, &mut out),
        Task::Solve(args) => solve::solve(&args, &mut out),
        Task::Soak(args) => soak::soak(&args),
        Task::Merge(args) => soak::merge(&args, &mut out),
        Task::Rules(args) => rules::rules(&args, &mut out),
        Task::Explore(args) => explore::explore(&args, &mut out),
        Task::ExploreRules(args) => explore_rules::explore_rules(&args, &mut out),
        Task::Exhaust(args) => exhaust::exhaust(&args, &mut out),
        Task::Shrink(args) => shrink::shrink(&args),
        Task::Show(args) => show::show(&args, &mut out).map(|()| Verdict::Holds),
        Task::Figure(args) => figure::figure(&args, &mut out).map(|()| Verdict::Holds),
        Task::Completions { shell } => completions::completions(shell, &mut out).map(|()| Verdict::Holds),
        Task::Schema => {
            writeln!(out, "{:#}", raft_sim::Scenario::schema()).map(|()| Verdict::Holds).map_err(Error::from)
        }
    };
    let done = done.and_then(|verdict| verdict.after(out.flush()));
    let is_interrupted = interrupt::interrupted();
    if is_interrupted {
        note!("interrupted before all work was done");
    }
    match done {
        Ok(Verdict::Holds) if is_interrupted => ExitCode::from(args::EXIT_ERROR),
        Err(Error::Interrupted) => ExitCode::from(args::EXIT_ERROR),
        Ok(Verdict::Holds) => ExitCode::SUCCESS,
        Ok(Verdict::Fails) => ExitCode::from(args::EXIT_FAILS),
        Ok(Verdict::Undecided) => ExitCode::from(args::EXIT_ERROR),
        // No message: readers such as `head` close the pipe on purpose.
        Err(error) if error.is_closed_pipe() => ExitCode::from(args::EXIT_ERROR),
        Err(Error::Program(text)) => {
            (0..).zip(text.lines()).for_each(|(at, line)| note!("{}{line}", if at == 0 { "error: " } else { "" }));
            ExitCode::from(args::EXIT_ERROR)
        }
        Err(error) => {
            note!("error: {error}");
            ExitCode::from(args::EXIT_ERROR)
        }
    }
}
