//! `raft-sim solve --exercises`: printable questions and their answer key.

use std::io::{self, Write};

use raft_sim::solve::{Answer, Exercise, Row, exercises, solve};
use serde::Serialize;

use super::text::{names, verdict, write_grid};
use super::{Solve, Solved};
use crate::error::Error;
use crate::interrupt::until_interrupted;
use crate::progress::Progress;
use crate::write_line;

#[derive(clap::ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Part {
    Questions,
    Key,
}

/// An exercise in the output of `--json`.
#[derive(Serialize)]
struct Line<'a> {
    exercise: usize,
    #[serde(flatten)]
    solved: Solved<'a>,
    /// Part (c).
    changed: Solved<'a>,
}

/// After Ctrl+C, the key has the answers to the questions that were printed.
pub(super) fn write(args: &Solve, out: &mut impl Write) -> Result<(), Error> {
    let count = args.exercises.unwrap_or(0);
    let has_key = !args.json && args.only != Some(Part::Questions);
    let mut key = Vec::new();
    let progress = Progress::start(count.into(), "exercises");
    for (number, exercise) in until_interrupted(1..=count.into()).zip(exercises(args.seed)) {
        if args.json {
            write_json(number, &exercise, out)?;
        } else if args.only != Some(Part::Key) {
            write_question(number, &exercise, out)?;
        }
        if has_key {
            write_key(number, &exercise, &mut key)?;
        }
        out.flush()?;
        progress.advance(1);
    }
    if has_key {
        writeln!(out, "Answer key (seed {})\nc: certain to survive, o: open, d: doomed\n", args.seed)?;
        out.write_all(&key)?;
    }
    Ok(())
}

fn write_json(number: usize, exercise: &Exercise, out: &mut impl Write) -> Result<(), Error> {
    let (rows, changed) = (&exercise.rows, &exercise.changed_rows());
    let (answer, other) = (solve(rows), solve(changed));
    let (solved, changed) = (Solved::new(rows, &answer), Solved::new(changed, &other));
    write_line(out, &Line { exercise: number, solved, changed })
}

fn write_question(number: usize, exercise: &Exercise, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "Exercise {number}\n")?;
    writeln!(out, "Each row has the terms of one server's log entries. No server leads.\n")?;
    write_grid(&exercise.rows, &Answer::default(), out)?;
    writeln!(out, "\n(a) Which servers can win the next election?")?;
    writeln!(out, "(b) Mark each entry: certain to survive (c), open (o) or doomed (d).")?;
    let other_log = Row::of_log(exercise.other_log.clone());
    writeln!(out, "(c) Suppose that {} had [{other_log}] instead. Can Raft produce these", exercise.server)?;
    writeln!(out, "    five logs, in any number of terms? Give a history or a reason.\n\n")
}

fn write_key(number: usize, exercise: &Exercise, out: &mut impl Write) -> io::Result<()> {
    let (answer, changed) = (solve(&exercise.rows), solve(&exercise.changed_rows()));
    writeln!(out, "Answer {number}\n(a) {}\n(b)", names(answer.winners.as_deref().unwrap_or_default()))?;
    write_grid(&exercise.rows, &answer, out)?;
    writeln!(out, "(c) {}", verdict(&changed))?;
    changed.history.iter().flatten().try_for_each(|step| writeln!(out, "    {step}"))?;
    writeln!(out)
}
