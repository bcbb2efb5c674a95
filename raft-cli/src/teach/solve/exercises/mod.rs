//! `raft-sim solve --exercises`: printable questions and their answer key.

mod history;
mod logs;
mod paper;
mod server;

use std::io::{self, Write};

use raft_sim::solve::exercises;
use raft_sim::solve::sheets::{HistoryExercise, ServerExercise, history_exercises, logs_exercises, server_exercises};
use serde::Serialize;

use super::Solve;
use crate::shared::error::Error;
use crate::shared::interrupt::until_interrupted;
use crate::shared::progress::Progress;
use crate::write_line;
use logs::SolvedLogs;
use paper::Paper;

#[derive(clap::ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Part {
    Questions,
    Key,
}

#[derive(clap::ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    Logs,
    History,
    Server,
    All,
}

/// The questions of one kind. `ask` and `answer` must write the same number of lettered parts.
trait Section {
    fn ask(&self, paper: &mut Paper) -> io::Result<()>;
    fn answer(&self, paper: &mut Paper) -> io::Result<()>;
}

/// One student's questions. With `--json`, each sheet is one line.
#[derive(Serialize)]
struct Sheet {
    exercise: usize,
    #[serde(flatten)]
    logs: Option<SolvedLogs>,
    /// One exercise on a client history. The name is plural because the flattened `logs` has a JSON field `history`.
    #[serde(skip_serializing_if = "Option::is_none")]
    histories: Option<HistoryExercise>,
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<ServerExercise>,
}

impl Sheet {
    fn sections(&self) -> impl Iterator<Item = &dyn Section> {
        let logs = self.logs.iter().map(|section| section as &dyn Section);
        let histories = self.histories.iter().map(|section| section as &dyn Section);
        logs.chain(histories).chain(self.server.iter().map(|section| section as &dyn Section))
    }

    fn questions(&self) -> io::Result<String> {
        let mut paper = Paper::new(&format!("Exercise {}\n", self.exercise));
        self.sections().try_for_each(|section| section.ask(&mut paper))?;
        Ok(paper.finish())
    }

    fn key(&self) -> io::Result<String> {
        let mut paper = Paper::new(&format!("Answer {}", self.exercise));
        self.sections().try_for_each(|section| section.answer(&mut paper))?;
        Ok(paper.finish())
    }
}

/// Generates one sheet per student. Empty `kinds` gives only the basic log exercises, so old seeds keep their sheets.
fn sheets(seed: u64, kinds: &[Kind]) -> impl Iterator<Item = Sheet> {
    let has = |kind| kinds.contains(&kind) || kinds.contains(&Kind::All);
    let narrow = kinds.is_empty().then(|| exercises(seed)).into_iter().flatten().map(Into::into);
    let mut logs = has(Kind::Logs).then(|| logs_exercises(seed)).into_iter().flatten().chain(narrow);
    let mut histories = has(Kind::History).then(|| history_exercises(seed)).into_iter().flatten();
    let mut server = has(Kind::Server).then(|| server_exercises(seed)).into_iter().flatten();
    (1..).map(move |exercise| Sheet {
        exercise,
        logs: logs.next().map(SolvedLogs::new),
        histories: histories.next(),
        server: server.next(),
    })
}

/// The title of the answer key. It includes the arguments that reproduce the exercises.
fn key_title(args: &Solve) -> String {
    let kinds: Vec<String> = args.kinds.iter().map(|kind| format!("{kind:?}").to_lowercase()).collect();
    let kinds = if kinds.is_empty() { String::new() } else { format!(", kinds {}", kinds.join(",")) };
    format!("Answer key (seed {}{kinds})", args.seed)
}

/// Prints the exercises and their answer key. After Ctrl+C, the key covers the exercises printed so far.
pub(super) fn write(args: &Solve, out: &mut impl Write) -> Result<(), Error> {
    let count = args.exercises.unwrap_or(0);
    let has_key = !args.json && args.only != Some(Part::Questions);
    let mut key = String::new();
    let progress = Progress::start(count.into(), "exercises");
    for (_, sheet) in until_interrupted(0..count).zip(sheets(args.seed, &args.kinds)) {
        if args.json {
            write_line(out, &sheet)?;
        } else if args.only != Some(Part::Key) {
            out.write_all(sheet.questions()?.as_bytes())?;
        }
        if has_key {
            key += &sheet.key()?;
        }
        out.flush()?;
        progress.advance(1);
    }
    if has_key {
        write!(out, "{}\n\n{key}", key_title(args))?;
    }
    Ok(())
}
