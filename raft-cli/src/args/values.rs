//! Parsers for argument values that several commands share.

use std::ops::Range;

use raft_core::Rule;

/// The maximum number of seeds in a range.
const SEEDS_MAX: u64 = 1_000_000_000;

pub(crate) fn seeds(text: &str) -> Result<Range<u64>, String> {
    let parse = || {
        let (first, end) = text.split_once("..")?;
        Some(first.parse().ok()?..end.parse().ok()?)
    };
    let fits =
        |seeds: &Range<u64>| seeds.start < seeds.end && seeds.end <= 1 << 53 && seeds.end - seeds.start <= SEEDS_MAX;
    let expected = "expected A..B with A below B, at most 2^53, and at most a billion seeds, such as 0..1000";
    parse().filter(fits).ok_or_else(|| expected.to_owned())
}

pub(crate) fn rule(name: &str) -> Result<Rule, String> {
    let found = Rule::ALL.iter().find(|rule| rule.name() == name);
    let names = || Rule::ALL.iter().map(|rule| rule.name()).collect::<Vec<_>>().join(", ");
    found.copied().ok_or_else(|| format!("expected one of {}", names()))
}

/// Parses a duration such as `1.5s` into microseconds.
pub(crate) fn duration_us(text: &str) -> Result<u64, String> {
    const UNITS: [(&str, u64); 5] =
        [("us", 1), ("ms", 1_000), ("min", 60_000_000), ("h", 3_600_000_000), ("s", 1_000_000)];
    let found = UNITS.iter().find_map(|&(unit, us)| Some((text.strip_suffix(unit)?, us)));
    let parsed = found.and_then(|(number, us)| multiply(number.trim_end(), us));
    let expected =
        "expected a number and a unit: us, ms, s, min or h, such as 90s or 1.5s; whole microseconds, at most 285 years";
    parsed.filter(|&us| us < 1 << 53).ok_or_else(|| expected.to_owned())
}

/// The product of a decimal number and a factor, if it is a whole number.
fn multiply(number: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let divisor = 10_u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let part = fraction.parse::<u64>().ok().filter(|_| !fraction.starts_with('+'))?.checked_mul(factor)?;
    whole.parse::<u64>().ok()?.checked_mul(factor)?.checked_add(part / divisor).filter(|_| part.is_multiple_of(divisor))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_read_strictly() {
        assert_eq!(seeds("5..9"), Ok(5..9));
        for text in ["", "5", "9..5", "5..5", "0..9007199254740993", "0..2000000000", "a..b", "0..=4"] {
            assert!(seeds(text).is_err(), "{text}");
        }
    }

    #[test]
    fn durations_may_have_a_fraction() {
        for (text, us) in [("1.5s", 1_500_000), ("0.001ms", 1), ("1.05 min", 63_000_000)] {
            assert_eq!(duration_us(text), Ok(us));
        }
        for text in ["1.5us", "1.s", ".s", "1.+5s", "1.2.3s", "1.00000000000000000000001s"] {
            assert!(duration_us(text).unwrap_err().contains("such as 90s or 1.5s"), "{text}");
        }
    }

    #[test]
    fn durations_have_units() {
        for (text, us) in
            [("7us", 7), ("250ms", 250_000), ("90s", 90_000_000), ("10 min", 600_000_000), ("2h", 7_200_000_000)]
        {
            assert_eq!(duration_us(text), Ok(us));
        }
        for text in ["", "s", "5", "-1s", "5 days", "9007199254740992us", "99999999999999999999s"] {
            assert!(duration_us(text).unwrap_err().contains("a unit: us, ms, s"), "{text}");
        }
    }
}
