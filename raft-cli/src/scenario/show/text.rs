//! Writes a run as a text diagram, with one column per server and time running down.

use std::io::Write;

use raft_core::{RoleName, ServerId, Time};

use super::diagram::{Diagram, End, Item, Row, Status};
use crate::scenario::run::milliseconds;
use crate::shared::error::Error;

/// The distance between two columns in characters, which leaves room for an arrow.
const WIDE: usize = 8;
/// The distance between two columns if there are more than `MANY` servers.
const NARROW: usize = 4;
/// The largest cluster that gets wide columns.
const MANY: u32 = 12;
/// The width of the time column.
const TIME: usize = 12;

pub(super) fn draw(diagram: &Diagram, out: &mut impl Write) -> Result<(), Error> {
    let mut statuses = diagram.statuses.clone();
    let apart = if diagram.servers > MANY { NARROW } else { WIDE };
    writeln!(out, "{}", legend())?;
    let names = (1..=diagram.servers).map(|server| format!("{:<apart$}", ServerId(server).to_string()));
    writeln!(out, "{:>TIME$}  {}", "ms", names.collect::<String>().trim_end())?;
    let mut before = None;
    for Row { at, what } in &diagram.rows {
        let lanes = lanes(what, &statuses, apart);
        let text = text(what, *at);
        // Print the time only if it differs from the previous row's time.
        let time = if before == Some(*at) { String::new() } else { milliseconds(at.0) };
        writeln!(out, "{time:>TIME$}  {lanes}  {text}")?;
        if let &Item::At { server, now: Some(now), .. } = what {
            statuses[server.0 as usize - 1] = now;
        }
        before = Some(*at);
    }
    Ok(())
}

fn legend() -> String {
    let roles = [RoleName::Follower, RoleName::PreCandidate, RoleName::Candidate, RoleName::Leader];
    let names = ["follower", "pre-candidate", "candidate", "leader"];
    let lanes = roles.into_iter().zip(names).map(|(role, name)| format!("{} {name}", lane(Status::Is(role))));
    let lanes = lanes.collect::<Vec<_>>().join("  ");
    format!("{lanes}  {} crashed  \u{25cf} decides  x lost  # blocked", lane(Status::Crashed))
}

const fn lane(status: Status) -> char {
    match status {
        Status::NotThere => ' ',
        Status::Crashed => '\u{b7}',
        Status::Is(RoleName::Follower) => '\u{2502}',
        Status::Is(RoleName::PreCandidate) => '\u{2506}',
        Status::Is(RoleName::Candidate) => '\u{250a}',
        Status::Is(RoleName::Leader) => '\u{2503}',
    }
}

/// Draws one row: each server's column, and the arrow or symbol of the event.
fn lanes(what: &Item, statuses: &[Status], apart: usize) -> String {
    let mut row = vec![' '; statuses.len() * apart];
    for (server, &status) in statuses.iter().enumerate() {
        row[server * apart] = lane(status);
    }
    let place = |server: ServerId| (server.0 as usize - 1) * apart;
    match *what {
        Item::Message { label, end, .. } => {
            let (from, to) = (place(label.from), place(label.to));
            let (left, right) = (from.min(to), from.max(to));
            for (at, character) in row.iter_mut().enumerate().take(right).skip(left + 1) {
                *character = if at % apart == 0 { '\u{253c}' } else { '\u{2500}' };
            }
            let arrow = if from < to { right - 1 } else { left + 1 };
            row[arrow] = match end {
                End::Arrived if from < to => '>',
                End::Arrived => '<',
                End::Lost => 'x',
                End::Blocked => '#',
            };
        }
        Item::At { server, now, .. } => {
            row[place(server)] = if now == Some(Status::Crashed) { 'X' } else { '\u{25cf}' };
        }
        Item::Input { .. } | Item::Global { .. } => {}
    }
    row.into_iter().collect()
}

fn text(what: &Item, at: Time) -> String {
    match what {
        Item::Message { label, sent_at, end } => {
            let how = match end {
                End::Arrived => "",
                End::Lost => ", lost",
                End::Blocked => ", blocked",
            };
            let took = sent_at.map(|sent| format!(" after {} ms", milliseconds(at.since(sent)))).unwrap_or_default();
            format!(
                "{} #{} from {} to {}, term {}{how}{took}",
                label.name, label.message, label.from, label.to, label.term
            )
        }
        Item::At { server, text, .. } => format!("{server} {text}"),
        Item::Input { heading, text } => format!("{heading}: {text}"),
        Item::Global { text } => text.clone(),
    }
}
