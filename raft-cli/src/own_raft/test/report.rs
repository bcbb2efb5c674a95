//! The result of `raft-sim test`, as text and as JSON.

use std::io::Write;

use raft_sim::hosted::{Cluster, Coverage, Failure, MarkKind, Schedule, Search, TimedAction};
use raft_sim::{Conclusion, Property};
use serde::Serialize;
use serde_json::Value;

use crate::scenario::run::milliseconds;
use crate::shared::error::Error;
use crate::shared::output::{counted, escape};
use crate::shared::risk::risk_text;

/// The maximum number of inputs in the text output. The JSON has all inputs.
const INPUTS_SHOWN: usize = 30;

#[derive(Serialize)]
pub(super) struct Finding {
    #[serde(flatten)]
    pub(super) failure: Failure,
    /// Whether the failure occurred again when its inputs were replayed.
    pub(super) repeats: bool,
    /// The last lines of the program's standard error in a replay of the failure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) stderr: Vec<String>,
}

#[derive(Serialize)]
pub(super) struct Summary {
    search: Search,
    pub(super) conclusion: Conclusion,
    /// The number of random runs that passed. With `--keep-going`, failures of a kind already reported are ignored.
    pub(super) passed: u64,
    pub(super) coverage: Coverage,
    pub(super) findings: Vec<Finding>,
    /// Whether Ctrl+C has ended the tests early.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    interrupted: bool,
}

impl Finding {
    pub(super) fn write(&self, out: &mut impl Write) -> Result<(), Error> {
        let Schedule { seed, inputs, .. } = &self.failure.schedule;
        writeln!(out, "Schedule {seed} fails. The faults and commands that it needs: {}", inputs.len())?;
        write_inputs(&Vec::from_iter(inputs.iter().map(|timed| (timed.at_us, describe(timed)))), INPUTS_SHOWN, out)?;
        self.write_run(|_| String::new(), out)?;
        Ok(writeln!(out)?)
    }

    /// Writes the likely cause and the failure, each with its time. `place` returns the source location of either.
    pub(super) fn write_run(&self, place: impl Fn(MarkKind) -> String, out: &mut impl Write) -> Result<(), Error> {
        let Failure { at, symptom, .. } = &self.failure;
        if let Some((at, cause)) = self.failure.likely_cause() {
            writeln!(out, "Likely cause, at {}{}: {cause}", moment(at.0), place(MarkKind::Cause))?;
        }
        let lines: Vec<_> = symptom.to_string().lines().map(escape).collect();
        writeln!(out, "Failure, at {}{}: {}", moment(at.0), place(MarkKind::Failure), lines.join("\n  "))?;
        if let Some(clue) = self.failure.clue.as_ref().filter(|clue| !clue.is_cause()) {
            writeln!(out, "{clue}")?;
        }
        if let Some(risk) = self.failure.risk {
            writeln!(out, "{}", risk_text(risk))?;
        }
        if let Some(harm) = &self.failure.harm {
            let advice = if harm.found.is_some() { " To watch it, add --open." } else { "" };
            writeln!(out, "{}{advice}", escape(harm.to_string()))?;
        } else if symptom.property().is_some() {
            writeln!(out, "To search for a run in which this code does harm, add --harm.")?;
        }
        if !self.stderr.is_empty() {
            writeln!(out, "The end of the program's standard error in this run:")?;
            self.stderr.iter().try_for_each(|line| writeln!(out, "  {}", escape(line)))?;
        }
        if !self.repeats {
            writeln!(out, "The same schedule did not fail again, so it was not shortened.")?;
            writeln!(out, "Take all time and all random numbers from the simulator.")?;
        }
        Ok(())
    }
}

/// Formats a time as "250.000 ms", or from ten seconds on as "153.250 s".
pub(super) fn moment(us: u64) -> String {
    if us < 10_000_000 { format!("{} ms", milliseconds(us)) } else { format!("{} s", milliseconds(us / 1_000)) }
}

impl Summary {
    pub(super) fn new(search: &Search) -> Self {
        Self {
            search: search.clone(),
            conclusion: Conclusion::NotChecked,
            passed: 0,
            coverage: Coverage::default(),
            findings: Vec::new(),
            interrupted: false,
        }
    }

    /// Sets the verdict. Raft's safety rests on what survives a crash, so a search without crashes is undecided.
    pub(super) fn conclude(&mut self, interrupted: bool) {
        self.interrupted = interrupted;
        self.conclusion = if !self.findings.is_empty() {
            Conclusion::Violated
        } else if interrupted || !self.search.cluster.checks_disks {
            Conclusion::Undecided
        } else {
            Conclusion::Holds
        };
    }

    pub(super) fn write(&self, out: &mut impl Write) -> Result<(), Error> {
        let Search { cluster: Cluster { servers, checks_disks, .. }, timeout_us, .. } = self.search;
        writeln!(out, "{servers} servers; the longest election timeout was measured as {} ms.", timeout_us / 1_000)?;
        if let Some(Finding { failure, .. }) = self.findings.first() {
            let (count, seed) = (self.findings.len(), failure.schedule.seed);
            return Ok(writeln!(out, "Findings: {count}. To see the first on the page, add --seed {seed} --open.")?);
        }
        let Coverage { elections, committed, restarts, snapshots, examined, .. } = self.coverage;
        writeln!(
            out,
            "{elections} elections, {committed} committed entries, {restarts} restarts, {snapshots} snapshots."
        )?;
        let unchecked = Property::ALL.iter().filter(|&&property| !examined.contains(property));
        let names: Vec<_> = unchecked.map(|property| property.name()).collect();
        writeln!(out, "Not checked: {}.", names.join(", "))?;
        if snapshots == 0 {
            writeln!(out, "Not checked: snapshots, because the program took none.")?;
        }
        writeln!(out, "No bug was found in {}.", counted(self.passed, "schedule"))?;
        if !checks_disks {
            writeln!(out, "Undecided: no server was crashed, because the program reports no save.")?;
            writeln!(out, "Save the term, the vote and the log (docs/any-language.md), or test an early --stage.")?;
        }
        Ok(())
    }
}

/// Writes at most `most` lines. Each item is a time in microseconds and a text.
pub(super) fn write_inputs(lines: &[(u64, String)], most: usize, out: &mut impl Write) -> Result<(), Error> {
    for (at_us, text) in lines.iter().take(most) {
        writeln!(out, "{:>12} ms  {text}", milliseconds(*at_us))?;
    }
    if lines.len() > most {
        writeln!(out, "{:>15}  and {} more", "", lines.len() - most)?;
    }
    Ok(())
}

/// Formats an input as its kind followed by its fields.
pub(super) fn describe(timed: &TimedAction) -> String {
    let Ok(Value::Object(fields)) = serde_json::to_value(&timed.input) else { return String::new() };
    let field = |(name, value): (&String, &Value)| match name.as_str() {
        // `goal` and `timeout_us` are settings of `end_faults` that are the same in all runs.
        "kind" | "goal" | "timeout_us" => None,
        "leaves_minority_down" if value == false => None,
        "server" => Some(format!(" S{value}")),
        "from" | "to" => Some(format!(" {name} S{value}")),
        _ => Some(format!(" {name}={value}")),
    };
    let (servers, others): (Vec<_>, Vec<_>) = fields.iter().filter_map(field).partition(|text| !text.contains('='));
    [vec![timed.input.kind().to_owned()], servers, others].concat().concat()
}
