//! Reads the timestamps of logs as microseconds. The notation and its place in the line are not known in advance.

use super::text::value_of;

const SECOND_US: u64 = 1_000_000;
pub(super) const DAY_US: u64 = 86_400 * SECOND_US;
const MONTHS: &[u8] = b"JanFebMarAprMayJunJulAugSepOctNovDec";

fn digits(bytes: &[u8]) -> Option<u64> {
    let add = |sum: u64, &byte: &u8| sum.checked_mul(10)?.checked_add(char::from(byte).to_digit(10)?.into());
    bytes.iter().try_fold(0, add).filter(|_| !bytes.is_empty())
}

fn split_digits(bytes: &[u8]) -> (&[u8], &[u8]) {
    bytes.split_at(bytes.iter().take_while(|byte| byte.is_ascii_digit()).count())
}

/// The millionths of a decimal fraction at the start, and the rest.
fn fraction(bytes: &[u8]) -> (u64, &[u8]) {
    let [b'.' | b',', rest @ ..] = bytes else { return (0, bytes) };
    let (places, rest) = split_digits(rest);
    let kept = places.len().min(6);
    (digits(&places[..kept]).unwrap_or_default() * 10_u64.pow(6 - kept as u32), rest)
}

/// A number with an optional unit. Without one, fractions are seconds, Unix times are recognized by their length, and
/// other numbers are milliseconds.
pub(super) fn number_us(text: &str) -> Option<u64> {
    let (whole, rest) = split_digits(text.as_bytes());
    let (millionths, unit) = fraction(rest);
    let unit_us = match (unit.trim_ascii(), whole.len()) {
        (b"ns", _) | (b"", 19) => return Some(digits(whole)? / 1_000),
        (b"us" | b"\xc2\xb5s", _) | (b"", 16) => 1,
        (b"ms", _) | (b"", 13) => 1_000,
        (b"s", _) | (b"", 10) => SECOND_US,
        (b"", _) if rest.is_empty() => 1_000,
        (b"", _) => SECOND_US,
        _ => return None,
    };
    digits(whole)?.checked_mul(unit_us)?.checked_add(millionths * unit_us / SECOND_US)
}

/// The days from 1970 to a date that ends one character before the end: `2026-04-20T`, `2026/04/20 ` or `Apr 20 `.
fn days(before: &[u8]) -> Option<u64> {
    let (year, month, day) = match *before {
        [.., a, b, c, d, b'-' | b'/', e, f, b'-' | b'/', g, h, _] => {
            (digits(&[a, b, c, d])?, digits(&[e, f])?, digits(&[g, h])?)
        }
        // Any leap year will do.
        [.., a, b, c, b' ', g, h, _] => {
            (1972, MONTHS.chunks(3).position(|name| name == [a, b, c])? as u64 + 1, digits([g, h].trim_ascii())?)
        }
        _ => return None,
    };
    // Years start in March here, so that a leap day is their last day.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year.checked_sub(1)?, month + 9) };
    (year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day).checked_sub(719_469)
}

/// The offset of a time zone at the start: `+0800` or `-05:00`.
fn zone_us(after: &[u8]) -> Option<i64> {
    let ([sign @ (b'+' | b'-'), a, b, b':', c, d, ..] | [sign @ (b'+' | b'-'), a, b, c, d, ..]) =
        *after.trim_ascii_start()
    else {
        return None;
    };
    let offset = ((digits(&[a, b])? * 60 + digits(&[c, d])?) * 60 * SECOND_US) as i64;
    Some(if sign == b'-' { -offset } else { offset })
}

/// The first `hh:mm:ss` in a text, with the date, fraction and time zone around it.
pub(super) fn clock_us(text: &str) -> Option<u64> {
    let bytes = text.as_bytes();
    (0..bytes.len()).find_map(|start| {
        let [a, b, b':', c, d, b':', e, f, ref rest @ ..] = bytes[start..] else { return None };
        let (micros, rest) = fraction(rest);
        let of_day = ((digits(&[a, b])? * 60 + digits(&[c, d])?) * 60 + digits(&[e, f])?) * SECOND_US + micros;
        let in_utc = |days: u64| (days * DAY_US + of_day).saturating_add_signed(-zone_us(rest).unwrap_or_default());
        Some(days(&bytes[..start]).map_or(of_day, in_utc))
    })
}

/// The time of a log line: zap's field `ts`, or else the first time of day.
pub(super) fn of_line_us(line: &str) -> Option<u64> {
    let from_field = line.split_once("\"ts\"").map_or(line, |(_, rest)| rest);
    value_of(line, "\"ts\"").and_then(number_us).or_else(|| clock_us(from_field))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_moment_is_read_from_every_notation() {
        for line in [
            r#"{"ts":1712329729.6020004}"#,
            r#"{"ts":1712329729602}"#,
            r#"Apr  5 15:08:50 etcd[7]: {"ts":"2024-04-05T15:08:49.602Z"}"#,
            "2024-04-05T23:08:49.602+0800 [INFO]",
            "[2024/04/05 10:08:49.602 -05:00]",
            "raft2024/04/05 15:08:49,602 - INFO",
        ] {
            assert_eq!(of_line_us(line), Some(1_712_329_729_602_000), "{line}");
        }
        assert_eq!(clock_us("Mar  1 00:00:00").unwrap() - clock_us("Feb 29 23:59:59").unwrap(), SECOND_US);
        for text in ["1500", "1.5", "1.5s", "1500 ms", "1500000µs", "1500000000ns"] {
            assert_eq!(number_us(text), Some(1_500_000), "{text}");
        }
        assert_eq!(["", "soon", "99999999999999999999"].map(number_us), [None; 3]);
    }
}
