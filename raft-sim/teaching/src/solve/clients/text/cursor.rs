//! A position in one line of a history.

use crate::solve::clients::error::{HistoryError, HistoryProblem};

const NAME_CHARS_MAX: usize = 16;
const WORD_CHARS_MAX: usize = 32;
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];
/// Without quotes, these are not meant literally.
const NO_VALUES: &str = "err error ErrMaybe fail failed timeout pending unknown zero";
const INVISIBLE: [char; 2] = ['\u{feff}', '\u{200b}'];

#[derive(Clone, Copy)]
pub(super) struct Cursor<'a> {
    pub(super) text: &'a str,
    /// From 1.
    pub(super) line: u32,
    /// In bytes.
    pub(super) at: usize,
}

/// The lines of a text with their ends, of any system or word processor. CRLF is one end.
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

/// The columns of a text in a font of fixed width, where East Asian characters take two.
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

/// Whether `word` is among the `words`, which are separated by spaces, in any case.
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

    /// The text since `start`, if a client's name can be that long.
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

    /// Runs `read`, and moves only if it finds something.
    pub(super) fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        read(&mut ahead).inspect(|_| *self = ahead)
    }

    /// Takes spaces and the first of `signs` that follows them. The signs are separated by spaces.
    pub(super) fn sign(&mut self, signs: &str) -> bool {
        let found = self.attempt(|ahead| {
            let rest = ahead.skip_spaces().rest();
            signs.split(' ').find(|sign| rest.starts_with(sign)).map(|sign| ahead.at += sign.len())
        });
        found.is_some()
    }

    /// Takes spaces and one of `words`.
    pub(super) fn keyword(&mut self, words: &str) -> bool {
        self.attempt(|ahead| is_among(ahead.skip_spaces().word(), words).then_some(())).is_some()
    }

    pub(super) fn word(&mut self) -> &'a str {
        self.take_while(|sign| sign.is_alphanumeric() || sign == '_')
    }

    /// Takes spaces and a key or a value, with its quotes.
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

    /// The text of an atom.
    pub(super) fn unquoted(&self, atom: &str) -> Result<String, HistoryError> {
        let text = atom.trim_matches(QUOTES);
        if text.chars().count() > WORD_CHARS_MAX {
            return Err(HistoryProblem::LongWord { at_most: WORD_CHARS_MAX }.at(self.line, text));
        }
        Ok(text.to_owned())
    }

    /// The value of an atom. Stores in courses return an empty text for an unset key, so both count as none.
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
