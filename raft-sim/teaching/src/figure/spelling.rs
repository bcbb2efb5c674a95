//! What scripts, attributes and blocks share in reading words as people type them.

use std::slice::SliceIndex;

const QUOTES: &str = "\"'`“”„‘’«»「」";
pub(super) const COMMAS: &str = ",，、";
pub(super) const COLONS: &str = ":：";

/// `&text[range]`, or empty for an invalid range. The message of that panic would add Unicode tables to the download.
pub(super) fn slice(text: &str, range: impl SliceIndex<str, Output = str>) -> &str {
    text.get(range).unwrap_or_default()
}

/// `text.contains(sign)`, which would add a search for substrings to the download, and the same tables as slicing.
pub(super) fn has_sign(text: &str, sign: char) -> bool {
    text.chars().any(|each| each == sign)
}

/// A pattern for any of these characters. All such patterns have one type, so they share their compiled code.
pub(super) fn any_of(signs: &'static str) -> impl Fn(char) -> bool {
    move |sign| has_sign(signs, sign)
}

/// Whether a list with spaces between its words has this word.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}

/// The usual spelling of a name: `Figure 8` is `figure-8`, and `pre_vote` is `pre-vote`.
#[must_use]
pub fn keyword(text: &str) -> String {
    let usual =
        |sign: char| if sign.is_whitespace() || has_sign("_‑–", sign) { '-' } else { sign.to_ascii_lowercase() };
    unquoted(text).chars().map(usual).collect()
}

/// The text without the spaces and the one pair of quotes around it.
pub(super) fn unquoted(text: &str) -> &str {
    let text = text.trim();
    let inner = text.strip_prefix(any_of(QUOTES)).and_then(|rest| rest.strip_suffix(any_of(QUOTES)));
    // In `"a" and "b"`, the outer quotes are no pair.
    let is_pair = |inner: &&str| !inner.is_empty() && !inner.chars().any(|sign| text.ends_with(sign));
    inner.filter(is_pair).map_or(text, str::trim)
}

/// The text without a final full stop. An ellipsis stays, and so does the value of `x=.`.
pub(super) fn without_full_stop(text: &str) -> &str {
    let text = text.trim();
    text.strip_suffix(any_of(".。")).filter(|rest| !rest.is_empty() && !rest.ends_with(any_of(".= "))).unwrap_or(text)
}

/// What follows a prefix in any case.
pub(super) fn after_prefix<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    text.split_at_checked(prefix.len()).filter(|(start, _)| start.eq_ignore_ascii_case(prefix)).map(|(_, rest)| rest)
}

/// Splits a text before the first character that fails the test.
pub(super) fn split_while(text: &str, holds: fn(char) -> bool) -> (&str, &str) {
    text.find(|sign| !holds(sign)).and_then(|at| text.split_at_checked(at)).unwrap_or((text, ""))
}

/// The text with one plain space between its words.
pub(super) fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Words of a language. Each row is a word, followed by others that people type for it.
pub(super) struct Vocabulary(pub(super) &'static [&'static str]);

impl Vocabulary {
    pub(super) fn words(&self) -> impl Iterator<Item = &'static str> {
        self.0.iter().filter_map(|row| row.split_whitespace().next())
    }

    pub(super) fn find(&self, word: &str) -> Option<&'static str> {
        self.words().find(|known| *known == word)
    }

    /// The word that a synonym or a typing slip stands for.
    pub(super) fn meant_by(&self, typed: &str) -> Option<&'static str> {
        let typed = keyword(typed);
        let by_synonym = self.words().zip(self.0).find(|(_, row)| is_among(&typed, row)).map(|(word, _)| word);
        by_synonym.or_else(|| self.words().find(|word| word.len() > 2 && is_one_slip_apart(word, &typed)))
    }
}

/// Whether at most one letter is added, missing, replaced, or swapped with its neighbour.
fn is_one_slip_apart(one: &str, other: &str) -> bool {
    let same = one.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    match (&one.as_bytes()[same..], &other.as_bytes()[same..]) {
        ([a, b, one @ ..], [c, d, other @ ..]) if (a, b) == (d, c) && one == other => true,
        (one, other) => one.get(1..) == other.get(1..) || one.get(1..) == Some(other) || other.get(1..) == Some(one),
    }
}
