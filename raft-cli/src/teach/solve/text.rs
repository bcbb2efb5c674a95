//! Formats the answer of `raft-sim solve` as text.

use std::io::{self, Write};

use raft_core::ServerId;
use raft_sim::solve::{Answer, Cell, Doubt, Impossibility, Reading, Row};

pub(super) fn names(servers: &[ServerId]) -> String {
    if servers.is_empty() {
        return "none".into();
    }
    servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", ")
}

pub(super) fn verdict(answer: &Answer) -> String {
    let last_term = answer.history.iter().flatten().last().map_or(0, |last| last.term);
    match (&answer.reason, answer.possible) {
        (Some(reason), _) if answer.due_to_terms => {
            format!("Impossible. {reason} With other current terms, the logs are possible.")
        }
        (Some(reason), _) => format!("Impossible. {reason}"),
        (None, None) => "Undecided. The search found neither a history nor a proof within its limits.".into(),
        _ if answer.needs_later_term => format!("Possible, but only with a leader in a later term, here {last_term}."),
        _ => "Possible.".into(),
    }
}

/// The user's label for a server's log, if it ends in a digit. Such a label replaces the id: `S1 (S0)` would confuse.
fn numbered_label(row: &Row) -> Option<&str> {
    row.label.as_deref().filter(|label| label.ends_with(|sign: char| sign.is_ascii_digit()))
}

fn title(server: ServerId, row: &Row) -> String {
    match (numbered_label(row), &row.label) {
        (Some(label), _) => format!("{label}:"),
        (None, Some(label)) => format!("{server} ({label})"),
        (None, None) => server.to_string(),
    }
}

/// Replaces the server ids `S1` to `S9` in `sentences` by the labels that the user gave to those servers' logs.
pub(super) fn with_labels(rows: &[Row], sentences: &str) -> String {
    let label = |after: &str| rows.get(after.get(..1)?.parse::<usize>().ok()?.checked_sub(1)?)?.label.as_deref();
    let mut parts = sentences.split('S');
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |text, after| match label(after) {
        Some(label) => text + label + &after[1..],
        None => text + "S" + after,
    })
}

/// Writes the logs as a grid. Each entry is marked as certain to survive (`c`), open (`o`) or certain to be lost (`d`).
/// If Raft cannot produce the logs, `!` marks the entries that show this.
pub(super) fn write_grid(rows: &[Row], answer: &Answer, out: &mut impl Write) -> io::Result<()> {
    let logs = || rows.iter().filter_map(|row| row.log.as_ref());
    let longest = logs().map(Vec::len).max().unwrap_or(0);
    let width = logs().flatten().copied().fold(longest as u32, u32::max).to_string().len() + 1;
    let titles: Vec<String> = (1..).zip(rows).map(|(number, row)| title(ServerId(number), row)).collect();
    let margin = titles.iter().map(|title| title.chars().count() + 1).fold("index".len(), usize::max);
    let indexes: String = (1..=longest).map(|index| format!("{index:>width$} ")).collect();
    writeln!(out, "{}", format!("{:margin$}{indexes}", "index").trim_end())?;
    for (at, row) in rows.iter().enumerate() {
        let server = ServerId(at as u32 + 1);
        let blame = |index| if answer.cells.contains(&Cell { server, index }) { "!" } else { " " };
        let mark = |index| answer.fates.as_ref().map_or(blame(index), |fates| &fates[at][index - 1..index]);
        let entry = |(index, term): (usize, &u32)| format!("{term:>width$}{}", mark(index));
        let entries: String = match row.log.as_deref() {
            None => format!("{:>width$}", "?"),
            Some([]) => format!("{:>width$}", "-"),
            Some(log) => (1..).zip(log).map(entry).collect(),
        };
        let notes = Row { log: None, ..row.clone() }.to_string().replace('?', "");
        let line =
            format!("{:margin$}{entries:<all$}{notes}", titles[at].clone() + blame(0), all = longest * (width + 1));
        writeln!(out, "{}", line.trim_end())?;
    }
    Ok(())
}

pub(super) fn write(rows: &[Row], answer: &Answer, out: &mut impl Write) -> io::Result<()> {
    write_grid(rows, answer, out)?;
    if answer.fates.is_some() {
        writeln!(out, "c: certain to survive, o: open, d: doomed")?;
    }
    let mut sentences = Vec::new();
    write_sentences(rows, answer, &mut sentences)?;
    out.write_all(with_labels(rows, &String::from_utf8_lossy(&sentences)).as_bytes())
}

fn write_sentences(rows: &[Row], answer: &Answer, out: &mut impl Write) -> io::Result<()> {
    use Impossibility::{Branches, TooFew, Votes};
    writeln!(out, "\n{}", verdict(answer))?;
    // Lectures often show only a leader and one follower, so explain how to add the other servers.
    if rows.len() < 3 && matches!(answer.reason, Some(TooFew { .. } | Branches { .. } | Votes { .. })) {
        writeln!(out, "The rows count as the whole cluster. Add a row `?` for each other server.")?;
    }
    if let Some(history) = answer.history.as_ref().filter(|history| !history.is_empty()) {
        writeln!(out, "\nOne history:")?;
        history.iter().try_for_each(|step| writeln!(out, "  {step}"))?;
    }
    if let Some(winners) = &answer.winners {
        writeln!(out, "\nCan win the next election: {}", names(winners))?;
        ballots(answer).try_for_each(|ballot| writeln!(out, "  {ballot}"))?;
    }
    Ok(())
}

/// One line per candidate, with the servers that vote for it, and the reasons why the others refuse.
pub(super) fn ballots(answer: &Answer) -> impl Iterator<Item = String> {
    answer.ballots.iter().map(|ballot| {
        let wins = answer.winners.iter().flatten().any(|&winner| winner == ballot.server);
        let result = if wins { "wins with" } else { "gets only" };
        let mut clauses = vec![format!("{} {result} {}", ballot.server, names(&ballot.granted))];
        for (why, refusing) in [("higher last term", &ballot.later_term), ("longer log", &ballot.longer_log)] {
            if !refusing.is_empty() {
                clauses.push(format!("{why}: {}", names(refusing)));
            }
        }
        clauses.join("; ")
    })
}

/// Describes an ambiguity in the input, and lists the possible readings.
pub(super) fn choices(doubt: &Doubt, readings: &[Reading]) -> String {
    let numbered: String = (1..).zip(readings).map(|(number, one)| format!("\n\nReading {number}: {one}")).collect();
    format!("{doubt}{numbered}").replace('\t', " ")
}
