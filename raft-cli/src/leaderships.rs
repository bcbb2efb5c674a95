//! The table of leaderships that `raft-sim check` prints, and the lines that explain each change.

use std::cmp::Reverse;
use std::io::{self, Write};
use std::path::PathBuf;

use raft_core::{ServerId, Time};
use raft_sim::trace::{ChangeCause, Leadership, Leaderships, Outage, Reason, ReasonKind, Source, Trace};
use serde_json::{Map, Value};

use crate::output::escape;

/// The number of changes that are explained without `--why`.
const EXPLAINED_MAX: usize = 10;
const TEXT_CHARS_MAX: usize = 150;
const SECOND_US: u64 = 1_000_000;

/// A line of the table.
#[derive(Clone, Copy)]
enum Row<'a> {
    Leader(&'a Leadership),
    UnnamedLeader(&'a Outage),
    End(&'a Outage),
}

impl<'a> Row<'a> {
    const fn outage(self) -> Option<&'a Outage> {
        match self {
            Self::Leader(row) => row.before.as_ref(),
            Self::UnnamedLeader(outage) | Self::End(outage) => Some(outage),
        }
    }

    const fn at(self) -> Time {
        match self {
            Self::Leader(row) => row.start.at_us,
            Self::UnnamedLeader(outage) => Time(outage.start.at_us.0 + outage.duration_us),
            Self::End(outage) => outage.start.at_us,
        }
    }

    /// Whether the lines show the start and the end of its outage.
    const fn is_measured(self) -> bool {
        matches!(
            self,
            Self::Leader(Leadership { began_earlier: false, before: Some(Outage { start_unknown: false, .. }), .. })
        )
    }
}

pub(crate) struct Table<'a> {
    trace: &'a Trace,
    files: &'a [PathBuf],
    rows: Vec<Row<'a>>,
    ends_with_shutdown: bool,
}

impl<'a> Table<'a> {
    pub(crate) fn new(trace: &'a Trace, table: &'a Leaderships, files: &'a [PathBuf]) -> Self {
        let unnamed = table.before_unnamed_leaders.iter().map(Row::UnnamedLeader);
        let mut rows: Vec<Row<'a>> = unnamed.chain(table.rows.iter().map(Row::Leader)).collect();
        rows.sort_by_key(|row| row.at());
        rows.extend(table.ends_without_leader.iter().map(Row::End));
        Self { trace, files, rows, ends_with_shutdown: table.ends_with_shutdown }
    }

    /// Writes the table and the reasons: those of all changes, or only those of the longest outages.
    pub(crate) fn write(&self, all_reasons: bool, out: &mut impl Write) -> io::Result<()> {
        if self.rows.is_empty() {
            return writeln!(out, "No line shows a leader or a time without one.\n");
        }
        self.write_rows(out)?;
        self.write_summary(out)?;
        self.write_reasons(all_reasons, out)?;
        writeln!(out)
    }

    fn write_rows(&self, out: &mut impl Write) -> io::Result<()> {
        let time = self.trace.clock.zone().map_or_else(|| "time".to_owned(), |zone| format!("time ({zone})"));
        let head = [time, "term".into(), "leader".into(), "cause".into(), "without a leader".into()];
        let lines: Vec<[String; 5]> =
            std::iter::once(head).chain(self.rows.iter().map(|&row| self.cells(row))).collect();
        let width = |column: usize| lines.iter().map(|cells| cells[column].chars().count()).max().unwrap_or(0);
        let [times, terms, leaders, causes] = [0, 1, 2, 3].map(width);
        for [time, term, leader, cause, length] in &lines {
            let line = format!("{time:<times$}  {term:>terms$}  {leader:<leaders$}  {cause:<causes$}  {length}");
            writeln!(out, "{}", line.trim_end())?;
        }
        if lines.iter().any(|[_, _, leader, cause, _]| leader.ends_with(" *") || cause.ends_with(" *")) {
            writeln!(out, "* inferred: no line states this cause, or only other servers name this leader")?;
        }
        Ok(())
    }

    fn cells(&self, row: Row<'_>) -> [String; 5] {
        let time = self.trace.clock.text(row.at());
        let (time, term, leader) = match row {
            Row::Leader(row) => (
                if row.began_earlier { format!("before {time}") } else { time },
                row.term.map_or_else(|| "?".to_owned(), |term| term.to_string()),
                marked(&self.name(row.leader), row.inferred),
            ),
            Row::UnnamedLeader(_) => (format!("after {time}"), "?".to_owned(), marked("?", true)),
            Row::End(_) => (time, "-".to_owned(), "none".to_owned()),
        };
        let (cause, length) = row.outage().map(|outage| (cause(outage), self.length(row, outage))).unwrap_or_default();
        [time, term, leader, cause, length]
    }

    fn name(&self, server: ServerId) -> String {
        let name = self.trace.names.get(server.0 as usize - 1).filter(|name| **name != server.0.to_string());
        name.map_or_else(|| server.to_string(), |name| format!("{server} {}", escape(name)))
    }

    fn length(&self, row: Row<'_>, outage: &Outage) -> String {
        let duration = self.duration(outage.duration_us);
        let mut text = match row {
            Row::Leader(_) if row.is_measured() => duration,
            Row::Leader(_) | Row::UnnamedLeader(_) => "?".to_owned(),
            Row::End(_) => format!("{duration} until the last line"),
        };
        if let Some(at_most_us) = outage.at_most_us {
            // Both ends of a span in whole seconds are rounded down.
            let margin_us = if self.has_whole_seconds() { SECOND_US } else { 0 };
            text += &format!(" (at most {})", self.duration(at_most_us + margin_us));
        }
        match outage.failed_elections {
            0 => text,
            1 => format!("{text}, 1 failed election"),
            count => format!("{text}, {count} failed elections"),
        }
    }

    const fn has_whole_seconds(&self) -> bool {
        self.trace.clock.resolution_us >= SECOND_US
    }

    fn duration(&self, us: u64) -> String {
        let seconds = us / SECOND_US;
        match seconds {
            0 if self.has_whole_seconds() => "under 1 s".to_owned(),
            0 if us < 1_000 => "under 1 ms".to_owned(),
            0 => format!("{} ms", us / 1_000),
            1..60 if self.has_whole_seconds() => format!("{seconds} s"),
            1..60 => format!("{seconds}.{} s", us % SECOND_US / 100_000),
            60..3_600 => format!("{} min {} s", seconds / 60, seconds % 60),
            _ => format!("{} h {} min", seconds / 3_600, seconds / 60 % 60),
        }
    }

    fn write_summary(&self, out: &mut impl Write) -> io::Result<()> {
        let measured = self.rows.iter().filter(|row| row.is_measured()).filter_map(|row| row.outage());
        let changes: Vec<&Outage> = measured.filter(|outage| outage.cause != ChangeCause::Start).collect();
        if let Some(longest) = changes.iter().max_by_key(|outage| outage.duration_us).filter(|_| changes.len() > 1) {
            let total = self.duration(changes.iter().map(|outage| outage.duration_us).sum());
            let (length, since) = (self.duration(longest.duration_us), self.trace.clock.text(longest.start.at_us));
            writeln!(out, "{} changes took {total} in total. The longest took {length}, from {since}.", changes.len())?;
        }
        let input = if self.trace.statements.is_empty() { "trace" } else { "log" };
        match self.rows.last() {
            Some(Row::End(_)) if self.ends_with_shutdown => {
                writeln!(out, "The {input} ends without a leader, after an orderly shutdown of every server in it.")
            }
            Some(Row::End(outage)) => {
                writeln!(out, "The {input} ends without a leader, since {}.", self.trace.clock.text(outage.start.at_us))
            }
            Some(Row::Leader(row)) => writeln!(out, "The last known leader is {}.", self.name(row.leader)),
            _ => writeln!(out, "No line names the last leader."),
        }
    }

    fn write_reasons(&self, all: bool, out: &mut impl Write) -> io::Result<()> {
        let has_reasons = |&number: &usize| self.rows[number].outage().is_some_and(|outage| !outage.reasons.is_empty());
        let mut chosen: Vec<usize> = (0..self.rows.len()).filter(has_reasons).collect();
        let total = chosen.len();
        if !all {
            let weight = |row: Row<'_>| (matches!(row, Row::End(_)), row.outage().map(|outage| outage.duration_us));
            chosen.sort_by_key(|&number| Reverse((weight(self.rows[number]), number)));
            chosen.truncate(EXPLAINED_MAX);
            chosen.sort_unstable();
        }
        match chosen.len() {
            0 => {}
            shown if shown == total => writeln!(out, "\nWhy")?,
            shown => writeln!(out, "\nWhy (the {shown} longest of {total} changes; --why shows all)")?,
        }
        for row in chosen.into_iter().map(|number| self.rows[number]) {
            let [time, term, leader, cause, _] = self.cells(row);
            let title = if let Row::End(_) = row { "no leader".to_owned() } else { format!("term {term}, {leader}") };
            writeln!(out, "{time}, {title}: {cause}")?;
            for reason in row.outage().iter().flat_map(|outage| &outage.reasons) {
                writeln!(out, "  {}", self.describe(reason))?;
                writeln!(out, "      {}", quote(self.files, reason.place.source, &reason.text))?;
            }
        }
        Ok(())
    }

    fn describe(&self, reason: &Reason) -> String {
        let other = |word: &str| reason.other.map(|other| format!(" {word} {other}")).unwrap_or_default();
        let what = match reason.kind {
            ReasonKind::Timeout => "no longer hears from a leader".to_owned(),
            ReasonKind::Transfer => format!("takes part in a leadership transfer{}", other("with")),
            ReasonKind::LostQuorum => "steps down without a majority".to_owned(),
            ReasonKind::HigherTerm => format!("sees a higher term{}", other("from")),
            ReasonKind::SlowDisk => "has a slow disk".to_owned(),
            ReasonKind::FailedContact => format!("has a failed contact{}", other("with")),
            ReasonKind::LateHeartbeat => format!("sends a late heartbeat{}", other("to")),
            ReasonKind::Overload => "is overloaded".to_owned(),
            ReasonKind::Removed => format!("reports the removal of {}", reason.other.unwrap_or(reason.server)),
            ReasonKind::Stopped => "stops".to_owned(),
            ReasonKind::Panicked => "panics".to_owned(),
            ReasonKind::Restarted => "starts again".to_owned(),
            ReasonKind::LastLine => "writes its last line before the change".to_owned(),
            _ => "writes".to_owned(),
        };
        let count =
            if reason.count > 1 { format!(" (the first of {} such lines)", reason.count) } else { String::new() };
        format!("{} {} {what}{count}", self.trace.clock.text(reason.place.at_us), reason.server)
    }
}

fn marked(text: &str, inferred: bool) -> String {
    if inferred { format!("{text} *") } else { text.to_owned() }
}

fn cause(outage: &Outage) -> String {
    let name = match outage.cause {
        ChangeCause::Start => "start",
        ChangeCause::Timeout => "timeout",
        ChangeCause::Transfer => "transfer",
        ChangeCause::LostQuorum => "lost quorum",
        ChangeCause::HigherTerm => "higher term",
        ChangeCause::Restart => "stop or restart",
        _ => return "unknown".to_owned(),
    };
    marked(name, outage.cause_inferred)
}

/// A line as `file:line: text`, shortened and escaped.
pub(crate) fn quote(files: &[PathBuf], source: Source, text: &str) -> String {
    let message = message_of_json(text).unwrap_or_else(|| message(text).to_owned());
    let end = message.char_indices().nth(TEXT_CHARS_MAX).map_or(message.len(), |(end, _)| end);
    let (shown, rest) = (message[..end].replace('\t', " "), if end < message.len() { "..." } else { "" });
    let colon = if shown.is_empty() { "" } else { ": " };
    escape(format_args!("{}:{}{colon}{shown}{rest}", files[source.file as usize].display(), source.line))
}

/// The message of a line of JSON, followed by its values as `name=value`.
fn message_of_json(line: &str) -> Option<String> {
    const ROUTINE: [&str; 8] =
        ["ts", "timestamp", "level", "caller", "logger", "module", "stacktrace", "local-member-id"];
    let mut fields: Map<String, Value> = serde_json::from_str(line).ok()?;
    let plain = |value: Value| if let Value::String(text) = value { text } else { value.to_string() };
    let message = plain(fields.remove("msg").or_else(|| fields.remove("@message"))?);
    let values = fields.into_iter().filter(|(name, _)| !ROUTINE.contains(&name.trim_start_matches('@')));
    Some(values.fold(message, |text, (name, value)| format!("{text} {name}={}", plain(value))))
}

/// A line from its message on, without the time and the level before it.
fn message(line: &str) -> &str {
    let is_time = |word: &str| word.contains([':', '/', '-']) && !word.contains(|it: char| it.is_lowercase());
    let is_prefix = |word: &str| is_time(word) || word.starts_with('[') && word.ends_with(']') || word.len() == 1;
    let mut rest = line.trim_start();
    while let Some((_, after)) = rest.split_once(char::is_whitespace).filter(|(word, _)| is_prefix(word)) {
        rest = after.trim_start();
    }
    rest
}
