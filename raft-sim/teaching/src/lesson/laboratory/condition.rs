//! Claims and goals of a lesson's laboratory steps, such as `median(150-151) > 3 * median(150-300)`.

use std::cell::RefCell;
use std::cmp::Ordering::{self, Equal, Greater, Less};

use raft_sim_world::explore::{Reading, Unmet};
use raft_sim_world::internal::mirrored;

use super::{Invalid, LESSON_RUNS, Summary, TimeoutRange};

const COMPARISONS_MAX: usize = 6;
const CACHED_MAX: usize = 64;
/// `<=` and `>=` come first, because the one-character operators are substrings of them.
const OPERATORS: [(&str, &[Ordering]); 5] =
    [("<=", &[Less, Equal]), (">=", &[Greater, Equal]), ("<", &[Less]), (">", &[Greater]), ("=", &[Equal])];

const FIGURES: [(&str, Figure); 6] = [
    ("min", Figure::Min),
    ("max", Figure::Max),
    ("width", Figure::Width),
    ("median", Figure::Median),
    ("p99", Figure::P99),
    ("longest", Figure::Longest),
];

/// Comparisons of times in milliseconds, joined by `and`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition(Vec<Comparison>);

type Comparison = (Operand, &'static [Ordering], Operand);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Operand {
    Milliseconds(u32),
    /// A statistic of a timeout range, times `factor`. Without `range`, it refers to the student's range.
    Figure {
        factor: u32,
        figure: Figure,
        range: Option<TimeoutRange>,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Figure {
    Min,
    Max,
    Width,
    Median,
    P99,
    Longest,
}

impl Condition {
    /// Parses a condition.
    ///
    /// # Errors
    /// Names the first part that is not valid.
    pub fn parse(text: &str) -> Result<Self, Invalid> {
        let count = text.split(" and ").count();
        if count > COMPARISONS_MAX {
            return Err(Invalid::new(&format!("{count} comparisons"), &format!("at most {COMPARISONS_MAX}")));
        }
        let comparisons = text.split(" and ").map(|part| {
            let ((left, right), orderings) = OPERATORS
                .iter()
                .find_map(|&(operator, orderings)| Some((part.split_once(operator)?, orderings)))
                .ok_or_else(|| Invalid::new(part.trim(), "a comparison such as median(150-300) < 200"))?;
            Ok((Operand::parse(left.trim())?, orderings, Operand::parse(right.trim())?))
        });
        comparisons.collect::<Result<_, _>>().map(Self)
    }

    /// The timeout ranges that the condition names.
    pub(crate) fn ranges(&self) -> impl Iterator<Item = TimeoutRange> {
        self.0.iter().flat_map(|&(left, _, right)| [left, right]).filter_map(|operand| match operand {
            Operand::Figure { range, .. } => range,
            Operand::Milliseconds(_) => None,
        })
    }

    /// Judges the condition on [`LESSON_RUNS`] runs of each range. `measured` is the student's range; without it,
    /// comparisons that refer to it are false.
    #[must_use]
    pub fn holds(&self, measured: Option<TimeoutRange>) -> bool {
        self.0.iter().all(|comparison| is_true(comparison, measured))
    }

    /// The first comparison that is false for the student's range, with its values in milliseconds.
    pub(crate) fn unmet(&self, measured: TimeoutRange) -> Option<Unmet> {
        let &(left, orderings, right) = self.0.iter().find(|comparison| !is_true(comparison, Some(measured)))?;
        let &(relation, _) = OPERATORS.iter().find(|&&(_, known)| known == orderings)?;
        let ms = |operand: Operand| u32::try_from(operand.bounds_us(Some(measured))?.0 / 1_000).ok();
        let (name, own, relation, other) = match (left.own_name(), right.own_name()) {
            (None, Some(name)) => (name, right, mirrored(relation), left),
            (name, _) => (name.unwrap_or("expression"), left, relation, right),
        };
        let mut reading = Reading::default();
        (reading.name, reading.value) = (name, ms(own)?);
        Some(Unmet::new(reading, relation, ms(other)?))
    }
}

fn is_true((left, orderings, right): &Comparison, measured: Option<TimeoutRange>) -> bool {
    let (Some(left), Some(right)) = (left.bounds_us(measured), right.bounds_us(measured)) else { return false };
    // If a run hit the time limit, a statistic is only an interval. The comparison must hold for all values in it.
    orderings.contains(&left.0.cmp(&right.1)) && orderings.contains(&left.1.cmp(&right.0))
}

impl Operand {
    fn parse(text: &str) -> Result<Self, Invalid> {
        if let Ok(ms) = text.parse() {
            return Ok(Self::Milliseconds(ms));
        }
        let expected = "milliseconds, min, max, width, median, p99 or longest, as in 3 * median(150-300)";
        let (factor, rest) = text.split_once('*').unwrap_or(("1", text));
        let factor = factor.trim().parse().map_err(|_| Invalid::new(text, expected))?;
        let (name, range) = match rest.strip_suffix(')').and_then(|call| call.split_once('(')) {
            Some((name, range)) => (name, Some(TimeoutRange::parse(range)?)),
            None => (rest, None),
        };
        let known = FIGURES.iter().find(|(known, _)| *known == name.trim());
        let &(_, figure) = known.ok_or_else(|| Invalid::new(text, expected))?;
        Ok(Self::Figure { factor, figure, range })
    }

    /// The statistic's name, if the operand is a statistic of the student's range without a factor.
    fn own_name(self) -> Option<&'static str> {
        let Self::Figure { factor: 1, figure, range: None } = self else { return None };
        FIGURES.iter().find(|&&(_, known)| known == figure).map(|&(name, _)| name)
    }

    /// The lowest and highest possible value. They differ if the statistic depends on a run that elected no leader.
    fn bounds_us(self, measured: Option<TimeoutRange>) -> Option<(u64, u64)> {
        let (factor, figure, range) = match self {
            Self::Milliseconds(ms) => return Some((u64::from(ms) * 1_000, u64::from(ms) * 1_000)),
            Self::Figure { factor, figure, range } => (factor, figure, range.or(measured)?),
        };
        let us = match figure {
            Figure::Min => Some(range.min_ms * 1_000),
            Figure::Max => Some(range.max_ms * 1_000),
            Figure::Width => Some((range.max_ms - range.min_ms) * 1_000),
            Figure::Median => summary(range).median_us,
            Figure::P99 => summary(range).p99_us,
            Figure::Longest => summary(range).longest_us,
        };
        let scaled = |us: u32| u64::from(us) * u64::from(factor);
        Some((scaled(us.unwrap_or(range.limit_us() + 1)), us.map_or(u64::MAX, scaled)))
    }
}

/// Measures a range, with a cache. The same ranges recur in a question's answers, and in students' completion codes.
fn summary(range: TimeoutRange) -> Summary {
    thread_local! {
        static CACHE: RefCell<Vec<(TimeoutRange, Summary)>> = const { RefCell::new(Vec::new()) };
    }
    CACHE.with_borrow_mut(|cache| {
        if let Some(&(_, summary)) = cache.iter().find(|(cached, _)| *cached == range) {
            return summary;
        }
        let summary = range.measure(LESSON_RUNS);
        cache.insert(0, (range, summary));
        cache.truncate(CACHED_MAX);
        summary
    })
}
