//! The server's monotonic clock.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use raft_core::Time;

/// A monotonic clock that can be slowed down, so that a person can watch the server. Clones share their time.
#[derive(Clone, Debug)]
pub struct Clock(Arc<Mutex<Pace>>);

#[derive(Debug)]
struct Pace {
    /// The real time and the clock's time at the last change of pace.
    since: (Instant, Time),
    slowdown: u32,
}

impl Pace {
    fn time_at(&self, instant: Instant) -> Time {
        let elapsed = (instant - self.since.0) / self.slowdown;
        self.since.1.plus(elapsed.as_micros() as u64)
    }
}

impl Clock {
    /// Starts a clock at zero, in real time.
    #[must_use]
    pub fn start() -> Self {
        Self(Arc::new(Mutex::new(Pace { since: (Instant::now(), Time::ZERO), slowdown: 1 })))
    }

    /// The current time.
    #[must_use]
    pub fn now(&self) -> Time {
        self.pace().time_at(Instant::now())
    }

    /// Makes the clock run `slowdown` times slower than real time from this moment on.
    pub fn set_slowdown(&self, slowdown: u32) {
        let (mut pace, instant) = (self.pace(), Instant::now());
        *pace = Pace { since: (instant, pace.time_at(instant)), slowdown: slowdown.max(1) };
    }

    /// The real time until the clock reaches `time`, at its current pace.
    #[must_use]
    pub fn until(&self, time: Time) -> Duration {
        let pace = self.pace();
        let left_us = time.0.saturating_sub(pace.time_at(Instant::now()).0);
        Duration::from_micros(left_us).saturating_mul(pace.slowdown)
    }

    fn pace(&self) -> MutexGuard<'_, Pace> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
