//! The timeout laboratory: the time to replace a crashed leader, over many seeds (P§9.3, Fig. 16).
//!
//! The set-up follows the paper: five servers with unequal logs, a broadcast time of about 15 ms, and heartbeats at
//! half the shortest timeout. The paper gives neither the log lengths nor the distribution of delays. The distribution
//! here is the best fit among four, so these results do not confirm the paper's independently.

mod condition;
#[cfg(test)]
mod tests;

use std::fmt;

use raft_core::ServerId;
use raft_core::random::draw_between;
use raft_sim_world::internal::draw_domains;
use raft_sim_world::{
    Initial, InitialEntry, InitialRole, InitialRun, InitialServer, Input, Scenario, TimedInput, World, WorldOptions,
};
use serde::Serialize;

pub use self::condition::Condition;

/// A lesson's conditions are evaluated on runs with the seeds from 1 to this number.
pub const LESSON_RUNS: u32 = 300;

const LEADER: ServerId = ServerId(1);
/// The log lengths of S1 to S5. S4 and S5 cannot get three votes.
const LOG_LENGTHS: [u32; 5] = [3, 3, 3, 2, 1];

/// A parse error in a range of election timeouts, or in a condition on such ranges.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Invalid {
    /// The text that was found.
    pub found: String,
    /// A description of the valid values.
    pub expected: String,
}

impl Invalid {
    fn new(found: &str, expected: &str) -> Self {
        Self { found: if found.is_empty() { "nothing" } else { found }.into(), expected: expected.into() }
    }
}

impl fmt::Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "found {}; expected {}", self.found, self.expected)
    }
}

impl std::error::Error for Invalid {}

/// The range from which election timeouts are chosen at random.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct TimeoutRange {
    min_ms: u32,
    max_ms: u32,
}

impl TimeoutRange {
    const EXPECTED: &str = "a range such as 150-300: whole milliseconds from 5 to 2000, the shorter timeout first";

    /// A range with both ends included.
    ///
    /// # Errors
    /// Fails unless `5 <= min_ms <= max_ms <= 2000`.
    pub fn new(min_ms: u32, max_ms: u32) -> Result<Self, Invalid> {
        if 5 <= min_ms && min_ms <= max_ms && max_ms <= 2_000 {
            Ok(Self { min_ms, max_ms })
        } else {
            Err(Invalid::new(&format!("{min_ms}-{max_ms}"), Self::EXPECTED))
        }
    }

    /// Parses a range such as `150-300`.
    ///
    /// # Errors
    /// If the text has another form, or [`new`](Self::new) refuses its numbers.
    pub fn parse(text: &str) -> Result<Self, Invalid> {
        match text.split_once(['-', '–']).map(|(min, max)| (min.trim().parse(), max.trim().parse())) {
            Some((Ok(min_ms), Ok(max_ms))) => Self::new(min_ms, max_ms),
            _ => Err(Invalid::new(text, Self::EXPECTED)),
        }
    }

    /// The shortest election timeout.
    #[must_use]
    pub const fn min_ms(self) -> u32 {
        self.min_ms
    }

    /// The longest election timeout.
    #[must_use]
    pub const fn max_ms(self) -> u32 {
        self.max_ms
    }

    /// The time after the crash at which a run is stopped: 10 seconds or 100 timeouts, whichever is less.
    #[must_use]
    pub fn limit_us(self) -> u32 {
        self.max_ms.min(100) * 100_000
    }

    fn heartbeat_us(self) -> u64 {
        u64::from(self.min_ms) * 500
    }

    /// The time of the crash: uniform between the heartbeats at time 0 and the next ones.
    #[must_use]
    pub fn crash_us(self, seed: u32) -> u64 {
        draw_between(1, self.heartbeat_us() - 1, &[seed.into(), draw_domains::LABORATORY_CRASH])
    }

    /// The scenario of one run.
    #[must_use]
    pub fn scenario(self, seed: u32) -> Scenario {
        let servers = (1..).map(ServerId).zip(LOG_LENGTHS).map(|(server, length)| InitialServer {
            server,
            role: if server == LEADER { InitialRole::Leader } else { InitialRole::Follower },
            log: vec![InitialRun { term: 1, entries: vec![InitialEntry::Nothing(length)] }],
            ..InitialServer::default()
        });
        let timed = |at_us, after_events, input| TimedInput { at_us, after_events, input };
        // Block the replies of S4 and S5, so that the leader cannot repair their short logs before it crashes.
        let cuts = [4, 5].map(|from| timed(0, 0, Input::Cut { from: ServerId(from), to: LEADER }));
        // The paper's "synchronized broadcast": the leader's first heartbeats all arrive at the same time.
        let heartbeats = (1..=4).map(|message| timed(0, 1, Input::SetDelay { message, us: 1_000 }));
        let crash = timed(self.crash_us(seed), 0, Input::Crash { server: LEADER, written: 0 });
        Scenario {
            seed: seed.into(),
            servers: 5,
            initial: Some(Initial { servers: servers.collect(), ..Initial::default() }),
            options: WorldOptions {
                election_timeout_us_min: u64::from(self.min_ms) * 1_000,
                election_timeout_us_max: u64::from(self.max_ms) * 1_000,
                heartbeat_us: self.heartbeat_us(),
                // With these delays, a round trip to all four followers, including a disk write, takes about 15 ms.
                // That is the paper's broadcast time.
                delay_us_min: 200,
                delay_us_max: 10_000,
                disk_us_min: 200,
                disk_us_max: 600,
                ..WorldOptions::default()
            },
            inputs: cuts.into_iter().chain(heartbeats).chain([crash]).collect(),
            ..Scenario::default()
        }
    }

    /// The time from the crash until a server wins an election; `None` if that exceeds [`limit_us`](Self::limit_us).
    #[must_use]
    #[allow(clippy::expect_used)] // Only validated timeouts vary, and a test runs their extremes.
    pub fn downtime_us(self, seed: u32) -> Option<u32> {
        let mut world = World::new(self.scenario(seed)).expect("the laboratory's scenario is valid");
        world.observe(false);
        world.without_checkers();
        let crash_us = self.crash_us(seed);
        world.advance(crash_us, u64::MAX);
        while world.step_event() {
            let waited_us = u32::try_from(world.now().0 - crash_us).ok().filter(|&us| us <= self.limit_us())?;
            if world.leader().is_some() {
                return Some(waited_us);
            }
        }
        None
    }

    /// Runs the seeds 1 to `runs`.
    #[must_use]
    pub fn measure(self, runs: u32) -> Summary {
        Summary::of((1..=runs).map(|seed| self.downtime_us(seed)))
    }
}

impl fmt::Display for TimeoutRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.min_ms, self.max_ms)
    }
}

/// Statistics of the time to replace a crashed leader, over many runs. Runs that elected no leader sort last, and a
/// statistic that depends on one is `None`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// The number of runs.
    pub runs: usize,
    /// The number of runs that were stopped without a leader.
    pub without_leader: usize,
    /// The time by which half of the runs had a leader.
    pub median_us: Option<u32>,
    /// The time by which 99 % of the runs had a leader.
    pub p99_us: Option<u32>,
    /// The time by which all runs had a leader.
    pub longest_us: Option<u32>,
    /// The mean, rounded down.
    pub mean_us: Option<u64>,
}

impl Summary {
    /// Summarises results of [`TimeoutRange::downtime_us`], in any order.
    #[must_use]
    pub fn of(downtimes_us: impl Iterator<Item = Option<u32>>) -> Self {
        let mut runs = 0_usize;
        let mut times: Vec<u32> = downtimes_us.inspect(|_| runs += 1).flatten().collect();
        times.sort_unstable();
        let percentile = |percent: usize| times.get((runs * percent).div_ceil(100).saturating_sub(1)).copied();
        let longest_us = percentile(100);
        Self {
            runs,
            without_leader: runs - times.len(),
            median_us: percentile(50),
            p99_us: percentile(99),
            longest_us,
            mean_us: longest_us.map(|_| times.iter().copied().map(u64::from).sum::<u64>() / runs as u64),
        }
    }
}
