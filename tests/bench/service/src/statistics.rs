//! Percentiles of latencies, and medians over rounds.

use std::time::Duration;

/// The smallest latency that `percent` % of the sorted latencies do not exceed.
pub(crate) fn percentile_ms(sorted: &[Duration], percent: usize) -> f64 {
    sorted[(sorted.len() * percent).div_ceil(100) - 1].as_secs_f64() * 1e3
}

/// The median and range of at least one value.
pub(crate) struct Spread {
    pub(crate) median: f64,
    min: f64,
    max: f64,
}

impl Spread {
    pub(crate) fn of(values: impl IntoIterator<Item = f64>) -> Self {
        let mut values: Vec<f64> = values.into_iter().collect();
        values.sort_by(f64::total_cmp);
        let last = values.len() - 1;
        Self { median: values[last / 2].midpoint(values[last.div_ceil(2)]), min: values[0], max: values[last] }
    }

    pub(crate) fn text(&self, decimals: usize) -> String {
        format!("{:.decimals$} ({:.decimals$}–{:.decimals$})", self.median, self.min, self.max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_the_nearest_rank() {
        let sorted: Vec<Duration> = (1..=200).map(Duration::from_secs).collect();
        assert_eq!([50, 99].map(|percent| percentile_ms(&sorted, percent)), [100_000.0, 198_000.0]);
        assert_eq!(percentile_ms(&sorted[..1], 99), 1000.0);
    }

    #[test]
    fn a_median_is_the_middle_value_or_between_the_two() {
        assert_eq!(Spread::of([9.0, 1.0, 2.0]).text(0), "2 (1–9)");
        assert_eq!(Spread::of([9.0, 1.0, 2.0, 3.0]).text(1), "2.5 (1.0–9.0)");
    }
}
