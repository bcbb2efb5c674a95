//! Recognizes the lines that a report quotes: warnings, errors, and lines about leaders that no dialect understands.
//!
//! They can fill a whole log, so a line keeps only the number of its wording.

use std::collections::BTreeMap;
use std::num::NonZeroU16;

use super::dialect::Parsed;
use super::{time, wording};
use crate::trace::{Clue, Source, Statement};

/// A line has its level among this many words, or among the larger number if it is in capitals.
const HEAD_WORDS: usize = 5;
const PREFIXED_HEAD_WORDS: usize = 16;
/// Limits the memory for a log in which every line is different.
const WORDINGS_MAX: usize = 10_000;
/// These always come with a line that is understood.
const ROUTINE: [&str; 2] = ["Attempting durable transition", "Update peers from leader"];

/// Counted from 1.
pub(in crate::trace) type WordingId = NonZeroU16;

/// What decides the lists that a line is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(in crate::trace) struct Kind {
    /// Errors are warnings too.
    pub(in crate::trace) is_warning: bool,
    pub(in crate::trace) is_error: bool,
    /// Whether it is an error or about leaders, and was not understood.
    pub(in crate::trace) is_unrecognised: bool,
    /// Whether it is an error that was understood as a clue.
    pub(in crate::trace) is_known_error: bool,
}

/// The notable lines of a log.
#[derive(Default, Debug)]
pub(in crate::trace) struct Notable {
    ids: BTreeMap<(Option<u64>, Kind), WordingId>,
    /// Each with its first line in the files. Beyond the limit, the lines of a kind share a wording without one.
    wordings: Vec<(Kind, Option<(Source, String)>)>,
    /// By the id of each line's last event.
    pub(in crate::trace) of_events: Vec<Option<WordingId>>,
    /// The lines that have no event, because their time or their server is unknown.
    pub(in crate::trace) unplaced: Vec<(Source, WordingId)>,
    /// How much later than its own time a line's event is, to keep its writer's order. Sorted.
    pub(in crate::trace) delays_us: Vec<(Source, u64)>,
}

impl Notable {
    /// The wording of a line, if it is notable.
    pub(super) fn read(&mut self, source: Source, line: &str, parsed: &Parsed<'_>) -> Option<WordingId> {
        let kind = Kind::of(line, parsed.statement)?;
        let hash = Some(wording::hash(line, parsed.writer))
            .filter(|&hash| self.wordings.len() < WORDINGS_MAX || self.ids.contains_key(&(Some(hash), kind)));
        let next = WordingId::new(self.wordings.len() as u16 + 1)?;
        Some(*self.ids.entry((hash, kind)).or_insert_with(|| {
            self.wordings.push((kind, hash.map(|_| (source, line.to_owned()))));
            next
        }))
    }

    pub(in crate::trace) fn wording(&self, id: WordingId) -> &(Kind, Option<(Source, String)>) {
        &self.wordings[usize::from(id.get()) - 1]
    }
}

impl Kind {
    fn of(line: &str, statement: Option<Statement<&str>>) -> Option<Self> {
        let level = level(line).unwrap_or_default().trim_start_matches("level=").trim_start_matches(['[', '"', ' ']);
        // The levels with these initials are error, fatal and critical.
        let is_error = level.starts_with(['E', 'e', 'F', 'f', 'C', 'c']);
        let is_known_error = matches!(statement, Some(Statement::Clue(clue, _)) if is_error || clue == Clue::DiskError);
        let is_warning = is_error || is_known_error || level.starts_with(['W', 'w']);
        let is_unrecognised = statement.is_none() && (is_error || is_about_leaders(line));
        // Panics have their own list.
        let is_notable = (is_warning || is_unrecognised) && statement != Some(Statement::Panicked);
        is_notable.then_some(Self { is_warning, is_error, is_unrecognised, is_known_error })
    }
}

/// A text that starts with the line's first level. A message can quote another one.
fn level(line: &str) -> Option<&str> {
    // Kubernetes starts its own lines like `I0102`, and their messages often with "Error".
    let is_klog = matches!(line.as_bytes(), [b'I' | b'W' | b'E', b'0' | b'1', _, _, _, b' ', ..]);
    let head = if is_klog || line.starts_with('{') { "" } else { line };
    let mut before = "";
    for (at, word) in head.split_ascii_whitespace().take(PREFIXED_HEAD_WORDS).enumerate() {
        // capnslog writes `W | `.
        if word == "|" && ["C", "E", "W", "N", "I", "D"].contains(&before) {
            return Some(before);
        } else if word.starts_with("{\"") {
            break;
        }
        // go-ethereum writes `ERROR[time]`. In a sentence, "error" is no level.
        let level = word.split_once('[').filter(|_| at == 0 && !word.starts_with('[')).map_or(word, |(level, _)| level);
        let is_in_sentence = || at > 0 && !before.contains(char::is_numeric) && !word.contains(['[', '=']);
        if time::is_level(level) && (!level.contains(char::is_lowercase) || (at < HEAD_WORDS && !is_in_sentence())) {
            return Some(level);
        }
        before = word;
    }
    Some(line.split_once("level\":")?.1)
}

/// Whether a line without a time still looks like one of a log, and not like a note.
pub(super) fn has_level(line: &str) -> bool {
    level(line).is_some()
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
