//! Finds entries of two parts in a line: `(3,2)`, `{2 x}`, `2.1`, `2:x=5` and `{term: 2, index: 3}`.

use std::ops::Range;

use crate::solve::rows::token::{Token, tokens};

/// Bounds the search for an entry's end.
const PAIR_CHARS_MAX: usize = 120;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// The parts are in brackets that open with this character.
    Bracketed(char),
    /// The parts are joined by this character.
    Joined(char),
    /// The entry has named fields. The parts are the term and the command.
    Keyed,
}

pub(super) struct Pair {
    pub(super) form: Form,
    pub(super) parts: [String; 2],
    /// The value of the entry's named field `index`, if it has one.
    pub(super) index: Option<u32>,
}

impl Pair {
    pub(super) fn number(&self, side: usize) -> Option<u32> {
        self.parts[side].trim_start_matches(['t', 'T']).parse().ok()
    }

    /// Whether one part is neither a number nor a server's name, as in `(2, x=5)`.
    pub(super) fn has_command(&self) -> bool {
        let is_name = |side: usize| matches!(&tokens(&self.parts[side])[..], [only] if only.is_numbered_server());
        (0..2).any(|side| self.number(side).is_none() && !is_name(side))
    }
}

/// A sequence of adjacent pairs, which forms one log.
pub(super) struct Run {
    /// The line's index, from 0.
    pub(super) line: usize,
    pub(super) bytes: Range<usize>,
    pub(super) pairs: Vec<Pair>,
}

pub(super) fn runs(line: usize, text: &str) -> Vec<Run> {
    let mut runs: Vec<Run> = Vec::new();
    let is_table = text.trim_start().starts_with('|');
    let is_separator = |gap: &str| matches!(gap, "" | "," | "\t") || (is_table && gap == "|");
    for (at, _) in text.char_indices() {
        if runs.last().is_some_and(|last| at < last.bytes.end) {
            continue;
        }
        let starts_word = !text[..at].ends_with(|sign: char| sign.is_ascii_alphanumeric() || sign == '.');
        let found = bracketed(&text[at..]).or_else(|| starts_word.then(|| joined(&text[at..])).flatten());
        let Some((pair, length)) = found else { continue };
        match runs.last_mut() {
            Some(last) if is_separator(text[last.bytes.end..at].trim_matches(' ')) => {
                last.bytes.end = at + length;
                last.pairs.push(pair);
            }
            _ => runs.push(Run { line, bytes: at..at + length, pairs: vec![pair] }),
        }
    }
    runs
}

/// The pair at the start of a text, and its length.
fn bracketed(text: &str) -> Option<(Pair, usize)> {
    let (open, close) =
        [('(', ')'), ('[', ']'), ('{', '}'), ('<', '>')].into_iter().find(|(open, _)| text.starts_with(*open))?;
    let mut signs = text.char_indices().take(PAIR_CHARS_MAX).skip(1);
    let (end, _) = signs.find(|&(_, sign)| sign == close || "([{".contains(sign)).filter(|&(_, sign)| sign == close)?;
    let inside = text[1..end].trim();
    let unkeyed = || {
        let parts: Vec<&str> =
            if inside.contains(',') { inside.split(',').collect() } else { inside.split_whitespace().collect() };
        let [first, second] = parts[..] else { return None };
        of_parts(Form::Bracketed(open), [first.trim(), second.trim()])
    };
    let with_colon = || {
        let (first, second) = inside.split_once(':').filter(|(_, second)| !second.contains(':'))?;
        of_parts(Form::Joined(':'), [first.trim(), second.trim()]).filter(|pair| pair.number(0).is_some())
    };
    Some((keyed(inside, open).or_else(with_colon).or_else(unkeyed)?, end + 1))
}

fn joined(text: &str) -> Option<(Pair, usize)> {
    let length =
        text.chars().take(PAIR_CHARS_MAX).take_while(|&sign| !" \t,;|/()[]{}".contains(sign)).map(char::len_utf8).sum();
    let word = &text[..length];
    let sign = word.chars().find(|sign| ".:".contains(*sign))?;
    let pair = of_parts(Form::Joined(sign), word.split_once(sign)?.into())?;
    (pair.number(0).is_some() && (sign == ':' || pair.number(1).is_some())).then_some((pair, length))
}

/// Builds a pair if one part is a number, and the other a number or a command. `(term 3)` is not a pair.
fn of_parts(form: Form, parts: [&str; 2]) -> Option<Pair> {
    let pair = Pair { form, parts: parts.map(String::from), index: None };
    let is_command = |part| {
        let tokens = tokens(part);
        tokens.iter().any(|token| matches!(token, Token::Word(..)))
            && tokens.iter().all(|token| token.keyword().is_none())
    };
    let fits = |side| pair.number(side).is_some() && (pair.number(1 - side).is_some() || is_command(parts[1 - side]));
    (fits(0) || fits(1)).then_some(pair)
}

fn keyed(inside: &str, open: char) -> Option<Pair> {
    let mut fields: [Vec<&str>; 3] = Default::default();
    let mut field = None;
    for word in inside.split([' ', ',', ':', '=']).filter(|word| !word.is_empty()) {
        match word.to_ascii_lowercase().as_str() {
            "term" => field = Some(0),
            "index" | "idx" => field = Some(1),
            "command" | "cmd" | "data" | "value" | "op" => field = Some(2),
            _ if tokens(word).iter().any(|token| token.keyword().is_some()) => return None,
            _ => fields[field?].push(word),
        }
    }
    let [term, index, command] = fields.map(|words| words.join(" "));
    let is_note = open != '{' && index.is_empty() && command.is_empty();
    let index = if index.is_empty() { None } else { Some(index.parse().ok()?) };
    Some(Pair { form: Form::Keyed, parts: [term, command], index }).filter(|pair| !is_note && pair.number(0).is_some())
}
