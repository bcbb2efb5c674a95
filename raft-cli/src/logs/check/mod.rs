//! `raft-sim check`: checks Raft's properties on the trace of any implementation.

mod leaderships;
mod leaderships_json;

use std::io::Write;
use std::path::PathBuf;

use raft_core::ServerId;
use raft_sim::trace::{
    Content, Departure, Ending, Finding, Format, Gap, LeadershipTable, LoadOptions, PropertyVerdict, Risk, Source,
    Trace, UnusedLines, Verdict as Known,
};
use raft_sim::{Conclusion, Examined, Harm, Linearizability, Property, Violation};
use serde::Serialize;

use crate::logs::trace_input::{self, TraceInput, place};
use crate::shared::error::Error;
use crate::shared::output::{counted, escape};
use crate::shared::risk::risk_text;
use crate::{Verdict, write_line};
use leaderships::{Table, quote};

#[derive(clap::Args, Debug)]
pub(crate) struct Check {
    #[command(flatten)]
    input: TraceInput,
    /// Do not check this property, for example `durable_before_sent`. Can be repeated.
    #[arg(long, value_name = "PROPERTY", value_delimiter = ',', value_parser = property)]
    except: Vec<Property>,
    /// Print the table of leaderships for any trace, with the reasons for every change (docs/logs.md).
    #[arg(long)]
    why: bool,
    /// For an ordinary log, print the properties even if none is violated.
    #[arg(long)]
    properties: bool,
    /// Print the result as one line of JSON.
    #[arg(long)]
    json: bool,
}

/// Parses a property name, spelled either as in the text report or as in the JSON output.
fn property(name: &str) -> Result<Property, String> {
    let id = |name: &str| name.to_ascii_lowercase().replace([' ', '-'], "_");
    let ids: Vec<String> = Property::ALL.iter().map(|property| id(property.name())).collect();
    let found = ids.iter().position(|known| *known == id(name));
    found.map(|position| Property::ALL[position]).ok_or_else(|| format!("expected one of {}", ids.join(", ")))
}

/// The maximum number of recorded failures, and of runs, that the text report lists.
const LISTED_MAX: usize = 20;

/// The result as a line of JSON.
#[derive(Serialize)]
struct Outcome<'a> {
    conclusion: Conclusion,
    lines: u64,
    facts: usize,
    left_out_count: u64,
    left_out: Vec<LeftOut<'a>>,
    properties: Vec<Row>,
    /// The first of `violations`.
    evidence: Option<Evidence<'a>>,
    linearizability: Linearizability,
    violations: Vec<Evidence<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    harm: Option<Harm>,
    format: Format,
    lines_used: u64,
    run: u32,
    runs: u32,
    names: &'a [String],
    member_names: &'a [Option<String>],
    /// The input files. Wherever this JSON refers to an input line, its field `file` is an index into this list.
    files: Vec<String>,
    clock_corrections_us: &'a [i64],
    run_names: &'a [String],
    failures: Vec<Failure<'a>>,
    not_recognised: &'a UnusedLines,
    other_errors: &'a UnusedLines,
    #[serde(flatten)]
    leaderships: leaderships_json::Fields<'a>,
}

#[derive(Serialize)]
struct Failure<'a> {
    #[serde(flatten)]
    source: Source,
    server: Option<ServerId>,
    text: &'a str,
}

#[derive(Serialize)]
struct LeftOut<'a> {
    #[serde(flatten)]
    source: Source,
    why: &'a str,
}

#[derive(Serialize)]
struct Row {
    property: Property,
    conclusion: Conclusion,
    /// The parts that were not checked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    but: Vec<&'static str>,
    /// Why the property was not checked at all.
    #[serde(skip_serializing_if = "Option::is_none")]
    because: Option<String>,
    gaps: Vec<Gap>,
}

#[derive(Clone, Serialize)]
struct Evidence<'a> {
    #[serde(flatten)]
    source: Source,
    violation: &'a Violation,
    /// The line numbers of the input lines in `related`, without their files.
    lines: Vec<u32>,
    related: Vec<Source>,
    doubt: Option<Gap>,
    cause: Option<Cause>,
    #[serde(skip_serializing_if = "Option::is_none")]
    risk: Option<Risk>,
}

/// The server's action that probably led to a violation, and the input line that records that action.
#[derive(Clone, Serialize)]
struct Cause {
    #[serde(flatten)]
    source: Source,
    #[serde(flatten)]
    departure: Departure,
}

impl<'a> Evidence<'a> {
    fn all(trace: &'a Trace) -> Vec<Self> {
        trace
            .findings
            .iter()
            .zip(trace.likely_causes())
            .map(|(finding, cause)| Self::new(trace, finding, cause))
            .collect()
    }

    fn new(trace: &Trace, finding: &'a Finding, departure: Option<Departure>) -> Self {
        let mut related: Vec<Source> =
            finding.related.iter().filter_map(|&position| Some(trace.event(position)?.source)).collect();
        related.dedup();
        let lines = related.iter().map(|source| source.line).collect();
        let Finding { source, ref violation, doubt, .. } = *finding;
        let risk = Risk::of(violation, departure.map(|departure| departure.kind));
        let cause =
            departure.and_then(|departure| Some(Cause { source: trace.event(departure.position)?.source, departure }));
        Self { source, violation, lines, related, doubt, cause, risk }
    }
}

pub(crate) fn check(args: &Check, out: &mut impl Write) -> Result<Verdict, Error> {
    let options = LoadOptions { except: args.except.clone(), strict: true, ..LoadOptions::default() };
    let (trace, files) = trace_input::load(&args.input, options)?;
    if trace.content == Content::Text && !is_log(&trace) && trace.failures.is_empty() {
        let why = "expected terms and roles to check, found text only. View it with `raft-sim open`, or write a trace (docs/trace.md)";
        return Err(Error::unreadable(&args.input.files[0], why));
    }
    let table = trace.leadership_table();
    let conclusion = conclusion(&trace, &table);
    // A log's result is its table of leaders, so the command succeeds even if no property could be checked.
    let is_table_enough = has_table(&trace, &table) && conclusion == Conclusion::NotChecked;
    let verdict = if is_table_enough { Verdict::Holds } else { conclusion.into() };
    if args.json {
        write_line(out, &outcome(&trace, &table, &files))?;
    } else {
        if args.why || is_log(&trace) {
            Table::new(&trace, &files, &table).write(args.why, out)?;
        }
        write_input(&trace, &files, out)?;
        // A log records so little that a list of properties that "hold" would say almost nothing.
        let is_plain_log = is_log(&trace) && trace.findings.is_empty() && trace.conclusion() != Conclusion::Undecided;
        if !is_plain_log || args.properties {
            write_properties(&trace, &files, out)?;
            match conclusion {
                Conclusion::Holds => writeln!(out, "no checked property is violated")?,
                Conclusion::NotChecked if is_table_enough => writeln!(out, "no property was checked")?,
                _ => {}
            }
        }
        if verdict == Verdict::Undecided {
            writeln!(out, "{conclusion}: {}", missing_evidence(&trace))?;
        }
        write_failures(&trace, &files, out)?;
    }
    Ok(verdict)
}

/// The verdict on the input. One that shows only a cluster's start, before any leader, is undecided.
fn conclusion(trace: &Trace, table: &LeadershipTable) -> Conclusion {
    let verdicts = trace.verdicts().into_iter();
    let holding: Examined =
        verdicts.filter(|one| one.conclusion() == Conclusion::Holds).map(|one| one.property).collect();
    let has_leader = table.rows.iter().any(|row| row.leader.is_some());
    let is_only_start = !has_leader && !has_table(trace, table) && !holding.shows_progress();
    match trace.conclusion() {
        // `holding` covers only one of the file's runs.
        Conclusion::Holds if is_only_start && trace.runs <= 1 => Conclusion::Undecided,
        conclusion => conclusion,
    }
}

/// Whether the input is a log that shows a leader or an outage.
fn has_table(trace: &Trace, table: &LeadershipTable) -> bool {
    is_log(trace) && table.ending != Ending::Empty
}

/// Why there is no verdict, and what would give one.
fn missing_evidence(trace: &Trace) -> &'static str {
    let has_skipped_events = trace.verdicts().iter().any(|verdict| verdict.gaps.contains(&Gap::SkippedEvents));
    match trace.conclusion() {
        Conclusion::Undecided if has_skipped_events => {
            "a skipped event may hide a violation. Repair or remove the skipped lines"
        }
        Conclusion::Undecided => "no violation was found, but a check is incomplete",
        _ if is_log(trace) => "the log shows no leader and no outage. Add lines that include an election",
        _ => "no leader, entry or answer was examined. Record a longer run, with the events that the properties need",
    }
}

/// Whether the input is a system's ordinary log, as opposed to a structured trace.
const fn is_log(trace: &Trace) -> bool {
    !trace.statements.is_empty()
}

fn outcome<'a>(trace: &'a Trace, table: &'a LeadershipTable, files: &[PathBuf]) -> Outcome<'a> {
    let failures = trace.failures.iter().map(|one| Failure { source: one.source, server: one.server, text: &one.text });
    let violations = Evidence::all(trace);
    let rows = trace.verdicts().into_iter().map(|one| {
        let (but, because) = match one.in_words() {
            Known::Holds { but } => (but, None),
            Known::NotChecked { because } => (Vec::new(), Some(because)),
            Known::Violated => (Vec::new(), None),
        };
        Row { property: one.property, conclusion: one.conclusion(), but, because, gaps: one.gaps }
    });
    Outcome {
        conclusion: conclusion(trace, table),
        lines: trace.lines,
        facts: trace.len(),
        left_out_count: trace.skipped_count,
        left_out: trace.skipped.iter().map(|line| LeftOut { source: line.source, why: &line.why }).collect(),
        properties: rows.collect(),
        evidence: violations.first().cloned(),
        linearizability: trace.linearizability,
        violations,
        harm: trace.harm(),
        format: trace.format,
        lines_used: trace.lines_used,
        run: trace.run,
        runs: trace.runs,
        names: &trace.names,
        member_names: &trace.member_names,
        files: files.iter().map(|path| path.display().to_string()).collect(),
        clock_corrections_us: &trace.clock_corrections_us,
        run_names: &trace.run_names,
        failures: failures.collect(),
        not_recognised: &table.not_recognised,
        other_errors: &table.other_errors,
        leaderships: leaderships_json::Fields::new(trace, table),
    }
}

/// Describes what was read, corrected and skipped. The caller must escape the returned lines.
pub(crate) fn describe_input(trace: &Trace, files: &[PathBuf]) -> Vec<String> {
    // A log need not show all members of its cluster.
    let servers = if is_log(trace) { "recognised server" } else { "initial server" };
    let counts = [(trace.lines, "line"), (trace.len() as u64, "event"), (trace.header.servers.into(), servers)];
    let mut lines = vec![counts.map(|(count, noun)| counted(count, noun)).join(", ")];
    if trace.format != Format::RaftTrace || trace.lines_used != trace.lines {
        lines.push(format!("format: {}, {} used", trace.format.name(), counted(trace.lines_used, "line")));
    }
    if trace.run_names.len() > 1 {
        lines.push(format!("run {} of {} is shown; --run N shows another:", trace.run, trace.runs));
        let listed = (1..).zip(&trace.run_names).take(LISTED_MAX);
        lines.extend(listed.map(|(run, name): (u32, _)| format!("  run {run}: {name}")));
        lines.extend((trace.run_names.len() > LISTED_MAX).then(|| "  `check --json` lists all runs".to_owned()));
    } else if trace.runs > 1 {
        let others = if trace.findings.is_empty() { "" } else { " (--run N checks another)" };
        let colon = if trace.header.about.is_empty() { "" } else { ": " };
        lines.push(format!("run {} of {}{colon}{}{others}", trace.run, trace.runs, trace.header.about));
    }
    let names = (1..).map(ServerId).zip(&trace.names).filter_map(|(server, id)| describe_server(trace, server, id));
    let lists: [(&str, Vec<String>); 3] = [
        ("servers", names.collect()),
        ("clocks corrected", trace.clock_corrections()),
        ("servers without a line", trace.silent.iter().map(ToString::to_string).collect()),
    ];
    lines.extend(
        lists.iter().filter(|(_, list)| !list.is_empty()).map(|(title, list)| format!("{title}: {}", list.join(", "))),
    );
    lines.extend(trace.skipped.iter().map(|line| format!("skipped: line {}: {}", place(files, line.source), line.why)));
    let unnamed = trace.skipped_count - trace.skipped.len() as u64;
    if unnamed > 0 {
        lines.push(format!("skipped: {unnamed} more"));
    }
    lines
}

/// All names of a server, the most familiar first. `None` if it is known only by its number.
fn describe_server(trace: &Trace, server: ServerId, id: &String) -> Option<String> {
    let id = Some(id).filter(|&id| *id != server.0.to_string());
    let all = [trace.familiar_name(server), trace.member_name(server), id];
    let mut names: Vec<&str> = all.into_iter().flatten().map(String::as_str).collect();
    names.dedup();
    Some(match names.split_first()? {
        (name, []) => format!("{server} is {name}"),
        (name, others) => format!("{server} is {name} ({})", others.join(", ")),
    })
}

fn write_input(trace: &Trace, files: &[PathBuf], out: &mut impl Write) -> std::io::Result<()> {
    describe_input(trace, files).into_iter().try_for_each(|line| writeln!(out, "{}", escape(line)))
}

/// Prints the verdict on each property, and the violations.
fn write_properties(trace: &Trace, files: &[PathBuf], out: &mut impl Write) -> Result<(), Error> {
    let verdicts = trace.verdicts();
    let is_folded = |verdict: &&PropertyVerdict| is_log(trace) && is_beyond_logs(verdict);
    for verdict in verdicts.iter().filter(|verdict| !is_folded(verdict)) {
        writeln!(out, "{:<28} {}{}", verdict.property.name(), verdict.conclusion(), gaps_text(trace, verdict))?;
    }
    if let folded @ 1.. = verdicts.iter().filter(is_folded).count() {
        let properties = format!("{folded} other properties");
        writeln!(out, "{properties:<28} not checked: no recognised line shows what they need")?;
    }
    for gap in verdicts.iter().flat_map(|verdict| &verdict.gaps) {
        if let Gap::CommitOrder { source } = *gap {
            writeln!(
                out,
                "By the clocks, line {} commits an entry before a quorum has saved it.",
                escape(place(files, source))
            )?;
            writeln!(out, "If all servers share one clock, that is a violation: check again with --one-clock.")?;
            writeln!(out, "Otherwise number the messages (docs/trace.md), or pass --except committed_is_durable.")?;
        }
    }
    if let Some((source, key)) = trace.first_undecided_read() {
        let (line, key) = (escape(place(files, source)), escape(key));
        writeln!(out, "line {line}: the search for an order that explains this read of {key} reached its limit.")?;
        writeln!(out, "Use distinct values, more keys or fewer clients. docs/checks.md lists the limits.")?;
    }
    for evidence in Evidence::all(trace) {
        write_evidence(&evidence, files, out)?;
    }
    if let Some(harm) = trace.harm() {
        writeln!(out, "harm: {}", escape(harm))?;
    }
    Ok(())
}

/// The text that follows a property's verdict and says what was not checked.
fn gaps_text(trace: &Trace, verdict: &PropertyVerdict) -> String {
    for gap in &verdict.gaps {
        if let Gap::UndecidedRun { run } = gap {
            return format!(": {gap}; --run {run} shows it");
        }
    }
    match verdict.in_words() {
        Known::Holds { but } if but.is_empty() || (is_log(trace) && trace.skipped_count == 0) => String::new(),
        Known::Holds { .. } if is_log(trace) => "; not checked: the skipped lines".to_owned(),
        Known::Holds { but } => format!("; not checked: {}", but.join("; ")),
        Known::Violated => String::new(),
        Known::NotChecked { because } => format!(": {because}"),
    }
}

/// Whether a property is unchecked only because ordinary logs never record the events that it needs.
fn is_beyond_logs(verdict: &PropertyVerdict) -> bool {
    let has_own_reason = |gap: &Gap| matches!(gap, Gap::Excepted | Gap::NothingToCheck { .. });
    let is_special = verdict.property == Property::ElectionSafety || verdict.gaps.iter().any(has_own_reason);
    matches!(verdict.in_words(), Known::NotChecked { .. }) && !is_special
}

fn write_failures(trace: &Trace, files: &[PathBuf], out: &mut impl Write) -> Result<(), Error> {
    match trace.failures.len() {
        0 => {}
        1 => writeln!(out, "the input itself records a failure:")?,
        count => writeln!(out, "the input itself records {count} failures:")?,
    }
    for failure in trace.failures.iter().take(LISTED_MAX) {
        let server = failure.server.map(|server| format!("{server}, ")).unwrap_or_default();
        writeln!(out, "  {server}{}", quote(files, failure.source, &failure.text, true))?;
    }
    if trace.failures.len() > LISTED_MAX {
        writeln!(out, "  --json lists all failures")?;
    }
    Ok(())
}

fn write_evidence(evidence: &Evidence<'_>, files: &[PathBuf], out: &mut impl Write) -> Result<(), Error> {
    let line = |source: &Source| escape(place(files, *source));
    writeln!(out, "line {}: {}", line(&evidence.source), escape(evidence.violation))?;
    writeln!(out, "see lines {}", evidence.related.iter().map(line).collect::<Vec<_>>().join(", "))?;
    if let Some(Cause { source, departure }) = &evidence.cause {
        writeln!(out, "likely cause, line {}: {departure}", line(source))?;
    }
    if let Some(risk) = evidence.risk {
        writeln!(out, "risk: {}", risk_text(risk))?;
    }
    if evidence.violation.property == Property::CommittedIsDurable {
        writeln!(out, "If the members were changing, check `configuration_from` in the header (docs/trace.md).")?;
    }
    match evidence.doubt {
        Some(Gap::SkippedLines) => {
            writeln!(out, "Lines were skipped. The missing events may be the cause of this violation.")?
        }
        Some(gap) => writeln!(out, "Missing events may be the cause of this violation: {gap}.")?,
        None => {}
    }
    Ok(())
}
