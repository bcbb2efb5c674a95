//! Parses the rows that an author types into a figure. The parser for pasted text would enlarge the download too much.

use super::line::{self, Piece};
use super::row::{self, Typed, value};
use super::token::{Keyword, Token, Tokenizer, tokens};
use super::values::{has_values, tokens_with_match, tokens_with_values};
use super::{
    Row, RowsError, RowsProblem, SUSPECTED_HEADER_MIN, check_count, check_joined_digits, check_length,
    in_order_of_numbers,
};

pub(crate) fn parse_plain_rows(text: &str) -> Result<Vec<Typed>, RowsError> {
    check_length(text)?;
    if text.lines().any(has_values) {
        return parse(text, tokens_with_values);
    }
    // Try first without the keywords `match`, `voted` and `candidate`: in `candidate: 1 1`, the word is a name.
    parse(text, tokens).or_else(|_| parse(text, tokens_with_match))
}

fn parse(text: &str, tokens: Tokenizer) -> Result<Vec<Typed>, RowsError> {
    let lines = line::split(text, tokens)?;
    let mut pieces = lines.pieces.as_slice();
    if let [first, rest @ ..] = pieces
        && is_titled_header(first)?
    {
        pieces = rest;
    }
    let mut typed = pieces.iter().map(row::read).collect::<Result<Vec<_>, _>>()?;
    if pieces.len() == lines.pieces.len() && starts_with_bare_header(&typed)? {
        typed.remove(0);
    }
    check_count(&typed)?;
    check_blank_lines(&typed, &lines.blank)?;
    check_joined_digits(&typed)?;
    Ok(in_order_of_numbers(typed)?.into_iter().flatten().collect())
}

/// Whether the first row is `1 2 3 ...` above the logs.
fn starts_with_bare_header(typed: &[Typed]) -> Result<bool, RowsError> {
    let [first, rest @ ..] = typed else { return Ok(false) };
    let Some(log) = &first.row.log else { return Ok(false) };
    let Some(&start) = log.first() else { return Ok(false) };
    let counts_up = log.iter().copied().eq((start..).take(log.len()));
    let has_own_line = rest.first().is_some_and(|second| second.line > first.line);
    let is_bare = !first.is_named() && first.values.is_empty() && first.row == Row::of_log(log.clone());
    if !counts_up || !has_own_line || !is_bare {
        return Ok(false);
    }
    let logs = || rest.iter().filter_map(|other| other.row.log.as_ref());
    let spans_all = logs().all(|other| other.len() <= log.len());
    let is_s1_below = rest.iter().any(|other| other.number == Some(1));
    if start > 1 {
        return if is_s1_below { Err(RowsProblem::HeaderStart.at(first.line, start)) } else { Ok(false) };
    }
    if is_s1_below || (spans_all && rest.iter().all(|other| other.row.label.is_some())) {
        return Ok(true);
    }
    let fits_as_log = rest.iter().any(Typed::is_named) || logs().all(|other| log.starts_with(other));
    if spans_all && log.len() >= SUSPECTED_HEADER_MIN && !fits_as_log {
        return Err(RowsProblem::HeaderOrLog.at(first.line, &first.row));
    }
    Ok(false)
}

/// Rejects a blank line before an unnamed row, because it could mean an empty log.
fn check_blank_lines(typed: &[Typed], blank: &[u32]) -> Result<(), RowsError> {
    for pair in typed.windows(2).filter(|pair| !pair[1].is_named()) {
        if let Some(&line) = blank.iter().find(|&&line| pair[0].line < line && line < pair[1].line) {
            return Err(RowsProblem::BlankLine.at(line, ""));
        }
    }
    Ok(())
}

/// Whether the row is a header with a title, such as `index: 1 2 3`.
fn is_titled_header(Piece { line, tokens }: &Piece) -> Result<bool, RowsError> {
    let is_title = |token: &Token| token.is("#") || matches!(token.keyword(), Some(Keyword::Index | Keyword::Server));
    let title = || tokens.iter().take_while(|token| !token.is_number());
    let is_note = |token: &Token| token.is_numbered_server() || token.keyword() == Some(Keyword::Commit);
    if !title().any(is_title) || title().any(is_note) {
        return Ok(false);
    }
    let indexes = tokens.iter().filter(|token| token.is_number());
    match (1..).zip(indexes).find(|(expected, index)| value(&index.to_string()) != *expected) {
        Some((_, index)) => Err(RowsProblem::HeaderStart.at(*line, index)),
        None => Ok(true),
    }
}

#[cfg(test)]
mod tests {
    use super::parse_plain_rows;
    use crate::solve::parse_rows;

    #[test]
    fn a_figure_and_the_solver_read_the_same_rows() {
        let rows = ["-", "?", "1", "1 1 2", "[1, 2]", "1 3 leader term 3 commit 1", "1 1 down"];
        for (first, second) in rows.iter().flat_map(|first| rows.map(|second| (first, second))) {
            for text in [
                format!("1 1 / {first} / {second}"),
                format!("S2: {first}\nS1: {second}"),
                format!("index: 1 2 3\nA: {first}\nB: {second}"),
            ] {
                let rows = parse_plain_rows(&text).unwrap().into_iter().map(|typed| typed.row);
                assert_eq!(Ok(rows.collect()), parse_rows(&text), "{text}");
            }
        }
    }
}
