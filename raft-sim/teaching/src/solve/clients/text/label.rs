//! Parses an operation's label: `Wx1`, `W(x)1`, `Put("x","1")`, `x.read() -> 1` or `write x=1`.
//!
//! If the history has a compact append such as `Ap`, compact labels have no key: `Rpq` then reads the value pq.

use raft_sim_world::OperationKind;
use raft_sim_world::OperationKind::{Append, Read, Write};

use super::cursor::{Cursor, is_among};
use super::times::times;

const VERBS: [(&str, OperationKind); 3] = [("w write put set", Write), ("r read get", Read), ("a append", Append)];
const RESULT_SIGNS: &str = "-> => == = : → ⇒";
const ARGUMENT_SIGNS: &str = ", ， := = <- ←";

/// An operation's kind, key and value. The key and the value are as typed, including any quotes.
#[derive(Clone, Copy)]
pub(super) struct Label<'a> {
    pub(super) text: &'a str,
    pub(super) kind: OperationKind,
    pub(super) key: Option<&'a str>,
    pub(super) value: Option<&'a str>,
    /// Whether `value` may start with the key, as in `Wx1`. The history's other operations decide whether it does.
    pub(super) is_compact: bool,
    /// Whether the value comes from a separate result, and so is not part of `text`.
    has_late_result: bool,
}

impl<'a> Label<'a> {
    pub(super) fn read(cursor: &mut Cursor<'a>) -> Option<Self> {
        let start = cursor.at;
        let forms = [Self::call, Self::words, Self::compact];
        let label = forms.into_iter().find_map(|form| cursor.attempt(form))?;
        if label.kind != Read {
            cursor.attempt(|ahead| {
                result_sign(ahead);
                ahead.keyword("ok ack").then_some(())
            });
        }
        Some(Self { text: cursor.since(start), ..label })
    }

    /// Adds a result that was written separately: `ok` for a write, or the value of a read that has none yet.
    pub(super) fn with_result(self, result: &'a str) -> Option<Self> {
        let is_ok = is_among(result, "ok ack");
        if self.kind != Read {
            return is_ok.then_some(self);
        }
        let read = self.with_key();
        (read.value.is_none() && !is_ok).then_some(Self {
            value: Some(result),
            is_compact: false,
            has_late_result: true,
            ..read
        })
    }

    /// Consumes a result after a bar or times, such as `-> 1` or `and gets 1`.
    pub(super) fn read_result(self, cursor: &mut Cursor<'a>) -> Option<Self> {
        cursor.sign(",");
        cursor.keyword("and");
        (result_sign(cursor) || cursor.keyword("gets got sees") || self.kind != Read).then_some(())?;
        self.with_result(cursor.atom()?)
    }

    /// Consumes the response to this request: `OK`, `Put_OK`, `Get_OK(1)` or `Get_OK(x=1)`.
    pub(super) fn read_response(self, cursor: &mut Cursor<'a>) -> Option<Self> {
        let word = cursor.word();
        let status =
            word.split_once('_').filter(|(name, _)| verb(name) == Some(self.kind)).map_or(word, |(_, status)| status);
        is_among(status, "ok ack").then_some(())?;
        if cursor.sign("()") || !cursor.sign("(") {
            return Some(self);
        }
        let key = self.with_key().key;
        let mut value = cursor.atom()?;
        if Some(value) == key {
            value = cursor.sign("= , :").then(|| cursor.atom())??;
        }
        self.with_result(value).filter(|_| cursor.sign(")"))
    }

    /// The label to draw, with the result appended if that was written separately.
    pub(super) fn caption(&self) -> String {
        let result = self.value.filter(|_| self.has_late_result);
        result.map_or_else(|| self.text.to_owned(), |result| format!("{}→{result}", self.text))
    }

    /// Whether the label could also be ordinary words, such as `Read` or `a b`.
    pub(super) fn is_like_prose(&self) -> bool {
        self.text.chars().all(|sign| sign.is_alphabetic() || sign.is_whitespace())
    }

    pub(super) fn has_usual_key(&self) -> bool {
        self.value.is_some() && self.key.is_some_and(|key| is_among(key, "x y z"))
    }

    /// Whether a short label is ambiguous, unlike `Wx1`: `Wfoo1`, `Retry`, or `Rp?` in a history with an append.
    pub(super) fn has_doubtful_value(&self) -> bool {
        let Some(value) = self.value.filter(|value| self.is_compact && value.chars().count() > 1) else { return false };
        let is_all = |accepts: fn(char) -> bool| value.chars().all(accepts);
        match self.key {
            None => !is_all(char::is_alphanumeric),
            Some(_) => !(is_all(char::is_numeric) || (self.has_usual_key() && is_all(char::is_alphabetic))),
        }
    }

    const fn new(kind: OperationKind, key: Option<&'a str>, value: Option<&'a str>) -> Self {
        Self { text: "", kind, key, value, is_compact: false, has_late_result: false }
    }

    fn call(cursor: &mut Cursor<'a>) -> Option<Self> {
        let object = cursor.attempt(|ahead| Some(ahead.word()).filter(|word| !word.is_empty() && ahead.sign(".")));
        let kind = verb(cursor.word()).filter(|_| cursor.sign("( （"))?;
        let mut atoms: Vec<_> = object.into_iter().chain(cursor.atom()).collect();
        if cursor.sign(ARGUMENT_SIGNS) {
            atoms.push(cursor.atom()?);
        }
        cursor.sign(") ）").then_some(())?;
        let result = cursor.attempt(|ahead| {
            let is_joined = !ahead.rest().starts_with(|sign: char| sign.is_whitespace() || sign == '-');
            (atoms.len() < 2 && (result_sign(ahead) || is_joined)).then_some(())?;
            ahead.atom().filter(|atom| kind == Read || !is_among(atom, "ok ack"))
        });
        Self::of_atoms(kind, &atoms, result)
    }

    fn words(cursor: &mut Cursor<'a>) -> Option<Self> {
        let kind = verb(cursor.word())?;
        let first = plain_atom(cursor);
        let second = cursor.attempt(|ahead| {
            (result_sign(ahead) || ahead.sign("<- ←")).then_some(())?;
            ahead.atom().filter(|atom| kind == Read || !is_among(atom, "ok ack"))
        });
        let second = second.or_else(|| plain_atom(cursor));
        Self::of_atoms(kind, first.as_slice(), second)
    }

    fn of_atoms(kind: OperationKind, arguments: &[&'a str], result: Option<&'a str>) -> Option<Self> {
        match *arguments {
            [] => Some(Self::new(kind, None, result)),
            [value] if result.is_none() && (kind != Read || cannot_be_key(value)) => {
                Some(Self::new(kind, None, Some(value)))
            }
            [key] => Some(Self::new(kind, Some(key), result)),
            [key, value] => Some(Self::new(kind, Some(key), Some(value))),
            _ => None,
        }
    }

    fn compact(cursor: &mut Cursor<'a>) -> Option<Self> {
        let start = cursor.at;
        let word = cursor.word();
        let (letter, rest) = word.split_at_checked(1)?;
        // Do not parse `write1` as `W` with the key `r`.
        let letters = word.trim_end_matches(|sign: char| sign.is_ascii_digit());
        let kind = verb(letter).filter(|_| !is_among(letters, "write read append"))?;
        if rest.chars().all(char::is_alphabetic)
            && let Some(value) = cursor.attempt(|ahead| result_sign(ahead).then(|| ahead.atom())?)
        {
            return Some(Self::new(kind, Some(rest), Some(value)));
        }
        cursor.take_while(|sign| "?？⊥∅".contains(sign));
        Some(Self { is_compact: true, ..Self::new(kind, None, Some(cursor.since(start + 1))) })
    }

    /// Interprets the first letter of the value as the key, so that `Wx1` writes 1 to x.
    pub(super) fn with_key(self) -> Self {
        let parts = self.value.filter(|value| self.is_compact && !cannot_be_key(value));
        let Some((key, value)) = parts.and_then(|parts| parts.split_at_checked(1)) else { return self };
        Self { key: Some(key), value: Some(value).filter(|value| !value.is_empty()), ..self }
    }
}

pub(super) fn cannot_be_key(atom: &str) -> bool {
    atom.starts_with(|sign: char| sign.is_ascii_digit() || "-_?？⊥∅".contains(sign))
}

fn verb(word: &str) -> Option<OperationKind> {
    VERBS.into_iter().find(|(words, _)| is_among(word, words)).map(|(_, kind)| kind)
}

fn result_sign(cursor: &mut Cursor<'_>) -> bool {
    cursor.sign(":=") || cursor.sign(RESULT_SIGNS) || cursor.keyword("returns returned")
}

/// Consumes a key or a value, unless it is part of a bar, a result or the times.
fn plain_atom<'a>(cursor: &mut Cursor<'a>) -> Option<&'a str> {
    cursor.attempt(|ahead| {
        if { *ahead }.keyword("at from during t time") && times(&mut { *ahead }).is_some() {
            return None;
        }
        let atom = ahead.atom().filter(|atom| !atom.starts_with('-') && !is_among(atom, "ok ack returns returned"))?;
        (!ahead.rest().starts_with("..")).then_some(atom)
    })
}
