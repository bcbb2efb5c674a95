//! Separates the sentences, titles and answer options of a pasted question from its notation.
//!
//! These are heuristics, and no verdict depends on them: removed text is listed, and the rest is only suggested to the
//! user. A line that looks like notation with a typo is kept, because its parse error is the better message.

use std::ops::Range;

use super::in_sentences::named_lists;
use super::kind::{Kind, begins_step};
use super::{Doubt, ProseLine, SolvedText};
use crate::solve::clients::{HistoryProblem, is_history};
use crate::solve::rows::{LINE_ENDS, has_unknown_word, parse_rows_with_votes, readings, title_lines};
use crate::solve::server::{StepsProblem, solve_steps};
use crate::solve::{Meaning, Reading, RowsError, RowsProblem, parse_rows};

/// Each attempt parses the whole text again. This bounds the total number of bytes parsed.
const BYTES_READ_MAX: usize = 100_000;
/// The minimum number of words in a sentence. Fewer may be a step or an operation that is still being typed.
const SENTENCE_WORDS_MIN: usize = 5;
const REMARK_MARKS: [&str; 11] = ["<-", "<=", "->", "←", "→", "(", "（", "-- ", "— ", "✓", "✗"];
const REMARK_STARTS_MAX: usize = 8;
const NOTHING: Range<usize> = 0..0;

/// A text whose prose is being removed. A removed line stays as an empty line, so that line numbers do not change.
struct Parts<'a> {
    lines: Vec<&'a str>,
    prose: Vec<ProseLine>,
}

impl Parts<'_> {
    fn keep(&mut self, at: usize, kept: Range<usize>) {
        let line = self.lines[at];
        let removed = [line[..kept.start].trim(), line[kept.end..].trim()].into_iter().filter(|text| !text.is_empty());
        self.prose.extend(removed.map(|text| ProseLine { line: at as u32 + 1, text: text.into() }));
        self.lines[at] = &line[kept];
    }

    fn offer(mut self, mut readings: Vec<Reading>) -> SolvedText {
        self.prose.sort_by_key(|prose| prose.line);
        readings.iter_mut().for_each(|reading| reading.meanings.insert(0, Meaning::WithoutProse));
        SolvedText::Unclear { doubt: Doubt::Prose { lines: self.prose }, readings }
    }
}

/// Removes the prose, and returns the interpretations of the rest, or its error. `None` if nothing of `kind` remains.
pub(super) fn without_prose(kind: Kind, text: &str) -> Option<SolvedText> {
    let text = text.replace("\r\n", "\n");
    let mut parts = Parts { lines: text.split(LINE_ENDS).collect(), prose: Vec::new() };
    let lines_of_rows = match kind {
        Kind::Steps => parts.lines.iter().position(|line| is_step(line))?,
        Kind::History => 0,
        // Do not strip `voted` or `candidate` as prose. They are valid, and only the steps after them are missing.
        Kind::Logs if parse_rows(&text).is_err() && parse_rows_with_votes(&text).is_ok() => return None,
        Kind::Logs => parts.lines.len(),
    };
    // First strip prose from the lines with logs: prose in one of them can cause a parse error in another.
    for at in 0..lines_of_rows {
        let line = parts.lines[at];
        if let Some(kept) = before_remark(line).or_else(|| has_foreign_words(line).then(|| rows_in(line))?) {
            parts.keep(at, kept);
        }
    }
    // Run twice, because a title may pass for a server's name until a similar title has been removed.
    for _ in 0..2 {
        for line in title_lines(&parts.lines[..lines_of_rows].join("\n")) {
            parts.keep(line as usize - 1, NOTHING);
        }
    }
    for _ in 0..BYTES_READ_MAX / text.len().max(1) {
        let solved = kind.solve(&parts.lines.join("\n"));
        let line = match solved {
            SolvedText::Invalid { ref error } if error.problem == RowsProblem::NoRows => return named_lists(&text),
            SolvedText::InvalidHistory { ref error } if error.problem == HistoryProblem::NoOperations => return None,
            SolvedText::Invalid { ref error } => line_of_title(error),
            SolvedText::InvalidHistory { ref error } => Some(error.line),
            SolvedText::InvalidSteps { ref error } => match &error.problem {
                StepsProblem::NoState => return None,
                StepsProblem::Rows { error } => line_of_title(error),
                _ => error.line,
            },
            _ if parts.prose.is_empty() => return Some(solved),
            SolvedText::Unclear { readings, .. } => return Some(parts.offer(readings)),
            _ => {
                let filled: Vec<&str> = parts.lines.iter().copied().filter(|line| !line.trim().is_empty()).collect();
                return Some(parts.offer(vec![Reading { meanings: Vec::new(), text: filled.join("\n") }]));
            }
        };
        let notation_in = |at: usize| {
            let line = *parts.lines.get(at)?;
            let kept = match kind {
                _ if at < lines_of_rows => rows_in(line),
                Kind::Steps => step_in(line),
                _ => operations_in(line),
            };
            Some((at, kept.filter(|kept| kept.len() < line.len())?))
        };
        match line.and_then(|line| notation_in((line as usize).checked_sub(1)?)) {
            Some((at, kept)) => parts.keep(at, kept),
            None => return Some(solved),
        }
    }
    None
}

/// The line of an error, if a title such as `3.` or an answer option such as `S1, S2` can have caused it.
fn line_of_title(error: &RowsError) -> Option<u32> {
    matches!(error.problem, RowsProblem::Unexpected | RowsProblem::ServerTwice).then_some(error.line)
}

fn is_rows(text: &str) -> bool {
    parse_rows_with_votes(text).is_ok() || !readings(text, true).is_empty()
}

/// Whether a line is a named row. Checks the name and the log separately, because `S3: 1` alone lacks S1 and S2.
fn is_named_row(line: &str) -> bool {
    let Some((name, log)) = line.split_once([':', '：']) else { return false };
    let problem = parse_rows_with_votes(&format!("{name}: 1")).err().map(|error| error.problem);
    matches!(problem, None | Some(RowsProblem::ServerNumber { .. } | RowsProblem::LeaderWithoutTerm)) && is_rows(log)
}

/// The byte range of the row in a line that ends in a remark, set apart by an arrow, a bracket, a dash or a wide gap.
fn before_remark(line: &str) -> Option<Range<usize>> {
    let is_row = |text: &str| is_named_row(text) || (numbers(text) > 1 && is_rows(text));
    let starts_remark = |&at: &usize| {
        let (row, rest) = line.split_at(at);
        let is_apart =
            row.ends_with("  ") || row.ends_with('\t') || REMARK_MARKS.iter().any(|mark| rest.starts_with(mark));
        let is_entry =
            rest.trim_start_matches('(').starts_with(|sign: char| sign.is_ascii_digit() || " \t[{".contains(sign));
        // The bracket in `1:put(x)` belongs to its command.
        let is_call = rest.starts_with('(') && row.ends_with(|sign: char| sign.is_ascii_alphabetic());
        is_apart && !is_entry && !is_call && !row.trim().is_empty()
    };
    let starts: Vec<usize> =
        line.char_indices().map(|(at, _)| at).filter(starts_remark).take(REMARK_STARTS_MAX).collect();
    let row = starts.iter().rev().map(|&at| line[..at].trim_end()).find(|row| is_row(row))?;
    let remark = &line[row.len()..];
    // In `1 2 (crashes) 3`, the log continues after the remark, so the line must not be cut.
    let has_entries = remark.rsplit_once(')').is_some_and(|(_, end)| numbers(end) > foreign_words(end));
    (!is_row(line) && first_name(remark).is_none() && !has_entries).then_some(0..row.len())
}

fn is_foreign(word: &str) -> bool {
    has_unknown_word(word) || word.chars().any(|sign| ('\u{c0}'..'\u{2000}').contains(&sign))
}

fn foreign_words(text: &str) -> usize {
    text.split_whitespace().filter(|word| is_foreign(word)).count()
}

/// Counts the numbers that are not part of a word.
fn numbers(text: &str) -> usize {
    let words = text.split(|sign: char| sign.is_whitespace() || ",;|/:=()[]{}".contains(sign));
    words.filter(|word| word.parse::<u32>().is_ok()).count()
}

/// Whether a line has unknown words, and cannot be part of the notation for logs.
fn has_foreign_words(line: &str) -> bool {
    use RowsProblem as P;
    let is_final = |error: RowsError| match error.problem {
        P::NoRows | P::ServerNumber { .. } => false,
        P::Unexpected | P::OneNumber | P::PartlyUnknown | P::Gap | P::TermRange { .. } => true,
        _ => foreign_words(line) > 1,
    };
    // Also try below a header, because annotated entries such as `1c` in the solver's own output parse only there.
    let fails = |above| parse_rows_with_votes(&format!("{above}{line}")).is_err_and(is_final);
    is_foreign(line) && fails("") && fails("index\n") && !is_rows(line) && !is_named_row(line)
}

/// The position of the first name such as `S1:` or `S1 =`.
fn first_name(line: &str) -> Option<usize> {
    line.match_indices('S').map(|(at, _)| at).find(|&at| {
        let rest = line[at + 1..].strip_prefix(|sign: char| sign.is_ascii_digit());
        rest.is_some_and(|rest| rest.trim_start().starts_with([':', '：', '=']))
    })
}

/// The rows within a line, as in `Given S1: 1 1, S2: 1. Who wins?`. `None` if the whole line is meant as rows.
fn rows_in(line: &str) -> Option<Range<usize>> {
    let name = first_name(line);
    let start = name.unwrap_or(0);
    let mut end = start;
    for word in line[start..].split_inclusive([' ', '\t', '。']) {
        if end > start && is_foreign(word) {
            break;
        }
        end += word.len();
        if word.trim_end().ends_with(['.', '。']) && end > start + word.len() {
            break;
        }
    }
    let (rows, rest) = (line[start..end].trim_end(), &line[end..]);
    let rows = rows.trim_end_matches("<--").trim_end_matches("<-").trim_end_matches([' ', '.', '。', ',', '←']);
    let is_remark = (rest.is_empty() || foreign_words(rest) > numbers(rest)) && first_name(rest).is_none();
    // A single row such as `S3: 1` fails only because S1 and S2 are missing, which is fine here.
    let is_one_row =
        || parse_rows_with_votes(rows).is_err_and(|error| matches!(error.problem, RowsProblem::ServerNumber { .. }));
    if is_remark && numbers(rows) > usize::from(name.is_none()) && (is_rows(rows) || is_one_row()) {
        return Some(start..start + rows.len());
    }
    let starts_with_name = name.is_some_and(|at| line[..at].trim().is_empty());
    (!starts_with_name && numbers(line) <= foreign_words(line).max(1)).then_some(NOTHING)
}

fn is_sentence(line: &str) -> bool {
    let is_plain =
        |word: &&str| word.trim_end_matches(['.', ',', '?', ':']).bytes().all(|byte| byte.is_ascii_alphabetic());
    line.split_whitespace().filter(is_plain).count() >= SENTENCE_WORDS_MIN + 2 * numbers(line)
}

/// Whether a line is meant as a step, and is not a sentence that merely begins like one.
fn is_step(line: &str) -> bool {
    let has_other_words =
        || solve_steps(&format!("?\n{line}")).is_err_and(|error| error.problem == StepsProblem::Unexpected);
    begins_step(line) && !(is_sentence(first_sentence(line)) && has_other_words())
}

/// The first sentence of a line. The dot in `1. S1 restarts` does not end a sentence.
fn first_sentence(line: &str) -> &str {
    let end = line.match_indices(". ").find(|(at, _)| line[..*at].trim().contains(' '));
    end.map_or(line, |(at, _)| &line[..=at])
}

fn step_in(line: &str) -> Option<Range<usize>> {
    if is_step(line) {
        return Some(0..first_sentence(line).len());
    }
    let key = line.split([':', '=']).next().unwrap_or_default().trim().to_ascii_lowercase();
    let is_field = !key.contains(' ') && ["term", "index", "entries", "commit"].iter().any(|name| key.contains(name));
    (!is_field).then_some(NOTHING)
}

fn operations_in(line: &str) -> Option<Range<usize>> {
    let has_bar = line.contains("|-") || line.contains("-|");
    (!has_bar && (!is_history(line) || is_sentence(line))).then_some(NOTHING)
}
