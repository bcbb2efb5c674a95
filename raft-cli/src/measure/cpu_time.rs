//! Measures the CPU time of a thread.

use std::fs;
use std::time::{Duration, Instant};

/// The start of a CPU time measurement. It is valid only on the thread that created it.
pub(crate) struct CpuTime {
    begun: Instant,
    used: Option<Duration>,
}

impl CpuTime {
    pub(crate) fn now() -> Self {
        Self { begun: Instant::now(), used: used() }
    }

    /// The CPU time that this thread has used since the start. Falls back to wall-clock time where that is unknown.
    pub(crate) fn passed(&self) -> Duration {
        match (self.used, used()) {
            (Some(before), Some(now)) => now.saturating_sub(before),
            _ => self.begun.elapsed(),
        }
    }
}

/// The CPU time of this thread on Linux. The first number in `schedstat` is that time in nanoseconds.
fn used() -> Option<Duration> {
    let counted = fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    Some(Duration::from_nanos(counted.split_ascii_whitespace().next()?.parse().ok()?))
}
