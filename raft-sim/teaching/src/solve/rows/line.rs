//! Splits a text into the tokens of each row. A line can hold several rows.

use super::token::{Keyword, Token, Tokenizer};
use super::{RowsError, RowsProblem};

/// The tokens of one row.
pub(super) struct Piece {
    pub(super) line: u32,
    pub(super) tokens: Vec<Token>,
}

pub(super) struct Lines {
    pub(super) pieces: Vec<Piece>,
    /// The numbers of the blank lines.
    pub(super) blank: Vec<u32>,
}

pub(super) fn split(text: &str, tokens: Tokenizer) -> Result<Lines, RowsError> {
    // A line ends with LF, CRLF or CR. `lines` omits an empty last line.
    let last = (text.is_empty() || text.ends_with('\n')).then_some("");
    let lines = (1..)
        .zip(text.lines().chain(last).flat_map(|line| line.split('\r')).map(tokens).map(without_margin))
        .filter(|(_, tokens)| !is_decoration(tokens));
    let (blank, filled): (Vec<_>, Vec<_>) = lines.partition(|(_, tokens)| tokens.is_empty());
    let mut pieces = Vec::new();
    for (line, tokens) in &filled {
        let tokens = match tokens.split_last() {
            Some((last, before)) if filled.len() > 1 && last.is("/") => before,
            _ => tokens,
        };
        let is_only_row = filled.len() == 1 && !tokens.iter().any(|token| token.is("/") || token.is_numbered_server());
        for part in tokens.split(|token| token.is("/")).flat_map(at_server_names) {
            let rows = at_marks(part, is_only_row).map_err(|mark| RowsProblem::CellsOrRows.at(*line, mark))?;
            pieces.extend(rows.into_iter().map(|tokens| Piece { line: *line, tokens: tokens.to_vec() }));
        }
    }
    Ok(Lines { pieces, blank: blank.into_iter().map(|(line, _)| line).collect() })
}

/// Strips leading quote marks (`>`). Before a server's name, also strips list bullets and comment marks.
fn without_margin(mut line: Vec<Token>) -> Vec<Token> {
    let count = |signs| line.iter().take_while(|token| token.is(signs)).count();
    let (quotes, marks) = (count(">"), count(">-*•/#"));
    // In `- / S2: 1`, the `-` is an empty log and not a bullet.
    let is_row = line[..marks].iter().filter(|token| token.is("/")).count() == 1;
    let is_named = line.get(marks).is_some_and(Token::is_numbered_server);
    line.drain(..if is_named && !is_row { marks } else { quotes });
    line
}

/// Whether a line is only a table's horizontal rule, or the outer bracket of a list.
fn is_decoration(line: &[Token]) -> bool {
    let is_rule = line.len() > 3 && line.iter().all(|token| token.is("-=|+:"));
    let has_stroke = line.windows(3).any(|three| three.iter().all(|token| token.is("-=")));
    (is_rule && has_stroke) || matches!(line, [only] if only.is("[]"))
}

/// Starts a new row at each name after the first, as in `S1: 1 1 S2: 1`.
fn at_server_names(mut rest: &[Token]) -> Vec<&[Token]> {
    let mut parts = Vec::new();
    loop {
        let second = (0..rest.len()).filter(|&at| rest[at].is_numbered_server()).nth(1);
        let (part, after) = rest.split_at(second.unwrap_or(rest.len()));
        parts.push(part);
        if after.is_empty() {
            return parts;
        }
        rest = after;
    }
}

/// Splits a line into rows at `;`, `|` or `]` if a part has several entries. Otherwise these characters separate the
/// cells of one row. Returns the separator as an error if a one-line text could mean either.
fn at_marks(tokens: &[Token], is_only_row: bool) -> Result<Vec<&[Token]>, &Token> {
    for mark in [";", "|", "]"] {
        let parts: Vec<_> = tokens.split_inclusive(|token| token.is(mark)).collect();
        let logs = parts.iter().filter(|part| has_log(part)).count();
        let Some(found) = tokens.iter().find(|token| token.is(mark)).filter(|_| logs > 1) else { continue };
        let is_nested = matches!(tokens, [first, second, ..] if first.is("[") && second.is("["));
        if is_nested || parts.iter().any(|part| has_log(part) && has_two_entries(part)) {
            let is_row = |part: &&[Token]| part.iter().any(|token| !token.is(";|],\t"));
            return Ok(parts.into_iter().filter(is_row).collect());
        }
        if is_only_row {
            return Err(found);
        }
    }
    Ok(vec![tokens])
}

/// The tokens before the first annotation, such as `term 3` or `commit 2`.
fn before_notes(part: &[Token]) -> impl Iterator<Item = &Token> {
    part.iter().take_while(|token| !matches!(token.keyword(), Some(Keyword::Term | Keyword::Commit)))
}

fn has_log(part: &[Token]) -> bool {
    before_notes(part).any(|token| token.is_number() || token.is("-?["))
}

fn has_two_entries(part: &[Token]) -> bool {
    before_notes(part).filter(|token| token.is_number()).count() > 1
}
