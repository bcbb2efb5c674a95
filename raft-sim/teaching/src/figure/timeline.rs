//! The leaders over time, and the periods with cut links, for the attribute `timeline`.

use raft_core::{ServerId, Term, Time};
use raft_sim_world::World;
use serde::Serialize;

use super::network::cuts;
use super::outline::Outline;

/// The minimum duration that the timeline of an interactive figure shows.
const WINDOW_US_MIN: u64 = 3_000_000;

/// The visible part of a run's timeline.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Timeline {
    /// The time at the left end.
    pub from_us: Time,
    /// The time at the right end, which may be in the future.
    pub until_us: Time,
    /// The periods with and without a leader, up to the current time.
    pub periods: Vec<Period>,
    /// The start and end of each period in which a link is cut.
    pub cuts: Vec<[Time; 2]>,
    /// The total time without a leader since the figure's start, including time that has scrolled out of view.
    pub leaderless_us: u64,
}

/// A period with the same leader, or without a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Period {
    /// The start of the period.
    pub from_us: Time,
    /// The end of the period, or the current time if it has not ended.
    pub until_us: Time,
    /// The leader and its term. If there are several leaders, the one with the highest term.
    pub leader: Option<(ServerId, Term)>,
}

/// The whole timeline of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct TimelineRecorder {
    periods: Vec<Period>,
    cuts: Vec<[Time; 2]>,
    is_cut: bool,
}

impl TimelineRecorder {
    pub(super) fn observe(&mut self, world: &World) {
        let now = world.now();
        let leader = world.leader().map(|leader| (leader.id(), leader.current_term()));
        if let Some(latest) = self.periods.last_mut() {
            latest.until_us = now;
        }
        if self.periods.last().is_none_or(|latest| latest.leader != leader) {
            self.periods.push(Period { from_us: now, until_us: now, leader });
        }

        let was_cut = std::mem::replace(&mut self.is_cut, !cuts(world).is_empty());
        if was_cut && let Some([_, end]) = self.cuts.last_mut() {
            *end = now;
        } else if self.is_cut {
            self.cuts.push([now, now]);
        }
    }

    /// The visible part of the timeline. A fixed run is shown whole. An interactive run scrolls once it outgrows a
    /// window that is at least as long as its script.
    pub(super) fn in_view(&self, outline: &Outline, now: Time) -> Timeline {
        let script_us = outline.steps.last().map_or(0, |step| step.at_us - outline.first_us);
        let window_us = if outline.is_live { script_us.max(WINDOW_US_MIN) } else { outline.last_us - outline.first_us };
        let from_us = Time(now.0.saturating_sub(window_us).max(outline.first_us));
        let until_us = from_us.plus(window_us);
        let gaps = self.periods.iter().filter(|period| period.leader.is_none());
        let leaderless_us = gaps.map(|gap| gap.until_us.since(gap.from_us)).sum();

        let mut timeline = Timeline { from_us, until_us, periods: Vec::new(), cuts: Vec::new(), leaderless_us };
        for period in self.periods.iter().filter(|period| period.until_us >= from_us) {
            let leader = period.leader.map(|(id, term)| (id, if outline.hidden.terms { Term(1) } else { term }));
            timeline.periods.push(Period { from_us: period.from_us.max(from_us), leader, ..*period });
        }
        for &[start, end] in self.cuts.iter().filter(|[_, end]| *end >= from_us) {
            timeline.cuts.push([start.max(from_us), end]);
        }
        timeline
    }
}
