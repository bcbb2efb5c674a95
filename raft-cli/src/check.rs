//! `raft-sim check`: whether a trace keeps Raft's promises, whichever Raft wrote it.

use std::io::Write;

use raft_sim::trace::{Evidence, LeftOut, OnError, TraceReport, Verdict as Known};
use raft_sim::{Linearizability, Property};
use serde::Serialize;

use crate::args::Check;
use crate::error::Error;
use crate::output::escape;
use crate::{Verdict, load, write_line};

/// What a trace came to, as a line of JSON.
#[derive(Serialize, Debug)]
struct Outcome<'a> {
    verdict: &'static str,
    lines: u64,
    facts: u64,
    left_out_count: u64,
    left_out: &'a [LeftOut],
    properties: Vec<Row>,
    evidence: Option<&'a Evidence>,
    linearizability: Linearizability,
}

#[derive(Serialize, Debug)]
struct Row {
    property: Property,
    #[serde(flatten)]
    known: Known,
}

pub(crate) fn check(args: &Check, out: &mut impl Write) -> Result<Verdict, Error> {
    let on_error = if args.keep_going { OnError::LeaveOut } else { OnError::Refuse };
    let checked = load::trace(&args.trace, on_error)?;
    if args.json {
        let outcome = Outcome {
            verdict: if checked.holds() { "holds" } else { "violated" },
            lines: checked.lines,
            facts: checked.facts,
            left_out_count: checked.left_out_count,
            left_out: &checked.left_out,
            properties: checked.verdicts().into_iter().map(|(property, known)| Row { property, known }).collect(),
            evidence: checked.evidence.as_ref(),
            linearizability: checked.linearizability,
        };
        write_line(out, &outcome)?;
    } else {
        write_for_people(&checked, out)?;
    }
    Ok(if checked.holds() { Verdict::Holds } else { Verdict::Fails })
}

fn write_for_people(checked: &TraceReport, out: &mut impl Write) -> Result<(), Error> {
    writeln!(out, "{} lines, {} events, {} initial servers", checked.lines, checked.facts, checked.header.servers)?;
    for LeftOut { line, why } in &checked.left_out {
        writeln!(out, "skipped: line {line}: {}", escape(why))?;
    }
    let unnamed = checked.left_out_count - checked.left_out.len() as u64;
    if unnamed > 0 {
        writeln!(out, "skipped: {unnamed} more")?;
    }
    for (property, known) in checked.verdicts() {
        let (word, rest) = match known {
            Known::Holds { but } if but.is_empty() => ("holds", String::new()),
            Known::Holds { but } => ("holds", format!("; not checked: {}", but.join("; "))),
            Known::Violated => ("violated", String::new()),
            Known::NotChecked { because } => ("not checked", format!(": {because}")),
        };
        writeln!(out, "{:<28} {word}{rest}", property.name())?;
    }
    match &checked.evidence {
        Some(Evidence { line, violation, lines }) => {
            writeln!(out, "line {line}: {}", escape(violation))?;
            let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
            writeln!(out, "see lines {}", lines.join(", "))?;
            if violation.property == Property::CommittedIsDurable {
                writeln!(
                    out,
                    "If the members were changing, check `configuration_from` in the header (docs/trace.md)."
                )?;
            }
            if checked.has_gaps() {
                writeln!(out, "Lines were skipped. The missing events may be the cause of this violation.")?;
            }
        }
        None => writeln!(out, "no checked property is violated")?,
    }
    Ok(())
}
