//! Recognizes the lines that a reader should see even if no dialect understands them: errors, and lines about leaders.

use super::{details, time};

/// A line has its level among this many words.
const HEAD_WORDS: usize = 5;
/// The number of words that identify a message.
const WORDING_WORDS: usize = 10;
/// These always come with a line that is understood.
const ROUTINE: [&str; 2] = ["Attempting durable transition", "Update peers from leader"];

fn level(line: &str) -> Option<&str> {
    line.split_ascii_whitespace().take(HEAD_WORDS).find(|word| time::is_level(word))
}

/// Whether a line without a time still looks like one of a log, and not like a note.
pub(super) fn has_level(line: &str) -> bool {
    level(line).is_some() || line.contains("level\":")
}

pub(in crate::trace) fn is_error(line: &str) -> bool {
    // The levels with these initials are error, fatal and critical.
    let is_severe = |level: &str| {
        level.trim_start_matches("level=").trim_start_matches(['[', '"']).starts_with(['E', 'e', 'F', 'f', 'C', 'c'])
    };
    details::error(line).is_some() || (!line.starts_with('{') && level(line).is_some_and(is_severe))
}

/// The words of a message, without its time, its numbers and its fields.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let of_key = |key| line.split_once(key)?.1.trim_ascii_start().strip_prefix('"')?.split('"').next();
    let message = ["\"msg\":", "\"@message\":"].into_iter().find_map(of_key).unwrap_or(line);
    let words = message.split_ascii_whitespace().map(|word| word.trim_start_matches("msg="));
    words.filter(|word| {
        word.contains(char::is_alphabetic) && !word.contains(|sign: char| sign.is_ascii_digit() || sign == '=')
    })
}

fn is_about_leaders(line: &str) -> bool {
    let is_keyword = |word: &str| {
        let word = word.trim_matches(|sign: char| !sign.is_alphabetic()).to_ascii_lowercase();
        word.starts_with("leader") || ["election", "elected", "quorum"].contains(&&*word)
    };
    // The first test spares most lines the others.
    ["eader", "lect", "uorum"].iter().any(|part| line.contains(part))
        && words(line).any(is_keyword)
        && !ROUTINE.iter().any(|phrase| line.contains(phrase))
}

pub(in crate::trace) fn is_notable(line: &str) -> bool {
    is_error(line) || is_about_leaders(line)
}

/// What the repeats of a message have in common.
pub(in crate::trace) fn wording(line: &str) -> Vec<&str> {
    words(line).take(WORDING_WORDS).collect()
}
