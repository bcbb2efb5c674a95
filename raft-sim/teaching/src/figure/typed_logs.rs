//! Turns the attribute `logs` into an initial state.

use raft_core::ServerId;
use raft_sim_world::format::value::FieldError;
use raft_sim_world::{Initial, InitialEntry, InitialRole, InitialRun, InitialServer};

use super::mistake::{Expected, Mistake};
use super::names::Names;
use super::spelling::{COLONS, any_of, has_sign, slice};
use crate::solve::{Row, parse_plain_rows};

pub(super) fn initial(text: &str, names: &Names) -> Result<Initial, Mistake> {
    let rows = rows(text, names)?;
    let servers = (1..).zip(&rows).map(|(id, row)| server(ServerId(id), row)).collect::<Result<_, _>>()?;
    Ok(Initial { servers, ..Initial::default() })
}

/// The mistake of the row that an error of the initial state is about.
pub(super) fn mistake_in_row(text: &str, names: &Names, error: &FieldError) -> Option<Mistake> {
    let at: usize = error.field.strip_prefix("initial.servers[")?.split(']').next()?.parse().ok()?;
    let (rows, number) = (rows(text, names).ok()?, at as u32 + 1);
    let found = format!("{}: {}", names.of(number), rows.get(at)?);
    // Rows with names can come in any order.
    let is_its_row = |line: &str| {
        Names::default()
            .numbered_at_start(line.trim())
            .is_some_and(|(server, rest)| server.0 == number && rest.starts_with(any_of(COLONS)))
    };
    let by_name = numbered(text, names).lines().position(is_its_row);
    let line = by_name.unwrap_or(if text.lines().count() == rows.len() { at } else { 0 });
    // That error speaks of one entry, and this mistake of a row.
    let is_about_order = error.expected.ends_with("never decrease");
    let need = if is_about_order { "terms from 1 that never decrease along a row" } else { &error.expected };
    Some(Mistake::new("logs", &found, Expected::PossibleLogs, need).in_line(line as u32 + 1))
}

fn rows(text: &str, names: &Names) -> Result<Vec<Row>, Mistake> {
    let rows = parse_plain_rows(&numbered(text, names)).map_err(|error| {
        // The reason names no line: in a block, the rows' lines have other numbers.
        let text = error.to_string();
        let reason = text.strip_prefix(&format!("line {}: ", error.line)).unwrap_or(&text);
        Mistake::new("logs", &error.found, Expected::Valid, reason).in_line(error.line)
    })?;
    match rows.iter().find_map(|row| row.label.as_ref()).zip(names.count()) {
        Some((label, servers)) => Err(names.unknown("logs", label, servers)),
        None => Ok(rows),
    }
}

/// The text with `S1`, `S2` and so on for the names of its rows.
fn numbered(mut text: &str, names: &Names) -> String {
    let (mut result, mut starts_row, mut starts_word) = (String::new(), true, true);
    while let Some(sign) = text.chars().next() {
        // Elsewhere, a name such as `2` or `leader` is part of the log.
        let is_title = |rest: &str| rest.starts_with(any_of(COLONS)) || (starts_row && !sign.is_ascii_digit());
        if let Some((server, rest)) = names.named_at_start(text).filter(|(_, rest)| starts_word && is_title(rest)) {
            result.push_str(&server.to_string());
            text = rest;
        } else {
            result.push(sign);
            text = slice(text, sign.len_utf8()..);
        }
        starts_row = has_sign("/\n", sign) || (starts_row && sign.is_whitespace());
        starts_word = !sign.is_ascii_alphanumeric();
    }
    result
}

fn server(server: ServerId, row: &Row) -> Result<InitialServer, Mistake> {
    let terms = row.log.as_deref().ok_or_else(|| Mistake::new("logs", "?", Expected::Like, "1 1 2 / 1 / -"))?;
    let run =
        |same: &[u32]| InitialRun { term: same[0].into(), entries: vec![InitialEntry::Nothing(same.len() as u32)] };
    Ok(InitialServer {
        server,
        term: row.term.map(u64::from),
        log: terms.chunk_by(|one, next| one == next).map(run).collect(),
        commit_index: (row.commit > 0).then_some(row.commit.into()),
        role: if row.leader && !row.down { InitialRole::Leader } else { InitialRole::Follower },
        down: row.down,
        ..InitialServer::default()
    })
}
