//! Entries written as pairs. One part is the term, and the other is an index, a number within the term, or a command.

mod scan;

use scan::{Form, Pair, Run};

use super::choices::Choices;
use super::draft::{self, Draft};
use super::header::Start;
use crate::solve::rows::token::Tokenizer;
use crate::solve::{ENTRIES_MAX, Meaning, RowsError, RowsProblem, SERVERS_MAX};

const SIDES: [Meaning; 2] = [Meaning::TermFirst, Meaning::TermSecond];

/// Replaces each pair by its term, if the logs consist of pairs. Returns their first index, if they have indexes.
pub(super) fn keep_terms(
    lines: &mut [String],
    tokens: Tokenizer,
    choices: &mut Choices,
) -> Result<Option<Start>, RowsError> {
    let runs: Vec<Run> = lines.iter().enumerate().flat_map(|(at, line)| scan::runs(at, line)).collect();
    let Some(example) = runs.iter().find(|run| must_be_pairs(run, lines)) else { return Ok(None) };
    let Some(around) = rows_around(&runs, lines, tokens) else { return Ok(None) };
    let (line, form) = (example.line as u32 + 1, example.pairs[0].form);
    let doubt = RowsProblem::Ambiguous.at(line, &lines[example.line][example.bytes.clone()]);
    let numeric: Vec<usize> = (0..2).filter(|&side| all(&runs).all(|pair| pair.number(side).is_some())).collect();

    // In `[1,1], [1,2]`, each bracket may be a log of two entries instead of one entry.
    let is_alone = runs.len() == 1 && around.len() == 1;
    let can_be_logs = matches!(form, Form::Bracketed(_))
        && numeric.len() == 2
        && !around.iter().any(Draft::is_named)
        && (is_alone || (form == Form::Bracketed('[') && !is_in_list(example, lines)));
    let is_list_of_logs = form == Form::Bracketed('[') || (form == Form::Bracketed('{') && !is_in_list(example, lines));
    if can_be_logs && is_alone && is_list_of_logs {
        return Ok(None);
    }
    if runs.len() > SERVERS_MAX {
        return Err(RowsProblem::TooManyServers { at_most: SERVERS_MAX }.at(line, runs.len()));
    }
    if numeric.is_empty() || all(&runs).any(|pair| pair.form != form) {
        return Err(doubt);
    }

    let (sides, is_certain) = term_sides(&runs, form, numeric);
    let side = if is_certain && !can_be_logs {
        sides[0]
    } else {
        let options: Vec<_> =
            sides.iter().map(|&side| SIDES[side]).chain(can_be_logs.then_some(Meaning::SeveralLogs)).collect();
        match choices.choose(&options, doubt.clone())? {
            Meaning::SeveralLogs => return Ok(None),
            chosen => usize::from(chosen == Meaning::TermSecond),
        }
    };
    let first_index = match form {
        Form::Keyed if all(&runs).all(|pair| pair.index.is_none()) => None,
        Form::Keyed => Some(counts_from(&runs, |pair| pair.index).ok_or(doubt)?),
        // Here the part beside the term is no index, even if it counts up. It may be a command, or count within a term.
        Form::Bracketed('{') => None,
        Form::Joined('.') if side == 0 && counts_within_terms(&runs) => None,
        _ => counts_from(&runs, |pair| pair.number(1 - side)),
    };
    if let Some((run, pair)) = with_other_command(&runs, side) {
        choices.choose(&[Meaning::TermsOnly], RowsProblem::Ambiguous.at(run.line as u32 + 1, pair.parts.join(" ")))?;
    }
    for run in runs.iter().rev() {
        let terms: Vec<&str> = run.pairs.iter().map(|pair| pair.parts[side].as_str()).collect();
        lines[run.line].replace_range(run.bytes.clone(), &format!(" {} ", terms.join(" ")));
    }
    Ok(first_index.map(|index| Start { line, index }))
}

fn all(runs: &[Run]) -> impl Iterator<Item = &Pair> {
    runs.iter().flat_map(|run| &run.pairs)
}

fn is_in_list(run: &Run, lines: &[String]) -> bool {
    lines[run.line][..run.bytes.start].trim_end().ends_with('[')
}

/// Whether the text of a [`Run`] can only mean entries of two parts. A single `(1,2)` may instead be a log of two
/// entries, and `1:2` a server's name and an entry.
fn must_be_pairs(run: &Run, lines: &[String]) -> bool {
    let first = &run.pairs[0];
    run.pairs.len() > 1
        || is_in_list(run, lines)
        || first.index.is_some()
        || (matches!(first.form, Form::Bracketed(_)) && first.has_command())
        || (first.form == Form::Joined(':') && lines[run.line][run.bytes.start..].starts_with(['[', '(']))
        || matches!(first.form, Form::Joined('.') | Form::Bracketed('<'))
}

/// Parses the rows with their pairs removed. Returns `None` if a line has other entries besides its pairs.
fn rows_around(runs: &[Run], lines: &[String], tokens: Tokenizer) -> Option<Vec<Draft>> {
    let (mut rest, mut has_pairs) = (lines.to_vec(), vec![false; lines.len()]);
    for run in runs.iter().rev() {
        // In `[1,1], [1,1], []`, the empty list can only be a log, so the lists beside it are logs too, and not pairs.
        let line = &lines[run.line];
        let before = line[..run.bytes.start].trim_end_matches([' ', ',']);
        let after = line[run.bytes.end..].trim_start_matches([' ', ',']);
        if ["[]", "[ ]", "()", "{}"].iter().any(|empty| before.ends_with(empty) || after.starts_with(empty)) {
            return None;
        }
        rest[run.line].replace_range(run.bytes.clone(), " - ");
        has_pairs[run.line] = true;
    }
    // Add a dummy line, because `;` and `]` are ambiguous in a text of one line.
    rest.push("-".into());
    let (mut drafts, _) = draft::split(&rest, tokens, &mut Choices::default()).ok()?;
    drafts.pop();
    drafts.iter().all(|draft| !has_pairs[draft.line as usize - 1] || draft.terms().is_empty()).then_some(drafts)
}

/// The parts of a pair (0 or 1) that can be the term, and whether the first of those is certainly the term.
fn term_sides(runs: &[Run], form: Form, numeric: Vec<usize>) -> (Vec<usize>, bool) {
    let first_index = |side| counts_from(runs, |pair| pair.number(side));
    let is_index = |side| first_index(side).is_some_and(|first| first <= 1);
    let is_marked = |side: &usize| all(runs).all(|pair| pair.parts[*side].starts_with(['t', 'T']));
    if let Some(side) = numeric.iter().copied().find(is_marked) {
        return (vec![side], true);
    }
    match (form, &numeric[..]) {
        (Form::Keyed, _) => (vec![0], true),
        // In `(1,x) (2,y)`, the numbers may be indexes. In a lone `(2,x)`, 2 is a term: index 1 would be missing.
        (_, &[side]) if runs.iter().all(|run| run.pairs.len() == 1) => (numeric, !is_index(side)),
        (_, &[side]) => (numeric, first_index(side).is_none()),
        _ if all(runs).all(|pair| pair.number(0) == pair.number(1)) => (vec![0], true),
        // In Go's `{1 101}`, either field may be the term: their order is free, and the command is often a number.
        (Form::Bracketed('{'), _) => (numeric, false),
        (Form::Joined('.'), _) if counts_within_terms(runs) => (numeric, first_index(0).is_none()),
        _ if is_index(0) && first_index(1).is_none() => (vec![1], true),
        _ if is_index(1) && first_index(0).is_none() => (vec![0], true),
        _ => (numeric, false),
    }
}

/// The number at which every log starts, if `number` counts up by one along each log.
fn counts_from(runs: &[Run], number: impl Fn(&Pair) -> Option<u32>) -> Option<u32> {
    let first = number(&runs[0].pairs[0])?;
    let counts = |run: &Run| {
        (u64::from(first)..).zip(&run.pairs).all(|(index, pair)| number(pair).map(u64::from) == Some(index))
    };
    runs.iter().all(counts).then_some(first)
}

/// Whether the second part counts from 1 within each term, as in `2.1 2.2 4.1`.
fn counts_within_terms(runs: &[Run]) -> bool {
    let mut terms = runs.iter().flat_map(|run| run.pairs.chunk_by(|one, next| one.number(0) == next.number(0)));
    terms.all(|term| (1..).zip(term).all(|(number, pair)| pair.number(1) == Some(number)))
}

/// Finds an entry whose command differs from another's with the same index and term. The terms alone would hide that.
fn with_other_command(runs: &[Run], side: usize) -> Option<(&Run, &Pair)> {
    let differs = |(one, other): &(&Pair, &Pair)| {
        one.number(side) == other.number(side) && one.parts[1 - side] != other.parts[1 - side]
    };
    runs.iter().enumerate().find_map(|(at, run)| {
        let mut beside = runs[..at].iter().flat_map(|earlier| run.pairs.iter().zip(&earlier.pairs).take(ENTRIES_MAX));
        beside.find(differs).map(|(pair, _)| (run, pair))
    })
}
