//! Fills the template of a violation's `text` with numbers, and parses the numbers back out.

use std::fmt::Write;

use raft_core::{Index, ServerId, Term};

/// The placeholder for a violation's servers. The one for a number is `{}`.
pub(super) const SERVERS: &str = "$servers";

/// A numeric field of a `ViolationKind`.
pub(super) trait Number: Sized {
    fn to_u64(self) -> u64;
    fn from_u64(number: u64) -> Option<Self>;
}

impl Number for ServerId {
    fn to_u64(self) -> u64 {
        self.0.into()
    }

    fn from_u64(number: u64) -> Option<Self> {
        number.try_into().ok().map(Self)
    }
}

impl Number for Term {
    fn to_u64(self) -> u64 {
        self.0
    }

    fn from_u64(number: u64) -> Option<Self> {
        Some(Self(number))
    }
}

impl Number for Index {
    fn to_u64(self) -> u64 {
        self.0
    }

    fn from_u64(number: u64) -> Option<Self> {
        Some(Self(number))
    }
}

impl Number for usize {
    fn to_u64(self) -> u64 {
        self as u64
    }

    fn from_u64(number: u64) -> Option<Self> {
        number.try_into().ok()
    }
}

/// Fills the placeholders of a template.
#[cold]
#[inline(never)]
pub(super) fn fill(mut wording: &str, numbers: &[u64], servers: &[ServerId]) -> String {
    let (mut text, mut numbers) = (String::new(), numbers.iter());
    if let Some(rest) = wording.strip_prefix(SERVERS) {
        (text, wording) = (listed(servers, ", "), rest);
    }
    for letter in wording.chars() {
        // Writing to a string does not fail.
        let _ = match letter {
            '{' if let Some(number) = numbers.next() => write!(text, "{number}"),
            '}' => Ok(()),
            _ => text.write_char(letter),
        };
    }
    text
}

/// The inverse of `fill`: the numbers in `text`, or `None` if `text` does not match the template.
pub(super) fn numbers_in<const N: usize>(text: &str, wording: &str, servers: &[ServerId]) -> Option<[u64; N]> {
    let all = text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok());
    let skipped = if wording.starts_with(SERVERS) { servers.len() } else { 0 };
    let numbers: [u64; N] = all.skip(skipped).collect::<Vec<_>>().try_into().ok()?;
    (!wording.is_empty() && fill(wording, &numbers, servers) == text).then_some(numbers)
}

/// The servers, separated by commas, and by `last` before the last one.
pub(super) fn listed(servers: &[ServerId], last: &str) -> String {
    let mut text = String::new();
    for (at, server) in servers.iter().enumerate() {
        let separator = if at == 0 {
            ""
        } else if at + 1 < servers.len() {
            ", "
        } else {
            last
        };
        let _ = write!(text, "{separator}{server}");
    }
    text
}
