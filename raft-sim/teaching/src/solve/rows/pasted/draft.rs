//! A `Draft` is a name and tokens that may turn out to be a server's row, part of a row, a header or a title.

use super::choices::Choices;
use super::names::{Name, Style};
use crate::solve::rows::line::{self, Piece};
use crate::solve::rows::row::{self, CELL_SEPARATORS, Typed, value};
use crate::solve::rows::token::{Keyword, Token, Tokenizer};
use crate::solve::{Meaning, RowsError, RowsProblem};

pub(super) struct Draft {
    pub(super) line: u32,
    pub(super) name: Name,
    /// The tokens after the name.
    pub(super) tokens: Vec<Token>,
}

impl Draft {
    pub(super) fn unnamed(line: u32, tokens: &[Token]) -> Self {
        Self { line, name: Name::default(), tokens: tokens.to_vec() }
    }

    pub(super) fn is_named(&self) -> bool {
        self.name.style != Style::Unnamed
    }

    pub(super) fn has(&self, signs: &str) -> bool {
        self.tokens.iter().any(|token| token.is(signs))
    }

    pub(super) fn says(&self, keyword: Keyword) -> bool {
        self.tokens.iter().any(|token| token.keyword() == Some(keyword))
    }

    /// The token positions of the log's entries: all numbers except those after `term` and `commit`.
    pub(super) fn entries(&self) -> Vec<usize> {
        let mut is_in_note = false;
        let is_entry = |at: &usize| {
            is_in_note |= matches!(self.tokens[*at].keyword(), Some(Keyword::Term | Keyword::Commit));
            self.tokens[*at].is_number() && !std::mem::take(&mut is_in_note)
        };
        (0..self.tokens.len()).filter(is_entry).collect()
    }

    pub(super) fn terms(&self) -> Vec<u32> {
        self.entries().into_iter().map(|at| value(&self.tokens[at].to_string())).collect()
    }

    /// Removes the first entry. A colon takes its place, so that a row without other entries stays an empty log.
    pub(super) fn remove_first_entry(&mut self) {
        if let Some(&at) = self.entries().first() {
            self.tokens[at] = Token::Sign(':');
        }
    }

    /// Whether the draft has entries, or says that its log is empty or unknown.
    pub(super) fn has_log(&self) -> bool {
        let has_empty_list = self.tokens.windows(2).any(|two| two[0].is("[(") && two[1].is("])"));
        has_empty_list || self.has("-?") || self.says(Keyword::Empty) || !self.entries().is_empty()
    }

    pub(super) fn is_blank(&self) -> bool {
        !self.is_named() && self.tokens.iter().all(|token| token.is(CELL_SEPARATORS))
    }

    pub(super) fn error(&self, problem: RowsProblem) -> RowsError {
        let mut text = self.name.text.clone();
        for token in self.tokens.iter().filter(|token| !token.is("\t")) {
            let is_tight = token.is(",:;)]") || text.ends_with(['(', '[']);
            text += &format!("{}{token}", if is_tight { "" } else { " " });
        }
        problem.at(self.line, text.trim())
    }

    pub(super) fn read(&self) -> Result<Typed, RowsError> {
        // Prepend a colon, so that the row parser does not take the first token for a name.
        let mut typed =
            row::read(&Piece { line: self.line, tokens: [&[Token::Sign(':')], &self.tokens[..]].concat() })?;
        (typed.number, typed.row.label) = (self.name.number, self.name.label.clone());
        Ok(typed)
    }
}

/// Splits the lines into drafts. Also returns the numbers of the blank lines.
pub(super) fn split(
    lines: &[String],
    tokens: Tokenizer,
    choices: &mut Choices,
) -> Result<(Vec<Draft>, Vec<u32>), RowsError> {
    let split = line::split(&lines.join("\n"), tokens).or_else(|cells_or_rows| {
        let (mut lines, mark) = (lines.to_vec(), cells_or_rows.found.clone());
        let line = &mut lines[cells_or_rows.line as usize - 1];
        *line = match (choices.choose(&[Meaning::OneLog, Meaning::SeveralLogs], cells_or_rows)?, mark.as_str()) {
            (Meaning::OneLog, _) => line.replace([';', '|', '[', ']', '{', '}'], " "),
            (_, "]") => format!("[{line}]"),
            _ => line.trim_matches([' ', ';', '|']).replace(&mark, "/"),
        };
        line::split(&lines.join("\n"), tokens)
    })?;
    let draft = |piece: &Piece| {
        let (name, rest) = Name::at_start(piece);
        Draft { line: piece.line, name, tokens: rest.to_vec() }
    };
    Ok((split.pieces.iter().map(draft).collect(), split.blank))
}

/// Reports the errors that remain under every interpretation.
pub(super) fn check(drafts: &[Draft], lines: &[String]) -> Result<(), RowsError> {
    use RowsProblem as P;
    for draft in drafts {
        if let Err(error) = draft.read()
            && matches!(error.problem, P::Unexpected | P::Gap | P::OneNumber | P::PartlyUnknown)
        {
            return Err(error);
        }
        // Reject an unmatched `)`: `3)` is the number of an exam question.
        if !draft.is_named() && draft.has(")") && !draft.has("(") {
            return Err(P::Unexpected.at(draft.line, ")"));
        }
    }
    // Reject `S1 | 3 | 1 1 2`, where the bars separate columns of unknown meaning and not servers.
    for same_line in drafts.chunk_by(|one, next| one.line == next.line) {
        let (first, line) = (&same_line[0], &lines[same_line[0].line as usize - 1]);
        let is_whole_list =
            !first.is_named() && drafts.iter().filter(|draft| draft.has_log()).all(|draft| draft.line == first.line);
        if same_line[1..].iter().any(|draft| !draft.is_named()) && !line.contains('/') && !is_whole_list {
            return Err(P::Ambiguous.at(first.line, line.trim()));
        }
    }
    Ok(())
}
