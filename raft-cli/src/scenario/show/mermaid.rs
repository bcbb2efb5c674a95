//! Writes a run as a Mermaid sequence diagram.

use std::collections::BTreeSet;
use std::io::Write;

use raft_core::ServerId;

use super::sequence::{Lane, Row, Shape, without_lone_replies};
use crate::scenario::run::milliseconds;
use crate::shared::error::Error;
use crate::shared::output::note;

/// Mermaid's default `maxTextSize`, in UTF-16 code units. It refuses longer diagrams.
const LENGTH_MAX: usize = 50_000;
/// Space reserved for the note about omitted rows.
const OMISSION_NOTE_LENGTH_MAX: usize = 100;

/// Writes the diagram. If it is too long for Mermaid, writes the latest rows and says how many are omitted.
pub(super) fn draw(mut rows: Vec<Row>, servers: u32, out: &mut impl Write) -> Result<(), Error> {
    let lanes: BTreeSet<_> =
        (1..=servers).map(|id| Lane::Server(ServerId(id))).chain(rows.iter().flat_map(lanes)).collect();
    let mut participants: Vec<_> = lanes.into_iter().map(|lane| format!("    participant {}\n", name(lane))).collect();
    participants.dedup();
    let header = format!("sequenceDiagram\n{}", participants.concat());
    let all_servers = format!("{},{}", ServerId(1), ServerId(servers));
    let mut length = header.len() + OMISSION_NOTE_LENGTH_MAX;
    let fits = |row: &&Row| {
        length += line(row, &all_servers).encode_utf16().count();
        length <= LENGTH_MAX
    };
    let (count, fitting) = (rows.len(), rows.iter().rev().take_while(fits).count());
    let latest = without_lone_replies(rows.split_off(count - fitting));
    write!(out, "{header}")?;
    let omitted = count - latest.len();
    if omitted > 0 {
        writeln!(out, "    Note over {all_servers}: {omitted} earlier rows omitted")?;
        note!(
            "warning: {omitted} earlier rows omitted, because Mermaid accepts at most {LENGTH_MAX} characters. \
             Choose a shorter interval with --from and --until."
        );
    }
    Ok(latest.iter().try_for_each(|row| write!(out, "{}", line(row, &all_servers)))?)
}

fn lanes(row: &Row) -> Vec<Lane> {
    match row.shape {
        Shape::Arrow { from, to, .. } => vec![from, to],
        Shape::Note(lane) => lane.into_iter().collect(),
    }
}

/// A participant's name in the diagram. Clients 0 and 1 share one, because both send the user's own requests.
fn name(lane: Lane) -> String {
    match lane {
        Lane::Client(0 | 1) => "Client".into(),
        Lane::Client(client) => format!("Client{client}"),
        Lane::Server(server) => server.to_string(),
    }
}

fn line(row: &Row, all_servers: &str) -> String {
    let place = match row.shape {
        Shape::Arrow { from, to, arrives } => {
            format!("{}{}{}", name(from), if arrives { "->>" } else { "-x" }, name(to))
        }
        Shape::Note(lane) => format!("Note over {}", lane.map_or_else(|| all_servers.into(), name)),
    };
    format!("    {place}: {} ({} ms)\n", plain(&row.text), milliseconds(row.at.0))
}

/// Characters that Mermaid interprets: statement ends (`;`), entities (`#`, `&`), HTML (`<`, `>`), directives and
/// comments (`%`), formulas (`$`), styles (`:`), Markdown (backtick), line breaks (`\`), and its internal placeholders
/// for entities (the last two).
const MARKUP: &str = ";#&<>%$:`\\\u{fb02}\u{b6}";

/// Writes markup and control characters as character codes, so that Mermaid shows the text as typed.
/// A colon before a space is harmless and stays, to keep the source readable.
fn plain(text: &str) -> String {
    let mut plain = String::new();
    for (at, character) in text.char_indices() {
        if (MARKUP.contains(character) && !text[at..].starts_with(": ")) || character.is_control() {
            plain += &format!("#{};", u32::from(character));
        } else {
            plain.push(character);
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mermaid_syntax_is_escaped_as_entities() {
        assert_eq!(plain("a; b #1 <c>"), "a#59; b #35;1 #60;c#62;");
        assert_eq!(plain("\\n\n`\u{fb02}\u{b6}"), "#92;n#10;#96;#64258;#182;");
    }
}
