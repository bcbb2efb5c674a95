//! The names of rows, and the order that they give the servers.

use super::draft::Draft;
use crate::solve::rows::in_order_of_numbers;
use crate::solve::rows::line::Piece;
use crate::solve::rows::row::{self, Typed};
use crate::solve::rows::token::{Keyword, Token};
use crate::solve::{RowsError, RowsProblem};

/// The style of a row's name. The servers of one question usually share a style.
#[derive(Clone, PartialEq, Eq, Default)]
pub(super) enum Style {
    #[default]
    Unnamed,
    /// `S2` or `node 2`.
    Server,
    /// A number with this prefix, which may be empty: `P2`, `Follower 2`, `2)`.
    Numbered(String),
    Letter {
        is_capital: bool,
    },
    Word,
}

#[derive(Default)]
pub(super) struct Name {
    pub(super) style: Style,
    pub(super) text: String,
    pub(super) number: Option<u32>,
    pub(super) label: Option<String>,
}

impl Name {
    pub(super) fn of_number(number: u32) -> Self {
        Self { style: Style::Server, text: format!("S{number}"), number: Some(number), label: None }
    }

    /// The name of a row, and the tokens after it.
    pub(super) fn at_start(piece: &Piece) -> (Self, &[Token]) {
        let margin = piece.tokens.iter().take_while(|token| token.is("|\t")).count();
        // Treat `Follower 2` as a label and not as S2, because such numbers do not count the leader.
        if let [role @ Token::Word(word, _), Token::Number(digits), rest @ ..] = &piece.tokens[margin..]
            && role.keyword() == Some(Keyword::Filler)
            && (rest.first().is_some_and(|next| next.is(":=\t|[")) || is_note_before_colon(rest))
        {
            let (text, style) = (format!("{word}{digits}"), Style::Numbered(word.to_ascii_lowercase()));
            return (Self { style, label: Some(text.clone()), text, number: None }, rest);
        }
        let (typed, rest) = row::name(piece);
        let taken = &piece.tokens[..piece.tokens.len() - rest.len()];
        let Some(name) = taken.iter().rfind(|token| !token.is(").")).filter(|_| typed.is_named()) else {
            return (Self::default(), &piece.tokens);
        };
        let style = match name {
            Token::Word(word, _) if typed.number.is_none() && word.len() == 1 => {
                Style::Letter { is_capital: word.as_bytes()[0].is_ascii_uppercase() }
            }
            Token::Word(..) if typed.number.is_none() => Style::Word,
            Token::Word(word, _) if word.eq_ignore_ascii_case("s") || name.keyword().is_some() => Style::Server,
            Token::Word(word, _) => Style::Numbered(word.to_ascii_lowercase()),
            _ => Style::Numbered(String::new()),
        };
        let text = if name.is_number() { format!("S{name}") } else { name.to_string() };
        (Self { style, text, number: typed.number, label: typed.row.label }, rest)
    }
}

/// Whether the tokens start with a parenthesis that a colon follows, as after the name in `Follower 2 (term 3): 1 1`.
fn is_note_before_colon(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|first| first.is("(")) && tokens.windows(2).any(|two| two[0].is(")") && two[1].is(":"))
}

/// If the servers are numbered from `S0`, renumbers them from 1, and keeps their original names as labels.
pub(super) fn count_from_one(drafts: &mut [Draft]) {
    let numbers = (0..).zip(&*drafts).map(|(position, draft)| draft.name.number.unwrap_or(position));
    if drafts.iter().any(|draft| draft.name.number == Some(0)) && numbers.max() < Some(drafts.len() as u32) {
        for (position, Draft { name, .. }) in (0..).zip(drafts) {
            name.label = Some(if name.text.is_empty() { format!("S{position}") } else { name.text.clone() });
            name.number = name.number.map(|number| number + 1);
        }
    }
}

pub(super) fn in_order(rows: Vec<Typed>) -> Result<Vec<Typed>, RowsError> {
    for (at, one) in rows.iter().enumerate() {
        if let Some(label) = &one.row.label
            && rows[..at].iter().any(|earlier| earlier.row.label == one.row.label)
        {
            return Err(RowsProblem::ServerTwice.at(one.line, label));
        }
    }
    Ok(in_order_of_numbers(rows)?.into_iter().flatten().collect())
}
