//! Normalizes lists as programs print them: with a variable's name, over several lines, or in round brackets.

use super::lines::REMOVED;
use crate::solve::rows::token::{Token, tokens};
use crate::solve::{RowsError, RowsProblem};

const OPENING: [char; 2] = ['[', '{'];
const CLOSING: [char; 2] = [']', '}'];

fn filled(lines: &[String]) -> Vec<usize> {
    (0..lines.len()).filter(|&at| !lines[at].trim().is_empty() && lines[at] != REMOVED).collect()
}

/// How many more brackets a line opens than it closes.
fn opened(line: &str) -> isize {
    line.matches(OPENING).count() as isize - line.matches(CLOSING).count() as isize
}

/// Removes the outer list that encloses all logs, and joins each list that spans several lines into one line.
pub(super) fn unfold(lines: &mut [String]) {
    for line in lines.iter_mut() {
        if let Some(at) = line.find(OPENING)
            && line[..at].trim_end_matches([' ', ':', '=']).trim().eq_ignore_ascii_case("logs")
        {
            line.drain(..at);
        }
    }
    // Unwrap twice, because `{"logs": [...]}` has two outer levels.
    unwrap(lines);
    unwrap(lines);
    let (mut start, mut depth) = (0, 0);
    for at in filled(lines) {
        let continues = depth > 0
            && (lines[start].trim_end().ends_with(['[', '{', ',']) || lines[at].trim_start().starts_with(CLOSING));
        if continues {
            let line = std::mem::replace(&mut lines[at], REMOVED.into());
            depth += opened(&line);
            lines[start] += &format!(" {}", line.trim());
        } else {
            (start, depth) = (at, opened(&lines[at]));
        }
    }
}

fn unwrap(lines: &mut [String]) {
    let filled = filled(lines);
    let (Some(&first), Some(&last)) = (filled.first(), filled.last()) else { return };
    if first == last {
        let inside = lines[first].trim().strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
        let is_map = |inside: &&str| matches!(tokens(inside)[..], [_, Token::Sign(':'), Token::Sign('['), ..]);
        if let Some(inside) = inside.filter(is_map) {
            lines[first] = inside.into();
        }
        return;
    }
    let inner = || lines[first + 1..last].iter();
    let is_wrapped = ["[", "{"].contains(&lines[first].trim())
        && ["]", "}"].contains(&lines[last].trim().trim_end_matches([';', ',']))
        && inner().try_fold(0, |depth, line| Some(depth + opened(line)).filter(|&depth| depth >= 0)) == Some(0);
    let is_log = |line: &String| line.contains('[') || tokens(line).iter().filter(|one| one.is_number()).count() > 1;
    // In `[{...}, {...}]`, the braces are the entries of one log.
    let has_entries = lines[first].trim() == "[" && lines[first + 1].trim_start().starts_with('{');
    if is_wrapped && inner().any(is_log) && !has_entries {
        (lines[first], lines[last]) = (REMOVED.into(), REMOVED.into());
    }
}

/// Normalizes lists such as `(1,1) (1,2)` and `1,1,2, 1,1`, whose boundaries tokenizing would lose. Call it after
/// entries such as `(3,2)` have been replaced by their terms.
pub(super) fn unify(lines: &mut [String]) -> Result<(), RowsError> {
    let is_one_line = lines.iter().filter(|line| line.contains(|sign: char| sign.is_ascii_digit())).count() == 1;
    for (number, line) in (1..).zip(lines) {
        // In `1/1 2/1 3/2`, the slashes could join pairs or separate rows, so it is ambiguous.
        let is_pair = |word: &&str| matches!(&tokens(word)[..], [Token::Number(_), Token::Sign('/'), Token::Number(_)]);
        let words: Vec<&str> = line.split_whitespace().filter(|word| !word.ends_with(':')).collect();
        let has_slashed_pairs = !is_one_line && words.len() > 1 && words.iter().all(is_pair);
        if has_slashed_pairs || line.replace(' ', "").contains("[{") {
            return Err(RowsProblem::Ambiguous.at(number, line.trim()));
        }
        let is_bare = line.chars().all(|sign| sign.is_ascii_digit() || "()[], ".contains(sign));
        if is_one_line && is_bare && line.matches('(').count() > 1 {
            *line = line.replace('(', "[").replace(')', "]");
        }
        // In `1,1,2, 1,1`, only the space marks where a log may end. Rewrite it as `1 1 2, 1 1` to keep that boundary.
        let stands_between_digits = |gap: &str| {
            let is_digit = |sign: char| sign.is_ascii_digit();
            line.match_indices(gap)
                .any(|(at, _)| line[..at].ends_with(is_digit) && line[at + gap.len()..].starts_with(is_digit))
        };
        if is_one_line
            && is_bare
            && stands_between_digits(",")
            && (stands_between_digits(", ") || stands_between_digits(" "))
        {
            *line = line.split_whitespace().map(|group| group.replace(',', " ")).collect::<Vec<_>>().join(",");
        }
    }
    Ok(())
}
