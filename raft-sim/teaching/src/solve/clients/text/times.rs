//! Reads times as people write them: `0..5`, `[0ms, 5ms]`, `(t=0-5)` or `from t = 0 to t = 5 ms`.

use std::ops::Range;

use super::cursor::{Cursor, is_among};

const UNITS: &str = "ns us µs μs ms s sec seconds min 毫秒 秒";

#[derive(Clone)]
pub(super) struct Time<'a> {
    /// The bytes of the number in its line.
    pub(super) digits: Range<usize>,
    pub(super) unit: Option<&'a str>,
}

pub(super) fn unit<'a>(cursor: &mut Cursor<'a>) -> Option<&'a str> {
    cursor.attempt(|ahead| Some(ahead.skip_spaces().word()).filter(|word| is_among(word, UNITS)))
}

/// `t1` is no time: it names a moment, whose order is not given.
pub(super) fn time<'a>(cursor: &mut Cursor<'a>) -> Option<Time<'a>> {
    if cursor.keyword("t time") {
        cursor.sign("=");
    }
    let start = cursor.skip_spaces().at;
    cursor.take_while(|sign| sign.is_ascii_digit());
    let digits = Some(start..cursor.at).filter(|bytes| !bytes.is_empty())?;
    Some(Time { digits, unit: unit(cursor) })
}

/// The time of the request, and that of the answer if one came.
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
        // `(0, 5)` could be arguments, or exclude its ends.
        (cursor.sign("- –") || cursor.keyword("to until") || (closer == Some("]") && cursor.sign(","))).then_some(())?;
        Some(time(cursor)?)
    };
    closer.is_none_or(|closer| cursor.sign(closer)).then_some((from, to))
}
