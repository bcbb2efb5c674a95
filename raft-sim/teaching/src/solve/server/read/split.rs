//! Finds where each step begins. A step extends to the next one, so its fields can span several lines.

use super::cursor::{Cursor, Token};
use super::message::MESSAGES;
use crate::solve::server::{StepsError, StepsProblem};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Gets,
    Sends,
    TimesOut,
    Restarts,
    Repairs,
}

const VERBS: &[(Verb, &str)] = &[
    (Verb::Gets, "gets got receives received recv <- ← 收到"),
    (Verb::Sends, "sends sent -> --> → 发送"),
    (Verb::TimesOut, "timesOut timedOut timeout 超时"),
    (Verb::Restarts, "restarts restarted reboots crashesAndRestarts 重启"),
    (Verb::Repairs, "repairs 修复"),
];

/// Consumes the start of a step, such as `S1 gets` or `S1] received`.
pub(super) fn head(cursor: &mut Cursor<'_>) -> Option<(u32, Verb)> {
    let mut ahead = *cursor;
    let server = ahead.server()?;
    ahead.take("] : ]: then now");
    let is_arrow = { ahead }.take("-> --> → <- ←");
    let verb = ahead.choose(VERBS)?;
    // A server must follow an arrow, because `S1 -> 1 1 2` is a row of logs.
    if is_arrow {
        { ahead }.server()?;
    }
    *cursor = ahead;
    Some((server, verb))
}

/// Whether the token is preceded in its line only by a list marker, a date or a time.
fn begins_line(token: &Token<'_>) -> bool {
    token.margin().split_whitespace().all(|word| {
        let word = word.trim_matches(['[', ']', '`', '&', '*']);
        let is_numeric = word.chars().all(|c| c.is_ascii_digit() || "/-:.TZ".contains(c));
        let is_date = word.len() == 10 && word.find(['/', '-']) == Some(4);
        let is_time = word.matches(':').count() == 2;
        let label = word.strip_suffix(['.', ')']).map(|label| label.trim_start_matches('('));
        let is_label = label.is_some_and(|label| label.len() <= 2 && label.chars().all(|c| c.is_ascii_alphanumeric()));
        let is_mark = ["", "-", "•", ">", "then", "Then", "raft."].contains(&word);
        is_mark || is_label || (is_numeric && (is_date || is_time))
    })
}

/// The index of each step's first token. A step starts like `S1 gets`, or with a request's name at the start of a line.
pub(super) fn starts(tokens: &[Token<'_>]) -> Vec<usize> {
    let (mut starts, mut awaits_message) = (Vec::new(), false);
    let mut cursor = Cursor(tokens);
    while let Some(token) = cursor.peek() {
        let at = tokens.len() - cursor.0.len();
        // Require `S1 gets` to be on one line. Otherwise the `S2` of `voted S2` could start a step on the next line.
        let is_one_line = cursor.0.get(2).is_some_and(|third| third.line == token.line);
        if is_one_line && let Some((_, verb)) = head(&mut cursor) {
            starts.push(at);
            awaits_message = matches!(verb, Verb::Gets | Verb::Sends);
        } else if awaits_message && cursor.choose(MESSAGES).is_some() {
            awaits_message = false;
        } else if cursor.take("AppendEntries AppendEntriesArgs RequestVote RequestVoteArgs") {
            starts.extend(begins_line(&token).then_some(at));
        } else {
            cursor.advance();
        }
    }
    starts
}

/// The token index at which the text before a step ends, excluding the step's list marker or separator.
pub(super) fn end_before(tokens: &[Token<'_>], start: usize) -> Result<usize, StepsError> {
    let line_start = tokens.partition_point(|token| token.line < tokens[start].line);
    if line_start == start || begins_line(&tokens[start]) {
        Ok(line_start)
    } else if Cursor(&tokens[start - 1..]).take("/ ; , . then") {
        Ok(start - 1)
    } else {
        Err(StepsProblem::Unexpected.at(tokens[start].line, tokens[start].margin().trim()))
    }
}
