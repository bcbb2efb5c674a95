//! Reads logs as exams, spreadsheets and programs print them.
//!
//! Each pass removes one kind of notation, until plain rows remain. A pass never guesses: it asks [`Choices`].

mod choices;
mod draft;
mod entries;
mod header;
mod lines;
mod lists;
mod members;
mod names;
mod pairs;

use choices::Choices;
pub(crate) use choices::readings;

use super::row::Typed;
use super::token::{Tokenizer, tokens};
use super::{ENTRIES_MAX, RowsError, RowsProblem, SERVERS_MAX, check_count, check_length};

/// Bounds the passes that compare all pairs of drafts. It allows a separate line for every name and entry.
const DRAFTS_MAX: usize = SERVERS_MAX * (ENTRIES_MAX + 1);

/// Parses a text. Any ambiguity is an error.
pub(super) fn read(text: &str, tokens: Tokenizer) -> Result<Vec<Typed>, RowsError> {
    read_with(text, tokens, &mut Choices::default())
}

/// The numbers (from 1) of the lines that hold only a title, such as `Logs:`, and not a server's name.
pub(crate) fn title_lines(text: &str) -> Vec<u32> {
    let mut lines = lines::tidied(text);
    lists::unfold(&mut lines);
    let (drafts, _) = draft::split(&lines, tokens, &mut Choices::default()).unwrap_or_default();
    if drafts.len() > DRAFTS_MAX {
        return Vec::new();
    }
    let lines = drafts.chunk_by(|one, next| one.line == next.line);
    lines.filter(|line| line.len() == 1 && members::is_title(&line[0], &drafts)).map(|line| line[0].line).collect()
}

fn read_with(text: &str, tokens: Tokenizer, choices: &mut Choices) -> Result<Vec<Typed>, RowsError> {
    check_length(text)?;
    let mut lines = lines::tidied(text);
    lists::unfold(&mut lines);
    let start_of_pairs = pairs::keep_terms(&mut lines, tokens, choices)?;
    lists::unify(&mut lines)?;

    let (mut drafts, blank_lines) = draft::split(&lines, tokens, choices)?;
    let titled = header::take_titled(&mut drafts)?;
    draft::check(&drafts, &lines)?;
    members::settle_blank_rows(&mut drafts, choices)?;
    if drafts.len() > DRAFTS_MAX {
        return Err(RowsProblem::TooManyServers { at_most: SERVERS_MAX }.at(1, drafts.len()));
    }
    let mut drafts = members::join_lines(drafts, choices)?;
    let header = match titled {
        Some(header) if header.indexes > 0 => Some(header),
        _ => header::take_bare(&mut drafts, &lines, choices)?.or(titled),
    };
    members::settle_lone_names(&mut drafts, choices)?;
    header::take_server_column(&mut drafts, header, choices)?;
    members::settle_odd_rows(&mut drafts, choices)?;
    members::settle_blank_lines(&mut drafts, &blank_lines, choices)?;
    header::check_width(&drafts, header)?;

    let drafts = entries::settle_groups(drafts, choices)?;
    let rows = entries::read(drafts, start_of_pairs.or(header.and_then(|header| header.start)), choices)?;
    check_count(&rows)?;
    names::in_order(rows)
}
