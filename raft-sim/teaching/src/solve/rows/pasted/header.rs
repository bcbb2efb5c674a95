//! Recognises a table's header row of indexes, and its first column of server numbers.

use super::choices::Choices;
use super::draft::Draft;
use super::lines::RULE;
use super::names::Name;
use crate::solve::rows::SUSPECTED_HEADER_MIN;
use crate::solve::rows::row::CELL_SEPARATORS;
use crate::solve::rows::token::{Keyword, Token};
use crate::solve::{Meaning, RowsError, RowsProblem};

/// Words that make a row a header, in addition to the keywords for an index and a server.
const TITLES: [&str; 5] = ["slot", "position", "name", "id", "#"];
/// Other words that a header may have. `term` is not allowed, because it would give a column another meaning.
const CAPTIONS: [&str; 5] = ["logs", "entry", "entries", "terms", "条目"];
/// From this number of rows on, a first column 1, 2, 3 … may be server numbers. Two logs often start with 1 and 2.
const SUSPECTED_COLUMN_MIN: usize = 3;

/// The index of the logs' first entry, and the line that states it.
#[derive(Clone, Copy)]
pub(super) struct Start {
    pub(super) line: u32,
    pub(super) index: u32,
}

#[derive(Clone, Copy)]
pub(super) struct Header {
    pub(super) start: Option<Start>,
    /// The number of indexes in the header.
    pub(super) indexes: usize,
    has_server_column: bool,
}

/// The first number that is not its predecessor plus one.
fn first_non_consecutive(numbers: &[u32]) -> Option<u32> {
    numbers.windows(2).find(|two| two[0].checked_add(1) != Some(two[1])).map(|two| two[1])
}

/// Removes the first row as the header, along with a Markdown rule below it.
fn take(drafts: &mut Vec<Draft>) -> Header {
    let first = drafts.remove(0);
    if drafts.first().is_some_and(|second| is_short_rule(second) && second.line == first.line + 1) {
        drafts.remove(0);
    }
    let indexes = first.terms();
    let start = indexes.first().map(|&index| Start { line: first.line, index });
    Header { start, indexes: indexes.len(), has_server_column: first.says(Keyword::Server) }
}

fn is_short_rule(draft: &Draft) -> bool {
    !draft.is_named() && draft.has("|") && draft.has("-") && draft.tokens.iter().all(|token| token.is("|-"))
}

/// Removes and returns a header with a title, such as `index: 1 2 3`.
pub(super) fn take_titled(drafts: &mut Vec<Draft>) -> Result<Option<Header>, RowsError> {
    let Some(first) = drafts.first() else { return Ok(None) };
    let is_among = |words: &[&str], word: &str| words.contains(&word.to_ascii_lowercase().as_str());
    let is_title = |token: &Token| {
        matches!(token.keyword(), Some(Keyword::Index | Keyword::Server)) || is_among(&TITLES, &token.to_string())
    };
    let fits = |token: &Token| match token {
        Token::Word(word, digits) => {
            digits.is_empty()
                && (is_title(token) || token.keyword() == Some(Keyword::Filler) || is_among(&CAPTIONS, word))
        }
        _ => token.is_number() || token.is(",\t|;:=#()[]\\->→.…_"),
    };
    let has_title =
        if first.is_named() { is_among(&TITLES, &first.name.text) } else { first.tokens.iter().any(is_title) };
    if !has_title || !first.tokens.iter().all(fits) {
        return Ok(None);
    }
    match first_non_consecutive(&first.terms()) {
        Some(index) => Err(RowsProblem::HeaderStart.at(first.line, index)),
        None => Ok(Some(take(drafts))),
    }
}

/// Removes and returns a header that has only indexes.
pub(super) fn take_bare(
    drafts: &mut Vec<Draft>,
    lines: &[String],
    choices: &mut Choices,
) -> Result<Option<Header>, RowsError> {
    let [first, rest @ ..] = &drafts[..] else { return Ok(None) };
    let indexes = first.terms();
    let (Some(&start), Some(second)) = (indexes.first(), rest.first()) else { return Ok(None) };
    let has_words = first.is_named() || first.tokens.iter().any(|token| matches!(token, Token::Word(..)));
    if has_words || first_non_consecutive(&indexes).is_some() || second.line == first.line {
        return Ok(None);
    }
    let margin = |draft: &Draft| draft.tokens.iter().take_while(|token| token.is(CELL_SEPARATORS)).count();
    let has_corner = margin(first) > usize::from(first.has("|")) && margin(first) > margin(second);
    let has_rule = first.has("|") && (lines[first.line as usize] == RULE || (has_corner && is_short_rule(second)));
    let spans_all = rest.iter().all(|row| row.entries().len() <= indexes.len());
    let is_s1_below = rest.iter().any(|row| matches!(row.name.number, Some(0 | 1)));
    let are_labels_below = rest.iter().any(Draft::is_named)
        && rest.iter().all(|row| row.name.label.is_some() || row.says(Keyword::Leader));
    let is_certain = has_rule || is_s1_below || (spans_all && are_labels_below) || (has_corner && are_numbered(rest));

    let fits_as_log = rest.iter().any(Draft::is_named) || rest.iter().all(|row| indexes.starts_with(&row.terms()));
    let reaches_far = indexes.len() > 1 && indexes.last() >= Some(&(SUSPECTED_HEADER_MIN as u32));
    let is_own_start = start <= 1 || rest.iter().flat_map(Draft::terms).all(|term| term < start);
    let is_suspected = has_corner
        || (first.has("|") && is_short_rule(second))
        || (spans_all && reaches_far && is_own_start && !fits_as_log)
        || (indexes.len() > 1 && rest.len() >= SUSPECTED_COLUMN_MIN && are_numbered(rest));
    let doubt = first.error(RowsProblem::HeaderOrLog);
    let is_header = is_certain
        || (is_suspected && choices.choose(&[Meaning::Header, Meaning::NoHeader], doubt)? == Meaning::Header);
    Ok(is_header.then(|| take(drafts)))
}

/// The first number of each row. `None` unless each row is unnamed, is on its own line, and starts outside brackets.
fn first_column(drafts: &[Draft]) -> Option<Vec<u32>> {
    let first = |draft: &Draft| {
        let is_in_list = draft.tokens[..*draft.entries().first()?].iter().any(|token| token.is("[("));
        (!draft.is_named() && !is_in_list).then(|| draft.terms()[0])
    };
    drafts.windows(2).all(|two| two[0].line < two[1].line).then(|| drafts.iter().map(first).collect())?
}

fn are_numbered(drafts: &[Draft]) -> bool {
    first_column(drafts)
        .is_some_and(|numbers| matches!(numbers[..], [0 | 1, ..]) && first_non_consecutive(&numbers).is_none())
}

/// Turns the first number of each row into the row's name, if those numbers are server numbers.
pub(super) fn take_server_column(
    drafts: &mut [Draft],
    header: Option<Header>,
    choices: &mut Choices,
) -> Result<(), RowsError> {
    // Skip a leader's row above numbered followers, because it has no number.
    let is_leader_above =
        matches!(&*drafts, [first, second, ..] if first.says(Keyword::Leader) && second.says(Keyword::Filler));
    let drafts = &mut drafts[usize::from(is_leader_above)..];
    let Some(numbers) = first_column(drafts) else { return Ok(()) };
    let is_certain = header.is_some_and(|header| header.has_server_column)
        || (are_numbered(drafts) && check_width(drafts, header).is_err());
    let falls = |draft: &Draft| matches!(draft.terms()[..], [first, second, ..] if second < first);
    let is_suspected = are_numbered(drafts)
        && drafts.len() > 1
        && drafts.iter().any(|draft| draft.entries().len() > 1)
        && (drafts.len() >= SUSPECTED_COLUMN_MIN || header.is_some() || is_leader_above || drafts.iter().any(falls));
    let options = [Meaning::NumberedRows, Meaning::UnnumberedRows];
    if is_certain || (is_suspected && choices.choose(&options, drafts[1].error(RowsProblem::Ambiguous))? == options[0])
    {
        for (draft, number) in drafts.iter_mut().zip(numbers) {
            draft.remove_first_entry();
            draft.name = Name::of_number(number);
            if is_leader_above {
                (draft.name.number, draft.name.label) = (None, Some(format!("Follower{number}")));
            }
        }
    }
    Ok(())
}

pub(super) fn check_width(drafts: &[Draft], header: Option<Header>) -> Result<(), RowsError> {
    let Some(Header { indexes: indexes @ 1.., .. }) = header else { return Ok(()) };
    let longer = drafts.iter().find(|draft| draft.entries().len() > indexes);
    longer.map_or(Ok(()), |draft| Err(RowsProblem::PastHeader.at(draft.line, draft.entries().len())))
}
