//! The table of leaders that `raft-sim check` prints, and the log lines that explain each change of leader.

use std::cmp::Reverse;
use std::io::{self, Write};
use std::path::PathBuf;

use raft_core::ServerId;
use raft_sim::trace::{
    ChangeCause, Ending, LeadershipTable, OneClock, Outage, Place, Quote, Reason, Relation, RoundedDuration, RowKind,
    Source, TableRow, Totals, Trace,
};
use serde_json::{Map, Value};

use crate::shared::output::{counted, escape};

/// The maximum number of leader changes that are explained without `--why`.
const EXPLAINED_MAX: usize = 10;
/// Without `--why`, each section below the table of leaderships quotes at most this many log lines.
const QUOTED_MAX: usize = 6;
/// The maximum number of the logs' most frequent warnings that are quoted above the table of leaderships.
const FREQUENT_MAX: usize = 5;
/// A shortened quote keeps this many characters at each end.
const END_CHARS: usize = 75;
const GAP: &str = " ... ";

pub(crate) struct Table<'a> {
    trace: &'a Trace,
    files: &'a [PathBuf],
    table: &'a LeadershipTable,
}

impl<'a> Table<'a> {
    pub(crate) const fn new(trace: &'a Trace, files: &'a [PathBuf], table: &'a LeadershipTable) -> Self {
        Self { trace, files, table }
    }

    /// Writes the table of leaderships, with a headline and the logs' warnings above it, and the reasons for leader
    /// changes below. Without `all_reasons`, only the changes with the longest outages are explained.
    pub(crate) fn write(&self, all_reasons: bool, out: &mut impl Write) -> io::Result<()> {
        writeln!(out, "{}", self.headline())?;
        if self.table.one_clock == OneClock::Ignored {
            writeln!(out, "--one-clock is ignored, because a lower term would be won after a higher one.")?;
        }
        let advice = if self.table.one_clock.is_contradicted() {
            "The terms show only that the clocks differ."
        } else {
            "If the clocks agree, pass --one-clock."
        };
        for &server in &self.table.unordered {
            let why = if self.table.unordered_by_clock.contains(&server) {
                &format!("no lines show how its clock compares. {advice}")
            } else {
                "it lacks the times to order it. Check it alone."
            };
            writeln!(out, "The log of {} is left out, because {why}", self.name(server))?;
        }
        if !self.table.rows.is_empty() {
            self.write_totals(out)?;
            if self.table.totals.is_some() && self.table.ending == Ending::NoLeader {
                writeln!(out, "These figures leave out the outage at the end.")?;
            }
            if let Some(server) = self.table.only_witness {
                writeln!(
                    out,
                    "This is only the view of {server}. If it was cut off, other servers may have had a leader."
                )?;
            }
            if self.table.has_unrelated_clocks {
                writeln!(out, "No lines show how all clocks compare, so some lengths are left out. {advice}")?;
            }
        }
        let LeadershipTable { warnings, about_leaders, .. } = self.table;
        let (frequent, rare) = warnings.quotes.split_at(warnings.quotes.len().min(FREQUENT_MAX));
        if !frequent.is_empty() {
            writeln!(out, "\nWarnings and errors ({}, the most frequent first)", counted(warnings.count, "line"))?;
            frequent.iter().try_for_each(|group| self.write_group(group, all_reasons, out))?;
        }
        if !self.table.rows.is_empty() {
            writeln!(out)?;
            self.write_rows(out)?;
            self.write_reasons(all_reasons, out)?;
        }
        // A single log line can explain an outage, so the rarest warnings are shown too.
        let mut rare = rare.to_vec();
        rare.sort_by_key(|group| (group.count, !group.is_error, Reverse(group.place.map(|place| place.position))));
        self.write_list("Rarer warnings and errors", warnings.count - lines_of(frequent), &rare, all_reasons, out)?;
        self.write_list("Not recognised", about_leaders.count, &about_leaders.quotes, all_reasons, out)?;
        writeln!(out)
    }

    fn write_list(&self, title: &str, count: u64, groups: &[Quote], all: bool, out: &mut impl Write) -> io::Result<()> {
        if count > 0 {
            writeln!(out, "\n{title} ({})", counted(count, "line"))?;
        }
        let mut shown: Vec<_> = groups.iter().take(if all { usize::MAX } else { QUOTED_MAX }).cloned().collect();
        shown.sort_by_key(|group| (Reverse(group.count), group.place.map_or(usize::MAX, |place| place.position)));
        shown.iter().try_for_each(|group| self.write_group(group, all, out))?;
        let hint = if shown.len() < groups.len() { "; --why shows more" } else { "" };
        match count - lines_of(&shown) {
            0 => Ok(()),
            rest => writeln!(out, "  and {}{hint}", counted(rest, "other line")),
        }
    }

    fn write_group(&self, group: &Quote, is_whole: bool, out: &mut impl Write) -> io::Result<()> {
        let count = counted(group.count, if group.is_error { "error" } else { "line" });
        let servers: Vec<_> = group.servers.iter().map(ToString::to_string).collect();
        let mut times: Vec<_> = group.place.into_iter().chain(group.last).map(|place| self.time(place)).collect();
        times.dedup();
        let like = match group.place {
            Some(first) if first.source != group.source => ", worded like",
            _ if group.count > 1 => ", for example",
            _ => "",
        };
        match group.place {
            Some(_) => writeln!(out, "  {count} of {}: {}{like}", servers.join(", "), times.join(" to "))?,
            None => writeln!(out, "  {count} without a known server or time{like}")?,
        }
        writeln!(out, "      {}", quote(self.files, group.source, &group.text, is_whole))
    }

    /// The timestamp of a log line, or its line number if it has no timestamp.
    fn time(&self, place @ Place { source, .. }: Place) -> String {
        match self.files {
            _ if self.trace.has_time(source) => self.trace.clock.text(place.line_time()),
            [_] => format!("line {}", source.line),
            files => quote(files, source, "", true),
        }
    }

    fn write_rows(&self, out: &mut impl Write) -> io::Result<()> {
        let time = self.trace.clock.zone().map_or_else(|| "time".to_owned(), |zone| format!("time ({zone})"));
        let time = if self.table.has_times { time } else { "line".to_owned() };
        let head = [time, "term".into(), "leader".into(), "cause".into(), "without a leader".into()];
        let lines: Vec<[String; 5]> =
            std::iter::once(head).chain(self.table.rows.iter().map(|row| self.cells(row))).collect();
        let width = |column: usize| lines.iter().map(|cells| cells[column].chars().count()).max().unwrap_or(0);
        let [times, terms, leaders, causes] = [0, 1, 2, 3].map(width);
        for [time, term, leader, cause, length] in &lines {
            let line = format!("{time:<times$}  {term:>terms$}  {leader:<leaders$}  {cause:<causes$}  {length}");
            writeln!(out, "{}", line.trim_end())?;
        }
        if lines.iter().any(|[_, _, leader, cause, _]| leader.ends_with(" *") || cause.ends_with(" *")) {
            writeln!(
                out,
                "* inferred: no line states this cause, or it rests on unconfirmed clocks; or only other servers name this leader"
            )?;
        }
        if self.table.rows.iter().any(|row| row.seen_by.is_some()) {
            writeln!(out, "seen by: if this server was cut off, the others may have had a leader")?;
        }
        if self.table.rows.iter().rev().skip(1).any(|row| row.kind == RowKind::UnnamedLeader) {
            writeln!(out, "after: no line shows a leader before the next row, so both rows may be one outage")?;
        }
        Ok(())
    }

    fn cells(&self, row: &TableRow) -> [String; 5] {
        let time = self.time(row.place);
        let term = row.term.map_or_else(|| "?".to_owned(), |term| term.to_string());
        let leader = marked(&row.leader.map_or_else(|| "?".to_owned(), |leader| self.name(leader)), row.inferred);
        let (time, term, leader) = match row.kind {
            RowKind::Elected => (time, term, leader),
            RowKind::Resumed => (time, term, format!("again {leader}")),
            RowKind::ElectedEarlier => (format!("before {time}"), term, leader),
            RowKind::UnnamedLeader => (format!("after {time}"), term, leader),
            RowKind::End => (time, "-".to_owned(), "none".to_owned()),
        };
        let (cause, length) =
            row.outage.as_ref().map(|outage| (cause(outage), length(row, outage))).unwrap_or_default();
        [time, term, leader, cause, length]
    }

    fn name(&self, server: ServerId) -> String {
        let name = self.trace.names.get(server.0 as usize - 1).filter(|name| **name != server.0.to_string());
        match self.trace.familiar_name(server).or(name) {
            Some(id) if id.bytes().all(|sign| sign.is_ascii_digit()) => format!("{server} (id {id})"),
            Some(name) => format!("{server} {}", escape(name)),
            None => server.to_string(),
        }
    }

    /// One sentence on who leads at the end of the log.
    fn headline(&self) -> String {
        let input = if self.trace.statements.is_empty() { "trace" } else { "log" };
        match (self.table.ending, self.table.rows.last()) {
            (Ending::Shutdown, _) => format!("The {input} ends with a shutdown of every server in it."),
            (Ending::NoLeader, Some(row)) => {
                let since = format!("since {} or earlier", self.time(row.place));
                match row.seen_by.or(self.table.only_witness) {
                    Some(server) => format!("At the end of its log, {server} has no leader, {since}."),
                    None => format!("The {input} ends without a leader, {since}."),
                }
            }
            (Ending::Leader, Some(&TableRow { leader: Some(leader), .. })) => {
                format!("The last known leader is {}.", self.name(leader))
            }
            (_, Some(row)) => format!("No leader is known after {}.", self.time(row.place)),
            (_, None) => "No leader was recognised, and no time without one.".to_owned(),
        }
    }

    fn write_totals(&self, out: &mut impl Write) -> io::Result<()> {
        if !self.table.has_times {
            return writeln!(out, "The lines have no times, so no length is known.");
        }
        let Some(Totals { changes, length, length_max, longest_row, is_longest_certain, .. }) = &self.table.totals
        else {
            return Ok(());
        };
        let row = &self.table.rows[*longest_row];
        let (total, longest) = (range(length.as_ref(), length_max.as_ref()), range_of(row));
        let when = format!("{} {}", if row.leader.is_some() { "before" } else { "from" }, self.time(row.place));
        if *changes == 1 && row.seen_by.is_none() {
            return writeln!(out, "One outage took {longest}, {when}.");
        }
        if length.is_some() || length_max.is_some() {
            write!(out, "The outages below took {total} in total. ")?;
            if self.table.rows.iter().any(|row| row.seen_by.is_some()) {
                writeln!(out, "That leaves out those marked \"seen by\".")?;
            }
        }
        let witness = row.seen_by.map_or_else(String::new, |server| format!(", seen by {server}"));
        if *is_longest_certain {
            writeln!(out, "The longest took {longest}, {when}{witness}.")
        } else {
            writeln!(out, "Possibly the longest: {longest}, {when}{witness}.")
        }
    }

    fn write_reasons(&self, all: bool, out: &mut impl Write) -> io::Result<()> {
        let has_reasons =
            |&number: &usize| self.table.rows[number].outage.as_ref().is_some_and(|outage| !outage.reasons.is_empty());
        let mut chosen: Vec<usize> = (0..self.table.rows.len()).filter(has_reasons).collect();
        let total = chosen.len();
        if !all {
            let weight = |row: &TableRow| (row.kind == RowKind::End, row.weight_us());
            chosen.sort_by_key(|&number| Reverse((weight(&self.table.rows[number]), number)));
            chosen.truncate(EXPLAINED_MAX);
            chosen.sort_unstable();
        }
        match chosen.len() {
            0 => {}
            shown if shown == total => writeln!(out, "\nWhy")?,
            shown => writeln!(out, "\nWhy (the {shown} longest of {total} changes; --why shows all)")?,
        }
        for row in chosen.into_iter().map(|number| &self.table.rows[number]) {
            let [time, term, leader, cause, _] = self.cells(row);
            let title =
                if row.kind == RowKind::End { "no leader".to_owned() } else { format!("term {term}, {leader}") };
            writeln!(out, "{time}, {title}: {cause}")?;
            let mut reasons: Vec<&Reason> = row.outage.iter().flat_map(|outage| &outage.reasons).collect();
            reasons.sort_by_key(|reason| (reason.place.line_time(), reason.place.position));
            for reason in reasons {
                writeln!(out, "  {}", self.describe(reason))?;
                writeln!(out, "      {}", quote(self.files, reason.place.source, &reason.text, all))?;
            }
        }
        Ok(())
    }

    fn describe(&self, reason: &Reason) -> String {
        let sentence = reason.kind.sentence(reason.server, reason.other);
        format!("{} {sentence}{}", self.time(reason.place), repeats(reason.count.into()))
    }
}

fn lines_of(groups: &[Quote]) -> u64 {
    groups.iter().map(|group| group.count).sum()
}

fn repeats(count: u64) -> String {
    if count > 1 { format!(" (the first of at least {count} such lines)") } else { String::new() }
}

fn length(row: &TableRow, outage: &Outage) -> String {
    let text = range_of(row) + &row.seen_by.map(|server| format!(", seen by {server}")).unwrap_or_default();
    match outage.failed_elections {
        0 => text,
        1 => format!("{text}, 1 failed election"),
        count => format!("{text}, {count} failed elections"),
    }
}

fn range_of(row: &TableRow) -> String {
    range(row.length.as_ref(), row.length_max.as_ref())
}

fn range(length: Option<&RoundedDuration>, length_max: Option<&RoundedDuration>) -> String {
    match (length, length_max) {
        (Some(length), Some(length_max)) => format!("{} to {}", length.text, length_max.text),
        _ => length.or(length_max).map_or_else(|| "?".to_owned(), duration),
    }
}

fn duration(RoundedDuration { relation, text, .. }: &RoundedDuration) -> String {
    match relation {
        Relation::About => text.clone(),
        Relation::Under => format!("under {text}"),
        Relation::AtLeast => format!("at least {text}"),
        Relation::AtMost => format!("at most {text}"),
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
        ChangeCause::Removed => "left the cluster",
        _ => return "unknown".to_owned(),
    };
    marked(name, outage.cause_inferred)
}

/// Formats a log line as `file:line: text`, escaped. A long line is cut in the middle, as errors end with their cause.
pub(crate) fn quote(files: &[PathBuf], source: Source, text: &str, is_whole: bool) -> String {
    let mut shown = message_of_json(text).unwrap_or_else(|| message(text).to_owned()).replace('\t', " ");
    let starts: Vec<usize> = shown.char_indices().map(|(at, _)| at).collect();
    if !is_whole && starts.len() > 2 * END_CHARS + GAP.len() {
        shown.replace_range(starts[END_CHARS]..starts[starts.len() - END_CHARS], GAP);
    }
    let colon = if shown.is_empty() { "" } else { ": " };
    escape(format_args!("{}:{}{colon}{shown}", files[source.file as usize].display(), source.line))
}

/// Formats a JSON log line as its message, followed by its other fields as `name=value`.
fn message_of_json(line: &str) -> Option<String> {
    const ROUTINE: [&str; 8] =
        ["ts", "timestamp", "level", "caller", "logger", "module", "stacktrace", "local-member-id"];
    let mut fields: Map<String, Value> = serde_json::from_str(line).ok()?;
    let plain = |value: Value| if let Value::String(text) = value { text } else { value.to_string() };
    let message = plain(fields.remove("msg").or_else(|| fields.remove("@message"))?);
    // The `error` field goes last, so that it survives when the quote is shortened.
    let error = fields.remove_entry("error");
    let values = fields.into_iter().chain(error).filter(|(name, _)| !ROUTINE.contains(&name.trim_start_matches('@')));
    Some(values.fold(message, |text, (name, value)| format!("{text} {name}={}", plain(value))))
}

/// Removes the timestamp and the level from the start of a log line.
fn message(line: &str) -> &str {
    let is_time = |word: &str| word.contains([':', '/', '-']) && !word.contains(|it: char| it.is_lowercase());
    let is_mark = |word: &str| word.len() == 1 && word.parse::<u8>().is_err();
    let is_prefix = |word: &str| {
        let is_in_brackets = word.starts_with('[') && word.ends_with(']');
        is_time(word) || is_in_brackets || is_mark(word) || ["UTC", "GMT"].contains(&word)
    };
    let mut rest = line.trim_start();
    while let Some((_, after)) = rest.split_once(char::is_whitespace).filter(|(word, _)| is_prefix(word)) {
        rest = after.trim_start();
    }
    rest
}
