//! The notation that only a figure's rows have: entries with values, as in `(2, x=5)`, and `match 4`.

use super::row::value;
use super::token::{Keyword, Token, plain, tokens};
use super::votes::{is_word, tokens_with_votes};

const QUOTES: [char; 4] = ['"', '\'', '“', '”'];

struct Pair<'a> {
    before: &'a str,
    term: &'a str,
    value: &'a str,
    after: &'a str,
}

/// Splits at the `)` that closes an already open bracket. Skips nested brackets, as in the value `put(x)`.
fn split_at_closing(text: &str) -> Option<(&str, &str)> {
    let mut depth = 1;
    text.split_once(|sign| {
        depth += i32::from(plain(sign) == '(') - i32::from(plain(sign) == ')');
        depth == 0
    })
}

fn first_pair(line: &str) -> Option<Pair<'_>> {
    let (at, term, rest) = line.char_indices().filter(|&(_, sign)| plain(sign) == '(').find_map(|(at, sign)| {
        let inside = line.get(at + sign.len_utf8()..)?.trim_start();
        let (term, rest) = inside.split_at_checked(inside.find(|sign: char| !sign.is_ascii_digit())?)?;
        let rest = rest.trim_start().strip_prefix(|sign| plain(sign) == ',')?;
        (!term.is_empty()).then_some((at, term, rest))
    })?;
    let (value, after) = split_at_closing(rest)?;
    Some(Pair { before: line.get(..at)?, term, value: value.trim(), after })
}

/// Whether the text clearly has a `(term, value)` pair. `(1, 2)` and `(1, term 2)` count as logs in brackets.
pub(super) fn has_values(mut text: &str) -> bool {
    let fits_log = |token: &Token| token.is_number() || token.keyword().is_some() || token.is(",;|-=:/\t");
    while let Some(Pair { value, after, .. }) = first_pair(text) {
        if value.starts_with(QUOTES) || !tokens(value).iter().all(fits_log) {
            return true;
        }
        text = after;
    }
    false
}

pub(super) fn tokens_with_values(mut line: &str) -> Vec<Token> {
    let mut all = Vec::new();
    while let Some(Pair { before, term, value, after }) = first_pair(line) {
        let unquoted = value.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES)).unwrap_or(value);
        all.append(&mut tokens_with_match(before));
        all.extend([Token::Number(term.to_owned()), Token::Value(unquoted.to_owned())]);
        line = after;
    }
    all.append(&mut tokens_with_match(line));
    all
}

pub(super) fn tokens_with_match(line: &str) -> Vec<Token> {
    let all = tokens_with_votes(line);
    let (mut rest, mut joined) = (all.as_slice(), Vec::new());
    while let [first, after @ ..] = rest {
        rest = after;
        let is_filler = |token: &&Token| token.is(":=") || token.keyword() == Some(Keyword::Index);
        if is_word(first, &["match", "matchindex"])
            && let [Token::Number(digits), after @ ..] = &rest[rest.iter().take_while(is_filler).count()..]
            && !after.first().is_some_and(Token::is_number)
        {
            joined.push(Token::Match(value(digits)));
            rest = after;
        } else {
            joined.push(first.clone());
        }
    }
    joined
}
