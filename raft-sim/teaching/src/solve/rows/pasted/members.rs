//! Decides which rows are servers. One server too many changes the majority, and so the verdict.

use super::choices::Choices;
use super::draft::Draft;
use super::names::{Name, Style};
use crate::solve::rows::row::CELL_SEPARATORS;
use crate::solve::rows::token::{Keyword, Token};
use crate::solve::{Meaning, RowsError, RowsProblem};

const EMPTY_LOG: Token = Token::Sign('-');

fn is_empty_log(line: u32, choices: &mut Choices) -> Result<bool, RowsError> {
    let options = [Meaning::NoEmptyLogs, Meaning::EmptyLogs];
    Ok(choices.choose(&options, RowsProblem::BlankLine.at(line, ""))? == Meaning::EmptyLogs)
}

/// Resolves rows of empty cells, as in `,,,` or after a final `/`. If the servers have names, such rows are dropped.
pub(super) fn settle_blank_rows(drafts: &mut Vec<Draft>, choices: &mut Choices) -> Result<(), RowsError> {
    let Some(blank) = drafts.iter().find(|draft| draft.is_blank()) else { return Ok(()) };
    let have_names = drafts.iter().filter(|draft| draft.is_named()).count() > 1;
    if !have_names && is_empty_log(blank.line, choices)? {
        drafts.iter_mut().filter(|draft| draft.is_blank()).for_each(|draft| draft.tokens = vec![EMPTY_LOG]);
    }
    drafts.retain(|draft| !draft.is_blank());
    Ok(())
}

/// Resolves each blank line before an unnamed row, which may or may not be an empty log.
pub(super) fn settle_blank_lines(
    drafts: &mut Vec<Draft>,
    blank: &[u32],
    choices: &mut Choices,
) -> Result<(), RowsError> {
    for &line in blank {
        let next = drafts.partition_point(|draft| draft.line < line);
        if next > 0 && drafts.get(next).is_some_and(|draft| !draft.is_named()) && is_empty_log(line, choices)? {
            drafts.insert(next, Draft::unnamed(line, &[EMPTY_LOG]));
        }
    }
    Ok(())
}

/// Whether a draft's name is like `S1`, or has the same style as another row's name. A lone title such as `Q1:` is not.
fn is_like_server(draft: &Draft, drafts: &[Draft]) -> bool {
    let mut alike =
        (0..drafts.len()).filter(|&at| drafts[at].name.style == draft.name.style && !std::ptr::eq(&drafts[at], draft));
    let has_log =
        |at: usize| drafts[at].has_log() || drafts.get(at + 1).is_some_and(|next| !next.is_named() && next.has_log());
    match draft.name.style {
        Style::Server => true,
        Style::Unnamed => false,
        // A word counts as a server's name only if another row named by a word has a log. Otherwise `Logs:` and
        // `Answer:` would both count as servers.
        Style::Word => alike.any(has_log),
        _ => alike.next().is_some(),
    }
}

pub(super) fn is_title(draft: &Draft, drafts: &[Draft]) -> bool {
    let is_bare = draft.tokens.iter().all(|token| token.is(":\t") || token.keyword() == Some(Keyword::Filler));
    is_bare && !draft.is_blank() && !is_like_server(draft, drafts)
}

/// Joins a name with the log on the lines below it, as in a table copied from a PDF.
pub(super) fn join_lines(drafts: Vec<Draft>, choices: &mut Choices) -> Result<Vec<Draft>, RowsError> {
    let is_head = |draft: &Draft| !draft.has_log() && (is_like_server(draft, &drafts) || draft.says(Keyword::Leader));
    let heads: Vec<bool> = drafts.iter().map(is_head).collect();
    let (mut rows, mut is_below_head, mut last_line) = (Vec::<Draft>::new(), false, 0);
    for (draft, is_head) in drafts.into_iter().zip(heads) {
        let can_continue = std::mem::replace(&mut last_line, draft.line) < draft.line && !draft.is_named() && !is_head;
        let is_note = !draft.has_log() && (draft.says(Keyword::Term) || draft.says(Keyword::Commit));
        match rows.last_mut().filter(|row| can_continue && (is_below_head || (is_note && row.is_named()))) {
            Some(row) => {
                if row.has_log() || !row.is_named() {
                    choices.choose(&[Meaning::LinesJoined], draft.error(RowsProblem::Ambiguous))?;
                }
                // Insert a colon, so that the entries are not read as part of a preceding `term 3`.
                row.tokens.extend((!row.has_log()).then_some(Token::Sign(':')));
                row.tokens.extend(draft.tokens);
            }
            None => {
                is_below_head = is_head;
                rows.push(draft);
            }
        }
    }
    Ok(rows)
}

/// Resolves each name without a log, which is either an empty log (`S3:`) or a title (`Logs:`).
pub(super) fn settle_lone_names(drafts: &mut Vec<Draft>, choices: &mut Choices) -> Result<(), RowsError> {
    let is_server = |draft: &Draft| {
        // Reject `S3 crashed` as ambiguous, because it does not state whether the log of S3 is empty.
        if !draft.has_log() && draft.says(Keyword::Down) && !draft.has(":") {
            return Err(draft.error(RowsProblem::Ambiguous));
        }
        let has_note = draft.says(Keyword::Term) || draft.says(Keyword::Down);
        let shares_line = || drafts.iter().filter(|other| other.line == draft.line).nth(1).is_some();
        if draft.has_log() || (has_note && (draft.is_named() || shares_line())) {
            return Ok(true);
        }
        if !has_note && !is_like_server(draft, drafts) {
            return Err(draft.error(RowsProblem::Ambiguous));
        }
        let is_neighbour = |other: &Draft| {
            other.name.style == draft.name.style
                && other.name.text.as_bytes()[0].abs_diff(draft.name.text.as_bytes()[0]) == 1
        };
        let is_certain = match draft.name.style {
            Style::Server | Style::Numbered(_) => true,
            Style::Letter { .. } => drafts.iter().any(is_neighbour),
            Style::Word => draft.has(CELL_SEPARATORS) && !draft.has(":"),
            Style::Unnamed => false,
        };
        Ok(is_certain || is_empty_log(draft.line, choices)?)
    };
    let mut are_servers = drafts.iter().map(is_server).collect::<Result<Vec<_>, _>>()?.into_iter();
    drafts.retain(|_| are_servers.next() == Some(true));
    Ok(())
}

/// Resolves rows whose names differ in style. Among `S1` and `S2`, a row such as `a) 3`, `Points: 10` or `7` may be an
/// answer option, a remark or a page number.
pub(super) fn settle_odd_rows(drafts: &mut Vec<Draft>, choices: &mut Choices) -> Result<(), RowsError> {
    let is_added = |draft: &Draft| !draft.is_named() && draft.has("?");
    let styles: Vec<&Style> = drafts.iter().filter(|draft| !is_added(draft)).map(|draft| &draft.name.style).collect();
    let first_repeated = (0..styles.len()).find(|&at| styles[..at].contains(&styles[at]));
    let first_follower = usize::from(drafts.first().is_some_and(|first| first.says(Keyword::Leader)));
    let Some(usual) = styles.get(first_repeated.unwrap_or(first_follower)).copied().cloned() else { return Ok(()) };
    let is_odd = |draft: &Draft| {
        ![&usual, &Style::Server].contains(&&draft.name.style) && !draft.says(Keyword::Leader) && !is_added(draft)
    };
    let Some(odd) = drafts.iter().find(|draft| is_odd(draft)) else { return Ok(()) };
    if choices.choose(&[Meaning::NoOddRows, Meaning::OddRows], odd.error(RowsProblem::Ambiguous))? == Meaning::OddRows {
        drafts.iter_mut().filter(|draft| is_odd(draft)).for_each(|draft| draft.name = Name::default());
    } else {
        drafts.retain(|draft| !is_odd(draft));
    }
    Ok(())
}
