//! Chooses the errors and the lines about leaders that the table does not use. One of them may be the deciding line.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::ServerId;
use serde::Serialize;

use super::{Place, TableRow};
use crate::trace::convert::notable;
use crate::trace::{Clue, Source, Statement, Trace};

const QUOTES_MAX: usize = 50;
/// Limits the memory for a log in which every line is different.
const WORDINGS_MAX: usize = 10_000;
const TEXT_CHARS_MAX: usize = 2_000;

/// Lines that the table does not use.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct UnusedLines {
    /// The number of lines, also of those that no quote stands for.
    pub count: u64,
    /// At most 50. Errors and other lines take turns, each with the latest first, so any start of the list is a fair choice.
    pub quotes: Vec<Quote>,
}

/// The first of the lines that have one wording.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Quote {
    /// The line.
    pub source: Source,
    /// Its event, if it has one.
    pub place: Option<Place>,
    /// Its writer, if that is known.
    pub server: Option<ServerId>,
    /// Whether it has the level of an error.
    pub is_error: bool,
    /// The number of such lines, of all servers.
    pub count: u64,
    /// Its first 2,000 characters.
    pub text: String,
}

#[derive(Default)]
struct Groups<'a> {
    count: u64,
    by_wording: BTreeMap<Vec<&'a str>, Quote>,
}

impl<'a> Groups<'a> {
    fn add(&mut self, text: &'a str, source: Source, place: Option<Place>, server: Option<ServerId>) {
        self.count += 1;
        let wording = notable::wording(text);
        if let Some(first) = self.by_wording.get_mut(&wording) {
            first.count += 1;
        } else if self.by_wording.len() < WORDINGS_MAX {
            let (is_error, text) = (notable::is_error(text), text.chars().take(TEXT_CHARS_MAX).collect());
            self.by_wording.insert(wording, Quote { source, place, server, is_error, count: 1, text });
        }
    }

    fn finish(mut self, rows: &'a [TableRow]) -> UnusedLines {
        for reason in rows.iter().flat_map(|row| &row.outage).flat_map(|outage| &outage.reasons) {
            self.count -= self.by_wording.remove(&notable::wording(&reason.text)).map_or(0, |shown| shown.count);
        }
        let mut all: Vec<Quote> = self.by_wording.into_values().collect();
        all.sort_unstable_by_key(|quote| (quote.place.map(|place| place.position), quote.source));
        let (mut errors, mut others): (Vec<_>, Vec<_>) = all.into_iter().partition(|quote| quote.is_error);
        let in_turns = (0..QUOTES_MAX).flat_map(|_| [errors.pop(), others.pop()]).flatten();
        UnusedLines { count: self.count, quotes: in_turns.take(QUOTES_MAX).collect() }
    }
}

/// The lines that were not recognised, and the recognised errors that no row quotes.
pub(super) fn find(trace: &Trace, rows: &[TableRow]) -> (UnusedLines, UnusedLines) {
    if !trace.format.is_log() {
        return Default::default();
    }
    let (mut unrecognised, mut errors) = (Groups::default(), Groups::default());
    let mut stated_lines = BTreeSet::new();
    for stated in &trace.statements {
        let Some(event) = trace.event(stated.position).filter(|event| stated_lines.insert(event.source)) else {
            continue;
        };
        if let (Statement::Clue(clue, _), Some(text)) = (stated.statement, trace.text(stated.position))
            && (clue == Clue::DiskError || notable::is_error(text))
        {
            let place = Place { position: stated.position, at_us: event.at, source: event.source };
            errors.add(text, event.source, Some(place), Some(stated.writer));
        }
    }
    let texts =
        trace.annotations.iter().filter_map(|(source, annotation)| Some((*source, annotation.text.as_deref()?)));
    let mut left: BTreeMap<Source, &str> = BTreeMap::new();
    left.extend(texts.filter(|(source, text)| !stated_lines.contains(source) && notable::is_notable(text)));
    for (position, event) in trace.events().enumerate().filter(|(_, event)| !event.assumed) {
        if let Some(text) = left.remove(&event.source) {
            let place = Place { position, at_us: event.at, source: event.source };
            unrecognised.add(text, event.source, Some(place), event.server);
        }
    }
    left.into_iter().for_each(|(source, text)| unrecognised.add(text, source, None, None));
    (unrecognised.finish(rows), errors.finish(rows))
}
