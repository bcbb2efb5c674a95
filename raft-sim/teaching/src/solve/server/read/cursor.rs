//! Splits a text into words, numbers and punctuation, and provides a cursor over them.

use crate::solve::server::{StepsError, StepsProblem};

/// The maximum number of tokens in a name such as `leader commit index`. Each Chinese character is one token.
const NAME_WORDS_MAX: usize = 4;

/// A run of ASCII letters, a run of digits, or any other character.
#[derive(Clone, Copy)]
pub(super) struct Token<'a> {
    pub(super) text: &'a str,
    /// The line number, from 1.
    pub(super) line: u32,
    /// The token's byte offset in its line.
    pub(super) column: usize,
    whole_line: &'a str,
}

impl<'a> Token<'a> {
    /// The text before the token in its line.
    pub(super) fn margin(&self) -> &'a str {
        &self.whole_line[..self.column]
    }

    /// An error that quotes the text from this token on.
    pub(super) fn error(&self, problem: StepsProblem) -> StepsError {
        let rest = &self.whole_line[self.column..];
        let end = rest[self.text.len()..].find(',').map_or(rest.len(), |at| at + self.text.len());
        problem.at(self.line, rest[..end].trim_end())
    }
}

/// Maps full-width forms to ASCII and invisible characters to spaces, and unifies the line ends.
pub(super) fn plain(text: &str) -> String {
    let ascii = |character| match character {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character) - 0xfee0).unwrap_or(character),
        '\u{200b}' | '\u{feff}' => ' ',
        '\r' => '\n',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        _ => character,
    };
    text.replace("\r\n", "\n").chars().map(ascii).collect()
}

/// Tokenizes a text. Quotes and `_` count as spaces, and a line that starts with `#` is a comment.
pub(super) fn tokens(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    for (line, whole_line) in (1..).zip(text.split('\n')).filter(|(_, text)| !text.trim_start().starts_with('#')) {
        let mut column = 0;
        while let Some(first) = whole_line[column..].chars().next() {
            let run = |is_part: fn(&u8) -> bool| whole_line[column..].bytes().take_while(is_part).count();
            let length = run(u8::is_ascii_alphabetic).max(run(u8::is_ascii_digit)).max(first.len_utf8());
            if !first.is_whitespace() && !"_\"'`“”‘’".contains(first) {
                tokens.push(Token { text: &whole_line[column..column + length], line, column, whole_line });
            }
            column += length;
        }
    }
    tokens
}

/// The remaining tokens. A method that finds no match consumes nothing.
#[derive(Clone, Copy)]
pub(super) struct Cursor<'a>(pub(super) &'a [Token<'a>]);

impl<'a> Cursor<'a> {
    pub(super) fn peek(&self) -> Option<Token<'a>> {
        self.0.first().copied()
    }

    pub(super) fn advance(&mut self) -> Option<Token<'a>> {
        self.0.split_off_first().copied()
    }

    /// The number of tokens that together spell `name`, ignoring case. `prev_log_index` thus matches `prevLogIndex`.
    fn spelling(&self, mut name: &str) -> Option<usize> {
        for (count, token) in (1..=NAME_WORDS_MAX).zip(self.0) {
            let (start, rest) = name.split_at_checked(token.text.len())?;
            name = start.eq_ignore_ascii_case(token.text).then_some(rest)?;
            if name.is_empty() {
                return Some(count);
            }
        }
        None
    }

    /// Consumes the longest match among the space-separated `names`. Returns whether one matched.
    pub(super) fn take(&mut self, names: &str) -> bool {
        self.choose(&[((), names)]).is_some()
    }

    /// Consumes the longest matching name in a table, and returns the value of that name's row.
    pub(super) fn choose<T: Copy>(&mut self, table: &[(T, &str)]) -> Option<T> {
        let longest = |names: &str| names.split(' ').filter_map(|name| self.spelling(name)).max();
        let found = table.iter().filter_map(|&(meaning, names)| Some((meaning, longest(names)?)));
        let (meaning, count) = found.max_by_key(|&(_, count)| count)?;
        self.0 = &self.0[count..];
        Some(meaning)
    }

    /// Consumes a number, optionally after one of these prefixes.
    pub(super) fn number(&mut self, prefixes: &str) -> Option<u32> {
        let mut ahead = *self;
        ahead.take(prefixes);
        let number = ahead.advance()?.text.parse().ok()?;
        *self = ahead;
        Some(number)
    }

    /// Consumes a server's name, such as `S2` or `server 2`.
    pub(super) fn server(&mut self) -> Option<u32> {
        self.peek().filter(|first| !first.text.starts_with(|c: char| c.is_ascii_digit()))?;
        self.number("s n server serverS node peer leaderS followerS candidateS 服务器 节点")
    }
}
