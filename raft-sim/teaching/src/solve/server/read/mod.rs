//! Reads rows and the steps after them.

mod cursor;
mod entries;
mod message;
mod split;
mod states;

use cursor::{Cursor, Token};
use message::Subject;
use split::Verb;
pub(super) use states::TypedCase;

use super::{Action, Step, StepsError, StepsProblem};
use crate::solve::rows::parse_rows_with_votes;

/// The maximum number of steps.
pub const STEPS_MAX: usize = 20;
const TEXT_BYTES_MAX: usize = 20_000;

/// Whether the text is meant for [`solve_steps`](super::solve_steps): it has a step, a vote or a candidate.
#[must_use]
pub fn has_steps(text: &str) -> bool {
    let text = cursor::plain(&text.chars().take(TEXT_BYTES_MAX).collect::<String>());
    let tokens = cursor::tokens(&text);
    let is_vote = |at| Cursor(&tokens[at..]).take("votedS votedFor= votedFor: candidateTerm");
    !split::starts(&tokens).is_empty() || (0..tokens.len()).any(is_vote)
}

pub(super) fn read(text: &str) -> Result<TypedCase, StepsError> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(StepsProblem::TooLong { at_most: TEXT_BYTES_MAX }.about(text.len()));
    }
    let text = cursor::plain(text);
    let tokens = cursor::tokens(&text);
    let starts = split::starts(&tokens);
    if starts.len() > STEPS_MAX {
        return Err(StepsProblem::TooManySteps { at_most: STEPS_MAX }.about(starts.len()));
    }
    let mut ends = starts.iter().map(|&start| split::end_before(&tokens, start)).collect::<Result<Vec<_>, _>>()?;
    let rows_text = match ends.first() {
        None => return Err(StepsProblem::NoSteps.about("")),
        Some(0) => return Err(StepsProblem::NoState.about("")),
        Some(&end) => text_before(&text, tokens[end]),
    };
    let rows =
        parse_rows_with_votes(rows_text).map_err(|error| StepsProblem::Rows { error: error.into() }.about(""))?;
    let mut known = (1..).zip(&rows).filter(|(_, (row, _))| row.log.is_some()).map(|(server, _)| server);
    let only_known = known.next().filter(|_| known.next().is_none());
    ends.push(tokens.len());
    let steps =
        starts.iter().zip(&ends[1..]).map(|(&start, &end)| step(&tokens[start..end.max(start + 1)], only_known));
    states::case(rows, steps.collect::<Result<_, _>>()?)
}

fn text_before<'a>(text: &'a str, token: Token<'_>) -> &'a str {
    let lines_before: usize = text.split_inclusive('\n').take(token.line as usize - 1).map(str::len).sum();
    text[..lines_before + token.column].trim_end()
}

fn step(tokens: &[Token<'_>], only_known: Option<u32>) -> Result<Step, StepsError> {
    let (first, mut cursor) = (tokens[0], Cursor(tokens));
    let step = match split::head(&mut cursor) {
        None => message::read(cursor, first, Subject::Unnamed, only_known)?,
        Some((server, Verb::Gets)) => message::read(cursor, first, Subject::Receiver(server), only_known)?,
        Some((server, Verb::Sends)) => message::read(cursor, first, Subject::Sender(server), only_known)?,
        Some((server, Verb::TimesOut)) => without_fields(cursor, server, Action::TimesOut)?,
        Some((server, Verb::Restarts)) => without_fields(cursor, server, Action::Restarts)?,
        Some((server, Verb::Repairs)) => {
            let follower = cursor.server().ok_or_else(|| first.error(StepsProblem::TwoServers))?;
            without_fields(cursor, server, Action::Repairs { follower })?
        }
    };
    if step.action.peer() == Some(step.server) {
        return Err(first.error(StepsProblem::TwoServers));
    }
    Ok(step)
}

fn without_fields(mut rest: Cursor<'_>, server: u32, action: Action) -> Result<Step, StepsError> {
    while rest.take(". , ; / again") {}
    rest.peek().map_or(Ok(Step { server, action }), |extra| Err(extra.error(StepsProblem::Unexpected)))
}
