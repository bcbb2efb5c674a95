//! Reads times as people write them: `0..5`, `[0ms, 5ms]`, `(t=0-5)` or `from t = 0 to t = 5 ms`.

use std::ops::Range;

use super::cursor::{Cursor, is_among};

const UNITS: &str = "ns us µs μs ms s sec seconds min 毫秒 秒";

#[derive(Clone)]
pub(super) struct Time<'a> {
    /// The byte range of the number in its line.
    pub(super) digits: Range<usize>,
    pub(super) unit: Option<&'a str>,
}

pub(super) fn unit<'a>(cursor: &mut Cursor<'a>) -> Option<&'a str> {
    cursor.attempt(|ahead| Some(ahead.skip_spaces().word()).filter(|word| is_among(word, UNITS)))
}

/// Parses a time. `t1` is not accepted, because such a name does not say how moments are ordered.
pub(super) fn time<'a>(cursor: &mut Cursor<'a>) -> Option<Time<'a>> {
    if cursor.keyword("t time") {
        cursor.sign("=");
    }
    let start = cursor.skip_spaces().at;
    cursor.take_while(|sign| sign.is_ascii_digit());
    let digits = Some(start..cursor.at).filter(|bytes| !bytes.is_empty())?;
    Some(Time { digits, unit: unit(cursor) })
}

/// Parses the time of the request, and the time of the answer if there is one.
pub(super) fn times<'a>(cursor: &mut Cursor<'a>) -> Option<(Time<'a>, Option<Time<'a>>)> {
    cursor.sign("@");
    cursor.keyword("at during");
    let closer =
        [("[", "]"), ("(", ")")].into_iter().find_map(|(opener, closer)| cursor.sign(opener).then_some(closer));
    cursor.keyword("from");
    let from = time(cursor)?;
    let to = if cursor.sign("... .. …") {
        cursor.attempt(time)
    } else {
        // Accept a comma only in `[0, 5]`. `(0, 5)` could be a list of arguments, or an open interval.
        (cursor.sign("- –") || cursor.keyword("to until") || (closer == Some("]") && cursor.sign(","))).then_some(())?;
        Some(time(cursor)?)
    };
    closer.is_none_or(|closer| cursor.sign(closer)).then_some((from, to))
}
