//! A position in one line of a history.

use crate::solve::clients::error::{HistoryError, HistoryProblem};

const NAME_CHARS_MAX: usize = 16;
const WORD_CHARS_MAX: usize = 32;
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];
/// Words that describe a failed or unknown result. They are rejected as values unless they are quoted.
const NO_VALUES: &str = "err error ErrMaybe fail failed timeout pending unknown zero";
const INVISIBLE: [char; 2] = ['\u{feff}', '\u{200b}'];

#[derive(Clone, Copy)]
pub(super) struct Cursor<'a> {
    pub(super) text: &'a str,
    /// The line number, from 1.
    pub(super) line: u32,
    /// The byte offset in `text`.
    pub(super) at: usize,
}

/// Splits a text into lines, keeping the line endings. Accepts those of any system or word processor, such as CRLF.
pub(super) fn lines(text: &str) -> impl Iterator<Item = Cursor<'_>> {
    let parts = text.split_inclusive(['\n', '\r', '\u{b}', '\u{c}', '\u{2028}', '\u{2029}']);
    let mut end = 0;
    let lines = parts.filter_map(move |part| {
        let start = end;
        end += part.len();
        let has_line_feed = part.ends_with('\r') && text[end..].starts_with('\n');
        (!text[..end].ends_with("\r\n")).then(|| &text[start..end + usize::from(has_line_feed)])
    });
    (1..).zip(lines).map(|(line, text)| Cursor { text, line, at: 0 })
}

/// The width of a text in a monospace font, where East Asian characters take two columns.
pub(super) fn width(text: &str) -> u32 {
    let columns = |sign| match sign {
        '\u{2e80}'..='\u{9fff}' | '\u{ac00}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}' => 2,
        _ => u32::from(!INVISIBLE.contains(&sign)),
    };
    text.chars().map(columns).sum()
}

pub(super) fn is_space(sign: char) -> bool {
    sign.is_whitespace() || INVISIBLE.contains(&sign)
}

/// Whether `word` is in the space-separated list `words`, ignoring ASCII case.
pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

pub(super) fn is_quoted(atom: &str) -> bool {
    atom.starts_with(QUOTES)
}

impl<'a> Cursor<'a> {
    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    pub(super) fn since(&self, start: usize) -> &'a str {
        &self.text[start..self.at]
    }

    /// The text since `start`, if its length is valid for a client's name.
    pub(super) fn name_since(&self, start: usize) -> Option<&'a str> {
        Some(self.since(start)).filter(|name| (1..=NAME_CHARS_MAX).contains(&name.chars().count()))
    }

    pub(super) fn column(&self) -> u32 {
        width(self.since(0))
    }

    pub(super) fn take_while(&mut self, accepts: fn(char) -> bool) -> &'a str {
        let start = self.at;
        self.at = self.text.len() - self.rest().trim_start_matches(accepts).len();
        self.since(start)
    }

    pub(super) fn skip_spaces(&mut self) -> &mut Self {
        self.take_while(is_space);
        self
    }

    /// Runs `read`, and advances the cursor only if `read` returns `Some`.
    pub(super) fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        read(&mut ahead).inspect(|_| *self = ahead)
    }

    /// Consumes spaces and the first matching item of the space-separated list `signs`. Returns whether one matched.
    pub(super) fn sign(&mut self, signs: &str) -> bool {
        let found = self.attempt(|ahead| {
            let rest = ahead.skip_spaces().rest();
            signs.split(' ').find(|sign| rest.starts_with(sign)).map(|sign| ahead.at += sign.len())
        });
        found.is_some()
    }

    /// Consumes spaces and one word of the space-separated list `words`. Returns whether one matched.
    pub(super) fn keyword(&mut self, words: &str) -> bool {
        self.attempt(|ahead| is_among(ahead.skip_spaces().word(), words).then_some(())).is_some()
    }

    pub(super) fn word(&mut self) -> &'a str {
        self.take_while(|sign| sign.is_alphanumeric() || sign == '_')
    }

    /// Consumes spaces and an atom, which is a key or a value. The result includes any quotes.
    pub(super) fn atom(&mut self) -> Option<&'a str> {
        self.attempt(|ahead| {
            let start = ahead.skip_spaces().at;
            if let Some(quoted) = ahead.rest().strip_prefix(QUOTES) {
                let (_, after) = quoted.split_once(QUOTES).filter(|(inner, _)| !inner.contains(char::is_control))?;
                ahead.at = ahead.text.len() - after.len();
            } else if !ahead.sign("? ？ ⊥ ∅") {
                let is_negative = ahead.sign("-");
                ahead.word().chars().next().filter(|first| !is_negative || first.is_ascii_digit())?;
            }
            Some(ahead.since(start))
        })
    }

    /// Strips the quotes from a key or a value, and checks its length.
    pub(super) fn unquoted(&self, atom: &str) -> Result<String, HistoryError> {
        let text = atom.trim_matches(QUOTES);
        if text.chars().count() > WORD_CHARS_MAX {
            return Err(HistoryProblem::LongWord { at_most: WORD_CHARS_MAX }.at(self.line, text));
        }
        Ok(text.to_owned())
    }

    /// Parses a value. `None` means unset, as does the empty text, which course labs return for an unset key.
    pub(super) fn value(&self, atom: &str) -> Result<Option<String>, HistoryError> {
        if is_among(atom, NO_VALUES) {
            return Err(HistoryProblem::Unexpected.at(self.line, atom));
        }
        let is_unset = is_among(atom, "_ ⊥ ∅ nil null none unset empty ErrNoKey ? ？");
        Ok(Some(self.unquoted(atom)?).filter(|text| !is_unset && !text.is_empty()))
    }

    /// Whether only spaces or a comment follow.
    pub(super) fn is_at_end(mut self) -> bool {
        self.sign("# //") || self.skip_spaces().rest().is_empty()
    }

    pub(super) fn unexpected(&self) -> HistoryError {
        HistoryProblem::Unexpected.at(self.line, self.rest())
    }
}
