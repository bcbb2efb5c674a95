//! The picture as a sequence diagram in Mermaid's language, for notes and issues.

use std::io::Write;

use raft_core::ServerId;

use super::diagram::{Diagram, End, Row, What};
use crate::error::Error;
use crate::output::note;
use crate::run::milliseconds;

/// Mermaid's default `maxTextSize`, in UTF-16 code units. It refuses longer diagrams.
const LENGTH_MAX: usize = 50_000;
/// Space reserved for the note about omitted rows.
const OMISSION_NOTE_LENGTH_MAX: usize = 100;

/// Writes the diagram. If it is too long for Mermaid, writes the latest rows and says how many are omitted.
pub(super) fn draw(diagram: &Diagram, out: &mut impl Write) -> Result<(), Error> {
    let mut header = "sequenceDiagram\n".to_owned();
    header.extend((1..=diagram.servers).map(|server| format!("    participant {}\n", ServerId(server))));
    let all_servers = format!("{},{}", ServerId(1), ServerId(diagram.servers));
    let mut length = header.len() + OMISSION_NOTE_LENGTH_MAX;
    let fits = |line: &String| {
        length += line.encode_utf16().count();
        length <= LENGTH_MAX
    };
    let latest: Vec<String> = diagram.rows.iter().rev().map(|row| line(row, &all_servers)).take_while(fits).collect();
    write!(out, "{header}")?;
    let omitted = diagram.rows.len() - latest.len();
    if omitted > 0 {
        writeln!(out, "    Note over {all_servers}: {omitted} earlier rows omitted")?;
        note!(
            "warning: {omitted} earlier rows omitted, because Mermaid accepts at most {LENGTH_MAX} characters. \
             Choose a shorter interval with --from and --until."
        );
    }
    Ok(latest.iter().rev().try_for_each(|line| write!(out, "{line}"))?)
}

fn line(Row { at, what }: &Row, all_servers: &str) -> String {
    let statement = match what {
        What::Message { label, end, .. } => {
            let (arrow, how) = match end {
                End::Arrived => ("->>", ""),
                End::Lost => ("-x", ", lost"),
                End::Blocked => ("-x", ", blocked"),
            };
            format!("{}{arrow}{}: {} term {}{how}", label.from, label.to, label.name, label.term)
        }
        What::At { server, text, .. } => format!("Note over {server}: {}", plain(text)),
        What::Input { heading, text } => format!("Note over {all_servers}: {heading}: {}", plain(text)),
        What::Around { text } => format!("Note over {all_servers}: {}", plain(text)),
    };
    format!("    {statement} ({} ms)\n", milliseconds(at.0))
}

/// Characters that Mermaid interprets: statement ends (`;`), entities (`#`, `&`), HTML (`<`, `>`), directives and comments
/// (`%`), formulas (`$`), styles (`:`), Markdown (backtick), line breaks (`\`), and its internal placeholders for
/// entities (the last two).
const MARKUP: &str = ";#&<>%$:`\\\u{fb02}\u{b6}";

/// Writes markup and control characters as character codes, so that Mermaid shows the text as typed.
fn plain(text: &str) -> String {
    let mut plain = String::new();
    for character in text.chars() {
        if MARKUP.contains(character) || character.is_control() {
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
    fn what_mermaid_would_read_as_its_own_is_written_as_an_entity() {
        assert_eq!(plain("a; b #1 <c>"), "a#59; b #35;1 #60;c#62;");
        assert_eq!(plain("\\n\n`\u{fb02}\u{b6}"), "#92;n#10;#96;#64258;#182;");
    }
}
