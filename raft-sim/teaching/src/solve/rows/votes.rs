//! The annotations `voted S2` and `candidate`, for steps and figures. The search for a history ignores votes.

use super::token::{Token, tokens};
use super::{Row, RowsError, pasted};

/// A server's candidacy and vote in its current term.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Vote {
    pub(crate) is_candidate: bool,
    /// The server that received the vote. `None` if the row does not say, and `Some(None)` for `voted none`.
    pub(crate) voted: Option<Option<u32>>,
}

/// Parses rows that may have `voted` and `candidate`.
pub(crate) fn parse_rows_with_votes(text: &str) -> Result<Vec<(Row, Vote)>, RowsError> {
    Ok(pasted::read(text, tokens_with_votes)?.into_iter().map(|typed| (typed.row, typed.vote)).collect())
}

/// Whether a text has a word that is neither a keyword of rows nor a numbered server.
pub(crate) fn has_unknown_word(text: &str) -> bool {
    tokens_with_votes(text).iter().any(Token::is_unknown_word)
}

/// Tokenizes a line, with one token for each `voted …` or `candidate`, so that the `S2` in `voted S2` starts no row.
pub(super) fn tokens_with_votes(line: &str) -> Vec<Token> {
    let all = tokens(line);
    let (mut rest, mut joined) = (all.as_slice(), Vec::new());
    while let [first, after @ ..] = rest {
        rest = after;
        if is_word(first, &["candidate", "候选人", "候选者"]) {
            joined.push(Token::Candidate);
        } else if is_word(first, &["voted", "votedfor", "投给"])
            && let Some((server, after)) = receiver_of_vote(rest)
        {
            joined.push(Token::Voted(server));
            rest = after;
        } else {
            joined.push(first.clone());
        }
    }
    joined
}

pub(super) fn is_word(token: &Token, words: &[&str]) -> bool {
    words.contains(&token.to_string().to_ascii_lowercase().as_str())
}

/// Reads `S2`, `for S2`, `=2`, `none` or `-1`, and returns the tokens after it too.
fn receiver_of_vote(tokens: &[Token]) -> Option<(Option<u32>, &[Token])> {
    let start = tokens.iter().position(|token| !token.is(":=_") && !is_word(token, &["for"]))?;
    match &tokens[start..] {
        [name @ Token::Word(_, digits), rest @ ..] if name.is_numbered_server() => {
            Some((Some(digits.parse().ok()?), rest))
        }
        [Token::Number(digits), rest @ ..] => Some((Some(digits.parse().ok()?), rest)),
        [Token::Sign('-'), one, rest @ ..] if is_word(one, &["1"]) => Some((None, rest)),
        [none, rest @ ..] if is_word(none, &["none", "null", "nil", "nobody"]) => Some((None, rest)),
        _ => None,
    }
}
